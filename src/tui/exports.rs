//! Compares and writes the files of an export on the calling thread; the outcome is a message for the session.

use std::path::Path;

use crate::export::Standing;
use crate::generate::{self, KINDS, Kind, Output, stamp};
use crate::session::exporting::{self, Written};
use crate::session::{Msg, export_plan};
use crate::store::export_target::{Existing, OutDir};
use crate::store::{Error, listing, source_of};

/// The export folder, relative to the working directory.
pub const OUT: &str = "docs";

/// The step of an export to run.
#[derive(Debug, Clone, Copy)]
pub enum Task {
    /// Compare with the existing files.
    Look,
    /// Write the files; edited or foreign files are overwritten only with `force`.
    Write { force: bool },
}

/// Runs a task for the brief at this path.
pub fn run(sheet: &export_plan::Sheet, brief: &Path, task: Task) -> Msg {
    let generated = KINDS.map(|kind| {
        let folder = sheet.folder(kind);
        let path = Path::new(OUT).join(&folder);
        Generated { kind, output: sheet.generate(kind, &source_of(&path, brief), &listing::file_names(&path)), folder }
    });
    let mut linked = listing::generated(Path::new(OUT), listing::BELOW_DOCUMENT, brief, stamp::origin);
    linked.extend(generated.iter().flat_map(|g| g.files().into_iter().map(|(name, _)| (g.kind.name.to_owned(), name))));
    let mut files = sheet.files_with(&generate::links(&linked));
    match task {
        Task::Look => {
            let mut targets = look(files, brief);
            for of in &generated {
                targets.push(exporting::folder(format!("{OUT}/{}/", of.folder), of.kind, of.output.as_ref()));
                targets.extend(look(of.files(), brief));
            }
            Msg::ExportSeen(targets)
        }
        Task::Write { force } => {
            let diagrams = files.len().saturating_sub(2);
            files.extend(generated.iter().flat_map(Generated::files));
            write(&files, diagrams, brief, force)
        }
    }
}

/// A kind of generated files in its folder.
struct Generated {
    kind: &'static Kind,
    /// Relative to the export folder.
    folder: String,
    /// `None` if the export omits the kind.
    output: Option<Output>,
}

impl Generated {
    /// The path within the export folder and the text of each file.
    fn files(&self) -> Vec<(String, String)> {
        let files = self.output.iter().flat_map(|output| &output.files);
        files.map(|file| (format!("{}/{}", self.folder, file.name), file.text.clone())).collect()
    }
}

/// Writes one file to the export folder, unless the existing file was edited by hand.
pub fn one(brief: &Path, name: &str, text: &str) -> Msg {
    let done =
        OutDir::make(Path::new(OUT)).and_then(|dir| dir.write(brief, name, text, false, |old| classify(name, old)));
    match done {
        Ok((path, _)) => Msg::Exported(Written { path, beside: 0 }),
        Err(error) => failed(&error),
    }
}

fn classify(name: &str, old: &str) -> Existing {
    match export_plan::standing(name, old) {
        Standing::Ours { source, .. } => Existing::Ours(source),
        Standing::Edited => Existing::EditedByHand,
        Standing::Foreign => Existing::Foreign,
    }
}

fn look(files: Vec<(String, String)>, brief: &Path) -> Vec<exporting::Target> {
    let dir = OutDir::find(Path::new(OUT));
    let targets = files.into_iter().map(|(name, new)| {
        let old = match &dir {
            Ok(Some(dir)) => dir.read(&name).map_err(|error| error.to_string()),
            Ok(None) => Ok(None),
            Err(error) => Err(error.to_string()),
        };
        let mut target = exporting::target(Path::new(OUT).join(&name).display().to_string(), old, &new);
        if let Ok(Some(dir)) = &dir
            && let Err(Error::OfAnother { brief, .. }) = dir.look(brief, &name, &new, |old| classify(&name, old))
        {
            target.there = exporting::There::OfAnother(brief.display().to_string());
        }
        target
    });
    targets.collect()
}

fn write(files: &[(String, String)], diagrams: usize, brief: &Path, force: bool) -> Msg {
    let all: Vec<(&Path, &str, &str)> = files.iter().map(|(name, text)| (brief, &**name, &**text)).collect();
    let done = OutDir::make(Path::new(OUT)).and_then(|dir| dir.write_all(&all, force, classify));
    let done = done.map(|written| Written {
        path: written.into_iter().next().map(|(path, _)| path).unwrap_or_default(),
        beside: diagrams,
    });
    match done {
        Ok(written) => Msg::Exported(written),
        Err(error @ (Error::EditedByHand { .. } | Error::Foreign { .. } | Error::OfAnother { .. })) => {
            Msg::ExportBlocked(error.to_string())
        }
        Err(error) => failed(&error),
    }
}

fn failed(error: &Error) -> Msg {
    Msg::Trouble(format!("{error}; {}", error.hint()))
}
