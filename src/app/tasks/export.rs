//! Renders the document of a brief, its record and its pictures.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::authored;
use super::briefs::{Loaded, document_name};
use super::failure::Failure;
use super::files::Planned;
use super::progress::Progress;
use crate::app::report::check::ReadProblem;
use crate::app::store::export_target::OutDir;
use crate::app::store::{listing, source_of};
use crate::documents::export::{self, Extras, Overrides};
use crate::documents::generate;
use crate::evaluation::assessment;
use crate::evaluation::numbers::checks::live::false_claims;
use crate::model::brief::read::Lines;

/// The files of an export, the document first. No date goes in, so that the same brief always gives the same bytes.
pub(crate) fn render<'a>(
    loaded: &Loaded,
    path: &'a Path,
    folder: &Path,
    overrides: &Overrides,
    pictures: bool,
) -> Result<Vec<Planned<'a>>, Failure> {
    let whole = assessed(loaded);
    let _progress = Progress::start("exporting");
    let (source, name) = (source_of(folder, path), document_name(path));
    let links = &generate::links(&listing::generated(folder, listing::BELOW_DOCUMENT, path, generate::stamp::origin));
    let old = authored::read(folder, &name);
    let extras = Extras { pictures, links, authored: old.as_deref() };
    let export = export::files_of(&whole, &whole.system(), &source, overrides, &name, extras).map_err(Failure::new)?;
    let mut files = authored::plan(path, folder, old, export)?;
    if let Some(document) = files.first_mut() {
        document.false_claims.extend(claims_of_brief(loaded, &whole));
        document.notices = notices(loaded, &whole);
    }
    Ok(files)
}

/// A file of an author with its blocks up to date, and its folder.
pub(crate) fn render_into<'a>(loaded: &Loaded, path: &'a Path, file: &Path) -> Result<(PathBuf, Planned<'a>), Failure> {
    let whole = assessed(loaded);
    let (folder, mut planned) = authored::plan_into(path, file, &whole)?;
    planned.false_claims.extend(claims_of_brief(loaded, &whole));
    planned.notices = notices(loaded, &whole);
    Ok((folder, planned))
}

fn notices(loaded: &Loaded, assessment: &assessment::Assessment) -> Vec<String> {
    let all = &assessment.dismissals().1;
    if all.is_empty() {
        return Vec::new();
    }
    let lines = Lines::of(&loaded.text.body);
    all.iter().map(|notice| ReadProblem::of(notice, &lines).in_file(&loaded.name)).collect()
}

/// The claims in the texts of a brief that are not true, each with its line.
fn claims_of_brief(loaded: &Loaded, assessment: &assessment::Assessment) -> Vec<String> {
    if !loaded.brief.has_live_text() {
        return Vec::new();
    }
    let lines = Lines::of(&loaded.text.body);
    let mut all = Vec::new();
    for claim in false_claims(&assessment.system()) {
        let (line, _) = lines.place_within(&claim.path, claim.offset).unwrap_or((1, 1));
        all.push(format!("{}:{line}: {}", loaded.name, claim.reason));
    }
    all
}

/// The results of a brief with its sampled numbers.
pub(crate) fn assessed(loaded: &Loaded) -> assessment::Assessment {
    let progress = Progress::start("sampling");
    assessment::sampled(Arc::new(loaded.brief.clone()), None, &|done| progress.share(done))
}

/// Whether the record of a brief in this folder was exported with pictures.
pub(crate) fn has_pictures(path: &Path, folder: &Path) -> bool {
    let record = format!("{}/{}", document_name(path).trim_end_matches(".md"), export::RECORD);
    let text = OutDir::find(folder).ok().flatten().and_then(|dir| dir.read(&record).ok()?);
    text.is_some_and(|text| export::has_pictures(&text))
}
