//! Tells the causes of failing requests from their symptoms. Goals, risks and the table of failures all name these.
//!
//! Requests that wait for a lost or an overloaded part fill the pools in front of it, and time out there. Such a limit
//! is a cause only if it remains when that part works.

use super::limit::{Cause, Limit};
use super::state::HEALTHY;
use super::walk::{Overload, walk_once};
use super::{Model, Requests, Served, Slowdown, World, demand, healthy};
use crate::evaluation::numbers::prelude::*;
use crate::order::Order;

/// A smaller share of good requests counts as none.
pub(super) const NONE: f64 = 1e-3;

/// A limit that fails a smaller share of the requests is not named beside another one.
const NOTICEABLE_SHARE: f64 = 0.02;

/// The thing that a part lacks. A deeper cause comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Lacking {
    /// It is gone, hangs or takes no writes.
    Availability,
    /// Its capacity, a quota or the rate of a limiter.
    Throughput,
    /// Threads, connections or the slots of a limiter.
    Concurrency,
    /// Responses come too late or never, or a queue keeps its messages too briefly.
    Time,
    /// Requests fail only until a failover ends, or until traffic has moved.
    Failover,
}

/// The part and the resource for which requests fail.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Culprit {
    pub part: FieldRef,
    pub lacks: Lacking,
}

impl Limit {
    pub fn lacks(&self) -> Lacking {
        match self.cause {
            Cause::Stopped(_) => Lacking::Availability,
            // No number of threads is enough for calls without a timeout.
            Cause::Gate { .. } if self.waits_for_ever() => Lacking::Time,
            Cause::Gate { gate, .. } if gate.counts_time() => Lacking::Concurrency,
            Cause::Capacity { .. } | Cause::Ceiling { .. } | Cause::Gate { .. } => Lacking::Throughput,
            Cause::TooLate { .. } | Cause::Timeouts { .. } => Lacking::Time,
        }
    }

    /// Whether it follows from another of the causes of its world.
    pub fn is_symptom_among(&self, causes: &[Self]) -> bool {
        let is_own = |cause: &Self| (cause.part, cause.edge) == (self.part, self.edge);
        self.can_follow() && !causes.is_empty() && !causes.iter().any(is_own)
    }

    /// Gives an overloaded part the whole load. A caller that is overloaded too hides a part of it, but is no relief.
    fn face(&mut self, load: f64) {
        if let Cause::Capacity { per_s, utilisation, .. } = &mut self.cause
            && 0.0 < *per_s
            && *per_s < load
        {
            *utilisation *= load / *per_s;
            *per_s = load;
            self.lost = self.lost.max(1.0 - utilisation.recip());
        }
    }

    /// Whether only the retries that another limit causes overload its part. `load` is that of first attempts.
    fn fits_without_retries(&self, load: f64) -> bool {
        let Cause::Capacity { per_s, utilisation, has_retries: true, .. } = self.cause else { return false };
        utilisation * load <= per_s
    }

    /// Whether the waits or the retries that another limit causes can bring it about.
    pub(super) fn can_follow(&self) -> bool {
        matches!(self.lacks(), Lacking::Concurrency | Lacking::Time)
            || matches!(self.cause, Cause::Capacity { has_retries: true, .. })
    }
}

impl Served {
    /// The limits that would fail requests by themselves, the deepest first.
    pub fn causes(&self, w: &System<'_>, world: &World) -> Vec<Limit> {
        let mut all = self.deciding().into_iter().copied().collect_vec();
        let fatal = self.fatal_parts(w);
        let is_overloaded = self.limits.iter().any(Limit::is_overload);
        if all.iter().any(Limit::can_follow) && (is_overloaded || !fatal.is_empty()) {
            let repaired = self.repaired(w, world, &fatal);
            let remaining = repaired.deciding();
            if remaining.is_empty() && all.iter().any(Limit::is_saturation) && fatal.is_empty() {
                // Without its queue, a part that is just full fails nothing.
                all.retain(|limit| limit.is_overload() || !limit.can_follow());
            } else if remaining.is_empty() && fatal.is_empty() {
                // The overloaded part is optional, or only its own queue and the retries after it keep it overloaded.
                let behind = repaired.limits.iter().find_map(|limit| match limit.cause {
                    Cause::Capacity { per_s, utilisation, has_retries, .. }
                        if Model::of(w).is_waited_for(limit.part) =>
                    {
                        // The table of capacity counts first attempts, and so does this.
                        let first = if has_retries { demand(w, world).parts[limit.part].admitted / per_s } else { 1.0 };
                        Some((limit.part, if first * utilisation > 1.0 { first * utilisation } else { utilisation }))
                    }
                    _ => None,
                });
                for limit in all.iter_mut().filter(|limit| limit.lacks() == Lacking::Concurrency) {
                    limit.behind = behind;
                }
            } else {
                all.retain(|limit| limit.lacks() == Lacking::Availability);
                all.extend(remaining.into_iter().filter(|limit| limit.lacks() != Lacking::Availability));
            }
        }
        all.retain(|limit| !self.is_moot(w, limit));
        all.order_by(|a, b| a.lacks().cmp(&b.lacks()).then(b.lost.total_cmp(&a.lost)));
        if self.limits.len() > 1 && all.iter().any(Limit::is_overload) {
            let wanted = demand(w, world);
            for limit in &mut all {
                limit.face(wanted.parts[limit.part].admitted);
            }
            let rank = |limit: &Limit| (limit.fits_without_retries(wanted.parts[limit.part].admitted), limit.lacks());
            all.order_by(|a, b| rank(a).cmp(&rank(b)).then(b.lost.total_cmp(&a.lost)));
        }
        all
    }

    /// The same case if some parts went on, and no overloaded part had a queue.
    fn repaired(&self, w: &System<'_>, world: &World, parts: &[usize]) -> Self {
        let mut state = self.state.clone();
        for part in parts {
            state.conditions[*part] = HEALTHY;
        }
        state.datasets.retain(|struck| !parts.contains(&struck.part));
        walk_once(Model::of(w), &state, world.load, Some(healthy(w)), Overload::Rejects)
    }

    /// Whether every request fails for a part that is gone, even if some other parts went on.
    pub fn are_doomed_despite(&self, w: &System<'_>, world: &World, parts: &[usize]) -> bool {
        self.are_all_doomed(w)
            && (parts.is_empty() || self.repaired(w, world, parts).requests.iter().all(|own| own.good < NONE))
    }

    /// Whether a limit holds back only calls to a part that answers none of them.
    fn is_moot(&self, w: &System<'_>, limit: &Limit) -> bool {
        let target = limit.edge.map_or(limit.part, |edge| w.network().edges[edge].to);
        let condition = self.state.conditions[target];
        limit.is_of_load() && (condition.stop.is_some() || condition.slow == Some(Slowdown::Hang))
    }

    /// The stopped parts without which some workload gets no good response at all.
    pub fn fatal_parts(&self, w: &System<'_>) -> Vec<usize> {
        let model = Model::of(w);
        let mut fatal = Vec::new();
        for (part, condition) in self.state.conditions.iter().enumerate() {
            let is_starved = |own: &Requests| own.good < NONE && model.needs(&own.workload, part);
            if condition.stop.is_some() && self.requests.iter().any(is_starved) && !self.has_bystanders(w, part) {
                fatal.push(part);
            }
        }
        fatal
    }

    /// Whether calls to a part take the threads of requests that would succeed without it.
    fn has_bystanders(&self, w: &System<'_>, part: usize) -> bool {
        self.limits.iter().any(|limit| match limit.cause {
            Cause::Gate { stall: Some(stall), is_moot: false, .. } => {
                limit.is_needed && w.network().edges.get(stall.edge).is_some_and(|edge| edge.to == part)
            }
            _ => false,
        })
    }

    /// Whether all requests of a workload fail for a part that is gone, whatever their threads do.
    pub fn is_doomed(&self, w: &System<'_>, own: &Requests) -> bool {
        own.good < NONE && self.fatal_parts(w).into_iter().any(|part| Model::of(w).needs(&own.workload, part))
    }

    /// The same for every workload.
    pub fn are_all_doomed(&self, w: &System<'_>) -> bool {
        !self.requests.is_empty() && self.requests.iter().all(|own| self.is_doomed(w, own))
    }

    /// The limits that fail a noticeable share beside the first of some causes, if that alone leaves many failures unexplained.
    pub fn further_causes(&self, w: &System<'_>, world: &World, causes: &[Limit]) -> Vec<Limit> {
        let mut further: Vec<Limit> = Vec::new();
        let Some(first) = causes.first().filter(|first| first.is_of_load()) else { return further };
        let failing = self.requests.iter().map(|own| 1.0 - own.good).fold(0.0, f64::max);
        if failing <= first.lost * first.calls + NOTICEABLE_SHARE {
            return further;
        }
        // Without queues, no limit hides another one of the same part.
        let mild = walk_once(Model::of(w), &self.state, world.load, Some(healthy(w)), Overload::Rejects);
        let others =
            mild.limits.iter().filter(|limit| limit.is_needed && limit.is_of_load() && !self.is_moot(w, limit));
        for limit in causes.iter().chain(others) {
            let is_same =
                |other: &Limit| (other.part, other.edge, other.lacks()) == (limit.part, limit.edge, limit.lacks());
            if limit.lost >= NOTICEABLE_SHARE && !is_same(first) && !further.iter().any(is_same) {
                further.push(*limit);
            }
        }
        further
    }

    /// The deepest cause of the requests that keep failing. `causes` are its own.
    pub fn culprit(&self, w: &System<'_>, causes: &[Limit]) -> Option<Culprit> {
        let model = Model::of(w);
        // Callees come first: a caller that is not ready without its store is a symptom too.
        let mut parts = model.in_order().collect_vec();
        parts.reverse();
        for (part, at) in parts {
            let condition = self.state.conditions[part];
            let is_out = condition.stop.is_some() || condition.only_reads || condition.slow == Some(Slowdown::Hang);
            if is_out && (model.is_needed[part] || self.requests.is_empty()) {
                return Some(Culprit { part: at, lacks: Lacking::Availability });
            }
        }
        let first = causes.first()?;
        Some(match first.behind {
            Some((part, _)) => Culprit { part: model.at(part), lacks: Lacking::Throughput },
            None => Culprit { part: model.at(first.part), lacks: first.lacks() },
        })
    }
}
