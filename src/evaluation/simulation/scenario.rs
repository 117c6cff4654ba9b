//! The runs of one fault, and their verdict in words.

use dsbench_simulation::Log;

use super::backlog::Backlog;
use super::build::{Assumed, Design, StationPart, UnstatedKind, bottlenecks, defaults, not_modelled};
use super::cause::{Culprit, cause};
use super::dependence::{Dependence, Question};
use super::effects::{StalledStore, stalled_by};
use super::experiment::{Experiment, Size, struck};
use super::fault::{Fault, Kind, Target};
use super::measured::{Measured, WORKING, recovery_ms};
use super::options::{Control, Error, Options};
use super::timeline::Timeline;
use crate::collect::CollectVec;
use crate::model::system::System;
use crate::order::Order;
use crate::text::number::{amount, roughly, whole_percent};
use crate::text::{agree, count, some_of};

/// The worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    FailsWithoutFault,
    DoesNotRecover,
    /// Some runs recover and some do not.
    Sometimes,
    /// It depends on a value that is not stated, or on a stated limit that is not modelled.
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
    /// The capacities and service times that are not stated.
    pub missing: Vec<String>,
    /// Defaults that can decide the result, as `path = value`.
    pub defaults: Vec<String>,
    /// The paths of stated settings that have no effect.
    pub not_modelled: Vec<String>,
    /// The last four in sentences.
    pub notes: Vec<String>,
    pub(super) culprit: Culprit,
    /// Of an undecided scenario: the share of the plausible values with which the system recovers.
    room: f64,
    /// Whether a part has no limit in the model.
    lacks_capacity: bool,
    /// Messages that still wait when requests succeed again.
    backlog: Option<Backlog>,
    /// The values of its runs for the fields that are not stated.
    assumed: Assumed,
}

impl Scenario {
    /// The number of runs that recover.
    pub fn recovered(&self) -> usize {
        self.runs.iter().filter(|run| run.recovers).count()
    }

    /// The share of the requests that fail or wait while instances are lost, if the others do not take over.
    pub(crate) fn unserved(&self) -> Option<f64> {
        let lasts = self.late(&self.timeline.good) - self.piled_up() < WORKING * self.late(&self.timeline.requests);
        (self.is_loss() && lasts && self.verdict == Verdict::Recovers)
            .then(|| (self.failed_in_fault() + self.waiting_share()).min(1.0))
    }

    fn is_loss(&self) -> bool {
        matches!(self.fault.kind, Kind::Instance | Kind::Zone | Kind::Region)
    }

    /// The seconds of the second half of the fault, which lies behind its detection.
    fn second_half(&self) -> std::ops::Range<usize> {
        let (from, until) = (self.fault.from_ms / 1000.0, self.fault.end_ms() / 1000.0);
        f64::midpoint(from, until) as usize..until as usize
    }

    fn late(&self, seconds: &[f64]) -> f64 {
        seconds.get(self.second_half()).map_or(0.0, |late| late.iter().sum())
    }

    /// The requests that a service accepts in the second half of the fault, and does not answer before its end.
    fn piled_up(&self) -> f64 {
        let late = self.second_half();
        let growth =
            |queue: &[f64]| Some(queue.get(late.end.checked_sub(1)?)? - queue.get(late.start.checked_sub(1)?)?);
        let services = self.timeline.parts.iter().filter(|part| part.part.starts_with("service."));
        services.filter_map(|part| growth(&part.queue)).fold(0.0, f64::max)
    }

    /// The share of the requests that succeed only because no deadline ends their wait.
    fn waiting_share(&self) -> f64 {
        self.piled_up().min(self.late(&self.timeline.good)) / self.late(&self.timeline.requests).max(1.0)
    }

    /// Whether a highest load can be found. Without a capacity, a part takes any load.
    pub(crate) fn has_limit(&self) -> bool {
        self.verdict.fails() || self.verdict == Verdict::Recovers && !self.lacks_capacity
    }

    /// Orders scenarios, the worst first.
    pub(crate) fn rank(&self) -> impl Ord + use<> {
        let failed =
            self.runs.iter().map(|run| run.failed / run.requests.max(1.0)).sum::<f64>() / self.runs.len() as f64;
        let lasts_ms = self.backlog.map(|backlog| backlog.drain_ms).or(self.recovery_ms);
        let harm = (self.unserved().is_some(), lasts_ms.map(|ms| ms as u64), (failed * 1e6) as u64);
        // Of several ways to overload a part, its own fault is the plainest.
        let is_indirect = self.verdict.fails() && self.watch.split('.').nth(1) != Some(self.fault.part().0);
        (self.verdict, (self.room * 1000.0) as u64, is_indirect, std::cmp::Reverse(harm))
    }

    fn failed_in_fault(&self) -> f64 {
        1.0 - self.runs.iter().map(|run| run.fault_success).sum::<f64>() / self.runs.len() as f64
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
    let mut all = logs.iter().map(|log| (log, recovery_ms(&experiment.plan, log))).collect_vec();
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

/// The verdict of some runs, with the log that shows its cause.
fn verdict_of(
    experiment: &Experiment,
    logs: &[Log],
    seed: u64,
    control: &Control<'_>,
) -> Result<(Verdict, Log), Error> {
    let failed = logs.iter().find(|log| !experiment.recovers(log));
    let is_overloaded = experiment.design.overloaded().is_some();
    let undisturbed = (failed.is_some() || is_overloaded).then(|| experiment.undisturbed().run(seed, control));
    let unhealthy = undisturbed.transpose()?.filter(|log| is_overloaded || !experiment.recovers(log));
    Ok(match (unhealthy, failed) {
        (Some(log), _) => (Verdict::FailsWithoutFault, log),
        (None, Some(log)) if logs.iter().any(|log| experiment.recovers(log)) => (Verdict::Sometimes, log.clone()),
        (None, Some(log)) => (Verdict::DoesNotRecover, log.clone()),
        (None, None) => (Verdict::Recovers, median(experiment, logs).0.clone()),
    })
}

/// Simulates a fault once for each seed.
pub fn simulate(w: &System<'_>, fault: &Fault, options: &Options, control: &Control<'_>) -> Result<Scenario, Error> {
    // The numbers are those for the values of the tables. If that design fails, the most favourable one gives the verdict.
    let mut assumed = Assumed::COMPLETED;
    let mut whole = Design::assuming(w, assumed)?;
    let watch = options.watch.as_deref().map(|name| watched(w, &whole, name)).transpose()?;
    let mut decided = Experiment::decide(w, &whole, fault, options, control);
    let recovers = |(experiment, logs): &(Experiment, Vec<Log>)| {
        experiment.design.overloaded().is_none() && logs.iter().all(|log| experiment.recovers(log))
    };
    if whole.unstated.iter().any(|one| assumed.of(one.kind) > 0.0) && !decided.as_ref().is_ok_and(recovers) {
        assumed = Assumed::MILD;
        whole = Design::assuming(w, assumed)?;
        decided = Experiment::decide(w, &whole, fault, options, control);
    }
    let (experiment, logs) = decided?;
    let Experiment { design, plan } = &experiment;
    let (verdict, telling) = verdict_of(&experiment, &logs, options.seed, control)?;
    let (middle, recovery) = median(&experiment, &logs);
    let found = cause(design, plan, &telling);
    let busiest = |among: &mut dyn Iterator<Item = usize>| {
        among.max_by(|a, b| design.utilisation(*a).total_cmp(&design.utilisation(*b)))
    };
    let station = (watch.or(found.culprit.stations().first().copied()))
        .or_else(|| busiest(&mut struck(design, &plan.disturbances).into_iter()))
        .or_else(|| busiest(&mut design.reached()))
        .unwrap_or(0);
    let outcome = match verdict {
        Verdict::FailsWithoutFault => "fails even without the fault".to_owned(),
        Verdict::DoesNotRecover if found.culprit.is_passing() => {
            format!("does not recover within {}", roughly(f64::from(plan.seconds) * 1000.0 - fault.end_ms()))
        }
        Verdict::DoesNotRecover => "does not recover".to_owned(),
        Verdict::Sometimes => "does not always recover".to_owned(),
        Verdict::Undecided | Verdict::Recovers => recovery_words(recovery),
    };
    let seeded = logs.iter().zip(0..);
    let mut scenario = Scenario {
        fault: fault.clone(),
        load: options.load.unwrap_or_else(|| whole.load()),
        verdict,
        headline: String::new(),
        outcome,
        cause: found.text.into_string(),
        watch: design.stations[station].path(),
        runs: seeded
            .map(|(log, i)| Measured::new(design, plan, log, station, options.seed.wrapping_add(i)))
            .collect_vec(),
        recovery_ms: (verdict == Verdict::Recovers).then_some(recovery),
        timeline: Timeline::new(design, fault, logs.iter().find(|log| !experiment.recovers(log)).unwrap_or(middle)),
        scale: design.scale,
        missing: design.unstated.iter().filter(|one| one.kind.is_size()).map(|one| one.at.to_string()).collect_vec(),
        defaults: defaults(w, design),
        not_modelled: not_modelled(w, design),
        notes: Vec::new(),
        culprit: found.culprit,
        room: 1.0,
        lacks_capacity: design.unstated.iter().any(|one| one.kind == UnstatedKind::Capacity),
        backlog: None,
        assumed,
    };
    if verdict != Verdict::Sometimes && design.overloaded().is_none() {
        let question = Question { w, fault, options, control: &control.quiet() };
        scenario.qualify(w, &whole, question.dependence(&whole, verdict == Verdict::Recovers)?, watch.is_some());
    }
    if let Some(backlog) = Backlog::longest(&experiment, middle) {
        scenario.add_backlog(backlog, backlog.whole_burst(w, fault).filter(|_| options.load.is_none()));
    }
    scenario.put_into_words(design, options.load.is_some(), &stalled_by(w, design, fault));
    Ok(scenario)
}

impl Scenario {
    /// Replaces the chart, and the numbers of the cause of a failure, by those of one larger run with the same verdict.
    pub(crate) fn sharpened(mut self, w: &System<'_>, options: &Options, control: &Control<'_>) -> Result<Self, Error> {
        let larger = Experiment::sized(w, &Design::assuming(w, self.assumed)?, &self.fault, options, Size::Shown)?;
        // The text gives the size of a backlog that drains, which the chart of another run would contradict.
        let is_replaceable = match self.verdict {
            Verdict::DoesNotRecover => true,
            Verdict::Recovers => !matches!(self.culprit, Culprit::Draining(_)),
            _ => false,
        };
        if larger.design.scale >= self.scale || !is_replaceable {
            return Ok(self);
        }
        let log = match larger.run(options.seed, control) {
            Err(Error::TooLarge { .. }) => return Ok(self),
            log => log?,
        };
        let found = cause(&larger.design, &larger.plan, &log);
        if larger.recovers(&log) != self.verdict.fails() && found.culprit == self.culprit {
            self.timeline = Timeline::new(&larger.design, &self.fault, &log);
            if self.verdict.fails() {
                self.cause = found.text.into_string();
            }
        }
        Ok(self)
    }

    /// Takes account of the values that are not stated, and of the stated limits that are not modelled.
    fn qualify(&mut self, w: &System<'_>, design: &Design, dependence: Dependence, keeps_watch: bool) {
        match (dependence, self.recovery_ms) {
            (Dependence::On(condition), _) => {
                let (Experiment { design, plan }, log) = (&condition.failing.experiment, &condition.failing.log);
                let (found, fields) = (cause(design, plan, log), some_of(&condition.fields, 2));
                (self.verdict, self.room, self.recovery_ms) = (Verdict::Undecided, condition.room, None);
                self.outcome = format!("recovers only if {}", condition.text);
                self.cause = format!("The chart assumes {}. {} State {fields}.", condition.assumption, found.text);
                self.timeline = Timeline::new(design, &self.fault, log);
                if let Some(station) = found.culprit.stations().first().filter(|_| !keeps_watch) {
                    self.watch = design.stations[*station].path();
                }
                return;
            }
            (Dependence::None(slowest), Some(ms)) if slowest > 1.2 * ms + 4000.0 => {
                (self.outcome, self.recovery_ms) = (format!("recovers within {}", roughly(slowest)), Some(slowest));
                "Of the values that are not stated, the chart takes the best and the time to recover the worst."
                    .clone_into(&mut self.cause);
            }
            (Dependence::None(_), _) => {}
        }
        let left_out = bottlenecks(w, design);
        if self.verdict == Verdict::Recovers && !left_out.is_empty() {
            let names = some_of(&left_out, 2);
            (self.verdict, self.outcome) = (Verdict::Undecided, "is not checked".to_owned());
            self.cause =
                format!("The simulation leaves out {names}, which can decide the result. Without that, no run fails.");
        }
    }

    /// A system has not recovered while its messages wait.
    fn add_backlog(&mut self, backlog: Backlog, remark: Option<String>) {
        if self.verdict == Verdict::Recovers && self.recovery_ms.is_some_and(|ms| ms < backlog.drain_ms) {
            self.outcome = format!("drains {} in about {}", backlog.queue, roughly(backlog.drain_ms));
            format!("{} {}", self.cause, remark.unwrap_or_default()).trim().clone_into(&mut self.cause);
            self.backlog = Some(backlog);
        }
    }

    fn put_into_words(&mut self, design: &Design, is_load_given: bool, stalled: &[StalledStore]) {
        let is_default = !is_load_given && self.defaults.iter().any(|default| default.contains(".rate_peak"));
        let load = format!("{}{}", if is_default { "~" } else { "" }, amount(self.load));
        let (fault, outcome) = (self.fault.title() + &assumed_places(stalled), &self.outcome);
        let harm = if self.waiting_share() >= 0.05 { "fail or wait" } else { "fail" };
        let tally = format!("{} of {}", self.recovered(), count(self.runs.len(), "run"));
        let (unserved, failed) = (self.unserved(), self.failed_in_fault());
        let behind = design.reached().find(|i| design.stations[*i].levels_peaks && design.utilisation(*i) > 1.0);
        let behind = behind.filter(|_| self.verdict == Verdict::Recovers).map(|i| design.stations[i].name());
        let but = behind.map_or_else(String::new, |queue| format!(", but {queue} grows during the peak"));
        self.headline = match (self.verdict, unserved.map(whole_percent)) {
            (Verdict::FailsWithoutFault, _) => format!("at {load} requests/s the system {outcome} ({fault})"),
            (Verdict::Undecided, _) => format!("{fault} at {load} requests/s: the system {outcome}"),
            (_, Some(share)) => {
                format!(
                    "{fault} at {load} requests/s: {share} of the requests {harm} meanwhile, then the system {outcome}"
                )
            }
            _ => format!("{fault} at {load} requests/s: the system {outcome} ({tally}){but}"),
        };
        if let Some(share) = unserved {
            self.outcome = format!("{} {harm} meanwhile", whole_percent(share));
        } else if self.verdict == Verdict::Recovers && failed >= 0.01 {
            let is_over = self.late(&self.timeline.good) >= 0.99 * self.late(&self.timeline.requests);
            let is_detected = self.is_loss() && is_over && stalled.is_empty();
            let when = if is_detected { ", before the loss is detected and others take over" } else { "" };
            let during = format!("During the fault, {} of the requests fail{when}.", whole_percent(failed));
            self.cause = if self.cause.is_empty() { during } else { format!("{during} {}", self.cause) };
        }
        if self.verdict == Verdict::Recovers && failed >= 0.01 && !stalled.is_empty() {
            format!("{} {}", stalls(stalled), self.cause).trim().clone_into(&mut self.cause);
        }
        self.notes = notes(self, design);
    }
}

/// " (if orders has its leader there)" for the stores whose place is not stated, or nothing.
fn assumed_places(stalled: &[StalledStore]) -> String {
    let unplaced = stalled.iter().filter(|store| !store.is_placed).collect_vec();
    if unplaced.is_empty() {
        return String::new();
    }
    let verb = if unplaced.iter().all(|store| store.failover_ms.is_some()) {
        agree(unplaced.len(), "has its leader", "have their leaders")
    } else {
        agree(unplaced.len(), "runs", "run")
    };
    format!(" (if {} {verb} there)", some_of(unplaced.iter().map(|store| store.id), 3))
}

/// "The loss stops orders for a failover of about 30s."
fn stalls(stalled: &[StalledStore]) -> String {
    let mut clauses = Vec::new();
    for store in stalled {
        clauses.push(match store.failover_ms {
            Some(ms) => format!("{} for a failover of about {}", store.id, roughly(ms)),
            None => format!("{} for as long as it lasts", store.id),
        });
    }
    format!("The loss stops {}.", some_of(&clauses, 3))
}

fn notes(s: &Scenario, design: &Design) -> Vec<String> {
    let mut notes = Vec::new();
    if !s.missing.is_empty() {
        let (both, names) = (agree(s.missing.len(), "It is", "They are"), some_of(&s.missing, 4));
        let range = if s.lacks_capacity { ", a capacity up to a peak utilisation of 80%" } else { "" };
        notes.push(format!("Not stated: {names}. {both} tried at both ends of the plausible range{range}."));
    }
    let choices =
        design.unstated.iter().filter(|one| UnstatedKind::CHOICES.contains(&one.kind)).map(|one| one.at).collect_vec();
    if !choices.is_empty() && s.has_limit() {
        notes.push(format!("The highest load and any fixes assume the worst case for {}.", some_of(&choices, 2)));
    }
    let is_unguarded = |i: &&usize| design.stations[**i].is_external && design.model.stations[**i].gates.is_empty();
    if let Some(provider) = s.culprit.stations().iter().find(is_unguarded) {
        let name = design.stations[*provider].name();
        notes.push(format!(
            "The requests above the capacity of {name} wait there. If it rejects them, state its quota instead."
        ));
    }
    if s.scale > 1.0 {
        notes.push(format!(
            "Simulated at 1/{} of its size, with the same utilisation and timeouts; counts are scaled back.",
            s.scale
        ));
    }
    let buffers = design.stations.iter().filter(|part| part.levels_peaks).map(StationPart::name).collect_vec();
    if !buffers.is_empty() {
        notes.push(format!(
            "The backlog of {} grows during the peak and drains after it; it does not count.",
            some_of(buffers, 4)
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
