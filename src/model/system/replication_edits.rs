//! The edits that make the replication of a dataset safer. Rules, model checks and flows build their fixes from these.

use super::fact::Origin;
use super::facts::{DatasetView, region_of};
use crate::collect::CollectVec;
use crate::model::brief::catalogue::Ability;
use crate::model::brief::{AckLevel, Edit, InSyncSet, Or, PromoteRule, Scheme, StoreProduct, Value};

impl DatasetView<'_> {
    fn edit(&self, field: &'static str, value: impl Into<Value>) -> Edit {
        Edit::set(self.at.field(field).to_string(), value)
    }

    /// Whether no setting of its product keeps acknowledged writes through a failover.
    pub(crate) fn is_only_asynchronous(&self) -> bool {
        self.raw.product.is_some_and(StoreProduct::is_only_asynchronous)
    }

    /// Raises the number of replicas with data. Each new one goes to the emptiest zone in the region of the first.
    pub(crate) fn more_replicas(&self, total: u64) -> Vec<Edit> {
        let r = self.replication();
        let witnesses = r.raw.witnesses.unwrap_or(0);
        let has_voters =
            r.scheme().value.is_some_and(Scheme::is_consensus) && (r.raw.voters.is_some() || r.raw.n.is_none());
        let mut edits = Vec::from_iter(has_voters.then(|| self.edit("replication.voters", total as i64)));
        if !has_voters || r.raw.n.is_some() {
            edits.push(self.edit("replication.n", (total + witnesses) as i64));
        }
        if self.partitioning().stated().nodes().is_some_and(|nodes| nodes < total) {
            edits.push(self.edit("partitioning.nodes", total as i64));
        }
        let placement = self.longer_placement((total + witnesses) as usize, witnesses as usize);
        edits.extend(placement.map(|zones| self.edit("replication.placement", zones)));
        edits
    }

    /// `None` if no placement is stated, or if it has room already, as a pattern does.
    fn longer_placement(&self, members: usize, witnesses: usize) -> Option<Vec<String>> {
        let stated = self.raw.replication.as_ref()?.placement.as_ref()?;
        if stated.len() >= members || stated.iter().any(|zone| zone.contains('*')) {
            return None;
        }
        let region = region_of(stated.first()?);
        let zones = self.system().stated().region().get(region)?.zone.keys().map(|zone| format!("{region}/{zone}"));
        let mut all: Vec<String> = stated.iter().map(ToString::to_string).collect_vec();
        while all.len() < members {
            let emptiest = zones.clone().min_by_key(|zone| all.iter().filter(|used| *used == zone).count())?;
            // A placement lists the witnesses last.
            all.insert(all.len().saturating_sub(witnesses), emptiest);
        }
        Some(all)
    }

    /// Lets a single leader acknowledge a write only when some followers have it, also while others are down.
    pub(crate) fn synchronous_writes(&self, followers: u64) -> Vec<Edit> {
        let (r, mut edits) = (self.replication(), Vec::new());
        let (scheme, is_dynamic) = (r.scheme().value, r.in_sync_set().value == Some(InSyncSet::Dynamic));
        let is_asynchronous = matches!(scheme, Some(Scheme::None | Scheme::SingleLeaderAsync));
        if is_asynchronous {
            let waiting = if is_dynamic { Scheme::SingleLeaderSyncall } else { Scheme::SingleLeaderSemisync };
            edits.push(self.edit("replication.scheme", waiting.word()));
        }
        let is_semisync = scheme == Some(Scheme::SingleLeaderSemisync);
        if is_dynamic {
            if !is_semisync && matches!(r.acks().value, Some(Or::A(_))) {
                edits.push(self.edit("replication.acks", "all"));
            }
            edits.extend((r.in_sync_min().value < Some(2)).then(|| self.edit("replication.in_sync.min", 2)));
        } else if is_asynchronous || is_semisync && r.k().value < Some(followers) {
            edits.push(self.edit("replication.k", followers as i64));
        }
        if r.raw.w.is_some_and(|w| w <= followers) {
            edits.push(Edit::unset(self.at.field("replication.w").to_string()));
        }
        let level = match r.ack_level().value.filter(|_| r.ack_level().origin == Origin::Stated) {
            Some(AckLevel::LeaderMem) => Some(AckLevel::KMem),
            Some(AckLevel::LeaderReceived) => Some(AckLevel::KReceived),
            Some(AckLevel::LeaderFsync) => Some(AckLevel::KFsync),
            _ => None,
        };
        edits.extend(level.map(|level| self.edit("replication.ack_level", level.word())));
        edits.extend((r.sync_degrade().value == Some(true)).then(|| self.edit("replication.sync_degrade", false)));
        edits
    }

    /// Fences the old leader and promotes the most up-to-date replica, as far as a failover does not do so already.
    pub(crate) fn safe_promotion(&self) -> Vec<Edit> {
        let (r, safest) = (self.replication(), PromoteRule::MostAdvancedAfterFence);
        let (fence, rule) = (r.failover_fence_old(), r.failover_promote_rule());
        let is_unclean = r.raw.unclean_election == Some(true);
        // A provider that keeps a standby also promotes it safely.
        let is_ours = |origin: Origin| origin == Origin::Stated || !r.can(Ability::OneStandby);
        let follows_election = is_unclean && rule.origin == Origin::Derived;
        let edits = [
            (fence.value != Some(true) && is_ours(fence.origin))
                .then(|| self.edit("replication.failover.fence_old", true)),
            (rule.value != Some(safest) && is_ours(rule.origin) && !follows_election)
                .then(|| self.edit("replication.failover.promote_rule", safest.word())),
            is_unclean.then(|| self.edit("replication.unclean_election", false)),
        ];
        edits.into_iter().flatten().collect_vec()
    }

    /// The replica to add if writes that wait for some followers would otherwise stop with the first lost machine.
    pub(crate) fn spare_replica(&self, followers: u64) -> Option<Vec<Edit>> {
        let r = self.replication();
        let goes_on = r.can(Ability::OneStandby) || r.can(Ability::GoesOnAlone) && r.raw.sync_degrade.is_none();
        (r.n().value == Some(followers + 1) && !goes_on).then(|| self.more_replicas(followers + 2))
    }
}
