//! Facts of datasets, operations, replication and partitioning whose default depends on other fields.

use crate::collect::Opaque;
use crate::formulas::consensus::etcd::ELECTION_PER_HEARTBEAT;
use crate::model::brief::catalogue::Ability;

use crate::formulas::shard_limit::Limits;
use crate::model::system::facts::prelude::*;
use crate::model::system::product_defaults::Maker;

/// The smallest majority of n.
pub fn majority(n: u64) -> u64 {
    n / 2 + 1
}

impl DatasetView<'_> {
    /// Concurrent writers of one item: stated, else many if the scheme or the stance allows them.
    pub fn concurrent_writers(&self) -> Known<ConcurrentWriters> {
        resolve(self.system(), self.at.field("concurrent_writers"), self.raw.concurrent_writers, || {
            let scheme = self.replication().scheme().value.unwrap_or(Scheme::ConsensusRaft);
            let many = scheme.is_multi_writer() || self.raw.cap_on_partition == Some(CapStance::Ap);
            Some(if many { ConcurrentWriters::Many } else { ConcurrentWriters::OnePerKey })
        })
    }

    /// The stated RPO, without a default: only a stated target can be missed.
    pub fn promised_rpo(&self) -> Known<Or<Span, UnboundedWord>> {
        resolve(self.system(), self.at.field("rpo"), self.raw.rpo, || None)
    }

    /// Whether it is stated that all reads return the latest write.
    pub(crate) fn reads_latest(&self) -> bool {
        let from_leader = |path: Known<ReadPath>| {
            path.stated()
                && !matches!(path.value, Some(ReadPath::Nearest | ReadPath::Follower | ReadPath::FollowerSession))
        };
        let latest = |o: OperationView<'_>| {
            o.claimed().value.is_some_and(|claim| claim.linearizable() || claim.has(Guarantee::Ryw))
                || from_leader(o.read_path())
        };
        let mut reads = self.operations().filter(|o| o.reads() && !o.writes()).peekable();
        if reads.peek().is_some() { reads.all(latest) } else { from_leader(self.replication().read_path()) }
    }

    /// The workloads that touch it, with their place in the file.
    pub fn workloads(&self) -> impl Iterator<Item = WorkloadView<'_>> {
        Opaque(
            self.system()
                .workloads()
                .zip(&self.system().graph.reach)
                .filter(|(_, r)| r.datasets.contains(self.id))
                .map(|(w, _)| w),
        )
    }

    /// The replicas that count for a quorum: those in the clients' region for local quorums, else all.
    pub fn counted_copies(&self) -> Known<u64> {
        let r = self.replication();
        let n = r.n();
        if r.scheme_used() != Scheme::LeaderlessQuorum || r.raw.quorum_scope != Some(QuorumScope::Local) {
            return n;
        }
        let home = self.workloads().next().and_then(|w| w.main_region().value);
        let (Some(home), Some(copies), Some(placed)) = (home, n.value, r.placement().value) else { return n };
        if r.placement_short().is_some() {
            return Known { value: None, at: r.at.field("replication.placement"), origin: Origin::Missing };
        }
        let zones = self.system().zones_of(&placed);
        let copies = usize::try_from(copies).unwrap_or(usize::MAX).min(10_000);
        let within = |region: &str| zones.iter().cycle().take(copies).filter(|z| region_of(z) == region).count();
        // Clients outside the regions of the replicas use one of those.
        let elsewhere = || zones.first().map_or(0, |zone| within(region_of(zone)));
        match Some(within(home.as_ref())).filter(|near| *near > 0).unwrap_or_else(elsewhere) {
            0 => n,
            near => Known::derived(near as u64, r.at.field("replication.placement")),
        }
    }

    /// Peak requests per second that reach it: the peak of each workload that touches it, times the calls that carry it.
    pub fn rate_peak(&self) -> Known<Rate> {
        let mut total = 0.0;
        let mut origin = Origin::Stated;
        for w in self.workloads() {
            let rate = w.rate_peak();
            if !rate.stated() {
                origin = Origin::Assumed;
            }
            total += rate.value.map_or(0.0, Rate::get);
        }
        let at = self.workloads().next().map_or_else(|| self.at, |w| w.at.field("rate_peak"));
        let value = (total > 0.0).then(|| Rate::base(total));
        let origin = if value.is_some() { origin } else { Origin::Missing };
        Known { value, at, origin }
    }
}

impl OperationView<'_> {
    /// Its consistency: stated, else linearizable where a wrong answer costs most, else session guarantees.
    pub fn consistency(&self) -> Known<Consistency> {
        resolve(self.system(), self.at.field("consistency"), self.raw.consistency.clone(), || {
            let class = self.dataset.class().value;
            let semantics = self.dataset.raw.semantics;
            let strict = matches!(class, Some(DataClass::Money | DataClass::Inventory | DataClass::Identity))
                || matches!(semantics, Some(Semantics::Lock | Semantics::Sequence));
            Some(if strict {
                Consistency::Level(Level::Linearizable)
            } else {
                Consistency::Session(vec![Guarantee::Ryw, Guarantee::Mr])
            })
        })
    }

    /// The stated consistency, without a default: only a stated guarantee can be violated.
    pub fn claimed(&self) -> Known<Consistency> {
        resolve(self.system(), self.at.field("consistency"), self.raw.consistency.clone(), || None)
    }

    /// Whether it reads.
    pub fn reads(&self) -> bool {
        matches!(
            self.raw.kind,
            Some(
                OperationKind::Read
                    | OperationKind::Scan
                    | OperationKind::MultiRead
                    | OperationKind::Rmw
                    | OperationKind::Cas
            )
        )
    }

    /// Whether it writes.
    pub fn writes(&self) -> bool {
        matches!(
            self.raw.kind,
            Some(
                OperationKind::Write
                    | OperationKind::Cas
                    | OperationKind::Rmw
                    | OperationKind::MultiWrite
                    | OperationKind::Delete
            )
        )
    }

    /// Its replication scheme: its own, else the dataset's.
    pub fn scheme(&self) -> Known<Scheme> {
        self.own(|r| r.scheme, "replication.scheme").unwrap_or_else(|| self.dataset.replication().scheme())
    }

    /// The read quorum: its own, else the dataset's.
    pub fn r(&self) -> Known<u64> {
        self.own(|r| r.r, "replication.r").unwrap_or_else(|| self.dataset.replication().r())
    }

    /// The write quorum: its own, else the dataset's.
    pub fn w(&self) -> Known<u64> {
        self.own(|r| r.w, "replication.w").unwrap_or_else(|| self.dataset.replication().w())
    }

    /// The read path: its own, else the dataset's.
    pub fn read_path(&self) -> Known<ReadPath> {
        self.own(|r| r.read_path, "replication.read_path").unwrap_or_else(|| self.dataset.replication().read_path())
    }

    /// The acknowledgement level: its own, else the dataset's.
    pub fn ack_level(&self) -> Known<AckLevel> {
        self.own(|r| r.ack_level, "replication.ack_level").unwrap_or_else(|| self.dataset.replication().ack_level())
    }

    /// Whether it may see unacknowledged writes: its own, else the dataset's.
    pub fn dirty_reads(&self) -> Known<bool> {
        self.own(|r| r.dirty_reads, "replication.dirty_reads")
            .unwrap_or_else(|| self.dataset.replication().dirty_reads())
    }

    /// Its session token: its own, else the dataset's.
    pub fn session_token(&self) -> Known<ReplicationSessionToken> {
        self.own(|r| r.session_token, "replication.session_token")
            .unwrap_or_else(|| self.dataset.replication().session_token())
    }

    fn own<T>(&self, pick: impl FnOnce(&OperationReplication) -> Option<T>, field: &'static str) -> Option<Known<T>> {
        let value = pick(self.raw.replication.as_ref()?)?;
        Some(Known { value: Some(value), at: self.at.field(field), origin: Origin::Stated })
    }
}

impl ReplicationView<'_> {
    fn scheme_used(&self) -> Scheme {
        self.scheme().value.unwrap_or(Scheme::ConsensusRaft)
    }

    /// The voters that hold data: stated, else the stated replicas without the witnesses.
    pub fn voters(&self) -> Known<u64> {
        resolve(self.system(), self.at.field("replication.voters"), self.raw.voters, || {
            let replicas = self.raw.n.map(|n| n.saturating_sub(self.raw.witnesses.unwrap_or(0)).max(1));
            replicas.or(*Defaults::<Replication>::voters())
        })
    }

    /// Whether `n` alone gives the size of a group that is known to use consensus.
    fn is_counted_by_n(&self) -> bool {
        let voters = self.at.field("replication.voters");
        self.raw.n.is_some_and(|n| n > self.raw.witnesses.unwrap_or(0))
            && self.raw.voters.is_none()
            && self.scheme().stated()
            && self.system().set_aside(&voters).is_none()
    }

    /// The number of replicas: voters and witnesses for consensus, else n; one for scheme none.
    pub fn n(&self) -> Known<u64> {
        let scheme = self.scheme_used();
        if scheme.is_consensus() && !self.is_counted_by_n() {
            let voters = self.voters();
            let witnesses = self.raw.witnesses.unwrap_or(0);
            return voters.map(|v| v + witnesses);
        }
        if self.raw.n.is_none() && self.raw.scheme == Some(Scheme::None) && self.scheme().stated() {
            return Known::derived(1, self.at.field("replication.n"));
        }
        resolve(self.system(), self.at.field("replication.n"), self.raw.n, || {
            Some(if scheme == Scheme::None { 1 } else { 3 })
        })
    }

    /// Whether the brief describes it. A product alone says how a dataset would be replicated, but not that it is.
    pub(crate) fn is_described(&self) -> bool {
        let scheme = self.scheme();
        // A single replica behaves alike under any scheme.
        scheme.origin == Origin::Stated
            || self.raw.n == Some(1)
            || scheme.stated()
                && (scheme.value == Some(Scheme::ExternalManaged) || self.n().stated() || self.placement().stated())
    }

    /// Whether only its product suggests a leader with followers. A single instance has none that could lack a write.
    pub(crate) fn may_be_one_instance(&self) -> bool {
        !self.is_described() && self.scheme().stated() && self.scheme().value.is_some_and(Scheme::is_single_leader)
    }

    /// Replicas that hold data: n without the witnesses.
    pub fn data_copies(&self) -> Known<u64> {
        match self.scheme_used().is_consensus() {
            true if self.is_counted_by_n() => self.n().map(|n| n - self.raw.witnesses.unwrap_or(0)),
            true => self.voters(),
            false => self.n(),
        }
    }

    /// The read quorum: stated, else a majority without a leader, else the leader alone.
    pub fn r(&self) -> Known<u64> {
        resolve(self.system(), self.at.field("replication.r"), self.raw.r, || {
            let n = self.n().value?;
            Some(if self.scheme_used() == Scheme::LeaderlessQuorum { majority(n) } else { 1 })
        })
    }

    /// The write quorum: stated, else derived from the scheme.
    pub fn w(&self) -> Known<u64> {
        let at = self.at.field("replication.w");
        if let Some(w) = self.raw.w {
            return Known { value: Some(w), at, origin: Origin::Stated };
        }
        let n = self.n();
        let scheme = self.scheme();
        // The write concern of a product such as MongoDB may be stated as its acknowledgements.
        if let (Some(Or::A(acks)), Origin::Product(_)) = (self.raw.acks, scheme.origin)
            && scheme.value.is_some_and(Scheme::is_consensus)
        {
            return Known::derived(acks, at);
        }
        // A value derived from a stated scheme and a stated count is not a default.
        let origin = if n.origin.assumed() || scheme.origin.assumed() { Origin::Assumed } else { Origin::Derived };
        let Some(n) = n.value else { return Known { value: None, at, origin: Origin::Missing } };
        let w = match scheme.value.unwrap_or(Scheme::ConsensusRaft) {
            Scheme::None | Scheme::SingleLeaderAsync => 1,
            Scheme::SingleLeaderSemisync => (self.k().value.unwrap_or(1) + 1).min(n),
            Scheme::SingleLeaderSyncall => match (self.in_sync_set().value, self.acks().value) {
                (Some(InSyncSet::Dynamic), Some(Or::A(acks))) => acks,
                (Some(InSyncSet::Dynamic), _) => self.in_sync_min().value.unwrap_or(1),
                _ => n,
            },
            Scheme::Chain | Scheme::MultiLeaderCertified => n,
            Scheme::ConsensusBft => (2 * n) / 3 + 1,
            s if s.is_consensus() => majority(n).min(self.acknowledging().value.unwrap_or(n)),
            Scheme::LeaderlessQuorum => return Known { value: Some(majority(n)), at, origin: Origin::Assumed },
            _ => 1,
        };
        Known { value: Some(w), at, origin }
    }

    /// The election quorum: stated, else a majority.
    pub fn election_quorum(&self) -> Known<u64> {
        let at = self.at.field("replication.election_quorum");
        let n = self.n();
        // The majority of a stated number is not a default.
        if let (None, Some(n), false) = (self.raw.election_quorum, n.value, n.origin.assumed())
            && self.system().set_aside(&at).is_none()
        {
            return Known::derived(majority(n), at);
        }
        resolve(self.system(), at, self.raw.election_quorum, || n.value.map(majority))
    }

    /// The zone of each replica and witness: stated, else round robin over the first region.
    pub fn placement(&self) -> Known<Vec<Ref<ToZone>>> {
        resolve(self.system(), self.at.field("replication.placement"), self.raw.placement.clone(), || {
            let (region, first) = self.system().brief.region.first()?;
            let n = usize::try_from(self.n().value?).ok()?;
            if first.zone.is_empty() {
                return None;
            }
            Some(first.zone.keys().cycle().take(n).map(|z| Ref::new(&format!("{region}/{z}"))).collect_vec())
        })
    }

    /// The message for a stated placement with fewer zones than replicas. Numbers that depend on zones are then undefined.
    pub fn placement_short(&self) -> Option<String> {
        // The replicas of a managed store are not counted.
        if self.raw.placement.is_none() || matches!(self.scheme_used(), Scheme::ExternalManaged | Scheme::Custom) {
            return None;
        }
        self.placement_short_of(usize::try_from(self.n().value?).ok()?)
    }

    /// The same for the number of replicas in a quorum expression.
    pub fn placement_short_of(&self, copies: usize) -> Option<String> {
        let stated = self.raw.placement.as_ref()?;
        let zones = self.system().zones_of(stated).len();
        let pattern = zones > 0 && stated.iter().any(|z| z.ends_with('*'));
        let is_counted = self.raw.n.or(self.raw.voters).is_some() || self.raw.quorum.is_some();
        let replicas =
            if is_counted { format!("{copies} replicas") } else { format!("a default of {copies} replicas") };
        (!pattern && zones < copies)
            .then(|| format!("placement names {} for {replicas}", crate::text::count(zones, "zone")))
    }

    /// The leader's usual zone: stated, else the first of the placement.
    pub fn leader_home(&self) -> Known<Ref<ToZone>> {
        resolve(self.system(), self.at.field("replication.leader_home"), self.raw.leader_home.clone(), || {
            Some(Ref::new(self.system().zones_of(&self.placement().value?).first()?))
        })
    }

    /// How reads are served: stated, else by quorum where there is no leader, else through the leader with a read index.
    pub fn read_path(&self) -> Known<ReadPath> {
        resolve(self.system(), self.at.field("replication.read_path"), self.raw.read_path, || {
            Some(if self.scheme_used() == Scheme::LeaderlessQuorum { ReadPath::Quorum } else { ReadPath::ReadIndex })
        })
    }

    /// The promotion rule: stated, else a majority election for consensus, else an in-sync replica if others are
    /// ruled out, else any available replica.
    pub fn failover_promote_rule(&self) -> Known<PromoteRule> {
        let stated = self.raw.failover.as_ref().and_then(|f| f.promote_rule);
        let synchronous = matches!(self.scheme_used(), Scheme::SingleLeaderSemisync | Scheme::SingleLeaderSyncall);
        if let (None, true, Some(unclean)) = (stated, synchronous, self.raw.unclean_election) {
            let rule = if unclean { PromoteRule::AnyAlive } else { PromoteRule::MostAdvancedAfterFence };
            return Known::derived(rule, self.at.field("replication.unclean_election"));
        }
        if let Some(rule) = self.promotion_by_arbiter(stated) {
            return rule;
        }
        resolve(self.system(), self.at.field("replication.failover.promote_rule"), stated, || {
            Some(if self.scheme_used().is_consensus() { PromoteRule::MajorityElection } else { PromoteRule::AnyAlive })
        })
    }

    /// Whether it is stated that a replica outside the in-sync set never leads.
    pub fn promotes_in_sync(&self) -> bool {
        self.raw.unclean_election.map_or_else(|| self.provider_keeps_standbys(), |unclean| !unclean)
    }

    /// Whether the old leader is fenced: stated, else derived from the arbiter or the promotion rule.
    pub fn failover_fence_old(&self) -> Known<bool> {
        let stated = self.raw.failover.as_ref().and_then(|f| f.fence_old);
        let promote = self.raw.failover.as_ref().and_then(|f| f.promote_rule);
        let behind_fence = matches!(promote, Some(PromoteRule::MostAdvancedAfterFence | PromoteRule::AnyAfterFence));
        if let Some(fence) =
            self.fence_by_arbiter().filter(|f| stated.is_none() && (f.value == Some(true) || !behind_fence))
        {
            return fence;
        }
        resolve(self.system(), self.at.field("replication.failover.fence_old"), stated, || {
            Some(behind_fence || self.scheme_used().is_consensus())
        })
    }

    /// Failure detection time: stated, else the election timeout.
    pub fn failover_detect(&self) -> Known<Span> {
        let stated = self.raw.failover.as_ref().and_then(|f| f.detect);
        resolve(self.system(), self.at.field("replication.failover.detect"), stated, || self.election_timeout().value)
    }

    /// The granularity of the election timeout: stated, else the heartbeat interval, as in Raft stores.
    /// There is none for a timeout below five heartbeats, or in other schemes.
    pub fn tick(&self) -> Known<Span> {
        resolve(self.system(), self.at.field("replication.tick"), self.raw.tick, || {
            let beat = self.heartbeat().value?;
            let counted = self.scheme_used() == Scheme::ConsensusRaft
                && self.failover_detect().value?.get() >= ELECTION_PER_HEARTBEAT * beat.get();
            Some(if counted { beat } else { Span::base(0.0) })
        })
    }

    /// The write pause of a leader move: stated, else that of a failover.
    pub fn failover_handover(&self, lost: Span) -> Known<Span> {
        let stated = self.raw.failover.as_ref().and_then(|f| f.handover);
        resolve(self.system(), self.at.field("replication.failover.handover"), stated, || Some(lost))
    }

    /// The source of versions: stated, else the leader's log, else the product's clock.
    pub fn version_source(&self) -> Known<VersionSource> {
        resolve(self.system(), self.at.field("replication.version_source"), self.raw.version_source, || {
            Some(match self.product() {
                _ if self.scheme_used().has_leader() => VersionSource::LeaderLog,
                Some(product) if product.stamped_by_clients() => VersionSource::ClientClock,
                _ => VersionSource::ServerClock,
            })
        })
    }

    /// Whether a new leader commits an entry in its term before it serves reads: stated, else yes except in custom schemes.
    pub fn term_start_barrier(&self) -> Known<bool> {
        resolve(self.system(), self.at.field("replication.term_start_barrier"), self.raw.term_start_barrier, || {
            Some(!matches!(self.scheme_used(), Scheme::Custom | Scheme::ConsensusCustom))
        })
    }

    /// The token a session carries: stated, else an index where reads follow a session, else none.
    pub fn session_token(&self) -> Known<ReplicationSessionToken> {
        resolve(self.system(), self.at.field("replication.session_token"), self.raw.session_token, || {
            let follows = self.read_path().value == Some(ReadPath::FollowerSession);
            Some(match self.product() {
                _ if !follows => ReplicationSessionToken::None,
                Some(product) if product.can(Ability::EpochInSession) => ReplicationSessionToken::EpochIndex,
                _ => ReplicationSessionToken::Index,
            })
        })
    }

    /// Median time to make a write durable on one replica.
    pub fn fsync_p50(&self) -> Known<Span> {
        let stated = self.raw.fsync.as_ref().and_then(|f| f.p50);
        resolve(self.system(), self.at.field("replication.fsync.p50"), stated, || Some(Span::base(1.0)))
    }

    /// The 99th percentile of the same.
    pub fn fsync_p99(&self) -> Known<Span> {
        let stated = self.raw.fsync.as_ref().and_then(|f| f.p99);
        resolve(self.system(), self.at.field("replication.fsync.p99"), stated, || Some(Span::base(10.0)))
    }
}

impl PartitioningView<'_> {
    /// Reads per second of one shard: stated, else the limit of the product.
    pub fn shard_cap_rps_r(&self) -> Known<Rate> {
        let stated = self.raw.shard_cap.as_ref().and_then(|cap| cap.rps_r);
        let limit = |limits: Limits, bytes, d: &DatasetView<'_>| limits.reads(bytes, d.reads_latest());
        self.shard_cap("partitioning.shard_cap.rps_r", stated, *Defaults::<ShardCap>::rps_r(), limit)
    }

    /// Writes per second of one shard: stated, else the limit of the product.
    pub fn shard_cap_rps_w(&self) -> Known<Rate> {
        let stated = self.raw.shard_cap.as_ref().and_then(|cap| cap.rps_w);
        let limit = |limits: Limits, bytes, _: &DatasetView<'_>| limits.writes(bytes);
        self.shard_cap("partitioning.shard_cap.rps_w", stated, *Defaults::<ShardCap>::rps_w(), limit)
    }

    fn shard_cap(
        &self,
        field: &'static str,
        stated: Option<Rate>,
        default: Option<Rate>,
        limit: impl FnOnce(Limits, f64, &DatasetView<'_>) -> f64,
    ) -> Known<Rate> {
        let at = self.at.field(field);
        let of_product = || {
            let d = self.system().dataset(self.id)?;
            let product = d.raw.product?;
            // Without a stated size the highest limit is used, so that a finding holds for every size.
            let bytes = d.raw.item_bytes.as_ref().and_then(|size| size.p50).map_or(0.0, Size::get);
            let value = Some(Rate::base(limit(Limits::of(product.word())?, bytes, &d)));
            Some(Known { value, at, origin: Origin::Product(Maker::of_store(product)) })
        };
        stated.is_none().then(of_product).flatten().unwrap_or_else(|| resolve(self.system(), at, stated, || default))
    }

    /// The scheme: stated, else a directory where there is more than one shard.
    pub fn scheme(&self) -> Known<PartitionScheme> {
        resolve(self.system(), self.at.field("partitioning.scheme"), self.raw.scheme, || {
            Some(if self.raw.shards.unwrap_or(1) > 1 { PartitionScheme::Directory } else { PartitionScheme::None })
        })
    }

    /// Distinct shard keys: stated, else the keys of the first workload that touches the dataset.
    pub fn key_cardinality(&self) -> Known<u64> {
        resolve(self.system(), self.at.field("partitioning.key_cardinality"), self.raw.key_cardinality, || {
            let dataset = self.system().dataset(self.id)?;
            dataset.workloads().find_map(|w| w.raw.key_count)
        })
    }

    /// Share of operations that touch more than one shard: stated, else the multi-key share where there is more than one.
    pub fn cross_shard_ops(&self) -> Known<Fraction> {
        resolve(self.system(), self.at.field("partitioning.cross_shard_ops"), self.raw.cross_shard_ops, || {
            if self.raw.shards.unwrap_or(1) <= 1 {
                return Some(Fraction::base(0.0));
            }
            let dataset = self.system().dataset(self.id)?;
            dataset.workloads().find_map(|w| w.multi_key_ops().value)
        })
    }
}

impl ClockView<'_> {
    /// Mean clock uncertainty: stated, else the bound.
    pub fn skew_mean(&self) -> Known<Span> {
        resolve(self.system(), self.at.field("skew_mean"), self.raw.skew_mean, || self.skew_bound().value)
    }
}
