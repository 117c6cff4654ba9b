//! Renders the documents of briefs and writes them, all or none.

use std::path::Path;
use std::sync::Arc;

use super::briefs::{Loaded, WriteLog, document_name, judge};
use super::failure::Failure;
use super::progress::Progress;
use crate::export::{self, Extras, Overrides};
use crate::report::export::{ExportedFile, FileState};
use crate::store::error::shown;
use crate::store::export_target::{OutDir, Written};
use crate::store::{Error, listing, source_of};
use crate::{assessment, generate};

/// A file that is rendered but not yet written.
pub(crate) struct Rendered<'a> {
    /// The brief.
    pub from: &'a Path,
    pub name: String,
    pub text: String,
}

impl Rendered<'_> {
    /// Fails if the existing file was edited by hand, is foreign, or belongs to another brief.
    pub(crate) fn check_replaceable(&self, dir: &OutDir) -> Result<(), Error> {
        dir.look(self.from, &self.name, &self.text, |old| judge(&self.name, old))
    }
}

/// The files of an export by name, the document first. No date goes in, so that the same brief always gives the same
/// bytes.
pub(crate) fn render(
    loaded: &Loaded,
    path: &Path,
    folder: &Path,
    overrides: &Overrides,
    pictures: bool,
) -> Result<Vec<(String, String)>, Failure> {
    let whole = {
        let progress = Progress::start("sampling");
        assessment::sampled(Arc::new(loaded.brief.clone()), None, &|done| progress.share(done))
    };
    let _progress = Progress::start("exporting");
    let source = source_of(folder, path);
    let name = document_name(path);
    let links = &generate::links(&listing::generated(folder, listing::BELOW_DOCUMENT, path, generate::stamp::origin));
    export::files_of(&whole, &whole.system(), &source, overrides, &name, Extras { pictures, links })
        .map_err(Failure::new)
}

/// Writes the files into the folder `out`, and returns the state of each.
pub(crate) fn write_files(
    rendered: &[Rendered<'_>],
    out: &Path,
    force: bool,
    log: &mut dyn WriteLog,
) -> Result<Vec<ExportedFile>, Failure> {
    if let Some(dir) = OutDir::find(out)?.filter(|_| !force) {
        // All files that cannot be replaced are reported at once.
        let refused = rendered.iter().filter_map(|r| r.check_replaceable(&dir).err()).map(Failure::from);
        refused.reduce(Failure::and).map_or(Ok(()), Err)?;
    }
    let files: Vec<(&Path, &str, &str)> = rendered.iter().map(|r| (r.from, r.name.as_str(), r.text.as_str())).collect();
    let mut all = Vec::new();
    for (r, (path, written)) in rendered.iter().zip(OutDir::make(out)?.write_all(&files, force, judge)?) {
        if written != Written::Unchanged {
            log.wrote(&path);
        }
        let state = match written {
            Written::Created => FileState::Created,
            Written::Replaced => FileState::Replaced,
            Written::Unchanged => FileState::Unchanged,
        };
        all.push(ExportedFile { brief: shown(r.from), file: shown(&path), state });
    }
    Ok(all)
}
