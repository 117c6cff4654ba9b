//! The caller's side: caches, attempts, timeouts, hedging, retries and cancellation.

use std::collections::VecDeque;
use std::collections::hash_map::Entry;

use foldhash::HashMap;

use super::agenda::{Event, part};
use super::guards::{NO_CLIENT, Permit, Sender};
use super::log::Counts;
use super::model::{Call, Dependency, Failure, Guards, NEVER, Time};
use super::policies::{self, Meter};
use super::random::{among, fraction, mix, span};
use super::slab::{Handle, Slab};
use super::station::{Caller, Job, State};
use super::{Engine, Outcome, Step};

/// Hedged requests that an unused budget can save up.
const HEDGE_RESERVE: f64 = 10.0;

/// One call with all its attempts.
#[derive(Clone, Copy)]
pub(super) struct OpenCall {
    deadline: Time,
    /// The delay before the last retry.
    delay: Time,
    /// The job that waits for it, if that still exists.
    parent: Handle,
    /// The present attempt, without its hedged requests.
    primary: Handle,
    call: u32,
    client: u32,
    workload: u32,
    traits: u32,
    /// The number of the present attempt, from 1.
    attempt: u32,
    in_flight: u32,
    hedges: u32,
    /// The cache key that its answer fills.
    fills: Option<u32>,
}

impl OpenCall {
    #[inline(always)]
    fn sender(&self) -> Sender {
        Sender { call: self.call, client: self.client, attempt: self.attempt }
    }
}

pub(super) struct CallState<'a> {
    pub model: &'a Call,
    is_guarded: bool,
    /// A constant timeout makes timeouts due in the order of their attempts, so only the first is on the agenda.
    timeouts: VecDeque<(Time, Handle)>,
    is_on_agenda: bool,
    hedge_tokens: f64,
    pub clients: HashMap<u32, u32>,
    /// The clients that make new calls, and the places in the pool of each.
    pub running: u32,
    pub places: u32,
    pub meters: Vec<Meter>,
    pub counts: Counts,
}

impl<'a> CallState<'a> {
    pub fn new(model: &'a Call) -> Self {
        Self {
            model,
            is_guarded: model.guards != Guards::default(),
            timeouts: VecDeque::new(),
            is_on_agenda: false,
            hedge_tokens: 0.0,
            clients: HashMap::default(),
            running: model.clients,
            places: model.guards.pool.map_or(u32::MAX, |pool| pool.size),
            meters: policies::meters(&model.guards.gates),
            counts: Counts::default(),
        }
    }

    /// A scaled model may have too few clients for that multiple, so smaller pools make up the difference.
    pub fn run_clients(&mut self, multiple: f64) {
        let left = f64::from(self.model.clients) * multiple;
        self.running = ((left - 1e-9).ceil() as u32).max(1);
        if let Some(pool) = self.model.guards.pool {
            self.places =
                ((f64::from(pool.size) * left / f64::from(self.running)).round() as u32).max(1).min(pool.size);
        }
    }
}

/// The call that still waits for an attempt.
#[inline]
fn waiter(jobs: &Slab<Job>, attempt: Handle) -> Option<u32> {
    match jobs.get(attempt)?.caller {
        Caller::Call(slot) => Some(slot),
        _ => None,
    }
}

impl Engine<'_> {
    /// Starts the next calls of a job, and answers it if it has none to wait for.
    #[inline(never)]
    pub(super) fn call_next(&mut self, handle: Handle) {
        let job = self.jobs[handle.slot];
        let station = &self.stations[self.replicas[job.replica as usize].station];
        let (calls, has_turns) = (&station.model.calls, station.has_turns);
        if job.cancellable {
            self.children.of(handle.slot).clear();
        }
        if has_turns && self.take_turn(handle, &job, calls) {
            return;
        }
        if let Some(outcome) = self.make_other_calls(handle, &job, calls) {
            self.answer(handle, outcome);
        }
    }

    /// Starts the first call in turn that a job has not made. Returns whether there is one.
    fn take_turn(&mut self, handle: Handle, job: &Job, calls: &[usize]) -> bool {
        let mut before = 0_u32;
        for &index in calls {
            if !self.model.calls[index].in_turn {
                continue;
            }
            let count = u32::try_from(self.times_made(index, job)).unwrap_or(u32::MAX);
            for made in job.turns.saturating_sub(before)..count {
                if self.start_call(index, handle, job, mix(mix(job.traits, index as u32), made)) {
                    let own = &mut self.jobs[handle.slot];
                    own.open_calls = 1;
                    own.turns = before.saturating_add(made + 1);
                    return true;
                }
            }
            before = before.saturating_add(count);
        }
        self.jobs[handle.slot].turns = 0;
        false
    }

    /// Starts the calls that run at the same time. Returns the outcome of the job if it waits for none of them.
    #[inline(always)]
    fn make_other_calls(&mut self, handle: Handle, job: &Job, calls: &[usize]) -> Option<Outcome> {
        let (mut awaited, mut is_refused) = (0, false);
        for &index in calls {
            let call = &self.model.calls[index];
            let count = if call.has_outbox || call.in_turn { 0 } else { self.times_made(index, job) };
            let mut traits = mix(job.traits, index as u32);
            for made in 0..count {
                if made > 0 && self.is_full() {
                    break;
                }
                traits = mix(traits, 0);
                if call.dependency == Dependency::Message {
                    // The request fails with its message, after the calls that it has made.
                    is_refused |= !self.publish(index, job.workload, traits);
                } else {
                    awaited += u32::from(self.start_call(index, handle, job, traits));
                }
            }
        }
        self.jobs[handle.slot].open_calls = awaited;
        if is_refused { Some(Err(Failure::Unavailable)) } else { (awaited == 0).then_some(Ok(())) }
    }

    /// Makes one call, unless its cache has the answer. Returns whether the job waits for it.
    #[inline(always)]
    fn start_call(&mut self, index: usize, handle: Handle, job: &Job, traits: u32) -> bool {
        let model = self.model;
        let (call, used) = (&model.calls[index], model.workloads[job.workload as usize].uses[index]);
        let cache = call.cache.filter(|_| fraction(mix(traits, 1)) < used.cacheable);
        let key = cache.map(|cache| (cache, among(mix(traits, 2), model.caches[cache].keys)));
        if key.is_some_and(|(cache, key)| self.caches[cache].holds(key, self.now)) {
            self.calls[index].counts.hits += 1;
            return false;
        }
        let is_awaited = call.dependency != Dependency::Async;
        let open = self.open(index, job, if is_awaited { handle } else { Handle::NONE }, traits, key);
        if is_awaited && job.cancellable {
            self.children.of(handle.slot).push(open);
        }
        is_awaited
    }

    #[inline(always)]
    fn times_made(&self, call: usize, job: &Job) -> usize {
        let used = self.model.workloads[job.workload as usize].uses[call];
        (used.per_request + fraction(mix(job.traits, !self.model.calls[call].selector))) as usize
    }

    /// Publishes the outbox of a job that has succeeded. One that fails has committed nothing.
    #[inline(never)]
    pub(super) fn relay(&mut self, job: &Job) {
        let model = self.model;
        let calls = &model.stations[self.replicas[job.replica as usize].station].calls;
        for &index in calls.iter().filter(|index| model.calls[**index].has_outbox) {
            let mut traits = mix(job.traits, index as u32);
            for made in 0..self.times_made(index, job) {
                if made > 0 && self.is_full() {
                    break;
                }
                traits = mix(traits, 0);
                self.publish(index, job.workload, traits);
            }
        }
    }

    /// Returns whether the broker accepts the message.
    fn publish(&mut self, call: usize, workload: u32, traits: u32) -> bool {
        let c = &mut self.calls[call];
        c.counts.first += 1;
        c.counts.attempts += 1;
        let to = c.model.to;
        if self.stations[to].condition.is_closed && !c.model.has_outbox {
            c.counts.failed += 1;
            return false;
        }
        let replica = self.balance(to, traits);
        let message = self.jobs.insert(Job::new(Caller::Broker, replica, workload, traits, self.now));
        self.deliver(message, true);
        true
    }

    #[inline]
    pub(super) fn open(
        &mut self,
        index: usize,
        job: &Job,
        parent: Handle,
        traits: u32,
        key: Option<(usize, u32)>,
    ) -> Handle {
        let above = self.deadline_of(job);
        let c = &mut self.calls[index];
        let (call, is_guarded) = (c.model, c.is_guarded);
        if let Some(budget) = call.hedge.and_then(|hedge| hedge.budget) {
            c.hedge_tokens = (c.hedge_tokens + budget).min(HEDGE_RESERVE);
        }
        let inherited = match call.deadline.reserve {
            Some(reserve) if parent != Handle::NONE && above < NEVER => above.saturating_sub(reserve),
            _ => NEVER,
        };
        let deadline = inherited.min(self.now + call.deadline.own);
        let handle = self.open_calls.insert(OpenCall {
            deadline,
            delay: 0,
            parent,
            primary: Handle::NONE,
            call: index as u32,
            client: NO_CLIENT,
            workload: job.workload,
            traits,
            attempt: 1,
            in_flight: 0,
            hedges: 0,
            fills: key.map(|(_, key)| key),
        });
        if let Some((cache, key)) = key.filter(|(cache, _)| self.caches[*cache].model.coalesces) {
            match self.caches[cache].waiting.entry(key) {
                Entry::Vacant(entry) => _ = entry.insert(Vec::new()),
                Entry::Occupied(mut entry) => {
                    entry.get_mut().push(handle);
                    self.open_calls[handle.slot].fills = None;
                    return handle;
                }
            }
        }
        if is_guarded {
            self.open_calls[handle.slot].client = self.draw_client(index);
        }
        self.send(handle.slot);
        handle
    }

    /// Sends the next attempt of a call, or ends the call if none may be sent.
    #[inline]
    pub(super) fn send(&mut self, slot: u32) {
        let open = &mut self.open_calls[slot];
        open.hedges = 0;
        let call = self.calls[open.call as usize].model;
        let Some(attempt) = self.launch(slot) else {
            return self.steps.push_back((Step::End(false), self.open_calls.handle(slot)));
        };
        self.open_calls[slot].primary = attempt;
        if let Some(hedge) = &call.hedge {
            self.hedged.of(slot).clear();
            self.agenda.push(self.now + hedge.after, Event::Hedge, attempt);
        }
    }

    #[inline]
    fn launch(&mut self, slot: u32) -> Option<Handle> {
        let open = self.open_calls[slot];
        let (call, now) = (self.calls[open.call as usize].model, self.now);
        if now + call.deadline.min_remaining >= open.deadline {
            return None;
        }
        let replica = self.balance(call.to, open.traits);
        let permit = match open.client {
            NO_CLIENT => Permit { replica, epoch: 0, waits: false },
            _ => self.permit(open.sender(), replica)?,
        };
        let timeout = now + call.timeout;
        let attempt = self.jobs.insert(Job {
            deadline: if call.deadline.propagates { timeout.min(open.deadline) } else { NEVER },
            mark: permit.epoch,
            cancellable: call.cancels,
            work: call.work as f32,
            ..Job::new(Caller::Call(slot), permit.replica, open.workload, open.traits, now)
        });
        self.open_calls[slot].in_flight += 1;
        let c = &mut self.calls[open.call as usize];
        if open.deadline < timeout.min(NEVER) {
            self.agenda.push(open.deadline, Event::Expiry, attempt);
        } else if call.timeout < NEVER {
            // Dropping answered attempts keeps the list as short as the attempts in flight allow.
            while c.timeouts.front().is_some_and(|(_, old)| !self.jobs.holds(*old)) {
                c.timeouts.pop_front();
            }
            c.timeouts.push_back((timeout, attempt));
            if !std::mem::replace(&mut c.is_on_agenda, true) {
                self.agenda.push(timeout, Event::Timeouts, part(open.call as usize));
            }
        }
        let is_first = open.attempt == 1 && open.hedges == 0;
        c.counts.attempts += 1;
        c.counts.first += u32::from(is_first);
        if permit.waits {
            self.wait_for_pool(open.client, attempt);
        } else if call.network.is_empty() {
            self.deliver(attempt, is_first);
        } else {
            self.travel(attempt, call, is_first);
        }
        Some(attempt)
    }

    /// Sends an attempt that has waited for its pool.
    pub(super) fn deliver_pending(&mut self, attempt: Handle) {
        let Some(open) = waiter(&self.jobs, attempt).map(|slot| &self.open_calls[slot]) else { return };
        let (call, is_first) = (self.calls[open.call as usize].model, open.attempt == 1 && open.primary == attempt);
        if call.network.is_empty() { self.deliver(attempt, is_first) } else { self.travel(attempt, call, is_first) }
    }

    /// Delays an attempt by the whole round trip, which for its caller is the same as half of it each way.
    fn travel(&mut self, attempt: Handle, call: &Call, is_first: bool) {
        let job = &mut self.jobs[attempt.slot];
        let route = call.network[among(mix(job.traits, 3), call.network.len() as u32) as usize];
        job.state = State::Travelling { is_first };
        let trip = route.median as f64 * (route.sigma * self.random.normal()).exp();
        self.agenda.push(self.now + span(trip), Event::Landing, attempt);
    }

    pub(super) fn land(&mut self, attempt: Handle) {
        let job = &mut self.jobs[attempt.slot];
        if job.cancellable && job.caller == Caller::Gone {
            return self.jobs.remove(attempt.slot);
        }
        let is_first = std::mem::replace(&mut job.state, State::Pending) == State::Travelling { is_first: true };
        self.deliver(attempt, is_first);
    }

    /// Sends a hedged request if the attempt is still unanswered.
    pub(super) fn hedge(&mut self, primary: Handle) {
        let Some(slot) = waiter(&self.jobs, primary) else { return };
        let open = &mut self.open_calls[slot];
        let c = &mut self.calls[open.call as usize];
        let Some(policy) = c.model.hedge.filter(|policy| policy.budget.is_none() || c.hedge_tokens >= 1.0) else {
            return;
        };
        c.hedge_tokens -= 1.0;
        open.hedges += 1;
        if open.hedges < policy.max {
            self.agenda.push(self.now + policy.after, Event::Hedge, primary);
        }
        if let Some(attempt) = self.launch(slot) {
            self.hedged.of(slot).push(attempt);
        }
    }

    /// Ends the attempts of a call whose timeout is due.
    #[inline]
    pub(super) fn time_out_due(&mut self, call: usize) {
        while let Some(&(due, attempt)) = self.calls[call].timeouts.front() {
            if due > self.now && self.jobs.holds(attempt) {
                return self.agenda.push(due, Event::Timeouts, part(call));
            }
            self.calls[call].timeouts.pop_front();
            self.time_out(attempt);
        }
        self.calls[call].is_on_agenda = false;
    }

    #[inline]
    pub(super) fn time_out(&mut self, attempt: Handle) {
        let Some(slot) = waiter(&self.jobs, attempt) else { return };
        let job = self.jobs[attempt.slot];
        let c = &mut self.calls[self.open_calls[slot].call as usize];
        let station = &mut self.stations[c.model.to].counts;
        c.counts.timeouts += 1;
        station.timeouts += 1;
        station.failed += 1;
        self.abandon(attempt);
        self.settle(slot, &job, Err(Failure::Timeout));
    }

    /// Handles the outcome of an attempt: the call ends, retries, or waits for a hedged request.
    #[inline(never)]
    pub(super) fn settle(&mut self, slot: u32, attempt: &Job, outcome: Outcome) {
        self.open_calls[slot].in_flight -= 1;
        let open = self.open_calls[slot];
        if open.client != NO_CLIENT {
            self.return_permit(open.sender(), attempt, Some(outcome));
        }
        let Err(failure) = outcome else { return self.end(slot, true) };
        let c = &mut self.calls[open.call as usize];
        let call = c.model;
        c.counts.failed += 1;
        if open.in_flight > 0 {
            return;
        }
        if open.attempt >= call.attempts || !call.retry_on.contains(&failure) {
            return self.end(slot, false);
        }
        let delay = call.backoff.delay(open.attempt, open.delay, &mut self.random);
        let is_too_late = self.now + delay + call.deadline.min_remaining >= open.deadline;
        if is_too_late || open.client != NO_CLIENT && !self.take_retry(open.sender()) {
            return self.end(slot, false);
        }
        let open = &mut self.open_calls[slot];
        (open.attempt, open.delay) = (open.attempt + 1, delay);
        if delay == 0 {
            self.send(slot);
        } else {
            self.agenda.push(self.now + delay, Event::Retry, self.open_calls.handle(slot));
        }
    }

    /// Ends a call and passes its result to its cache and to the job that waits for it.
    #[inline]
    pub(super) fn end(&mut self, slot: u32, succeeded: bool) {
        let open = self.open_calls[slot];
        let call = self.calls[open.call as usize].model;
        self.close(slot);
        if let Some((cache, key)) = call.cache.zip(open.fills) {
            let cache = &mut self.caches[cache];
            if succeeded {
                cache.fill(key, self.now, &mut self.random);
            }
            let waiting = cache.waiting.remove(&key).unwrap_or_default();
            self.steps.extend(waiting.into_iter().map(|other| (Step::End(succeeded), other)));
        }
        if self.jobs.get(open.parent).is_none_or(|job| job.state != State::Calling) {
            if let Some(disturbance) = open.parent.herd() {
                self.end_reconnect(disturbance, succeeded);
            }
            return;
        }
        let job = &mut self.jobs[open.parent.slot];
        job.open_calls -= 1;
        let outcome = match job.open_calls {
            _ if !succeeded && call.dependency == Dependency::Hard => Err(Failure::Unavailable),
            0 if job.turns > 0 => return self.steps.push_back((Step::NextCall, open.parent)),
            0 => Ok(()),
            _ => return,
        };
        // The answer to a user causes nothing further, so it needs no step.
        if job.caller == Caller::User && !job.blocks {
            self.answer(open.parent, outcome);
        } else {
            self.decide(open.parent, outcome);
        }
    }

    /// Withdraws the attempts that a call still has in flight, and frees it.
    #[inline]
    fn close(&mut self, slot: u32) {
        let open = self.open_calls[slot];
        if open.in_flight > 0 {
            self.withdraw(open.sender(), open.primary);
            while open.hedges > 0
                && let Some(attempt) = self.hedged.of(slot).pop()
            {
                self.withdraw(open.sender(), attempt);
            }
        }
        if open.attempt > 1 && open.client != NO_CLIENT {
            self.end_retries(open.client);
        }
        self.open_calls.remove(slot);
    }

    fn withdraw(&mut self, sender: Sender, attempt: Handle) {
        if waiter(&self.jobs, attempt).is_some() {
            let job = self.jobs[attempt.slot];
            self.abandon(attempt);
            if sender.client != NO_CLIENT {
                self.return_permit(sender, &job, None);
            }
        }
    }

    /// Stops a job whose caller has given up, together with its calls.
    pub(super) fn cancel(&mut self, job: Handle) {
        while let Some(child) = self.children.of(job.slot).pop() {
            let Some(open) = self.open_calls.get(child) else { continue };
            // Other requests may wait for the same cache entry.
            let cache = self.calls[open.call as usize].model.cache.filter(|_| open.fills.is_some());
            if !cache.is_some_and(|cache| self.caches[cache].model.coalesces) {
                self.close(child.slot);
            }
        }
        self.release(job.slot);
    }
}
