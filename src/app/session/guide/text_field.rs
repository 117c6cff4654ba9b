//! The text field of a question that is answered with one line.

use crate::app::session::dialog::{Dialog, Entry, Purpose};
use crate::app::session::view_model::State;
use crate::app::session::{Screen, Session};

impl Session {
    /// The inline text field, while it has the focus.
    pub fn line(&self) -> Option<&Entry> {
        match self.dialogs.last() {
            Some(Dialog::Entry(entry)) if entry.inline => Some(entry),
            _ => None,
        }
    }

    /// Opens the text field of a one-line question, unless it was closed before.
    pub(in crate::app::session) fn offer_line(&mut self) {
        // A reopened brief starts in the list of options, except in field prompts.
        let begun = self.start.from.is_some() || self.guide.aside.is_some() || self.guide.path == super::REQUIRED;
        let open = self.screen == Screen::Guide && self.dialogs.is_empty() && begun;
        let Some(step) = self.guide.step().filter(|s| open && s.line.is_some() && s.state == State::Open) else {
            return;
        };
        if self.guide.closed_text_field != step.key {
            self.open_line();
        }
    }

    pub(super) fn open_line(&mut self) {
        let Some(step) = self.guide.step() else { return };
        let (title, hint) = (step.text.clone(), step.hint.clone());
        let draft = self.guide.drafts.get(&step.key).unwrap_or(&step.words).clone();
        let entry = self.entry(title, hint, draft, Purpose::Other { stands: false });
        self.dialogs.push(Dialog::Entry(Entry { inline: true, ..entry }));
        self.refresh_preview();
    }

    /// The typed line of parts with the next kind for the name at `cursor`, and the new cursor, both in bytes.
    pub(crate) fn next_kind(&self, cursor: usize) -> Option<(String, usize)> {
        let Some(Dialog::Entry(entry @ Entry { purpose: Purpose::Other { .. }, .. })) = self.dialogs.last() else {
            return None;
        };
        self.guide.step().filter(|step| self.guide.asking.takes_parts(&step.key))?;
        crate::evaluation::questions::free_text::services::next_kind(self.doc.brief(), &entry.draft, cursor)
    }

    /// Leaves the field for the list below it.
    pub(in crate::app::session) fn leave_line(&mut self) {
        self.dialogs.pop();
        self.guide.closed_text_field = self.guide.step().map(|s| s.key.clone()).unwrap_or_default();
        self.refresh_preview();
    }
}
