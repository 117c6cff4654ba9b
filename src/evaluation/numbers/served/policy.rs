//! The way of one call through its timeout, attempts and breaker.

use super::gate::{FarCalls, Gate, GateKind, Passage, Traffic, Unit};
use super::reply::{Reply, Stall, either};
use crate::evaluation::numbers::distance::{Farthest, mean_trip_ms};
use crate::evaluation::numbers::prelude::*;
use crate::model::system::wait::{most_left_for, wait_of};

/// A breaker that takes longer to open does not hide a failure, ms.
const BREAKER_MS: f64 = 10_000.0;

/// The stated settings of an edge. One without a call makes a single attempt, and has no timeout.
#[derive(Debug, Clone)]
pub(super) struct Policy {
    pub timeout: f64,
    /// The mean round trip between regions.
    pub trip_ms: f64,
    farthest: Option<Farthest>,
    /// The limit on all attempts together.
    deadline: f64,
    attempts: f64,
    /// The mean attempts that its retry budget allows.
    budget: f64,
    /// The stated delays between all attempts.
    delays_ms: f64,
    /// Whether an error and a timeout are stated to be retried, and whether a timeout may be.
    retries_errors: bool,
    retries_timeouts: bool,
    may_retry_timeouts: bool,
    /// The delay of hedged requests, the share that a percentile gives in its place, and the most for one attempt.
    hedge: (f64, f64, f64),
    /// The share of failures at which a breaker opens, and the calls that all breakers have to see.
    breaker: Option<(f64, f64)>,
    pub gates: Vec<Gate>,
    /// The calls of one instance that may wait for a pool.
    pending: f64,
    pub is_optional: bool,
    /// Whether the caller is stated to wait for it before it makes the next.
    pub in_turn: bool,
}

impl Default for Policy {
    fn default() -> Self {
        Self {
            timeout: f64::INFINITY,
            trip_ms: 0.0,
            farthest: None,
            deadline: f64::INFINITY,
            attempts: 1.0,
            budget: 1.0,
            delays_ms: 0.0,
            retries_errors: false,
            retries_timeouts: false,
            may_retry_timeouts: false,
            hedge: (f64::INFINITY, 0.0, 0.0),
            breaker: None,
            gates: Vec::new(),
            pending: f64::INFINITY,
            is_optional: false,
            in_turn: false,
        }
    }
}

/// One call with all its attempts.
#[derive(Debug, Clone, Copy)]
pub(super) struct Called {
    pub reply: Reply,
    /// The mean number of attempts, and the mean time of one.
    pub attempts: f64,
    pub attempt_ms: f64,
    /// The share of good responses that come too late because of a stall, and the share of the others that time out.
    pub too_late: f64,
    pub timed_out: f64,
    /// Whether a stall ends in a timeout.
    pub gives_up: bool,
    /// The time after which a breaker opens that is too slow to hide the failure, ms.
    pub opens_after: Option<f64>,
}

impl Policy {
    pub fn waiting_for(timeout: Option<Span>) -> Self {
        Self { timeout: timeout.map_or(f64::INFINITY, Span::get), ..Self::default() }
    }

    /// A client repeats a request after an error and after its deadline.
    pub fn of_clients(x: &WorkloadView<'_>) -> Self {
        let attempts = f64::from(x.attempts_made());
        let retries = attempts > 1.0;
        Self {
            attempts,
            budget: attempts,
            retries_errors: retries,
            retries_timeouts: retries,
            may_retry_timeouts: retries,
            ..Self::waiting_for(*x.stated().deadline())
        }
    }

    pub fn of(c: &CallView<'_>) -> Self {
        let (w, stated, retry, t) = (c.system(), c.stated(), c.retry(), &mut Provenance::new());
        let timeout = if let Some(Or::A(timeout)) = stated.timeout() { timeout.get() } else { f64::INFINITY };
        let own = c.attempts_made();
        let attempts = f64::from(own) * f64::from(retry.behind);
        let limits = stated.deadline().is_some() || own > 1 && stated.backoff().is_some();
        let wait = limits.then(|| wait_of(c, t)).flatten();
        let inherited =
            (c.deadline_source().value == Some(DeadlineSource::Inherit)).then(|| most_left_for(w, c, t)).flatten();
        let deadline = wait.and_then(|wait| wait.deadline).or(inherited.map(|(ms, _)| ms)).unwrap_or(f64::INFINITY);
        let delayed = wait.filter(|_| own > 1 && stated.backoff().is_some());
        let delays_ms = delayed.and_then(|wait| crate::formulas::backoff::call_time(own, 1.0, &wait.backoff).ok());
        let retried = if attempts > 1.0 { c.retry_on().value.unwrap_or_default() } else { Vec::new() };
        let hedge = stated.hedge().as_ref().map_or((f64::INFINITY, 0.0, 0.0), |hedge| match &hedge.after {
            Some(Or::A(after)) => (after.get(), 0.0, retry.hedged - 1.0),
            Some(Or::B(percentile)) => (f64::INFINITY, 1.0 - percentile.0 / 100.0, retry.hedged - 1.0),
            None => (f64::INFINITY, 0.0, retry.hedged - 1.0),
        });
        let limiters = c.limiters().filter_map(|l| Gate::of_limiter(&l));
        let of_caller = stated.from().iter().flat_map(|from| w.limits_of(from));
        let limits = of_caller.filter(|l| l.is_used_by(c)).filter_map(|l| Gate::of_limit(&l));

        Self {
            timeout: timeout.min(deadline),
            trip_ms: mean_trip_ms(c, &[]),
            farthest: Farthest::of(c, &[]),
            deadline,
            attempts,
            budget: retry.budget.map_or(attempts, |budget| attempts.min((1.0 + budget) * f64::from(retry.behind))),
            delays_ms: delays_ms.map_or(0.0, |time| time.worst_ms - f64::from(own)),
            retries_errors: retried.iter().any(|on| !matches!(on, RetryOn::Timeout | RetryOn::Conflict)),
            retries_timeouts: c.retries_timeouts(),
            may_retry_timeouts: retry.behind > 1 || own > 1 && c.repeats_requests(),
            hedge,
            breaker: breaker_of(c),
            gates: limiters.chain(limits).chain(Gate::of_pool(c)).collect_vec(),
            pending: stated.max_pending().map_or(f64::INFINITY, |pending| pending as f64),
            is_optional: c.is_optional(),
            in_turn: c.is_in_turn(),
        }
    }

    /// The attempts from the farthest region, where those of all regions take `mean_ms`.
    pub fn far_calls(&self, mean_ms: f64) -> Option<FarCalls> {
        let far = self.farthest?;
        Some(FarCalls { share: far.share, ms: far.time(mean_ms, self.timeout)? })
    }

    /// The share of the attempts that pass its gates, and the share that waits for a full pool.
    /// `others` are the attempts of the calls with which it shares a pool.
    pub fn admits(&self, own: Traffic, others: Traffic, left: f64, far: Option<FarCalls>) -> (f64, f64) {
        self.gates.iter().fold((1.0, 0.0), |(passed, queued), gate| {
            let own = Traffic { per_s: own.per_s * passed, ..own };
            let (all, far) = if gate.kind == GateKind::SharedPool { (own.with(others), None) } else { (own, far) };
            let Passage { need, supply, share, farthest } = gate.pass_calls(all.per_s, all.attempt_ms, left, far);
            // The calls that wait for a pool hold their threads, unless their number is limited.
            let places = supply / gate.size * self.pending;
            let all_calls = need / farthest.map_or(1.0, |far| far.share);
            let waiting = if places.is_infinite() { 1.0 - share } else { (places / all_calls).min(1.0 - share) };
            (passed * share, if gate.unit == Unit::Pool && share < 1.0 { waiting } else { queued })
        })
    }

    /// Whether the callee can get a request twice because its response was late.
    pub fn repeats_after_timeout(&self) -> bool {
        self.may_retry_timeouts || self.hedge.2 > 0.0
    }

    /// Whether another attempt follows each that goes to the lost share of the instances.
    pub fn avoids(&self, lost: f64) -> bool {
        (self.retries_errors || self.may_retry_timeouts) && self.budget >= 1.0 + lost || self.hedge.2 >= lost
    }

    /// `slow` is the share of responses beyond the timeout by the stated percentiles of the callee.
    pub fn call(&self, callee: &Reply, slow: f64, per_s: f64) -> Called {
        let (stall, timed_out) = (callee.stall, callee.beyond(self.timeout).max(slow));
        let gives_up = stall.share > 0.0 && self.timeout.is_finite() && stall.ms + callee.ms >= self.timeout;
        let is_retry_late = stall.ms + stall.retried.1 + callee.ms >= self.timeout;
        let too_late = stall.share
            * stall.good
            * if gives_up { 1.0 } else { f64::from(u8::from(is_retry_late)) * stall.retried.0 };
        let failed = (callee.failed + too_late).min(1.0);
        let mut reply = Reply { failed, ms: callee.ms.min(self.timeout), stall, ..*callee };
        // No response comes later than the timeout.
        reply.spread =
            callee.spread.min((self.timeout - reply.ms) / 3.0) * if gives_up { 1.0 - stall.share } else { 1.0 };
        if gives_up {
            reply.stall = Stall { ms: self.timeout - reply.ms, good: 0.0, retried: (0.0, 0.0), ..stall };
        }
        let attempt_ms = reply.held_ms();
        let stalled = if gives_up { stall.share } else { 0.0 };
        let flaky = either(callee.flaky, timed_out);
        let hedged = (stall.share + callee.beyond(self.hedge.0) + self.hedge.1).min(self.hedge.2);

        let opening = self.breaker.filter(|(rate, _)| either(failed, flaky) >= *rate);
        let opens_after = opening.map(|(_, calls)| 1000.0 * calls / per_s + if gives_up { self.timeout } else { 0.0 });
        let mut called =
            Called { reply, attempts: 1.0 + hedged, attempt_ms, too_late, timed_out, gives_up, opens_after };
        if opens_after.is_some_and(|ms| ms <= BREAKER_MS) {
            return Called { reply: Reply::FAILED, attempts: 1.0, attempt_ms: 0.0, opens_after: None, ..called };
        }
        called.reply.flaky = flaky;
        if self.attempts > 1.0 && failed + flaky > 0.0 {
            self.retry(&mut called, callee.flaky, stalled);
        }
        called
    }

    fn retry(&self, called: &mut Called, errors: f64, stalled: f64) {
        let only = |applies: bool, share: f64| if applies { share } else { 0.0 };
        let reply = &mut called.reply;
        let refused = (reply.failed - stalled).max(0.0);
        let always = only(self.retries_errors, refused) + only(self.may_retry_timeouts, stalled.min(reply.failed));
        let sometimes =
            either(only(self.retries_errors, errors), only(self.retries_timeouts, called.timed_out)).min(1.0 - 1e-9);
        let wanted =
            always * self.attempts + (1.0 - always) * (1.0 - sometimes.powf(self.attempts)) / (1.0 - sometimes);
        // The share of the retries that the budget allows.
        let allowed = if wanted > self.budget { (self.budget - 1.0) / (wanted - 1.0) } else { 1.0 };
        called.attempts *= wanted.min(self.budget);
        reply.flaky -= allowed * (sometimes - sometimes.powf(self.attempts));
        let retries = allowed * (self.attempts - 1.0);
        if stalled > 0.0 && self.may_retry_timeouts {
            reply.stall.ms = (self.timeout * (1.0 + retries) + allowed * self.delays_ms).min(self.deadline) - reply.ms;
            let longest = (self.timeout * self.attempts + self.delays_ms).min(self.deadline);
            reply.stall.retried = (allowed, longest - reply.ms - reply.stall.ms);
        } else if self.retries_errors && reply.stall.share > 0.0 && reply.stall.good < 0.5 && stalled <= 0.0 {
            reply.stall.ms = ((reply.stall.ms + reply.ms) * (1.0 + retries) + allowed * self.delays_ms)
                .min(self.deadline)
                - reply.ms;
        } else if self.retries_errors {
            let ms = (retries * reply.ms + allowed * self.delays_ms).min(self.deadline);
            reply.add_stall(
                Stall { share: refused, ms, good: 0.0, retried: (0.0, 0.0), is_random: false, edge: reply.stall.edge },
                false,
            );
        }
        if self.retries_timeouts && stalled <= 0.0 {
            let (share, ms) = (
                called.timed_out * (1.0 - errors),
                (self.timeout * retries + allowed * self.delays_ms).min(self.deadline),
            );
            // A retry of a single slow attempt takes the usual time.
            let ms = if called.timed_out > 0.5 { ms } else { self.timeout };
            reply.add_stall(
                Stall {
                    share,
                    ms,
                    good: 1.0 - called.timed_out,
                    retried: (0.0, 0.0),
                    is_random: true,
                    edge: reply.stall.edge,
                },
                true,
            );
        }
    }
}

fn breaker_of(c: &CallView<'_>) -> Option<(f64, f64)> {
    c.stated().breaker().as_ref()?;
    let (window, least) = (c.breaker_window().value? as f64, c.breaker_min_calls().value? as f64);
    let (rate, calls) = match c.breaker_kind().value? {
        BreakerKind::Rate => (c.breaker_fail_rate().value?.get(), window.min(least)),
        BreakerKind::Consecutive => (0.999, window.min(least)),
        BreakerKind::None | BreakerKind::Concurrency => return None,
    };
    Some((rate, calls * c.clients().value.unwrap_or(1) as f64))
}
