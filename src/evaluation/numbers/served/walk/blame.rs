//! Corrects the limits of the last pass, in which each one hides those behind it.

use super::{Overload, Walk};
use crate::evaluation::numbers::served::gate::{GateKind, Traffic, Unit};
use crate::evaluation::numbers::served::limit::{Cause, Limit};
use crate::evaluation::numbers::served::{BY_CHANCE, Lacking, SATURATED};
use crate::model::system::callees::EdgeKind;
use crate::model::system::load::exceeds;

impl Walk<'_> {
    /// The pool of an edge that users need, if it is too small for calls which all end after `ms`.
    pub(super) fn full_pool(&self, edge: usize, ms: f64) -> Option<Limit> {
        let (link, per_s) = (&self.model.links[edge], self.traffic[edge].per_s);
        let part = link.edge.from;
        let is_needed = self.model.is_needed[part] && link.edge.kind == EdgeKind::Waits && !link.policy.is_optional;
        let gate = *link.policy.gates.iter().find(|gate| gate.unit == Unit::Pool && is_needed && ms.is_finite())?;
        let left = self.stations[part].running / self.model.imbalance(part);
        let own = Traffic { per_s, attempt_ms: ms };
        let is_shared = gate.kind == GateKind::SharedPool;
        let Traffic { per_s, attempt_ms: ms } = if is_shared { own.with(self.beside(edge)) } else { own };
        let passage = gate.pass_calls(per_s, ms, left, if is_shared { None } else { self.far_calls(edge, ms) });
        let cause = Cause::Gate { gate, passage, per_s, ms, stall: None, is_moot: false };
        let lost = 1.0 - passage.share;
        exceeds(passage.need, passage.supply).then_some(Limit {
            part,
            edge: Some(edge),
            cause,
            lost,
            calls: 1.0,
            is_chance: false,
            is_needed,
            behind: None,
        })
    }

    /// The callers of a full pool fill their own, until that pool gets no more requests. It is still the cause.
    pub(super) fn blame_pool(&mut self) {
        let Some(pool) = self.first_full else { return };
        let limits = &mut self.out.limits;
        let is_hidden = limits.iter().all(|limit| (limit.part, limit.edge) != (pool.part, pool.edge));
        let has_no_stall = self.state.conditions.iter().all(|condition| condition.slow.is_none());
        if is_hidden && has_no_stall && limits.iter().any(Limit::waits_for_ever) {
            limits.retain(|limit| limit.edge.is_none() || !limit.waits_for_ever());
            limits.insert(0, pool);
        }
    }

    /// The calls that wait for a shared pool take the threads of their caller, until that pool seems to fit. Behind a slow
    /// part both are causes, because other calls would do without that part.
    pub(super) fn blame_shared_pool(&mut self) {
        let Some((pool, edge)) =
            self.first_full.filter(Limit::is_shared_pool).and_then(|pool| Some((pool, pool.edge?)))
        else {
            return;
        };
        let sharers = &self.model.links[edge].sharers;
        let has_no_stall = self.state.conditions.iter().all(|condition| condition.slow.is_none());
        let is_symptom = |limit: &Limit| match limit.cause {
            Cause::Gate { gate, .. } if Some(gate.at) == pool.gate() => true,
            Cause::Gate { stall: Some(stall), .. } => {
                has_no_stall && (stall.edge == edge || sharers.contains(&stall.edge))
            }
            _ => false,
        };
        self.out.limits.retain(|limit| !is_symptom(limit));
        self.out.limits.insert(0, pool);
    }

    /// The pools in front of an overloaded part are full because their calls queue there, whatever their size.
    pub(super) fn blame_callees(&mut self, causes: &[Limit]) {
        let (links, limits) = (&self.model.links, &mut self.out.limits);
        for cause in causes.iter().filter(|limit| limit.is_overload()) {
            let is_symptom = |limit: &Limit| {
                limit.is_full_pool() && limit.edge.is_some_and(|edge| links[edge].edge.to == cause.part)
            };
            if limits.iter().any(is_symptom) {
                limits.retain(|limit| !is_symptom(limit) && (limit.part != cause.part || !limit.is_overload()));
                limits.insert(0, *cause);
            }
        }
    }

    /// The queue of a full part takes the threads in front of it, or outlasts their timeouts, until its load seems to fit.
    /// It is still the cause. Both lists are of the first pass.
    pub(super) fn blame_full_parts(&mut self, first_attempts: &[f64], first_utilisation: &[Option<f64>]) {
        let is_of_waits = |limit: &Limit| matches!(limit.lacks(), Lacking::Concurrency | Lacking::Time);
        let has_waits = self.overload != Overload::Rejects
            && self.out.limits.iter().any(|limit| limit.is_needed && limit.lost >= BY_CHANCE && is_of_waits(limit));
        for (part, utilisation) in first_utilisation.iter().enumerate() {
            let Some(utilisation) = *utilisation else { continue };
            let is_overloaded = exceeds(utilisation, 1.0);
            let is_full = is_overloaded || has_waits && utilisation >= SATURATED;
            let is_noted = |limit: &Limit| limit.part == part && limit.is_overload();
            let holds_requests = self.model.is_needed[part] || has_waits && self.model.is_waited_for(part);
            if is_full && holds_requests && !self.out.limits.iter().any(is_noted) {
                let lost = if is_overloaded { 1.0 - utilisation.recip() } else { 0.0 };
                let per_s = first_attempts[part];
                let cause = Cause::Capacity { per_s, utilisation, is_bounded: true, has_retries: false };
                self.note(part, None, lost, false, &cause);
            }
        }
    }

    /// `first_attempts` has the load of each part in the first pass.
    pub(super) fn mark_retries(&mut self, first_attempts: &[f64]) {
        let is_retried = self.attempts.iter().flatten().chain(&self.client_attempts).any(|attempts| *attempts > 1.001);
        for limit in &mut self.out.limits {
            if let Cause::Capacity { per_s, has_retries, .. } = &mut limit.cause {
                *has_retries = is_retried && *per_s > 1.001 * first_attempts[limit.part];
            }
        }
    }

    /// Threads fill at the rate of the first moments, before any caller retries or holds requests back.
    pub(super) fn rewind_stalls(&mut self, first_attempts: &[f64]) {
        for limit in &mut self.out.limits {
            let Cause::Gate { passage, per_s, ms, stall: Some(_), .. } = &mut limit.cause else { continue };
            let at_first = first_attempts[limit.part] / self.model.parts[limit.part].batch.max(1.0);
            let need = at_first * *ms / 1000.0;
            if !limit.is_chance && exceeds(need, passage.supply) {
                *per_s = at_first;
                passage.need = need;
            }
        }
    }

    /// The retries against a part that is overloaded without them overload other parts too. Only the first is a cause.
    pub(super) fn drop_symptoms(&mut self, causes: Vec<Limit>) {
        if causes.iter().any(|limit| limit.is_needed && !limit.is_controlled()) {
            self.out.limits.retain(|limit| !limit.is_of_rate());
            self.out.limits.splice(..0, causes);
        }
    }

    /// If all requests of a part wait for a callee whose own threads fill sooner, those threads are the limit.
    pub(super) fn deepen_stalls(&mut self, first_attempts: &[f64]) {
        for place in 0..self.out.limits.len() {
            // A cycle of calls ends after each part has had its turn.
            for _ in 0..self.stations.len() {
                let Some(deeper) = self.fuller_callee(&self.out.limits[place], first_attempts) else { break };
                self.out.limits[place] = deeper;
            }
        }
    }

    fn fuller_callee(&self, limit: &Limit, first_attempts: &[f64]) -> Option<Limit> {
        let Cause::Gate { stall: Some(stall), passage: own, is_moot, .. } = limit.cause else { return None };
        let part = self.model.links.get(stall.edge)?.edge.to;
        let (station, per_s) = (self.stations[part], first_attempts[part]);
        if stall.share < 0.99 || station.stall.share <= 0.0 || station.stall.edge == usize::MAX {
            return None;
        }
        let gate = *self.model.parts[part].gates.iter().find(|gate| gate.counts_time())?;
        let passage = gate.pass(per_s, station.held_ms, station.running / self.model.imbalance(part), 1.0);
        let is_sooner = passage.supply / (per_s * station.stall.share) < own.supply / first_attempts[limit.part];
        let is_noted = self.out.limits.iter().any(|other| other.part == part && other.edge.is_none());
        if !exceeds(passage.need, passage.supply) || !is_sooner || is_noted {
            return None;
        }
        let cause = Cause::Gate { gate, passage, per_s, ms: station.held_ms, stall: Some(station.stall), is_moot };
        Some(Limit { part, cause, ..*limit })
    }
}
