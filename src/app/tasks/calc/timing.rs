//! Calculators about time: leases and failover.

use crate::app::tasks::calc::prelude::*;
use crate::formulas::failover::{self, Election};
use crate::formulas::{consensus, lease};

/// `calc lease`.
pub static LEASE: Calculator = Calculator {
    name: "lease",
    about: "Check the safety margin of a lease, and calculate the handover time after a holder fails",
    flags: &[
        required("ttl", Span, "Lease duration (TTL)"),
        with_default("margin", Span, "0ms", "Margin: time before expiry at which the holder stops"),
        with_default("drift", Drift, "200ppm", "Clock drift"),
        with_default("max-pause", Span, "0ms", "Longest process pause, for example garbage collection or a stopped VM"),
        with_default("max-delivery", Span, "0ms", "Longest message delay"),
        with_default("renew", Span, "0ms", "Renewal interval; 0 means the retry interval"),
        with_default("lock-delay", Span, "0ms", "Lock delay after expiry"),
        optional("instances", Count, "Number of independent instances, of which a majority must grant the lock"),
        with_default("elapsed", Span, "0ms", "Time needed to acquire the lock on them"),
        with_default("retry", Span, "2s", "Retry interval of contenders"),
        with_default("retry-jitter", Number, "1.2", "Jitter factor of that interval; 1.2 in Kubernetes"),
        with_default("rtt", Span, "1ms", "Round trip to the lock service"),
    ],
    results: &[
        ("drift_ms", "ms", "clock drift over the lease"),
        ("needed_margin_ms", "ms", "required margin"),
        ("slack_ms", "ms", "spare margin; if negative, two holders are possible"),
        ("safe", "yes/no", "safe without fencing tokens"),
        ("usable_ms", "ms", "usable lease time"),
        ("holder_stops_ms", "ms", "maximum lease time by the holder's own clock"),
        ("grantor_waits_ms", "ms", "minimum wait by the grantor's own clock"),
        ("majority", "count", "instances that must grant the lock"),
        ("validity_ms", "ms", "lease time left after acquiring"),
        ("handover_mean_ms", "ms", "mean handover time"),
        ("handover_worst_ms", "ms", "maximum handover time"),
    ],
    numbers: &["D40", "D41"],
    example: "--ttl 15s --margin 3s --max-pause 2s --max-delivery 500ms",
    run: lease_of,
};

fn lease_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let ttl = x.num("ttl")?;
    let drift = lease::drift_ms(ttl, x.num("drift")?)?;
    let safety = lease::safety(ttl, x.num("margin")?, drift, x.num("max-pause")?, x.num("max-delivery")?)?;
    let retry = x.num("retry")?;
    let renew = x.opt("renew").filter(|r| *r > 0.0).unwrap_or(retry.min(ttl));
    let handover = lease::handover(ttl, renew, x.num("lock-delay")?, retry, x.num("retry-jitter")?, x.num("rtt")?)?;
    out.put("drift_ms", drift);
    out.put("needed_margin_ms", safety.needed_ms);
    out.put("slack_ms", safety.slack_ms);
    out.put("safe", safety.slack_ms >= 0.0);
    out.put("usable_ms", safety.usable_ms);
    let bounds = lease::drift_bounds(ttl, x.num("drift")? / 1e6)?;
    out.put("holder_stops_ms", bounds.holder_stops_ms);
    out.put("grantor_waits_ms", bounds.grantor_waits_ms);
    if x.has("instances") {
        let left = lease::validity(ttl.round() as u64, x.num("elapsed")?, x.big("instances")?)?;
        out.put("majority", left.majority as f64);
        out.put("validity_ms", left.validity_ms as f64);
    }
    out.put("handover_mean_ms", handover.mean_ms);
    out.put("handover_worst_ms", handover.worst_ms);
    Ok(())
}

/// `calc failover`.
pub static FAILOVER: Calculator = Calculator {
    name: "failover",
    about: "Calculate the failover time of a consensus group and its yearly cost",
    flags: &[
        with_default("voters", Count, "3", "Number of voters, including the failed leader"),
        with_default("election-timeout", Span, "1s", "Shortest election timeout T"),
        optional("spread", Span, "Random part of the election timeout; default: T, for timeouts from T to 2T"),
        with_default("heartbeat", Span, "100ms", "Heartbeat interval"),
        optional(
            "tick",
            Span,
            "Timer granularity of followers; default: the heartbeat if the timeout is at least 5 of them, as in etcd",
        ),
        with_default("rtt", Span, "1ms", "Round trip between voters"),
        with_default("catch-up", Span, "0ms", "Catch-up time of the new leader"),
        with_default("rediscovery", Span, "0ms", "Time until clients find the new leader"),
        optional("takes", Span, "Known failover time; skips its calculation"),
        with_default("percentile", Share, "99%", "Percentile of the failover time"),
        with_default("per-year", Rate, "2/y", "Failovers"),
        with_default("planned", Rate, "0/y", "Planned leader moves per year"),
        optional("handover", Span, "Duration of a planned move; default: like a failover"),
        with_default("key-share", Share, "100%", "Share of keys affected by a failover"),
        with_default("objective", Share, "99.9%", "Objective whose error budget is used"),
    ],
    results: &[
        ("tick_ms", "ms", "timer granularity used"),
        ("detect_ms", "ms", "mean time to the first candidate"),
        ("split_vote", "fraction", "elections with a split vote"),
        ("elected_ms", "ms", "mean election time"),
        ("mean_ms", "ms", "mean failover time"),
        ("shortest_ms", "ms", "minimum"),
        ("longest_ms", "ms", "maximum, with the longest timeouts"),
        ("median_ms", "ms", "median"),
        ("percentile_ms", "ms", "at the percentile"),
        ("timeout_ok", "yes/no", "election timeout at least ten round trips and at most 50 s"),
        ("heartbeats_ok", "yes/no", "election timeout at least five heartbeats"),
        ("heartbeat_ok", "yes/no", "heartbeat at least half a round trip"),
        ("cost_per_year_ms", "ms", "downtime per year"),
        ("budget_share", "fraction", "share of the yearly error budget"),
    ],
    numbers: &["D14", "D03"],
    example: "--voters 5 --election-timeout 1s --heartbeat 100ms --tick 100ms --rtt 1ms",
    run: failover_of,
};

const YEAR_S: f64 = failover::YEAR_MS / 1000.0;

fn failover_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let mean_ms = match x.opt("takes") {
        Some(known) => known,
        None => elected(x, out)?,
    };
    let moves =
        [(x.num("per-year")? * YEAR_S, mean_ms), (x.num("planned")? * YEAR_S, x.opt("handover").unwrap_or(mean_ms))];
    let cost = failover::yearly_cost_of(&moves, x.num("key-share")?, x.num("objective")?)?;
    out.put("cost_per_year_ms", cost.cost_ms);
    out.put("budget_share", cost.budget_share);
    Ok(())
}

/// Adds the election results and returns the mean time until clients are served, ms.
fn elected(x: &Inputs, out: &mut Results) -> Result<f64, Failure> {
    // As in a brief, stores that count in heartbeats reject a timeout of fewer than five.
    let counted = x.num("election-timeout")? >= consensus::etcd::ELECTION_PER_HEARTBEAT * x.num("heartbeat")?;
    let election = Election {
        voters: x.count("voters")?,
        timeout_ms: x.num("election-timeout")?,
        spread_ms: x.opt("spread").map_or_else(|| x.num("election-timeout"), Ok)?,
        heartbeat_ms: x.num("heartbeat")?,
        tick_ms: x.opt("tick").unwrap_or(if counted { x.num("heartbeat")? } else { 0.0 }),
        rtt_ms: x.num("rtt")?,
        catch_up_ms: x.num("catch-up")?,
        rediscovery_ms: x.num("rediscovery")?,
    };
    let f = failover::failover(&election)?;
    out.put("tick_ms", election.tick_ms);
    out.put("detect_ms", f.detect_ms);
    out.put("split_vote", f.split_vote);
    out.put("elected_ms", f.elected_ms);
    out.put("mean_ms", f.mean_ms);
    out.put("shortest_ms", f.shortest_ms);
    out.put("longest_ms", f.longest_ms);
    out.put("median_ms", failover::percentile_ms(&election, 0.5)?);
    let far = failover::percentile_ms(&election, x.num("percentile")?);
    out.put("percentile_ms", far.map_err(|_| "out of range: repeated split votes dominate"));
    let rules = consensus::etcd_tuning(election.rtt_ms, election.heartbeat_ms, election.timeout_ms)?;
    out.put("timeout_ok", rules.election_ok);
    out.put("heartbeats_ok", rules.ratio_ok);
    out.put("heartbeat_ok", rules.heartbeat_not_too_short);
    Ok(f.mean_ms)
}
