//! Limiters, threads, pools and quotas: the limits that reject or hold back a request before it is processed.

use crate::evaluation::numbers::bisection::highest_that;
use crate::evaluation::numbers::facts::LimiterView;
use crate::evaluation::numbers::prelude::*;
use crate::model::system::gates::Copies;

#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum Unit {
    PerSecond,
    /// Requests in flight; further ones are rejected.
    InFlight,
    /// The same, but further ones wait.
    Pool,
    /// The same, but the instance dies.
    Fatal,
    /// A resource of which the peak uses so much, and whose use grows with the load.
    Measured(f64),
}

/// The statement of the brief that makes a gate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum GateKind {
    Limiter,
    /// Threads, connections or a quota. `rejects` says that requests are stated not to wait for them.
    Resource {
        rejects: bool,
    },
    /// The pool of one call.
    Pool,
    /// The pool of several calls.
    SharedPool,
    Crash,
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct Gate {
    pub kind: GateKind,
    /// The field that states its size.
    pub at: FieldRef,
    pub size: f64,
    pub unit: Unit,
    pub copies: Copies,
    /// The thing that it counts, in the plural.
    pub noun: &'static str,
}

/// The demand on a gate and what it lets through.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Passage {
    /// In the unit of the gate.
    pub need: f64,
    pub supply: f64,
    /// The share that passes. Requests in flight vary, so it can be below 1 although the mean need fits.
    pub share: f64,
    /// The part of the calls and of the copies that the need and the supply are for, if that is the farthest region.
    pub farthest: Option<FarCalls>,
}

/// The attempts of one call, or of several that share a pool.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Traffic {
    pub per_s: f64,
    /// The mean time of one.
    pub attempt_ms: f64,
}

impl Traffic {
    /// The attempts in flight, by Little's law.
    pub fn busy(self) -> f64 {
        if self.per_s > 0.0 { self.per_s * self.attempt_ms / 1000.0 } else { 0.0 }
    }

    pub fn with(self, other: Self) -> Self {
        let per_s = self.per_s + other.per_s;
        Self { per_s, attempt_ms: if per_s > 0.0 { 1000.0 * (self.busy() + other.busy()) / per_s } else { 0.0 } }
    }
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct FarCalls {
    pub share: f64,
    pub ms: f64,
}

impl Gate {
    pub fn of_limiter(l: &LimiterView<'_>) -> Option<Self> {
        let (size, unit) = match (*l.stated().limit())? {
            Or::B(rate) => (rate.get(), Unit::PerSecond),
            // The size of a bucket limits bursts, and an adaptive limit only starts at its stated value.
            Or::A(_) if matches!(l.stated().kind(), Some(LimiterKind::TokenBucket | LimiterKind::AdaptiveGradient)) => {
                return None;
            }
            Or::A(count) => (count as f64, Unit::InFlight),
        };
        let copies = l.copies(&mut Provenance::new()).or_else(|| clients_of(l))?;
        Some(Self { kind: GateKind::Limiter, at: l.at.field("limit"), size, unit, copies, noun: "slots" })
    }

    pub fn of_limit(l: &LimitView<'_>) -> Option<Self> {
        use ResourceLimitKind as K;
        let amount = |value: Or<u64, Rate>| match value {
            Or::A(count) => count as f64,
            Or::B(rate) => rate.get(),
        };
        let (kind, limit) = ((*l.stated().kind())?, (*l.stated().limit())?);
        let measured = l.stated().peak_use().filter(|_| *l.stated().grows_with() == Some(ResourceLimitGrowsWith::Load));
        let unit = match (kind, limit) {
            (K::Partition, _) => return None,
            _ if measured.is_none() && l.daily_quota().is_some() => return None,
            _ if measured.is_some() => Unit::Measured(measured.map(amount)?),
            (_, Or::B(_)) => Unit::PerSecond,
            (K::Threads, _) if l.queues() == Some(true) => Unit::Pool,
            (K::Pool, _) if l.is_of_calls() => Unit::Pool,
            // The pool of a service with several callees belongs to an unknown one of them.
            (K::Pool, _) if l.system().calls_from(l.stated().service().as_ref()?).next().is_some() => return None,
            _ => Unit::InFlight,
        };
        let noun = match kind {
            K::Threads => "threads",
            K::Connections | K::Pool => "connections",
            K::Descriptors => "descriptors",
            K::Quota | K::Partition => "slots",
        };
        let rejects = *l.stated().waits() == Some(false);
        Some(Self {
            kind: if l.sharers().is_empty() { GateKind::Resource { rejects } } else { GateKind::SharedPool },
            at: l.at.field("limit"),
            size: amount(limit),
            unit,
            copies: l.copies(&mut Provenance::new())?,
            noun,
        })
    }

    pub fn of_pool(c: &CallView<'_>) -> Option<Self> {
        let (size, copies) = ((*c.stated().max_concurrency())? as f64, Copies::of_callers(c, &mut Provenance::new())?);
        Some(Self {
            kind: GateKind::Pool,
            at: c.at.field("max_concurrency"),
            size,
            unit: Unit::Pool,
            copies,
            noun: "connections",
        })
    }

    pub fn of_crashes(s: &ServiceView<'_>) -> Option<Self> {
        let (size, copies) = ((*s.stated().crashes_at())? as f64, Copies::each_of(s, &mut Provenance::new()));
        Some(Self {
            kind: GateKind::Crash,
            at: s.at.field("crashes_at"),
            size,
            unit: Unit::Fatal,
            copies,
            noun: "waiting requests",
        })
    }

    /// The requests in flight that it allows in all, if it counts those and survives more.
    pub fn slots(&self) -> Option<f64> {
        matches!(self.unit, Unit::InFlight | Unit::Pool).then_some(self.size * self.copies.most)
    }

    /// Whether it holds back requests above a rate deliberately.
    pub fn is_rate_limiter(&self) -> bool {
        self.unit == Unit::PerSecond && self.kind == GateKind::Limiter
    }

    /// Whether the brief leaves open that a request waits for a free slot, and is not rejected.
    pub fn may_queue(&self) -> bool {
        self.unit == Unit::InFlight && self.kind == GateKind::Resource { rejects: false }
    }

    /// Whether its use was measured at the peak, on whatever instances ran then.
    pub fn is_measured(&self) -> bool {
        matches!(self.unit, Unit::Measured(_))
    }

    pub fn counts_time(&self) -> bool {
        matches!(self.unit, Unit::InFlight | Unit::Pool | Unit::Fatal)
    }

    /// `left` is the share of the instances that are left, and `growth` the rate as a multiple of that at the peak.
    pub fn pass(&self, per_s: f64, ms: f64, left: f64, growth: f64) -> Passage {
        let copies = if self.copies.most > 1.0 { self.copies.most * left } else { 1.0 };
        let (need, supply) = match self.unit {
            Unit::PerSecond => (per_s, self.size * copies),
            Unit::Measured(peak) => (peak * growth * self.copies.most.min(1e12), self.size * copies.min(1e12)),
            _ if per_s <= 0.0 => (0.0, self.size * copies),
            _ => (per_s * ms / 1000.0, self.size * copies),
        };
        let share = match self.unit {
            _ if supply.is_infinite() => 1.0,
            Unit::InFlight => 1.0 - blocked(self.size, need / copies),
            _ if need <= supply => 1.0,
            Unit::Fatal => 0.0,
            _ => supply / need,
        };
        Passage { need, supply, share, farthest: None }
    }

    /// The same for the gate of a call. Instances do not share their pools, so those of the farthest region fill first.
    pub fn pass_calls(&self, per_s: f64, mean_ms: f64, left: f64, far: Option<FarCalls>) -> Passage {
        let is_of_instance = self.unit == Unit::Pool && self.copies.most > 1.0 && self.copies.most.is_finite();
        let Some(far) = far.filter(|_| is_of_instance) else { return self.pass(per_s, mean_ms, left, 1.0) };
        let near_ms = (mean_ms - far.share * far.ms) / (1.0 - far.share);
        let [own, near] = [far.ms, near_ms].map(|ms| self.pass(per_s, ms, left, 1.0));
        Passage {
            need: far.share * own.need,
            supply: far.share * own.supply,
            share: far.share * own.share + (1.0 - far.share) * near.share,
            farthest: Some(far),
        }
    }

    /// The field that decides whether it has enough copies.
    pub fn doubt(&self, passage: &Passage) -> Option<FieldRef> {
        self.copies.open.filter(|_| !self.is_measured() && passage.need > self.size * self.copies.least)
    }
}

/// The counters of a limiter for each client, where all clients are instances of the brief.
fn clients_of(l: &LimiterView<'_>) -> Option<Copies> {
    let (w, stated) = (l.system(), l.stated());
    let is_per_client = *stated.scope() == Some(LimitScope::Client) && *stated.kind() != Some(LimiterKind::None);
    let on = stated.on().as_ref().filter(|_| is_per_client)?;
    let is_entry = w.workloads().any(|x| x.stated().entry_service().as_ref().is_some_and(|entry| entry.id == on.id));
    let mut all = 0.0;
    for call in w.calls_to(on).filter(|_| !is_entry) {
        // Only `clients` says that the callers are the clients, and not the users behind them.
        all += (*call.stated().clients())? as f64;
    }
    (all > 0.0).then_some(Copies { least: all, most: all, open: None })
}

/// The fewest slots that hold a mean number of requests in flight, and reject few enough of them by chance.
pub(crate) fn slots_for(busy: f64) -> f64 {
    let least = (busy - 1e-9).ceil().max(1.0);
    (0..100).map(|more| least + f64::from(more)).find(|slots| blocked(*slots, busy) < super::BY_CHANCE).unwrap_or(least)
}

/// The reverse: the highest mean number of requests in flight that some slots hold.
pub(crate) fn busy_for(slots: f64) -> f64 {
    highest_that(slots, |busy| blocked(slots, busy) < super::BY_CHANCE)
}

/// The number of requests in flight that random arrivals with such a mean practically never exceed.
fn most_in_flight(mean: f64) -> f64 {
    mean + 6.0 * mean.sqrt() + 3.0
}

/// The share of random arrivals that find all slots taken (Erlang B).
fn blocked(slots: f64, need: f64) -> f64 {
    /// With more slots, chance costs less than 3%.
    const MANY: f64 = 1000.0;
    if need <= 0.0 || most_in_flight(need) < slots {
        0.0
    } else if slots > MANY || need.is_infinite() {
        (1.0 - slots / need).max(0.0)
    } else {
        (1..=slots as u32).fold(1.0, |before, n| need * before / (f64::from(n) + need * before))
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn blocking_agrees_with_the_tables_of_erlang_b() {
        // The offered loads that ITU-T's table gives for a blocking of 1% and of 5%.
        for (slots, need, share) in [(10.0, 4.461, 0.01), (30.0, 20.34, 0.01), (16.0, 11.54, 0.05)] {
            assert!((super::blocked(slots, need) - share).abs() < 2e-4, "{slots} slots");
        }
    }
}
