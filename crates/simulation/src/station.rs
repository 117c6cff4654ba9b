//! The callee's side: admission, queues, servers and answers.

use std::collections::VecDeque;

use super::agenda::Event;
use super::fleet::{AFTER_A_CRASH, Condition, Health};
use super::log::Counts;
use super::model::{Balancing, Discipline, Failure, NEVER, SECOND, Station, Time, UNLIMITED};
use super::policies::{self, Meter};
use super::random::{among, fraction, mix, span};
use super::slab::Handle;
use super::{Engine, Outcome, Step};

/// The work of rejecting that one job does besides its own, in service times.
const MOST_DEBT_OF_A_JOB: f64 = 50.0;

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
    /// On the network.
    Travelling {
        is_first: bool,
    },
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
    /// Of a request: the start of its first attempt.
    pub arrival: Time,
    pub deadline: Time,
    pub caller: Caller,
    /// Its position among the replicas of all stations.
    pub replica: u32,
    pub workload: u32,
    /// Random bits that decide which calls it makes; every attempt of a call has the same.
    pub traits: u32,
    pub open_calls: u32,
    /// The calls that it has made in turn, while further calls follow the open one; else 0.
    pub turns: u32,
    /// Of an attempt: the epoch of its breaker. Of a message: its failed deliveries. Of a request: its failed attempts.
    pub mark: u32,
    /// Its service time, relative to the mean of its station.
    pub work: f32,
    pub state: State,
    /// Whether it holds a place in the gates of its station.
    pub gated: bool,
    /// Whether it holds a server while it waits for its calls.
    pub blocks: bool,
    pub has_thread: bool,
    /// Whether it stops once its caller has given up.
    pub cancellable: bool,
}

impl Job {
    #[inline]
    pub fn new(caller: Caller, replica: u32, workload: u32, traits: u32, since: Time) -> Self {
        let (state, gated, blocks, cancellable) = (State::Pending, false, false, false);
        Self {
            since,
            arrival: since,
            work: 1.0,
            deadline: NEVER,
            caller,
            replica,
            workload,
            traits,
            open_calls: 0,
            turns: 0,
            mark: 0,
            state,
            gated,
            blocks,
            has_thread: false,
            cancellable,
        }
    }
}

pub(super) struct Replica {
    pub station: usize,
    /// May hold handles of jobs that have left.
    queue: VecDeque<Handle>,
    pub waiting: u32,
    busy: u32,
    /// [`UNLIMITED`] where threads are not counted.
    free_threads: u32,
    /// Its servers and their mean service time, under the present condition.
    pub servers: u32,
    pub service_time: f64,
    spread: f64,
    /// Whether an attempt may fail or be lost before it is admitted.
    pub is_harmed: bool,
    /// The work of rejecting requests, which the next jobs do with their own.
    pub debt: f64,
    pub health: Health,
    /// Jobs in any state but pending, which is the load that a balancer sees.
    held: u32,
    last_empty: Time,
    meters: Vec<Meter>,
}

impl Replica {
    pub fn new(station: usize, model: &Station, number: u32) -> Self {
        Self {
            station,
            queue: VecDeque::new(),
            waiting: 0,
            busy: 0,
            free_threads: model.threads.map_or(UNLIMITED, |threads| threads.each),
            servers: 0,
            service_time: 0.0,
            spread: model.spread,
            is_harmed: false,
            debt: 0.0,
            health: Health::new(number < model.replicas),
            held: 0,
            last_empty: 0,
            meters: policies::meters(&model.gates),
        }
    }

    #[inline(always)]
    fn can_start(&self) -> bool {
        self.busy < self.servers && self.free_threads > 0
    }
}

pub(super) struct StationState<'a> {
    pub model: &'a Station,
    /// The position of its first replica.
    pub first: u32,
    pub condition: Condition,
    /// The replicas that receive attempts.
    pub rotation: Vec<u32>,
    /// The replicas that exist, and the moment since which an autoscaler has wanted more.
    pub started: u32,
    pub short_since: Option<Time>,
    /// The multiple of its consumers that runs.
    pub consumers: f64,
    /// The waiting requests of a replica from which a new one is rejected or crashes it.
    room: u32,
    turn: u32,
    /// Whether it makes any call in turn.
    pub has_turns: bool,
    meters: Vec<Meter>,
    pub waiting: u32,
    pub counts: Counts,
    pub fault_attempts: u64,
    pub peak_queue: u32,
    pub drained: Option<Time>,
}

impl<'a> StationState<'a> {
    pub fn new(model: &'a Station, first: u32, has_turns: bool) -> Self {
        Self {
            model,
            first,
            condition: Condition::new(model, std::iter::empty()),
            rotation: Vec::new(),
            started: model.replicas,
            short_since: None,
            consumers: 1.0,
            room: model
                .bound
                .min(model.shed_from)
                .min(model.instances.as_ref().map_or(UNLIMITED, |all| all.crashes_at)),
            turn: 0,
            has_turns,
            meters: policies::meters(&model.gates),
            waiting: 0,
            counts: Counts::default(),
            fault_attempts: 0,
            peak_queue: 0,
            drained: None,
        }
    }
}

impl Engine<'_> {
    /// Chooses the replica for an attempt.
    #[inline(always)]
    pub(super) fn balance(&mut self, station: usize, traits: u32) -> u32 {
        let s = &self.stations[station];
        match s.rotation[..] {
            [] => s.first,
            [only] => only,
            _ => self.choose(station, traits),
        }
    }

    fn choose(&mut self, station: usize, traits: u32) -> u32 {
        let s = &mut self.stations[station];
        let (all, n) = (&s.rotation, s.rotation.len() as u32);
        let chosen = match s.model.balancing {
            Balancing::Random => self.random.below(n),
            Balancing::Hash if fraction(mix(traits, 4)) < s.model.hot => 0,
            Balancing::Hash => among(traits, n),
            Balancing::RoundRobin => {
                s.turn = (s.turn + 1) % n;
                s.turn
            }
            Balancing::BestOf(choices) => {
                let (start, every) = (self.random.below(n), choices >= n);
                let drawn = (0..choices.min(n)).map(|i| if every { (start + i) % n } else { self.random.below(n) });
                drawn.min_by_key(|i| self.replicas[all[*i as usize] as usize].held).unwrap_or(0)
            }
        };
        all[chosen as usize]
    }

    /// Hands a pending job to its replica.
    #[inline(always)]
    pub(super) fn deliver(&mut self, handle: Handle, is_first: bool) {
        let at = self.jobs[handle.slot].replica;
        let replica = &mut self.replicas[at as usize];
        let s = &mut self.stations[replica.station];
        replica.held += 1;
        s.counts.attempts += 1;
        s.counts.first += u32::from(is_first);
        s.fault_attempts += u64::from(self.now >= self.plan.fault.0 && self.now < self.plan.fault.1);
        let (model, is_free) = (s.model, replica.can_start());
        if (replica.is_harmed || !model.gates.is_empty()) && !self.admit(handle, at) {
            return;
        }
        if is_free { self.start(handle) } else { self.enqueue(handle, at, model) }
    }

    /// Returns whether a job passes the disturbances and the gates of its replica.
    #[inline(never)]
    fn admit(&mut self, handle: Handle, at: u32) -> bool {
        let replica = &mut self.replicas[at as usize];
        let s = &mut self.stations[replica.station];
        let (model, condition) = (s.model, s.condition);
        if at - s.first < condition.lost || self.random.chance(condition.silent) {
            self.lose(handle);
        } else if s.rotation.is_empty() || self.now < replica.health.up_from {
            self.decide(handle, Err(Failure::ConnectFail));
        } else if model.broker.is_none() && self.random.chance(condition.fails.0) {
            self.decide(handle, Err(condition.fails.1));
        } else if let Err(failure) = policies::enter(&model.gates, &mut replica.meters, &mut s.meters, self.now) {
            self.reject(handle, failure);
        } else {
            self.jobs[handle.slot].gated = !model.gates.is_empty();
            return true;
        }
        false
    }

    #[inline(always)]
    fn enqueue(&mut self, handle: Handle, at: u32, model: &Station) {
        if model.max_age < NEVER {
            self.drop_older_than(at, model.max_age);
        }
        let replica = &mut self.replicas[at as usize];
        if replica.waiting >= self.stations[replica.station].room {
            return self.overflow(handle, at, model);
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

    #[inline(never)]
    fn overflow(&mut self, handle: Handle, at: u32, model: &Station) {
        match self.replicas[at as usize].waiting {
            waiting if waiting >= model.bound => self.reject(handle, Failure::Unavailable),
            waiting if waiting >= model.shed_from => self.reject(handle, Failure::Throttled),
            _ => {
                self.restart(at, AFTER_A_CRASH);
                self.decide(handle, Err(Failure::Unavailable));
            }
        }
    }

    #[inline(always)]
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

    /// The wait of the oldest job of a replica whose threads are all in use.
    pub(super) fn wait_for_thread(&self, at: u32) -> Option<Time> {
        let replica = Some(&self.replicas[at as usize]).filter(|own| own.free_threads == 0)?;
        replica.queue.iter().find_map(|queued| self.jobs.get(*queued)).map(|job| self.now - job.since)
    }

    fn drop_older_than(&mut self, at: u32, age: Time) {
        while self.longest_wait(at).is_some_and(|wait| wait > age) {
            let Some(handle) = self.dequeue(at, false) else { return };
            self.reject(handle, Failure::Unavailable);
        }
    }

    #[inline(always)]
    pub(super) fn dequeue(&mut self, at: u32, newest: bool) -> Option<Handle> {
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
    #[inline(always)]
    pub(super) fn dispatch(&mut self, at: u32) {
        loop {
            let replica = &self.replicas[at as usize];
            if replica.waiting == 0 || !replica.can_start() {
                return;
            }
            let model = self.stations[replica.station].model;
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

    #[inline(always)]
    fn start(&mut self, handle: Handle) {
        let job = &mut self.jobs[handle.slot];
        job.state = State::Serving;
        let replica = &mut self.replicas[job.replica as usize];
        let mut mean = replica.service_time;
        job.has_thread = replica.free_threads != UNLIMITED;
        replica.free_threads -= u32::from(job.has_thread);
        match job.caller {
            // A thread that is freed starts the next job, so a long queue would overflow the stack.
            Caller::User if mean == 0.0 && !job.has_thread => return self.pass_through(handle),
            _ if mean == 0.0 => return self.steps.push_back((Step::Worked, handle)),
            Caller::User => mean *= self.model.workloads[job.workload as usize].entry_work,
            _ => mean *= f64::from(job.work),
        }
        replica.busy += 1;
        let varying = self.random.draw(&self.shapes[job.workload as usize]);
        let mut work = mean * (1.0 - replica.spread + replica.spread * varying);
        if replica.debt > 0.0 {
            // One server that took it all would leave the others at full speed.
            let share = replica.debt.min(MOST_DEBT_OF_A_JOB * mean);
            (work, replica.debt) = (work + share, replica.debt - share);
        }
        self.agenda.push(self.now + span(work), Event::Finish, handle);
    }

    /// A request at an entry that takes no time. Keeping it out of line ends the recursion of the inlined functions.
    #[inline(never)]
    fn pass_through(&mut self, handle: Handle) {
        self.worked(handle);
    }

    /// A server has finished the work of a job.
    #[inline(always)]
    pub(super) fn finish(&mut self, handle: Handle) {
        let job = &mut self.jobs[handle.slot];
        let at = job.replica;
        let replica = &mut self.replicas[at as usize];
        let s = &mut self.stations[replica.station];
        s.counts.served += 1;
        s.counts.wasted += u32::from(job.caller == Caller::Gone);
        if s.model.blocks {
            job.blocks = true;
        } else {
            replica.busy -= 1;
            self.dispatch(at);
        }
        self.worked(handle);
    }

    /// Makes the calls that follow the own work of a job.
    #[inline(always)]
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
        if s.model.calls.is_empty() { self.answer(handle, Ok(())) } else { self.call_next(handle) }
    }

    /// Answers in a later step of the same moment, so that no chain of failures and retries grows the stack.
    #[inline]
    pub(super) fn decide(&mut self, handle: Handle, outcome: Outcome) {
        self.jobs[handle.slot].state = State::Answering;
        self.steps.push_back((Step::Answer(outcome), handle));
    }

    fn reject(&mut self, handle: Handle, failure: Failure) {
        let replica = &mut self.replicas[self.jobs[handle.slot].replica as usize];
        let s = &mut self.stations[replica.station];
        s.counts.rejected += 1;
        // Beyond some seconds of this work, the kernel drops connections for free.
        let most = 5.0 * SECOND as f64 * f64::from(s.model.servers);
        replica.debt = (replica.debt + s.model.reject_cost * replica.service_time).min(most);
        self.decide(handle, Err(failure));
    }

    pub(super) fn lose(&mut self, handle: Handle) {
        let job = &mut self.jobs[handle.slot];
        job.state = State::Lost;
        // Only a call has a timeout that would end it.
        if !matches!(job.caller, Caller::Call(_)) {
            self.decide(handle, Err(Failure::Timeout));
        }
    }

    #[inline(always)]
    pub(super) fn answer(&mut self, handle: Handle, outcome: Outcome) {
        let job = self.jobs[handle.slot];
        self.release(handle.slot);
        if self.has_outboxes && outcome.is_ok() {
            self.relay(&job);
        }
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

    #[inline(always)]
    pub(super) fn release(&mut self, slot: u32) {
        let job = &self.jobs[slot];
        let replica = &mut self.replicas[job.replica as usize];
        replica.held -= u32::from(job.state != State::Pending);
        if job.gated || job.blocks || job.has_thread {
            return self.release_places(slot);
        }
        self.jobs.remove(slot);
    }

    /// Frees a job that holds places in gates, a server or a thread.
    #[inline(never)]
    fn release_places(&mut self, slot: u32) {
        let job = self.jobs[slot];
        let replica = &mut self.replicas[job.replica as usize];
        if job.gated {
            let s = &mut self.stations[replica.station];
            policies::leave(&s.model.gates, &mut replica.meters, &mut s.meters);
        }
        self.jobs.remove(slot);
        if job.blocks || job.has_thread {
            replica.busy -= u32::from(job.blocks);
            replica.free_threads += u32::from(job.has_thread);
            self.dispatch(job.replica);
        }
    }
}
