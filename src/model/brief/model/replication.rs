//! The fields of replication of a dataset: declarations only.

use super::prelude::*;

crate::words! {
    /// The external system that decides on a failover if the replicas do not vote.
    Arbiter {
        /// Nothing outside the replicas.
        None = "none",
        /// The provider of a managed database, which also fences the old leader: RDS Multi-AZ, Aurora, Cloud SQL.
        Provider = "provider",
        /// A consensus store or a controller; a leader that loses its lease or epoch stops: Patroni with etcd, Kafka.
        Coordinator = "coordinator",
        /// Monitors that promote a replica and cannot stop the old leader: Redis Sentinel.
        Monitors = "monitors",
    }
}

record! {
    /// Part of a replication: failover.
    Failover {
        /// Whether failover is automatic, manual or not available.
        mode: FailoverMode = D default r#""auto""#;
        /// Time without a heartbeat after which the leader counts as failed; consensus adds up to one election timeout.
        detect: Span = D range (0.0, f64::INFINITY);
        /// Time that a new leader needs to catch up with the log.
        catch_up: Span = D range (0.0, f64::INFINITY) default r#""0s""#;
        /// Time to promote a replica once the failure is detected; with replicas in several regions, one in another region.
        /// If only the whole time of a failover is known, state that as `detect`, and 0s here.
        promotion: Span = O since 6 range (0.0, f64::INFINITY);
        /// Which replica may become leader.
        promote_rule: PromoteRule = D;
        /// Whether the old leader is fenced.
        fence_old: bool = D;
        /// The external system that decides on a failover; the replicas then do not vote.
        arbiter: Arbiter = O since 3 unstated "that of the product, else none";
        /// Zone of each member of the arbiter; a failover needs a majority of them.
        arbiter_placement: Vec<Ref<ToZone>> = O since 3;
        /// Planned leader moves per year.
        planned: Rate = D range (0.0, f64::INFINITY) default r#""12/y""#;
        /// Write unavailability during a planned move; almost zero if an up-to-date replica takes over.
        handover: Span = D range (0.0, f64::INFINITY);
        /// Threshold at which a phi accrual detector suspects a node.
        phi: f64 = D range (1.0, 20.0) default "8";
    }
}

record! {
    /// Part of a replication: quorum.
    QuorumPair {
        /// Replica sets that form a read quorum, as an expression.
        reads: QuorumText = D;
        /// Replica sets that form a write quorum, as an expression.
        writes: QuorumText = D;
    }
}

record! {
    /// Part of a replication: in sync.
    InSync {
        /// Whether the in-sync set is fixed or dynamic.
        set: InSyncSet = D default r#""fixed""#;
        /// Minimum size of the in-sync set; below it, writes are rejected.
        min: u64 = D range (1.0, 1000.0) was (1.0, 15.0) default "1";
    }
}

record! {
    /// Part of a replication: async lag.
    AsyncLag {
        /// Median replication lag.
        p50: Span = D range (0.0, f64::INFINITY);
        /// p99 replication lag.
        p99: Span = D range (0.0, f64::INFINITY);
        /// Maximum replication lag.
        max: Or<Span, UnboundedWord> = D range (0.0, f64::INFINITY) default r#""unbounded""#;
    }
}

record! {
    /// Replication settings of a dataset.
    Replication {
        /// How the replicas are kept in step.
        scheme: Scheme = H unstated "consensus_raft" default r#""consensus_raft""# suggest "consensus for CP, leaderless_quorum for AP";
        /// Voters that hold data (consensus); n = voters + witnesses.
        voters: u64 = H when "if consensus" range (1.0, 1000.0) was (1.0, 15.0) unstated "3" default "3" suggest "3 in one region, 5 for coordination and control stores (etcd)";
        /// Members that vote and hold no data.
        witnesses: u64 = D range (0.0, 1000.0) was (0.0, 7.0) unstated "0" default "0" suggest "0";
        /// Whether witnesses acknowledge writes: those of Spanner do, an arbiter of MongoDB does not.
        witness_acks: bool = O since 2 unstated "false" default "false";
        /// Members that hold data and do not vote.
        learners: u64 = D range (0.0, 1000.0) was (0.0, 15.0) unstated "0" default "0" suggest "0";
        /// Zone of each replica.
        placement: Vec<Ref<ToZone>> = H unstated "one copy per zone of the first region, round robin" suggest "one voter per zone";
        /// Preferred zone of the leader.
        leader_home: Ref<ToZone> = D unstated "the first entry of placement" suggest "the region with most clients";
        /// Votes required to elect a leader.
        election_quorum: u64 = H when "if not majority" range (1.0, 1000.0) was (1.0, 15.0) unstated "majority of n" suggest "majority";
        /// Criterion for granting a vote.
        vote_rule: VoteRule = D unstated "term_index" default r#""term_index""# suggest "term_index (Raft paper)";
        /// Replicas that serve reads.
        read_path: ReadPath = H unstated "read_index" remark "quorum where the scheme is leaderless" default r#""read_index""# suggest "read_index";
        /// Share of the reads that replicas answer; the leader answers the others.
        replica_reads: Fraction = O since 7 range (0.0, 1.0) unstated "all or none, as read_path says" effect Simulated;
        /// Whether reads can return writes that are not yet acknowledged.
        dirty_reads: bool = D unstated "false" default "false" suggest "false";
        /// Interval between heartbeats of the leader.
        heartbeat: Span = D range (0.001, f64::INFINITY) was (1.0, 5000.0) unstated "100ms" default r#""100ms""# suggest "100ms (etcd)";
        /// Time without a heartbeat after which followers start an election.
        election_timeout: Span = D range (0.001, f64::INFINITY) was (10.0, 50000.0) unstated "1s" default r#""1s""# suggest "1s; ceiling 50s (etcd)";
        /// Granularity of the followers' election timer; 0 means milliseconds.
        tick: Span = D range (0.0, f64::INFINITY) was (0.0, 50000.0) unstated "0s" remark "the heartbeat where the scheme is consensus_raft and the timeout at least 5 of them" suggest "the heartbeat in etcd";
        /// Whether a candidate checks that it can win before it starts an election (PreVote).
        prevote: bool = D unstated "true" default "true" suggest "true";
        /// Whether a leader steps down when it cannot reach a majority.
        check_quorum: bool = D unstated "true" default "true" suggest "true";
        /// Time for which the leader serves reads without a quorum; 0s disables the lease.
        leader_lease: Span = D range (0.0, f64::INFINITY) unstated "0s" default r#""0s""# suggest "0s; Spanner 10s";
        /// Whether the lease is checked again after the value was read.
        lease_recheck_after_read: bool = D unstated "false" default "false" suggest "true";
        /// Whether a new leader commits an entry in its own term before it serves reads.
        term_start_barrier: bool = D unstated "true" remark "false where the scheme is custom or consensus_custom" default "true" suggest "true (Raft paper)";
        /// How a failed leader is replaced.
        failover: Failover = H when "if single_leader_*" unstated "mode auto" remark "consensus: majority_election, fence_old true; other leaders: any_alive, fence_old false; detect = election_timeout, catch_up 0s, planned 12/y, handover as long as a failover, phi 8" default r#"{ mode = "auto", planned = "12/y", phi = 8 }"# suggest "auto, majority_election, fence_old true";
        /// When a write counts as acknowledged; mem is process memory, received is the operating system's buffer.
        ack_level: AckLevel = D unstated "k_fsync" default r#""k_fsync""# suggest "k_fsync";
        /// Time to flush a write to disk.
        fsync: SpanPair = D unstated "1ms, 10ms" default r#"{ p50 = "1ms", p99 = "10ms" }"# suggest "1ms, 10ms";
        /// How a replica rejoins after a failure.
        rejoin: Rejoin = H when "if quorum scheme" unstated "vote_immediately" remark "QUO-09 checks it only if it is stated" default r#""vote_immediately""# suggest "catch_up_before_vote (Viewstamped Replication)";
        /// How nodes are replaced for maintenance.
        maintenance: Maintenance = D unstated "remove_first" default r#""remove_first""# suggest "remove_first (etcd); replace_first where the new member joins as a learner";
        /// How the member list is changed.
        reconfig: Reconfig = D unstated "single_server" default r#""single_server""# suggest "single_server or joint (Raft paper); gossip: each node its own view";
        /// Source of the version that orders writes.
        version_source: VersionSource = H when "if leaderless, multi-leader or multi-shard transaction" unstated "leader_log with a leader, client_clock for Cassandra, else server_clock" suggest "logical or vector_clock";
        /// Whether commits wait until the clock uncertainty has passed.
        commit_wait: bool = D unstated "false" default "false" suggest "true with truetime (Spanner)";
        /// Number of replicas for schemes other than consensus.
        n: u64 = H when "if not consensus" range (1.0, 1000.0) was (1.0, 15.0) unstated "3" default "3" suggest "3" effect Simulated;
        /// Replicas that must answer a read (R).
        r: u64 = H when "if leaderless" range (1.0, 1000.0) was (1.0, 15.0) unstated "2 of 3, else majority of n" suggest "(3, 2, 2) (Dynamo paper)";
        /// Replicas that must confirm a write (W); the commit quorum for consensus.
        w: u64 = H when "if leaderless" range (1.0, 1000.0) was (1.0, 15.0) unstated "by scheme" remark "async 1, semisync k + 1, syncall n, consensus majority of n; leaderless 2 of 3, else majority of n" suggest "(3, 2, 2) (Dynamo paper)";
        /// Quorums as expressions, if numbers are not sufficient.
        quorum: QuorumPair = O unstated "none" remark "it replaces r and w";
        /// Whether quorums are counted globally or within the client's region.
        quorum_scope: QuorumScope = H when "if multi-region leaderless" unstated "global" default r#""global""# suggest "global";
        /// Whether other nodes can replace unavailable replicas in a quorum (sloppy quorum).
        sloppy_quorum: bool = H when "if leaderless" unstated "false" default "false" suggest "false (Dynamo itself: on)";
        /// Maximum outage for which missed writes are kept as hints.
        hinted_handoff_max: Span = D range (0.0, f64::INFINITY) unstated "180min" default r#""180min""# suggest "180min (Cassandra)";
        /// Whether reads repair stale replicas.
        read_repair: ReadRepair = H when "if leaderless" unstated "blocking" default r#""blocking""# suggest "blocking";
        /// Interval between full repairs (anti-entropy).
        anti_entropy_interval: Span = D range (0.0, f64::INFINITY) unstated "7d" default r#""7d""# suggest "7d";
        /// Time for which tombstones are kept; it must exceed the repair interval.
        tombstone_grace: Span = D range (0.0, f64::INFINITY) unstated "10d" default r#""10d""# suggest "10d (Cassandra)";
        /// Whether a session always uses the same replica.
        sticky_sessions: bool = D unstated "false" default "false";
        /// Latency profile for staleness calculations.
        staleness_profile: StalenessProfile = O unstated "rtt" remark "which is topology.rtt" default r#""rtt""# suggest "the published fits (Probabilistically Bounded Staleness)";
        /// Standbys that must confirm a write (semi-synchronous replication).
        k: u64 = H when "if semisync" range (1.0, 999.0) was (1.0, 14.0) unstated "1" default "1" suggest "1";
        /// Replicas that a writer waits for (in-sync schemes).
        acks: Or<u64, AllWord> = H when "if in_sync dynamic" unstated "all" remark "the default of Kafka clients since 3.0; moot unless the in-sync set is dynamic and the scheme syncall" default r#""all""# suggest "all (Kafka)";
        /// In-sync set: which replicas count as up to date, and the required minimum.
        in_sync: InSync = H when "if sync or semi-sync" unstated "set fixed" remark "min 1 if it is dynamic" default r#"{ set = "fixed" }"# suggest "fixed; Kafka ISR and mirrored queues are dynamic, min 2";
        /// Whether replication falls back to asynchronous when standbys are unavailable.
        sync_degrade: bool = H when "if semisync" unstated "false" default "false" suggest "false";
        /// Whether a replica outside the in-sync set can become leader.
        unclean_election: bool = D unstated "false" default "false" suggest "false (Kafka)";
        /// Session token that provides read-your-writes.
        session_token: ReplicationSessionToken = H when "if follower_session" unstated "none" remark "index with read_path follower_session" default r#""none""# suggest "epoch_index";
        /// Delay of asynchronous replicas behind the leader.
        async_lag: AsyncLag = H when "if any asynchronous leg" remark "its max is unbounded" suggest "1s p50 for managed cross-region asynchronous copies (DynamoDB global tables)";
        /// Most log that a node keeps for a replica or a reader that is behind: the oplog, or the WAL of a slot.
        log_size: Or<Size, UnboundedWord> = O since 6 range (0.0, f64::INFINITY);
        /// Rate at which a node writes that log.
        log_rate: DataGrowth = O since 6 range (0.0, f64::INFINITY) unstated "its writes x item_bytes";
        /// Whether replicas apply writes in the leader's order or their own.
        replica_order: ReplicaOrder = H when "if transactions read replicas" unstated "same_as_leader" default r#""same_as_leader""# suggest "same_as_leader; own: the replica makes commits visible in another order";
        /// Reason for a custom scheme.
        custom_reason: String = H when "if custom, consensus_custom" range (40.0, f64::INFINITY) remark "CHG-04 fires without it" suggest "a scheme of the list";
        /// Whether a new member gets its data before it counts in a quorum.
        bootstrap: bool = O since 5 remark "ROL-14 waits for it when a phase adds members";
    }
}
