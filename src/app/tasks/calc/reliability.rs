//! Calculators about objectives: budgets, burn rates, availability of compositions, durability.

use crate::app::tasks::calc::prelude::*;
use crate::evaluation::numbers::figure::show_ms;
use crate::formulas::availability as avail;
use crate::formulas::durability::{self, Repair};
use crate::formulas::{alert_windows, slo};

const YEAR_H: f64 = 8760.0;
const HOUR_MS: f64 = 3_600_000.0;

/// `calc slo`.
pub static SLO: Calculator = Calculator {
    name: "slo",
    about: "Calculate error budget, burn rates and alert windows of an objective",
    flags: &[
        required("objective", Share, "Target share of good events"),
        with_default("window", Span, "30d", "SLO window"),
        optional("rate", Rate, "Requests per second; calculates the budget in requests"),
        optional("error-ratio", Share, "Current error rate; calculates the burn rate"),
        optional("outage", Span, "Duration of a full outage; calculates its share of the budget"),
        with_default("failed", Count, "1", "Failures within an alert window (with --rate); calculates their burn rate"),
    ],
    results: &[
        ("budget_ms", "ms", "error budget"),
        ("budget_requests", "count", "allowed failed requests"),
        ("max_burn", "factor", "maximum burn rate"),
        ("burn_rate", "factor", "burn rate"),
        ("exhausted_after_ms", "ms", "budget exhausted after"),
        ("outage_spends", "fraction", "budget used by the outage"),
        ("alert_burn_rates", "factor", "burn-rate thresholds"),
        ("alert_windows", "text", "long and short windows"),
        ("alert_one_failure_per_s", "/s", "one failure fires each up to this request rate"),
        ("alert_detect_ms", "ms", "detection time at this error rate"),
        ("alert_expected_errors", "count", "allowed errors per long window"),
        ("alert_failed_burn", "factor", "burn rate of these failures per long window"),
    ],
    numbers: &["D01", "D02"],
    example: "--objective 99.9% --window 30d --rate 1200/s --error-ratio 1%",
    run: slo,
};

fn slo(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let (objective, window) = (x.num("objective")?, x.num("window")?);
    out.put("budget_ms", slo::budget_ms(objective, window)?);
    if let Some(rate) = x.opt("rate") {
        out.put("budget_requests", slo::budget_requests(objective, rate * window / 1000.0)?);
    }
    out.put("max_burn", slo::max_burn(objective)?);
    if let Some(ratio) = x.opt("error-ratio") {
        let burn = slo::burn_rate(ratio, objective)?;
        out.put("burn_rate", burn);
        if burn > 0.0 {
            out.put("exhausted_after_ms", slo::exhaustion_ms(window, burn)?);
        }
    }
    if let Some(outage) = x.opt("outage") {
        out.put("outage_spends", slo::outage_spend(objective, window, outage, 1.0)?);
    }
    let pairs = alert_windows::fitting_pairs(window)?;
    out.many("alert_burn_rates", pairs.iter().map(|p| p.threshold));
    let words = |p: &alert_windows::AlertPair| {
        format!("{} and {}: {}", show_ms(p.long_ms), show_ms(p.short_ms), p.severity.word())
    };
    out.texts("alert_windows", pairs.iter().map(words).collect_vec());
    let one = |p: &alert_windows::AlertPair| slo::one_failure_fires_up_to(objective, p.threshold, p.long_ms);
    out.many("alert_one_failure_per_s", pairs.iter().map(one).collect::<Result<Vec<_>, _>>()?);
    if let Some(ratio) = x.opt("error-ratio") {
        let seen = |p: &alert_windows::AlertPair| {
            Ok(slo::detection_ms(objective, p.threshold, p.long_ms, ratio)?.ok_or("never"))
        };
        out.many("alert_detect_ms", pairs.iter().map(seen).collect::<Result<Vec<_>, Failure>>()?);
    }
    if let Some(rate) = x.opt("rate").filter(|r| *r > 0.0) {
        let failed = x.num("failed")?;
        let few: Vec<slo::LowTraffic> = pairs
            .iter()
            .map(|p| {
                // Fewer requests than failures: all of them failed.
                let failed = failed.min(rate * p.long_ms / 1000.0);
                slo::low_traffic(objective, window, p.long_ms, rate, failed)
            })
            .collect::<Result<_, _>>()?;
        out.many("alert_expected_errors", few.iter().map(|f| f.allowed_errors));
        out.many("alert_failed_burn", few.iter().map(|f| f.burn));
    }
    Ok(())
}

/// `calc availability`.
pub static AVAILABILITY: Calculator = Calculator {
    name: "availability",
    about: "Calculate the availability of components in series, in parallel or k of n, with shared dependencies",
    flags: &[
        optional("serial", Share, "Availabilities of components that are all required").many(),
        optional("needed-by", Share, "Share of requests that need each of them; default: all").many(),
        optional("parallel", Share, "Availabilities of redundant components, the active one first").many(),
        with_default("failover-works", Share, "100%", "Probability that failover succeeds"),
        optional("k", Count, "Number of nodes required"),
        optional("nodes", Share, "Availability of each node, or one value with --n").many(),
        optional("n", Count, "Number of nodes, if --nodes has one value"),
        with_default("shared-fate", Share, "100%", "Availability of shared dependencies, for example a control plane"),
        optional("slo", Share, "Target availability; calculates what each component needs"),
        with_default("window", Span, "365d", "Window for the downtime"),
        optional("mtbf", Span, "Mean time between failures (with --mttr)"),
        optional("mttr", Span, "Mean time to repair"),
    ],
    results: &[
        ("serial", "fraction", "components in series"),
        ("parallel", "fraction", "redundant components"),
        ("k_of_n", "fraction", "k-of-n availability"),
        ("repaired", "fraction", "repaired component"),
        ("availability", "fraction", "total, including shared dependencies"),
        ("down_ms", "ms", "downtime per window"),
        ("nines", "count", "nines"),
        ("dependency_target", "fraction", "required per component"),
        ("extra_nine", "fraction", "extra-nine target"),
    ],
    numbers: &["D04", "D05", "D06", "D07", "D51"],
    example: "--serial 99.99%,99.9% --slo 99.9%",
    run: availability_of,
};

fn availability_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let mut parts = Vec::new();
    let serial = x.availabilities("serial")?;
    if !serial.is_empty() {
        let shares = x.list("needed-by");
        if !shares.is_empty() && shares.len() != serial.len() {
            let (got, parts) = (shares.len(), serial.len());
            return Err(Failure::new(format!("--needed-by has {got} shares for the {parts} parts of --serial")));
        }
        let needed = serial.iter().copied().zip(shares.into_iter().chain(std::iter::repeat(1.0)));
        let a = avail::needed_by(&needed.collect_vec())?;
        out.put("serial", a);
        parts.push(a);
    }
    let parallel = x.availabilities("parallel")?;
    if !parallel.is_empty() {
        let a = avail::parallel(&parallel, x.num("failover-works")?)?;
        out.put("parallel", a);
        parts.push(a);
    }
    let nodes = x.list("nodes");
    if !nodes.is_empty() {
        let nodes = match (&nodes[..], x.has("n")) {
            ([p], true) => vec![*p; (x.count("n")? as usize).min(avail::MOST_NODES + 1)],
            _ => nodes,
        };
        let a = avail::k_of(x.count("k")? as usize, &nodes)?;
        out.put("k_of_n", a);
        parts.push(a);
    }
    match (x.opt("mtbf"), x.opt("mttr")) {
        (Some(mtbf), Some(mttr)) => {
            let a = avail::from_repair_times(mtbf, mttr)?;
            out.put("repaired", a);
            parts.push(a);
        }
        (None, None) => {}
        _ => return Err(Failure::new("--mtbf and --mttr go together")),
    }
    if parts.is_empty() {
        return Err(Failure::new(
            "nothing to calculate: use --serial, --parallel, --k with --nodes, or --mtbf with --mttr",
        ));
    }
    parts.push(avail::Availability::new(x.num("shared-fate")?)?);
    let whole = avail::serial(&parts);
    out.put("availability", whole);
    out.put("down_ms", whole.down() * x.num("window")?);
    out.put("nines", whole.nines());
    if let Some(slo) = x.opt("slo") {
        let count = u32::try_from(serial.len().max(1)).unwrap_or(u32::MAX);
        out.put("dependency_target", avail::dependency_target(slo, count)?);
        out.put("extra_nine", avail::extra_nine(slo)?);
    }
    Ok(())
}

/// `calc durability`.
pub static DURABILITY: Calculator = Calculator {
    name: "durability",
    about: "Calculate the probability of data loss with replicas or erasure coding",
    flags: &[
        with_default("copies", Count, "3", "Number of replicas, or of shards with --parity"),
        optional("parity", Count, "Parity shards of an erasure code; default: full replicas"),
        with_default("annual-failure-rate", PerYear, "0.01", "Failures of a disk or node per year: 2%, 0.02 or 0.02/y"),
        with_default("repair", Span, "24h", "Time to restore a lost replica"),
        optional("nodes", Count, "Number of nodes; with --lost, calculates the copyset loss"),
        optional("lost", Count, "Nodes that fail at the same time"),
        with_default("copysets", Number, "1", "Number of distinct node sets (copysets)"),
        with_default("objects", Number, "1", "Number of objects; calculates the time between losses"),
        with_default(
            "repairs",
            Words(&["serial", "parallel"]),
            "serial",
            "Whether lost replicas are rebuilt one at a time or in parallel",
        ),
        with_default(
            "bursts",
            PerYear,
            "0",
            "Correlated failures per year, for example power loss or a faulty deployment",
        ),
        with_default("loss-per-burst", Share, "0%", "Probability that such a failure loses the data"),
        optional("speedup", Number, "Factor by which the repair could be faster; calculates its effect"),
        optional("scatter", Count, "Scatter width: nodes with which each node shares data"),
    ],
    results: &[
        ("storage_factor", "factor", "storage overhead"),
        ("mttdl_years", "years", "mean time to data loss of one group, years"),
        ("faster_repair", "factor", "mean time to data loss with the faster repair, times that"),
        ("annual_loss", "fraction", "annual loss probability"),
        ("nines", "count", "nines of durability"),
        ("years_per_loss", "years", "years between two lost objects"),
        ("annual_loss_with_bursts", "fraction", "annual loss probability, with correlated failures"),
        ("annual_loss_fixed_repair", "fraction", "annual loss probability, shards replaced once per repair period"),
        ("copysets", "count", "copysets"),
        ("copyset_loss", "fraction", "probability of losing all replicas of some object"),
    ],
    numbers: &["D17", "D18"],
    example: "--copies 3 --annual-failure-rate 0.02 --repair 24h",
    run: durability_of,
};

fn durability_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let units = x.count("copies")?;
    let tolerated = if x.has("parity") { x.count("parity")? } else { units.saturating_sub(1) };
    if tolerated >= units {
        return Err(Failure::new(format_args!("--parity: found {tolerated}, expected fewer than --copies ({units})")));
    }
    let repairs = if x.text("repairs") == Some("parallel") { Repair::Parallel } else { Repair::Serial };
    let mttf = durability::mttf_from_afr_h(x.num("annual-failure-rate")?, YEAR_H)?;
    let mttdl = durability::mttdl_h(units, tolerated, mttf, x.num("repair")? / HOUR_MS, repairs)?;
    let loss = durability::annual_loss(mttdl, YEAR_H)?;
    out.put("storage_factor", durability::storage_factor(units - tolerated, tolerated)?);
    out.put("mttdl_years", mttdl / YEAR_H);
    if let Some(speedup) = x.opt("speedup") {
        out.put("faster_repair", durability::faster_repair(tolerated, speedup)?);
    }
    out.put("annual_loss", loss);
    out.put("nines", durability::nines(loss)?);
    if loss > 0.0 {
        out.put("years_per_loss", durability::years_per_loss(x.num("objects")?, loss)?);
    }
    if x.has("parity") {
        let (data, days) = (units - tolerated, x.num("repair")? / (24.0 * HOUR_MS));
        let fixed = durability::erasure_loss(data, tolerated, x.num("annual-failure-rate")?, days)?;
        out.put("annual_loss_fixed_repair", fixed.annual);
    }
    // When correlated failures are given, always report them with the independent losses.
    let bursts = x.num("bursts")?;
    if bursts > 0.0 {
        let p = durability::with_bursts(loss, bursts, x.num("loss-per-burst")?)?;
        out.put("annual_loss_with_bursts", p);
    }
    if x.has("nodes") || x.has("lost") {
        let (nodes, lost) = (x.count("nodes")?, x.count("lost")?);
        let copysets = if x.has("scatter") {
            let width = durability::Placement::ScatterWidth(x.big("scatter")?);
            durability::copysets(nodes.into(), units.into(), x.num("objects")?.max(1e15), width)?
        } else {
            x.num("copysets")?
        };
        out.put("copysets", copysets);
        let p = durability::copyset_loss(nodes.into(), lost.into(), units.into(), copysets)?;
        out.put("copyset_loss", p);
    }
    Ok(())
}
