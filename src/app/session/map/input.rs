//! The keys of the map.

use super::Mode;
use crate::app::session::overview::Pane;
use crate::app::session::status::Status;
use crate::app::session::{Action, Effect, Screen, Session, lists};
use crate::collect::CollectVec;
use crate::evaluation::assessment;
use crate::evaluation::assessment::rows::Found;
use crate::evaluation::map::Item;
use crate::evaluation::rules::{FindingSummary, Grade, Listed};

impl Session {
    pub(in crate::app::session) fn map_on(&mut self, action: Action) -> Vec<Effect> {
        let found_nothing = !self.overview.filter.is_empty() && self.map_item().is_none();
        self.map_end_search();
        let in_fields = self.in_fields();
        match (action, self.map.mode.clone()) {
            _ if self.map.sites.is_some() => return self.sites_on(action),
            (Action::Data, _) => self.sites_open(),
            (Action::Sort, _) => self.map_turn_table(),
            _ if self.map.table.is_some() => return self.overview_on(action),
            (Action::Accept, _) if found_nothing => {}
            (Action::Back | Action::Forward, _) if in_fields => self.map_step(action == Action::Forward),
            (Action::Back | Action::Forward, _) => self.map_sideways(action == Action::Forward),
            (Action::Accept, Mode::Connect(from)) => return self.map_connect(&from),
            (_, Mode::Connect(_)) => {}
            (Action::Increase | Action::Decrease, _) if self.map_item().is_none() => self.map_needs_selection(),
            (Action::Increase | Action::Decrease, mode) => {
                self.map.mode = if in_fields { mode } else { Mode::Fields(0) };
                self.map_step(action == Action::Increase);
            }
            (Action::Accept, _) if self.map.trial.is_some() => return self.map_keep(),
            (Action::Accept | Action::Other, _) if in_fields => self.map_edit(),
            (Action::Accept, _) if self.map_item().is_some() => {
                let path = self.selected().unwrap_or_default().to_owned();
                self.open_card_of(&path);
            }
            (Action::Accept, _) if self.overview.pane == Pane::Load => self.map_vertically(1),
            (Action::Request, _) => self.map_next_request(),
            _ if self.map.trial.is_some() => {
                self.status = Status::plain("Press Enter to keep the trial values, or Esc to discard them.");
            }
            (Action::Later | Action::Earlier, _) => self.step_phase(if action == Action::Later { 1 } else { -1 }),
            (Action::Plan, _) => self.map_propose(),
            (Action::Add, _) => self.map_add(),
            (Action::Connect, _) => self.map_start_link(),
            (Action::Rename, _) => self.map_rename(),
            (Action::Remove, _) => self.map_remove(),
            (Action::AllFields, _) => match self.selected().map(str::to_owned) {
                Some(path) => self.go_to_field(&format!("{path}.")),
                None => self.go(Screen::Workbench),
            },
            (Action::Apply | Action::Why, _) if self.map_item().is_some() => return self.map_fix(action),
            _ => return self.overview_on(action),
        }
        Vec::new()
    }

    /// A search on the map only leads to a part, so it ends with the next key.
    fn map_end_search(&mut self) {
        if self.map.table.is_none() {
            self.overview.filter.clear();
        }
    }

    /// Whether the keys go to the fields of the selection.
    pub(crate) fn in_fields(&self) -> bool {
        matches!(self.map.mode, Mode::Fields(_)) && self.map_item().is_some()
    }

    /// Up and Down.
    pub(in crate::app::session) fn map_step_rows(&mut self, by: isize) {
        self.map_end_search();
        let is_list = self.map.table.is_some() || self.overview.pane == Pane::Objectives;
        match self.map.mode {
            _ if self.shows_sites() => self.sites_move(0, by),
            _ if is_list && self.screen == Screen::Overview => self.overview.step(by, self.facts.overview()),
            Mode::Fields(row) if self.in_fields() => {
                self.map.mode = Mode::Fields(lists::moved(row, by, self.map_fields().len()));
            }
            _ => self.map_vertically(by),
        }
    }

    /// Tab: between the map and the fields of the selection, or through the panes below the map.
    pub(in crate::app::session) fn map_turn(&mut self, forward: bool) {
        match self.map.mode {
            _ if self.shows_sites() => self.sites_turn(),
            Mode::Connect(_) => {}
            Mode::Fields(_) if self.in_fields() => self.map.mode = Mode::Select,
            _ if self.map_item().is_some() => self.map.mode = Mode::Fields(0),
            _ => self.overview.turn(forward, self.facts.overview()),
        }
    }

    /// Esc: undoes the last step towards a change. Returns false if there is none.
    pub(in crate::app::session) fn map_back(&mut self) -> bool {
        if self.shows_sites() {
            self.sites_back();
        } else if self.map.trial.take().is_some() {
            self.status = Status::plain("Trial values discarded");
        } else if self.map.mode != Mode::Select {
            self.map.mode = Mode::Select;
        } else if self.screen != Screen::Overview || !self.overview.filter.is_empty() {
            return false;
        } else if self.map.selected.is_some() || self.map.table.take().is_some() {
            self.map_select(None);
        } else {
            return self.map.request.take().is_some();
        }
        true
    }

    /// A click on an item; a second one opens its fields, or ends a new link there.
    pub(in crate::app::session) fn map_click(&mut self, item: Item) -> Vec<Effect> {
        if !self.dialogs.is_empty() {
            return Vec::new();
        }
        let again = self.map_item() == Some(item) && self.map.mode == Mode::Select;
        self.status = Status::default();
        self.map_select(Some(item));
        match self.map.mode.clone() {
            Mode::Connect(from) => return self.map_connect(&from),
            _ if again => self.map.mode = Mode::Fields(0),
            _ => {}
        }
        Vec::new()
    }

    /// A click on a field; a second one edits it.
    pub(in crate::app::session) fn map_point(&mut self, row: usize) {
        if self.shows_sites() {
            self.sites_point(row);
        } else if self.map.mode == Mode::Fields(row) {
            self.map_edit();
        } else if row < self.map_fields().len() {
            self.map.mode = Mode::Fields(row);
        }
    }

    /// From the map to the table of services in both orders, and back.
    fn map_turn_table(&mut self) {
        self.map.table = match self.map.table {
            None => Some(false),
            Some(false) => Some(true),
            Some(true) => None,
        };
        (self.map.trial, self.map.mode, self.overview.by_use) = (None, Mode::Select, None);
        self.map_select(None);
        if self.map.table == Some(true) {
            self.overview.sort(self.facts.overview());
        }
    }

    fn map_next_request(&mut self) {
        let all = &self.doc.brief().workload;
        let at = self.map.request.as_deref().and_then(|id| all.get_index_of(id)).map_or(0, |at| at + 1);
        self.map.request = all.get_index(at).map(|(id, _)| id.to_string());
        if all.is_empty() {
            self.status = Status::plain("No kinds of request yet. Press 2 to state the load.");
        }
    }

    /// The problems and open points of the selection, the most harmful first.
    pub(crate) fn map_findings(&self) -> Vec<FindingSummary> {
        let facts = self.map_facts();
        let own = self.map_item().and_then(|item| facts.scene().findings.get(&item));
        own.into_iter().flatten().map(|i| facts.keys.open[*i].clone()).collect_vec()
    }

    /// The first finding of the selection, with its text.
    pub(crate) fn map_finding(&self) -> Option<Found> {
        let key = self.map_findings().into_iter().next().filter(|_| self.map.trial.is_none())?;
        Some(self.in_words(&[(&key, false)]).pop().unwrap_or_else(|| assessment::named(&key, false)))
    }

    /// Fixes the finding that is shown for the selection, or asks for the answer that it depends on.
    fn map_fix(&mut self, action: Action) -> Vec<Effect> {
        let Some((key, found)) = self.map_findings().into_iter().next().zip(self.map_finding()) else {
            self.map_select(None);
            return Vec::new();
        };
        if action == Action::Why {
            self.show_finding(&found.key);
        } else if key.grade() == Grade::Open && !key.waits_for.is_empty() {
            self.ask_about(key.waits_for.iter().map(ToString::to_string).collect_vec());
        } else if let Some(fix) = self.with_fix(found.clone()).fix {
            return self.take_fix(&format!("fix of {}", found.key), &fix.text, fix.edits);
        } else {
            self.show_finding(&found.key);
        }
        Vec::new()
    }

    /// The word for an action in the footer; `None` while it does nothing.
    pub(crate) fn map_hint(&self, action: Action, usual: &'static str) -> Option<&'static str> {
        if action == Action::Later && !self.doc.brief().is_of_change() {
            return None;
        }
        let (selected, trial) = (self.map_item(), self.map.trial.is_some());
        let (fields, table) = (self.in_fields(), self.map.table.is_some());
        let seen = || self.facts.overview();
        let works = match action {
            Action::Help => true,
            Action::Accept if self.map.sites.is_some() => trial,
            Action::Close if self.map.sites.is_some() => return trial.then_some("discard"),
            _ if self.map.sites.is_some() => action != Action::NextPane,
            Action::Data => {
                !table && !fields && !self.doc.brief().region.is_empty() && !self.doc.brief().dataset.is_empty()
            }
            Action::Accept if matches!(self.map.mode, Mode::Connect(_)) => return Some("connect"),
            Action::Close if matches!(self.map.mode, Mode::Connect(_)) => return Some("cancel"),
            Action::Forward => return (!table).then_some(if fields { "try values" } else { usual }),
            _ if matches!(self.map.mode, Mode::Connect(_)) => false,
            Action::Accept if trial => return Some("keep"),
            Action::Close if trial => return Some("discard"),
            _ if trial => false,
            Action::Accept if selected.is_some() => return Some("edit"),
            // In a finished session, the message line explains Enter.
            Action::Accept => table && !self.finished,
            Action::Close => selected.is_some() || table || self.map.request.is_some(),
            Action::Apply if selected.is_some() => !self.map_findings().is_empty(),
            Action::Apply => seen().first.is_some(),
            Action::AllFields => selected.is_some(),
            Action::Add => !table && !fields,
            Action::Connect => matches!(selected, Some(Item::Part(_))) && !fields,
            Action::Rename | Action::Remove => selected.is_some() && !fields,
            Action::Request => !table && !fields && self.doc.brief().workload.len() > 1,
            Action::NextAnswer => selected.is_none() && seen().next.is_some(),
            Action::Sort | Action::NextPane => selected.is_none(),
            Action::Lose => !fields,
            _ => true,
        };
        works.then_some(usual)
    }
}
