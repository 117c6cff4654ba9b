//! A check with its result in each scenario, and the worst of those in full.

use dsbench_arithmetic::{Calculation, Failure, Quantity, Test};

use super::facts::{Facts, Inputs, RateKind};
use super::live::filled;
use super::scenario::{Scenario, Setting};
use super::threshold::reached_at;
use super::units::{Units, digits_apart, fitting, percent};
use crate::evaluation::numbers::prelude::*;
use crate::model::brief::worksheet::Tag;
use crate::text::number::{significant, thousands};
use crate::text::{Authored, agree, listed};

#[derive(Debug, Clone)]
pub(crate) struct Check {
    pub at: FieldRef,
    /// The author's words for it, else its name.
    pub text: String,
    pub standing: Standing,
    /// That of the peak, and of each scenario that changes it.
    pub outcomes: Vec<Outcome>,
    /// The highest use in a required scenario.
    pub worst: Option<Worst>,
    pub trace: Provenance,
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Standing {
    Kept,
    Broken,
    /// With its reason.
    Open(String),
    /// It is about a part that this state of a change does not have; with that name.
    Absent(String),
}

#[derive(Debug, Clone)]
pub(crate) struct Outcome {
    /// `peak`, `failure.zone`, `growth` or `scenario.slow-provider`.
    pub scenario: String,
    /// "without one machine". Empty if neither the load nor a scenario has a bearing on the check.
    pub words: Phrase,
    pub is_required: bool,
    pub need: Quantity,
    pub limit: Quantity,
    /// Above 1 exactly if the need exceeds the limit.
    pub usage: f64,
    /// The need and the limit as they are printed.
    pub shown: [String; 2],
}

#[derive(Debug, Clone)]
pub(crate) struct Worst {
    pub outcome: Outcome,
    /// Of the need and of the limit, unless that is a single number.
    pub arithmetic: [Option<String>; 2],
    /// The multiple of the peak at which the limit is reached in that scenario.
    pub reached_at: Option<f64>,
    /// `None` unless it depends on the load.
    pub rate: Option<RateKind>,
}

impl Outcome {
    /// Whether it is the plain peak, without a failure, growth or a scenario of the author.
    pub fn is_at_peak(&self) -> bool {
        self.scenario == "peak"
    }

    pub fn is_exceeded(&self) -> bool {
        self.usage > 1.0
    }

    /// "117% without one machine: 117 of 100".
    pub fn line(&self) -> String {
        let optional = if self.is_required { "" } else { " (not required)" };
        format!("{}: {} of {}{optional}", self.usage_in_words(), self.shown[0], self.shown[1])
    }

    /// "117% without one machine".
    pub fn usage_in_words(&self) -> Phrase {
        let usage = percent(self.usage);
        if self.words.is_empty() { usage.into() } else { phrase!("{usage} {}", self.words) }
    }
}

impl Worst {
    /// The need and the limit, each behind its arithmetic: "4 x 50 threads = 200 threads".
    pub fn sides(&self) -> [String; 2] {
        [0, 1].map(|side| match &self.arithmetic[side] {
            Some(arithmetic) => format!("{arithmetic} = {}", self.outcome.shown[side]),
            None => self.outcome.shown[side].clone(),
        })
    }

    /// "without one machine, it needs 60/s x 2 s = 120, and the limit is 100 (120%)".
    pub fn comparison(&self) -> Phrase {
        let ([need, limit], outcome) = (self.sides(), &self.outcome);
        let opening = if outcome.words.is_empty() { Phrase::new() } else { phrase!("{}, ", outcome.words) };
        if outcome.need.is_never() {
            return phrase!("{opening}the need is {need}, so it exceeds the limit of {limit}");
        }
        let usage = if outcome.usage.is_finite() { format!(" ({})", percent(outcome.usage)) } else { String::new() };
        phrase!("{opening}it needs {need}, and the limit is {limit}{usage}")
    }

    pub fn threshold(&self) -> Option<String> {
        Some(threshold(self.reached_at?, self.rate?))
    }
}

/// "1.71 times the peak", or "85.4% of the peak". It is rounded down, so that the limit holds there.
pub(crate) fn threshold(times: f64, rate: RateKind) -> String {
    let times = rounded_down(times);
    if times == 1.0 {
        return rate.words().to_owned();
    } else if times < 1.0 {
        return format!("{}% of {}", thousands(significant(100.0 * times)), rate.words());
    }
    format!("{} times {}", thousands(times), rate.words())
}

/// Three digits, rounded down.
pub(super) fn rounded_down(times: f64) -> f64 {
    let step = 10f64.powi(times.log10().floor() as i32 - 2);
    significant((times / step + 1e-3).floor() * step)
}

impl Check {
    /// All but the worst one.
    pub fn other_outcomes(&self) -> impl Iterator<Item = &Outcome> {
        let worst = self.worst.as_ref().map(|worst| &worst.outcome.scenario);
        self.outcomes.iter().filter(move |outcome| Some(&outcome.scenario) != worst)
    }

    /// The worst required result, unless that holds and one that is not required misses.
    pub fn decisive(&self) -> Option<&Outcome> {
        let worst = &self.worst.as_ref()?.outcome;
        if worst.is_exceeded() {
            return Some(worst);
        }
        self.other_misses().max_by(|a, b| a.usage.total_cmp(&b.usage)).or(Some(worst))
    }

    /// "429 threads if A takes 8 s": the need in one of its scenarios.
    pub fn need_in(&self, outcome: &Outcome) -> Phrase {
        let need = Authored(&outcome.shown[0]);
        let scenario = self.scenario_of(outcome);
        if scenario.is_empty() { Phrase::of(need) } else { phrase!("{need} {scenario}") }
    }

    /// "429 threads if A takes 8 s, against 200 threads".
    pub fn against_limit(&self, outcome: &Outcome) -> Phrase {
        let need = self.need_in(outcome);
        match (outcome.limit.size == 0.0, outcome.is_exceeded()) {
            (true, true) => phrase!("{need}, where none is allowed"),
            (true, false) => need,
            (false, _) => phrase!("{need}, against {}", Authored(&outcome.shown[1])),
        }
    }

    /// The words for the scenario of a result; empty for the stated values, if no rate is among them.
    pub fn scenario_of(&self, outcome: &Outcome) -> Phrase {
        let is_plain = outcome.is_at_peak() && self.worst.as_ref().is_none_or(|worst| worst.rate.is_none());
        if is_plain { Phrase::new() } else { outcome.words.clone() }
    }

    pub fn other_misses(&self) -> impl Iterator<Item = &Outcome> {
        self.other_outcomes().filter(|outcome| outcome.is_exceeded())
    }
}

/// The result of a test in the worst world of one scenario.
pub(super) struct Trial {
    pub world: usize,
    pub sides: Option<[Quantity; 2]>,
    /// Whether the worlds give different results.
    is_uneven: bool,
    /// Why there is no result, or why one that holds may not.
    pub doubt: Option<Doubt>,
}

#[derive(Debug, Clone)]
pub(super) enum Doubt {
    Unstated(Box<Inputs>),
    /// Sets that are valid one by one can contradict each other.
    Invalid(String),
}

impl Doubt {
    pub fn new(
        facts: &Facts<'_>,
        calculation: &mut Calculation<'_>,
        formula: &dsbench_arithmetic::Formula,
        failure: Option<&Failure>,
    ) -> Option<Self> {
        match failure {
            Some(Failure::Mistake { mistake, .. }) => Some(Self::Invalid(mistake.to_string())),
            Some(Failure::Cycle(members)) => Some(Self::Invalid(format!("{} form a cycle", listed(members.iter(), 8)))),
            None if !facts.has_doubt() => None,
            Some(Failure::Missing(_)) | None => {
                let inputs = facts.inputs(calculation, &[formula]);
                if failure.is_none() && inputs.trace.is_proven() {
                    None
                } else {
                    Some(Self::Unstated(Box::new(inputs)))
                }
            }
        }
    }

    pub fn of_problems(problems: &[Problem]) -> Self {
        Self::Invalid(problems.first().map(Problem::words).unwrap_or_default())
    }

    pub fn words(&self) -> String {
        match self {
            Self::Invalid(why) => why.clone(),
            Self::Unstated(inputs) if !inputs.absent.is_empty() => {
                format!("this phase has no {}", listed(inputs.absent.iter().map(|name| format!("`{name}`")), 3))
            }
            Self::Unstated(inputs) if inputs.missing.is_empty() => {
                "it holds with an even spread over the zones, which is not stated".to_owned()
            }
            Self::Unstated(inputs) => {
                let names = listed(inputs.missing.iter().map(|name| format!("`{name}`")), 4);
                let mut fields = Vec::new();
                for input in inputs.trace.deciding() {
                    let path = input.at.to_string();
                    if input.at.kind != "values" && !inputs.missing.contains(&path) {
                        fields.push(format!("`{path}`"));
                    }
                }
                let cause = if fields.is_empty() { String::new() } else { format!(" without {}", listed(fields, 2)) };
                format!("{names} {} no value{cause}", agree(inputs.missing.len(), "has", "have"))
            }
        }
    }
}

impl Trial {
    pub fn usage(&self) -> f64 {
        self.sides.as_ref().map_or(-1.0, |[need, limit]| need.use_of(limit).size)
    }

    /// One for each test. The tests share the calculation of each world, so that each value is calculated once.
    pub fn all(setting: &Setting<'_>, tests: &[&Test]) -> Vec<Self> {
        let mut worst: Vec<Self> = Vec::new();
        for world in 0..setting.worlds.len() {
            let facts = Facts::new(setting, world);
            let mut calculation = Calculation::new(&facts);
            for (place, test) in tests.iter().enumerate() {
                let sides = calculation.sides(test);
                let doubt = Doubt::new(&facts, &mut calculation, &test.usage, sides.as_ref().err());
                let new = Self { world, sides: sides.ok(), is_uneven: false, doubt };
                match worst.get_mut(place) {
                    Some(known) => known.keep_worse(new),
                    None => worst.push(new),
                }
            }
        }
        worst
    }

    fn keep_worse(&mut self, other: Self) {
        let own_usage = self.usage();
        let other_usage = other.usage();
        self.is_uneven |= !is_close(own_usage, other_usage);
        self.doubt = self.doubt.take().or(other.doubt);
        if other_usage > own_usage && !is_close(own_usage, other_usage) {
            (self.world, self.sides) = (other.world, other.sides);
        }
    }
}

fn is_close(a: f64, b: f64) -> bool {
    a == b || (a - b).abs() <= 1e-12 * a.abs().min(b.abs())
}

/// A check while its scenarios are tried.
struct Progress<'a> {
    check: Check,
    test: &'a Test,
    /// The scenario and the world of the highest required use, and its place among the outcomes.
    worst: Option<(usize, usize, usize)>,
    doubt: Option<Doubt>,
}

pub(super) fn all(w: &System<'_>, original: &System<'_>, scenarios: &[Scenario<'_>]) -> Vec<Check> {
    let mut all = Vec::new();
    let mut untested = Vec::new();
    for (place, (id, own)) in w.written().check.iter().enumerate() {
        let mut check = Check {
            at: FieldRef::entity("check", id),
            text: own.text.as_deref().map_or_else(|| id.to_string(), |text| filled(w, text, false)),
            standing: Standing::Kept,
            outcomes: Vec::new(),
            worst: None,
            trace: Provenance::new(),
        };
        if let Some(test) = &own.test {
            all.push(Progress { check, test: &test.0, worst: None, doubt: None });
        } else {
            check.trace.wait_for(check.at.field("test"));
            untested.push((place, Check { standing: Standing::Open("it has no test".to_owned()), ..check }));
        }
    }
    for (place, scenario) in scenarios.iter().enumerate() {
        try_scenario(w, place, scenario, &mut all);
    }
    Units::of(original, |units| {
        for progress in &mut all {
            progress.show(units);
        }
        for (place, scenario) in scenarios.iter().enumerate() {
            let mut decided =
                all.iter_mut().filter(|own| own.worst.is_some_and(|(worst, ..)| worst == place)).collect_vec();
            if !decided.is_empty() {
                // The scenario was entered before, so it is valid.
                let _ = scenario.enter(w, |setting| explain(w, setting, &mut decided, units));
            }
        }
    });
    let mut checks = all.into_iter().map(Progress::finish).collect_vec();
    for (place, check) in untested {
        checks.insert(place, check);
    }
    checks
}

fn try_scenario(w: &System<'_>, place: usize, scenario: &Scenario<'_>, all: &mut [Progress<'_>]) {
    let mut covered = all.iter_mut().filter(|own| own.check.at.id.is_some_and(|id| scenario.covers(id))).collect_vec();
    if covered.is_empty() {
        return;
    }
    let tests = covered.iter().map(|own| own.test).collect_vec();
    let entered = scenario.enter(w, |setting| {
        for (progress, trial) in covered.iter_mut().zip(Trial::all(setting, &tests)) {
            progress.add(place, scenario, setting, trial);
        }
    });
    if let Err(problems) = entered
        && scenario.is_required
    {
        for progress in covered {
            progress.doubt.get_or_insert_with(|| Doubt::of_problems(&problems));
        }
    }
}

/// Adds the arithmetic, the inputs and the threshold of the checks for which a scenario is the worst.
fn explain(w: &System<'_>, setting: &Setting<'_>, all: &mut [&mut Progress<'_>], units: &Units<'_>) {
    for world in 0..setting.worlds.len() {
        let facts = Facts::new(setting, world);
        let mut calculation = Calculation::new(&facts);
        for progress in all.iter_mut() {
            let Some((_, _, outcome)) = progress.worst.filter(|(_, own, _)| *own == world) else { continue };
            let test = progress.test;
            let check = &mut progress.check;
            let inputs = facts.inputs(&mut calculation, &[&test.usage]);
            let has_others = check.outcomes.len() > 1;
            if let Some(peak) = check.outcomes.first_mut().filter(|first| first.words.is_empty()) {
                if let Some(rate) = inputs.rate {
                    peak.words = phrase!("at {}", rate.words());
                } else if has_others {
                    peak.words = phrase!("as stated");
                }
            }
            let outcome = check.outcomes[outcome].clone();
            let (both, digits) = printing(units, check.at, test, &outcome);
            let arithmetic = [(&test.need, &both[0]), (&test.limit, &both[1])].map(|(formula, unit)| {
                calculation.arithmetic(formula, &|value| unit.show_at_least(value, digits), &|name| units.of_name(name))
            });
            let reached_at = if inputs.rate.is_none() {
                None
            } else if setting.is_grown {
                // The factor is one on today's peak.
                let today = Setting::new(w, &w.written().values, &Scenario::peak());
                reached_at(&Facts::new(&today, 0), test, check.outcomes[0].usage)
            } else {
                reached_at(&facts, test, outcome.usage)
            };
            check.trace.mention_all(&inputs.trace);
            check.worst = Some(Worst { outcome, arithmetic, reached_at, rate: inputs.rate });
        }
    }
}

/// The units of the two sides of an outcome, and their digits.
fn printing(units: &Units<'_>, at: FieldRef, test: &Test, outcome: &Outcome) -> ([dsbench_arithmetic::Unit; 2], i32) {
    let usual = |side: &str| units.of_name(&format!("{}.{side}", at.name()));
    let both = match (usual("need"), usual("limit")) {
        (need @ Some(_), limit @ Some(_)) => [fitting(need, &outcome.need), fitting(limit, &outcome.limit)],
        _ => units.of_test(test, &[outcome.need.clone(), outcome.limit.clone()]),
    };
    let digits = digits_apart(&both[0], &outcome.need, &outcome.limit);
    (both, digits)
}

impl Progress<'_> {
    fn add(&mut self, place: usize, scenario: &Scenario<'_>, setting: &Setting<'_>, trial: Trial) {
        let usage = trial.usage();
        // A bound that is exceeded settles the check, whatever is not stated.
        if scenario.is_required && self.doubt.is_none() && usage <= 1.0 {
            self.doubt = trial.doubt;
        }
        let Some([need, limit]) = trial.sides else { return };
        let outcomes = &mut self.check.outcomes;
        let is_as_peak = |peak: &Outcome| is_close(peak.need.size, need.size) && is_close(peak.limit.size, limit.size);
        if outcomes.first().is_some_and(|first| first.is_at_peak() && is_as_peak(first)) {
            return;
        }
        let world = &setting.worlds[trial.world];
        let words = match scenario.kind {
            Tag::Failure(_) if trial.is_uneven => world.opening(),
            Tag::Failure(_) => Phrase::from(&setting.words),
            Tag::Scenario(_) if trial.is_uneven || world.load != 1.0 => {
                phrase!("{} ({})", scenario.words, world.opening())
            }
            _ => scenario.words.clone(),
        };
        let is_worse = |(.., known): (usize, usize, usize)| {
            let known = outcomes[known].usage;
            usage > known && !is_close(usage, known)
        };
        if scenario.is_required && self.worst.is_none_or(is_worse) {
            self.worst = Some((place, trial.world, outcomes.len()));
        }
        let is_required = scenario.is_required;
        let scenario = scenario.id();
        outcomes.push(Outcome { scenario, words, is_required, need, limit, usage, shown: Default::default() });
    }

    fn show(&mut self, units: &Units<'_>) {
        for outcome in &mut self.check.outcomes {
            let ([need, limit], digits) = printing(units, self.check.at, self.test, outcome);
            outcome.shown = [need.show_at_least(&outcome.need, digits), limit.show_at_least(&outcome.limit, digits)];
        }
    }

    fn finish(self) -> Check {
        let mut check = self.check;
        if check.worst.as_ref().is_some_and(|worst| worst.outcome.is_exceeded()) {
            check.standing = Standing::Broken;
            return check;
        }
        let Some(doubt) = self.doubt else { return check };
        check.standing = Standing::Open(doubt.words());
        match &doubt {
            Doubt::Unstated(inputs) if !inputs.absent.is_empty() => check.standing = Standing::Absent(doubt.words()),
            Doubt::Unstated(inputs) if !inputs.trace.is_proven() => check.trace.extend(&inputs.trace),
            Doubt::Unstated(_) | Doubt::Invalid(_) => check.trace.wait_for(check.at.field("test")),
        }
        check
    }
}
