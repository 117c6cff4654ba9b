//! The callee's side: admission, queues, servers and answers.

use std::collections::VecDeque;

use super::agenda::Event;
use super::log::Counts;
use super::model::{Balancing, Discipline, Failure, Harm, NEVER, Station, Time, UNLIMITED};
use super::policies::{self, Meter};
use super::random::among;
use super::slab::Handle;
use super::{Engine, Outcome, Step};

/// The receiver of the answer to a job.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Caller {
    User,
    /// The slot of an open call.
    Call(u32),
    Broker,
    /// The caller has given up.
    Gone,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    /// Not at the station: it waits for a place in the pool of its client, or for its redelivery.
    Pending,
    Lost,
    Waiting,
    Serving,
    /// It waits for its own calls.
    Calling,
    /// Its answer is decided.
    Answering,
}

/// One request, attempt or message at a station.
#[derive(Clone, Copy)]
pub(super) struct Job {
    pub since: Time,
    pub deadline: Time,
    pub caller: Caller,
    /// Its position among the replicas of all stations.
    pub replica: u32,
    pub workload: u32,
    /// Random bits that decide which calls it makes; every attempt of a call has the same.
    pub traits: u32,
    pub open_calls: u32,
    /// Of an attempt: the epoch of its breaker. Of a message: its failed deliveries.
    pub mark: u32,
    pub state: State,
    /// Whether it holds a place in the gates of its station.
    pub gated: bool,
    /// Whether it stops once its caller has given up.
    pub cancellable: bool,
}

impl Job {
    #[inline]
    pub fn new(caller: Caller, replica: u32, workload: u32, traits: u32, since: Time) -> Self {
        let (state, gated, cancellable) = (State::Pending, false, false);
        Self {
            since,
            deadline: NEVER,
            caller,
            replica,
            workload,
            traits,
            open_calls: 0,
            mark: 0,
            state,
            gated,
            cancellable,
        }
    }
}

pub(super) struct Replica {
    pub station: usize,
    /// May hold handles of jobs that have left.
    queue: VecDeque<Handle>,
    waiting: u32,
    busy: u32,
    /// Jobs in any state but pending, which is the load that a balancer sees.
    held: u32,
    last_empty: Time,
    meters: Vec<Meter>,
}

impl Replica {
    pub fn new(station: usize, model: &Station) -> Self {
        let meters = policies::meters(&model.gates);
        Self { station, queue: VecDeque::new(), waiting: 0, busy: 0, held: 0, last_empty: 0, meters }
    }
}

/// The state of a station under the present disturbances.
#[derive(Clone, Copy)]
struct Condition {
    servers: u32,
    service_time: f64,
    fails: (f64, Failure),
    silent: f64,
    lost: u32,
    avoided: u32,
}

impl Condition {
    fn new(model: &Station, harms: impl Iterator<Item = Harm>) -> Self {
        let (servers, service_time, fails) = (model.servers, model.service_time as f64, (0.0, Failure::Unavailable));
        let mut all = Self { servers, service_time, fails, silent: 0.0, lost: 0, avoided: 0 };
        for harm in harms {
            match harm {
                Harm::Capacity(left) if left <= 0.0 => all.servers = 0,
                Harm::Capacity(left) if all.servers != UNLIMITED && all.servers > 0 => {
                    // A part of a server is a whole one that works more slowly.
                    let exact = f64::from(all.servers) * left;
                    all.servers = ((exact - 1e-9).ceil() as u32).max(1);
                    all.service_time *= f64::from(all.servers) / exact;
                }
                Harm::Capacity(_) => {}
                Harm::Slow(factor) => all.service_time *= factor,
                Harm::Fails(share, failure) => all.fails = (share, failure),
                Harm::Silent(share) => all.silent = share,
                Harm::Lost(replicas) => all.lost = replicas.min(model.replicas),
                Harm::Avoided(replicas) => all.avoided = replicas.min(model.replicas - 1),
            }
        }
        all
    }
}

pub(super) struct StationState<'a> {
    pub model: &'a Station,
    /// The position of its first replica.
    pub first: u32,
    condition: Condition,
    turn: u32,
    meters: Vec<Meter>,
    pub waiting: u32,
    pub counts: Counts,
    pub fault_attempts: u64,
    pub peak_queue: u32,
    pub drained: Option<Time>,
}

impl<'a> StationState<'a> {
    pub fn new(model: &'a Station, first: u32) -> Self {
        Self {
            model,
            first,
            condition: Condition::new(model, std::iter::empty()),
            turn: 0,
            meters: policies::meters(&model.gates),
            waiting: 0,
            counts: Counts::default(),
            fault_attempts: 0,
            peak_queue: 0,
            drained: None,
        }
    }

    /// The first replica that receives attempts, and their number.
    #[inline]
    pub fn in_rotation(&self) -> (u32, u32) {
        (self.first + self.condition.avoided, self.model.replicas - self.condition.avoided)
    }
}

impl Engine<'_> {
    /// Chooses the replica for an attempt.
    #[inline]
    pub(super) fn balance(&mut self, station: usize, traits: u32) -> u32 {
        let s = &mut self.stations[station];
        let (first, n) = s.in_rotation();
        match s.model.balancing {
            _ if n == 1 => first,
            Balancing::Random => first + self.random.below(n),
            Balancing::Hash => first + among(traits, n),
            Balancing::RoundRobin => {
                s.turn = (s.turn + 1) % n;
                first + s.turn
            }
            Balancing::BestOf(choices) => {
                let (start, all) = (self.random.below(n), choices >= n);
                let drawn = (0..choices.min(n)).map(|i| if all { (start + i) % n } else { self.random.below(n) });
                first + drawn.min_by_key(|i| self.replicas[(first + i) as usize].held).unwrap_or(0)
            }
        }
    }

    /// Hands a pending job to its replica.
    #[inline]
    pub(super) fn deliver(&mut self, handle: Handle, is_first: bool) {
        let job = &mut self.jobs[handle.slot];
        let at = job.replica;
        let replica = &mut self.replicas[at as usize];
        let s = &mut self.stations[replica.station];
        let (model, condition) = (s.model, &s.condition);
        replica.held += 1;
        s.counts.attempts += 1;
        s.counts.first += u32::from(is_first);
        s.fault_attempts += u64::from(self.now >= self.plan.fault.0 && self.now < self.plan.fault.1);
        if at - s.first < condition.lost || self.random.chance(condition.silent) {
            return self.lose(handle);
        }
        if model.broker.is_none() && self.random.chance(condition.fails.0) {
            let failure = condition.fails.1;
            return self.decide(handle, Err(failure));
        }
        if !model.gates.is_empty() {
            if let Err(failure) = policies::enter(&model.gates, &mut replica.meters, &mut s.meters, self.now) {
                return self.reject(handle, failure);
            }
            job.gated = true;
        }
        if replica.busy < condition.servers { self.start(handle) } else { self.enqueue(handle, at, model) }
    }

    #[inline]
    fn enqueue(&mut self, handle: Handle, at: u32, model: &Station) {
        if model.max_age < NEVER {
            self.drop_older_than(at, model.max_age);
        }
        let replica = &mut self.replicas[at as usize];
        if replica.waiting >= model.bound.min(model.shed_from) {
            let failure = if replica.waiting >= model.bound { Failure::Unavailable } else { Failure::Throttled };
            return self.reject(handle, failure);
        }
        if replica.queue.len() > 2 * replica.waiting as usize + 64 {
            replica.queue.retain(|queued| self.jobs.holds(*queued));
        }
        if replica.waiting == 0 {
            replica.last_empty = self.now;
        }
        replica.queue.push_back(handle);
        replica.waiting += 1;
        self.jobs[handle.slot].state = State::Waiting;
        let s = &mut self.stations[replica.station];
        s.waiting += 1;
        s.peak_queue = s.peak_queue.max(s.waiting);
    }

    #[inline]
    fn note_dequeued(&mut self, at: u32) {
        let replica = &mut self.replicas[at as usize];
        replica.waiting -= 1;
        let s = &mut self.stations[replica.station];
        s.waiting -= 1;
        if s.waiting == 0 && self.now >= self.plan.fault.1 {
            s.drained.get_or_insert(self.now);
        }
    }

    /// The wait of the oldest job of a replica.
    fn longest_wait(&mut self, at: u32) -> Option<Time> {
        let queue = &mut self.replicas[at as usize].queue;
        loop {
            if let Some(job) = self.jobs.get(*queue.front()?) {
                return Some(self.now - job.since);
            }
            queue.pop_front();
        }
    }

    fn drop_older_than(&mut self, at: u32, age: Time) {
        while self.longest_wait(at).is_some_and(|wait| wait > age) {
            let Some(handle) = self.dequeue(at, false) else { return };
            self.reject(handle, Failure::Unavailable);
        }
    }

    #[inline]
    fn dequeue(&mut self, at: u32, newest: bool) -> Option<Handle> {
        let queue = &mut self.replicas[at as usize].queue;
        loop {
            let handle = if newest { queue.pop_back() } else { queue.pop_front() }?;
            if self.jobs.holds(handle) {
                self.note_dequeued(at);
                return Some(handle);
            }
        }
    }

    /// Gives waiting jobs to the free servers of a replica.
    #[inline]
    fn dispatch(&mut self, at: u32) {
        loop {
            let replica = &self.replicas[at as usize];
            let s = &self.stations[replica.station];
            if replica.waiting == 0 || replica.busy >= s.condition.servers {
                return;
            }
            let model = s.model;
            let max_age = match model.discipline {
                Discipline::Codel { target, interval } if self.now - replica.last_empty > interval => {
                    target.min(model.max_age)
                }
                _ => model.max_age,
            };
            if max_age < NEVER {
                self.drop_older_than(at, max_age);
            }
            let newest = match model.discipline {
                Discipline::Lifo => true,
                Discipline::AdaptiveLifo(from) => self.longest_wait(at).is_some_and(|wait| wait > from),
                Discipline::Fifo | Discipline::Codel { .. } => false,
            };
            let Some(handle) = self.dequeue(at, newest) else { return };
            if model.drops_abandoned && self.jobs[handle.slot].caller == Caller::Gone {
                self.decide(handle, Err(Failure::Unavailable));
            } else {
                self.start(handle);
            }
        }
    }

    #[inline]
    fn start(&mut self, handle: Handle) {
        let job = &mut self.jobs[handle.slot];
        job.state = State::Serving;
        let replica = &mut self.replicas[job.replica as usize];
        let mut mean = self.stations[replica.station].condition.service_time;
        match job.caller {
            Caller::User if mean == 0.0 => return self.worked(handle),
            _ if mean == 0.0 => return self.steps.push_back((Step::Worked, handle)),
            Caller::User => mean *= self.model.workloads[job.workload as usize].entry_work,
            _ => {}
        }
        replica.busy += 1;
        let work = mean * self.random.draw(&self.shapes[job.workload as usize]);
        self.agenda.push(self.now + (work as Time).min(NEVER), Event::Finish, handle);
    }

    /// A server has finished the work of a job.
    #[inline]
    pub(super) fn finish(&mut self, handle: Handle) {
        let job = &self.jobs[handle.slot];
        let at = job.replica;
        let replica = &mut self.replicas[at as usize];
        replica.busy -= 1;
        let counts = &mut self.stations[replica.station].counts;
        counts.served += 1;
        counts.wasted += u32::from(job.caller == Caller::Gone);
        self.dispatch(at);
        self.worked(handle);
    }

    /// Makes the calls that follow the own work of a job.
    #[inline]
    pub(super) fn worked(&mut self, handle: Handle) {
        let job = &mut self.jobs[handle.slot];
        if job.cancellable && job.caller == Caller::Gone {
            return self.release(handle.slot);
        }
        let s = &self.stations[self.replicas[job.replica as usize].station];
        if s.model.broker.is_some() && self.random.chance(s.condition.fails.0) {
            return self.answer(handle, Err(Failure::Unavailable));
        }
        job.state = State::Calling;
        let calls = &s.model.calls;
        if calls.is_empty() || self.make_calls(handle, calls) == 0 {
            self.answer(handle, Ok(()));
        }
    }

    /// Answers in a later step of the same moment, so that no chain of failures and retries grows the stack.
    #[inline]
    pub(super) fn decide(&mut self, handle: Handle, outcome: Outcome) {
        self.jobs[handle.slot].state = State::Answering;
        self.steps.push_back((Step::Answer(outcome), handle));
    }

    fn reject(&mut self, handle: Handle, failure: Failure) {
        let station = self.replicas[self.jobs[handle.slot].replica as usize].station;
        self.stations[station].counts.rejected += 1;
        self.decide(handle, Err(failure));
    }

    fn lose(&mut self, handle: Handle) {
        let job = &mut self.jobs[handle.slot];
        job.state = State::Lost;
        // Only a call has a timeout that would end it.
        if !matches!(job.caller, Caller::Call(_)) {
            self.decide(handle, Err(Failure::Timeout));
        }
    }

    #[inline]
    pub(super) fn answer(&mut self, handle: Handle, outcome: Outcome) {
        let job = self.jobs[handle.slot];
        self.release(handle.slot);
        if outcome.is_err() && job.caller != Caller::Gone {
            let s = &mut self.stations[self.replicas[job.replica as usize].station];
            s.counts.failed += 1;
            let processed = !matches!(job.caller, Caller::Call(_));
            if let Some(broker) = s.model.broker.filter(|broker| processed && job.mark + 1 < broker.deliveries) {
                let again = Job::new(job.caller, job.replica, job.workload, job.traits, job.since);
                let again = self.jobs.insert(Job { mark: job.mark + 1, ..again });
                return self.agenda.push(self.now + broker.delay, Event::Redelivery, again);
            }
        }
        match job.caller {
            Caller::User => self.end_request(&job, outcome.is_ok()),
            Caller::Call(call) => self.settle(call, &job, outcome),
            Caller::Broker | Caller::Gone => {}
        }
    }

    /// The caller gives up an attempt.
    #[inline]
    pub(super) fn abandon(&mut self, handle: Handle) {
        let job = &mut self.jobs[handle.slot];
        job.caller = Caller::Gone;
        match job.state {
            State::Pending | State::Lost => self.release(handle.slot),
            State::Waiting if job.cancellable => {
                let at = job.replica;
                self.note_dequeued(at);
                self.release(handle.slot);
            }
            State::Calling if job.cancellable => self.steps.push_back((Step::Cancel, handle)),
            _ => {}
        }
    }

    #[inline]
    pub(super) fn release(&mut self, slot: u32) {
        let job = &self.jobs[slot];
        let replica = &mut self.replicas[job.replica as usize];
        replica.held -= u32::from(job.state != State::Pending);
        if job.gated {
            let s = &mut self.stations[replica.station];
            policies::leave(&s.model.gates, &mut replica.meters, &mut s.meters);
        }
        self.jobs.remove(slot);
    }

    /// Replaces the disturbances of a station.
    pub(super) fn disturb(&mut self, station: usize, harms: impl Iterator<Item = Harm>) {
        let s = &mut self.stations[station];
        s.condition = Condition::new(s.model, harms);
        let (first, lost) = (s.first, s.condition.lost);
        for i in 0..s.model.replicas {
            while i < lost
                && let Some(handle) = self.dequeue(first + i, false)
            {
                self.lose(handle);
            }
            self.dispatch(first + i);
        }
    }
}
