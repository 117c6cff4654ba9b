//! Writes the package for an external reviewer. Nothing here starts one.

use std::path::{Path, PathBuf};

use super::briefs::{Loaded, WriteLog, document_name, judge};
use super::escape::escaped_json;
use super::failure::Failure;
use super::package_owner;
use crate::app::report::check::{CheckRun, CheckedBrief, Detail, json};
use crate::app::store::error::shown;
use crate::app::store::export_target::OutDir;
use crate::documents::review::handoff::{About, Input, Package, Role, package};
use crate::model::brief::Date;
use crate::model::brief::read::Lines;

/// The review to ask for, and the folder of its package.
pub(crate) struct Request<'a> {
    pub about: About,
    pub role: Role,
    /// The name of the client.
    pub cli: &'a str,
    pub folder: PathBuf,
    pub today: Date,
    /// The next step if the folder holds another brief, in the terms of the shell.
    pub if_taken: &'static str,
}

/// A package and its output folder.
pub(crate) struct PreparedPackage {
    pub package: Package,
    pub folder: PathBuf,
}

/// `handoff/NAME`.
pub(crate) fn default_folder(brief: &Path) -> PathBuf {
    Path::new("handoff").join(document_name(brief).trim_end_matches(".md"))
}

/// Fails if the folder holds another brief or its package.
pub(crate) fn write_package(
    loaded: &Loaded,
    path: &Path,
    request: Request<'_>,
    log: &mut dyn WriteLog,
) -> Result<PreparedPackage, Failure> {
    let if_taken = request.if_taken;
    let prepared = prepare(loaded, path, request)?;
    let dir = OutDir::make(&prepared.folder)?;
    package_owner::claim(&dir, path, loaded, if_taken)?;
    log.wrote(&prepared.folder);
    for (name, content) in &prepared.package.files {
        let json = Path::new(name).extension().is_some_and(|end| end == "json");
        let content = if json { escaped_json(content) } else { content.into() };
        dir.write(path, name, &content, true, |old| judge(name, old))?;
    }
    Ok(prepared)
}

fn prepare(loaded: &Loaded, path: &Path, request: Request<'_>) -> Result<PreparedPackage, Failure> {
    let Request { about, role, cli, folder, today, .. } = request;
    let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    // The findings leave this machine, so they name the file without its folder.
    let checked = [CheckedBrief::check(&name, loaded.brief.clone(), Lines::of(&loaded.text.body), today, Detail::Full)];
    let findings = serde_json::to_string_pretty(&json::report(CheckRun::unfiltered(&checked)))? + "\n";
    let absolute = std::path::absolute(&folder).map_err(|e| Failure::new(format_args!("{}: {e}", shown(&folder))))?;
    let input = Input {
        brief: &loaded.brief,
        figures: &checked[0].facts.figures,
        report: &checked[0].report,
        name: &name,
        text: &loaded.text.body,
        findings: &findings,
        about,
        cli,
        role,
    };
    let package = package(&input, &absolute.to_string_lossy()).map_err(Failure::new)?;
    Ok(PreparedPackage { package, folder })
}
