//! The fields of calls between services: declarations only.

use super::Latency;
use super::prelude::*;

record! {
    /// Part of a call: backoff.
    Backoff {
        /// How the delay between attempts grows.
        kind: BackoffKind = D default r#""fixed""# effect Simulated;
        /// Delay before the first retry.
        base: Span = D range (0.0, f64::INFINITY) default r#""100ms""# effect Simulated;
        /// Factor by which each delay exceeds the previous one.
        factor: f64 = D range (1.0, 1000.0) was (1.0, 10.0) default "2" effect Simulated;
        /// Maximum delay between two attempts.
        cap: Span = D range (0.0, f64::INFINITY) default r#""1s""# effect Simulated;
        /// How delays are randomised, so that callers do not retry in sync.
        jitter: Jitter = D default r#""none""# effect Simulated;
    }
}

record! {
    /// Part of a call: retry budget.
    RetryBudget {
        /// How retries are limited during an outage.
        kind: RetryBudgetKind = D default r#""none""# effect Simulated;
        /// Maximum retries per first attempt.
        fraction: Fraction = D range (0.0, 1.0) default "0.1" effect Simulated;
        /// Retries per second that are always allowed, even with few calls.
        min_rate: Rate = D range (0.0, f64::INFINITY) default r#""10/s""# effect Simulated;
        /// Time window over which calls count towards the budget.
        ttl: Span = D range (0.0, f64::INFINITY) default r#""10s""# effect Simulated;
        /// Maximum number of tokens in the bucket.
        tokens: u64 = D range (1.0, f64::INFINITY) default "500" effect Simulated;
        /// Tokens that a retry costs.
        cost: u64 = D range (1.0, f64::INFINITY) default "14" effect Simulated;
    }
}

record! {
    /// Part of a call: hedge.
    Hedge {
        /// Time to wait for the first attempt before sending a second one in parallel.
        after: Or<Span, Percentile> = D effect Simulated;
        /// Maximum number of additional parallel attempts.
        max: u64 = D range (1.0, 1000.0) was (1.0, 5.0) default "1" effect Simulated;
        /// Maximum additional calls, as a share of all calls.
        budget: Or<Fraction, NoneWord> = D range (0.0, 1.0) default r#""none""# effect Simulated;
    }
}

record! {
    /// Part of a call: breaker.
    Breaker {
        /// What opens the breaker.
        kind: BreakerKind = D default r#""none""# effect Simulated;
        /// Unit that shares one breaker: a host, a shard or the whole service.
        scope: BreakerScope = D default r#""service""# effect Simulated;
        /// Failure rate at which the breaker opens.
        fail_rate: Fraction = D range (0.0, 1.0) default "0.5" effect Simulated;
        /// Share of slow calls at which the breaker opens.
        slow_rate: Fraction = D range (0.0, 1.0) default "1.0" effect Recorded omitted Except [];
        /// Number of recent calls that the breaker evaluates.
        window: u64 = D range (1.0, f64::INFINITY) default "100" effect Simulated;
        /// Minimum number of calls before the breaker can open.
        min_calls: u64 = D range (1.0, f64::INFINITY) default "100" effect Simulated;
        /// Time for which the breaker stays open before it probes again.
        open: Span = D range (0.0, f64::INFINITY) default r#""60s""# effect Simulated;
        /// Number of probe calls in the half-open state.
        half_open: u64 = D range (1.0, f64::INFINITY) default "10" effect Simulated;
    }
}

record! {
    /// Part of a call: outlier ejection.
    OutlierEjection {
        /// Consecutive errors after which a host is ejected.
        consecutive: u64 = D range (1.0, f64::INFINITY) default "5" effect Simulated;
        /// Interval at which hosts are compared.
        interval: Span = D range (0.0, f64::INFINITY) default r#""10s""# omitted Except [];
        /// Duration of the first ejection of a host.
        base: Span = D range (0.0, f64::INFINITY) default r#""30s""# effect Simulated;
        /// The share of the hosts that may be out at once, rounded down: 10 % of nine hosts is none.
        max: Fraction = D range (0.0, 1.0) default r#""10%""#;
    }
}

record! {
    /// Part of a call: deadline.
    Deadline {
        /// Source of the deadline.
        source: DeadlineSource = D default r#""none""# effect Simulated;
        /// Duration of a fixed deadline.
        value: Span = D range (0.001, f64::INFINITY) was (1.0, f64::INFINITY) effect Simulated;
        /// Whether the remaining time is propagated with the call.
        propagate: bool = D default "false" effect Simulated;
        /// Format of the propagated deadline: remaining time or a timestamp.
        form: DeadlineForm = D default r#""remaining""#;
        /// Time reserved for the caller's own work.
        reserve: Span = D range (0.0, f64::INFINITY) default r#""0s""# effect Simulated;
        /// Minimum remaining time for starting the call.
        min_remaining: Span = D range (0.0, f64::INFINITY) effect Simulated;
    }
}

record! {
    /// Part of a call: idempotency.
    Idempotency {
        /// How repeated writes are made harmless.
        mode: IdempotencyMode = D;
        /// Who creates the idempotency key: the client once per action, the client per attempt, or the server.
        key_source: IdempotencyKeySource = D default r#""client_intent""#;
        /// Fields that make the key unique.
        key_scope: String = D range (1.0, 80.0) effect Recorded;
        /// Time for which a key is kept.
        window: Span = D range (0.0, f64::INFINITY) default r#""24h""#;
        /// Where keys are kept.
        store: Or<MemoryWord, Ref<ToDataset>> = D default r#""memory""#;
        /// Whether the key is stored atomically with the effect.
        atomic_with_effect: bool = D default "false";
        /// Whether a repeat returns the original response.
        response_replay: bool = D default "true" effect Recorded;
        /// Whether the same key with a different payload is rejected.
        payload_hash: bool = D default "true";
        /// Size of a stored key with its response.
        record_bytes: Size = D range (0.0, f64::INFINITY) default r#""200 B""#;
    }
}

record! {
    /// A call from a service to another part.
    Call {
        /// Service that makes the call.
        from: Ref<ToService> = H effect Simulated served Read;
        /// Service, dataset, cache or queue that receives the call; dataset.ID where a service has that name too.
        to: Ref<ToService> = H names ToCallee effect Simulated served Read;
        /// The products that make the call, the caller's library first: grpc, istio.
        via: Vec<ClientProduct> = O since 2 unstated "none" remark "the call retries only as stated"
            served Read;
        /// Dataset operations that the call performs.
        operations: Vec<Ref<ToOperation>> = H unstated "those that the callee uses on its service.datasets" effect Simulated
            served Read;
        /// Workloads that cause the call; by default, all that reach the caller.
        workloads: Vec<Ref<ToWorkload>> = O unstated "all that reach the caller" effect Simulated
            served Read;
        /// Calls per request of the caller.
        per_request: f64 = D range (0.0, 1000000000.0) was (0.0, 100000.0) unstated "1" default "1" suggest "1" effect Simulated
            served Read;
        /// Items that one call carries; so many requests of the caller share it.
        batch: u64 = O since 6 range (1.0, f64::INFINITY) unstated "1" effect Simulated served Read;
        /// Whether it runs at the same time as the other parallel calls of its caller; otherwise the caller waits for each in turn.
        parallel: bool = O since 4 unstated "both orders are calculated" effect Simulated served Read;
        /// Latency of this call, where it differs from that of the other calls to its callee.
        latency: Latency = O since 7 unstated "that of its callee" effect Simulated served Read;
        /// Whether the caller fails without a response.
        critical: bool = H unstated "true" default "true" suggest "true" effect Simulated served Read;
        /// Whether the dependency is hard or soft; with a soft dependency, the caller can respond without it.
        client_avail_dependency: CallClientAvailDependency = H unstated "hard" remark "soft if `critical` or `fallback` say that the caller answers without it" default r#""hard""# suggest "hard" effect Simulated
            served Read;
        /// Timeout of one attempt: the longest time until the caller has its thread back, with the wait for a connection.
        timeout: Or<Span, NoneWord> = H range (0.001, f64::INFINITY) was (1.0, 600000.0) unstated "1s" remark "DDL-03 fires without it" default r#""1s""# suggest "callee p99.9 + RTT (0.1 % false timeouts) (Amazon Builders' Library)" effect Simulated
            served Read;
        /// Timeout for establishing a connection.
        connect_timeout: Span = O range (0.001, f64::INFINITY) was (1.0, f64::INFINITY) unstated "1s" default r#""1s""# suggest "1s" omitted Except []
            served ByRule;
        /// Time for which the caller keeps an idle connection for reuse; none: without a limit, 0s: no reuse.
        idle_timeout: Or<Span, NoneWord> = O since 3 range (0.0, f64::INFINITY) suggest "less than keep_alive of the callee"
            served ByRule;
        /// Maximum number of attempts, including the first.
        attempts: u64 = H range (1.0, 2147483648.0) was (1.0, 10.0) unstated "3" default "3" suggest "3 (Google SRE book, AWS SDKs in standard mode; DynamoDB 4 since 2026-11); gRPC caps at 5 by default; 1 where another layer retries" effect Simulated
            served Read @resolved;
        /// Maximum number of different backends tried per request.
        peers: u64 = O range (1.0, f64::INFINITY) unstated "1" default "1" effect Simulated served Read @resolved;
        /// Whether retries by an SDK, mesh or proxy are known and included in attempts.
        hidden_retries: CallHiddenRetries = D unstated "unknown" default r#""unknown""# suggest "known (Envoy)"
            served ByRule;
        /// Failures that are retried.
        retry_on: Vec<RetryOn> = D unstated "connect_fail, unavailable" default r#"["connect_fail", "unavailable"]"# suggest "connect_fail, unavailable" effect Simulated
            served Read;
        /// Delay between attempts.
        backoff: Backoff = H when "if attempts > 1" unstated "fixed, base 100ms, jitter none" default r#"{ kind = "fixed", base = "100ms", factor = 2, cap = "1s", jitter = "none" }"# suggest "exponential, base 100ms, factor 2, cap 1s interactive, cap 20s batch (AWS SDKs); AWS base since 2026-11: 50ms transient (DynamoDB 25), 1s throttling; jitter full (AWS Architecture Blog), gRPC pm20"
            served Read;
        /// Limit on retries during an outage.
        retry_budget: RetryBudget = H when "if attempts > 1" unstated "kind none" remark "of a stated kind the suggested numbers" default r#"{ kind = "none" }"# suggest "ratio 0.1 per client (Google SRE book); 0.2 with at least 3 concurrent (Envoy); 0.2 + 10/s over 10s (Finagle); 500 tokens, retry cost 14, throttling 5 (AWS SDK defaults since 2026-11-10; before: 5, timeout 10)"
            served Read;
        /// Whether the caller follows Retry-After.
        honour_retry_after: bool = D unstated "true" default "true" suggest "true" omitted Only ["true"]
            served Transient;
        /// Hedging: a second attempt in parallel to a slow first one.
        hedge: Hedge = O unstated "none" suggest "p95, 1 extra, 5% (The Tail at Scale)" served Read;
        /// Circuit breaker that stops calls to a failing callee.
        breaker: Breaker = D unstated "kind none, scope service" remark "of a stated kind the suggested numbers" default r#"{ kind = "none", scope = "service" }"# suggest "rate, 0.5, 1.0, window 100 calls, min 100, open 60s, 10 probes (resilience4j); 20 calls in 10s, 0.5, 5s (Hystrix); scope host"
            served Read;
        /// Ejection of hosts that fail more often than others.
        outlier_ejection: OutlierEjection = O unstated "none" suggest "5, 10s, 30s, 10% (Envoy)"
            served Transient;
        /// Deadline for all attempts together.
        deadline: Deadline = H unstated "source none, propagate false" remark "form remaining, reserve 0s, min_remaining 1 RTT" default r#"{ source = "none", propagate = false, form = "remaining", reserve = "0s" }"# suggest "inherit, propagate, remaining, min_remaining 1 RTT"
            served Read;
        /// Whether the callee stops working once the caller has given up.
        cancel_propagation: bool = D unstated "true" default "true" suggest "true" effect Simulated
            served Transient;
        /// Maximum concurrent calls.
        max_concurrency: u64 = D range (1.0, f64::INFINITY) unstated "1024" default "1024" suggest "1024 (Envoy)" effect Simulated
            served Read;
        /// Maximum number of waiting calls.
        max_pending: u64 = D range (0.0, f64::INFINITY) unstated "1024" default "1024" suggest "1024 (Envoy)" effect Simulated
            served Read;
        /// Maximum concurrent retries.
        max_retries: u64 = D range (0.0, f64::INFINITY) unstated "3" default "3" suggest "3 (Envoy)" effect Simulated
            served Read;
        /// How repeated calls are made harmless.
        idempotency: Idempotency = H when "if attempts > 1" unstated "mode of operation.idempotent, else none" remark "key_source client_intent, window 24h, store memory, atomic_with_effect false, response_replay true, payload_hash true, record_bytes 200 B" default r#"{ key_source = "client_intent", window = "24h", store = "memory", atomic_with_effect = false, response_replay = true, payload_hash = true, record_bytes = "200 B" }"# suggest "keyed, client_intent, window 24h (API v1, a minimum), replay true, payload_hash true (Stripe); 10min (DynamoDB transactions); 5min (SQS FIFO)"
            served Correctness;
        /// Response of the caller when the call fails.
        fallback: Fallback = D unstated "block" default r#""block""# suggest "cached or degrade where the answer allows it" effect Simulated
            served Read;
        /// Whether the caller continues without waiting for the result.
        r#async: bool = D unstated "false" default "false" effect Simulated served Read;
        /// Queue used by an asynchronous call.
        queue: Ref<ToQueue> = H when "if async" served Read;
        /// Number of clients that may reconnect at the same time.
        clients: u64 = D range (1.0, 1000000000.0) unstated "service.replicas of the caller" effect Simulated
            served Read;
        /// Events that make clients reconnect at the same time.
        herd_causes: Vec<HerdCause> = D unstated "reconnect, restart" default r#"["reconnect", "restart"]"#
            served Transient;
        /// Time window over which clients spread their reconnects.
        reconnect_spread: Span = D range (0.0, f64::INFINITY) unstated "0s" default r#""0s""# suggest "D27"
            served Transient;
        /// Whether trace context and correlation id are propagated.
        trace_context: bool = D unstated "as validation.propagation says" remark "true where that is not none" suggest "true"
            served Operations;
        /// Phase in which it begins.
        added: Ref<ToPhase> = O since 5 unstated "it exists today" served Operations;
        /// Phase in which it goes away.
        removed: Ref<ToPhase> = O since 5 unstated "it stays" served Operations;
    }
}
