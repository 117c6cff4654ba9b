//! Compares and writes the files of an export on the calling thread; the outcome is a message for the session.

use std::path::Path;

use crate::app::report::files::FileState;
use crate::app::session::exporting::{self, Target, There, Written};
use crate::app::session::{Msg, export_plan};
use crate::app::store::{Error, listing, source_of};
use crate::app::tasks::files::{self, Compared, NotWritten, Planned};
use crate::documents::generate::{self, KINDS, Kind, Output, stamp};
use crate::text::diff::difference;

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
            match write(files, diagrams, brief, force) {
                Ok(written) => Msg::Exported(written),
                Err(NotWritten::Protected(all)) => Msg::ExportBlocked(all[0].to_string()),
                Err(NotWritten::Failed(error)) => failed(&error),
            }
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
    match write(vec![(name.to_owned(), text.to_owned())], 0, brief, false) {
        Ok(written) => Msg::Exported(written),
        Err(NotWritten::Protected(all)) => failed(&all[0]),
        Err(NotWritten::Failed(error)) => failed(&error),
    }
}

fn look(files: Vec<(String, String)>, brief: &Path) -> Vec<Target> {
    let target = |file: Planned<'_>| {
        let (there, old) = match file.compare(Path::new(OUT)) {
            Ok(Compared { state, old, other_brief, .. }) => {
                let there = match (state, other_brief) {
                    (_, Some(brief)) => There::OfAnother(brief.display().to_string()),
                    (FileState::Missing, _) => There::Nothing,
                    (FileState::Edited, _) => There::Edited,
                    (FileState::Foreign, _) => There::Foreign,
                    _ if old.as_ref() == Some(&file.text) => There::Same,
                    _ => There::Ours,
                };
                (there, old.unwrap_or_default())
            }
            Err(error) => (There::Unreadable(error.to_string()), file.text.clone()),
        };
        Target {
            path: Path::new(OUT).join(&file.name).display().to_string(),
            there,
            difference: difference(&old, &file.text),
        }
    };
    files::plan(brief, files).into_iter().map(target).collect()
}

fn write(files: Vec<(String, String)>, diagrams: usize, brief: &Path, force: bool) -> Result<Written, NotWritten> {
    let written = files::write(&files::plan(brief, files), Path::new(OUT), force, &mut Vec::<String>::new())?;
    Ok(Written { path: written.into_iter().next().map(|(path, _)| path).unwrap_or_default(), beside: diagrams })
}

fn failed(error: &Error) -> Msg {
    Msg::Trouble(format!("{error}; {}", error.hint()))
}
