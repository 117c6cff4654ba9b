//! Renders the document of a brief, its record and its pictures.

use std::path::Path;
use std::sync::Arc;

use super::briefs::{Loaded, document_name};
use super::failure::Failure;
use super::progress::Progress;
use crate::app::store::export_target::OutDir;
use crate::app::store::{listing, source_of};
use crate::documents::export::{self, Extras, Overrides};
use crate::documents::generate;
use crate::evaluation::assessment;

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

/// Whether the record of a brief in this folder was exported with pictures.
pub(crate) fn has_pictures(path: &Path, folder: &Path) -> bool {
    let record = format!("{}/{}", document_name(path).trim_end_matches(".md"), export::RECORD);
    let text = OutDir::find(folder).ok().flatten().and_then(|dir| dir.read(&record).ok()?);
    text.is_some_and(|text| export::has_pictures(&text))
}
