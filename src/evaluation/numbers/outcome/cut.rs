//! The outcome of a network partition. Unlike a lost leader, a cut-off one can go on acknowledging writes.

use super::replicas::Count;
use super::{Lack, Lost, Writes};
use crate::evaluation::numbers::prelude::*;
use crate::model::system::loss::{Part, RemainingReplicas};

impl Count<'_, '_> {
    /// Whether the zones of its replicas decide a partition; within one region, only their number does, unless the
    /// leader stays where it is.
    pub fn is_placed(&self) -> bool {
        let has_fixed_leader = self.scheme.has_leader()
            && self.r.failover_mode().value == Some(FailoverMode::Manual)
            && self.r.placement().value.is_some();
        self.r.stated().placement().is_some() || self.d.system().stated().region().len() > 1 || has_fixed_leader
    }

    pub fn partition(&mut self, side: &[Part], others: &[Part]) -> Option<Writes> {
        let (outside, inside) = (self.remaining(side)?, RemainingReplicas::after(self.d, others)?);
        let ((old, home), (new, away)) = if outside.is_leader_lost() {
            ((inside, side), (outside, others))
        } else {
            ((outside, others), (inside, side))
        };
        let (stays, takes_over) = (self.going_on(&old, away)?, self.going_on(&new, home)?);
        let goes_on = |side: &RemainingReplicas| Some((side.left() as u64, side.total() as u64));
        self.note_fence();
        self.out.lost = Lost::Nothing;
        // Without an arbiter that says otherwise, a minority does not replace a leader that works.
        let is_outvoted = !self.r.failover_arbiter_placement().stated() && new.left() < old.left();
        if stays == Writes::Continue && (takes_over != Writes::AfterFailover || is_outvoted) {
            self.out.left =
                goes_on(if takes_over == Writes::Continue && new.left() > old.left() { &new } else { &old });
            return Some(stays);
        }
        if self.scheme.has_leader() {
            let mut t = Provenance::new();
            let needed = if self.falls_back() { Some(1) } else { self.d.acknowledging_replicas(&mut t) };
            if needed.is_some_and(|needed| self.d.acknowledged_within(home, needed, &mut t).is_some()) {
                self.old_leader_goes_on(old.left() as u64, takes_over == Writes::AfterFailover, t);
            }
        }
        let is_automatic = self.r.failover_mode().value == Some(FailoverMode::Auto);
        if matches!(takes_over, Writes::Stop { .. }) || takes_over == Writes::ByHand && is_automatic {
            return Some(self.no_side("replication.placement"));
        }
        self.out.left = goes_on(&new);
        Some(takes_over)
    }

    pub fn isolated(&mut self) -> Option<Writes> {
        self.out.lost = Lost::Nothing;
        let Some(quorums) = self.d.quorums(&mut self.out.inputs).filter(|quorums| quorums.count > 1) else {
            return Some(Writes::Continue);
        };
        if quorums.tolerance() == 0 {
            return Some(self.no_side("replication.n"));
        }
        self.out.left = Some((quorums.count - 1, quorums.count));
        self.note_fence();
        let (writes, mut t) = (self.new_leader()?, Provenance::new());
        if writes == Writes::AfterFailover && (self.d.acknowledging_replicas(&mut t) == Some(1) || self.falls_back()) {
            self.old_leader_goes_on(1, true, t);
        }
        Some(writes)
    }

    /// Notes for how long a leader with so many replicas on its side acknowledges writes.
    fn old_leader_goes_on(&mut self, beside: u64, is_replaced: bool, mut t: Provenance) {
        let r = &self.r;
        let is_starved = r.minimum_binds() && r.in_sync_min().value > Some(beside);
        let starved_after = r.fact(|fact| Some(fact.minimum_binds_after?.ms())).filter(|_| is_starved);
        let is_fenced = is_starved
            || t.take(if self.scheme.is_consensus() { r.check_quorum() } else { r.failover_fence_old() }) == Some(true);
        let timer = if self.scheme.is_consensus() { r.election_timeout() } else { r.failover_detect() };
        let later = r.fact(|fact| Some(fact.fence_later?.ms())).unwrap_or(0.0);
        let stops = starved_after.or_else(|| Some(is_fenced.then(|| t.num(timer))?? + later));
        self.out.old_leader_ms = stops.unwrap_or(f64::INFINITY);
        if is_replaced {
            self.out.lost = Lost::Recent;
            self.out.loss_inputs.extend_except(&t, &["replication.check_quorum"]);
        }
    }

    fn no_side(&self, field: &'static str) -> Writes {
        Writes::Stop { text: phrase!("neither side has a quorum of {}", self.d.id), field, lack: Lack::Quorum }
    }

    /// Notes the input that keeps a leader on the other side from writing.
    fn note_fence(&mut self) {
        if self.scheme.is_single_leader() && self.out.inputs.take(self.r.failover_mode()) == Some(FailoverMode::Auto) {
            self.out.inputs.take(self.r.failover_fence_old());
        }
    }
}
