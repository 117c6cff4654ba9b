//! Keys of the Lab: choosing a number, and changing, marking and keeping trial values.

use super::{Number, number_of};
use crate::app::session::dialog::{Dialog, Pick, Purpose};
use crate::app::session::msg::Effect;
use crate::app::session::status::Status;
use crate::app::session::{Action, Session, entry, lists};
use crate::collect::CollectVec;
use crate::evaluation::numbers::{Figure, by_distance};
use crate::evaluation::whatif::nudge::nudge;
use crate::order::Order;

impl Session {
    pub(in crate::app::session) fn lab_on(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::Other => self.ask_number(),
            Action::Forward => self.lab_nudge(true),
            Action::Back => self.lab_nudge(false),
            Action::Clear => self.lab_clear(),
            Action::Accept => return self.lab_keep(),
            Action::Mark => self.lab_mark(),
            Action::Pin => self.pin(),
            Action::Compare => self.open_compare(),
            Action::Found => self.open_explored(),
            _ => {}
        }
        Vec::new()
    }

    /// Lists the numbers to choose from; those that miss their target come first.
    fn ask_number(&mut self) {
        let mut all: Vec<&Figure> = self.facts.figures.iter().filter(|f| f.amount.number().is_some()).collect_vec();
        all.order_by(|a, b| by_distance(a, b));
        let of = |f: &Figure| f.at.id.map_or_else(String::new, |id| format!("{id}: "));
        let target = |f: &Figure| f.target.as_ref().map_or_else(String::new, |t| format!(", target {t}"));
        let item = |f: &&Figure| (format!("{}{}", of(f), f.label), format!("{}{}", f.shown(), target(f)));
        let items: Vec<(String, String)> = all.iter().map(item).collect_vec();
        let numbers: Vec<Number> = all.iter().map(|f| number_of(f)).collect_vec();
        if items.is_empty() {
            self.status = Status::plain("No numbers yet. They appear with the first answers: press 2.");
            return;
        }
        let cursor = numbers.iter().position(|n| Some(*n) == self.lab.number).unwrap_or(0);
        let hint = "The fields are sorted by their effect on it".to_owned();
        let purpose = Purpose::Number(numbers);
        let title = "Which number should change?".to_owned();
        self.dialogs.push(Dialog::Pick(Pick { title, hint, items, cursor, ticks: None, barred: Vec::new(), purpose }));
    }

    pub(in crate::app::session) fn lab_move(&mut self, by: isize) {
        self.lab.cursor = lists::moved(self.lab.cursor, by, self.lab_rows());
    }

    fn lab_mark(&mut self) {
        if self.lab.cursor < self.lab_listed()
            && let Some(knob) = self.lab.knobs.get_mut(self.lab.cursor)
        {
            knob.marked = !knob.marked;
        }
    }

    fn lab_nudge(&mut self, up: bool) {
        if self.lab.cursor >= self.lab_listed() {
            self.lab.unfolded = true;
            return;
        }
        let Some(knob) = self.lab.knobs.get_mut(self.lab.cursor) else { return };
        let value = knob.nudged.clone().or_else(|| self.doc.brief().get(&knob.path)).or_else(|| knob.default.clone());
        knob.nudged = value.and_then(|v| nudge(&v, up));
        if knob.nudged.is_some()
            && (knob.nudged == knob.default || knob.nudged.as_ref().map(entry::shown).as_ref() == Some(&knob.stated))
        {
            knob.nudged = None;
        }
        self.lab_outcome();
    }

    fn lab_clear(&mut self) {
        if let Some(knob) = self.lab.knobs.get_mut(self.lab.cursor) {
            knob.nudged = None;
        }
        self.lab_outcome();
    }

    fn lab_keep(&mut self) -> Vec<Effect> {
        let edits = self.nudges();
        if edits.is_empty() {
            self.status = Status::plain("No trial values. Press Right or Left to change the highlighted value.");
            return Vec::new();
        }
        let effects = self.change_or_report("trial values", &edits);
        if effects.iter().any(|e| matches!(e, Effect::Journal(_))) {
            self.lab_reset();
            self.refresh_variants();
            self.refresh_lab();
            self.status = Status::good(format!("{} saved to the brief", edits.len()));
        }
        effects
    }
}
