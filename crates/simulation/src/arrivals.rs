//! The requests of users: open and closed workloads, and herds of clients that reconnect.

use super::Engine;
use super::agenda::{Event, part};
use super::log::Tally;
use super::model::{Closed, Disturbance, Effect, NEVER, SECOND, Time};
use super::random::span;
use super::slab::Handle;
use super::station::{Caller, Job};

/// Without any pause, a client whose requests fail at once would stop the clock.
const LEAST_THINK: Time = SECOND / 1000;

/// The longest delay of a client before its next attempt.
const CLIENT_BACKOFF: Time = SECOND / 10;

/// The arrivals of a workload.
#[derive(Clone, Copy, Default)]
pub(super) struct Source {
    /// The multiple of its rate or its clients.
    factor: f64,
    /// The mean time between two arrivals of an open workload.
    gap: f64,
    /// Counts the changes of the rate; each makes the scheduled arrival void.
    epoch: u32,
    /// The clients of a closed workload that exist, and those that should.
    clients: u32,
    wanted: u32,
}

impl Engine<'_> {
    /// Sets the load of a workload to a multiple of its normal one.
    pub(super) fn set_load(&mut self, index: usize, factor: f64) {
        let (workload, source) = (&self.model.workloads[index], &mut self.sources[index]);
        if std::mem::replace(&mut source.factor, factor) == factor {
            return;
        }
        if let Some(closed) = workload.closed {
            source.wanted = (f64::from(closed.clients) * factor).round() as u32;
            let new = source.wanted.saturating_sub(source.clients);
            source.clients += new;
            for _ in 0..new {
                self.think(index as u32, closed);
            }
            return;
        }
        (source.gap, source.epoch) = (SECOND as f64 / (workload.per_s * factor), source.epoch + 1);
        self.schedule_arrival(index as u32);
    }

    #[inline(always)]
    fn schedule_arrival(&mut self, workload: u32) {
        let source = &self.sources[workload as usize];
        let gap = self.random.exponential() * source.gap;
        self.agenda.push(self.now + span(gap), Event::Arrival, Handle { slot: workload, generation: source.epoch });
    }

    #[inline(always)]
    pub(super) fn arrive(&mut self, subject: Handle) {
        if self.sources[subject.slot as usize].epoch == subject.generation {
            self.schedule_arrival(subject.slot);
            self.request(subject.slot);
        }
    }

    #[inline(always)]
    fn request(&mut self, index: u32) {
        let (workload, now) = (&self.model.workloads[index as usize], self.now);
        let traits = self.random.bits();
        let caller = if workload.measured { Caller::User } else { Caller::Broker };
        if workload.measured && now < self.end {
            self.unanswered += 1;
            self.count(now, |tally| tally.requests += 1);
        }
        let replica = self.balance(workload.entry, traits);
        let job = self.jobs.insert(Job::new(caller, replica, index, traits, now));
        // Without a retry, a late answer fails an open request when it comes, which saves an event.
        if workload.deadline < NEVER && (workload.closed.is_some() || workload.attempts > 1) {
            self.agenda.push(now + workload.deadline + 1, Event::Impatience, job);
        }
        self.deliver(job, true);
    }

    /// Sends a request again after a short, random delay.
    #[inline(never)]
    fn repeat(&mut self, failed: &Job) {
        let workload = &self.model.workloads[failed.workload as usize];
        let at = self.now + span(self.random.unit() * CLIENT_BACKOFF as f64);
        let replica = self.balance(workload.entry, failed.traits);
        let again = Job::new(Caller::User, replica, failed.workload, failed.traits, at);
        let job = self.jobs.insert(Job { arrival: failed.arrival, mark: failed.mark + 1, ..again });
        self.agenda.push(at, Event::Redelivery, job);
        if workload.deadline < NEVER {
            self.agenda.push(at + workload.deadline + 1, Event::Impatience, job);
        }
    }

    fn think(&mut self, workload: u32, closed: Closed) {
        let pause = span(self.random.exponential() * closed.think as f64).max(LEAST_THINK);
        self.agenda.push(self.now + pause, Event::Client, part(workload as usize));
    }

    /// A client of a closed workload sends its next request, unless there are too many clients.
    pub(super) fn resume(&mut self, workload: u32) {
        let source = &mut self.sources[workload as usize];
        if source.clients > source.wanted {
            source.clients -= 1;
            return;
        }
        self.request(workload);
    }

    /// The client of a request gives up if it still waits.
    pub(super) fn give_up(&mut self, request: Handle) {
        let Some(job) = self.jobs.get(request).filter(|job| job.caller == Caller::User).copied() else { return };
        self.jobs[request.slot].caller = Caller::Gone;
        self.end_request(&job, false);
    }

    /// The moment after which the answer to a job is of no use, as far as its station knows.
    #[inline]
    pub(super) fn deadline_of(&self, job: &Job) -> Time {
        match job.caller {
            Caller::User => job.since + self.model.workloads[job.workload as usize].deadline,
            _ => job.deadline,
        }
    }

    #[inline(always)]
    pub(super) fn end_request(&mut self, job: &Job, succeeded: bool) {
        let workload = &self.model.workloads[job.workload as usize];
        let is_good = succeeded && self.now - job.since <= workload.deadline;
        if !is_good && job.mark + 1 < workload.attempts {
            return self.repeat(job);
        }
        if let Some(closed) = workload.closed {
            self.think(job.workload, closed);
        }
        if job.arrival >= self.end {
            return;
        }
        self.unanswered -= 1;
        self.log.ended += 1;
        if is_good {
            self.response_time += u128::from(self.now - job.arrival);
            self.count(job.arrival, |tally| tally.good += 1);
        }
    }

    #[inline(always)]
    fn count(&mut self, arrival: Time, add: impl Fn(&mut Tally)) {
        add(&mut self.log.seconds[(arrival / SECOND) as usize]);
        if arrival >= self.plan.fault.0 {
            add(&mut self.log.since_fault);
            if arrival < self.plan.fault.1 {
                add(&mut self.log.during_fault);
            }
        }
    }

    /// Schedules the clients of a herd. The subject of each is the position of its disturbance.
    pub(super) fn start_herd(&mut self, index: usize, herd: &Disturbance, clients: u32) {
        self.log.herd.requests += u64::from(clients);
        for _ in 0..clients {
            let at = herd.from + span(self.random.unit() * (herd.until - herd.from) as f64);
            self.agenda.push_rare(at, Event::Reconnect, part(index));
        }
    }

    pub(super) fn reconnect(&mut self, disturbance: usize) {
        if let Effect::Herd { call, workload, .. } = self.plan.disturbances[disturbance].effect {
            let traits = self.random.bits();
            let client = Job::new(Caller::Gone, 0, workload as u32, traits, self.now);
            self.open(call, &client, Handle::of_herd(disturbance), traits, None);
        }
    }

    /// A call of a herd has ended. After a failure its client starts again within a second.
    pub(super) fn end_reconnect(&mut self, disturbance: usize, succeeded: bool) {
        if succeeded {
            self.log.herd.good += 1;
        } else {
            let pause = span(self.random.unit() * SECOND as f64).max(LEAST_THINK);
            self.agenda.push_rare(self.now + pause, Event::Reconnect, part(disturbance));
        }
    }
}
