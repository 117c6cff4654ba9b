//! Limiters and pools as the rate that all instances together let through.

use super::fact::FieldRef;
use super::facts::{CallView, LimiterView, ServiceView};
use super::held::Held;
use super::provenance::Provenance;
use crate::model::brief::{LimitScope, LimiterKind, Or};

/// The number of independent counters of a limit.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Copies {
    pub least: f64,
    /// Infinite where the number of instances is not stated.
    pub most: f64,
    /// The field that decides between the two.
    pub open: Option<FieldRef>,
}

impl Copies {
    pub const ONE: Self = Self { least: 1.0, most: 1.0, open: None };

    /// One for each instance that a service can have.
    pub fn each_of(s: &ServiceView<'_>, t: &mut Provenance) -> Self {
        if s.has_one_active() {
            return Self::ONE;
        }
        let known = s.max_replicas();
        if known.value.is_none() {
            return Self { least: 1.0, most: f64::INFINITY, open: Some(s.at.field("replicas")) };
        }
        let n = t.take(known).unwrap_or(1) as f64;
        Self { least: n, most: n, open: None }
    }

    /// Between one and one for each stated instance, because the scope is not stated.
    pub fn either(s: &ServiceView<'_>, scope: FieldRef, t: &mut Provenance) -> Self {
        match s.max_replicas().value {
            Some(2..) if !s.is_external() && !s.has_one_active() => {
                Self { least: 1.0, open: Some(scope), ..Self::each_of(s, t) }
            }
            _ => Self::ONE,
        }
    }

    /// One for each instance that makes a call.
    pub fn of_callers(c: &CallView<'_>, t: &mut Provenance) -> Option<Self> {
        let caller = c.caller()?;
        if caller.max_replicas().value.is_none() && c.raw.clients.is_some() {
            let n = t.take(c.clients())? as f64;
            return Some(Self { least: n, most: n, open: None });
        }
        Some(Self::each_of(&caller, t))
    }
}

/// A limit on the rate or on the requests in flight.
#[derive(Debug, Clone)]
pub(crate) struct Gate {
    /// The field that states it.
    pub at: FieldRef,
    /// As stated: requests per second, or requests in flight.
    pub limit: f64,
    /// For a limit on requests in flight: the time that each takes, ms.
    pub held_ms: Option<f64>,
    pub copies: Copies,
    pub trace: Provenance,
}

impl Gate {
    fn concurrent(at: FieldRef, limit: u64, held: &Held, copies: Copies, mut trace: Provenance) -> Self {
        trace.extend(&held.trace);
        Self { at, limit: limit as f64, held_ms: Some(held.ms), copies, trace }
    }

    /// Requests per second that one copy lets through, by Little's law.
    pub fn each_per_s(&self) -> f64 {
        self.held_ms.map_or(self.limit, |ms| self.limit * 1000.0 / ms)
    }
}

impl CallView<'_> {
    /// Its stated `max_concurrency`; None without the latency of the callee.
    pub(crate) fn pool(&self) -> Option<Gate> {
        self.pool_held(&self.held()?)
    }

    /// The same for calls that take a given time.
    pub(crate) fn pool_held(&self, held: &Held) -> Option<Gate> {
        self.raw.max_concurrency?;
        let mut t = Provenance::new();
        let (limit, copies) = (t.take(self.max_concurrency())?, Copies::of_callers(self, &mut t)?);
        Some(Gate::concurrent(self.at.field("max_concurrency"), limit, held, copies, t))
    }

    /// Its limiters and its pool.
    pub(crate) fn gates(&self) -> impl Iterator<Item = Gate> {
        self.limiters().filter_map(|l| l.gate()).chain(self.pool())
    }
}

impl LimiterView<'_> {
    /// How many counters it has; None if it is off or counts for each client.
    pub(crate) fn copies(&self, t: &mut Provenance) -> Option<Copies> {
        let on = self.raw.on.as_ref().filter(|_| self.raw.kind != Some(LimiterKind::None))?;
        if self.raw.scope.is_some() {
            t.take(self.scope());
        }
        match (self.raw.scope, self.system().service(on)) {
            (Some(LimitScope::Client), _) => None,
            (Some(LimitScope::Fleet), _) => Some(Copies::ONE),
            // A counter that callers share has to be built, so it is absent unless stated.
            (_, None) => Copies::of_callers(&self.system().call(on)?, t),
            (Some(LimitScope::Instance), Some(s)) => Some(Copies::each_of(&s, t)),
            (None, Some(s)) => Some(Copies::either(&s, self.at.field("scope"), t)),
        }
    }

    /// Its stated limit; None where it cannot be turned into a rate.
    pub(crate) fn gate(&self) -> Option<Gate> {
        let (on, at) = (self.raw.on.as_ref()?, self.at.field("limit"));
        let mut t = Provenance::new();
        let (limit, copies) = (t.take(self.limit())?, self.copies(&mut t)?);
        match limit {
            Or::B(rate) => Some(Gate { at, limit: rate.get(), held_ms: None, copies, trace: t }),
            // The size of a bucket limits bursts, not requests in flight.
            Or::A(_) if self.raw.kind == Some(LimiterKind::TokenBucket) => None,
            Or::A(count) => {
                let held = self.system().service(on).map_or_else(|| self.system().call(on)?.held(), |s| s.held())?;
                Some(Gate::concurrent(at, count, &held, copies, t))
            }
        }
    }
}
