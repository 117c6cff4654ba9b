//! The calculator of staleness: partial quorums by versions and by time.

use super::delay;
use crate::app::tasks::calc::prelude::*;
use crate::evaluation::numbers::staleness::SETTINGS;
use crate::formulas::staleness::{self, Delay, Latency, Pace, Profile, Replica, Run, Settings, Tables, Wars};

/// `calc staleness`.
pub static STALENESS: Calculator = Calculator {
    name: "staleness",
    about: "Calculate how often and for how long partial quorums return stale data",
    flags: &[
        with_default("n", Count, "3", "Replicas"),
        with_default("r", Count, "1", "Replicas that must answer a read"),
        with_default("w", Count, "1", "Replicas that must confirm a write"),
        with_default("k", Count, "1", "Number of versions; calculates how often a read is older"),
        with_default(
            "profile",
            Words(&["lnkd_ssd", "lnkd_disk", "ymmr", "wan"]),
            "lnkd_disk",
            "Latency profile of a production system",
        ),
        optional(
            "write",
            Text,
            "Write delay to a replica, instead of the profile's: \"exp(5ms)\"; separate replicas with ;",
        ),
        optional("ack", Text, "Delay of its acknowledgement"),
        optional("read", Text, "Read delay to a replica"),
        optional("response", Text, "Response delay"),
        optional("in-order", Rate, "Writes per second on each ordered link; a slow write delays those behind it"),
        with_default("pace", Words(&["random", "even"]), "random", "Arrival pattern of those writes"),
        with_default("after", Span, "0ms", "Time between commit and read"),
        optional("times", Span, "More times after the commit; calculates a curve").many(),
        with_default("level", Share, "99.9%", "Target freshness; calculates the time until it is reached"),
        with_default("percentile", Share, "99%", "Percentile of the latencies"),
        optional("half-width", Share, "Sample until half the 95 % interval is at most this"),
        optional(
            "item-writes",
            Rate,
            "Writes per second to an item; with --client-reads, calculates non-monotonic reads",
        ),
        optional("client-reads", Rate, "Reads of that item by one client"),
        with_default("seed", Count, "1", "Seed for sampling"),
    ],
    results: &[
        ("k_stale", "fraction", "reads older than k versions"),
        ("monotonic_violation", "fraction", "non-monotonic reads of a client (upper bound)"),
        ("consistent", "fraction", "fresh reads after that time"),
        ("stale", "fraction", "stale reads"),
        ("half_width", "fraction", "half width of the 95 % interval"),
        ("relative_error", "fraction", "that, of the stale reads"),
        ("consistent_at", "fraction", "reads that see the write, after each of the times"),
        ("time_to_level_ms", "ms", "time until the target freshness"),
        ("time_to_level_from_ms", "ms", "lower end of its 95 % interval"),
        ("time_to_level_to_ms", "ms", "upper end of its 95 % interval"),
        ("read_median_ms", "ms", "median read latency"),
        ("read_percentile_ms", "ms", "read latency at the percentile"),
        ("write_median_ms", "ms", "median write latency"),
        ("write_percentile_ms", "ms", "write latency at the percentile"),
        ("trials", "count", "samples or mesh cells; 0 means exact"),
        ("seed", "count", "seed"),
    ],
    numbers: &["D11"],
    example: "--n 3 --r 1 --w 1 --profile lnkd_disk --in-order 100/s --times 1ms,5ms,10ms",
    run: staleness,
};

/// One of the four messages of a replica.
type Leg = fn(&mut Replica) -> &mut Delay;

/// The replicas of the profile, with delays overridden by flags.
fn replicas(x: &Inputs, profile: Profile, n: usize) -> Result<Vec<Replica>, Failure> {
    let mut all = vec![profile.replica()?; n];
    let legs: [(&str, Leg); 4] = [
        ("write", |r| &mut r.write),
        ("ack", |r| &mut r.ack),
        ("read", |r| &mut r.read),
        ("response", |r| &mut r.response),
    ];
    for (flag, leg) in legs {
        let Some(text) = x.text(flag) else { continue };
        let delays = delay::read(flag, text)?;
        if delays.len() != 1 && delays.len() != n {
            return Err(Failure::new(format_args!(
                "--{flag}: found {} delays, expected 1 or {n}, one per replica",
                delays.len()
            )));
        }
        for (i, replica) in all.iter_mut().enumerate() {
            leg(replica).clone_from(&delays[i % delays.len()]);
        }
    }
    if let Some(rate) = x.opt("in-order") {
        let pace = if x.text("pace") == Some("even") { Pace::Even } else { Pace::Random };
        for replica in &mut all {
            *replica = replica.in_order(rate, pace)?;
        }
    }
    Ok(all)
}

fn sample(x: &Inputs, model: &Wars, after: f64, progress: &Progress) -> Result<Option<Run>, Failure> {
    let seed = u64::from(x.count("seed")?);
    let mut tables = Tables::default();
    let on = |done: f64| progress.share(done);
    Ok(match x.opt("half-width") {
        Some(half) => model.sample_to(half, after, &mut tables, Settings { seed, ..Settings::FINE }, &on)?,
        None => model.sample(&mut tables, Settings { seed, ..SETTINGS }, &on)?,
    })
}

fn staleness(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let (n, r, w) = (x.count("n")?, x.count("r")?, x.count("w")?);
    out.put("k_stale", staleness::older_than_versions(n, r, w, x.count("k")?)?);
    match (x.opt("item-writes"), x.opt("client-reads")) {
        (Some(writes), Some(reads)) => {
            let p = staleness::monotonic_reads_violation(n, r, w, writes, reads)?;
            out.put("monotonic_violation", p);
        }
        (None, None) => {}
        _ => return Err(Failure::new("--item-writes and --client-reads go together")),
    }
    let profile = x.text("profile").and_then(Profile::named).unwrap_or(Profile::LnkdDisk);
    if n > staleness::MAX_REPLICAS {
        return Err(Failure::new(format_args!("--n: found {n}, expected at most {}", staleness::MAX_REPLICAS)));
    }
    let own = ["write", "ack", "read", "response"].iter().any(|f| x.has(f));
    let between = if own { 0.0 } else { profile.between_sites_ms() };
    let model = Wars::new(replicas(x, profile, n as usize)?, r, w)?.across_sites(between)?;
    let after = x.num("after")?;
    // The callback never asks to stop.
    let progress = Progress::start("sampling");
    let Some(run) = sample(x, &model, after, &progress)? else { return Ok(()) };
    let fresh = run.at(after)?;
    out.put("consistent", fresh.p_consistent);
    out.put("stale", fresh.p_stale);
    out.put("half_width", fresh.half_width);
    if fresh.p_stale > 0.0 {
        out.put("relative_error", fresh.half_width / fresh.p_stale);
    }
    let times = x.list("times");
    if !times.is_empty() {
        let curve: Result<Vec<f64>, _> = times.iter().map(|t| run.at(*t).map(|f| f.p_consistent)).collect();
        out.many("consistent_at", curve?);
    }
    let time = run.time_to(x.num("level")?)?;
    out.put("time_to_level_ms", time.t_ms);
    out.put("time_to_level_from_ms", time.from_ms);
    out.put("time_to_level_to_ms", time.to_ms);
    let q = x.num("percentile")?;
    let both: [(_, _, Latency); 2] = [
        ("read_median_ms", "read_percentile_ms", model.read_latency()),
        ("write_median_ms", "write_percentile_ms", model.write_latency()),
    ];
    for (median, percentile, latency) in both {
        out.put(median, latency.percentile_ms(0.5)?);
        out.put(percentile, latency.percentile_ms(q)?);
    }
    out.put("trials", f64::from(run.trials));
    out.put("seed", f64::from(x.count("seed")?));
    Ok(())
}
