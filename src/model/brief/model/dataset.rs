//! The fields of datasets and operations: declarations only.

use super::Latency;
use super::prelude::*;
use super::special::{Literal, NamedValues};

record! {
    /// What one operation does differently from its dataset.
    OperationReplication {
        /// How this operation is replicated, where it differs from its dataset.
        scheme: Scheme = O unstated "the dataset's" remark "the same for every field here: one store often offers several, such as plain and LWT, read and write concern, a quorum flag";
        /// Replicas that must answer a read.
        r: u64 = O range (1.0, 1000.0) was (1.0, 15.0);
        /// Replicas that must confirm a write.
        w: u64 = O range (1.0, 1000.0) was (1.0, 15.0);
        /// Replicas that serve reads.
        read_path: ReadPath = O;
        /// When a write counts as acknowledged.
        ack_level: AckLevel = O;
        /// Whether reads can return unacknowledged writes.
        dirty_reads: bool = O;
        /// Session token that provides read-your-writes.
        session_token: ReplicationSessionToken = O;
    }
}

record! {
    /// An operation on a dataset and its guarantees.
    Operation {
        /// Read, write, scan, delete, or a read and a write in one.
        kind: OperationKind = H effect Simulated;
        /// Consistency guarantee of the operation.
        consistency: Consistency = H unstated "by class" remark "linearizable for class money, inventory, identity or semantics lock, sequence, else ryw and mr";
        /// Behaviour while replicas cannot reach each other.
        under_partition: UnderPartition = H unstated "fail" default r#""fail""# suggest "fail for writes, stale_read for reads";
        /// Whether repeating the operation is safe, and why.
        idempotent: Idempotent = H when "if retried" unstated "no" default r#""no""# suggest "keyed";
        /// Whether users wait for the result.
        hot_path: bool = D unstated "true" default "true";
        /// Share of the requests to this dataset.
        share: Fraction = D range (0.0, 1.0) unstated "equal parts of its kind in workload.mix" effect Simulated;
        /// Replication settings that differ from the dataset's.
        replication: OperationReplication = O;
        /// Columns whose values it knows; without those of the shard key it asks every shard.
        keys: Vec<String> = O since 5;
    }
}

record! {
    /// Part of a dataset: invariants.
    Invariant {
        /// The invariant, in one sentence.
        text: String = D range (1.0, 200.0);
        /// Scope: one key, one shard, several shards or global.
        scope: InvariantScope = D;
        /// Type of invariant.
        kind: InvariantKind = D;
        /// Operations that could violate it.
        operations: Vec<Ref<ToOwnOperation>> = D;
        /// Mechanism that enforces it.
        guard: InvariantGuard = D default r#""none""#;
        /// Columns that are equal in all rows which one check of it compares.
        keys: Vec<String> = O since 5;
    }
}

record! {
    /// Part of a dataset: durability.
    Durability {
        /// Maximum acceptable probability of losing an object within a year.
        target_annual_loss: f64 = D range (1e-15, 1.0) default "1e-11";
        /// Number of full replicas assumed for durability.
        copies: u64 = D range (1.0, 1000.0) was (1.0, 15.0);
        /// How silent corruption is detected.
        integrity: DurabilityIntegrity = D default r#""none""# effect Recorded;
        /// Number of distinct node sets that hold all replicas of an object (copysets).
        copysets: u64 = D range (1.0, f64::INFINITY);
        /// Whether lost replicas are rebuilt one at a time or in parallel.
        repairs: DurabilityRepairs = D default r#""serial""#;
    }
}

record! {
    /// Part of a dataset: residency.
    Residency {
        /// Regions where the data may be stored.
        allow: Vec<Ref<ToRegion>> = D;
        /// Regions where the data must not be stored.
        deny: Vec<Ref<ToRegion>> = D;
        /// Granularity of the residency rule.
        per: ResidencyPer = D effect Recorded;
        /// Whether indexes and metadata must stay as well.
        metadata: bool = D effect Recorded;
        /// Law or contract behind the rule.
        note: String = D range (0.0, 280.0) effect Recorded;
    }
}

record! {
    /// Part of a dataset: backup.
    Backup {
        /// How copies are taken.
        kind: BackupKind = D default r#""none""#;
        /// Interval between backups; for `pitr`, that at which the log is archived.
        interval: Span = D range (0.0, f64::INFINITY);
        /// Date of the last restore test, or whether there was one.
        restore_tested: Or<Date, bool> = D;
        /// Time that a restore takes, from its start until the dataset answers again.
        restore_time: Span = O since 6 range (0.0, f64::INFINITY);
        /// Whether a copy is kept outside the regions of the dataset.
        off_site: bool = O since 6;
    }
}

record! {
    /// A dataset with one owner and one set of guarantees.
    Dataset {
        /// Kind of data, for example money, user content or a cache.
        class: DataClass = H unstated "money" default r#""money""# suggest "user_content is the common one" effect Simulated
            served Read;
        /// The product that stores it: postgresql, kafka, s3.
        product: StoreProduct = O since 2 effect Simulated served Read;
        /// The database that a hosted product runs, where it offers several: postgresql, mysql.
        engine: StoreProduct = O since 5 unstated "that of the product" served Read;
        /// Measured or promised availability of a store that a provider runs.
        availability: Fraction = O since 5 range (0.0, 1.0) unstated "the SLA of the product" served Read;
        /// Maximum rate of reads and writes together.
        capacity: Rate = O since 6 range (0.0, f64::INFINITY) unstated "the limits of its shards and nodes" effect Simulated
            served Read;
        /// Maximum rate of reads and writes of one node.
        node_capacity: Rate = O since 6 range (0.0, f64::INFINITY) unstated "topology.node_capacity.rps" effect Simulated
            served Read;
        /// Utilisation of its busiest node at the peak.
        util_peak: Fraction = O since 6 range (0.0, 1.0) effect Simulated served Read;
        /// Disk of one node, or the storage of a managed store.
        disk: Size = O since 6 range (0.0, f64::INFINITY) unstated "topology.node_capacity.bytes" served ByRule;
        /// Connections that it accepts; where a pool is spread over several nodes, those of all of them.
        max_connections: u64 = O since 6 range (1.0, f64::INFINITY) served ByRule;
        /// Latency of a read or a write under normal load.
        latency: Latency = O since 6 served Read;
        /// Service time: how long one read or write occupies a server.
        service_time: ServiceTime = O since 6 served Read;
        /// Data type, for example a register, a counter or a set.
        semantics: Semantics = H unstated "document" default r#""document""# suggest "document" effect Simulated
            served Correctness;
        /// Invariants that must always hold.
        invariants: Vec<Invariant> = H unstated "one: non_negative, scope key, guard none" remark "CON-09 fires without them" default r#"[{ text = "no value is negative", scope = "key", kind = "non_negative", guard = "none" }]"#
            served Correctness;
        /// Whether this dataset is authoritative when others disagree.
        system_of_record: bool = H unstated "true" default "true" suggest "true" served Read;
        /// Current size of the data.
        size: Size = D range (0.0, f64::INFINITY) served Operations;
        /// Data that is added over time, without replicas.
        growth: DataGrowth = O since 6 range (0.0, f64::INFINITY) served Operations;
        /// The size of one item.
        item_bytes: SizePair = D unstated "1 kB, 10 kB" default r#"{ p50 = "1 kB", p99 = "10 kB" }"# suggest "1 kB (YCSB)"
            served Read;
        /// Number of random bits in a generated id.
        id_bits: u64 = O range (1.0, 512.0) unstated "122" default "122" suggest "122 (random UUID)"
            served Correctness;
        /// RPO: maximum time span of acknowledged writes that may be lost.
        rpo: Or<Span, UnboundedWord> = H range (0.0, f64::INFINITY) unstated "0s" default r#""0s""#
            served Correctness;
        /// RTO: maximum time until the dataset is available again.
        rto: Or<Span, UnboundedWord> = H range (0.0, f64::INFINITY) suggest "60s" served Read;
        /// Maximum age of data returned by reads.
        staleness_bound: Or<Span, UnboundedWord> = H when "if an operation is below causal or reads replicas" range (0.0, f64::INFINITY) unstated "0s" default r#""0s""# suggest "1s with EL"
            served Correctness;
        /// How safe acknowledged writes have to be.
        durability: Durability = D unstated "target_annual_loss 1e-11, copies = copies that hold data, integrity none, copysets = one per shard, repairs serial" default r#"{ target_annual_loss = 1e-11, integrity = "none", repairs = "serial" }"# suggest "1e-11 (eleven nines class, S3 public design target)"
            served Correctness;
        /// Legal or contractual limits on the storage location.
        residency: Or<Residency, NoneWord> = H unstated "allow = the first region only" suggest "\"none\" where no law or contract binds"
            served Correctness;
        /// Retention period of the data.
        retention: Or<Span, UnboundedWord> = D range (0.0, f64::INFINITY) unstated "unbounded" default r#""unbounded""# suggest "unbounded" effect Simulated
            served Read;
        /// How deletes are implemented.
        delete_semantics: DatasetDeleteSemantics = D unstated "tombstone" default r#""tombstone""# suggest "tombstone"
            served Correctness;
        /// Priority during a partition: consistency or availability (CAP).
        cap_on_partition: CapStance = H unstated "CP" remark "CON-13 fires without it" default r#""CP""# suggest "CP for class money, inventory, identity or semantics lock, sequence; else per_operation"
            served Correctness;
        /// Priority without a partition: consistency or latency (PACELC).
        pacelc_else: PacelcElse = H unstated "EC" remark "CON-13 fires without it" default r#""EC""# suggest "EC with CP, EL with AP (Abadi, PACELC)"
            served Correctness;
        /// Functionality that remains in degraded mode.
        degraded_mode: DegradedMode = H unstated "reject" default r#""reject""# suggest "read_only with CP, stale_serve with AP"
            served Read;
        /// How diverged replicas are reconciled.
        reconcile: Reconcile = H when "if AP" unstated "none" default r#""none""# effect Recorded;
        /// Whether several clients or sites may write the same item concurrently.
        concurrent_writers: ConcurrentWriters = H when "if AP" unstated "by scheme" remark "many if the scheme is leaderless, multi_leader or crdt, or the stance AP, else one_per_key"
            served Correctness;
        /// How conflicts between concurrent writes are resolved.
        conflict_policy: ConflictPolicy = H when "if many concurrent writers" unstated "vector_clock_siblings" remark "CON-11 fires without it; moot with one_per_key" default r#""vector_clock_siblings""#
            served Correctness;
        /// Backups, in addition to the replicas.
        backup: Backup = H when "if system_of_record" unstated "kind none" remark "DUR-03 fires without it" default r#"{ kind = "none" }"# suggest "pitr, restore tested each quarter"
            served Correctness;
        /// SQL that creates the tables of flows, and inserts their first rows.
        tables: String = O since 5 range (0.0, 4000000.0) served Correctness;
        /// Keys and values with which flows start, in a dataset without tables.
        keys: NamedValues<Literal> = O since 5 served Correctness;
        /// How the dataset is replicated.
        replication: Replication = H served Read;
        /// How the dataset is split into shards.
        partitioning: Partitioning = H when "if it does not fit on one node" served Read;
        /// Phase in which it begins.
        added: Ref<ToPhase> = O since 5 unstated "it exists today" served Operations;
        /// Phase in which it goes away.
        removed: Ref<ToPhase> = O since 5 unstated "it stays" served Operations;
    } tables {
        /// The operations on it.
        operation: Map<Operation>;
    }
}
