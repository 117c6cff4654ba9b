//! Calculators about load and latency: fan-out, hedging, queues, concurrency, scalability.

use crate::app::tasks::calc::prelude::*;
use crate::formulas::concurrency::{self, Usl, UslPeak};
use crate::formulas::{queueing, tail};

/// `calc tail`.
pub static TAIL: Calculator = Calculator {
    name: "tail",
    about: "Calculate the tail latency of requests that wait for several calls (fan-out)",
    flags: &[
        required("fan-out", Count, "Leaf calls per request"),
        with_default("slow", Share, "1%", "Share of slow leaf calls"),
        optional("servers", Count, "Number of servers, if slowness depends on the server"),
        with_default("target", Share, "99%", "Target share of fast requests"),
        optional("mean", Span, "Mean latency of a leaf call (exponential); calculates percentiles of the slowest"),
        optional("kth", Count, "Number of responses that suffice (with --mean)"),
        with_default(
            "chain",
            Count,
            "1",
            "Number of sequential calls (with --mean); their percentiles cannot be added",
        ),
    ],
    results: &[
        ("slow_requests", "fraction", "slow requests"),
        ("slow_requests_on_servers", "fraction", "slow requests, slowness per server"),
        ("leaf_percentile", "fraction", "required leaf percentile"),
        ("leaf_slow", "fraction", "allowed share of slow leaf calls"),
        ("slowest_mean_ms", "ms", "mean of the slowest leaf"),
        ("slowest_at_target_ms", "ms", "the slowest leaf at the target percentile"),
        ("kth_mean_ms", "ms", "mean of the k-th fastest leaf"),
        ("kth_at_target_ms", "ms", "the k-th fastest leaf at the target percentile"),
        ("chain_at_target_ms", "ms", "sequential calls at the target percentile"),
        ("chain_added_ms", "ms", "sum of their percentiles (incorrect)"),
        ("distinct_servers", "count", "distinct servers contacted"),
    ],
    numbers: &["D33"],
    example: "--fan-out 100 --slow 1%",
    run: tail_of,
};

fn tail_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let (n, slow, target) = (x.count("fan-out")?, x.num("slow")?, x.num("target")?);
    out.put("slow_requests", tail::fan_out_slow(slow, n)?);
    if x.has("servers") {
        let servers = x.count("servers")?;
        out.put("slow_requests_on_servers", tail::fan_out_slow_over(slow, n, servers)?);
        out.put("distinct_servers", tail::distinct_servers(n, servers)?);
    }
    let leaf_slow = tail::leaf_slow(1.0 - target, n)?;
    out.put("leaf_percentile", Amount::Availability { up: tail::leaf_quantile(target, n)?, down: leaf_slow });
    out.put("leaf_slow", leaf_slow);
    if let Some(mean) = x.opt("mean") {
        out.put("slowest_mean_ms", tail::slowest_mean_ms(n, mean)?);
        out.put("slowest_at_target_ms", tail::slowest_quantile_ms(n, target, mean)?);
        if x.has("kth") {
            let k = x.count("kth")?;
            out.put("kth_mean_ms", tail::kth_mean_ms(k, n, mean)?);
            out.put("kth_at_target_ms", tail::kth_quantile_ms(k, n, target, mean)?);
        }
        let chain = x.count("chain")?;
        if chain > 1 {
            out.put("chain_at_target_ms", tail::serial_quantile_ms(chain, target, mean)?);
            out.put("chain_added_ms", tail::sum_of_quantiles_ms(chain, target, mean)?);
        }
    }
    Ok(())
}

/// `calc path`.
pub(super) static PATH: Calculator = Calculator {
    name: "path",
    about: "Calculate the median time of a request that makes several calls, in sequence and in parallel",
    flags: &[
        required("calls", Count, "Calls per request"),
        required("rtt", Span, "Round trip to the callee"),
        required("callee", Span, "Median latency of the callee"),
        with_default("own", Span, "0ms", "Time in the service itself"),
        with_default("client", Span, "0ms", "Round trip of the client"),
    ],
    results: &[("sequential_ms", "ms", "calls in sequence"), ("parallel_ms", "ms", "calls in parallel, at least")],
    numbers: &["D60", "D62"],
    example: "--calls 5 --rtt 120ms --callee 3ms",
    run: path_of,
};

fn path_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let (around, call) = (x.num("client")? + x.num("own")?, x.num("rtt")? + x.num("callee")?);
    let calls = f64::from(x.count("calls")?);
    out.put("sequential_ms", around + calls * call);
    out.put("parallel_ms", around + calls.min(1.0) * call);
    Ok(())
}

/// `calc hedge`.
pub static HEDGE: Calculator = Calculator {
    name: "hedge",
    about: "Calculate the cost and benefit of hedged and tied requests",
    flags: &[
        with_default("at", Share, "95%", "Latency percentile after which a second request is sent"),
        with_default("fan-out", Count, "1", "Leaf calls per request; --at is then a percentile of the whole request"),
        optional("mean", Span, "Mean latency (exponential); calculates percentiles with and without hedging"),
        with_default("percentile", Share, "99%", "Percentile"),
        optional("busy", Share, "Share of busy servers; with --wait, calculates tied requests"),
        with_default("wait", Span, "10ms", "Mean wait at a busy server"),
        with_default("stagger", Span, "0ms", "Delay before the second request"),
        with_default("cancel", Span, "0ms", "Time needed for a cancellation"),
    ],
    results: &[
        ("extra_load", "fraction", "additional load"),
        ("extra_load_per_leaf", "fraction", "additional load per leaf"),
        ("without_ms", "ms", "percentile without hedging"),
        ("with_ms", "ms", "percentile with hedging"),
        ("tied_wait_ms", "ms", "mean wait with tied requests"),
        ("tied_alone_ms", "ms", "mean wait without a tied request"),
        ("tied_extra", "fraction", "tied requests executed twice"),
    ],
    numbers: &["D34"],
    example: "--at 95% --mean 10ms --percentile 99%",
    run: hedge_of,
};

fn hedge_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let at = x.num("at")?;
    out.put("extra_load", tail::hedge_extra(at)?);
    out.put("extra_load_per_leaf", tail::hedge_extra_per_leaf(at, x.count("fan-out")?)?);
    if let Some(mean) = x.opt("mean") {
        let q = x.num("percentile")?;
        out.put("without_ms", tail::serial_quantile_ms(1, q, mean)?);
        out.put("with_ms", tail::hedged_exponential_quantile_ms(mean, at, q)?);
    }
    if let Some(busy) = x.opt("busy") {
        let tied = tail::tied(busy, x.num("wait")?, x.num("stagger")?, x.num("cancel")?)?;
        out.put("tied_wait_ms", tied.mean_wait_ms);
        out.put("tied_alone_ms", tied.single_wait_ms);
        out.put("tied_extra", tied.extra);
    }
    Ok(())
}

/// `calc queue`.
pub static QUEUE: Calculator = Calculator {
    name: "queue",
    about: "Calculate queueing delays: M/M/c by default, M/G/1 with a stated variation",
    flags: &[
        required("rate", Rate, "Arrivals"),
        required("service", Span, "Mean service time of one request"),
        with_default("servers", Count, "1", "Number of servers with a shared queue"),
        optional("cv", Number, "Coefficient of variation of the service time, one server; 1 = exponential"),
        optional(
            "arrival-cv",
            Number,
            "Coefficient of variation of the interarrival time, one server; 1 = random arrivals",
        ),
        with_default("percentile", Share, "99%", "Percentile for wait and response time"),
        with_default("service-error", Share, "5%", "Error of the service time; calculates its effect on the wait"),
        optional("backlog", Count, "Current backlog; calculates its drain time"),
        optional("wait-budget", Span, "Maximum acceptable wait; calculates the queue limit"),
    ],
    results: &[
        ("utilisation", "fraction", "utilisation"),
        ("p_wait", "fraction", "requests that have to wait"),
        ("wait_bound_ms", "ms", "upper bound of the mean wait"),
        ("blocking", "fraction", "rejected without a queue"),
        ("mean_wait_ms", "ms", "mean wait"),
        ("mean_response_ms", "ms", "mean response"),
        ("wait_percentile_ms", "ms", "wait at the percentile"),
        ("response_percentile_ms", "ms", "response at the percentile"),
        ("wait_if_slower_ms", "ms", "mean wait with the longer service time"),
        ("separate_wait_ms", "ms", "mean wait with one queue per server"),
        ("wait_per_service_error", "factor", "sensitivity: % wait per % service time"),
        ("drain_ms", "ms", "drain time"),
        ("oldest_ms", "ms", "age of the oldest message when processed (FIFO)"),
        ("queue_bound", "count", "maximum useful queue length"),
    ],
    numbers: &["D28", "D29", "D30"],
    example: "--rate 900/s --service 10ms --servers 12",
    run: queue_of,
};

fn queue_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let (rate, service, servers, q) = (x.num("rate")?, x.num("service")?, x.count("servers")?, x.num("percentile")?);
    let cv = x.opt("cv");
    if (cv.is_some() || x.has("arrival-cv")) && servers != 1 {
        return Err(Failure::new(
            "--cv, --arrival-cv: the formulas with a variation are for one server; leave --servers out",
        ));
    }
    if let Some(arrival) = x.opt("arrival-cv") {
        let cv = cv.unwrap_or(1.0);
        let queue = queueing::kingman(rate, service, arrival * arrival, cv * cv)?;
        out.put("utilisation", queue.utilisation);
        out.put("mean_wait_ms", queue.approximate_wait_ms);
        out.put("wait_bound_ms", queue.upper_bound_ms);
    } else if let Some(cv) = cv {
        let queue = queueing::mg1(rate, service, cv * cv)?;
        out.put("utilisation", queue.utilisation);
        out.put("mean_wait_ms", queue.mean_wait_ms);
        out.put("mean_response_ms", queue.mean_response_ms);
    } else {
        let queue = queueing::mmc(rate, service, servers)?;
        out.put("utilisation", queue.utilisation);
        out.put("p_wait", queue.p_wait);
        out.put("blocking", queueing::erlang_b(servers, rate * service / 1000.0)?);
        out.put("mean_wait_ms", queue.mean_wait_ms);
        out.put("mean_response_ms", queue.mean_response_ms);
        out.put("wait_percentile_ms", queue.wait_percentile_ms(q)?);
        out.put("response_percentile_ms", queue.response_percentile_ms(q)?);
        if rate > 0.0 {
            let s = queueing::sensitivity(rate, service, servers, x.num("service-error")?)?;
            out.put("wait_per_service_error", s.to_service_time);
            let slower = queueing::mmc(rate, service * (1.0 + x.num("service-error")?), servers);
            out.put("wait_if_slower_ms", slower.map(|q| q.mean_wait_ms).map_err(|_| "unbounded"));
            if servers > 1 {
                let apart = queueing::mm1(rate / f64::from(servers), 1000.0 / service)?;
                out.put("separate_wait_ms", apart.mean_wait_ms);
            }
        }
    }
    let capacity = f64::from(servers) * 1000.0 / service;
    if let Some(backlog) = x.opt("backlog") {
        out.put("drain_ms", queueing::drain_ms(backlog, rate, capacity)?);
        out.put("oldest_ms", queueing::oldest_ms(backlog, rate, capacity)?);
    }
    if let Some(budget) = x.opt("wait-budget") {
        out.put("queue_bound", queueing::queue_bound(budget, capacity)? as f64);
    }
    Ok(())
}

/// `calc concurrency`.
pub static CONCURRENCY: Calculator = Calculator {
    name: "concurrency",
    about: "Apply Little's law: two of rate, time and concurrency determine the third",
    flags: &[
        optional("rate", Rate, "Requests per second"),
        optional("time", Span, "Mean time in the system"),
        optional("in-system", Number, "Requests in flight: threads, connections, slots"),
    ],
    results: &[
        ("in_system", "count", "requests in flight"),
        ("time_ms", "ms", "time in the system"),
        ("rate_per_s", "/s", "throughput"),
    ],
    numbers: &["D31"],
    example: "--rate 1200/s --time 50ms",
    run: concurrency_of,
};

fn concurrency_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    match (x.opt("rate"), x.opt("time"), x.opt("in-system")) {
        (Some(rate), Some(time), None) => {
            out.put("in_system", concurrency::little_in_system(rate, time)?);
        }
        (Some(rate), None, Some(n)) => out.put("time_ms", concurrency::little_time_ms(n, rate)?),
        (None, Some(time), Some(n)) => {
            out.put("rate_per_s", concurrency::little_throughput(n, time)?);
        }
        _ => return Err(Failure::new("use exactly two of --rate, --time and --in-system")),
    }
    Ok(())
}

/// `calc usl`.
pub static USL: Calculator = Calculator {
    name: "usl",
    about: "Apply the Universal Scalability Law: where more concurrency stops helping",
    flags: &[
        with_default("contention", Number, "0.05", "Contention: share of serial work (sigma)"),
        with_default("coherency", Number, "0.0005", "Coherency: cost of coordination (kappa)"),
        with_default("at-one", Rate, "1/s", "Throughput at load 1 (gamma)"),
        optional("load", Number, "Concurrency: clients, threads or nodes; calculates the throughput"),
    ],
    results: &[
        ("throughput_per_s", "/s", "throughput at the load"),
        ("peak_load", "count", "load at the peak"),
        ("peak_throughput_per_s", "/s", "throughput at the peak"),
        ("optimal_load", "count", "load beyond which more adds less and less"),
        ("optimal_throughput_per_s", "/s", "throughput there"),
        ("amdahl_limit_per_s", "/s", "throughput limit due to contention alone"),
    ],
    numbers: &["D31"],
    example: "--contention 0.0277285 --coherency 0.0001044 --at-one 89.995233/s --load 32",
    run: usl_of,
};

fn usl_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let usl = Usl::new(x.num("contention")?, x.num("coherency")?, x.num("at-one")?)?;
    if let Some(load) = x.opt("load") {
        out.put("throughput_per_s", usl.throughput(load)?);
    }
    match usl.peak()? {
        UslPeak::At { load, throughput } => {
            out.put("peak_load", load);
            out.put("peak_throughput_per_s", throughput);
        }
        UslPeak::Limit { .. } | UslPeak::Linear => {
            out.put("peak_load", "none: throughput never decreases");
        }
    }
    if let Some(load) = usl.optimal_load() {
        out.put("optimal_load", load);
        out.put("optimal_throughput_per_s", usl.throughput(load)?);
    }
    out.put("amdahl_limit_per_s", usl.amdahl_limit());
    Ok(())
}
