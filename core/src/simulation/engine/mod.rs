//! The event simulation: a plain model and a seed in, measurements out. It uses nothing else of this crate.
//!
//! A *job* is a request, an attempt or a message at a station. An *open call* is one call with all its attempts.

mod agenda;
mod cache;
mod call;
mod guards;
mod log;
pub mod model;
mod policies;
mod random;
mod slab;
mod station;

use std::collections::VecDeque;

use foldhash::HashMap;

use agenda::{Agenda, Event, part};
use cache::CacheState;
use call::{CallState, OpenCall};
use guards::{Client, Host};
pub use log::{Counts, Log, StationLog, Tally};
use model::{Effect, Failure, Model, NEVER, Plan, SECOND, Time};
use random::{Random, Shape};
use slab::{Handle, Lists, Slab};
use station::{Caller, Job, Replica, StationState};

/// The last seconds of a run, which decide whether it has recovered.
pub const LAST_SECONDS: usize = 20;
/// The time after the end of a run in which a request without a deadline can still be answered.
const GRACE: Time = 60 * SECOND;
/// The same for the longest deadline.
const LONGEST_GRACE: Time = 600 * SECOND;
/// Events between two looks at the limits and at cancellation; a power of two.
const CHECK_EVERY: u64 = 1 << 14;

/// The reason why a run has no result.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stop {
    Cancelled,
    TooManyEvents,
    TooManyInFlight,
}

type Outcome = Result<(), Failure>;

/// Work of the present moment, for a job or an open call.
#[derive(Clone, Copy)]
enum Step {
    Worked,
    Answer(Outcome),
    Cancel,
    End(bool),
}

/// The arrivals of a workload.
#[derive(Clone, Copy)]
struct Source {
    per_s: f64,
    /// Counts the changes of the rate; each makes the scheduled arrival void.
    epoch: u32,
}

struct Engine<'a> {
    model: &'a Model,
    plan: &'a Plan,
    now: Time,
    /// The end of the measurements. The run continues until the requests that arrived before it have ended.
    end: Time,
    agenda: Agenda,
    steps: VecDeque<(Step, Handle)>,
    random: Random,
    sources: Vec<Source>,
    shapes: Vec<Shape>,
    stations: Vec<StationState<'a>>,
    replicas: Vec<Replica>,
    calls: Vec<CallState<'a>>,
    caches: Vec<CacheState<'a>>,
    clients: Vec<Client>,
    hosts: HashMap<(u32, u32), Host>,
    jobs: Slab<Job>,
    open_calls: Slab<OpenCall>,
    /// The open calls of each cancellable job.
    children: Lists,
    /// The hedged requests of each open call.
    hedged: Lists,
    /// Measured requests that have not ended.
    unanswered: u64,
    log: Log,
}

/// Simulates one run. The same arguments always give the same result.
pub fn run(model: &Model, plan: &Plan, seed: u64, cancelled: &dyn Fn() -> bool) -> Result<Log, Stop> {
    let mut engine = Engine::new(model, plan, seed);
    let deadlines = model.workloads.iter().filter(|w| w.measured).map(|w| w.deadline);
    let grace = deadlines.map(|deadline| if deadline < NEVER { deadline } else { GRACE }).max().unwrap_or(0);
    let grace = grace.min(LONGEST_GRACE);
    loop {
        engine.log.events += 1;
        if engine.log.events.is_multiple_of(CHECK_EVERY) {
            engine.check(cancelled)?;
        }
        if let Some((step, subject)) = engine.steps.pop_front() {
            engine.step(step, subject);
            continue;
        }
        let Some((at, event, subject)) = engine.agenda.pop() else { break };
        if at > engine.end && (engine.unanswered == 0 || at > engine.end + grace) {
            break;
        }
        engine.now = at;
        engine.happen(event, subject);
    }
    Ok(engine.into_log())
}

impl<'a> Engine<'a> {
    fn new(model: &'a Model, plan: &'a Plan, seed: u64) -> Self {
        let mut random = Random::new(seed);
        let (mut stations, mut replicas) = (Vec::new(), Vec::new());
        for (i, station) in model.stations.iter().enumerate() {
            stations.push(StationState::new(station, replicas.len() as u32));
            replicas.extend((0..station.replicas).map(|_| Replica::new(i, station)));
        }
        let mut agenda = Agenda::default();
        agenda.push(SECOND, Event::Tick, part(0));
        let changes = plan.disturbances.iter().flat_map(|d| [d.from, d.until]);
        for at in changes.chain([0, plan.fault.1]).collect::<std::collections::BTreeSet<_>>() {
            agenda.push(at, Event::Change, part(0));
        }
        Self {
            model,
            plan,
            now: 0,
            end: Time::from(plan.seconds.max(1)) * SECOND,
            agenda,
            steps: VecDeque::new(),
            sources: vec![Source { per_s: 0.0, epoch: 0 }; model.workloads.len()],
            shapes: model.workloads.iter().map(|w| Shape::with_cv(w.cv)).collect(),
            stations,
            replicas,
            calls: model.calls.iter().map(CallState::new).collect(),
            caches: model.caches.iter().map(|cache| CacheState::new(cache, &mut random)).collect(),
            random,
            clients: Vec::new(),
            hosts: HashMap::default(),
            jobs: Slab::new(),
            open_calls: Slab::new(),
            children: Lists::default(),
            hedged: Lists::default(),
            unanswered: 0,
            log: Log {
                seconds: vec![Tally::default(); plan.seconds.max(1) as usize],
                stations: vec![StationLog::default(); model.stations.len()],
                calls: vec![Vec::new(); model.calls.len()],
                ..Log::default()
            },
        }
    }

    fn check(&self, cancelled: &dyn Fn() -> bool) -> Result<(), Stop> {
        match () {
            () if cancelled() => Err(Stop::Cancelled),
            () if self.log.events > self.plan.max_events => Err(Stop::TooManyEvents),
            () if self.is_full() => Err(Stop::TooManyInFlight),
            () => Ok(()),
        }
    }

    fn is_full(&self) -> bool {
        self.jobs.peak().max(self.open_calls.peak()) > self.plan.max_in_flight
    }

    #[inline]
    fn step(&mut self, step: Step, subject: Handle) {
        match step {
            Step::End(succeeded) if self.open_calls.holds(subject) => self.end(subject.slot, succeeded),
            Step::End(_) => {}
            _ if !self.jobs.holds(subject) => {}
            Step::Worked => self.worked(subject),
            Step::Answer(outcome) => self.answer(subject, outcome),
            Step::Cancel => self.cancel(subject),
        }
    }

    #[inline]
    fn happen(&mut self, event: Event, subject: Handle) {
        match event {
            Event::Tick => self.tick(),
            Event::Change => self.change(),
            Event::Finish => self.finish(subject),
            Event::Timeouts => self.time_out_due(subject.slot as usize),
            Event::Expiry => self.time_out(subject),
            Event::Hedge => self.hedge(subject),
            Event::Retry if self.open_calls.holds(subject) => self.send(subject.slot),
            Event::Redelivery => self.deliver(subject, false),
            Event::Arrival if self.sources[subject.slot as usize].epoch == subject.generation => {
                self.arrive(subject.slot);
            }
            Event::Retry | Event::Arrival => {}
        }
    }

    #[inline]
    fn schedule_arrival(&mut self, workload: u32) {
        let source = self.sources[workload as usize];
        if source.per_s > 0.0 {
            let gap = self.random.draw(&Shape::Exponential) * SECOND as f64 / source.per_s;
            let subject = Handle { slot: workload, generation: source.epoch };
            self.agenda.push(self.now + (gap as Time).min(NEVER), Event::Arrival, subject);
        }
    }

    #[inline]
    fn arrive(&mut self, index: u32) {
        self.schedule_arrival(index);
        let (workload, now) = (&self.model.workloads[index as usize], self.now);
        let traits = self.random.bits();
        let caller = if workload.measured { Caller::User } else { Caller::Broker };
        if workload.measured && now < self.end {
            self.unanswered += 1;
            self.count(now, |tally| tally.requests += 1);
        }
        let replica = self.balance(workload.entry, traits);
        let job = self.jobs.insert(Job::new(caller, replica, index, traits, now));
        self.deliver(job, true);
    }

    /// The moment after which the answer to a job is of no use, as far as its station knows.
    #[inline]
    fn deadline_of(&self, job: &Job) -> Time {
        match job.caller {
            Caller::User => job.since + self.model.workloads[job.workload as usize].deadline,
            _ => job.deadline,
        }
    }

    #[inline]
    fn end_request(&mut self, job: &Job, succeeded: bool) {
        if job.since >= self.end {
            return;
        }
        self.unanswered -= 1;
        self.log.ended += 1;
        if succeeded && self.now <= self.deadline_of(job) {
            self.log.response_time += (self.now - job.since) as f64 / SECOND as f64;
            self.count(job.since, |tally| tally.good += 1);
        }
    }

    #[inline]
    fn count(&mut self, arrival: Time, add: impl Fn(&mut Tally)) {
        add(&mut self.log.seconds[(arrival / SECOND) as usize]);
        if arrival >= self.plan.fault.0 {
            add(&mut self.log.since_fault);
            if arrival < self.plan.fault.1 {
                add(&mut self.log.during_fault);
            }
        }
    }

    /// Applies the disturbances of the present moment.
    fn change(&mut self) {
        let (plan, now) = (self.plan, self.now);
        let active = || plan.disturbances.iter().filter(|d| d.from <= now && now < d.until).map(|d| d.effect);
        for (i, workload) in self.model.workloads.iter().enumerate() {
            let factors = active().map(|effect| match effect {
                Effect::Load(of, factor) if of == i => factor,
                _ => 1.0,
            });
            let (per_s, source) = (workload.per_s * factors.product::<f64>(), &mut self.sources[i]);
            if per_s != source.per_s {
                *source = Source { per_s, epoch: source.epoch + 1 };
                self.schedule_arrival(i as u32);
            }
        }
        for disturbance in plan.disturbances.iter().filter(|d| d.from == now || d.until == now) {
            match disturbance.effect {
                Effect::Station(station, _) => {
                    let harms = active().filter_map(|effect| match effect {
                        Effect::Station(of, harm) if of == station => Some(harm),
                        _ => None,
                    });
                    self.disturb(station, harms);
                }
                Effect::Cold(cache) if disturbance.from == now => self.caches[cache].clear(),
                _ => {}
            }
        }
        for s in self.stations.iter_mut().filter(|s| s.waiting == 0 && now == plan.fault.1) {
            s.drained = Some(now);
        }
    }

    fn tick(&mut self) {
        for (s, log) in self.stations.iter_mut().zip(&mut self.log.stations) {
            log.seconds.push(Counts { waiting: s.waiting, ..std::mem::take(&mut s.counts) });
            (log.fault_attempts, log.peak_queue, log.drained) = (s.fault_attempts, s.peak_queue, s.drained);
        }
        for (c, log) in self.calls.iter_mut().zip(&mut self.log.calls) {
            log.push(std::mem::take(&mut c.counts));
        }
        let second = (self.now / SECOND) as usize;
        if self.plan.may_end_from.is_some_and(|from| second >= from as usize) && self.is_healthy(second) {
            self.end = self.now;
            self.log.seconds.truncate(second);
        }
        if self.now < self.end {
            self.agenda.push(self.now + SECOND, Event::Tick, part(0));
        }
    }

    /// Whether nearly all recent requests were good, and no station has a backlog.
    fn is_healthy(&self, second: usize) -> bool {
        // The requests of the last two seconds may still be in flight.
        let recent = &self.log.seconds[second.saturating_sub(LAST_SECONDS + 10)..second.saturating_sub(2)];
        let is_calm = |(model, log): (&model::Station, &StationLog)| {
            log.seconds.last().is_none_or(|last| last.waiting <= 10 * model.replicas + last.first / 4)
        };
        Tally::sum(recent).share() >= 0.95
            && recent.chunks(2).all(|pair| Tally::sum(pair).share() >= 0.9)
            && self.model.stations.iter().zip(&self.log.stations).all(is_calm)
    }

    fn into_log(self) -> Log {
        let is_measured = |job: &&Job| job.caller == Caller::User && job.since < self.end;
        Log {
            unanswered: self.jobs.values().filter(is_measured).count() as u64,
            peak_in_flight: self.jobs.peak() + self.open_calls.peak(),
            last_in_flight: self.jobs.values().count() + self.open_calls.values().count(),
            ..self.log
        }
    }
}
