//! The words that people write for the keys and values of a brief. Alternatives are separated by spaces.

/// The meaning of a key.
#[derive(Clone, Copy)]
pub(super) enum Meaning {
    /// A field, or one in a table below.
    Field(&'static str),
    /// The same, if the value suits that field.
    Fitting(&'static str),
    /// A rate, whose unit the key names.
    PerSecond(&'static str),
    /// A field, and the words of other fields that the key implies.
    With(&'static str, &'static [(&'static str, &'static str)]),
    /// A table whose keys belong to the table around it.
    Inline,
    /// The number of replicas, which a consensus group calls voters.
    Replicas,
    /// It is expanded in `parts`.
    Later,
}

use Meaning::{Field, Fitting, Inline, Later, PerSecond, Replicas, With};

pub(super) struct Key {
    /// The kinds of table; empty for the top of the file.
    pub tables: &'static str,
    pub written: &'static str,
    pub meaning: Meaning,
}

const fn key(tables: &'static str, written: &'static str, meaning: Meaning) -> Key {
    Key { tables, written, meaning }
}

const P99: &[(&str, &str)] = &[("sli", "latency"), ("objective", "99%")];

#[rustfmt::skip]
pub(super) static KEYS: &[Key] = &[
    key("", "services", Field("service")),
    key("", "datasets database databases store stores", Field("dataset")),
    key("", "calls", Field("call")),
    key("", "queues topic topics", Field("queue")),
    key("", "workloads", Field("workload")),
    key("", "slos", Field("slo")),
    key("", "regions", Field("region")),
    key("", "caches", Field("cache")),
    key("", "flows", Field("flow")),
    key("", "invariants", Field("invariant")),
    key("", "locks", Field("lock")),
    key("", "transactions", Field("transaction")),
    key("", "failures", Field("failure")),
    key("", "risks", Field("risk")),
    key("", "alerts", Field("alert")),
    key("brief", "name", Field("title")),
    key("brief", "description summary", Field("purpose")),
    key("brief", "tier", Field("criticality")),
    key("brief service change risk", "team", Field("owner")),
    key("workload", "entry service", Field("entry_service")),
    key("workload", "rate peak peak_rate", Field("rate_peak")),
    key("workload", "rps qps peak_rps peak_qps", PerSecond("rate_peak")),
    key("workload", "rate_average average_rate avg_rate rate_mean", Field("rate_avg")),
    key("workload", "regions clients", Field("client_regions")),
    key("workload", "fanout", Field("fan_out")),
    key("slo", "target", Fitting("objective")),
    key("slo", "kind type", Field("sli")),
    key("slo", "period", Field("window")),
    key("slo", "availability", With("objective", &[("sli", "availability")])),
    key("slo", "p99 latency_p99", With("threshold", P99)),
    key("region", "zones", Later),
    key("service", "instances pods min_replicas", Field("replicas")),
    key("service", "region regions zone zones", Field("placement")),
    key("service", "dataset database databases stores uses", Field("datasets")),
    key("service", "sla", Field("availability")),
    key("service", "criticality", Field("tier")),
    key("service", "max_rps", PerSecond("capacity")),
    key("service dataset", "utilization utilisation", Field("util_peak")),
    key("service", "capacity_per_instance", Field("instance_capacity")),
    key("service", "p50", Field("latency.p50")),
    key("service", "p99", Field("latency.p99")),
    key("service", "autoscaling autoscale", Field("scaling")),
    key("service", "load_balancing load_balancer", Fitting("balancing")),
    key("service", "cold_start startup_time", Field("startup")),
    key("call", "caller source", Field("from")),
    key("call", "callee target", Field("to")),
    key("call", "max_attempts", Field("attempts")),
    key("call", "retry", Inline),
    key("call", "circuit_breaker", Field("breaker")),
    key("call", "hedging", Field("hedge")),
    key("call", "hedge_after", Field("hedge.after")),
    key("call", "bulkhead concurrency max_in_flight", Fitting("max_concurrency")),
    key("call", "fanout fan_out calls_per_request", Fitting("per_request")),
    key("call queue", "idempotency_key", With("idempotency.key_scope", &[("idempotency.mode", "keyed")])),
    key("call queue", "dedup_window idempotency_key_ttl", Field("idempotency.window")),
    key("backoff", "type strategy", Field("kind")),
    key("backoff", "initial delay min", Field("base")),
    key("backoff", "max max_delay", Field("cap")),
    key("backoff", "multiplier", Field("factor")),
    key("breaker", "threshold error_rate failure_rate error_threshold failure_threshold", Fitting("fail_rate")),
    key("breaker", "open_for open_duration cooldown reset_timeout reset_after", Field("open")),
    key("breaker", "half_open_probes half_open_requests", Field("half_open")),
    key("breaker", "min_requests", Field("min_calls")),
    key("scaling", "target_cpu target_utilization", Field("target")),
    key("hedge", "delay", Field("after")),
    key("dataset", "engine type kind technology database", Fitting("product")),
    key("dataset", "consistency", Later),
    key("dataset", "replicas replication_factor copies", Field("replication.replicas")),
    key("dataset", "region regions zones placement", Field("replication.placement")),
    key("dataset", "sharding", Field("partitioning")),
    key("dataset", "partition_key", Field("partitioning.shard_key")),
    key("dataset", "max_staleness staleness", Field("staleness_bound")),
    key("dataset", "source_of_truth", Field("system_of_record")),
    key("dataset", "ttl", Field("retention")),
    key("dataset", "disk_size memory maxmemory", Field("disk")),
    key("dataset", "operations", Field("operation")),
    key("dataset", "conflict_resolution", Field("conflict_policy")),
    key("replication", "replicas factor replication_factor copies nodes members", Replicas),
    key("replication", "mode type kind protocol strategy", Field("scheme")),
    key("replication", "read_quorum", Field("r")),
    key("replication", "write_quorum", Field("w")),
    key("replication", "sync_replicas sync_standbys", Field("k")),
    key("replication", "region regions zones", Field("placement")),
    key("replication", "leader leader_region primary primary_region", Field("leader_home")),
    key("replication", "min_insync_replicas min_isr", Field("in_sync.min")),
    key("replication", "lag replication_lag", Field("async_lag")),
    key("replication", "max_lag", Field("async_lag.max")),
    key("replication", "read_from reads reads_from", Fitting("read_path")),
    key("replication", "repair_interval", Field("anti_entropy_interval")),
    key("failover", "fence fencing", Field("fence_old")),
    key("failover", "detection detect_after detection_time", Field("detect")),
    key("partitioning", "key partition_key", Field("shard_key")),
    key("partitioning", "partitions count", Field("shards")),
    key("partitioning", "type kind strategy", Field("scheme")),
    key("queue", "producer producers from", Later),
    key("queue", "consumer to", Field("on")),
    key("queue", "type product broker", Field("kind")),
    key("queue", "rate", Field("rate_in")),
    key("queue", "shards", Field("partitions")),
    key("queue", "retention", Field("max_age")),
    key("queue", "visibility_timeout", Field("visibility")),
    key("queue", "max_attempts attempts max_deliveries max_receive_count", Field("max_receives")),
    key("queue", "dead_letter dead_letter_queue", Fitting("dlq")),
    key("queue", "batch_size", Field("batch")),
    key("queue", "max_length max_size max_depth", Field("bound")),
    key("cache limiter shed", "service", Field("on")),
    key("cache", "dataset backing_store", Field("store")),
    key("cache", "hit_rate", Field("hit_ratio")),
    key("cache", "stampede stampede_protection", Fitting("stampede_guard")),
    key("limiter", "rate", Field("limit")),
    key("limiter", "algorithm", Field("kind")),
    key("lock", "lease", Field("ttl")),
    key("lock", "renew_every renew_interval", Field("retry")),
    key("transaction", "type kind pattern", Field("protocol")),
    key("steps", "name", Field("id")),
    key("steps", "service", Field("on")),
    key("steps", "compensate", Field("compensation")),
    key("risk goal", "description summary", Field("text")),
    key("phase", "traffic", Field("share")),
    key("phase", "duration", Field("bake")),
    key("alert", "condition when", Field("threshold")),
    key("risk", "probability", Field("likelihood")),
    key("change", "description", Field("after")),
];

/// Fields of a table below that can be written in the table above it.
pub(super) const UNIQUE: &str =
    "jitter shards shard_key key_shape hot_key failover voters read_path leader_home fence_old";

/// A word for a value.
pub(super) struct Word {
    pub written: &'static str,
    pub means: &'static str,
    /// It has other meanings, so reading it gives a warning.
    pub is_assumed: bool,
}

const fn word(written: &'static str, means: &'static str) -> Word {
    Word { written, means, is_assumed: false }
}

const fn assumed(written: &'static str, means: &'static str) -> Word {
    Word { written, means, is_assumed: true }
}

/// Each applies to the fields that have the word which it means.
pub(super) static WORDS: &[Word] = &[
    word("raft", "consensus_raft"),
    word("paxos multipaxos multi_paxos", "consensus_multipaxos"),
    word("cloudsql", "cloud_sql"),
    word("mongodb_atlas", "atlas"),
    word("zab", "consensus_zab"),
    word("async asynchronous", "single_leader_async"),
    word("semisync semi_sync", "single_leader_semisync"),
    assumed("sync synchronous single_leader_sync", "single_leader_semisync"),
    word("leaderless quorum", "leaderless_quorum"),
    word("lww", "multi_leader_lww"),
    word("managed", "external_managed"),
    word("single", "none"),
    word("strong", "linearizable"),
    word("eventually_consistent", "eventual"),
    word("snapshot_isolation", "snapshot"),
    word("read_your_writes read_my_writes", "ryw"),
    word("monotonic_reads", "mr"),
    word("monotonic_writes", "mw"),
    word("last_write_wins last_writer_wins", "lww"),
    word("automatic", "auto"),
    word("replica replicas followers", "follower"),
    assumed("hash", "consistent_hash"),
    word("consistent_hashing", "consistent_hash"),
    word("modulo", "hash_mod"),
    word("lookup", "directory"),
    word("uuid random", "random_id"),
    word("tenant_id", "tenant"),
    word("timestamp time", "timestamp_prefix"),
    assumed("saga", "saga_orchestrated"),
    word("saga_choreographed choreography", "saga_choreo"),
    word("2pc xa two_phase_commit", "2pc_xa"),
    word("acid local", "local_acid"),
    word("transactional_outbox", "outbox"),
    word("kafka msk event_hubs kinesis redpanda pulsar dynamodb_streams redis_streams log", "broker_log"),
    word("sqs service_bus rabbitmq pubsub", "broker_queue"),
    word("outbox", "db_outbox"),
    word("etcd consul", "consensus_kv"),
    word("zookeeper", "zk"),
    assumed("redis", "redis_single"),
    word("redlock", "redis_multi"),
    word("advisory postgres_advisory", "db_advisory"),
    word("constant", "fixed"),
    word("propagate", "inherit"),
    word("idempotency_key key", "keyed"),
    word("singleflight coalesce request_coalescing", "single_flight"),
    word("least_connections least_requests", "least_loaded"),
    word("az_loss zone_outage", "zone_loss"),
    word("region_outage", "region_loss"),
    word("network_partition partition", "partition_full"),
    word("dependency_down dependency_outage dependency_failure", "dep_down"),
    word("dependency_slow", "dep_slow"),
    word("medium", "med"),
    word("critical", "page"),
    word("warning", "ticket"),
    word("clock_skew", "clock_drift"),
    word("analytics", "telemetry"),
    word("audit", "log"),
    word("snapshots", "snapshot"),
    assumed("exactly_once", "effectively_once"),
    word("hash_slots", "directory"),
    word("pg timescaledb", "postgresql"),
    word("aurora_mysql aurora_postgresql", "aurora"),
];

/// The field that a single value in place of a table states.
pub(super) struct MainField {
    pub table: &'static str,
    /// Or `true` or `false`, for a value that only switches the table on or off.
    pub field: &'static str,
    pub with: &'static [(&'static str, &'static str)],
}

const fn main(table: &'static str, field: &'static str) -> MainField {
    MainField { table, field, with: &[] }
}

impl MainField {
    const fn with(self, with: &'static [(&'static str, &'static str)]) -> Self {
        Self { with, ..self }
    }
}

/// The first whose field suits the value applies.
pub(super) static MAIN_FIELDS: &[MainField] = &[
    main("deadline", "source"),
    main("deadline", "value").with(&[("source", "fixed")]),
    main("backoff", "kind"),
    main("backoff", "base"),
    main("retry_budget", "kind"),
    main("retry_budget", "fraction").with(&[("kind", "ratio")]),
    main("retry_budget", "false").with(&[("kind", "none")]),
    main("breaker", "kind"),
    main("breaker", "false").with(&[("kind", "none")]),
    main("hedge", "after"),
    main("idempotency", "mode"),
    main("replication", "scheme"),
    main("partitioning", "scheme"),
    main("failover", "mode"),
    main("backup", "kind"),
    main("backup", "interval").with(&[("kind", "snapshot")]),
    main("fencing", "token"),
    main("fencing", "true").with(&[("token", "monotonic")]),
    main("fencing", "false").with(&[("token", "none")]),
    main("service_time", "mean"),
    main("bulk", "messages"),
    main("skew", "kind"),
    main("arrival", "kind"),
    main("rollback", "how"),
    main("outbox", "via"),
    main("traffic_steering", "kind"),
];

/// Keys that are not accepted, because they could be misread: the kind of table, the keys, and how to write them.
pub(super) static ADVICE: &[(&str, &str, &str)] = &[
    ("call", "retries retry retry_count num_retries", "write `attempts = {n+1}`, which counts the first attempt too"),
    ("queue", "retries max_retries", "write `max_receives = {n+1}`, which counts the first delivery too"),
    ("call queue", "idempotent", "write `idempotency = \"keyed\"`, or \"natural\" if a repetition changes nothing"),
    ("service", "calls depends_on dependencies", "write a table `[call.NAME]` with `from` and `to` for each"),
    ("service", "timeout", "a timeout belongs in the `[call.NAME]` of the caller"),
    (
        "service call",
        "rate_limit",
        "write a table `[limiter.NAME]` with `on`, `kind = \"token_bucket\"` and `limit = \"100/s\"`",
    ),
    ("call", "protocol transport", "no number depends on the protocol; keep it as a comment"),
    ("cache", "product engine type", "no number depends on the product of a cache; keep it as a comment"),
    ("queue", "key partition_key", "write `ordering = \"per_key\"`, and keep the name of the key as a comment"),
    (
        "service",
        "concurrency reserved_concurrency",
        "write a table `[limit.NAME]` with `service`, `kind = \"threads\"`, `scope = \"fleet\"` and `limit`",
    ),
    ("call", "optional", "write `critical = false` if the caller can respond without it"),
    (
        "queue",
        "capacity util_peak disk max_connections",
        "that of a broker belongs in a `[dataset.NAME]` with the name of the queue",
    ),
    (
        "queue",
        "replication_factor acks min_insync_replicas",
        "it belongs in the replication of a `[dataset.NAME]` with the name of the queue",
    ),
    ("service", "load_shedding", "write a table `[shed.NAME]` with `on` and `kind = \"priority\"`"),
    ("dataset replication", "read_replicas standbys", "write `replicas = {n+1}`, which counts the leader too"),
];
