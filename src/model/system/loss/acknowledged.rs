//! Where acknowledged writes exist after a loss, and whether a new leader can be chosen.

use super::{Part, is_zone_up};
use crate::collect::CollectVec;
use crate::model::brief::catalogue::Ability;
use crate::model::brief::{AckLevel, Arbiter, FailoverMode, InSyncSet, Or, QuorumScope, Scheme};
use crate::model::system::Provenance;
use crate::model::system::facts::{DatasetView, OperationView, ReplicationView, region_of};

/// Lost replicas that are enough to acknowledge a write.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Exposure {
    /// The replicas that have a write when it is acknowledged.
    pub acknowledging: u64,
    /// The replicas with data that are lost.
    pub lost: u64,
}

impl DatasetView<'_> {
    /// The fewest replicas that have a write when it is acknowledged; `None` where a provider or an expression decides.
    pub(crate) fn acknowledging_replicas(&self, t: &mut Provenance) -> Option<u64> {
        let r = self.replication();
        let scheme = t.take(r.scheme())?;
        if matches!(scheme, Scheme::ExternalManaged | Scheme::Custom) || r.raw.quorum.is_some() {
            return None;
        }
        if matches!(r.raw.ack_level, Some(AckLevel::LeaderMem | AckLevel::LeaderReceived | AckLevel::LeaderFsync))
            && scheme.has_leader()
        {
            t.take(r.ack_level());
            return Some(1);
        }
        let usual = match scheme {
            Scheme::None | Scheme::SingleLeaderAsync if r.raw.w.is_none() => 1,
            _ => t.take(if r.waits_for_all_in_sync() { r.n() } else { r.w() })?,
        };
        let own = self.operations().filter(OperationView::writes).filter_map(|o| o.raw.replication.as_ref()?.w);
        Some(own.fold(usual, u64::min))
    }

    /// Whether acknowledged writes may exist only in the lost zones or regions.
    pub(crate) fn exposure(&self, lost: &[Part], t: &mut Provenance) -> Option<Exposure> {
        let (r, usual) = (self.replication(), self.acknowledging_replicas(t)?);
        // Slow replicas may have left the in-sync set before the loss.
        let least = if r.waits_for_all_in_sync() { usual.min(t.take(r.w())?) } else { usual };
        self.acknowledged_within(lost, least, t)
    }

    /// Whether some places hold the leader and so many replicas.
    pub(crate) fn acknowledged_within(
        &self,
        lost: &[Part],
        acknowledging: u64,
        t: &mut Provenance,
    ) -> Option<Exposure> {
        let r = self.replication();
        let scheme = r.scheme().value?;
        let mut zones = r.zones(t)?.ok()?;
        zones.truncate(usize::try_from(r.data_copies().value?).ok()?);
        let gone = zones.iter().filter(|zone| !is_zone_up(zone, lost)).collect_vec();
        let whole_region = lost.iter().any(|part| matches!(part, Part::Region(_)));
        if !whole_region && r.can(Ability::SharedStorage) {
            return None;
        }
        // A local quorum lies within one region, however large it is.
        let local = r.raw.quorum_scope == Some(QuorumScope::Local)
            && gone.iter().any(|a| zones.iter().all(|b| region_of(a) != region_of(b) || gone.contains(&b)));
        let exposure = Exposure { acknowledging, lost: gone.len() as u64 };
        let is_regional = whole_region && exposure.lost > 0 && r.can(Ability::AsynchronousRegions);
        if exposure.lost < acknowledging && !local && !is_regional {
            return None;
        }
        if scheme.has_leader() {
            let home = r.leader_home();
            if home.value.as_ref().is_some_and(|home| is_zone_up(home, lost)) {
                // Without a stated home, any replica may be the leader.
                t.take(home.clone());
                return (!home.stated()).then_some(exposure);
            }
            t.mention(home);
        }
        Some(exposure)
    }
}

impl ReplicationView<'_> {
    /// Whether a write waits for every replica that is in sync, which normally all are.
    pub(crate) fn waits_for_all_in_sync(&self) -> bool {
        self.scheme().value == Some(Scheme::SingleLeaderSyncall)
            && self.in_sync_set().value == Some(InSyncSet::Dynamic)
            && matches!(self.acks().value, Some(Or::B(_)))
    }

    /// The members of the arbiter that remain and their total, if a loss leaves them without a majority.
    pub(crate) fn arbiter_without_majority(&self, lost: &[Part], t: &mut Provenance) -> Option<(usize, usize)> {
        let failover = self.raw.failover.as_ref().filter(|f| f.arbiter_placement.is_some())?;
        failover.mode.is_none_or(|mode| mode == FailoverMode::Auto).then_some(())?;
        let members = self.system().zones_of(&t.take(self.failover_arbiter_placement())?);
        // Monitors are needed only if a replica is lost with them.
        let replicas = self.raw.placement.as_ref().map(|zones| self.system().zones_of(zones));
        let untouched = replicas.is_some_and(|all| all.iter().all(|zone| is_zone_up(zone, lost)));
        let left = members.iter().filter(|zone| is_zone_up(zone, lost)).count();
        let needed = self.arbiter() != Some(Arbiter::Monitors) || !untouched;
        (needed && left < members.len() && 2 * left <= members.len()).then_some((left, members.len()))
    }
}
