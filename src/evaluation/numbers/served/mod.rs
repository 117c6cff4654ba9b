//! Follows the requests through a [`World`]: the system with some parts gone, slow, cut off or more loaded.
//!
//! The promises on the peak, on tolerated failures and on availability, the map and the table of failures all read
//! [`served`]. It calculates a steady state from stated values, and never simulates. An input that is not stated gets its
//! most favourable value, and is reported as a doubt where another value could decide.

mod causes;
mod fields;
mod gate;
mod interruption;
mod limit;
mod model;
mod path_times;
mod policy;
mod reply;
mod scaling;
mod source;
mod state;
mod stores;
pub(crate) mod tolerance;
mod walk;
mod world;
mod writes;

pub(crate) use causes::{Culprit, Lacking};
pub(crate) use fields::unread;
pub(crate) use gate::{Gate, GateKind, Traffic, Unit, busy_for, slots_for};
pub(crate) use interruption::{misdirected, misdirected_below, rediscovery, steering_ms, unnoticed_ms};
pub(crate) use limit::{Cause, Harm, Limit, load_inputs};
pub(crate) use model::Model;
pub(crate) use state::{State, Stop, Struck, instance_inputs, least_left, losses, still_reads};
pub(crate) use stores::{
    Division, LimitedUnit, LostReplicas, MODEST_RATE, NodeShare, division, hot_share, item_ceiling, peak_writes,
    shards_of_a_node, spread_reads, workloads_of,
};
pub(crate) use walk::Demand;
pub(crate) use world::{Scope, Slowdown, World, lost_together};

use super::prelude::*;

/// The share of requests that may fail by chance, in a queue or at a full pool, before users are said to notice.
pub(crate) const BY_CHANCE: f64 = 0.04;

/// From this utilisation on, a queue has no usual length.
pub(crate) const SATURATED: f64 = 0.99;

/// The result for the requests of one workload.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Requests {
    pub workload: FieldRef,
    /// The share with a good response, if overloaded services fail whatever they cannot process at once.
    pub good: f64,
    /// The same if their queues grow until every request times out.
    pub least_good: f64,
    /// The share that waits for a slow part, and for how long, ms.
    pub stalled: (f64, f64),
    /// The part of that time in which they wait, ms.
    pub stall_ms: f64,
    /// The share of those for which that part responds well in the end.
    pub stalled_good: f64,
}

/// Messages that arrive faster than they are processed.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Backlog {
    pub queue: FieldRef,
    pub consumer: FieldRef,
    /// The share of the messages that is left over, and their rate.
    pub share: f64,
    pub per_s: f64,
    /// Whether the consumer runs and fails, so that deliveries are used up.
    pub is_redelivered: bool,
}

impl Backlog {
    /// The time until its oldest message expires or is deleted, or the queue is full, with the field that sets it.
    pub fn lasts(&self, q: &QueueView<'_>, t: &mut Provenance) -> Option<(FieldRef, f64)> {
        // The oldest message of a slow consumer ages more slowly than the clock, but one that keeps failing does not.
        let ageing = if self.is_redelivered { 1.0 } else { self.share };
        let kept = q.retention().and_then(|known| Some((known.at, t.num(known)? / ageing)));
        let waiting = q.stated().backlog().unwrap_or(0) as f64;
        let full = q.time_to_fill(t).map(|(ms, usual)| {
            (q.at.field("bound"), (ms * usual - 1000.0 * waiting).max(0.0) / self.per_s.max(usual * self.share))
        });
        let is_deleted = self.is_redelivered && *q.stated().dlq() == Some(false);
        let tried = is_deleted.then(|| q.redelivery_ms(t)).flatten().map(|ms| (q.at.field("dlq"), ms));
        kept.into_iter().chain(full).chain(tried).min_by(|a, b| a.1.total_cmp(&b.1))
    }
}

/// A call whose attempts fail, whatever its retries.
#[derive(Debug, Clone, Copy)]
pub(crate) struct FailingCall {
    /// Its place in the edges of the network.
    pub edge: usize,
    /// Whether the caller gives up without a response, and so does not know the result.
    pub times_out: bool,
    /// The time after which its breaker ends the waiting, if that is too late to count, ms.
    pub opens_after: Option<f64>,
}

#[derive(Debug, Default)]
pub(crate) struct Served {
    pub state: State,
    /// Those of each workload that has an entry.
    pub requests: Vec<Requests>,
    /// Whatever keeps requests from being served.
    pub limits: Vec<Limit>,
    pub backlogs: Vec<Backlog>,
    pub failing_calls: Vec<FailingCall>,
    /// Fields that are not stated and can bring another limit, each with its part.
    pub doubts: Vec<(usize, FieldRef)>,
    /// For each part: the requests per second that it admits, its utilisation if known, and the share of good responses.
    pub admitted: Vec<f64>,
    pub utilisation: Vec<Option<f64>>,
    pub good: Vec<f64>,
}

impl Served {
    /// The limits that fail requests of users. One that acts by chance counts only if the losses add up to [`BY_CHANCE`].
    pub fn deciding(&self) -> Vec<&Limit> {
        let needed = || self.limits.iter().filter(|limit| limit.is_needed);
        let certain: Vec<&Limit> = needed().filter(|limit| !limit.is_chance).collect_vec();
        if !certain.is_empty() || self.requests.iter().all(|own| own.least_good >= 1.0 - BY_CHANCE) {
            return certain;
        }
        needed()
            .filter(|limit| limit.lost * limit.calls >= BY_CHANCE / 4.0)
            .max_by(|a, b| a.lost.total_cmp(&b.lost))
            .into_iter()
            .collect_vec()
    }

    pub fn of(&self, workload: &FieldRef) -> Option<&Requests> {
        self.requests.iter().find(|own| own.workload == *workload)
    }
}

/// The requests that are served in a world.
pub(crate) fn served(w: &System<'_>, world: &World) -> Served {
    walk::walk(Model::of(w), State::new(w, world), world.load, Some(healthy(w)))
}

/// The parts that are left in a world, before any request is followed.
pub(crate) fn state(w: &System<'_>, world: &World) -> State {
    State::new(w, world)
}

/// The requests that are served at the peak, without a failure.
pub(crate) fn healthy<'a>(w: &'a System<'_>) -> &'a Served {
    w.memo.healthy.get_or_init(|| walk::walk(Model::of(w), State::new(w, &World::default()), 1.0, None))
}

/// The load that each part gets in a world if no part is too small, without retries.
pub(crate) fn demand(w: &System<'_>, world: &World) -> Demand {
    walk::demand(Model::of(w), State::new(w, world), walk::Rates::Peak(world.load))
}

/// The same at the stated mean rates, without a failure.
pub(crate) fn mean_demand(w: &System<'_>) -> Demand {
    walk::demand(Model::of(w), State::new(w, &World::default()), walk::Rates::Mean)
}

/// The same while one workload has a multiple of its peak.
pub(crate) fn burst_demand(w: &System<'_>, world: &World, workload: FieldRef, ratio: f64) -> Demand {
    walk::demand(Model::of(w), State::new(w, world), walk::Rates::Burst(workload, ratio))
}

/// The parts behind a cache that a failure takes along, each with that cache.
pub(crate) fn behind_lost_caches(w: &System<'_>, world: &World, state: &State) -> Vec<(FieldRef, Id)> {
    if w.caches().next().is_none() {
        return Vec::new();
    }
    let (model, network) = (Model::of(w), w.network());
    let is_lost = |cache: &usize| state.conditions[*cache].stop.is_some() && !world.down.contains(&model.at(*cache));
    let mut lost = vec![None; network.parts.len()];
    for number in network.order.iter().flat_map(|part| network.leaving(*part)) {
        let (edge, own) = (network.edges[number], model.caches_of_edge(number).iter().copied().find(is_lost));
        lost[edge.to] = lost[edge.to].or(own).or(lost[edge.from]);
    }
    network.parts.iter().zip(lost).filter_map(|(at, cache)| Some((*at, model.at(cache?).id?))).collect_vec()
}

/// Whether only the mix of the workloads tells the reads of a store from its writes. The operations of its calls can
/// do so too, unless a cache takes a share of the reads.
pub(crate) fn needs_mix(w: &System<'_>, store: &FieldRef) -> bool {
    let has_one_kind = |call: CallView<'_>| {
        let named = if call.stated().operations().is_some() { call.carried() } else { Vec::new() };
        !named.is_empty() && named.iter().all(|own| own.stated().kind().is_some() && own.writes() == named[0].writes())
    };
    let network = w.network();
    let mut incoming = network.edges.iter().filter(|edge| network.parts[edge.to] == *store).peekable();
    w.caches().next().is_some()
        || incoming.peek().is_none()
        || !incoming.all(|edge| edge.call.and_then(|number| w.call_at(number)).is_some_and(has_one_kind))
}
