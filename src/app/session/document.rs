//! The open brief and its undo history. Every change goes through `apply`, so that undo, the text and the journal
//! agree. The text is rebuilt on demand from the original and the edits.

use std::cell::RefCell;
use std::sync::Arc;

use crate::collect::CollectVec;
use crate::model::brief::{self, Brief, Edit, Problem};

#[derive(Debug, Clone)]
struct Change {
    what: String,
    kind: ChangeKind,
}

#[derive(Debug, Clone)]
enum ChangeKind {
    Edits {
        forth: Vec<Edit>,
        back: Vec<Edit>,
    },
    /// A replacement of the whole text, as after an external editor.
    Text {
        before: String,
        after: String,
    },
}

/// A brief and its history.
#[derive(Debug, Default)]
pub struct Document {
    /// Shared with its results, and copied on write.
    brief: Arc<Brief>,
    /// The text as it was read.
    base: String,
    log: Vec<Change>,
    /// The number of applied changes in the log; later ones are undone.
    at: usize,
    /// The position in the log that matches the file on disk, while it is reachable.
    saved: Option<usize>,
    /// Grows with every change, undo and redo.
    version: u64,
    /// The cached text, with the number of changes that it includes.
    text: RefCell<Option<(usize, String)>>,
}

impl Document {
    /// Parses a text, or returns all its problems.
    pub fn read(text: &str) -> Result<Document, Vec<Problem>> {
        Ok(Document {
            brief: Arc::new(brief::read(text)?),
            base: text.to_owned(),
            saved: Some(0),
            ..Document::default()
        })
    }

    pub fn brief(&self) -> &Brief {
        &self.brief
    }

    /// The brief, without copying it.
    pub fn shared(&self) -> Arc<Brief> {
        Arc::clone(&self.brief)
    }

    /// Replaces the brief with an equal one, so that only one copy stays in memory.
    pub(super) fn share(&mut self, same: Arc<Brief>) {
        self.brief = same;
    }

    /// Differs whenever the brief may differ.
    pub fn version(&self) -> u64 {
        self.version
    }

    /// The text to save, with the comments and order of untouched parts preserved. Fails if an edit has no place in the
    /// text.
    pub fn text(&self) -> Result<String, brief::Error> {
        let mut kept = self.text.borrow_mut();
        let (from, mut text) = match kept.take() {
            Some((n, text)) if n <= self.at => (n, text),
            _ => (0, self.base.clone()),
        };
        let mut edits: Vec<Edit> = Vec::new();
        for change in &self.log[from..self.at] {
            match &change.kind {
                ChangeKind::Edits { forth, .. } => edits.extend(forth.iter().cloned()),
                ChangeKind::Text { after, .. } => {
                    edits.clear();
                    text.clone_from(after);
                }
            }
        }
        let text = brief::rewrite::rewrite_filed(&text, &edits)?;
        *kept = Some((self.at, text.clone()));
        Ok(text)
    }

    /// Whether there are unsaved changes.
    pub fn dirty(&self) -> bool {
        self.saved != Some(self.at)
    }

    /// Applies the unsaved edits to `theirs`, the text that another program saved. `None` if both changed the same
    /// field, or if this session replaced the whole text.
    pub fn merged(&self, theirs: &str) -> Option<String> {
        let edits_of = |change: &Change| match &change.kind {
            ChangeKind::Edits { forth, .. } => Some(forth.clone()),
            ChangeKind::Text { .. } => None,
        };
        let saved = self.saved.filter(|saved| *saved <= self.at)?;
        let edits: Vec<Edit> = self.log[saved..self.at].iter().map(edits_of).collect::<Option<Vec<_>>>()?.concat();
        // The file as this session last read or saved it.
        let known = Document { base: self.base.clone(), log: self.log.clone(), at: saved, ..Document::default() };
        let before = brief::read(&known.text().ok()?).ok()?;
        let changed = brief::differences(&before, &brief::read(theirs).ok()?);
        let below =
            |a: &str, b: &str| a.strip_prefix(b).is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']));
        let both = edits.iter().any(|edit| {
            // Paths of notes quote the field that they are about.
            let path = edit.path().replace('"', "");
            let appended = matches!(edit, Edit::Append { .. });
            !appended && changed.iter().any(|theirs| below(&theirs.path, &path) || below(&path, &theirs.path))
        });
        let text = brief::rewrite::rewrite_filed(theirs, &edits).ok().filter(|_| !both)?;
        brief::read(&text).is_ok().then_some(text)
    }

    /// The names of all changes, in order; those from [`Document::at`] on are undone.
    pub fn changes(&self) -> Vec<&str> {
        self.log.iter().map(|c| c.what.as_str()).collect_vec()
    }

    /// The number of applied changes.
    pub fn at(&self) -> usize {
        self.at
    }

    /// The place in the history that the file on disk holds, while it can still be reached.
    pub fn saved_at(&self) -> Option<usize> {
        self.saved
    }

    /// Whether the history has any change, applied or undone.
    pub fn worked_on(&self) -> bool {
        !self.log.is_empty()
    }

    pub fn mark_saved(&mut self) {
        self.saved = Some(self.at);
    }

    /// Applies edits atomically as one undo step named `what`, and returns whether anything changed. Rejects edits that
    /// would make the file invalid.
    pub fn apply(&mut self, what: &str, edits: &[Edit]) -> Result<bool, Vec<Problem>> {
        self.apply_filed(what, &self.brief.filed(edits))
    }

    /// Shows another state of a change.
    pub(super) fn show(&mut self, stage: brief::states::Stage) {
        self.brief = Arc::new(self.brief().clone().at(stage));
        self.version += 1;
    }

    /// Like [`Self::apply`] for edits of the file, which mean the same whichever state is shown.
    pub(super) fn apply_filed(&mut self, what: &str, edits: &[Edit]) -> Result<bool, Vec<Problem>> {
        let back = Arc::make_mut(&mut self.brief).apply_filed(edits)?;
        // An edit that is its own inverse changed nothing.
        if back.is_empty() || back.iter().rev().eq(edits) {
            return Ok(false);
        }
        let problems = brief::misfits(&self.brief, edits);
        if !problems.is_empty() {
            // The inverse of a successful edit cannot fail.
            let _ = Arc::make_mut(&mut self.brief).apply_filed(&back);
            return Err(problems);
        }
        self.record(what, ChangeKind::Edits { forth: edits.to_vec(), back });
        Ok(true)
    }

    /// Replaces the whole text as one undo step.
    pub fn replace(&mut self, what: &str, text: &str) -> Result<bool, Vec<Problem>> {
        let before = self.text().unwrap_or_default();
        if text == before {
            return Ok(false);
        }
        self.brief = Arc::new(brief::read(text)?);
        self.record(what, ChangeKind::Text { before, after: text.to_owned() });
        Ok(true)
    }

    fn record(&mut self, what: &str, kind: ChangeKind) {
        if self.at < self.log.len() {
            self.log.truncate(self.at);
            // The saved state may be among the discarded changes.
            self.saved = self.saved.filter(|s| *s <= self.at);
            self.text.borrow_mut().take_if(|(n, _)| *n > self.at);
        }
        self.log.push(Change { what: what.to_owned(), kind });
        self.at += 1;
        self.version += 1;
    }

    /// Undoes the last change. Returns its name and the edits for the journal (none for a replaced text).
    pub fn undo(&mut self) -> Option<(String, Vec<Edit>)> {
        let at = self.at.checked_sub(1)?;
        let change = self.log.get(at)?.clone();
        self.at = at;
        Some(self.replay(change, false))
    }

    /// Redoes the last undone change.
    pub fn redo(&mut self) -> Option<(String, Vec<Edit>)> {
        let change = self.log.get(self.at)?.clone();
        self.at += 1;
        Some(self.replay(change, true))
    }

    fn replay(&mut self, change: Change, forth: bool) -> (String, Vec<Edit>) {
        self.version += 1;
        match change.kind {
            ChangeKind::Edits { forth: f, back: b } => {
                let edits = if forth { f } else { b };
                // Replaying a successful change or its inverse cannot fail.
                let _ = Arc::make_mut(&mut self.brief).apply_filed(&edits);
                (change.what, edits)
            }
            ChangeKind::Text { before, after } => {
                if let Ok(brief) = brief::read(if forth { &after } else { &before }) {
                    self.brief = Arc::new(brief);
                }
                (change.what, Vec::new())
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str =
        "schema = 1 # one\n\n[brief] # two\ntitle = \"A\" # three\n\n[dataset.main] # four\nclass = \"money\"\n";

    #[test]
    fn undo_brings_comments_back_and_the_saved_place_is_known() {
        let mut doc = Document::read(TEXT).unwrap();
        assert!(doc.apply("removal", &[Edit::unset("dataset.main")]).unwrap());
        assert!(doc.apply("title", &[Edit::set("brief.title", "B")]).unwrap());
        let text = doc.text().unwrap();
        assert!(text.contains("title = \"B\" # three") && text.contains("# was: [dataset.main] # four"), "{text}");
        doc.mark_saved();
        doc.undo();
        doc.undo();
        assert_eq!(doc.text().unwrap(), TEXT);
        assert!(doc.dirty());
        doc.redo();
        doc.redo();
        assert!(!doc.dirty());
        doc.undo();
        doc.apply("owner", &[Edit::set("brief.owner", "x")]).unwrap();
        assert!(doc.dirty(), "what was saved cannot be reached any more");
        assert!(doc.text().unwrap().contains("owner"));
        assert!(doc.redo().is_none());
    }

    #[test]
    fn writing_what_stands_there_is_no_change() {
        let mut doc = Document::read(TEXT).unwrap();
        assert!(!doc.apply("title", &[Edit::set("brief.title", "A")]).unwrap());
        assert!(!doc.dirty() && doc.undo().is_none());
    }

    #[test]
    fn changes_of_another_program_are_kept_where_they_are_about_other_fields() {
        let mut doc = Document::read(TEXT).unwrap();
        doc.apply("title", &[Edit::set("brief.title", "B")]).unwrap();
        doc.apply("question", &[Edit::append("brief.non_goals", "payments")]).unwrap();
        let theirs = TEXT.replace("[dataset.main]", "owner = \"x\"\n\n[dataset.main]").replace("money", "telemetry");
        let both = doc.merged(&theirs).unwrap();
        for line in ["title = \"B\" # three", "owner = \"x\"", "class = \"telemetry\"", "non_goals = [\"payments\"]"] {
            assert!(both.contains(line), "no {line} in\n{both}");
        }
        assert_eq!(doc.merged(&TEXT.replace("\"A\"", "\"C\"")), None, "both changed the title");
        assert_eq!(doc.merged("not toml ["), None);
        doc.mark_saved();
        assert_eq!(doc.merged(&theirs).unwrap(), theirs, "nothing here is unsaved");
        doc.undo();
        assert_eq!(doc.merged(&theirs), None, "what the file holds was taken back");
    }

    #[test]
    fn a_text_from_an_editor_is_one_change_among_others() {
        let mut doc = Document::read(TEXT).unwrap();
        doc.apply("title", &[Edit::set("brief.title", "B")]).unwrap();
        let edited = doc.text().unwrap().replace("money", "telemetry") + "# end\n";
        assert!(doc.replace("editor", &edited).unwrap());
        doc.apply("title", &[Edit::set("brief.title", "C")]).unwrap();
        assert!(doc.text().unwrap().ends_with("# end\n") && doc.text().unwrap().contains("\"C\""));
        doc.undo();
        doc.undo();
        assert_eq!(doc.text().unwrap(), TEXT.replace("\"A\"", "\"B\""));
        assert!(doc.replace("editor", "not toml [").is_err());
    }
}
