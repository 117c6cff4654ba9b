//! The values that a simulation needs and people rarely know, each with its plausible range.

use dsbench_simulation::model::{Dependency, Failure, NEVER};

use super::Design;
use crate::collect::CollectVec;
use crate::model::system::{FieldRef, System};

/// The peak utilisation of a part without a capacity is taken to be at most this.
const HIGHEST_UTILISATION: f64 = 0.8;
/// Timeouts are set above the 99th percentile, which for exponential times is about five times the mean.
const TIMEOUT_OVER_MEAN: f64 = 5.0;
/// The longest plausible service time with a timeout, and without any, ms.
const LONGEST_MS: (f64, f64) = (1000.0, 100.0);

/// The capacity and the mean service time of a part, as far as they are known.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Size {
    pub per_s: Option<f64>,
    pub ms: Option<f64>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::evaluation::simulation) enum UnstatedKind {
    /// From no limit to a utilisation of 80%.
    Capacity,
    /// From one request at a time in each replica to a fifth of the timeout.
    ServiceTime,
    /// Whether a timeout is retried.
    RetryOn,
    /// Whether a probe waits behind the requests.
    ProbeTimeout,
    /// From one attempt to the usual number, also after timeouts.
    Attempts,
    /// From the usual hit ratio to an empty cache.
    HitRatio,
}

impl UnstatedKind {
    /// The settings, as opposed to what has to be measured.
    pub const CHOICES: [Self; 3] = [Self::RetryOn, Self::Attempts, Self::ProbeTimeout];

    pub fn is_of_retries(self) -> bool {
        matches!(self, Self::RetryOn | Self::Attempts)
    }

    /// Whether it says how large a part is, and not how it behaves.
    pub fn is_size(self) -> bool {
        matches!(self, Self::Capacity | Self::ServiceTime)
    }
}

/// A field that is not stated, with the station that it affects and the value in use.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(in crate::evaluation::simulation) struct Unstated {
    pub at: FieldRef,
    pub kind: UnstatedKind,
    pub station: usize,
    /// Requests per second, ms, or a share.
    pub value: Option<f64>,
}

/// For each [`UnstatedKind`], a place in its range: 0 is the most favourable end and 1 the other.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(in crate::evaluation::simulation) struct Assumed([f64; 6]);

impl Assumed {
    pub const MILD: Self = Self([0.0; 6]);
    /// The values that the tables take too.
    pub const COMPLETED: Self = Self::MILD.with(UnstatedKind::RetryOn, 1.0).with(UnstatedKind::HitRatio, 1.0);

    pub const fn with(mut self, kind: UnstatedKind, place: f64) -> Self {
        self.0[kind as usize] = place;
        self
    }

    pub fn of(self, kind: UnstatedKind) -> f64 {
        self.0[kind as usize]
    }
}

impl Design {
    /// The size of each station, with plausible values in the place of missing ones, and the fields that are missing.
    pub(super) fn plausible_sizes(&self, w: &System<'_>, assumed: Assumed) -> (Vec<Option<Size>>, Vec<Unstated>) {
        let (mut sizes, mut unstated): (Vec<_>, _) =
            (self.stations.iter().map(|part| part.size).collect_vec(), Vec::new());
        let depth = self.flow.depth.max(1) as f64;
        for station in self.reached() {
            let (part, Some(size)) = (&self.stations[station], &mut sizes[station]) else { continue };
            let mut note =
                |field, kind, value| unstated.push(Unstated { at: part.at().field(field), kind, station, value });
            if size.per_s.is_none() {
                let utilisation = assumed.of(UnstatedKind::Capacity) * HIGHEST_UTILISATION;
                size.per_s = Some(self.flow.admitted[station] / utilisation).filter(|x| x.is_finite() && *x > 0.0);
                note(if part.is_broker { "rate_out" } else { "capacity" }, UnstatedKind::Capacity, size.per_s);
            }
            let (Some(per_s), None, false) = (size.per_s, size.ms, part.is_broker) else { continue };
            let s = part.service.and_then(|id| w.node(&id));
            let longest = match self.flow.patience[station] {
                NEVER => LONGEST_MS.1,
                patience => (patience as f64 / 1e6 / TIMEOUT_OVER_MEAN / depth).min(LONGEST_MS.0),
            };
            // A latency includes the calls of a service.
            let longest =
                s.as_ref().and_then(|s| s.latency_p50().value).map_or(longest, |ms| longest.min(ms.get() / 2.0));
            let replicas = s.and_then(|s| s.active_instances()).unwrap_or(1) as f64;
            let (longest, shortest) = (longest.max(1e-3), (replicas * 1000.0 / per_s).min(longest).max(1e-6));
            size.ms = Some(shortest * (longest / shortest).powf(assumed.of(UnstatedKind::ServiceTime)));
            note("service_time", UnstatedKind::ServiceTime, size.ms);
        }
        (sizes, unstated)
    }

    /// Notes the calls that do not say whether they retry, or after which failures.
    pub(super) fn assume_retries(&mut self, w: &System<'_>, assumed: Assumed) {
        for (i, id) in self.calls.iter().enumerate() {
            let call = &mut self.model.calls[i];
            let Some(c) = w.call(id).filter(|_| self.flow.lookups[i] > 0.0 && call.dependency != Dependency::Message)
            else {
                continue;
            };
            let retry = c.retry();
            let (at, kind) = if c.attempts_made() < retry.attempts {
                (c.attempts().at, UnstatedKind::Attempts)
            } else if c.retries_timeouts() && !call.retry_on.contains(&Failure::Timeout) {
                (c.retry_on().at, UnstatedKind::RetryOn)
            } else {
                continue;
            };
            if assumed.of(kind) > 0.0 {
                call.attempts = retry.attempts.saturating_mul(retry.behind);
                call.retry_on.push(Failure::Timeout);
            }
            self.unstated.push(Unstated { at, kind, station: call.to, value: None });
        }
    }
}
