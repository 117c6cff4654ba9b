//! The runs of one fault, and their verdict in words.

use super::build::{Design, defaults, not_modelled};
use super::cause::{Culprit, cause};
use super::engine::Log;
use super::experiment::{Experiment, struck};
use super::fault::{Fault, Target};
use super::measured::{Measured, recovers, recovery_ms};
use super::options::{Control, Error, Options};
use super::timeline::Timeline;
use crate::order::Order;
use crate::system::System;
use crate::text::number::{amount, roughly};
use crate::text::{agree, count, some_of};

/// The worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    FailsWithoutFault,
    DoesNotRecover,
    /// Some runs recover and some do not.
    Sometimes,
    /// Every run recovers, but the part that the fault strikes has no capacity or service time.
    Undecided,
    Recovers,
}

impl Verdict {
    /// Whether a run did not recover.
    pub fn fails(self) -> bool {
        self <= Self::Sometimes
    }

    /// The word in JSON.
    pub fn word(self) -> &'static str {
        match self {
            Self::FailsWithoutFault => "fails_without_fault",
            Self::DoesNotRecover => "does_not_recover",
            Self::Sometimes => "sometimes",
            Self::Undecided => "undecided",
            Self::Recovers => "recovers",
        }
    }
}

#[derive(Debug, Clone, PartialEq)]
pub struct Scenario {
    pub fault: Fault,
    /// Requests per second.
    pub load: f64,
    pub verdict: Verdict,
    /// The fault, the load and the outcome in one line.
    pub headline: String,
    /// "does not recover", "recovers within 2s".
    pub outcome: String,
    /// The reason in a few sentences; empty if the system recovers at once.
    pub cause: String,
    /// The measured part: `service.ID` or `queue.ID`.
    pub watch: String,
    pub runs: Vec<Measured>,
    /// The median over the runs, if all recover.
    pub recovery_ms: Option<f64>,
    /// The first run that does not recover, else the one with the median recovery time.
    pub timeline: Timeline,
    /// The real system is this many times larger than the simulated one.
    pub scale: f64,
    /// The fields without which a service or a queue has no limit.
    pub missing: Vec<String>,
    /// Defaults that can decide the result, as `path = value`.
    pub defaults: Vec<String>,
    /// The paths of stated settings that have no effect.
    pub not_modelled: Vec<String>,
    /// The last four in sentences.
    pub notes: Vec<String>,
    pub(super) culprit: Culprit,
}

impl Scenario {
    /// The number of runs that recover.
    pub fn recovered(&self) -> usize {
        self.runs.iter().filter(|run| run.recovers).count()
    }
}

/// "recovers within 2s".
pub(super) fn recovery_words(ms: f64) -> String {
    match () {
        () if ms <= 0.0 => "recovers at once".to_owned(),
        () if ms <= 10_000.0 => format!("recovers within {}", roughly(ms)),
        () => format!("recovers in about {}", roughly(ms)),
    }
}

/// The run with the median recovery time.
pub(super) fn median<'a>(experiment: &Experiment, logs: &'a [Log]) -> (&'a Log, f64) {
    let mut all: Vec<_> = logs.iter().map(|log| (log, recovery_ms(&experiment.plan, log))).collect();
    all.order_by(|a, b| a.1.total_cmp(&b.1));
    all[all.len() / 2]
}

fn watched(w: &System<'_>, design: &Design, name: &str) -> Result<usize, Error> {
    let bare = ["service.", "queue."].iter().find_map(|table| name.strip_prefix(table)).unwrap_or(name);
    let names = Target::Service.names(w);
    if !names.iter().any(|known| known == bare) {
        return Err(Error::unknown("service", name, &names));
    }
    let busiest =
        design.stations_named(bare).into_iter().max_by(|a, b| design.flow.worst[*a].total_cmp(&design.flow.worst[*b]));
    busiest.ok_or_else(|| Error::input(format!("no workload reaches {bare}"), "watch a service that receives requests"))
}

/// Simulates a fault once for each seed.
pub fn simulate(w: &System<'_>, fault: &Fault, options: &Options, control: &Control<'_>) -> Result<Scenario, Error> {
    let whole = Design::new(w)?;
    let watch = options.watch.as_deref().map(|name| watched(w, &whole, name)).transpose()?;
    let experiment = Experiment::new(w, &whole, fault, options)?;
    let (design, plan) = (&experiment.design, &experiment.plan);
    let logs = experiment.runs(options, control, Ok)?;
    let failed = logs.iter().find(|log| !recovers(design, log));
    let recovered = logs.iter().filter(|log| recovers(design, log)).count();
    let (middle, recovery) = median(&experiment, &logs);
    let typical = failed.unwrap_or(middle);
    let undisturbed = failed.map(|_| experiment.undisturbed().run(options.seed, control)).transpose()?;
    let unhealthy = undisturbed.filter(|log| !recovers(design, log));
    let mut cause = cause(design, plan, unhealthy.as_ref().unwrap_or(typical));

    let struck = struck(&plan.disturbances);
    let busiest = |among: &mut dyn Iterator<Item = usize>| {
        among.max_by(|a, b| design.utilisation(*a).total_cmp(&design.utilisation(*b)))
    };
    let watch = (watch.or(cause.culprit.stations().first().copied()))
        .or_else(|| busiest(&mut struck.iter().copied()))
        .or_else(|| busiest(&mut design.reached()))
        .unwrap_or(0);
    // A fault of the load or of a cache has no station of its own, so it strikes all.
    let mut exposed = design.reached().filter(|i| struck.is_empty() || struck.contains(i));
    let unknown = exposed.find_map(|i| design.stations[i].missing);
    let verdict = match recovered {
        _ if unhealthy.is_some() => Verdict::FailsWithoutFault,
        0 => Verdict::DoesNotRecover,
        _ if failed.is_some() => Verdict::Sometimes,
        _ if unknown.is_some() => Verdict::Undecided,
        _ => Verdict::Recovers,
    };
    let outcome = match verdict {
        Verdict::FailsWithoutFault => "fails even without the fault".to_owned(),
        Verdict::DoesNotRecover if matches!(cause.culprit, Culprit::Draining(_) | Culprit::Breaker(_)) => {
            format!("does not recover within {}", roughly(f64::from(plan.seconds) * 1000.0 - fault.end_ms()))
        }
        Verdict::DoesNotRecover => "does not recover".to_owned(),
        Verdict::Sometimes => "does not always recover".to_owned(),
        Verdict::Undecided => "may or may not recover".to_owned(),
        Verdict::Recovers => recovery_words(recovery),
    };
    let mut tally = format!(" ({recovered} of {})", count(logs.len(), "run"));
    if let Some(field) = unknown.filter(|_| verdict == Verdict::Undecided) {
        (cause.text, tally) = (format!("State {field} to simulate its backlog."), String::new());
    }
    let seeded = logs.iter().zip(0..);
    let mut scenario = Scenario {
        fault: fault.clone(),
        load: options.load.unwrap_or_else(|| whole.load()),
        verdict,
        headline: format!("{} at {} requests/s: the system {outcome}{tally}", fault.title(), amount(design.load())),
        outcome,
        cause: cause.text,
        watch: design.stations[watch].path(),
        runs: seeded.map(|(log, i)| Measured::new(design, plan, log, watch, options.seed.wrapping_add(i))).collect(),
        recovery_ms: failed.is_none().then_some(recovery),
        timeline: Timeline::new(design, fault, typical),
        scale: design.scale,
        missing: design.reached().filter_map(|i| design.stations[i].missing).map(|at| at.to_string()).collect(),
        defaults: defaults(w, design),
        not_modelled: not_modelled(w, design),
        notes: Vec::new(),
        culprit: cause.culprit,
    };
    scenario.notes = notes(&scenario, design);
    Ok(scenario)
}

fn notes(s: &Scenario, design: &Design) -> Vec<String> {
    let mut notes = Vec::new();
    if !s.missing.is_empty() {
        let those = agree(s.missing.len(), "That part has", "These parts have");
        notes.push(format!(
            "Not stated: {}. {those} no limit here, and no result applies to {}.",
            some_of(&s.missing, 4),
            agree(s.missing.len(), "it", "them")
        ));
    }
    if s.scale > 1.0 {
        notes.push(format!(
            "Load, servers, queues and limits are simulated at 1/{} of their size. Utilisation and timeouts are the same, \
             and all counts are scaled back.",
            s.scale
        ));
    }
    if !design.unscaled.is_empty() {
        let names = design.unscaled.iter().map(|i| design.stations[*i].name());
        notes.push(format!("Too small for that scale, and simulated without a limit: {}.", some_of(names, 4)));
    }
    if !s.defaults.is_empty() {
        notes.push(format!("Defaults in use: {}.", some_of(&s.defaults, 3)));
    }
    if !s.not_modelled.is_empty() {
        notes.push(format!("Stated, but not modelled: {}.", some_of(&s.not_modelled, 4)));
    }
    notes
}
