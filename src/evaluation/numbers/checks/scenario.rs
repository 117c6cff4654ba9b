//! The scenarios of a brief, and the system as it is in one of them.

use std::cell::OnceCell;

use super::live::filled;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{Demand, World, demand};
use crate::evaluation::numbers::sizing::is_specific;
use crate::model::brief::worksheet::{Sheet, Tag};
use crate::text::Authored;

#[derive(Debug, Clone)]
pub(super) struct Scenario<'a> {
    /// The failure or the scenario of the brief that it stands for.
    pub kind: Tag,
    /// Words that follow a result. Empty where the failure gives them.
    pub words: Phrase,
    /// The factor on all rates.
    pub load: f64,
    /// Whether each workload has grown for a year.
    pub grows: bool,
    /// A later one wins.
    pub sets: Vec<&'a Changes>,
    pub failures: Vec<Id>,
    pub is_required: bool,
    /// The checks to which it is confined.
    pub checks: Option<Vec<Id>>,
}

impl<'a> Scenario<'a> {
    pub fn peak() -> Self {
        Self {
            kind: Tag::Peak,
            words: Phrase::new(),
            load: 1.0,
            grows: false,
            sets: Vec::new(),
            failures: Vec::new(),
            is_required: true,
            checks: None,
        }
    }

    /// The peak, each tolerated failure, a year of growth, and the author's own.
    pub fn all(w: &'a System<'_>) -> Vec<Self> {
        let brief = w.written();
        let mut all = vec![Self::peak()];
        for failure in w.failures().filter(FailureView::is_tolerated) {
            if is_specific(&failure) || is_overload_of_unknown_size(&failure) {
                all.push(Self::of_tags(brief, &[Tag::Failure(*failure.id)]));
            }
        }
        if brief.workload.values().any(|own| own.growth.is_some_and(|growth| growth.get() > 0.0)) {
            all.push(Self { words: phrase!("after a year of growth"), ..Self::of_tags(brief, &[Tag::Growth]) });
        }
        for (id, own) in &brief.scenario {
            all.push(Self {
                words: Phrase::from(format!("in the scenario {id}")),
                is_required: own.required != Some(false),
                checks: own.checks.as_ref().map(|checks| checks.iter().map(|check| check.id).collect_vec()),
                ..Self::of_tags(brief, &[Tag::Scenario(*id)])
            });
        }
        all
    }

    /// The same with the author's words, whose figures can depend on the scenarios themselves.
    pub fn all_in_words(w: &'a System<'_>) -> Vec<Self> {
        let mut all = Self::all(w);
        for scenario in &mut all {
            if let Tag::Scenario(id) = scenario.kind
                && let Some(text) = w.written().scenario.get(&id).and_then(|own| own.text.as_deref())
            {
                scenario.words = Phrase::of(Authored(filled(w, text, false)));
            }
        }
        all
    }

    /// All that some tags name, at once. A scenario wins over a change.
    pub fn of_tags(brief: &'a Brief, tags: &[Tag]) -> Self {
        let mut all = Self::peak();
        if tags.contains(&Tag::Changed) {
            all.sets = brief.sets_of_changes();
        }
        for tag in tags {
            if let Tag::Option(place) = *tag {
                all.sets.extend(brief.option.get(place).and_then(|option| option.set.as_ref()));
            }
        }
        for (place, tag) in tags.iter().enumerate() {
            if tags[..place].contains(tag) {
                continue;
            }
            let mut failure = None;
            match *tag {
                Tag::Peak | Tag::Changed | Tag::Worst | Tag::Option(_) => continue,
                Tag::Growth => all.grows = true,
                Tag::Failure(id) => failure = Some(id),
                Tag::Scenario(id) => {
                    let Some(own) = brief.scenario.get(&id) else { continue };
                    all.load *= own.load.unwrap_or(1.0);
                    all.sets.extend(&own.set);
                    failure = own.during.as_ref().map(|during| during.id);
                }
            }
            all.failures.extend(failure.filter(|id| !all.failures.contains(id)));
            all.kind = *tag;
        }
        all
    }

    /// Its name in JSON.
    pub fn id(&self) -> String {
        match self.kind {
            Tag::Peak | Tag::Changed | Tag::Worst | Tag::Option(_) => "peak".to_owned(),
            Tag::Growth => "growth".to_owned(),
            Tag::Failure(id) => format!("failure.{id}"),
            Tag::Scenario(id) => format!("scenario.{id}"),
        }
    }

    pub fn covers(&self, check: Id) -> bool {
        self.checks.as_ref().is_none_or(|checks| checks.contains(&check))
    }

    /// Whether any field differs from that of the brief.
    pub fn changes_fields(&self, brief: &Brief) -> bool {
        self.grows || self.sets.iter().any(|set| set.has_fields() || !brief.formulas.is_empty())
    }

    /// The brief with its sets and its growth.
    pub fn brief(&self, brief: &Brief) -> Result<Brief, Vec<Problem>> {
        let mut changed = brief.with_sets(&self.sets)?;
        if self.grows {
            let edits = scaled_rates(&changed, |workload| 1.0 + workload.growth.map_or(0.0, Growth::get));
            apply(&mut changed, &edits)?;
        }
        Ok(changed)
    }

    /// Runs a calculation on the system of this scenario.
    pub fn enter<T>(&self, w: &System<'_>, calculate: impl FnOnce(&Setting<'_>) -> T) -> Result<T, Vec<Problem>> {
        let brief = w.written();
        if self.changes_fields(brief) {
            let changed = self.brief(brief)?;
            return Ok(calculate(&Setting::new(&System::new(&changed), &changed.values, self)));
        }
        if self.sets.is_empty() {
            return Ok(calculate(&Setting::new(w, &brief.values, self)));
        }
        Ok(calculate(&Setting::new(w, &brief.values.with_sets(&self.sets)?, self)))
    }
}

fn is_overload_of_unknown_size(failure: &FailureView<'_>) -> bool {
    *failure.stated().mode() == Some(FailureMode::Overload) && failure.stated().magnitude().is_none()
}

/// The edits that multiply the stated rates of each workload.
pub(super) fn scaled_rates(brief: &Brief, factor: impl Fn(&Workload) -> f64) -> Vec<Edit> {
    let mut edits = Vec::new();
    for (id, workload) in &brief.workload {
        for (field, rate) in [("rate_peak", workload.rate_peak), ("rate_avg", workload.rate_avg)] {
            let path = format!("workload.{id}.{field}");
            let rate = brief.formulas.exact(&path).map(Rate::base).or(rate);
            edits.extend(rate.map(|rate| scaled_rate(path, rate, factor(workload))));
        }
    }
    edits
}

pub(super) fn scaled_rate(path: String, rate: Rate, factor: f64) -> Edit {
    // No rate of a brief is 0.
    const LEAST: f64 = 1e-3;
    Edit::set(path, rate.with_number((rate.number() * factor).max(rate.number().min(LEAST))).to_string())
}

/// The system in one scenario.
pub(super) struct Setting<'a> {
    pub w: &'a System<'a>,
    pub sheet: Sheet<'a>,
    pub load: f64,
    pub is_grown: bool,
    /// The cases of its failures, such as each zone. Never empty.
    pub worlds: Vec<World>,
    /// All those cases in words.
    pub words: String,
    /// Whether a place is lost, but the brief has none.
    pub lacks_places: bool,
    /// The size of an overload, if it is not stated. No rate has a value then.
    pub lacks_load: Option<FieldRef>,
    demands: Vec<OnceCell<Demand>>,
}

/// More cases than these are not tried.
const MOST_WORLDS: usize = 2_000;

impl<'a> Setting<'a> {
    pub fn new(w: &'a System<'a>, values: &'a Values, scenario: &Scenario<'_>) -> Self {
        let mut worlds = vec![World::default()];
        let mut words = Vec::new();
        let mut lacks_places = false;
        let mut lacks_load = None;
        for failure in scenario.failures.iter().filter_map(|id| w.failure(id)) {
            if is_overload_of_unknown_size(&failure) {
                lacks_load = Some(failure.at.field("magnitude"));
            }
            let Some((mut cases, all)) = World::of(&failure, &mut Provenance::new()) else { continue };
            cases.retain(|case| !case.is_one_reading);
            if cases.is_empty() {
                lacks_places |=
                    matches!(failure.stated().mode(), Some(FailureMode::ZoneLoss | FailureMode::RegionLoss));
                continue;
            }
            let both = worlds.iter().flat_map(|own| cases.iter().map(|case| own.and(case)));
            worlds = both.take(MOST_WORLDS).collect_vec();
            words.push(all);
        }
        Self {
            w,
            sheet: Sheet { values, checks: &w.written().check },
            load: scenario.load,
            is_grown: scenario.grows,
            demands: worlds.iter().map(|_| OnceCell::new()).collect_vec(),
            worlds,
            words: crate::text::join(words, "and"),
            lacks_places,
            lacks_load,
        }
    }

    /// The load on each part in one of its worlds, at a multiple of the peak.
    pub fn demand_at(&self, world: usize, load: f64) -> Demand {
        demand(self.w, &World { load, ..self.worlds[world].clone() })
    }

    /// The same at its own load.
    pub fn demand(&self, world: usize) -> &Demand {
        self.demands[world].get_or_init(|| self.demand_at(world, self.load * self.worlds[world].load))
    }
}
