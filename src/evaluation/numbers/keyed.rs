//! The rate at which a call creates idempotency keys, for the storage of D46. Only writes need a key.

use super::fact::{Origin, Shown};
use super::facts::{CallView, OperationView};
use super::provenance::Provenance;
use super::resolved::System;
use crate::collect::CollectVec;
use crate::model::brief::Fraction;

/// The keys per second of a call, and the reasons why that may be an overestimate.
pub(super) struct KeyRate {
    /// An upper bound.
    pub rate: f64,
    /// Whether a workload counts at its peak because no average is stated.
    pub at_peak: bool,
    /// Whether reads may be included, because the brief does not state which requests write.
    pub all: bool,
}

/// The share of requests that write.
struct Writes {
    /// Share of the requests of the call.
    of_calls: f64,
    /// Share of the requests of the workloads, where the operations say it.
    of_requests: Option<f64>,
    /// Whether only writes are carried.
    only: bool,
}

/// The share of writes among a call's operations; one whose kind is not stated counts as a write.
fn writes(c: &CallView<'_>, t: &mut Provenance) -> Writes {
    let carried = c.carried();
    if carried.is_empty() {
        return Writes { of_calls: 1.0, of_requests: None, only: false };
    }
    if c.stated().operations().is_some() {
        t.take(c.operations());
    }
    let writing = |o: &&OperationView<'_>| o.writes() || o.stated().kind().is_none();
    for o in carried.iter().filter(|o| o.stated().kind().is_some()) {
        t.take(o.kind());
    }
    let shares: Option<f64> = carried.iter().filter(writing).map(|o| o.stated().share().map(Fraction::get)).sum();
    let all: Option<f64> = carried.iter().map(|o| o.stated().share().map(Fraction::get)).sum();
    if shares.is_some() {
        for o in carried.iter().filter(|o| o.stated().share().is_some()) {
            let share = o.stated().share().map_or(Shown::None, |s| Shown::Share(s.get()));
            t.note(o.at.field("share"), Origin::Stated, share);
        }
    }
    let only = carried.iter().all(|o| writing(&o));
    let of_calls = match (shares, all) {
        _ if only => 1.0,
        (Some(writes), Some(all)) if all > 0.0 => writes / all,
        (Some(writes), _) if writes <= 0.0 => 0.0,
        _ => 1.0,
    };
    Writes { of_calls, of_requests: shares, only }
}

/// Requests that each service gets for one request of each workload, first attempts only; None where calls form a
/// cycle.
pub(super) fn calls_of_one<'a>(w: &'a System<'_>) -> Option<&'a [Vec<f64>]> {
    let found = w.memo.calls_of_one.get_or_init(|| {
        w.graph.loads.as_ref()?;
        let of = |(place, reach): (usize, &super::graph::Reach)| match (reach.entry, w.graph.flow_of(place)) {
            (Some(entry), Some(flow)) => flow.for_one(entry),
            _ => Vec::new(),
        };
        Some(w.graph.reach.iter().enumerate().map(of).collect_vec())
    });
    found.as_deref()
}

/// The keys of a call; None when nothing that is stated reaches it.
pub(super) fn keyed(w: &System<'_>, c: &CallView<'_>, t: &mut Provenance) -> Option<KeyRate> {
    let from = *w.graph.index.get(&c.stated().from().as_ref()?.id)?;
    let (calls, call) = (calls_of_one(w)?, w.stated().call().get_index_of(c.id)?);
    let mut found = KeyRate { rate: 0.0, at_peak: false, all: false };
    let writes = writes(c, t);
    if c.stated().per_request().is_some() {
        t.take(c.per_request());
    }
    let mut reached = false;
    for (place, (x, calls)) in w.workloads().zip(calls).enumerate() {
        let made = w.graph.flow_of(place).map_or(0.0, |flow| flow.calls.made[call]);
        let each = calls.get(from).copied().unwrap_or(0.0) * made;
        if each <= 0.0 {
            continue;
        }
        let average = x.stated().rate_avg().is_some();
        let Some(rate) = t.num(if average { x.rate_avg() } else { x.rate_peak() }) else { continue };
        reached = true;
        found.at_peak |= !average;
        let of_requests = match writes.of_requests {
            Some(share) => share.min(1.0),
            None if x.stated().mix().is_some() => t.num(x.mix_writes())?,
            None => {
                found.all |= !writes.only;
                1.0
            }
        };
        // Bounded both by the calls that write and by the writing requests times their calls.
        found.rate += rate * (each * writes.of_calls).min(of_requests * each.max(1.0));
    }
    reached.then_some(found)
}
