//! The list in which the parts to lose are chosen.

use crate::app::session::Session;
use crate::app::session::dialog::{Dialog, Pick, Purpose};
use crate::app::session::status::Status;
use crate::collect::CollectVec;
pub use crate::evaluation::assessment::losses::{Consequence, Loss, Outcome, Part, evidence, outcome, summary};
use crate::model::system::loss::parts;

/// Shown where no part can be lost.
pub const NOTHING: &str = "Nothing to lose yet. Name the services first: press 2.";

impl Session {
    /// Lists the parts that can be lost.
    pub(in crate::app::session) fn ask_loss(&mut self) {
        let facts = std::sync::Arc::clone(&self.facts);
        let w = facts.system();
        let more = w.caches().map(|c| Loss::Cache(*c.id)).chain(w.datasets().map(|d| Loss::Dataset(*d.id)));
        let parts: Vec<Loss> = parts(&w).into_iter().map(Loss::Part).chain(more).collect_vec();
        if parts.is_empty() {
            self.status = Status::plain(NOTHING);
            return;
        }
        (self.map.trial, self.map.table) = (None, None);
        let selected = self.selected().and_then(|path| parts.iter().position(|p| p.path().as_deref() == Some(path)));
        self.dialogs.push(Dialog::Pick(Pick {
            cursor: selected.unwrap_or(0),
            items: parts.iter().map(|part| (part.name(), String::new())).collect_vec(),
            ticks: Some(vec![false; parts.len()]),
            purpose: Purpose::Lose(parts),
            ..Pick::default()
        }));
    }

    /// The highlighted loss and the ticked ones, while their list is open.
    pub(crate) fn lost(&self) -> Option<Vec<Loss>> {
        let Some(Dialog::Pick(Pick { purpose: Purpose::Lose(all), ticks, cursor, .. })) = self.over() else {
            return None;
        };
        let is_lost = |i: &usize| i == cursor || ticks.as_ref().is_some_and(|ticks| ticks[*i]);
        Some((0..all.len()).filter(is_lost).map(|i| all[i].clone()).collect_vec())
    }

    /// Opens the failure that describes a loss, or the list of failures.
    pub(in crate::app::session) fn open_failure(&mut self, loss: &Loss) {
        let system = self.facts.system();
        let failure = if let Loss::Part(part) = loss { part.failure(&system) } else { None };
        let path = failure.map(|f| f.at.field("stance").to_string());
        self.go_to_field(path.as_deref().unwrap_or("failure"));
    }
}
