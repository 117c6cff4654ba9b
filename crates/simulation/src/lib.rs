//! The event simulation: a plain model and a seed in, measurements out. It has no stable interface.
//!
//! A *job* is a request, an attempt or a message at a station. An *open call* is one call with all its attempts.
#![allow(clippy::inline_always, reason = "the path of one request is a fifth faster as one function")]

mod agenda;
mod arrivals;
mod cache;
mod call;
mod ending;
mod fleet;
mod guards;
mod log;
pub mod model;
mod policies;
mod random;
mod slab;
mod station;

use std::collections::VecDeque;

use agenda::{Agenda, Event, part};
use arrivals::Source;
use cache::CacheState;
use call::{CallState, OpenCall};
pub use ending::GROWING_SECONDS;
use guards::{Client, Hosts, Pools};
pub use log::{Counts, Log, StationLog, Tally};
use model::{Effect, Failure, Model, NEVER, Plan, SECOND, Time};
use random::{Random, Shape};
use slab::{Handle, Lists, Slab};
use station::{Caller, Job, Replica, State, StationState};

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
    /// A call in turn has ended.
    NextCall,
    Answer(Outcome),
    Cancel,
    End(bool),
}

struct Engine<'a> {
    model: &'a Model,
    plan: &'a Plan,
    has_outboxes: bool,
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
    pools: Pools,
    hosts: Hosts,
    jobs: Slab<Job>,
    open_calls: Slab<OpenCall>,
    /// The open calls of each cancellable job.
    children: Lists,
    /// The hedged requests of each open call.
    hedged: Lists,
    /// Measured requests that have not ended.
    unanswered: u64,
    /// The sum of the response times of the good requests.
    response_time: u128,
    log: Log,
}

/// Simulates one run. The same arguments always give the same result.
pub fn run(model: &Model, plan: &Plan, seed: u64, cancelled: &dyn Fn() -> bool) -> Result<Log, Stop> {
    let mut engine = Engine::new(model, plan, seed);
    let events = run_events(&mut engine, cancelled)?;
    Ok(Log { events, ..engine.into_log() })
}

/// The end of a run that may be cut.
#[derive(Debug)]
pub enum Ended {
    Complete(Log),
    /// It reached its limit of events long after the fault, while every request still failed.
    Cut(Log),
}

/// Like [`run`], but it keeps the log of a run that is cut.
pub fn run_or_cut(model: &Model, plan: &Plan, seed: u64) -> Result<Ended, Stop> {
    let mut engine = Engine::new(model, plan, seed);
    match run_events(&mut engine, &|| false) {
        Ok(events) => Ok(Ended::Complete(Log { events, ..engine.into_log() })),
        Err(Stop::TooManyEvents) if engine.is_down_after_fault() => {
            engine.end = engine.now;
            engine.log.seconds.truncate((engine.now / SECOND) as usize);
            Ok(Ended::Cut(Log { events: plan.max_events, ..engine.into_log() }))
        }
        Err(stop) => Err(stop),
    }
}

/// Returns the number of events.
fn run_events(engine: &mut Engine<'_>, cancelled: &dyn Fn() -> bool) -> Result<u64, Stop> {
    let model = engine.model;
    let deadlines =
        model.workloads.iter().filter(|w| w.measured).map(|w| w.deadline.saturating_mul(w.attempts.max(1).into()));
    let grace = deadlines.map(|deadline| if deadline < NEVER { deadline } else { GRACE }).max().unwrap_or(0);
    let grace = grace.min(LONGEST_GRACE);
    let mut events = 0;
    loop {
        events += 1;
        if events % CHECK_EVERY == 0 {
            engine.check(events, cancelled)?;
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
    Ok(events)
}

impl<'a> Engine<'a> {
    fn new(model: &'a Model, plan: &'a Plan, seed: u64) -> Self {
        let mut random = Random::new(seed);
        let (mut stations, mut replicas) = (Vec::new(), Vec::new());
        for (i, station) in model.stations.iter().enumerate() {
            let has_turns = station.calls.iter().any(|call| model.calls[*call].in_turn);
            stations.push(StationState::new(station, replicas.len() as u32, has_turns));
            replicas.extend((0..station.most_replicas()).map(|number| Replica::new(i, station, number)));
        }
        let mut agenda = Agenda::new();
        agenda.push_rare(SECOND, Event::Tick, part(0));
        let changes = plan.disturbances.iter().flat_map(|d| [d.from, d.until]);
        for at in changes.chain([0, plan.fault.1]).collect::<std::collections::BTreeSet<_>>() {
            agenda.push_rare(at, Event::Change, part(0));
        }
        let mut engine = Self {
            model,
            plan,
            has_outboxes: model.calls.iter().any(|call| call.has_outbox),
            now: 0,
            end: Time::from(plan.seconds.max(1)) * SECOND,
            agenda,
            steps: VecDeque::new(),
            sources: vec![Source::default(); model.workloads.len()],
            shapes: model.workloads.iter().map(|w| Shape::with_cv(w.cv)).collect(),
            stations,
            replicas,
            calls: model.calls.iter().map(CallState::new).collect(),
            caches: model.caches.iter().map(|cache| CacheState::new(cache, &mut random)).collect(),
            random,
            clients: Vec::new(),
            pools: Pools::default(),
            hosts: Hosts::default(),
            jobs: Slab::new(),
            open_calls: Slab::new(),
            children: Lists::default(),
            hedged: Lists::default(),
            unanswered: 0,
            response_time: 0,
            log: Log {
                seconds: vec![Tally::default(); plan.seconds.max(1) as usize],
                stations: vec![StationLog::default(); model.stations.len()],
                calls: vec![Vec::new(); model.calls.len()],
                ..Log::default()
            },
        };
        for (i, station) in model.stations.iter().enumerate() {
            engine.refresh(i);
            let first = engine.stations[i].first;
            for at in (first..first + station.most_replicas()).filter(|_| station.instances.is_some()) {
                engine.watch(at);
            }
        }
        engine
    }

    fn check(&self, events: u64, cancelled: &dyn Fn() -> bool) -> Result<(), Stop> {
        match () {
            () if cancelled() => Err(Stop::Cancelled),
            () if events > self.plan.max_events => Err(Stop::TooManyEvents),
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
            Step::NextCall if self.jobs[subject.slot].state == State::Calling => self.call_next(subject),
            Step::NextCall => {}
            Step::Answer(outcome) => self.answer(subject, outcome),
            Step::Cancel => self.cancel(subject),
        }
    }

    #[inline(always)]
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
            Event::Retry => {}
            Event::Landing => self.land(subject),
            Event::Arrival => self.arrive(subject),
            Event::Client => self.resume(subject.slot),
            Event::Impatience => self.give_up(subject),
            Event::Reconnect => self.reconnect(subject.slot as usize),
            Event::Probe => self.probe(subject.slot),
        }
    }

    /// Applies the disturbances of the present moment.
    #[inline(never)]
    fn change(&mut self) {
        let (plan, now) = (self.plan, self.now);
        let active = || plan.disturbances.iter().filter(|d| d.from <= now && now < d.until).map(|d| d.effect);
        for i in 0..self.sources.len() {
            let factors = active().map(|effect| match effect {
                Effect::Load(of, factor) if of == i => factor,
                _ => 1.0,
            });
            self.set_load(i, factors.product());
        }
        for (index, disturbance) in
            plan.disturbances.iter().enumerate().filter(|(_, d)| d.from == now || d.until == now)
        {
            match disturbance.effect {
                Effect::Station(station, _) => {
                    let harms = active().filter_map(|effect| match effect {
                        Effect::Station(of, harm) if of == station => Some(harm),
                        _ => None,
                    });
                    self.disturb(station, harms);
                }
                Effect::Cold(cache, share) if disturbance.from == now => {
                    self.caches[cache].lose(share, self.random.bits());
                }
                Effect::Herd { clients, .. } if disturbance.from == now => self.start_herd(index, disturbance, clients),
                _ => {}
            }
        }
        for s in self.stations.iter_mut().filter(|s| s.waiting == 0 && now == plan.fault.1) {
            s.drained = Some(now);
        }
    }

    #[inline(never)]
    fn tick(&mut self) {
        for (s, log) in self.stations.iter_mut().zip(&mut self.log.stations) {
            log.seconds.push(Counts {
                waiting: s.waiting,
                serving: s.rotation.len() as u32,
                ..std::mem::take(&mut s.counts)
            });
            (log.fault_attempts, log.peak_queue, log.drained) = (s.fault_attempts, s.peak_queue, s.drained);
        }
        for (c, log) in self.calls.iter_mut().zip(&mut self.log.calls) {
            log.push(std::mem::take(&mut c.counts));
        }
        for station in 0..self.stations.len() {
            self.scale_out(station);
            self.add_consumers(station);
        }
        let second = (self.now / SECOND) as usize;
        if self.may_end(second) {
            self.end = self.now;
            self.log.seconds.truncate(second);
        }
        if self.now < self.end {
            self.agenda.push_rare(self.now + SECOND, Event::Tick, part(0));
        }
    }

    fn into_log(self) -> Log {
        let is_measured = |job: &&Job| job.caller == Caller::User && job.arrival < self.end;
        Log {
            unanswered: self.jobs.values().filter(is_measured).count() as u64,
            peak_in_flight: self.jobs.peak() + self.open_calls.peak(),
            last_in_flight: self.jobs.values().count() + self.open_calls.values().count(),
            response_time: self.response_time as f64 / SECOND as f64,
            ..self.log
        }
    }
}
