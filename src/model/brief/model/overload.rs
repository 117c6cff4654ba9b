//! The fields of queues, caches, limiters, shedding and finite resources: declarations only.

use super::prelude::*;
use crate::words;

words! {
    /// Unit for which a limit counts.
    LimitScope { Instance = "instance", Fleet = "fleet", Client = "client" }
    /// How a write reaches the entries of a cache.
    CacheInvalidation { None = "none", OnWrite = "on_write", Versioned = "versioned" }
}

record! {
    /// Messages that arrive at once, such as those of an import or a campaign.
    Bulk {
        /// Number of messages.
        messages: u64 = O range (1.0, f64::INFINITY);
        /// Service time of one of them, if it differs from that of other messages.
        service_time: Span = O range (0.001, f64::INFINITY) unstated "that of the consumer";
    }
}

record! {
    /// A queue at a service or a call.
    Queue {
        /// Service or call that the queue belongs to.
        on: Ref<ToPlace> = H effect Simulated served Read;
        /// In memory, a broker, or a log.
        kind: QueueKind = H effect Simulated served Read;
        /// Maximum queue length: a time, a number of items or a size.
        bound: Or<Span, Or<u64, Or<Size, UnboundedWord>>> = H unstated "unbounded" default r#""unbounded""# suggest "wait budget x service rate (D30)" effect Simulated
            served Read;
        /// Order in which items are processed.
        discipline: QueueDiscipline = D unstated "fifo" default r#""fifo""# suggest "fifo; adaptive_lifo + codel under overload (Fail at Scale)" effect Simulated omitted Only ["priority"]
            served Read;
        /// Maximum age; older items are dropped.
        max_age: Or<Span, UnboundedWord> = H range (0.0, f64::INFINITY) unstated "unbounded" default r#""unbounded""# suggest "at most the caller's deadline" effect Simulated
            served Read;
        /// Number of consumers.
        consumers: u64 = H range (1.0, f64::INFINITY) unstated "1" default "1" effect Simulated served Read;
        /// Number of partitions; each is read by one consumer at a time.
        partitions: u64 = O since 3 range (1.0, f64::INFINITY) unstated "shards of its topic" remark "no limit without a topic" effect Simulated
            served Read;
        /// Messages that one consumer processes within one service time, in a batch or in parallel.
        batch: u64 = O since 3 range (1.0, f64::INFINITY) unstated "1" default "1" effect Simulated
            served Read;
        /// Arrival rate at the peak.
        rate_in: Rate = H range (0.0, f64::INFINITY) unstated "rate_peak of the workloads that reach it" effect Simulated
            served Read;
        /// Processing rate of all consumers together.
        rate_out: Rate = H range (0.0, f64::INFINITY) remark "at most the active consumers / service time" effect Simulated
            served Read;
        /// Largest backlog, measured or expected.
        backlog: u64 = O range (0.0, f64::INFINITY) omitted Except [] served Transient;
        /// Messages that arrive at once, such as those of an import or a campaign.
        bulk: Bulk = O since 6 served Transient;
        /// How often a message can be delivered.
        delivery: Delivery = H unstated "at_least_once" default r#""at_least_once""# suggest "at_least_once" effect Simulated
            served Correctness;
        /// Time for which a received message is hidden from other consumers.
        visibility: Span = D range (0.0, f64::INFINITY) unstated "30s" default r#""30s""# suggest "30s (Amazon SQS)" effect Simulated
            served Read;
        /// Maximum number of deliveries before a message is moved to the dead-letter queue.
        max_receives: Or<u64, UnboundedWord> = H when "if at_least_once" range (1.0, f64::INFINITY) unstated "5" remark "OVL-10 fires without it" default "5" suggest "5" effect Simulated
            served Read;
        /// Time from the first delivery of a failing message to its last, with all delays between them.
        retry_span: Span = O since 6 range (0.0, f64::INFINITY) unstated "max_receives x visibility" served Correctness;
        /// Whether messages that keep failing go to a dead-letter queue.
        dlq: bool = D unstated "true" remark "OVL-10 fires without it" default "true" suggest "true"
            served Read;
        /// Maximum age at which a dead-letter message may be replayed.
        dlq_replay: Span = D range (0.0, f64::INFINITY) unstated "0s without dlq, else 14d"
            served Correctness;
        /// Which messages arrive in order.
        ordering: QueueOrdering = D unstated "per_key" default r#""per_key""# suggest "per_key" effect Simulated omitted Except ["none"]
            served Read;
        /// Operations that the consumers perform.
        operations: Vec<Ref<ToOperation>> = H when "if at_least_once" unstated "none" served Correctness;
        /// How consumers handle duplicate messages.
        idempotency: Idempotency = H when "if at_least_once" unstated "operation.idempotent, else none" suggest "keyed"
            served Correctness;
        /// Whether messages carry the trace id.
        trace_context: bool = D unstated "validation.span_links_async" suggest "true" served Operations;
        /// Where consumers start in a partition for which they have no offset.
        offset_reset: OffsetReset = O since 5 remark "ROL-15 waits for it when a phase adds partitions"
            served Correctness;
        /// Phase in which it begins.
        added: Ref<ToPhase> = O since 5 unstated "it exists today" served Operations;
        /// Phase in which it goes away.
        removed: Ref<ToPhase> = O since 5 unstated "it stays" served Operations;
    }
}

record! {
    /// A cache at a service or a call.
    Cache {
        /// Service or call that the cache belongs to.
        on: Ref<ToPlace> = H effect Simulated served Read;
        /// Backing store that handles cache misses.
        store: Ref<ToResource> = D unstated "the callee, or service.datasets" effect Simulated served Read;
        /// Reads that the cache may answer.
        operations: Vec<Ref<ToOperation>> = O since 3 unstated "every read of its store" served Correctness;
        /// Whether a write replaces the entry (on_write), or each read checks the version of the entry (versioned).
        invalidation: CacheInvalidation = O since 3 unstated "none" default r#""none""# served Correctness;
        /// Share of requests that the cache answers.
        hit_ratio: Fraction = H when "if on the path" range (0.0, 1.0) unstated "0.9" default "0.9" suggest "measured" effect Simulated
            served Read;
        /// Latency of a lookup under normal load.
        latency: super::Latency = O since 6 served Read;
        /// Time to live of an entry.
        ttl: Or<Span, UnboundedWord> = D range (0.0, f64::INFINITY) unstated "unbounded" default r#""unbounded""# effect Simulated
            served Transient;
        /// Jitter of the ttl, so that entries do not expire together.
        ttl_jitter: Fraction = D range (0.0, 1.0) unstated "0.1" default "0.1" suggest "0.1" effect Simulated
            served Transient;
        /// Protection against concurrent fetches of the same entry.
        stampede_guard: StampedeGuard = D unstated "none" default r#""none""# suggest "single_flight (Scaling Memcache at Facebook)" effect Simulated omitted Only ["xfetch"]
            served Transient;
        /// Time to recompute an entry.
        recompute: Span = D range (0.0, f64::INFINITY) unstated "latency of the store, p99" omitted Except []
            served Transient;
        /// Whether a start with an empty cache was tested.
        cold_tested: bool = H when "if on the path" unstated "false" default "false" suggest "true"
            served Transient;
        /// Phase in which it begins.
        added: Ref<ToPhase> = O since 5 unstated "it exists today" served Operations;
        /// Phase in which it goes away.
        removed: Ref<ToPhase> = O since 5 unstated "it stays" served Operations;
    }
}

record! {
    /// A concurrency or rate limit at a service or a call.
    Limiter {
        /// Service or call that the limiter belongs to.
        on: Ref<ToPlace> = H effect Simulated served Read;
        /// How the limiter counts requests.
        kind: LimiterKind = D unstated "fixed_concurrency" default r#""fixed_concurrency""# suggest "fixed_concurrency" effect Simulated
            served Read;
        /// Limit: concurrent requests or a rate.
        limit: Or<u64, Rate> = D unstated "Little L x 1.2" suggest "Little L x 1.2" effect Simulated
            served Read;
        /// Whether the limit counts for each instance, for all instances together, or for each client.
        scope: LimitScope = O since 3 unstated "instance on a call" remark "on a service, both instance and fleet are checked" effect Simulated
            served Read;
        /// Signal that an adaptive limiter follows.
        signal: LimiterSignal = O unstated "none" default r#""none""# suggest "latency" served Transient;
        /// Phase in which it begins.
        added: Ref<ToPhase> = O since 5 unstated "it exists today" served Operations;
        /// Phase in which it goes away.
        removed: Ref<ToPhase> = O since 5 unstated "it stays" served Operations;
    }
}

record! {
    /// Load shedding of a service.
    Shed {
        /// The service that sheds.
        on: Ref<ToPlace> = H effect Simulated served Read;
        /// Criterion for rejecting requests.
        kind: ShedKind = H when "for tier0, tier1" unstated "none" default r#""none""# suggest "priority" effect Simulated omitted Only ["client_quota"]
            served Read;
        /// Priority classes in the order in which they are rejected.
        order: Vec<String> = D unstated "none" suggest "sheddable first (Google SRE book)" effect Recorded omitted Except [];
        /// Priority classes of requests.
        classes: Vec<String> = D unstated "critical_plus, critical, sheddable_plus, sheddable" default r#"["critical_plus", "critical", "sheddable_plus", "sheddable"]"# suggest "critical_plus, critical, sheddable_plus, sheddable (Google SRE book)" effect Recorded;
        /// Utilisation at which shedding starts.
        threshold: Fraction = D range (0.0, 1.0) unstated "1" default "1.0" suggest "0.9" effect Simulated
            served Read;
        /// Requests sent per accepted request before an adaptive throttle rejects some.
        k: f64 = D range (1.0, 10.0) unstated "2" default "2" suggest "2 (Google SRE book)" effect Simulated
            served Transient;
        /// Phase in which it begins.
        added: Ref<ToPhase> = O since 5 unstated "it exists today" served Operations;
        /// Phase in which it goes away.
        removed: Ref<ToPhase> = O since 5 unstated "it stays" served Operations;
    }
}

record! {
    /// A limited resource of a service.
    ResourceLimit {
        /// The service that has it.
        service: Ref<ToService> = H effect Simulated served Read;
        /// Type of resource: threads, connections, descriptors or a quota.
        kind: ResourceLimitKind = H effect Simulated served Read;
        /// Limit of the resource.
        limit: Or<u64, Rate> = H effect Simulated served Read;
        /// Whether the limit counts for each instance, for all instances together, or for each client.
        scope: LimitScope = O since 3 unstated "fleet" remark "for the threads or pools of several instances, both instance and fleet are checked" effect Simulated
            served Read;
        /// Calls of its service that share a pool.
        calls: Vec<Ref<ToCall>> = O since 7 unstated "the only call of its service, or the only one to a store" effect Simulated
            served Read;
        /// Whether a request that finds all threads busy waits for one, as in an accept queue.
        waits: bool = O since 6 unstated "false" remark "such a request is rejected" default "false" effect Simulated
            served Read;
        /// Use at the peak.
        peak_use: Or<u64, Rate> = D unstated "calculated from load, latency and pools" served Read;
        /// Quantity with which the use grows.
        grows_with: ResourceLimitGrowsWith = D unstated "fleet" default r#""fleet""# served Read;
        /// Use per instance or peer.
        per_peer_use: f64 = D range (0.0, f64::INFINITY) unstated "peak_use / service.replicas"
            served Operations;
        /// Planned number of instances.
        planned_fleet: u64 = D range (1.0, f64::INFINITY) unstated "service.max_replicas" served Operations;
        /// Phase in which it begins.
        added: Ref<ToPhase> = O since 5 unstated "it exists today" served Operations;
        /// Phase in which it goes away.
        removed: Ref<ToPhase> = O since 5 unstated "it stays" served Operations;
    }
}
