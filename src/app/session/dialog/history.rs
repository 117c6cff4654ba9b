//! The undo history of the session, and conflicts with changes by another program.

use super::{Dialog, Pick, Purpose};
use crate::app::session::Session;
use crate::app::session::msg::Effect;
use crate::app::session::status::Status;
use crate::collect::CollectVec;
use crate::text::count;

impl Session {
    /// Undoes or redoes changes until `to` of them are applied.
    pub(super) fn history_go(&mut self, to: usize) -> Vec<Effect> {
        self.dialogs.pop();
        let from = self.doc.at();
        let mut journal = Vec::new();
        let mut touched = None;
        while self.doc.at() != to {
            let done = if self.doc.at() > to { self.doc.undo() } else { self.doc.redo() };
            let Some((_, edits)) = done else { break };
            touched = edits.first().map(|e| e.path().to_owned()).or(touched);
            journal.extend(edits);
        }
        if from == self.doc.at() {
            self.status = Status::plain("This is the current state");
            return Vec::new();
        }
        self.touched = touched;
        self.refresh();
        let n = from.abs_diff(self.doc.at());
        let changes = count(n, "change");
        let what = if self.doc.at() < from { "undone" } else { "redone" };
        self.status = Status::good(format!("{changes} {what}"));
        if journal.is_empty() { Vec::new() } else { vec![Effect::Journal(journal)] }
    }

    /// Asks what to do about a file that another program changed.
    pub(in crate::app::session) fn ask_conflict(&mut self, saving: bool) {
        let title = if saving { "Another program changed the file" } else { "The file was changed by another program" };
        let keep = if saving {
            "Overwrites the file with this session; the changes on disk are lost."
        } else {
            "Continues with this session; saving asks again before overwriting."
        };
        let items = [
            ("Show the differences", "Compares the file on disk with this session."),
            ("Keep this session", keep),
            ("Use the file on disk", "Reloads the file; your edits stay in the undo history (z)."),
        ];
        self.dialogs.push(Dialog::Pick(Pick {
            title: title.to_owned(),
            hint: "Nothing is changed until you choose. Press Esc to decide later.".to_owned(),
            items: items.iter().map(|(a, b)| ((*a).to_owned(), (*b).to_owned())).collect_vec(),
            cursor: 0,
            ticks: None,
            barred: Vec::new(),
            purpose: Purpose::Conflict { saving },
        }));
    }

    pub(super) fn resolve_conflict(&mut self, choice: usize, saving: bool) -> Vec<Effect> {
        if choice == 0 {
            // The choice stays open below the diff.
            return vec![Effect::LookTheirs];
        }
        self.dialogs.pop();
        match (choice, saving) {
            (1, true) => vec![Effect::Save { over: true }],
            (1, false) => {
                self.status = Status::plain("This session is unchanged; so is the file on disk until you save");
                Vec::new()
            }
            _ => vec![Effect::Reload],
        }
    }
}
