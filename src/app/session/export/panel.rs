//! The export panel: the target files, their current state, and the changes to them. The shell does the reading and
//! writing.

use std::borrow::Cow;
use std::path::PathBuf;

use super::plan;
use crate::app::session::dialog::{Dialog, Pager};
use crate::app::session::msg::Effect;
use crate::app::session::status::Status;
use crate::app::session::{Session, lists};
use crate::collect::CollectVec;
use crate::documents::generate::{KINDS, Kind, Output};
use crate::text::{count, diff, join};

/// The state of the file at a target path.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum There {
    Nothing,
    /// Identical to the new content.
    Same,
    /// An earlier export, unchanged since.
    Ours,
    /// An export that was edited by hand.
    Edited,
    /// A file that dsbench did not write.
    Foreign,
    /// The document of another brief, whose path this is.
    OfAnother(String),
    /// Holds the reason.
    Unreadable(String),
    /// The row is no file but the folder of a kind of generated files, whose own rows follow it.
    Folder {
        kind: &'static str,
        label: String,
    },
}

impl There {
    /// The label in the list.
    pub fn words(&self) -> Cow<'_, str> {
        match self {
            There::Nothing => "new".into(),
            There::Same => "unchanged".into(),
            There::Ours => "will be updated".into(),
            There::Edited | There::Foreign | There::OfAnother(_) => format!("not written: {}", self.obstacle()).into(),
            There::Unreadable(label) | There::Folder { label, .. } => label.into(),
        }
    }

    /// Why it is refused.
    fn obstacle(&self) -> Cow<'_, str> {
        match self {
            There::Edited => "edited by hand".into(),
            There::Foreign => "not created by dsbench".into(),
            There::OfAnother(brief) => format!("exported from {brief}").into(),
            _ => self.words(),
        }
    }

    fn kind(&self) -> Option<&'static str> {
        if let There::Folder { kind, .. } = self { Some(kind) } else { None }
    }

    /// Whether overwriting it needs `force`.
    pub fn refused(&self) -> bool {
        matches!(self, There::Edited | There::Foreign | There::OfAnother(_) | There::Unreadable(_))
    }
}

/// One file of an export.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Target {
    pub path: String,
    pub there: There,
    /// The diff against the existing file.
    pub difference: String,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Panel {
    pub targets: Vec<Target>,
    pub cursor: usize,
    /// First line of the difference that is shown.
    pub top: usize,
}

/// The status while a worker compares the files.
pub const LOOKING: &str = "Calculating the changes of the export";
/// The status while a worker writes the files.
pub const WRITING: &str = "Writing the document in the background";

/// The result of an export.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Written {
    /// The document.
    pub path: PathBuf,
    /// The number of diagrams written with it.
    pub beside: usize,
}

impl Session {
    pub(in crate::app::session) fn request_export_targets(&mut self) -> Vec<Effect> {
        if self.open { vec![Effect::LookExport] } else { Vec::new() }
    }

    pub(in crate::app::session) fn ask_export_file(&mut self) {
        let hint = "A Markdown file with markers, such as rfcs/0042.md. Leave it empty for docs/.".to_owned();
        let draft = self.export_into.as_ref().map(|file| file.display().to_string()).unwrap_or_default();
        let entry = self.entry("Export into".into(), hint, draft, crate::app::session::dialog::Purpose::ExportFile);
        self.dialogs.pop();
        self.dialogs.push(Dialog::Entry(entry));
    }

    pub(in crate::app::session) fn export_to(&mut self, file: &str) -> Vec<Effect> {
        self.export_into = (!file.is_empty()).then(|| file.into());
        self.request_export_targets()
    }

    /// Opens the panel, or updates its targets.
    pub(in crate::app::session) fn show_export_targets(&mut self, targets: Vec<Target>) {
        if self.status == Status::plain(LOOKING) {
            self.status = Status::default();
        }
        match self.dialogs.last_mut() {
            Some(Dialog::Export(panel)) => panel.targets = targets,
            _ => self.dialogs.push(Dialog::Export(Panel { targets, ..Panel::default() })),
        }
    }

    pub(in crate::app::session) fn export_move(&mut self, by: isize) {
        if let Some(Dialog::Export(panel)) = self.dialogs.last_mut() {
            panel.cursor = lists::moved(panel.cursor, by, panel.targets.len());
            panel.top = 0;
        }
    }

    pub(in crate::app::session) fn export_scroll(&mut self, by: isize) {
        if let Some(Dialog::Export(panel)) = self.dialogs.last_mut() {
            let rows = panel.targets.get(panel.cursor).map_or(0, |t| t.difference.lines().count());
            panel.top = lists::moved(panel.top, by, rows);
        }
    }

    /// Writes the listed files; protected ones only with `force`.
    pub(in crate::app::session) fn export_write(&mut self, force: bool) -> Vec<Effect> {
        let Some(Dialog::Export(panel)) = self.dialogs.last() else { return Vec::new() };
        if let (false, Some(t)) = (force, panel.targets.iter().find(|t| t.there.refused())) {
            let why = format!("{} is {}. Press O to overwrite it.", t.path, t.there.obstacle());
            self.status = Status::problem(why);
            return Vec::new();
        }
        // A kind without files is omitted, so that the status does not announce it.
        let filled = panel.targets.windows(2).filter(|rows| rows[1].there.kind().is_none());
        let filled: Vec<&str> = filled.filter_map(|rows| rows[0].there.kind()).collect_vec();
        self.generated.retain(|kind| filled.contains(kind));
        self.dialogs.pop();
        vec![Effect::Export { force }]
    }

    /// Includes or omits the kind of generated files at the cursor; on the document, its diagrams.
    pub(in crate::app::session) fn export_pictures(&mut self) -> Vec<Effect> {
        let Some(Dialog::Export(panel)) = self.dialogs.last_mut() else { return Vec::new() };
        let mut above = panel.targets.iter().enumerate().take(panel.cursor + 1).rev();
        let folder = above.find_map(|(row, target)| target.there.kind().map(|kind| (row, kind)));
        (panel.cursor, panel.top) = (folder.map_or(0, |(row, _)| row), 0);
        match folder {
            Some((_, kind)) if self.generated.contains(&kind) => self.generated.retain(|other| *other != kind),
            Some((_, kind)) => self.generated.push(kind),
            None => self.pictures = !self.pictures,
        }
        self.request_export_targets()
    }

    /// The included kinds as the end of a status: ", with alert rules and load test".
    pub(in crate::app::session) fn generated_in_words(&self) -> String {
        let titles = KINDS.iter().filter(|kind| self.generated.contains(&kind.name)).map(|kind| kind.title);
        if self.generated.is_empty() { String::new() } else { format!(", with {}", join(titles, "and")) }
    }

    /// Shows the diff between the file on disk and this session.
    pub(in crate::app::session) fn show_file_difference(&mut self, theirs: &str) {
        let ours = self.doc.text().unwrap_or_default();
        let difference = diff::difference(theirs, &ours);
        let text = if difference.is_empty() {
            "The two versions are identical.\n".to_owned()
        } else {
            format!("`-` is the file on disk, `+` is this session.\n\n{}", fenced(&difference))
        };
        self.dialogs.push(Dialog::Pager(Pager { title: "File and session".into(), text }));
    }
}

/// Wraps a diff in a code fence longer than any run of backticks that could close it.
fn fenced(text: &str) -> String {
    let longest =
        text.lines().map(|l| l.trim_start_matches([' ', '+', '-']).bytes().take_while(|b| *b == b'`').count());
    let fence = "`".repeat(longest.max().unwrap_or(0).max(2) + 1);
    format!("{fence}diff\n{text}{fence}\n")
}

/// Compares a target with `old`: the existing text, `None` for a new file, or a read error. For shells without files;
/// the others use `tasks::files`.
pub fn target(path: String, old: Result<Option<String>, String>, new: &str) -> Target {
    let (there, difference) = match old {
        Err(why) => (There::Unreadable(why), String::new()),
        Ok(None) => (There::Nothing, diff::difference("", new)),
        Ok(Some(old)) if old == new => (There::Same, String::new()),
        Ok(Some(old)) => {
            let there = match plan::standing(&path, &old) {
                crate::documents::export::Standing::Ours { .. } => There::Ours,
                crate::documents::export::Standing::Edited => There::Edited,
                crate::documents::export::Standing::Foreign => There::Foreign,
            };
            (there, diff::difference(&old, new))
        }
    };
    Target { path, there, difference }
}

/// The row for a kind of generated files, with its missing inputs and notes. `output` is `None` for an omitted kind.
pub(crate) fn folder(path: String, kind: &Kind, output: Option<&Output>) -> Target {
    let (label, paragraphs) = match output {
        None => (format!("Space adds: {}", kind.title), vec![format!("{}.", kind.about)]),
        Some(Output { files, missing, notes }) => {
            let counts = [(files.len(), "file"), (missing.len(), "missing input"), (notes.len(), "note")];
            let counts: Vec<String> =
                counts.iter().filter(|(n, _)| *n > 0).map(|(n, noun)| count(n, noun)).collect_vec();
            let questions = missing.iter().map(|missing| missing.lines().join("\n"));
            let files = files.iter().map(|file| format!("{}: {}", file.name, file.about)).collect_vec().join("\n");
            (counts.join(", "), questions.chain(notes.iter().cloned()).chain([files]).collect_vec())
        }
    };
    Target { path, there: There::Folder { kind: kind.name, label }, difference: paragraphs.join("\n\n") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fence_in_a_difference_closes_nothing() {
        let text = fenced("- ```\n+ ````\n");
        assert!(text.starts_with("`````diff\n") && text.ends_with("\n`````\n"), "{text}");
    }

    #[test]
    fn what_stands_there_decides_whether_it_is_refused() {
        let of = |old: Result<Option<&str>, &str>| {
            target("docs/a.md".into(), old.map(|o| o.map(str::to_owned)).map_err(str::to_owned), "new\n")
        };
        assert_eq!(of(Ok(None)).there, There::Nothing);
        assert_eq!(of(Ok(Some("new\n"))).there, There::Same);
        let foreign = of(Ok(Some("mine\n")));
        assert!(foreign.there == There::Foreign && foreign.there.refused());
        assert_eq!(foreign.difference, "- mine\n+ new\n");
        assert!(of(Err("no text")).there.refused());
    }
}
