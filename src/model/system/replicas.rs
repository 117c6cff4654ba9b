//! The replicas of a dataset: where they are, and which sets of them reads, writes and elections need.

use super::consistency_levels::Level;
use super::fact::{FieldRef, Known, Origin, Shown};
use super::facts::{DatasetView, OperationView, ReplicationView, ServiceView, majority, region_of, resolve};
use super::provenance::Provenance;
use crate::collect::{CollectVec, OptionalList};
use crate::formulas::capacity::instances_left;
use crate::formulas::quorum::{self, System as QuorumSystem};
use crate::model::brief::catalogue::Ability;
use crate::model::brief::record::Defaults;
use crate::model::brief::{
    FailoverMode, Id, InSync, InSyncSet, OperationReplication, PromoteRule, QuorumScope, Scheme, StoreProduct,
};

/// The operation that needs a quorum.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    Read,
    Write,
    Election,
}

/// The replicas that have to be up.
#[derive(Debug, Clone)]
pub enum Need {
    /// Any `least` of the first `of` replicas: those with data come before the witnesses.
    Count { least: u64, of: u64 },
    /// One of the sets of an expression whose names are the replicas in order.
    Sets(Box<QuorumSystem>, Purpose),
    /// A number of replicas in each remaining region. Clients of a lost region move to another.
    Each(Vec<(u64, Vec<usize>)>),
}

impl Need {
    /// Whether the replicas that are up are enough.
    pub fn holds(&self, up: &impl Fn(usize) -> bool) -> bool {
        match self {
            Self::Count { least, of } => {
                (0..*of).filter(|i| up(usize::try_from(*i).unwrap_or(usize::MAX))).count() as u64 >= *least
            }
            Self::Sets(system, Purpose::Read) => system.reads().holds(up),
            Self::Sets(system, _) => system.writes().holds(up),
            Self::Each(regions) => {
                let left = |of: &[usize]| of.iter().filter(|i| up(**i)).count() as u64;
                let mut alive =
                    regions.iter().map(|(least, of)| (*least, left(of))).filter(|(_, left)| *left > 0).peekable();
                alive.peek().is_some() && alive.all(|(least, left)| left >= least)
            }
        }
    }

    /// The number of arbitrary replicas whose loss it tolerates.
    pub fn tolerance(&self) -> u64 {
        match self {
            Self::Count { least, of } => of.saturating_sub(*least),
            Self::Sets(system, Purpose::Read) => system.read_resilience().map_or(0, |n| n as u64),
            Self::Sets(system, _) => system.write_resilience().map_or(0, |n| n as u64),
            Self::Each(regions) => {
                regions.iter().map(|(least, of)| (of.len() as u64).saturating_sub(*least)).min().unwrap_or(0)
            }
        }
    }
}

/// A quorum, and the field that decides it.
#[derive(Debug, Clone)]
pub struct Quorum {
    pub purpose: Purpose,
    pub need: Need,
    pub at: FieldRef,
}

/// The replicas that count, and the quorums among them.
#[derive(Debug, Clone)]
pub struct Quorums {
    /// Replicas in all, witnesses included.
    pub count: u64,
    pub all: Vec<Quorum>,
}

impl Quorums {
    /// The number of arbitrary replicas whose loss all quorums tolerate.
    pub fn tolerance(&self) -> u64 {
        self.all.iter().map(|q| q.need.tolerance()).min().unwrap_or(0)
    }

    /// Quorums of any `least` out of `count` replicas.
    pub fn counted(count: u64, least: u64, at: FieldRef) -> Self {
        Self { count, all: vec![Quorum { purpose: Purpose::Write, need: Need::Count { least, of: count }, at }] }
    }

    /// The largest quorum size; None where an expression or witnesses define the quorums.
    pub fn most(&self) -> Option<u64> {
        let plain = |q: &Quorum| match q.need {
            Need::Count { least, of } if of == self.count => Some(least),
            _ => None,
        };
        self.all.iter().map(plain).collect::<Option<Vec<u64>>>()?.into_iter().max()
    }
}

impl DatasetView<'_> {
    /// The quorums that reads, writes and elections need.
    /// None for a managed store, purely regional quorums, or a single leader without failover.
    pub fn quorums(&self, t: &mut Provenance) -> Option<Quorums> {
        let r = self.replication();
        let scheme = t.take(r.scheme())?;
        if let Some(pair) =
            r.raw.quorum.as_ref().filter(|_| !matches!(scheme, Scheme::ExternalManaged | Scheme::Custom))
        {
            let (reads, writes) = (pair.reads.as_ref()?, pair.writes.as_ref()?);
            // A consistency level is left only where the number of replicas is not stated.
            if Level::is_name(&reads.0) || Level::is_name(&writes.0) {
                t.wait_for(r.at.field("replication.n"));
                return None;
            }
            let at = r.at.field("replication.quorum");
            t.note(at, Origin::Stated, Shown::Text(format!("reads {reads}, writes {writes}").into()));
            let system = QuorumSystem::from_both(&reads.0, &writes.0).ok()?;
            let one = |purpose| Quorum { purpose, need: Need::Sets(Box::new(system.clone()), purpose), at };
            return Some(Quorums {
                count: system.names().len() as u64,
                all: vec![one(Purpose::Read), one(Purpose::Write)],
            });
        }
        // A dataset that never reaches its quorum has no fault tolerance.
        if self.unreachable().iter().any(|setting| setting.fails) {
            return None;
        }
        let count = t.take(r.n())?;
        let mut all = Vec::new();
        let mut add = |purpose, known: Known<u64>, of, t: &mut Provenance| -> Option<()> {
            let at = known.at;
            all.push(Quorum { purpose, need: Need::Count { least: t.take(known)?, of }, at });
            Some(())
        };
        let writing = if scheme.is_consensus() { t.take(r.acknowledging())? } else { count };
        let own = |pick: fn(&OperationReplication) -> Option<u64>| {
            self.operations().filter(move |o| o.raw.replication.as_ref().and_then(pick).is_some())
        };
        match scheme {
            s if s.is_consensus() => {
                add(Purpose::Write, r.w(), writing, t)?;
                add(Purpose::Election, r.election_quorum(), count, t)?;
            }
            Scheme::LeaderlessQuorum if r.raw.quorum_scope != Some(QuorumScope::Local) => {
                add(Purpose::Read, r.r(), count, t)?;
                add(Purpose::Write, r.w(), count, t)?;
                for o in own(|r| r.r).filter(OperationView::reads) {
                    add(Purpose::Read, o.r(), count, t)?;
                }
            }
            Scheme::LeaderlessQuorum => {
                t.take(r.quorum_scope());
                let regions = r.by_region(count, t)?;
                let reads = own(|r| r.r).filter(OperationView::reads).map(|o| (Purpose::Read, o.r()));
                let writes = own(|r| r.w).filter(OperationView::writes).map(|o| (Purpose::Write, o.w()));
                // A larger quorum spans regions.
                let is_local =
                    |(_, size): &(Purpose, Known<u64>)| regions.iter().all(|of| size.value <= Some(of.len() as u64));
                for (purpose, known) in [(Purpose::Read, r.r()), (Purpose::Write, r.w())]
                    .into_iter()
                    .chain(reads.chain(writes).filter(is_local))
                {
                    let stated = if known.stated() { t.take(known.clone()) } else { None };
                    let each = regions.iter().map(|of| (stated.unwrap_or(majority(of.len() as u64)), of.clone()));
                    all.push(Quorum { purpose, need: Need::Each(each.collect_vec()), at: known.at });
                }
                return Some(Quorums { count, all });
            }
            s if s.is_single_leader() && t.take(r.failover_mode()) != Some(FailoverMode::None) => {
                add(Purpose::Write, r.needed_by_leader(), count, t)?;
                if r.failover_promote_rule().value == Some(PromoteRule::MajorityElection) {
                    t.take(r.failover_promote_rule());
                    add(Purpose::Election, r.election_quorum(), count, t)?;
                }
            }
            _ => return None,
        }
        for o in own(|r| r.w).filter(OperationView::writes) {
            add(Purpose::Write, o.w(), writing, t)?;
        }
        Some(Quorums { count, all })
    }
}

impl ReplicationView<'_> {
    /// A read and a write that a quorum expression allows although they share no node, in words.
    pub fn disjoint(&self) -> Option<String> {
        let pair = self.raw.quorum.as_ref()?;
        let (reads, writes) = (pair.reads.as_ref()?, pair.writes.as_ref()?);
        let error = QuorumSystem::from_both(&reads.0, &writes.0).err()?;
        matches!(error, quorum::Error::Disjoint { .. }).then(|| error.to_string())
    }

    /// The replicas that acknowledge writes: all that hold data, and witnesses where it is stated that they do.
    pub fn acknowledging(&self) -> Known<u64> {
        if self.raw.witness_acks == Some(true) { self.n() } else { self.data_copies() }
    }

    /// Whether the set of replicas that have to be in sync may shrink: stated, else it may where its minimum is stated.
    pub fn in_sync_set(&self) -> Known<InSyncSet> {
        let stated = self.raw.in_sync.as_ref();
        if stated.is_some_and(|s| s.set.is_none() && s.min.is_some()) {
            return Known::derived(InSyncSet::Dynamic, self.at.field("replication.in_sync.min"));
        }
        let at = self.at.field("replication.in_sync.set");
        resolve(self.system(), at, stated.and_then(|s| s.set), || *Defaults::<InSync>::set())
    }

    /// The zone of each replica, with patterns expanded: stated, else round robin over the first region.
    /// The error explains why a replica has no zone.
    pub fn zones(&self, t: &mut Provenance) -> Option<Result<Vec<Id>, String>> {
        // A provider has replicas in every zone that the placement names.
        if self.raw.n.or(self.raw.voters).is_none()
            && self.raw.placement.is_some()
            && self.system().dataset(self.id).is_some_and(|d| d.is_opaque())
        {
            return Some(Ok(self.system().zones_of(&t.take(self.placement())?)));
        }
        let count = usize::try_from(t.take(self.n())?).ok()?;
        self.zones_for(count, t)
    }

    /// The same for another number of replicas: the names of a quorum expression.
    pub fn zones_for(&self, count: usize, t: &mut Provenance) -> Option<Result<Vec<Id>, String>> {
        let zones = self.system().zones_of(&t.take(self.placement())?);
        if let Some(why) = self.placement_short_of(count) {
            return Some(Err(why));
        }
        Some(Ok(zones.iter().cycle().take(count).copied().collect_vec()))
    }

    /// The replicas of each region; None if there are several regions and the placement is not stated.
    fn by_region(&self, count: u64, t: &mut Provenance) -> Option<Vec<Vec<usize>>> {
        let all = usize::try_from(count).ok()?;
        if self.raw.placement.is_none() {
            return (self.system().brief.region.len() < 2).then(|| vec![(0..all).collect_vec()]);
        }
        let zones = self.zones(t)?.ok()?;
        let mut regions: Vec<(&str, Vec<usize>)> = Vec::new();
        for (i, zone) in zones.iter().enumerate() {
            match regions.iter_mut().find(|(region, _)| *region == region_of(zone)) {
                Some((_, of)) => of.push(i),
                None => regions.push((region_of(zone), vec![i])),
            }
        }
        Some(regions.into_iter().map(|(_, of)| of).collect_vec())
    }

    /// Whether the leader checks its lease against a clock after a read arrives.
    /// A lease counted in ticks is unsafe, because it does not expire while the process is paused.
    pub fn lease_by_clock(&self) -> bool {
        self.can(Ability::LeaseByClock) || self.can(Ability::NoInstances)
    }

    /// The stated product of its dataset.
    pub(super) fn product(&self) -> Option<StoreProduct> {
        self.system().brief.dataset.get(self.id).and_then(|d| d.product)
    }

    /// Whether quorums are counted within one of several regions.
    pub fn counts_in_region(&self) -> bool {
        *self.stated().quorum_scope() == Some(QuorumScope::Local) && self.spans_regions()
    }

    /// Whether its replicas are in more than one region.
    pub fn spans_regions(&self) -> bool {
        let zones = self.placement().value.map(|p| self.system().zones_of(&p)).unwrap_or_default();
        // A pattern can name more zones than there are replicas.
        let is_pattern = self.raw.placement.elements().any(|zone| zone.ends_with('*'));
        let used =
            self.raw.n.or(self.raw.voters).filter(|_| is_pattern && self.raw.witnesses.or(self.raw.learners).is_none());
        zones.iter().take(used.map_or(usize::MAX, |n| n as usize)).any(|z| region_of(z) != region_of(&zones[0]))
    }
}

impl ServiceView<'_> {
    /// The distinct zones of its instances; unknown for an external service.
    pub fn zones(&self, t: &mut Provenance) -> Option<Vec<Id>> {
        if self.is_external() {
            return None;
        }
        let mut zones = self.system().zones_of(&t.take(self.placement())?);
        zones.sort_unstable();
        zones.dedup();
        Some(zones)
    }

    /// The factor by which the load on each remaining instance grows when `lost` of its `zones` fail; infinite if none remains.
    /// Instances that do not divide evenly make some zones larger, and those are the ones that fail.
    pub fn growth_without(&self, lost: u64, zones: u64, t: &mut Provenance) -> f64 {
        if self.raw.sites.is_some() {
            return self.growth_without_largest(super::loss::Unit::Zone, lost);
        }
        let uneven = self.stated().replicas().is_some_and(|n| n.checked_rem(zones) != Some(0));
        let instances = uneven.then(|| t.take(self.replicas())).flatten().unwrap_or(zones);
        let left = instances_left(instances, zones, lost);
        if self.has_one_active() && left > 0 { 1.0 } else { instances as f64 / left as f64 }
    }
}
