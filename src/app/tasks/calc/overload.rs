//! Calculators about overload: retry budgets, timeouts across tiers, thundering herds, cold caches, breakers, and
//! metastable failures.

use crate::app::tasks::calc::prelude::*;
use crate::formulas::backoff::{Backoff, Growth, Jitter};
use crate::formulas::ejection::{self, Ejection};
use crate::formulas::retry::budget;
use crate::formulas::retry::contention::{Contest, Waiting, contend};
use crate::formulas::retry::timeline::{Tier, timeline};
use crate::formulas::{breaker, cache, herd, metastable};

/// `calc budget`.
pub static BUDGET: Calculator = Calculator {
    name: "budget",
    about: "Calculate how many retries a budget allows: ratio, token bucket, concurrency share or client throttle",
    flags: &[
        optional("rate", Rate, "First attempts per second; calculates the retries that a ratio budget allows"),
        with_default("ratio", Share, "20%", "Retries per first attempt"),
        with_default("floor", Rate, "10/s", "Retries per second that are always allowed"),
        with_default("window", Span, "10s", "Window over which unused budget accumulates"),
        optional("tokens", Count, "Bucket size in tokens; calculates the retries until it is empty"),
        with_default("cost", Count, "5", "Tokens per retry"),
        optional("success-tokens", Number, "Tokens returned per success (with --tokens), as in gRPC retry throttling"),
        optional("active", Count, "Active and pending requests; calculates the retries of a concurrency budget"),
        with_default("concurrent-share", Share, "20%", "Maximum share of retries among them"),
        with_default("concurrent-floor", Count, "3", "Concurrent retries that are always allowed"),
        optional(
            "requests",
            Number,
            "Requests of the last two minutes (with --accepts); calculates the client throttle",
        ),
        optional("accepts", Number, "Requests that the service accepted"),
        with_default("k", Number, "2", "Multiplier of the adaptive throttle"),
    ],
    results: &[
        ("retries_per_s", "/s", "retries allowed by the ratio"),
        ("amplification", "factor", "load including retries"),
        ("burst", "count", "burst of retries after a quiet window"),
        ("bucket_retries", "count", "retries until the bucket is empty"),
        ("failures_until_throttled", "count", "consecutive failures until retries stop"),
        ("successes_to_recover", "count", "successes until a retry is allowed again"),
        ("sustainable_failures", "fraction", "failure rate that never exhausts the budget"),
        ("concurrent_retries", "count", "concurrent retries"),
        ("dropped", "fraction", "requests rejected by the client"),
    ],
    numbers: &["D22", "D32"],
    example: "--rate 100/s --ratio 20% --floor 10/s --requests 1000 --accepts 300",
    run: budget_of,
};

fn budget_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    if let Some(rate) = x.opt("rate") {
        let (ratio, floor) = (x.num("ratio")?, x.num("floor")?);
        let retries = budget::ratio_retries(rate, ratio, floor)?;
        out.put("retries_per_s", retries);
        if rate > 0.0 {
            out.put("amplification", 1.0 + retries / rate);
        }
        out.put("burst", budget::ratio_burst(rate, ratio, floor, x.num("window")?)?);
    }
    if x.has("tokens") {
        let tokens = x.big("tokens")?;
        if let Some(back) = x.opt("success-tokens") {
            let t = budget::token_throttle(tokens as f64, back)?;
            out.put("failures_until_throttled", t.failures_until_throttled as f64);
            out.put("successes_to_recover", t.successes_to_recover as f64);
            out.put("sustainable_failures", t.sustainable_failure_ratio);
        } else {
            out.put("bucket_retries", budget::bucket_retries(tokens, x.big("cost")?)? as f64);
        }
    }
    if x.has("active") {
        let allowed =
            budget::concurrent_retries(x.num("concurrent-share")?, x.big("concurrent-floor")?, x.big("active")?)?;
        out.put("concurrent_retries", allowed as f64);
    }
    match (x.opt("requests"), x.opt("accepts")) {
        (Some(requests), Some(accepts)) => {
            out.put("dropped", budget::reject_probability(requests, accepts, x.num("k")?)?);
        }
        (None, None) => {}
        _ => return Err(Failure::new("--requests and --accepts go together")),
    }
    if out.all.is_empty() {
        return Err(Failure::new("nothing to calculate: use --rate, --tokens, --active, or --requests with --accepts"));
    }
    Ok(())
}

/// `calc timeline`.
pub static TIMELINE: Calculator = Calculator {
    name: "timeline",
    about: "Calculate how many attempts reach the last service when outer timeouts cut off inner attempts",
    flags: &[
        required("attempts", Count, "Attempts per layer, including the first, outermost layer first").many(),
        required("timeouts", Span, "Timeout per attempt, outermost layer first").many(),
        with_default("backoff", Span, "0ms", "Delay between attempts, the same for each layer"),
        optional("fails-after", Span, "Time after which the last service fails; default: it never responds"),
        with_default("retry-timeouts", Words(&["yes", "no"]), "yes", "Retry after the layer's own timeout"),
        with_default(
            "retry-failures",
            Words(&["yes", "no"]),
            "yes",
            "Retry when the next layer reports a failure (for example 504)",
        ),
        with_default("cancel", Words(&["yes", "no"]), "yes", "Cancel the work of lower layers after a timeout"),
    ],
    results: &[
        ("calls", "factor", "calls that reach the last service"),
        ("orphans", "factor", "calls started after the caller gave up"),
        ("bound", "factor", "upper bound (product of attempts)"),
        ("answered_ms", "ms", "response after"),
        ("quiet_ms", "ms", "last call ends after"),
        ("races", "text", "timeouts too close to predict the order"),
    ],
    numbers: &["D20", "D24"],
    example: "--attempts 3,3 --timeouts 1s,400ms",
    run: timeline_of,
};

fn timeline_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let (attempts, timeouts) = (x.counts("attempts")?, x.list("timeouts"));
    if attempts.len() != timeouts.len() {
        return Err(Failure::new(format_args!(
            "--timeouts: found {} values, expected {}, one for each of --attempts",
            timeouts.len(),
            attempts.len()
        )));
    }
    let yes = |name| x.text(name) == Some("yes");
    let wait = x.num("backoff")?;
    let backoff = Backoff { growth: Growth::Fixed, base_ms: wait, factor: 1.0, cap_ms: wait, jitter: Jitter::None };
    let tiers: Vec<Tier> = attempts
        .iter()
        .zip(&timeouts)
        .map(|(&attempts, &timeout_ms)| Tier {
            attempts,
            timeout_ms,
            backoff,
            retries_timeout: yes("retry-timeouts"),
            retries_failure: yes("retry-failures"),
            cancels: yes("cancel"),
        })
        .collect_vec();
    let t = timeline(&tiers, x.opt("fails-after"))?;
    out.put("calls", t.calls);
    out.put("orphans", t.orphans);
    out.put("bound", t.bound);
    out.put("answered_ms", t.answered_ms);
    out.put("quiet_ms", t.quiet_ms);
    if !t.races.is_empty() {
        out.texts("races", t.races.iter().map(|i| format!("layers {} and {}", i + 1, i + 2)).collect_vec());
    }
    Ok(())
}

/// `calc herd`.
pub static HERD: Calculator = Calculator {
    name: "herd",
    about: "Calculate the peak of a thundering herd and the jitter window that avoids it",
    flags: &[
        required("clients", Number, "Clients that reconnect at the same time"),
        with_default("rtt", Span, "1ms", "Round-trip time; without jitter, all clients arrive within it"),
        optional("window", Span, "Jitter window; calculates the arrival rate"),
        optional("capacity", Rate, "Capacity of the service; calculates the minimum window"),
        with_default("load", Rate, "0/s", "Normal load of the service"),
    ],
    results: &[
        ("peak_per_s", "/s", "peak without jitter"),
        ("spread_per_s", "/s", "arrival rate with jitter"),
        ("least_window_ms", "ms", "minimum jitter window"),
    ],
    numbers: &["D27"],
    example: "--clients 100000 --capacity 10000/s --load 8000/s",
    run: herd_of,
};

fn herd_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let clients = x.num("clients")?;
    out.put("peak_per_s", herd::peak_per_s(clients, x.num("rtt")?)?);
    if let Some(window) = x.opt("window") {
        out.put("spread_per_s", herd::spread_per_s(clients, window)?);
    }
    if let Some(capacity) = x.opt("capacity") {
        out.put("least_window_ms", herd::least_window_ms(clients, capacity, x.num("load")?)?);
    }
    Ok(())
}

/// `calc cache`.
pub static CACHE: Calculator = Calculator {
    name: "cache",
    about: "Calculate the load of the backing store with a cold cache or an expired popular entry",
    flags: &[
        required("rate", Rate, "Requests per second"),
        required("hits", Share, "Hit ratio of the warm cache"),
        with_default("cold-hits", Share, "0%", "Hit ratio of the cold cache"),
        optional("store", Rate, "Capacity of the store; shows whether a cold start recovers"),
        optional("key-rate", Rate, "Requests per second for a popular entry; calculates the stampede"),
        with_default("recompute", Span, "100ms", "Time to recompute that entry"),
    ],
    results: &[
        ("warm_per_s", "/s", "store load, warm cache"),
        ("cold_per_s", "/s", "store load, cold cache"),
        ("factor", "factor", "cold/warm ratio"),
        ("advertised_per_s", "/s", "maximum load of cache and store"),
        ("state", "text", "cold start at this load"),
        ("stampede", "count", "concurrent recomputations"),
    ],
    numbers: &["D48", "D23"],
    example: "--rate 10000/s --hits 95% --store 2000/s",
    run: cache_of,
};

fn cache_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let (rate, hits) = (x.num("rate")?, x.num("hits")?);
    let cold = cache::cold_load(rate, hits, x.num("cold-hits")?)?;
    out.put("warm_per_s", cold.warm_per_s);
    out.put("cold_per_s", cold.cold_per_s);
    out.put("factor", cold.factor);
    if let Some(store) = x.opt("store") {
        let b = metastable::behind_cache(store, hits, rate)?;
        out.put("advertised_per_s", b.advertised_per_s);
        out.put("state", b.state.word());
    }
    if let Some(key) = x.opt("key-rate") {
        out.put("stampede", cache::stampede(key, x.num("recompute")?)?);
    }
    Ok(())
}

/// `calc breaker`.
pub static BREAKER: Calculator = Calculator {
    name: "breaker",
    about: "Calculate the probes of a circuit breaker during an outage and the probability of false trips",
    flags: &[
        with_default("outage", Span, "10min", "Duration of the outage"),
        with_default("open", Span, "60s", "Time for which the breaker stays open"),
        with_default("half-open", Count, "1", "Probe calls per half-open phase"),
        with_default("calls", Count, "100", "Minimum number of calls evaluated"),
        with_default("fail-rate", Share, "50%", "Failure rate that opens the breaker"),
        with_default("usual", Share, "1%", "Normal failure rate"),
    ],
    results: &[
        ("probes", "count", "probes during the outage"),
        ("false_trip", "fraction", "probability of a false trip per window"),
    ],
    numbers: &["D49"],
    example: "--outage 10min --open 60s --calls 20 --fail-rate 50% --usual 10%",
    run: breaker_of,
};

fn breaker_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let probes = breaker::probes(x.num("outage")?, x.num("open")?, x.count("half-open")?)?;
    out.put("probes", probes);
    let trip = breaker::false_trip(x.count("calls")?, x.num("fail-rate")?, x.num("usual")?)?;
    out.put("false_trip", trip);
    Ok(())
}

/// `calc contention`.
pub static CONTENTION: Calculator = Calculator {
    name: "contention",
    about: "Simulate clients that update the same row by compare-and-set, for each kind of backoff",
    flags: &[
        with_default("clients", Count, "100", "Number of clients; each must succeed once"),
        with_default("base", Span, "5ms", "First delay"),
        with_default("cap", Span, "2s", "Maximum delay"),
        with_default("network", Span, "10ms", "Mean message delay"),
        with_default("network-sd", Span, "2ms", "Its standard deviation"),
        with_default("trials", Count, "20", "Number of simulations"),
        with_default("seed", Count, "1", "Seed"),
    ],
    results: &[
        ("none_calls", "count", "writes sent, no backoff"),
        ("exponential_calls", "count", "exponential backoff"),
        ("equal_calls", "count", "with equal jitter"),
        ("full_calls", "count", "with full jitter"),
        ("decorrelated_calls", "count", "with decorrelated jitter"),
        ("none_time_ms", "ms", "duration, no backoff"),
        ("exponential_time_ms", "ms", "exponential backoff"),
        ("equal_time_ms", "ms", "with equal jitter"),
        ("full_time_ms", "ms", "with full jitter"),
        ("decorrelated_time_ms", "ms", "with decorrelated jitter"),
    ],
    numbers: &["D24"],
    example: "--clients 50",
    run: contention_of,
};

fn contention_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let contest = Contest {
        clients: x.count("clients")?,
        base_ms: x.num("base")?,
        cap_ms: x.num("cap")?,
        network_mean_ms: x.num("network")?,
        network_sd_ms: x.num("network-sd")?,
    };
    if contest.clients > 1000 {
        return Err(Failure::new(format_args!("--clients: found {}, expected at most 1000", contest.clients)));
    }
    let kinds = [
        ("none_calls", "none_time_ms", Waiting::None),
        ("exponential_calls", "exponential_time_ms", Waiting::Exponential(Jitter::None)),
        ("equal_calls", "equal_time_ms", Waiting::Exponential(Jitter::Equal)),
        ("full_calls", "full_time_ms", Waiting::Exponential(Jitter::Full)),
        ("decorrelated_calls", "decorrelated_time_ms", Waiting::Exponential(Jitter::Decorrelated)),
    ];
    let (trials, seed) = (x.count("trials")?.min(1000), x.big("seed")?);
    let progress = Progress::start("simulating");
    let all = kinds.len();
    for (i, (calls, time, waiting)) in kinds.into_iter().enumerate() {
        progress.parts(i, all);
        let cost = contend(&contest, waiting, trials, seed)?;
        out.put(calls, cost.calls);
        out.put(time, cost.time_ms);
    }
    Ok(())
}

/// `calc ejection`.
pub static EJECTION: Calculator = Calculator {
    name: "ejection",
    about: "Calculate how many healthy hosts outlier ejection removes at a normal error rate",
    flags: &[
        required("hosts", Count, "Hosts behind one client or proxy"),
        required("failure", Share, "Failure rate of a healthy host"),
        required("rate", Rate, "Attempts that this client sends"),
        with_default("consecutive", Count, "1", "Consecutive failures that eject a host"),
        with_default("out", Span, "10s", "Ejection time"),
        with_default("max", Share, "100%", "Maximum share of ejected hosts, rounded down"),
    ],
    results: &[
        ("most_out", "count", "maximum ejected hosts"),
        ("none_out", "text", "no host is ejected"),
        ("mean_out", "count", "hosts ejected on average"),
        ("full", "fraction", "time at that maximum"),
        ("refused", "fraction", "requests without an available host"),
        ("failed", "fraction", "failed requests"),
        ("load_when_full", "factor", "load on the remaining hosts meanwhile"),
    ],
    numbers: &["D58"],
    example: "--hosts 3 --failure 1% --rate 100/s --out 10s",
    run: ejection_of,
};

fn ejection_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let hosts = x.count("hosts")?;
    let most_out = ejection::most_out(hosts, x.num("max")?)?;
    let found = ejection::ejected(&Ejection {
        hosts,
        consecutive: x.count("consecutive")?,
        out_ms: x.num("out")?,
        most_out,
        rate_per_s: x.num("rate")?,
        failure: x.num("failure")?,
    })?;
    out.put("most_out", f64::from(most_out));
    if most_out == 0 {
        let share = Amount::Share(x.num("max")?);
        out.texts("none_out", vec![format!("{share} of {hosts} hosts is less than one")]);
    }
    out.put("mean_out", found.mean_out);
    out.put("full", found.full);
    out.put("refused", found.refused);
    out.put("failed", found.failed);
    out.put("load_when_full", found.load_when_full);
    Ok(())
}

/// `calc metastable`.
pub static METASTABLE: Calculator = Calculator {
    name: "metastable",
    about: "Calculate whether a service recovers by itself after all requests have failed",
    flags: &[
        required("capacity", Rate, "Capacity of the service"),
        required("load", Rate, "First attempts per second"),
        required("amplification", Number, "Calls per first attempt when all fail: the attempts, or 1 + budget"),
    ],
    results: &[
        ("state", "text", "state"),
        ("stable_below_per_s", "/s", "recovers below"),
        ("amplified_per_s", "/s", "load when everything fails"),
        ("stable_below", "fraction", "metastable threshold"),
    ],
    numbers: &["D23"],
    example: "--capacity 1000/s --load 600/s --amplification 3",
    run: metastable_of,
};

fn metastable_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let (capacity, amplification) = (x.num("capacity")?, x.num("amplification")?);
    let j = metastable::judge(capacity, x.num("load")?, amplification)?;
    out.put("state", j.state.word());
    out.put("stable_below_per_s", j.stable_below_per_s);
    out.put("amplified_per_s", j.amplified_per_s);
    out.put("stable_below", j.stable_below_per_s / capacity);
    Ok(())
}
