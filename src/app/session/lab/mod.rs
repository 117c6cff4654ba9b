//! The Lab: a number, the fields that change it, and trial values that leave the brief as it is.

mod input;
pub mod sweep;
pub mod variants;
pub mod verify;

use std::collections::HashMap;

use super::msg::Effect;
use super::{Screen, Session, entry, lists};
use crate::evaluation::numbers::sensitivity::again;
use crate::evaluation::numbers::{Amount, Figure, by_distance};
use crate::evaluation::whatif::fields::stated;
use crate::evaluation::whatif::steps::{MOST_TRIED, Step, steps};
use crate::model::brief::{Brief, Edit, Value};
use crate::model::system::FieldRef;
use crate::order::Order;
use sweep::Job;
use variants::Variant;

use crate::collect::CollectVec;

pub use crate::evaluation::whatif::nudge::nudge;

const NOT_STATED: &str = "not stated";

/// The fields that can be tried, and the effect of the trial values.
#[derive(Debug, Clone, Default)]
pub struct Lab {
    /// The number to improve.
    pub number: Option<Number>,
    /// The user chose the number; otherwise it is the one furthest from its target.
    chosen: bool,
    /// The fields that fit the filter: first those that change the number, the largest effect on top.
    pub knobs: Vec<Knob>,
    /// Fields without an effect are listed, too.
    pub unfolded: bool,
    /// Each field was tried on the number; in a very large brief only its inputs are.
    pub all_tried: bool,
    steps: Steps,
    pub cursor: usize,
    pub filter: String,
    pub outcome: Option<super::guide::prefetch::Preview>,
    /// The number with the trial values.
    pub after: Option<Figure>,
    /// Variants pinned for comparison.
    pub pins: Vec<Variant>,
    /// A sweep that runs, or the last one that ended.
    pub job: Option<Job>,
    /// The goal of the last sweep, for the next one.
    pub goal: String,
    /// Fields that the filter hides, with their trial values.
    hidden: Vec<Knob>,
    /// The state of the brief and the filter that the fields were gathered for.
    built_for: Option<(u64, String)>,
}

/// A number by its id, its part and the entity that it is about.
pub type Number = (&'static str, &'static str, FieldRef);

fn number_of(figure: &Figure) -> Number {
    (figure.id, figure.part, figure.at)
}

/// The effect of one step of each field on the number.
#[derive(Debug, Clone, Default)]
struct Steps {
    /// The state of the brief, and the number.
    key: (u64, Option<Number>),
    /// None while a worker calculates them.
    found: Option<Vec<Step>>,
    asked: bool,
}

/// A numeric field.
#[derive(Debug, Clone, PartialEq)]
pub struct Knob {
    pub path: String,
    /// The value in the brief, as text.
    pub stated: String,
    /// The trial value.
    pub nudged: Option<Value>,
    /// Used as long as none is stated.
    pub default: Option<Value>,
    /// One step, and the number after it, for a field that changes it.
    pub step: Option<(Value, Amount)>,
    /// Part of the next sweep.
    pub marked: bool,
}

impl Knob {
    fn new(path: &str) -> Self {
        Self { path: path.to_owned(), stated: String::new(), nudged: None, default: None, step: None, marked: false }
    }

    /// Whether it is listed while fields without effect are folded.
    fn matters(&self) -> bool {
        self.step.is_some() || self.nudged.is_some() || self.marked
    }
}

/// With more fields than this, trying each of them takes longer than a frame.
const QUICK: usize = 120;

fn knobs(brief: &Brief) -> Vec<Knob> {
    let knob = |(path, value): &(String, Value)| Knob { stated: entry::shown(value), ..Knob::new(path) };
    stated(brief).iter().map(knob).collect_vec()
}

impl Session {
    /// Rebuilds the fields, and keeps the trial values and marks of those that remain.
    pub(super) fn refresh_lab(&mut self) {
        if self.screen != Screen::Lab {
            return;
        }
        let key = (self.state, self.lab.filter.clone());
        if self.lab.built_for.as_ref() == Some(&key) {
            return;
        }
        self.lab.built_for = Some(key);
        let here = self.lab.knobs.get(self.lab.cursor).map(|k| k.path.clone());
        let mut all = knobs(self.doc.brief());
        self.rank(&mut all);
        let touched = |k: &&Knob| k.marked || k.nudged.is_some();
        for old in self.lab.knobs.iter().chain(&self.lab.hidden).filter(touched) {
            if let Some(knob) = all.iter_mut().find(|k| k.path == old.path) {
                knob.marked = old.marked;
                knob.nudged = old.nudged.clone().filter(|_| old.stated == knob.stated);
            }
        }
        // A sweep can set non-numeric fields; they stay listed until their trial value is kept or cleared.
        let brief = self.doc.brief();
        let non_numeric = self.lab.knobs.iter().chain(&self.lab.hidden).filter(|k| {
            let unchanged =
                || brief.get(&k.path).map_or_else(|| NOT_STATED.to_owned(), |v| entry::shown(&v)) == k.stated;
            k.nudged.is_some() && unchanged() && !all.iter().any(|a| a.path == k.path)
        });
        let non_numeric: Vec<Knob> = non_numeric.cloned().collect_vec();
        all.extend(non_numeric);
        let filter = &self.lab.filter;
        let (knobs, hidden) = all.into_iter().partition(|k: &Knob| lists::matches(filter, &[&k.path]));
        (self.lab.knobs, self.lab.hidden) = (knobs, hidden);
        let at = here.and_then(|path| self.lab.knobs.iter().position(|k| k.path == path));
        self.lab.cursor = at.unwrap_or(self.lab.cursor.min(self.lab.knobs.len().saturating_sub(1)));
        self.lab_outcome();
    }

    /// The trial values as edits, including those of hidden fields.
    pub fn nudges(&self) -> Vec<Edit> {
        let all = self.lab.knobs.iter().chain(&self.lab.hidden);
        all.filter_map(|k| k.nudged.clone().map(|v| Edit::set(k.path.clone(), v))).collect_vec()
    }

    /// Brings the fields that change the number to the top, with the effect of one step.
    fn rank(&mut self, all: &mut Vec<Knob>) {
        let aimed = |f: &&Figure| f.target.is_some() && f.distance().is_some();
        let facts = std::sync::Arc::clone(&self.facts);
        if !self.lab.chosen || self.lab_figure().is_none() {
            let figures = &facts.figures;
            let furthest = figures.iter().filter(aimed).min_by(|a, b| by_distance(a, b));
            let first = furthest.or_else(|| figures.iter().find(|f| f.amount.number().is_some()));
            (self.lab.number, self.lab.chosen) = (first.map(number_of), false);
        }
        let Some(figure) = facts.figures.iter().find(|f| Some(number_of(f)) == self.lab.number) else { return };
        let key = (self.state, self.lab.number);
        if self.lab.steps.key != key {
            self.lab.all_tried = all.len() <= MOST_TRIED;
            let slow = self.works_beside() || (self.beside && all.len() > QUICK);
            let found = (!slow).then(|| steps(self.doc.brief(), figure));
            self.lab.steps = Steps { key, found, asked: false };
        }
        let found = self.lab.steps.found.as_deref().unwrap_or_default();
        let place: HashMap<&str, usize> = found.iter().enumerate().map(|(i, s)| (s.path.as_str(), i)).collect();
        for step in found.iter().filter(|s| !s.stated) {
            all.push(Knob {
                stated: format!("~{}", entry::shown(&step.value)),
                default: Some(step.value.clone()),
                ..Knob::new(&step.path)
            });
        }
        all.order_by_key(|k| place.get(k.path.as_str()).copied().unwrap_or(usize::MAX));
        for knob in all {
            knob.step = place.get(knob.path.as_str()).map(|i| (found[*i].next.clone(), found[*i].result.clone()));
        }
    }

    /// The number to improve.
    pub fn lab_figure(&self) -> Option<&Figure> {
        let number = self.lab.number?;
        self.facts.figures.iter().find(|f| number_of(f) == number)
    }

    /// The number of listed fields; the rest have no effect and are folded.
    pub fn lab_listed(&self) -> usize {
        let lab = &self.lab;
        if lab.unfolded || !lab.filter.is_empty() || self.lab_awaits() {
            return lab.knobs.len();
        }
        lab.knobs.iter().rposition(Knob::matters).map_or(0, |last| last + 1)
    }

    /// The number of fields, those that the filter hides included.
    pub fn lab_fields(&self) -> usize {
        self.lab.knobs.len() + self.lab.hidden.len()
    }

    /// The highlighted field.
    pub fn lab_field(&self) -> Option<&Knob> {
        self.lab.knobs.get(self.lab.cursor).filter(|_| self.lab.cursor < self.lab_listed())
    }

    /// The rows of the list: one more for the fields that are folded.
    pub fn lab_rows(&self) -> usize {
        let listed = self.lab_listed();
        listed + usize::from(listed < self.lab.knobs.len())
    }

    /// Whether a worker still calculates which fields change the number.
    pub fn lab_awaits(&self) -> bool {
        self.lab.steps.found.is_none() && self.lab.number.is_some()
    }

    /// Asks a worker for the steps of a large brief.
    pub(super) fn ask_steps(&mut self) -> Option<Effect> {
        let due = self.screen == Screen::Lab && self.lab_awaits() && !self.lab.steps.asked;
        let figure = Box::new(self.lab_figure().filter(|_| due)?.clone());
        self.lab.steps.asked = true;
        Some(Effect::Steps { brief: Box::new(self.doc.brief().clone()), figure, state: self.state })
    }

    /// Stores the steps from a worker, unless they are outdated.
    pub(super) fn receive_steps(&mut self, state: u64, figure: &Figure, found: Vec<Step>) {
        if self.lab.steps.key == (state, Some(number_of(figure))) {
            self.lab.steps.found = Some(found);
            self.lab.built_for = None;
            self.lab.cursor = 0;
            self.refresh_lab();
        }
    }

    /// Sorts the fields by their effect on this number from now on.
    pub(super) fn lab_choose(&mut self, number: Option<&Number>) {
        (self.lab.number, self.lab.chosen) = (number.copied(), true);
        (self.lab.built_for, self.lab.unfolded) = (None, false);
        self.refresh_lab();
        self.lab.cursor = 0;
    }

    /// Clears all trial values.
    pub(super) fn lab_reset(&mut self) {
        self.lab.knobs.iter_mut().chain(&mut self.lab.hidden).for_each(|k| k.nudged = None);
        self.lab.built_for = None;
        self.lab_outcome();
    }

    /// Replaces the trial values.
    pub(super) fn lab_take(&mut self, edits: &[Edit]) {
        self.lab.filter.clear();
        self.lab.built_for = None;
        self.refresh_lab();
        self.lab.knobs.iter_mut().for_each(|k| k.nudged = None);
        for edit in edits {
            let Edit::Set { path, value } = edit else { continue };
            let at = self.lab.knobs.iter().position(|k| k.path == *path).unwrap_or_else(|| {
                let now = self.doc.brief().get(path);
                let stated = now.map_or_else(|| NOT_STATED.to_owned(), |v| entry::shown(&v));
                self.lab.knobs.push(Knob { stated, ..Knob::new(path) });
                self.lab.knobs.len() - 1
            });
            self.lab.knobs[at].nudged = Some(value.clone());
            self.lab.cursor = at;
        }
        self.lab_outcome();
    }

    fn lab_outcome(&mut self) {
        let edits = self.nudges();
        // For a large brief, the screen asks a worker.
        let here = !edits.is_empty() && !self.works_beside();
        self.lab.outcome = here.then(|| self.difference_of(&edits));
        let mut tried = self.doc.brief().clone();
        let refused = edits.is_empty() || crate::model::brief::apply(&mut tried, &edits).is_err();
        self.lab.after = self.lab_figure().filter(|_| !refused).and_then(|figure| again(&tried, figure));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evaluation::whatif::fields::numeric;
    use crate::model::brief::field_at;

    /// The Lab collects its fields by a shortcut, which must find every stated number.
    #[test]
    fn every_stated_number_can_be_nudged_and_nothing_else() {
        for text in [
            include_str!("../../../../tests/data/briefs/example.brief.toml"),
            include_str!("../../../../tests/data/briefs/full.brief.toml"),
        ] {
            let brief = crate::model::brief::read(text).unwrap();
            let number = |path: &String| field_at(path).is_some_and(|f| numeric(&(f.ty)()));
            let stated = crate::app::session::dialog::palette::stated_paths(&brief);
            let nudged = |path: &String| brief.get(path).is_some_and(|value| nudge(&value, true).is_some());
            let want: Vec<String> = stated.into_iter().filter(|p| number(p) && nudged(p)).collect();
            let found: Vec<String> = knobs(&brief).into_iter().map(|k| k.path).collect();
            assert!(want.len() > 40);
            assert_eq!(found, want);
        }
    }
}
