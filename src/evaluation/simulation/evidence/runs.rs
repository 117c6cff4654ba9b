//! The runs that decide one fault for a verdict. Their results are cached, because most edits change no model.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use dsbench_simulation::{Ended, Log, run_or_cut};

use super::plan::Planned;
use super::{Collapse, Outcome};
use crate::collect::CollectVec;
use crate::evaluation::simulation::build::{Assumed, Design, UnstatedKind as K};
use crate::evaluation::simulation::cause::{Culprit, cause};
use crate::evaluation::simulation::experiment::{Experiment, MARGIN, Size, struck};
use crate::evaluation::simulation::fault::Fault;
use crate::evaluation::simulation::measured::recovery_ms;
use crate::evaluation::simulation::options::Options;
use crate::evaluation::simulation::protections::protections;
use crate::evaluation::simulation::risk::worst_utilisation;
use crate::evaluation::simulation::timeline::Timeline;
use crate::model::system::resolved::Simulates;
use crate::model::system::{FieldRef, System};
use crate::text::number::whole_percent;
use crate::text::phrase;

/// The events of all runs of one fault.
pub(super) const EVENTS_OF_A_FAULT: u64 = 2_000_000;
/// The most faults whose results are cached; the oldest is dropped first. The many results of phases have as much room
/// again, so that they do not push out those of the target.
const CACHED: usize = 256;
/// The runs near the limit of a design.
const NEAR_SEEDS: u64 = 2;
const OPTIONS: Options =
    Options { load: None, duration_ms: None, seeds: 1, seed: 1, watch: None, threads: 1, budget: 600_000.0 };
/// The values that are tried at both ends. A capacity that is not stated is an open answer of its own.
const VARIED: [K; 5] = [K::RetryOn, K::Attempts, K::HitRatio, K::ProbeTimeout, K::ServiceTime];

/// A design, and the same with unfavourable values for those that are not stated.
pub(super) struct Subject {
    pub design: Arc<Design>,
    harsh: Option<Arc<Design>>,
}

/// The result of a fault, with everything that it depends on.
struct Cached {
    subject: Subject,
    plan: Planned,
    sharing: u64,
    done: Done,
}

/// The finished runs of a fault.
#[derive(Clone)]
struct Done {
    /// None beyond the bound.
    outcome: Option<Outcome>,
    events: u64,
    /// False for a recovery whose decisive protection has not been looked for.
    has_reasons: bool,
}

fn cache() -> MutexGuard<'static, Vec<Cached>> {
    static CACHE: Mutex<Vec<Cached>> = Mutex::new(Vec::new());
    CACHE.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Subject {
    pub fn new(w: &System<'_>, design: Design) -> Self {
        let harsh = VARIED.into_iter().fold(Assumed::MILD, |all, kind| all.with(kind, 1.0));
        let is_open = design.unstated.iter().any(|one| VARIED.contains(&one.kind));
        let harsh =
            is_open.then(|| Design::assuming(w, harsh).ok()).flatten().filter(|other| other.model != design.model);
        Self { design: Arc::new(design), harsh: harsh.map(Arc::new) }
    }

    pub fn harshest(&self) -> &Design {
        self.harsh.as_ref().unwrap_or(&self.design)
    }

    /// The outcome of a fault unless it is beyond the bound, and the events that it took. None if it may not be run now.
    pub fn simulated(&self, w: &System<'_>, plan: &Planned) -> Option<(Option<Outcome>, u64)> {
        if w.simulates == Simulates::Never {
            return None;
        }
        // The results within a key press are shown, and so need their reasons.
        let needs_reasons = w.simulates == Simulates::Fully || w.defers_searches;
        let known = self.cached(w, plan);
        if let Some(done) = known.as_ref().filter(|done| done.has_reasons || !needs_reasons) {
            return Some((done.outcome.clone(), done.events));
        }
        if w.simulates == Simulates::IfCached {
            return None;
        }
        // A fix is tried without reasons first. Once it is applied, only they are missing.
        let mut done = known.unwrap_or_else(|| self.run(w, plan));
        if needs_reasons && let Some(Outcome::Recovers(_, thanks_to)) = &mut done.outcome {
            *thanks_to = Runner::new(w, &plan.fault).decisive_protection(&self.design, plan);
            done.has_reasons = true;
        }
        self.remember(w, plan, done.clone());
        Some((done.outcome, done.events))
    }

    fn run(&self, w: &System<'_>, plan: &Planned) -> Done {
        let mut runner = Runner::new(w, &plan.fault);
        let outcome = runner.outcome(self, plan).or_else(|| runner.unconfirmed.take().map(Outcome::Unconfirmed));
        let has_reasons = !matches!(outcome, Some(Outcome::Recovers(..)));
        Done { outcome, events: runner.events, has_reasons }
    }

    /// Of several results, one with reasons comes first.
    fn cached(&self, w: &System<'_>, plan: &Planned) -> Option<Done> {
        let mut found = None;
        for known in cache().iter().rev() {
            let is_same =
                known.plan == *plan && known.subject.design == self.design && known.subject.harsh == self.harsh;
            // With the result of another share of the budget, a verdict would depend on which thread came first.
            if is_same && known.sharing == w.sharing {
                found = Some(known.done.clone());
                if known.done.has_reasons {
                    break;
                }
            }
        }
        found
    }

    fn remember(&self, w: &System<'_>, plan: &Planned, done: Done) {
        let subject = Self { design: Arc::clone(&self.design), harsh: self.harsh.clone() };
        let mut cache = cache();
        let is_alike = |known: &Cached| (known.sharing > 1) == (w.sharing > 1);
        if cache.iter().filter(|known| is_alike(known)).count() == CACHED
            && let Some(oldest) = cache.iter().position(is_alike)
        {
            cache.remove(oldest);
        }
        cache.push(Cached { subject, plan: plan.clone(), sharing: w.sharing, done });
    }
}

struct Runner<'a> {
    w: &'a System<'a>,
    fault: &'a Fault,
    /// The events so far.
    events: u64,
    /// A run that did not recover, where the bound left no room to confirm it.
    unconfirmed: Option<Collapse>,
}

struct Run {
    experiment: Experiment,
    log: Log,
    fault: Fault,
    /// As a multiple of the peak.
    load: f64,
    recovers: bool,
}

impl<'a> Runner<'a> {
    fn new(w: &'a System<'a>, fault: &'a Fault) -> Self {
        Self { w, fault, events: 0, unconfirmed: None }
    }

    /// One run at a multiple of the peak load; None beyond the bound.
    fn run(&mut self, design: &Design, load: f64, size: Size, seed: u64) -> Option<Run> {
        // Queues reach their usual length within a few seconds.
        let fault = Fault { from_ms: 6000.0, ..self.fault.clone() };
        let options = Options { load: Some(design.load() * load), ..OPTIONS };
        let mut experiment = Experiment::sized(self.w, design, &fault, &options, size).ok()?;
        let most = (EVENTS_OF_A_FAULT / self.w.sharing).saturating_sub(self.events);
        let least = experiment.design.flow.normal.iter().sum::<f64>() * f64::from(experiment.plan.may_end_from?) * 2.0;
        if least > most as f64 {
            return None;
        }
        experiment.plan.max_events = most;
        match run_or_cut(&experiment.design.model, &experiment.plan, seed) {
            Ok(Ended::Complete(log)) => {
                self.events += log.events;
                let recovers = experiment.recovers(&log) && experiment.design.overloaded().is_none();
                return Some(Run { experiment, log, fault, load, recovers });
            }
            Ok(Ended::Cut(log)) => self.note_failure(&Run { experiment, log, fault, load, recovers: false }),
            Err(_) => {}
        }
        self.events += most;
        None
    }

    fn small(&mut self, design: &Design, load: f64) -> Option<Run> {
        self.run(design, load, Size::Smallest, 1)
    }

    fn outcome(&mut self, subject: &Subject, plan: &Planned) -> Option<Outcome> {
        let design = &*subject.design;
        let recovered = |run: &Run| Outcome::Recovers(recovery_ms(&run.experiment.plan, &run.log), None);
        // Where it probably recovers, one run above the peak settles that.
        let is_likely = plan.at_risk.iter().all(|i| worst_utilisation(design, *i) < 1.0);
        let early = if is_likely { Some(self.small(design, MARGIN)?) } else { None };
        let outcome = match early {
            Some(above) if above.recovers => recovered(&above),
            above => {
                let present = self.small(design, 1.0)?;
                if present.recovers {
                    let above = above.or_else(|| self.small(design, MARGIN))?;
                    if above.recovers { recovered(&present) } else { self.near(design, &above) }
                } else {
                    self.note_failure(&present);
                    let below = self.small(design, 1.0 / MARGIN)?;
                    if below.recovers { self.near(design, &present) } else { Outcome::Fails(present.collapse()) }
                }
            }
        };
        let fails = matches!(outcome, Outcome::Fails(_));
        if let Some(harsh) = subject.harsh.as_ref().filter(|_| design.overloaded().is_none())
            && self.small(harsh, 1.0)?.recovers == fails
        {
            let kinds: &[K] = if fails { &[K::ServiceTime] } else { &VARIED };
            let open = design.unstated.iter().filter(|x| kinds.contains(&x.kind) && plan.involved[x.station]);
            return Some(Outcome::Open(open.map(|x| x.at).collect_vec()));
        }
        Some(outcome)
    }

    /// The phases of a change would differ by chance in such runs, so they keep none.
    fn note_failure(&mut self, run: &Run) {
        if self.w.sharing == 1 && self.unconfirmed.is_none() {
            self.unconfirmed = Some(run.collapse());
        }
    }

    /// Larger runs decide near the limit. `failed` is a small one that did not recover.
    fn near(&mut self, design: &Design, failed: &Run) -> Outcome {
        let mut last = None;
        for seed in 1..=NEAR_SEEDS {
            last = self.run(design, 1.0, Size::Largest, seed).filter(|run| !run.recovers);
            if last.is_none() {
                break;
            }
        }
        last.map_or_else(|| Outcome::Near(failed.collapse()), |run| Outcome::Fails(run.collapse()))
    }

    /// The first protection of a struck station without which the system does not recover.
    fn decisive_protection(&mut self, design: &Design, plan: &Planned) -> Option<String> {
        let station = *struck(design, &plan.disturbances).first()?;
        let is_needed = design.share_of_capacity(station, design.flow.worst[station]) > 1.0;
        let mut all = protections(design, station).into_iter().filter(|_| is_needed);
        all.find_map(|(words, without)| (!self.small(&without, 1.0)?.recovers).then_some(words))
    }
}

impl Run {
    fn timeline(&self) -> Timeline {
        Timeline::new(&self.experiment.design, &self.fault, &self.log)
    }

    fn collapse(&self) -> Collapse {
        let Experiment { design, plan } = &self.experiment;
        let found = cause(design, plan, &self.log);
        let parts = match &found.culprit {
            Culprit::Breaker(call) | Culprit::Timeout(call) | Culprit::Pool(call) => {
                vec![FieldRef::entity("call", call)]
            }
            Culprit::None => design.model.workloads.iter().take(1).map(|x| design.stations[x.entry].at()).collect_vec(),
            other => other.stations().iter().map(|i| design.stations[*i].at()).collect_vec(),
        };
        let is_passing = found.culprit.is_passing();
        let cause = if self.load > 1.0 {
            phrase!("With {} more load: {}", whole_percent(self.load - 1.0), found.text)
        } else {
            found.text
        };
        Collapse { parts, cause, is_passing, timeline: self.timeline(), culprit: found.culprit }
    }
}

/// One small run of a fault, and whether it recovers.
pub(crate) fn rehearse(w: &System<'_>, fault: &Fault) -> Option<(Timeline, bool)> {
    let run = Runner::new(w, fault).small(&Design::new(w).ok()?, 1.0)?;
    Some((run.timeline(), run.recovers))
}

#[cfg(test)]
mod tests {
    use super::super::evidence;
    use super::*;

    fn protections_named(system: &System<'_>) -> Vec<String> {
        let mut all = Vec::new();
        for tried in &evidence(system).faults {
            if let Outcome::Recovers(_, Some(protection)) = &tried.outcome {
                all.push(protection.clone());
            }
        }
        all
    }

    #[test]
    fn a_cached_recovery_gets_its_reason_once_that_is_needed() {
        // The cache is shared by all tests, so no other has this rate.
        let text = "schema = 6
            workload.pages = { entry_service = 'web', rate_peak = '61.5/s' }
            service.web.role = 'client'
            service.db = { replicas = 1, capacity = '100/s', service_time.mean = '20ms' }
            queue.db = { on = 'db', kind = 'in_memory', bound = 20 }
            call.read = { from = 'web', to = 'db', timeout = '1s', attempts = 2, retry_on = ['timeout', 'unavailable'] }";
        let brief = crate::model::brief::read(text).unwrap();
        let named = |simulates| protections_named(&System::new(&brief).simulating(simulates));
        assert!(named(Simulates::WithoutReasons).is_empty());
        let reasons = named(Simulates::Fully);
        assert_eq!(reasons.first().map(String::as_str), Some("the short queue of db"));
        assert_eq!(named(Simulates::IfCached), reasons);
    }
}
