//! Calculators about data that is lost, diverges or comes twice: lag, conflicts, tombstones, followers, logs,
//! deduplication, transactions over several parties, canaries.

use crate::app::tasks::calc::prelude::*;
use crate::formulas::dedup::{self, Redelivery};
use crate::formulas::rpo::{self, Lost};
use crate::formulas::{canary, commit, conflict, consensus, lease, replicas};

/// `calc rpo`.
pub static RPO: Calculator = Calculator {
    name: "rpo",
    about: "Calculate the data loss of asynchronous replication after a process crash or the loss of a machine",
    flags: &[
        required("writes", Rate, "Acknowledged writes per second"),
        required("lag", Span, "Replication lag when the machine is lost; use a high percentile"),
        with_default(
            "in-process",
            Span,
            "0ms",
            "Time that a write is buffered in the process before it reaches the kernel",
        ),
        with_default("bytes", Size, "1 kB", "Size of a write"),
        optional("apply", Rate, "Writes per second that a follower applies; shows whether the lag grows"),
    ],
    results: &[
        ("process_lost_writes", "count", "writes lost with a process crash"),
        ("machine_lost_writes", "count", "writes lost with the machine"),
        ("machine_lost_ms", "ms", "data loss window"),
        ("machine_lost_bytes", "bytes", "bytes lost with the machine"),
        ("lag_growth", "fraction", "lag growth per unit of time"),
        ("catch_up_ms", "ms", "catch-up time"),
    ],
    numbers: &["D16"],
    example: "--writes 2000/s --lag 1.5s --in-process 5ms",
    run: rpo_of,
};

fn rpo_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let (writes, lag, inside, bytes) = (x.num("writes")?, x.num("lag")?, x.num("in-process")?, x.num("bytes")?);
    if inside > lag {
        return Err(Failure::new("--in-process: expected at most --lag, of which it is a part"));
    }
    let process = rpo::loss_by(Lost::Process, writes, inside, lag - inside, bytes)?;
    let machine = rpo::loss_by(Lost::Machine, writes, inside, lag - inside, bytes)?;
    out.put("process_lost_writes", process.writes);
    out.put("machine_lost_writes", machine.writes);
    out.put("machine_lost_ms", machine.window_ms);
    out.put("machine_lost_bytes", machine.bytes);
    if let Some(apply) = x.opt("apply") {
        out.put("lag_growth", rpo::lag_growth(writes, apply)?);
        let time = rpo::catch_up_ms(lag, writes, apply)?;
        out.put("catch_up_ms", time.ok_or("never: it applies writes more slowly than they arrive"));
    }
    Ok(())
}

/// `calc conflict`.
pub static CONFLICT: Calculator = Calculator {
    name: "conflict",
    about: "Calculate conflicts between concurrent writes, losses with last-write-wins, and commit wait",
    flags: &[
        optional("rate", Rate, "Writes to one key per second"),
        with_default("lag", Span, "1s", "Time until a write is visible everywhere"),
        with_default("uncertainty", Span, "0ms", "Clock uncertainty (+/-)"),
    ],
    results: &[
        ("conflict", "fraction", "conflicting writes"),
        ("lost_per_s", "/s", "acknowledged writes dropped"),
        ("commit_wait_ms", "ms", "required commit wait"),
    ],
    numbers: &["D42", "D43"],
    example: "--rate 0.1/s --lag 1s --uncertainty 500ms",
    run: conflict_of,
};

fn conflict_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let uncertainty = x.num("uncertainty")?;
    if let Some(rate) = x.opt("rate") {
        let c = conflict::conflicts(rate, x.num("lag")?, uncertainty)?;
        out.put("conflict", c.probability);
        out.put("lost_per_s", c.lost_per_s);
    }
    out.put("commit_wait_ms", lease::commit_wait_ms(uncertainty)?);
    Ok(())
}

/// `calc repair`.
pub static REPAIR: Calculator = Calculator {
    name: "repair",
    about: "Check that deleted items cannot reappear: repair interval, tombstone grace and hint window",
    flags: &[
        with_default("interval", Span, "7d", "Interval between full repairs"),
        with_default("grace", Span, "10d", "Tombstone grace period"),
        with_default("hints", Span, "3h", "Maximum outage covered by hinted handoff"),
    ],
    results: &[
        ("safe", "yes/no", "deletes stay deleted"),
        ("slack_ms", "ms", "spare tombstone grace"),
        ("rejoin_within_ms", "ms", "maximum outage without a repair"),
    ],
    numbers: &["D53"],
    example: "--interval 7d --grace 10d --hints 3h",
    run: repair_of,
};

fn repair_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let t = replicas::tombstones(x.num("interval")?, x.num("grace")?, x.num("hints")?)?;
    out.put("safe", t.slack_ms > 0.0);
    out.put("slack_ms", t.slack_ms);
    out.put("rejoin_within_ms", t.rejoin_within_ms);
    Ok(())
}

/// `calc follower`.
pub static FOLLOWER: Calculator = Calculator {
    name: "follower",
    about: "Calculate the staleness of follower reads and whether it is bounded",
    flags: &[
        required("lag", Span, "Lag that the follower reports"),
        required("contact", Span, "Time since the follower last heard from the leader"),
        with_default("bound", Span, "10s", "Maximum time without contact before the follower rejects reads"),
    ],
    results: &[("stale_ms", "ms", "maximum staleness"), ("serves", "yes/no", "the follower may respond")],
    numbers: &["D55"],
    example: "--lag 300ms --contact 2s --bound 5s",
    run: follower_of,
};

fn follower_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let found = replicas::follower_staleness_ms(x.num("lag")?, x.num("contact")?, x.num("bound")?)?;
    out.put("stale_ms", found.ok_or("unbounded: during a partition the lag looks normal"));
    out.put("serves", found.is_some());
    Ok(())
}

/// `calc log`.
pub static LOG: Calculator = Calculator {
    name: "log",
    about: "Calculate the fault tolerance of a replicated log with an in-sync set (acks=all)",
    flags: &[
        with_default("copies", Count, "3", "Replicas of a partition"),
        with_default("min-in-sync", Count, "2", "Minimum number of in-sync replicas; below it, writes are rejected"),
        with_default(
            "unclean",
            Words(&["yes", "no"]),
            "no",
            "Allow a replica outside the in-sync set to become leader",
        ),
    ],
    results: &[
        ("write_losses", "count", "failures tolerated for writes"),
        ("data_losses", "count", "failures tolerated without data loss"),
    ],
    numbers: &["D52"],
    example: "--copies 3 --min-in-sync 2",
    run: log_of,
};

fn log_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let unclean = x.text("unclean") == Some("yes");
    let t = consensus::log_tolerance(x.count("copies")?, x.count("min-in-sync")?, unclean)?;
    out.put("write_losses", f64::from(t.write_available));
    out.put("data_losses", f64::from(t.data_safe));
    Ok(())
}

/// `calc transaction`.
pub static TRANSACTION: Calculator = Calculator {
    name: "transaction",
    about: "Calculate the cost of two-phase commit and the inconsistency window of a saga",
    flags: &[
        optional("commits", Span, "Commit latency of each participant; two-phase commit").many(),
        optional("availabilities", Share, "Availability of each participant, including the coordinator").many(),
        with_default("hold", Span, "0ms", "Lock hold time per key; 0 means both rounds"),
        optional("steps", Span, "Latency of each step of a saga").many(),
        optional("failures", Share, "Failure probability of each step, or one for all").many(),
    ],
    results: &[
        ("latency_ms", "ms", "two-phase commit latency"),
        ("availability", "fraction", "all participants available"),
        ("per_key_per_s", "/s", "maximum transactions per key"),
        ("compensates", "fraction", "sagas that must be compensated"),
        ("visible_ms", "ms", "inconsistency window"),
    ],
    numbers: &["D44", "D45"],
    example: "--commits 10ms,30ms --availabilities 99.9%,99.9%,99.99% --hold 60ms",
    run: transaction_of,
};

fn transaction_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let (commits, steps) = (x.list("commits"), x.list("steps"));
    if !commits.is_empty() {
        let hold = x.num("hold")?;
        let longest = commits.iter().copied().fold(0.0, f64::max);
        let hold = if hold > 0.0 { hold } else { 2.0 * longest };
        let parties = x.list("availabilities");
        let t = commit::two_phase(&commits, &parties, hold)?;
        out.put("latency_ms", t.latency_ms);
        if !parties.is_empty() {
            out.put("availability", t.availability);
        }
        out.put("per_key_per_s", t.per_key_per_s);
    }
    if !steps.is_empty() {
        let n = steps.len();
        let failures = if x.has("failures") { x.each("failures", n, "step")? } else { vec![0.0; n] };
        let s = commit::saga(&steps.iter().copied().zip(failures).collect_vec())?;
        out.put("compensates", s.compensates);
        out.put("visible_ms", s.visible_ms);
    }
    if out.all.is_empty() {
        return Err(Failure::new("nothing to calculate: use --commits for two-phase commit or --steps for a saga"));
    }
    Ok(())
}

/// `calc dedup`.
pub static DEDUP: Calculator = Calculator {
    name: "dedup",
    about: "Calculate how long idempotency keys must be kept, their storage and the probability of collisions",
    flags: &[
        with_default("retries", Span, "0ms", "Longest time for which any caller retries"),
        with_default("queue-age", Span, "0ms", "Longest time that a message waits in a queue"),
        with_default("redeliveries", Count, "0", "Redeliveries of a queue"),
        with_default("visibility", Span, "0ms", "Visibility timeout of the queue"),
        with_default("offline", Span, "0ms", "Longest time for which an offline client keeps a request"),
        with_default("replay", Span, "0ms", "Maximum age at which dead-letter messages are replayed"),
        with_default("skew", Span, "0ms", "Maximum clock skew"),
        optional("window", Span, "Retention that you plan; shows whether it is sufficient"),
        optional("rate", Rate, "Requests per second that carry a key (writes only)"),
        with_default("bytes", Size, "200 B", "Size of a record"),
        optional("ids", Number, "Number of random ids; calculates the collision probability"),
        with_default("bits", Count, "122", "Random bits of an id; 122 in a version 4 UUID"),
    ],
    results: &[
        ("needed_ms", "ms", "required retention of keys"),
        ("enough", "yes/no", "retention sufficient"),
        ("storage_bytes", "bytes", "stored"),
        ("collision", "fraction", "collision probability"),
    ],
    numbers: &["D46", "D47"],
    example: "--retries 4s --offline 24h --window 48h --rate 1000/s",
    run: dedup_of,
};

fn dedup_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let needed = dedup::window_ms(&Redelivery {
        retries_ms: x.num("retries")?,
        queue_age_ms: x.num("queue-age")?,
        redeliveries: x.num("redeliveries")?,
        visibility_ms: x.num("visibility")?,
        offline_ms: x.num("offline")?,
        replay_ms: x.num("replay")?,
        skew_ms: x.num("skew")?,
    })?;
    if needed == 0.0 && x.opt("ids").is_none() {
        return Err(Failure::new(
            "nothing to calculate: state a source of repeats (--retries, --queue-age, --offline ...) or --ids",
        ));
    }
    out.put("needed_ms", needed);
    let window = x.opt("window");
    if let Some(window) = window {
        out.put("enough", window >= needed);
    }
    if let Some(rate) = x.opt("rate") {
        let bytes = dedup::storage_bytes(rate, window.unwrap_or(needed), x.num("bytes")?)?;
        out.put("storage_bytes", bytes);
    }
    if let Some(ids) = x.opt("ids") {
        out.put("collision", dedup::collision(ids, x.count("bits")?)?);
    }
    Ok(())
}

/// `calc canary`.
pub static CANARY: Calculator = Calculator {
    name: "canary",
    about: "Calculate how many requests a canary needs before zero errors are meaningful",
    flags: &[
        required("bound", Share, "Error rate to rule out"),
        required("rate", Rate, "Requests per second"),
        with_default("share", Share, "1%", "Share of traffic for the canary"),
        with_default("confidence", Share, "95%", "Confidence level"),
        optional("usual", Share, "Error rate of the old version; calculates the requests needed to tell them apart"),
    ],
    results: &[
        ("requests", "count", "requests without an error"),
        ("duration_ms", "ms", "duration"),
        ("requests_to_compare", "count", "requests per version to distinguish them (power 80 %)"),
    ],
    numbers: &["D50"],
    example: "--bound 0.1% --rate 100/s --share 1%",
    run: canary_of,
};

fn canary_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let bound = x.num("bound")?;
    let c = canary::zero_failures(bound, x.num("confidence")?, x.num("rate")?, x.num("share")?)?;
    out.put("requests", c.requests);
    out.put("duration_ms", c.duration_ms);
    if let Some(usual) = x.opt("usual") {
        out.put("requests_to_compare", canary::two_proportions(usual, bound)?);
    }
    Ok(())
}
