//! Compares and writes the files of an export on the calling thread; the outcome is a message for the session.

use std::path::Path;

use crate::app::report::files::FileState;
use crate::app::session::exporting::{self, Target, There, Written};
use crate::app::session::{Msg, export_plan};
use crate::app::store::{listing, source_of};
use crate::app::tasks::authored::{self, Authored};
use crate::app::tasks::failure::Failure;
use crate::app::tasks::files::{self, Compared, NotWritten, Planned};
use crate::collect::CollectVec;
use crate::documents::export::{Standing, standing};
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
    let done = match &sheet.into {
        Some(file) => into_file(sheet, brief, file, task),
        None => to_folder(sheet, brief, task),
    };
    done.unwrap_or_else(|failure| match task {
        // The panel still opens, because it is the place to choose another file.
        Task::Look => {
            let path = sheet.into.clone().unwrap_or_else(|| Path::new(OUT).join(&sheet.file)).display().to_string();
            Msg::ExportSeen(vec![Target {
                path,
                there: There::Unreadable(in_a_line(&failure)),
                difference: [failure.lines, failure.hints].concat().join("\n"),
            }])
        }
        Task::Write { .. } => Msg::Trouble(in_a_line(&failure)),
    })
}

/// The document as the next export would leave it, with the paragraphs of its author.
pub(crate) fn preview(sheet: &export_plan::Sheet) -> String {
    let authored = match &sheet.into {
        Some(file) => crate::app::store::load::read(file).ok().map(|text| text.body),
        None => authored::read(Path::new(OUT), &sheet.file).filter(|text| standing(text) == Standing::Edited),
    };
    authored.and_then(|text| sheet.markdown_in(&text)).unwrap_or_else(|| sheet.markdown())
}

fn into_file(sheet: &export_plan::Sheet, brief: &Path, file: &Path, task: Task) -> Result<Msg, Failure> {
    let (folder, planned) = authored::plan_into(brief, file, &sheet.assessed())?;
    Ok(match task {
        Task::Look => Msg::ExportSeen(look(vec![planned])),
        Task::Write { force } => write(&[planned], &folder, 0, force),
    })
}

fn to_folder(sheet: &export_plan::Sheet, brief: &Path, task: Task) -> Result<Msg, Failure> {
    let generated = KINDS.map(|kind| {
        let folder = sheet.folder(kind);
        let path = Path::new(OUT).join(&folder);
        Generated { kind, output: sheet.generate(kind, &source_of(&path, brief), &listing::file_names(&path)), folder }
    });
    let mut linked = listing::generated(Path::new(OUT), listing::BELOW_DOCUMENT, brief, stamp::origin);
    linked.extend(generated.iter().flat_map(|g| g.files().into_iter().map(|(name, _)| (g.kind.name.to_owned(), name))));
    let old = authored::read(Path::new(OUT), &sheet.file);
    let export = sheet.export(&generate::links(&linked), old.as_deref()).map_err(Failure::new)?;
    let mut files = authored::plan(brief, Path::new(OUT), old, export)?;
    Ok(match task {
        Task::Look => {
            let mut targets = look(files);
            for of in &generated {
                targets.push(exporting::folder(format!("{OUT}/{}/", of.folder), of.kind, of.output.as_ref()));
                targets.extend(look(files::plan(brief, of.files())));
            }
            Msg::ExportSeen(targets)
        }
        Task::Write { force } => {
            let diagrams = files.len().saturating_sub(2);
            files.extend(files::plan(brief, generated.iter().flat_map(Generated::files)));
            write(&files, Path::new(OUT), diagrams, force)
        }
    })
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
        files.map(|file| (format!("{}/{}", self.folder, file.name), file.text.clone())).collect_vec()
    }
}

/// Writes one file to the export folder, unless the existing file was edited by hand.
pub fn one(brief: &Path, name: &str, text: &str) -> Msg {
    match write(&files::plan(brief, [(name.to_owned(), text.to_owned())]), Path::new(OUT), 0, false) {
        Msg::ExportBlocked(why) => Msg::Trouble(format!("{why}; move it away, then try again")),
        other => other,
    }
}

fn look(files: Vec<Planned<'_>>) -> Vec<Target> {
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
            path: file.path(Path::new(OUT)).display().to_string(),
            there,
            difference: difference(&old, &file.text),
        }
    };
    files.into_iter().map(target).collect_vec()
}

fn write(files: &[Planned<'_>], folder: &Path, diagrams: usize, force: bool) -> Msg {
    let skipped: Vec<String> = files.iter().flat_map(|file| &file.authored).flat_map(Authored::skipped).collect_vec();
    match files::write(files, folder, force, &mut Vec::<String>::new()) {
        Ok(_) if !skipped.is_empty() => Msg::Trouble(format!("Exported, but {}", skipped[0])),
        Ok(written) => Msg::Exported(Written {
            path: written.into_iter().next().map(|(path, _)| path).unwrap_or_default(),
            beside: diagrams,
        }),
        Err(NotWritten::Protected(all)) => Msg::ExportBlocked(all[0].to_string()),
        Err(NotWritten::EditedBlocks(failure)) => Msg::ExportBlocked(in_a_line(&failure)),
        Err(other) => Msg::Trouble(in_a_line(&other.into())),
    }
}

/// The first problem with its repair, for the status line.
fn in_a_line(failure: &Failure) -> String {
    let problem = failure.lines.first().map(|line| line.trim_start_matches("error: "));
    problem.into_iter().chain(failure.hints.first().map(String::as_str)).collect_vec().join("; ")
}
