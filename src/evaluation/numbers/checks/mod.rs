//! The author's checks and the built-in limits, calculated in every scenario.
//!
//! `scenario` lists the situations, `facts` gives the names of the brief their values in one of them, `check` finds the worst
//! result of each check, and `live` answers the figures and claims of a text.

mod built_in;
mod check;
mod facts;
pub(crate) mod live;
mod scenario;
mod threshold;
mod units;
mod usage;

pub(crate) use built_in::BuiltIn;
pub(crate) use check::{Check, Outcome, Standing, Worst, threshold};
pub(crate) use facts::RateKind;
pub(crate) use units::{HIGHEST_SHOWN, percent};

use super::prelude::*;
use super::sizing;
use scenario::Scenario;

/// The heading of these numbers in lists.
const GROUP: &str = "Checks";

pub(super) const NUMBERS: &[&Number] = &[&usage::NUMBER];

/// The name of the table among those of the numbers.
pub(crate) const LIMITS: &str = "limits";

#[derive(Debug, Clone, Default)]
pub(crate) struct Worksheet {
    /// In the order of the file.
    pub checks: Vec<Check>,
    /// The rows of the table of capacity that have a limit: as that table has them, and then in each scenario that is worse.
    pub built_in: Vec<BuiltIn>,
}

/// Empty for a brief of a format without a worksheet.
pub(crate) fn worksheet<'a>(w: &'a System<'_>) -> &'a Worksheet {
    w.memo.worksheet.get_or_init(|| Worksheet::new(w, w))
}

/// The same with the sets of all changes; `None` if no change has one, or if they contradict each other.
pub(crate) fn with_changes<'a>(w: &'a System<'_>) -> Option<&'a Worksheet> {
    let changed: &Option<Worksheet> = w.memo.changed_worksheet.get_or_init(|| {
        let sets = w.written().sets_of_changes();
        if sets.is_empty() {
            return None;
        }
        Some(Worksheet::new(&System::new(&w.written().with_sets(&sets).ok()?), w))
    });
    changed.as_ref()
}

/// The worksheet in the phase by which some changes are all made; `None` unless a later phase sets further values.
pub(crate) fn before_later_changes(w: &System<'_>, changes: &[Id]) -> Option<Worksheet> {
    let brief = w.written();
    // A change without a phase comes last.
    let place_of = |change: &crate::model::brief::Change| match change
        .phase
        .as_ref()
        .and_then(|name| brief.phase.get_full(&name.id))
    {
        Some((place, _, phase)) => (phase.order.unwrap_or(u64::MAX), place),
        None => (u64::MAX, usize::MAX),
    };
    let last = changes.iter().filter_map(|id| brief.change.get(id)).map(place_of).max()?;
    let mut sets = Vec::new();
    let mut has_later = false;
    for change in brief.change.values() {
        match &change.set {
            Some(set) if place_of(change) <= last => sets.push(set),
            Some(_) => has_later = true,
            None => {}
        }
    }
    if !has_later {
        return None;
    }
    Some(Worksheet::new(&System::new(&brief.with_sets(&sets).ok()?), w))
}

/// The highest use of a limit as it is stated, and with all changes.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Effect {
    pub before: f64,
    pub after: f64,
}

impl std::fmt::Display for Effect {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} → {}", percent(self.before), percent(self.after))
    }
}

/// That of a check, or else of a built-in limit. `None` unless the changes move it.
pub(crate) fn usage_with_changes(w: &System<'_>, check: Option<&Check>, row: Option<&sizing::Row>) -> Option<Effect> {
    let highest = |sheet: &Worksheet| match (check, row) {
        (Some(check), _) => Some(sheet.check(check.at.name())?.worst.as_ref()?.outcome.usage),
        (None, row) => {
            let row = row?;
            sheet.built_in.iter().filter(|own| own.is_required && own.is_of(row)).map(|own| own.usage).reduce(f64::max)
        }
    };
    let effect = Effect { after: highest(with_changes(w)?)?, before: highest(worksheet(w))? };
    if percent(effect.before) == percent(effect.after) { None } else { Some(effect) }
}

/// Whether a check that is broken holds with all changes, and the set of one change lowers its use in its worst scenario.
pub(crate) fn is_mended_by(w: &System<'_>, check: &Check, set: &Changes) -> bool {
    let id = check.at.name();
    let changed = with_changes(w).and_then(|sheet| sheet.check(id));
    if check.standing != Standing::Broken || changed.is_none_or(|changed| changed.standing != Standing::Kept) {
        return false;
    }
    let Some(worst) = &check.worst else { return false };
    let Some(test) = w.written().check.get(id).and_then(|own| own.test.as_ref()) else { return false };
    let Some(mut scenario) = Scenario::all(w).into_iter().find(|own| own.id() == worst.outcome.scenario) else {
        return false;
    };
    scenario.sets.insert(0, set);
    let usage = scenario.enter(w, |setting| check::Trial::all(setting, &[&test.0])[0].usage());
    usage.is_ok_and(|usage| usage < worst.outcome.usage)
}

impl Worksheet {
    /// `original` decides the units, so that a variant prints each value as the brief itself does.
    pub fn new(w: &System<'_>, original: &System<'_>) -> Self {
        if !original.written().has_live_text() {
            return Self::default();
        }
        let scenarios = Scenario::all_in_words(w);
        let mut checks = check::all(w, original, &scenarios);
        // A check about a part that a change removes has to hold until then.
        let is_absent = |check: &Check| matches!(check.standing, Standing::Absent(_));
        let mut states = w.written().earlier_states();
        while checks.iter().any(is_absent)
            && let Some(state) = states.next()
        {
            let earlier = System::new(&state);
            for (check, then) in
                checks.iter_mut().zip(check::all(&earlier, original, &Scenario::all_in_words(&earlier)))
            {
                if is_absent(check) {
                    *check = then;
                }
            }
        }
        Self { checks, built_in: built_in::all(w, &scenarios) }
    }

    pub fn check(&self, id: &str) -> Option<&Check> {
        self.checks.iter().find(|check| check.at.name() == id)
    }

    /// The highest use of a built-in limit, which may be a row of another variant of the brief.
    pub fn worst_of(&self, limit: &BuiltIn) -> Option<&BuiltIn> {
        let alike = self.built_in.iter().filter(|own| own.is_required && own.is_of(&limit.row));
        alike.max_by(|a, b| a.usage.total_cmp(&b.usage))
    }
}
