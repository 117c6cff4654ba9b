//! The outcome of lost machines, zones and regions, from the replicas that are left.

use super::{Lack, Lost, Outcome, Writes};
use crate::evaluation::numbers::prelude::*;
use crate::model::brief::catalogue::Ability;
use crate::model::system::loss::{Part, RemainingReplicas, is_zone_up};

/// Whether a loss takes every zone of a stated placement, so that no scheme and no number of replicas helps.
pub(super) fn has_no_place_left(d: &DatasetView<'_>, lost: &[Part]) -> bool {
    let stated = d.replication().stated();
    let Some(placement) = stated.placement() else { return false };
    let zones = d.system().zones_of(placement);
    if d.is_opaque() || zones.is_empty() || zones.iter().any(|zone| is_zone_up(zone, lost)) {
        return false;
    }
    // A stated number above that of the zones leaves the places of some replicas open.
    RemainingReplicas::after(d, lost).is_some() || stated.n().or(*stated.voters()).is_none()
}

/// One dataset in one case. Its methods return the writes, or `None` where an input is missing, and fill in the rest.
pub(super) struct Count<'a, 'o> {
    pub d: &'a DatasetView<'a>,
    pub r: ReplicationView<'a>,
    pub scheme: Scheme,
    pub out: &'o mut Outcome,
}

impl Count<'_, '_> {
    pub fn machines(&mut self, lost: u64) -> Option<Writes> {
        // Without a product, the number of voters may still be what the author means by the size of the group.
        let is_single = *self.r.stated().n() == Some(1)
            && self.r.stated().voters().is_none()
            && self.d.stated().product().is_some();
        if is_single {
            self.out.inputs.note(self.d.at.field("replication.n"), Origin::Stated, Shown::Number(1.0));
        }
        let all = if is_single || self.scheme == Scheme::None { 1 } else { self.out.inputs.require(self.r.n())? };
        if all <= lost {
            self.lose_all(false);
            return Some(self.no_replica("replication.n"));
        }
        self.out.left = Some((all - lost, all));
        self.lose_machines(lost);
        let certified = self.scheme == Scheme::MultiLeaderCertified && all - lost < majority(all);
        if self.d.quorums(&mut self.out.inputs).is_some_and(|quorums| quorums.tolerance() < lost) || certified {
            return Some(self.no_quorum(all - lost, all, "replication.n"));
        }
        let members =
            self.r.failover_arbiter_placement().value.map_or(0, |zones| self.d.system().zones_of(&zones).len() as u64);
        // A coordinator is needed all the time, and not only for a failover.
        if self.r.arbiter() == Some(Arbiter::Coordinator) && members > 0 && 2 * lost >= members {
            let text = phrase!("the arbiter of {} can lose its majority", self.d.id);
            return Some(Writes::Stop { text, field: "replication.failover.arbiter_placement", lack: Lack::Quorum });
        }
        // Monitors usually run beside the replicas, where half of them is no majority.
        let may_lack_majority = match self.r.arbiter() {
            Some(Arbiter::Monitors) => 2 * (all - lost) <= all,
            None => 2 * (all - lost) < all && self.scheme.is_single_leader(),
            Some(_) => false,
        };
        if may_lack_majority && self.r.failover_mode().value == Some(FailoverMode::Auto) {
            self.out.inputs.require(self.r.failover_arbiter_placement());
        }
        self.new_leader()
    }

    /// The loss of all its stated places.
    pub fn all_places(&mut self, lost: &[Part]) -> Writes {
        self.out.exposure = self.d.exposure(lost, &mut Provenance::new());
        self.out.inputs.take(self.r.placement());
        self.lose_all(has_region(lost));
        self.no_replica("replication.placement")
    }

    pub fn places(&mut self, lost: &[Part]) -> Option<Writes> {
        self.out.exposure = self.d.exposure(lost, &mut self.out.loss_inputs);
        let replicas = self.remaining(lost)?;
        let (left, all) = (replicas.left() as u64, replicas.total() as u64);
        if left == 0 {
            self.lose_all(has_region(lost));
            return Some(self.no_replica("replication.placement"));
        }
        self.out.left = Some((left, all));
        self.out.lost = Lost::Nothing;
        if self.out.exposure.is_some() {
            self.out.lost = Lost::Recent;
        } else if replicas.is_leader_lost() {
            self.lose_machines(1);
        }
        self.going_on(&replicas, lost)
    }

    /// The writes of the replicas that cannot reach some places.
    pub fn going_on(&mut self, replicas: &RemainingReplicas, gone: &[Part]) -> Option<Writes> {
        let (left, all) = (replicas.left() as u64, replicas.total() as u64);
        if self.stops(replicas) {
            return Some(self.no_quorum(left, all, "replication.placement"));
        }
        let arbiter = self.r.arbiter();
        // Monitors only promote, so a leader that is up does not need them.
        let needs_arbiter = arbiter != Some(Arbiter::Monitors) || replicas.is_leader_lost();
        if let Some((left, all)) = self.r.arbiter_without_majority(gone, &mut self.out.inputs).filter(|_| needs_arbiter)
        {
            let text = phrase!("{} cannot fail over: {left} of {all} members of its arbiter are left", self.d.id);
            return Some(Writes::Stop { text, field: "replication.failover.arbiter_placement", lack: Lack::Quorum });
        }
        // Half of the replicas cannot tell a lost region from a broken link to it.
        let is_minority = 2 * left < all || 2 * left == all && has_region(gone);
        let decided_outside =
            matches!(arbiter, Some(Arbiter::Coordinator | Arbiter::Monitors)) || arbiter.is_none() && is_minority;
        if self.scheme.is_single_leader()
            && left < all
            && decided_outside
            && self.r.failover_mode().value == Some(FailoverMode::Auto)
        {
            self.out.inputs.require(self.r.failover_arbiter_placement());
        }
        if !replicas.is_leader_lost() {
            return Some(Writes::Continue);
        }
        let may_lack_commits =
            || self.scheme == Scheme::SingleLeaderSemisync && self.d.exposure(gone, &mut Provenance::new()).is_some();
        // No provider in the catalogue moves a single leader to another region by itself.
        let needs_person = self.r.can(Ability::PromotesOnlySynchronous) && may_lack_commits()
            || self.scheme.is_single_leader()
                && has_region(gone)
                && self.d.stated().product().is_some_and(StoreProduct::is_hosted);
        if needs_person { Some(Writes::ByHand) } else { self.new_leader() }
    }

    pub fn new_leader(&mut self) -> Option<Writes> {
        if !self.scheme.is_single_leader() {
            return Some(if self.scheme.has_leader() { Writes::AfterFailover } else { Writes::Continue });
        }
        Some(match self.r.failover_mode().value? {
            FailoverMode::Auto => Writes::AfterFailover,
            FailoverMode::Manual => Writes::ByHand,
            FailoverMode::None => Writes::Stop {
                text: phrase!("no replica takes over the writes of {}", self.d.id),
                field: "replication.failover.mode",
                lack: Lack::Failover,
            },
        })
    }

    /// The loss of the leader with so many machines in all.
    pub fn lose_machines(&mut self, lost: u64) {
        let Some(usual) = self.d.acknowledging_replicas(&mut Provenance::new()) else {
            self.out.lost = Lost::Unknown;
            return;
        };
        let least = self.r.w().value.filter(|_| self.r.waits_for_all_in_sync()).unwrap_or(usual);
        let rule = self.r.failover_promote_rule();
        let is_careless = self.scheme.has_leader()
            && Some(least) < self.r.n().value
            && matches!(rule.value, Some(PromoteRule::AnyAlive | PromoteRule::AnyAfterFence));
        self.out.lost = match () {
            () if self.r.can(Ability::SharedStorage) => Lost::Nothing,
            () if least <= lost || self.falls_back() || is_careless && rule.stated() => Lost::Recent,
            () if is_careless => Lost::Unknown,
            () => Lost::Nothing,
        };
    }

    /// Patroni stops waiting for a standby only after it has barred that one from promotion.
    pub fn falls_back(&self) -> bool {
        self.scheme.is_single_leader()
            && !self.r.can(Ability::PromotesOnlySynchronous)
            && self.r.sync_degrade().value == Some(true)
    }

    pub fn lose_all(&mut self, with_region: bool) {
        self.out.loss_inputs.extend(&self.out.inputs);
        let is_on_storage = !with_region && self.r.can(Ability::SharedStorage);
        self.out.lost = match () {
            () if is_on_storage => Lost::Nothing,
            () if self.r.stated().learners().is_some_and(|n| n > 0) => Lost::Unknown,
            () => Lost::All,
        };
    }

    pub fn no_replica(&self, field: &'static str) -> Writes {
        Writes::Stop { text: phrase!("no replica of {} is left", self.d.id), field, lack: Lack::Replica }
    }

    fn no_quorum(&self, left: u64, all: u64, field: &'static str) -> Writes {
        let is_in_sync_set = self.r.in_sync_set().value == Some(InSyncSet::Dynamic) && self.d.is_broker();
        let lack = if is_in_sync_set { "too few in-sync replicas" } else { "no quorum" };
        Writes::Stop {
            text: phrase!(
                "{} has {lack}: {left} of {all} replicas {} left",
                self.d.id,
                crate::text::agree(left, "is", "are")
            ),
            field,
            lack: Lack::Quorum,
        }
    }

    pub fn remaining(&mut self, lost: &[Part]) -> Option<RemainingReplicas> {
        self.out.inputs.require(self.r.placement())?;
        let replicas = RemainingReplicas::after(self.d, lost);
        if replicas.is_none() {
            self.out.inputs.wait_for(self.d.at.field("replication.placement"));
        }
        // A list with a zone for each replica gives their number.
        let listed =
            self.r.stated().placement().as_ref().map(Vec::len) == replicas.as_ref().map(RemainingReplicas::total);
        let mut sizes = Provenance::new();
        // A single replica is its own quorum under any scheme.
        if *self.r.stated().n() != Some(1) {
            self.d.quorums(&mut sizes);
        }
        let implied: &[&str] = if listed && self.scheme != Scheme::LeaderlessQuorum {
            &["replication.n", "replication.voters", "replication.w", "replication.election_quorum"]
        } else {
            &[]
        };
        self.out.inputs.extend_without(&sizes, implied);
        replicas
    }

    pub fn stops(&self, replicas: &RemainingReplicas) -> bool {
        let minority = self.scheme == Scheme::MultiLeaderCertified && 2 * replicas.left() <= replicas.total();
        // With a sloppy quorum, other nodes take the place of lost replicas.
        let counted = replicas.stopped(self.d).is_some() && *self.r.stated().sloppy_quorum() != Some(true);
        replicas.left() == 0 || minority || counted
    }
}

pub(super) fn has_region(places: &[Part]) -> bool {
    places.iter().any(|part| matches!(part, Part::Region(_)))
}
