//! The maximum duration of a call, and the time that the deadlines and timeouts above leave for it.

use super::Origin;
use super::facts::CallView;
use super::graph::made_for;
use super::provenance::Provenance;
use super::resolved::System;
use crate::collect::CollectVec;
use crate::formulas::Result;
use crate::formulas::backoff::{Backoff, CallTime, Growth, Jitter, call_time};
use crate::formulas::deadline::child_ms;
use crate::model::brief::units::{Quantity, show_ms};
use crate::model::brief::{self, BackoffKind, Call, DeadlineSource, Or};
use crate::order::Order;
use crate::text::{Phrase, phrase};

/// The deadline or timeout that first ends the wait for a service.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Waiter {
    /// A workload, by its place in the file.
    Workload(usize),
    /// The timeout of one attempt of a call.
    Timeout(usize),
    /// The fixed deadline of a call.
    Deadline(usize),
}

impl Waiter {
    fn origin(self, w: &System<'_>) -> Option<Origin> {
        Some(match self {
            Self::Workload(i) => w.workload(w.brief.workload.get_index(i)?.0)?.deadline().origin,
            Self::Timeout(i) => w.call_at(i)?.timeout().origin,
            Self::Deadline(i) => w.call_at(i)?.deadline_value().origin,
        })
    }
}

/// The waits above all services.
#[derive(Debug)]
pub(crate) struct Waiting {
    /// With defaults, such as a latency objective in place of a deadline.
    all: Waits,
    /// Without them; `None` if there are no defaults.
    stated: Option<Waits>,
}

/// The shortest wait above each service, ms, and its source.
#[derive(Debug)]
struct Waits {
    /// One list over the services, or one for each workload if some call is restricted to workloads or inherits its deadline.
    by_workload: Vec<Vec<Option<(f64, Waiter)>>>,
}

impl Waits {
    fn new(w: &System<'_>, limits: &[(f64, usize, Waiter)]) -> Self {
        let inherits = |c: &Call| c.deadline.as_ref().is_some_and(|own| own.source == Some(DeadlineSource::Inherit));
        let differs = |c: &Call| c.workloads.is_some() || inherits(c);
        let by_workload = if w.brief.workload.len() > 1 && w.brief.call.values().any(differs) {
            let each = w.brief.workload.keys().enumerate();
            each.map(|(i, id)| shortest_waits(w, limits, |call| made_for(call, id), Some(i))).collect_vec()
        } else {
            vec![shortest_waits(w, limits, |_| true, None)]
        };
        Self { by_workload }
    }

    /// The shortest wait above the caller, among the workloads that make the call.
    fn above(&self, w: &System<'_>, c: &CallView<'_>) -> Option<(f64, Waiter)> {
        let caller = *w.graph.index.get(&c.raw.from.as_ref()?.id)?;
        if let [all] = self.by_workload.as_slice() {
            return all[caller];
        }
        let meant = w.brief.workload.keys().zip(&self.by_workload).filter(|(id, _)| made_for(c.raw, id));
        meant.filter_map(|(_, waits)| waits[caller]).min_by(|a, b| a.0.total_cmp(&b.0))
    }

    /// The same for the most patient of these workloads; `None` if one of them never gives up.
    fn longest_above(&self, w: &System<'_>, c: &CallView<'_>) -> Option<(f64, Waiter)> {
        let (caller, mut longest) = (&c.raw.from.as_ref()?.id, self.above(w, c)?);
        for (place, (id, waits)) in w.brief.workload.keys().zip(&self.by_workload).enumerate() {
            if made_for(c.raw, id) && w.graph.reaches(place, caller) {
                let own = waits[*w.graph.index.get(caller)?]?;
                if own.0 > longest.0 {
                    longest = own;
                }
            }
        }
        Some(longest)
    }
}

fn waiting<'a>(w: &'a System<'_>) -> &'a Waiting {
    w.memo.waiting.get_or_init(|| {
        let all = limits(w);
        let stated = all.iter().copied().filter(|(.., who)| who.origin(w).is_some_and(Origin::stated)).collect_vec();
        Waiting { all: Waits::new(w, &all), stated: (stated.len() < all.len()).then(|| Waits::new(w, &stated)) }
    })
}

/// The limit on the time of a call: its deadline, or a wait above it.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Limit {
    Own,
    Above(f64, Waiter),
}

impl Limit {
    pub fn describe(self, w: &System<'_>) -> Phrase {
        let Self::Above(ms, who) = self else { return "its own deadline".into() };
        let ms = show_ms(ms);
        let call = |i: usize| {
            w.brief
                .call
                .get_index(i)
                .map_or_else(|| "a call".into(), |(id, _)| Phrase::of(crate::text::NamedIn("call", id)))
        };
        match who {
            Waiter::Workload(i) => {
                let (workload, stated) = w.brief.workload.get_index(i).unzip();
                let limit = if stated.is_some_and(|x| x.deadline.is_none()) { "latency objective" } else { "deadline" };
                phrase!("workload {} has a {limit} of {ms}", workload.map(Phrase::of).unwrap_or_default())
            }
            Waiter::Timeout(i) => phrase!("an attempt of {} times out after {ms}", call(i)),
            Waiter::Deadline(i) => phrase!("{} has a deadline of {ms}", call(i)),
        }
    }
}

/// All waits for an answer of a service, ms, the shortest first.
fn limits(w: &System<'_>) -> Vec<(f64, usize, Waiter)> {
    let g = &w.graph;
    let mut limits: Vec<(f64, usize, Waiter)> = Vec::new();
    for (i, x) in w.workloads().enumerate() {
        if let (Some(entry), Some(deadline)) = (g.reach[i].entry, x.deadline().value) {
            limits.push((deadline.get(), entry, Waiter::Workload(i)));
        }
    }
    for (i, c) in w.calls().enumerate() {
        let Some((_, to)) = g.ends[i] else { continue };
        if c.raw.r#async == Some(true) {
            continue;
        }
        if let Some(Or::A(timeout)) = c.timeout().value {
            limits.push((timeout.get(), to, Waiter::Timeout(i)));
        }
        if let Some(deadline) = fixed(&c) {
            limits.push((deadline, to, Waiter::Deadline(i)));
        }
    }
    limits.order_by(|a, b| a.0.total_cmp(&b.0));
    limits
}

/// For each service, the shortest wait above it over some calls; with a workload, without the deadlines of the others.
fn shortest_waits(
    w: &System<'_>,
    limits: &[(f64, usize, Waiter)],
    made: impl Fn(&Call) -> bool,
    workload: Option<usize>,
) -> Vec<Option<(f64, Waiter)>> {
    let g = &w.graph;
    let counts = |who: Waiter| match who {
        Waiter::Workload(i) => workload.is_none_or(|only| only == i),
        Waiter::Timeout(i) | Waiter::Deadline(i) => w.brief.call.get_index(i).is_some_and(|(_, call)| made(call)),
    };
    let awaited =
        |call: usize, _| w.used().call.get_index(call).is_some_and(|(_, c)| c.r#async != Some(true) && made(c));
    let (mut shortest, mut visited) = (vec![None; g.services.len()], vec![false; g.services.len()]);
    // The limits are sorted, so the first that reaches a service is its shortest.
    for (ms, at, who) in limits.iter().copied().filter(|(.., who)| counts(*who)) {
        for visit in g.newly_reachable(at, &mut visited, awaited) {
            shortest[visit.service] = Some((ms, who));
        }
    }
    shortest
}

fn fixed(c: &CallView<'_>) -> Option<f64> {
    let deadline = c.raw.deadline.as_ref()?;
    if deadline.source == Some(DeadlineSource::Fixed) { deadline.value.map(Quantity::get) } else { None }
}

/// Time left for a call, ms: the wait above its caller less the reserve, or its own deadline.
pub(crate) fn left_for(w: &System<'_>, c: &CallView<'_>, t: &mut Provenance) -> Option<(f64, Limit)> {
    left_below(w, c, waiting(w).all.above(w, c), t)
}

/// The most time that a call inherits: each request brings the deadline of its own workload.
pub(crate) fn most_left_for(w: &System<'_>, c: &CallView<'_>, t: &mut Provenance) -> Option<(f64, Limit)> {
    left_below(w, c, waiting(w).all.longest_above(w, c), t)
}

/// As `left_for`, but a stated limit outranks a shorter default. No caller gives up at its latency objective.
pub(crate) fn hard_limit(w: &System<'_>, c: &CallView<'_>, t: &mut Provenance) -> Option<(f64, Limit)> {
    let Waiting { all, stated } = waiting(w);
    let above = stated.as_ref().and_then(|stated| stated.above(w, c));
    let has_own = fixed(c).is_some() && c.deadline_value().origin == Origin::Stated;
    left_below(w, c, if above.is_some() || has_own && stated.is_some() { above } else { all.above(w, c) }, t)
}

fn left_below(
    w: &System<'_>,
    c: &CallView<'_>,
    above: Option<(f64, Waiter)>,
    t: &mut Provenance,
) -> Option<(f64, Limit)> {
    let above = above.filter(|_| c.raw.r#async != Some(true));
    let own = fixed(c);
    if let (Some(own), true) = (own, above.is_none_or(|(ms, _)| own.is_some_and(|own| own <= ms))) {
        t.take(c.deadline_source());
        t.take(c.deadline_value());
        return Some((own, Limit::Own));
    }
    let (ms, who) = above?;
    match who {
        Waiter::Workload(i) => {
            let (id, _) = w.brief.workload.get_index(i)?;
            t.take(w.workload(id)?.deadline());
        }
        Waiter::Timeout(i) => {
            t.take(w.call_at(i)?.timeout());
        }
        Waiter::Deadline(i) => {
            t.take(w.call_at(i)?.deadline_value());
        }
    }
    let reserve = match c.raw.deadline.as_ref().and_then(|d| d.reserve) {
        Some(_) => t.num(c.deadline_reserve())?,
        None => 0.0,
    };
    let rest = child_ms(ms, 0.0, reserve).ok()?.unwrap_or(0.0);
    Some((rest, Limit::Above(ms, who)))
}

/// Whether all attempts of a call have to fit the time that is left for it, with each of these values stated.
pub(crate) fn must_fit(w: &System<'_>, c: &CallView<'_>) -> bool {
    let mut limit = Provenance::new();
    let deadline = c.raw.deadline.as_ref();
    let stops = deadline.is_some_and(|d| d.source == Some(brief::DeadlineSource::Inherit) && d.min_remaining.is_some());
    let until_deadline =
        c.client().is_some_and(|p| p.defaults.attempts.is_none()) && c.attempts().origin != Origin::Stated;
    let stated = c.timeout().stated() && c.attempts().stated();
    stated && !stops && !until_deadline && hard_limit(w, c, &mut limit).is_some() && !limit.any_assumed()
}

/// The backoff between the attempts of a call.
pub(crate) fn backoff_of(c: &CallView<'_>, t: &mut Provenance) -> Option<Backoff> {
    let growth = match t.take(c.backoff_kind())? {
        BackoffKind::None => return Some(Backoff::NONE),
        BackoffKind::Fixed => Growth::Fixed,
        BackoffKind::Exponential => Growth::Exponential,
    };
    let base_ms = t.num(c.backoff_base())?;
    let jitter = match t.take(c.backoff_jitter())? {
        brief::Jitter::None => Jitter::None,
        brief::Jitter::Equal => Jitter::Equal,
        brief::Jitter::Full => Jitter::Full,
        brief::Jitter::Decorrelated => Jitter::Decorrelated,
        brief::Jitter::Pm20 => Jitter::PlusMinus(20),
    };
    if growth == Growth::Fixed && jitter != Jitter::Decorrelated {
        return Some(Backoff { growth, base_ms, factor: 1.0, cap_ms: base_ms.max(0.0), jitter });
    }
    let factor = if growth == Growth::Exponential { t.take(c.backoff_factor())? } else { 1.0 };
    Some(Backoff { growth, base_ms, factor, cap_ms: t.num(c.backoff_cap())?, jitter })
}

/// The values that decide how long a call takes.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Wait {
    /// Attempts one after the other.
    pub attempts: u32,
    /// Timeout of one attempt, ms; None without one.
    pub timeout: Option<f64>,
    pub backoff: Backoff,
    /// The deadline of the call with all its attempts, ms.
    pub deadline: Option<f64>,
}

impl Wait {
    /// The time of all attempts with their delays; None without a timeout.
    pub fn attempts_ms(&self) -> Option<Result<CallTime>> {
        Some(call_time(self.attempts, self.timeout?, &self.backoff))
    }

    /// The longest time that the call takes, ms; None where nothing ends it.
    pub fn worst_ms(&self) -> Option<Result<f64>> {
        match (self.attempts_ms(), self.deadline) {
            (Some(time), deadline) => Some(time.map(|x| x.worst_ms.min(deadline.unwrap_or(f64::MAX)))),
            (None, deadline) => deadline.map(Ok),
        }
    }
}

/// How long a call may take, with its inputs noted.
pub(crate) fn wait_of(c: &CallView<'_>, t: &mut Provenance) -> Option<Wait> {
    let timeout = match t.take(c.timeout())? {
        Or::A(span) => Some(span.get()),
        Or::B(_) => None,
    };
    let attempts = c.take_attempts(t);
    let backoff = if attempts > 1 { backoff_of(c, t)? } else { Backoff::NONE };
    let deadline = fixed(c);
    if deadline.is_some() {
        t.take(c.deadline_value());
    }
    Some(Wait { attempts, timeout, backoff, deadline })
}

/// How long each call may take, with the inputs, by its place in the file.
pub(crate) fn waits<'a>(w: &'a System<'_>) -> &'a [Option<(Wait, Provenance)>] {
    w.memo.waits.get_or_init(|| {
        let one = |c: CallView<'_>| {
            let mut t = w.trace();
            wait_of(&c, &mut t).map(|wait| (wait, t))
        };
        w.calls().map(one).collect_vec()
    })
}
