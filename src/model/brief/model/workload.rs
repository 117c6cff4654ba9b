//! The fields of workloads and their objectives: declarations only.

use super::prelude::*;
use crate::words;

words! {
    /// A kind of request in the mix of a workload.
    RequestKind { Read = "read", Write = "write", Cas = "cas", Scan = "scan", Delete = "delete" }
    /// The method of an HTTP request.
    HttpMethod { Get = "GET", Head = "HEAD", Post = "POST", Put = "PUT", Patch = "PATCH", Delete = "DELETE" }
}

record! {
    /// Part of a workload: an HTTP request that a load test sends.
    HttpRequest {
        /// Share of the mix that it belongs to.
        kind: RequestKind = O unstated "by method" remark "read for GET and HEAD, delete for DELETE, else write" effect Recorded;
        /// Its HTTP method, such as POST.
        method: HttpMethod = O unstated "GET" default r#""GET""# effect Recorded;
        /// Its path and query; {key} becomes a key of the workload, and {id} a new UUID.
        path: String = O range (1.0, 2000.0) effect Recorded;
        /// Its body, with the same variables; sent as JSON unless a header states another type.
        body: String = O range (0.0, 20000.0) effect Recorded;
        /// Its headers, each written Name: value, with the same variables.
        headers: Vec<String> = O effect Recorded;
        /// Status codes that count as success.
        expect: Vec<u64> = O range (100.0, 599.0) unstated "200 to 299" effect Recorded;
    }
}

record! {
    /// Part of a workload: mix.
    Mix {
        /// Share of requests that read; the five shares add up to 1.
        read: Fraction = D range (0.0, 1.0) effect Simulated;
        /// The share of requests that write.
        write: Fraction = D range (0.0, 1.0) effect Simulated;
        /// Share of requests that compare before they write (CAS).
        cas: Fraction = D range (0.0, 1.0) effect Simulated;
        /// Share of requests that read many items.
        scan: Fraction = D range (0.0, 1.0) effect Simulated;
        /// The share of requests that delete.
        delete: Fraction = D range (0.0, 1.0) effect Simulated;
    }
}

record! {
    /// Sizes at two percentiles.
    SizePair {
        /// Size of the median item.
        p50: Size = D range (0.0, f64::INFINITY) was (0.0, 1000000000.0) default r#""1 kB""#;
        /// Value that 99% stay below.
        p99: Size = D range (0.0, f64::INFINITY) was (0.0, 1000000000.0) default r#""10 kB""# effect Recorded;
    }
}

record! {
    /// Part of a workload: skew.
    Skew {
        /// Distribution of requests over keys.
        kind: SkewKind = D default r#""zipf""# effect Simulated;
        /// Exponent of a zipf or latest distribution: 0 is even, 0.99 is typical.
        theta: f64 = D range (0.0, 2.0) default "0.99" effect Simulated;
        /// Share of hot keys in a hot set.
        hot_fraction: Fraction = D range (0.0, 1.0) default "0.2" effect Simulated;
        /// Share of requests for the hot keys.
        hot_share: Fraction = D range (0.0, 1.0) default "0.8" effect Simulated;
    }
}

record! {
    /// Part of a workload: burst.
    Burst {
        /// Burst rate relative to the peak rate.
        ratio: f64 = D range (1.0, 1000000.0) was (1.0, 1000.0) default "2";
        /// Duration of the burst.
        length: Span = D range (0.0, f64::INFINITY) default r#""10s""#;
    }
}

record! {
    /// Part of a workload: arrival.
    Arrival {
        /// Whether requests arrive independently (open) or each client waits for its response (closed).
        kind: ArrivalKind = D default r#""open""# effect Simulated;
        /// Number of clients in a closed workload.
        clients: u64 = D range (1.0, 1000000000000.0) was (1.0, 1000000000.0) effect Simulated;
        /// Pause of a client between two requests in a closed workload.
        think: Span = D range (0.0, f64::INFINITY) effect Simulated;
    }
}

record! {
    /// Part of a workload: service time.
    ServiceTime {
        /// Time for which one request occupies the entry service.
        mean: Span = D range (0.000001, f64::INFINITY) was (0.001, 1000000.0) effect Simulated;
        /// Value that half stay below.
        p50: Span = D range (0.000001, f64::INFINITY) was (0.001, 1000000.0) effect Simulated;
        /// Value that 99% stay below.
        p99: Span = D range (0.000001, f64::INFINITY) was (0.001, 1000000.0) effect Simulated;
    }
}

record! {
    /// A stream of requests with common properties.
    Workload {
        /// First service that a request reaches.
        entry_service: Ref<ToService> = H effect Simulated served Read;
        /// Datasets used by the requests.
        datasets: Vec<Ref<ToDataset>> = H unstated "every dataset of the services it reaches" served Read;
        /// Average request rate.
        rate_avg: Rate = D range (1e-9, 1000000000000.0) was (1e-06, 1000000000.0) unstated "rate_peak / 3" suggest "peak = 3 x avg" effect Simulated
            served Read;
        /// Peak request rate.
        rate_peak: Rate = H range (1e-9, 1000000000000.0) was (1e-06, 1000000000.0) unstated "3 x rate_avg if that is stated, else 10000/s" effect Simulated
            served Read;
        /// Growth of the load over time.
        growth: Growth = D range (0.0, 1000.0) was (0.0, 20.0) unstated "50%/y" default r#""50%/y""# suggest "50%/y"
            served Operations;
        /// Mix of operations.
        mix: Mix = H unstated "read 0.95, write 0.05, others 0" default "{ read = 0.95, write = 0.05 }" suggest "0.95 / 0.05 (YCSB workload B)"
            served Read;
        /// Size of a request.
        req_bytes: SizePair = D unstated "1 kB, 10 kB" default r#"{ p50 = "1 kB", p99 = "10 kB" }"# suggest "1 kB, 10 kB; YCSB record 1 kB"
            served ByRule;
        /// Size of a response.
        resp_bytes: SizePair = D unstated "1 kB, 10 kB" default r#"{ p50 = "1 kB", p99 = "10 kB" }"# suggest "as req_bytes"
            served ByRule;
        /// Number of distinct keys.
        key_count: u64 = D range (1.0, 1000000000000000.0) effect Simulated served Read;
        /// Popularity distribution of keys.
        skew: Skew = D unstated "zipf, theta 0.99" default r#"{ kind = "zipf", theta = 0.99 }"# suggest "zipf 0.99 (YCSB); hotset 0.2 / 0.8"
            served Read;
        /// Number of parallel calls per request.
        fan_out: u64 = H when "if > 1" range (1.0, 1000000000.0) was (1.0, 100000.0) unstated "10" default "10" suggest "1" omitted Except ["1"]
            served Read;
        /// Short bursts above the peak rate.
        burst: Burst = D unstated "ratio 2, length 10s" default r#"{ ratio = 2, length = "10s" }"# suggest "2, 10s"
            served Transient;
        /// Whether requests arrive independently (open) or each client waits for its response (closed).
        arrival: Arrival = D unstated "open" default r#"{ kind = "open" }"# suggest "open (Open Versus Closed)"
            served Transient;
        /// Share of requests that touch more than one key.
        multi_key_ops: Fraction = H range (0.0, 1.0) unstated "0" default "0" suggest "0" served Read;
        /// Share of clients per region.
        client_regions: Shares<true> = D unstated "the first region 1.0" suggest "home region 1.0"
            served ByRule;
        /// Whether all requests of one user go to the same region, as long as that region is up.
        pinned: bool = O since 6 unstated "false" default "false" served Correctness;
        /// Maximum time after which an offline client may resend a request.
        client_offline: Span = D range (0.0, f64::INFINITY) unstated "0s" remark "24h if a service of role client can reach it" default r#""0s""# suggest "0s for servers, 24h for mobile clients"
            served Correctness;
        /// Time after which the user or caller gives up.
        deadline: Span = D range (0.001, f64::INFINITY) was (1.0, f64::INFINITY) unstated "threshold of its latency SLO" remark "none without one" effect Simulated
            served Read;
        /// Attempts that a client makes after errors and after its deadline, including the first.
        attempts: u64 = O since 7 range (1.0, 1000000.0) unstated "1" effect Simulated served Read;
        /// Time for which one request occupies a server.
        service_time: ServiceTime = H when "for OVL rules" remark "its mean follows from p50 and p99 as lognormal, else it is p50"
            served Read;
        /// Coefficient of variation of the service time.
        service_cv: f64 = D range (0.0, 1000.0) was (0.0, 20.0) unstated "1" default "1.0" suggest "1.0 (exponential, M/M/c)" effect Simulated
            served Read;
        /// HTTP requests that a generated load test sends.
        requests: Vec<HttpRequest> = O since 3 served Operations;
        /// Phase in which it begins.
        added: Ref<ToPhase> = O since 5 unstated "it exists today" served Operations;
        /// Phase in which it goes away.
        removed: Ref<ToPhase> = O since 5 unstated "it stays" served Operations;
    }
}

record! {
    /// Part of a slo: alert pairs.
    AlertPair {
        /// Burn rate at which the alert fires.
        burn: f64 = D range (0.0, 1000000000.0) was (0.0, 1000.0);
        /// Longer window of the pair.
        long: Span = D range (1000.0, f64::INFINITY) was (60000.0, f64::INFINITY);
        /// Short window, which resets the alert quickly.
        short: Span = D range (1000.0, f64::INFINITY) was (60000.0, f64::INFINITY);
        /// Share of the error budget used when the alert fires.
        budget: Fraction = D range (0.0, 1.0);
    }
}

record! {
    /// Part of a slo: the Prometheus series that measure it.
    SloSeries {
        /// Labels that select the series in place of the name of the entry service, written job=shop,route=/cart.
        labels: String = O range (1.0, 400.0) effect Recorded;
        /// Upper bound of the histogram bucket that counts good requests.
        bucket: Span = O range (0.001, f64::INFINITY) unstated "the threshold, if it is a standard bound" effect Recorded;
        /// HTTP status codes below 500 that count as errors.
        error_codes: Vec<u64> = O range (100.0, 499.0) unstated "none" effect Recorded;
        /// PromQL for the rate of bad events, with {{.window}} as its range; replaces the standard metrics.
        error_query: String = O range (1.0, 4000.0) effect Recorded;
        /// PromQL for the rate of all events, with {{.window}} as its range.
        total_query: String = O range (1.0, 4000.0) effect Recorded;
    }
}

record! {
    /// A service level objective. A latency objective is objective + threshold: 99 % within 300 ms says p99 at most 300 ms.
    Slo {
        /// Workload that the objective applies to.
        workload: Ref<ToWorkload> = H;
        /// Service level indicator.
        sli: Sli = H unstated "availability" default r#""availability""# suggest "availability";
        /// Definition of a good event.
        good_event: String = H range (1.0, 200.0) unstated "no 5xx and within the deadline" default r#""no 5xx and within the deadline""# suggest "same" effect Recorded;
        /// Where it is measured.
        measured_at: Or<MeasuredAt, Vec<MeasuredAt>> = D unstated "edge_lb" suggest "edge_lb (Google SRE workbook)";
        /// Target share of good events.
        objective: Fraction = H range (0.5, 0.999999999) unstated "99.9%" remark "99% for latency" default r#""99.9%""# suggest "by tier 99.99 / 99.9 / 99.5 / 99 %";
        /// Threshold for latency, age or delay of a good event.
        threshold: Span = H when "for latency" range (0.001, f64::INFINITY) was (1.0, f64::INFINITY) unstated "300ms for latency" remark "nothing for other indicators" suggest "300ms at 99.9 % (the Dynamo paper's sample SLA, an example only)";
        /// Period over which the objective is measured.
        window: Span = D range (3600000.0, 315360000000.0) was (86400000.0, 31536000000.0) unstated "30d" default r#""30d""# suggest "30d as in the Google SRE workbook's alert table (its general-purpose suggestion is four weeks, 28d)";
        /// Whether requests or time periods are counted.
        accounting: SloAccounting = D unstated "request_based" default r#""request_based""# suggest "request_based (Google SRE workbook)";
        /// Burn-rate alerts with a long and a short window.
        alert_pairs: Vec<AlertPair> = D unstated "the standard four" remark "SLO-07 fires without them" default r#"[{ burn = 14.4, long = "1h", short = "5min", budget = "2%" }, { burn = 6, long = "6h", short = "30min", budget = "5%" }, { burn = 3, long = "1d", short = "2h", budget = "10%" }, { burn = 1, long = "3d", short = "6h", budget = "10%" }]"# suggest "(14.4, 1h, 5min, 2%) (6, 6h, 30min, 5%) page; (3, 1d, 2h, 10%) (1, 3d, 6h, 10%) ticket (Google SRE workbook)";
        /// Allocation of the error budget.
        budget_split: Shares<false> = D unstated "deploys 0.3, infra 0.3, deps 0.3, unknown 0.1" default "{ deploys = 0.3, infra = 0.3, deps = 0.3, unknown = 0.1 }" suggest "deploys 0.3, infra 0.3, deps 0.3; 0.1 kept";
        /// Policy for changes when the error budget is exhausted.
        policy_on_exhaust: SloPolicyOnExhaust = D unstated "freeze" default r#""freeze""# suggest "freeze (Google SRE workbook)" effect Recorded;
        /// Availability promised in the external SLA.
        sla_external: Or<Fraction, NoneWord> = O range (0.0, 1.0) unstated "none" default r#""none""#;
        /// Prometheus series that generated alert rules read.
        series: SloSeries = O since 3;
        /// Phase in which it begins.
        added: Ref<ToPhase> = O since 5 unstated "it exists today";
        /// Phase in which it goes away.
        removed: Ref<ToPhase> = O since 5 unstated "it stays";
    }
}
