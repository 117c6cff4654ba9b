//! The cursor and the keys of the panes below the map, and of the table of services.

use super::{Overview, Service};
use crate::app::session::status::Status;
use crate::app::session::{Action, Effect, Session, lists};
use crate::collect::CollectVec;
use crate::order::Order;

/// More services than this are listed by their use at first, because their tree would not fit.
const TREE: usize = 12;

/// A pane that Tab reaches.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Pane {
    Load,
    Objectives,
    #[default]
    First,
    Next,
}

/// The focus on the overview, and how its services are listed.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Cursor {
    pub pane: Pane,
    pub row: usize,
    pub filter: String,
    /// The order that was chosen; without one, the size of the system decides.
    pub by_use: Option<bool>,
}

impl Cursor {
    /// Whether the services closest to their limit come first, instead of the callers.
    pub fn is_by_use(&self, seen: &Overview) -> bool {
        self.by_use.unwrap_or(seen.services.len() > TREE)
    }

    /// The services that match the filter, in the chosen order.
    pub fn listed<'a>(&self, seen: &'a Overview) -> Vec<&'a Service> {
        let mut all = seen.services.iter().filter(|s| lists::matches(&self.filter, &[&s.name])).collect_vec();
        if self.is_by_use(seen) {
            let used = |s: &Service| s.used.map_or(0.0, |(share, _)| share);
            all.order_by(|a, b| b.endangered().cmp(&a.endangered()).then(used(b).total_cmp(&used(a))));
        }
        all
    }

    /// The highlighted row of a pane, if the pane has the focus and any rows.
    pub fn row_in(&self, pane: Pane, seen: &Overview) -> Option<usize> {
        let last = (self.pane == pane).then(|| self.rows(pane, seen))?.checked_sub(1)?;
        Some(self.row.min(last))
    }

    fn rows(&self, pane: Pane, seen: &Overview) -> usize {
        match pane {
            Pane::Load => self.listed(seen).len(),
            Pane::Objectives => seen.objectives.len(),
            Pane::First => 1,
            Pane::Next => usize::from(seen.next.is_some()),
        }
    }

    /// Moves within a list; from a pane without one, to the services.
    pub(crate) fn step(&mut self, by: isize, seen: &Overview) {
        match self.pane {
            Pane::First | Pane::Next => (self.pane, self.row) = (Pane::Load, 0),
            pane => self.row = lists::moved(self.row, by, self.rows(pane, seen)),
        }
    }

    /// Moves to the next or the previous pane that has rows.
    pub(crate) fn turn(&mut self, forward: bool, seen: &Overview) {
        let mut panes = [Pane::Load, Pane::Objectives, Pane::First, Pane::Next];
        if !forward {
            panes.reverse();
        }
        let mut following = panes.into_iter().cycle().skip_while(|pane| *pane != self.pane).skip(1);
        (self.pane, self.row) = (following.find(|pane| self.rows(*pane, seen) > 0).unwrap_or_default(), 0);
    }

    pub(crate) fn sort(&mut self, seen: &Overview) {
        (self.by_use, self.row) = (Some(!self.is_by_use(seen)), 0);
    }

    pub(crate) fn set_filter(&mut self, filter: String) {
        (self.filter, self.pane, self.row) = (filter, Pane::Load, 0);
    }
}

impl Session {
    pub(in crate::app::session) fn overview_on(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::Apply => return self.fix_first(),
            Action::NextAnswer => self.answer_next(),
            Action::Accept => self.overview_accept(),
            Action::Why => self.go_to_first(),
            Action::Sort => self.overview.sort(self.facts.overview()),
            _ => {}
        }
        Vec::new()
    }

    /// Applies the fix that is shown.
    pub(crate) fn fix_first(&mut self) -> Vec<Effect> {
        let facts = std::sync::Arc::clone(&self.facts);
        let Some(fix) = facts.overview().first.as_ref().and_then(|f| f.fix.as_ref()) else {
            self.go_to_first();
            return Vec::new();
        };
        match self.change(&fix.text, &fix.edits) {
            Ok(effects) => {
                self.status = Status::good(format!("{}. Press z to undo.", fix.text));
                effects
            }
            Err(why) => {
                self.status = Status::problem(why.to_string());
                Vec::new()
            }
        }
    }

    /// Opens the highlighted row. For a service without a capacity, asks for it.
    pub(crate) fn overview_accept(&mut self) {
        let facts = std::sync::Arc::clone(&self.facts);
        let seen = facts.overview();
        let Some(row) = self.overview.row_in(self.overview.pane, seen) else { return };
        match self.overview.pane {
            Pane::Load => {
                let service = self.overview.listed(seen)[row];
                let path = format!("service.{}.capacity", service.name);
                if service.capacity.is_empty() { self.ask_about(vec![path]) } else { self.go_to_field(&path) }
            }
            Pane::Objectives => self.go_to_field(&seen.objectives[row].at.field("objective").to_string()),
            Pane::First => self.go_to_first(),
            Pane::Next => self.answer_next(),
        }
    }

    /// Opens the most harmful finding beside its fix.
    pub(crate) fn go_to_fix(&mut self) {
        match self.most_harmful(1).first() {
            Some(found) => self.show_finding(&found.key),
            None => self.status = Status::plain("Nothing to fix"),
        }
    }

    /// Goes to the finding shown first, or else asks what the first open promise or the review waits for.
    pub(crate) fn go_to_first(&mut self) {
        let facts = std::sync::Arc::clone(&self.facts);
        let open = facts.promises().all().iter().find(|promise| !promise.waits_for.is_empty());
        match (&facts.overview().first, open) {
            (Some(found), _) => self.show_finding(&found.key),
            (None, Some(promise)) => self.ask_about(promise.waits_for.iter().map(ToString::to_string).collect_vec()),
            (None, None) => self.answer_next(),
        }
    }

    /// Asks for the answer that matters most.
    pub(crate) fn answer_next(&mut self) {
        let facts = std::sync::Arc::clone(&self.facts);
        match &facts.overview().next {
            Some(next) => self.ask_about(next.fields.clone()),
            None => self.ask_for_review("No answer is missing"),
        }
    }
}
