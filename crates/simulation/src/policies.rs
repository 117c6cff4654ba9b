//! The state of breakers, retry budgets, limits and adaptive throttles.

use std::collections::VecDeque;

use super::model::{Backoff, Breaker, Budget, Failure, Gate, Jitter, Limit, NEVER, SECOND, Time};
use super::random::Random;

#[derive(Default, Clone, Copy)]
enum Phase {
    #[default]
    Closed,
    Open(Time),
    /// With the number of probes that have passed.
    HalfOpen(u32),
}

#[derive(Default)]
pub(super) struct BreakerState {
    phase: Phase,
    /// Counts the changes of phase: a result counts only in the phase in which its attempt was sent.
    epoch: u32,
    /// The last results; true for a failure.
    results: VecDeque<bool>,
    failures: u32,
}

impl BreakerState {
    fn enter(&mut self, phase: Phase) {
        self.results.clear();
        (self.phase, self.epoch, self.failures) = (phase, self.epoch.wrapping_add(1), 0);
    }

    /// The epoch of an attempt that may pass.
    pub fn pass(&mut self, policy: &Breaker, now: Time) -> Option<u32> {
        match self.phase {
            Phase::Closed => {}
            Phase::Open(until) if now >= until => self.enter(Phase::HalfOpen(1)),
            Phase::HalfOpen(probes) if probes < policy.probes => self.phase = Phase::HalfOpen(probes + 1),
            _ => return None,
        }
        Some(self.epoch)
    }

    /// Notes whether an attempt failed. A probe that is withdrawn without a result leaves its place to another.
    pub fn note(&mut self, policy: &Breaker, now: Time, epoch: u32, failed: Option<bool>) {
        if epoch != self.epoch {
            return;
        }
        let Some(failed) = failed else {
            if let Phase::HalfOpen(probes) = &mut self.phase {
                *probes -= 1;
            }
            return;
        };
        let closed = matches!(self.phase, Phase::Closed);
        if closed && self.results.len() >= policy.window as usize {
            self.failures -= u32::from(self.results.pop_front() == Some(true));
        }
        self.results.push_back(failed);
        self.failures += u32::from(failed);
        let known = self.results.len() as u32;
        if known < if closed { policy.min_calls.min(policy.window) } else { policy.probes } {
            return;
        }
        if self.failures > 0 && f64::from(self.failures) >= policy.fail_rate * f64::from(known) - 1e-9 {
            self.enter(Phase::Open(now + policy.open));
        } else if !closed {
            self.enter(Phase::Closed);
        }
    }
}

#[derive(Default)]
pub(super) struct BudgetState {
    calls: VecDeque<Time>,
    retries: VecDeque<Time>,
    /// Tokens missing from a full bucket.
    spent: f64,
}

fn forget(times: &mut VecDeque<Time>, now: Time, ttl: Time) {
    while times.front().is_some_and(|at| at + ttl < now) {
        times.pop_front();
    }
}

impl BudgetState {
    pub fn note_call(&mut self, policy: &Budget, now: Time) {
        if let Budget::Ratio { ttl, .. } = *policy {
            forget(&mut self.calls, now, ttl);
            self.calls.push_back(now);
        }
    }

    pub fn note_success(&mut self, policy: &Budget, retried: bool) {
        if let Budget::Tokens { cost, .. } = *policy {
            self.spent = (self.spent - if retried { cost } else { 1.0 }).max(0.0);
        }
    }

    /// Charges one retry, if the budget allows it.
    pub fn take(&mut self, policy: &Budget, now: Time) -> bool {
        match *policy {
            Budget::Ratio { fraction, min_per_s, ttl } => {
                forget(&mut self.calls, now, ttl);
                forget(&mut self.retries, now, ttl);
                let allowed = fraction * self.calls.len() as f64 + min_per_s * ttl as f64 / SECOND as f64;
                let fits = (self.retries.len() + 1) as f64 <= allowed + 1e-9;
                self.retries.extend(fits.then_some(now));
                fits
            }
            Budget::Tokens { size, cost } => {
                let fits = self.spent + cost <= size;
                self.spent += if fits { cost } else { 0.0 };
                fits
            }
        }
    }
}

/// The use of one gate: requests in flight, or tokens missing from its bucket.
#[derive(Default, Clone, Copy)]
pub(super) struct Meter {
    used: f64,
    at: Time,
}

pub(super) fn meters(gates: &[Gate]) -> Vec<Meter> {
    vec![Meter::default(); gates.len()]
}

/// Takes a place in every gate or in none.
#[inline(always)]
pub(super) fn enter(gates: &[Gate], own: &mut [Meter], shared: &mut [Meter], now: Time) -> Result<(), Failure> {
    for (i, gate) in gates.iter().enumerate() {
        let meter = if gate.shared { &mut shared[i] } else { &mut own[i] };
        let size = match gate.limit {
            Limit::InFlight(most) => f64::from(most),
            Limit::PerSecond(rate) => {
                let refill = rate * (now - meter.at) as f64 / SECOND as f64;
                *meter = Meter { used: (meter.used - refill).max(0.0), at: now };
                if rate > 0.0 { rate.max(1.0) } else { 0.0 }
            }
        };
        if meter.used + 1.0 > size {
            return Err(gate.failure);
        }
    }
    for (i, gate) in gates.iter().enumerate() {
        (if gate.shared { &mut shared[i] } else { &mut own[i] }).used += 1.0;
    }
    Ok(())
}

pub(super) fn leave(gates: &[Gate], own: &mut [Meter], shared: &mut [Meter]) {
    for (i, gate) in gates.iter().enumerate().filter(|(_, gate)| matches!(gate.limit, Limit::InFlight(_))) {
        (if gate.shared { &mut shared[i] } else { &mut own[i] }).used -= 1.0;
    }
}

/// Client-side throttling as in the Google SRE book, chapter 21.
#[derive(Default)]
pub(super) struct Throttle {
    requests: f64,
    accepts: f64,
    at: Time,
}

impl Throttle {
    /// Counts fade with the mean age of the book's window of two minutes.
    const MEMORY: f64 = 60.0 * SECOND as f64;

    /// Counts a request and returns the probability of rejecting it.
    pub fn rejection(&mut self, k: f64, now: Time, in_flight: u32) -> f64 {
        let kept = (-((now - self.at) as f64) / Self::MEMORY).exp();
        let (requests, accepts) = (self.requests * kept, self.accepts * kept);
        *self = Self { requests: requests + 1.0, accepts, at: now };
        (requests - f64::from(in_flight) - k * accepts) / (requests + 1.0)
    }

    pub fn note_accept(&mut self) {
        self.accepts += 1.0;
    }
}

impl Backoff {
    /// The delay before a retry, counted from 1.
    #[inline]
    pub(super) fn delay(&self, retry: u32, previous: Time, random: &mut Random) -> Time {
        if self.base == 0 {
            return 0;
        }
        let (base, cap) = (self.base as f64, self.cap as f64);
        let delay = match self.jitter {
            Jitter::Between(least, most) => {
                let nominal = (base * self.factor.powi(retry.min(1000) as i32 - 1)).min(cap);
                nominal * (least + (most - least) * random.unit())
            }
            Jitter::Decorrelated => (base + (3.0 * base.max(previous as f64) - base) * random.unit()).min(cap),
        };
        (delay as Time).min(NEVER)
    }
}
