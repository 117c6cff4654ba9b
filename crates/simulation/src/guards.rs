//! The state that each client keeps for a call, and the decision whether an attempt may be sent.

use std::collections::VecDeque;

use foldhash::HashMap;

use super::model::{Failure, Guards, Time};
use super::policies::{self, BreakerState, BudgetState, Meter, Throttle};
use super::slab::Handle;
use super::station::{Job, State};
use super::{Engine, Outcome};

/// The client of a call without guards.
pub(super) const NO_CLIENT: u32 = u32::MAX;

/// The hosts that a client tries before it gives up, which bounds the time of one attempt in a large fleet.
const HOSTS_TRIED: u32 = 32;

/// The part of an open call that its guards need. It fits in registers, while a copy of the whole call stalls the processor.
#[derive(Clone, Copy)]
pub(super) struct Sender {
    pub call: u32,
    pub client: u32,
    /// The number of the present attempt, from 1.
    pub attempt: u32,
}

#[derive(Default)]
pub(super) struct Client {
    budget: BudgetState,
    breaker: BreakerState,
    throttle: Throttle,
    meters: Vec<Meter>,
    /// Its place in [`Pools`].
    pool: usize,
    retries: u32,
    /// The ends of its present ejections, in order.
    ejections: VecDeque<Time>,
}

/// The attempts of one client, for one call or for those that share a pool.
#[derive(Default)]
struct Attempts {
    in_flight: u32,
    /// Those that wait for a place in the pool; may hold handles of attempts that have ended.
    pending: VecDeque<Handle>,
    waiting: u32,
}

#[derive(Default)]
pub(super) struct Pools {
    all: Vec<Attempts>,
    /// By the number of a shared pool and that of a client.
    shared: HashMap<(u32, u32), usize>,
}

impl Pools {
    /// The pool of a new client of a call.
    fn of(&mut self, shared: Option<u32>, client: u32) -> usize {
        let next = self.all.len();
        let place = shared.map_or(next, |shared| *self.shared.entry((shared, client)).or_insert(next));
        if place == next {
            self.all.push(Attempts::default());
        }
        place
    }
}

/// The view that one client has of one replica.
#[derive(Default)]
pub(super) struct Host {
    breaker: BreakerState,
    errors: u32,
    ejected_until: Time,
}

/// By client and replica.
pub(super) type Hosts = HashMap<(u32, u32), Host>;

/// The permission to send an attempt.
pub(super) struct Permit {
    pub replica: u32,
    pub epoch: u32,
    /// Whether it has to wait for a place in the pool.
    pub waits: bool,
}

fn watches_hosts(guards: &Guards) -> bool {
    guards.ejection.is_some() || guards.breaker.is_some_and(|breaker| breaker.per_host)
}

impl Client {
    /// The epoch of an attempt, unless its host is ejected or its breaker is open.
    #[inline(always)]
    fn pass(&mut self, guards: &Guards, hosts: &mut Hosts, host: (u32, u32), now: Time) -> Option<u32> {
        let mut breaker = &mut self.breaker;
        if watches_hosts(guards) {
            let host = hosts.entry(host).or_default();
            if now < host.ejected_until {
                return None;
            }
            if guards.breaker.is_some_and(|policy| policy.per_host) {
                breaker = &mut host.breaker;
            }
        }
        match &guards.breaker {
            Some(policy) => breaker.pass(policy, now),
            None => Some(0),
        }
    }
}

impl Engine<'_> {
    /// Draws the client of a new call. Clients are created on first use, because a call may have very many.
    pub(super) fn draw_client(&mut self, call: usize) -> u32 {
        let c = &mut self.calls[call];
        let guards = &c.model.guards;
        let number = self.random.below(c.running);
        let client = *c.clients.entry(number).or_insert_with(|| {
            let pool = self.pools.of(c.model.shared_pool, number);
            self.clients.push(Client { meters: policies::meters(&guards.gates), pool, ..Client::default() });
            self.clients.len() as u32 - 1
        });
        if let Some(budget) = &guards.budget {
            self.clients[client as usize].budget.note_call(budget, self.now);
        }
        client
    }

    /// Applies the guards to an attempt for a replica; None if one of them stops it.
    pub(super) fn permit(&mut self, sender: Sender, replica: u32) -> Option<Permit> {
        let (c, client) = (&mut self.calls[sender.call as usize], &mut self.clients[sender.client as usize]);
        let guards = &c.model.guards;
        let own = &mut self.pools.all[client.pool];
        let waits = own.in_flight >= c.places;
        let unanswered = own.in_flight + own.waiting;
        if guards.throttle.is_some_and(|k| self.random.chance(client.throttle.rejection(k, self.now, unanswered)))
            || waits && guards.pool.is_some_and(|pool| own.waiting >= pool.pending)
            || policies::enter(&guards.gates, &mut client.meters, &mut c.meters, self.now).is_err()
        {
            c.counts.rejected += 1;
            return None;
        }
        let mut permit = None;
        if let Some(epoch) = client.pass(guards, &mut self.hosts, (sender.client, replica), self.now) {
            permit = Some(Permit { replica, epoch, waits });
        } else {
            let rotation = &self.stations[c.model.to].rotation;
            let n = rotation.len() as u32;
            let others = if watches_hosts(guards) && n > 1 { n.min(HOSTS_TRIED) } else { 0 };
            let start = self.random.below(n);
            for i in 0..others {
                let replica = rotation[((start + i) % n) as usize];
                if let Some(epoch) = client.pass(guards, &mut self.hosts, (sender.client, replica), self.now) {
                    permit = Some(Permit { replica, epoch, waits });
                    break;
                }
            }
        }
        match permit {
            Some(_) if waits => {
                own.waiting += 1;
                c.counts.pooled += 1;
            }
            Some(_) => own.in_flight += 1,
            None => {
                c.counts.stopped += 1;
                policies::leave(&guards.gates, &mut client.meters, &mut c.meters);
            }
        }
        permit
    }

    pub(super) fn wait_for_pool(&mut self, client: u32, attempt: Handle) {
        let own = &mut self.pools.all[self.clients[client as usize].pool];
        if own.pending.len() > 2 * own.waiting as usize + 64 {
            own.pending.retain(|pending| self.jobs.holds(*pending));
        }
        own.pending.push_back(attempt);
    }

    /// Tells the guards that an attempt has ended; without an outcome it was withdrawn.
    pub(super) fn return_permit(&mut self, sender: Sender, attempt: &Job, outcome: Option<Outcome>) {
        let (c, client) = (&mut self.calls[sender.call as usize], &mut self.clients[sender.client as usize]);
        let (guards, now, failed) = (&c.model.guards, self.now, outcome.map(|outcome| outcome.is_err()));
        policies::leave(&guards.gates, &mut client.meters, &mut c.meters);
        if outcome == Some(Ok(())) {
            client.throttle.note_accept();
            if let Some(budget) = &guards.budget {
                client.budget.note_success(budget, sender.attempt > 1);
            }
        }
        let mut breaker = &mut client.breaker;
        if watches_hosts(guards) {
            let host = self.hosts.entry((sender.client, attempt.replica)).or_default();
            if let Some(policy) = guards.ejection.filter(|_| now >= host.ejected_until) {
                match outcome {
                    Some(Ok(())) => host.errors = 0,
                    None | Some(Err(Failure::Throttled)) => {}
                    Some(Err(_)) => host.errors += 1,
                }
                while client.ejections.front().is_some_and(|until| *until <= now) {
                    client.ejections.pop_front();
                }
                if host.errors >= policy.consecutive && client.ejections.len() < policy.most as usize {
                    (host.errors, host.ejected_until) = (0, now + policy.length);
                    client.ejections.push_back(host.ejected_until);
                }
            }
            if guards.breaker.is_some_and(|policy| policy.per_host) {
                breaker = &mut host.breaker;
            }
        }
        if let Some(policy) = &guards.breaker {
            breaker.note(policy, now, attempt.mark, failed);
        }
        let own = &mut self.pools.all[client.pool];
        if attempt.state == State::Pending {
            own.waiting -= 1;
            return;
        }
        if own.in_flight > c.places {
            own.in_flight -= 1;
            return;
        }
        match std::iter::from_fn(|| own.pending.pop_front()).find(|next| self.jobs.holds(*next)) {
            Some(next) => {
                own.waiting -= 1;
                self.deliver_pending(next);
            }
            None => own.in_flight -= 1,
        }
    }

    /// Charges a retry to the limits of its client, if they allow it.
    #[inline]
    pub(super) fn take_retry(&mut self, sender: Sender) -> bool {
        let (guards, client) =
            (&self.calls[sender.call as usize].model.guards, &mut self.clients[sender.client as usize]);
        // A call that is retrying already keeps its place among the concurrent retries.
        let is_new = sender.attempt == 1;
        let allowed = !(is_new && guards.max_retries.is_some_and(|most| client.retries >= most))
            && guards.budget.as_ref().is_none_or(|budget| client.budget.take(budget, self.now));
        client.retries += u32::from(allowed && is_new);
        allowed
    }

    pub(super) fn end_retries(&mut self, client: u32) {
        self.clients[client as usize].retries -= 1;
    }
}
