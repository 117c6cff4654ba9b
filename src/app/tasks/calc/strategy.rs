//! Calculators about strategies: which quorums to pick how often, for the least load, traffic or time; and which
//! quorums to choose at all.

use crate::app::tasks::calc::prelude::*;
use crate::formulas::quorum::search::{MOST_NODES, Wanted, search};
use crate::formulas::quorum::{Error, Limits, Mix, Objective, Profile, Strategy, System, sets};
use crate::model::brief::Fraction;
use crate::order::Order;

/// Flags for node capacities and the workload.
pub const READ_CAPACITY: Flag =
    with_default("read-capacity", Number, "1", "Read capacity of a node; one value or one per node").many();
pub const WRITE_CAPACITY: Flag =
    with_default("write-capacity", Number, "1", "Write capacity of a node; one value or one per node").many();
pub const READ_FRACTION: Flag = with_default("read-fraction", Share, "50%", "Share of reads");
pub const MIX: Flag = optional("mix", Text, "Several read shares with weights: 90%:0.7,50%:0.3").many();

/// Quorums of a strategy that are listed.
const MOST_LISTED: usize = 12;

/// The shares of reads, with their weights where `--mix` states some.
pub fn mix(x: &Inputs) -> Result<Mix, Failure> {
    let parts = x.texts("mix");
    if parts.is_empty() {
        return Ok(Mix::fixed(x.num("read-fraction")?)?);
    }
    let wrong = |part: &str, why: &str| Failure::new(format_args!("--mix: found \"{part}\", expected {why}"));
    let read = |part: &String| {
        let (share, weight) =
            part.split_once(':').ok_or_else(|| wrong(part, "a share of reads and its weight: 90%:0.7"))?;
        let share = Fraction::parse(share.trim()).map_err(|why| wrong(part, &why))?.get();
        let weight = weight.trim().parse::<f64>().map_err(|_| wrong(part, "a number behind the colon"))?;
        Ok::<_, Failure>((share, weight))
    };
    Ok(Mix::weighted(&parts.iter().map(read).collect::<Result<Vec<_>, _>>()?)?)
}

fn listed(system: &System, quorums: &[(Vec<usize>, f64)]) -> Vec<String> {
    let mut used: Vec<&(Vec<usize>, f64)> = quorums.iter().filter(|q| q.1 > 1e-9).collect_vec();
    used.order_by(|a, b| b.1.total_cmp(&a.1));
    let more = used.len().saturating_sub(MOST_LISTED);
    let mut texts: Vec<String> = used
        .iter()
        .take(MOST_LISTED)
        .map(|(set, p)| format!("{} {{{}}}", Amount::Share(*p), system.label(set).join(", ")))
        .collect_vec();
    if more > 0 {
        texts.push(format!("and {more} more"));
    }
    texts
}

/// Capacities, mix, objective and limits from the flags.
fn asked(x: &Inputs, n: usize) -> Result<(Profile, Mix, Objective, Limits), Failure> {
    let timed = !x.list("node-latency").is_empty();
    let latency = if timed { x.each("node-latency", n, "node")? } else { vec![0.0; n] };
    let profile = Profile {
        read_capacity: x.each("read-capacity", n, "node")?,
        write_capacity: x.each("write-capacity", n, "node")?,
        latency,
    };
    let mix = mix(x)?;
    let objective = match x.text("optimise") {
        Some("network") => Objective::Network,
        Some("latency") => Objective::Latency,
        _ => Objective::Load,
    };
    if !timed && (objective == Objective::Latency || x.has("latency-limit")) {
        return Err(Failure::new("--node-latency is missing: the time until each node responds"));
    }
    let limits = Limits { load: x.opt("load-limit"), network: x.opt("network-limit"), latency: x.opt("latency-limit") };
    Ok((profile, mix, objective, limits))
}

/// Adds the best strategy and its numbers.
pub fn put(x: &Inputs, system: &System, n: usize, out: &mut Results) -> Result<(), Failure> {
    let (profile, mix, objective, limits) = asked(x, n)?;
    let timed = !x.list("node-latency").is_empty();
    let losses = x.count("survive")? as usize;
    let strategy: Strategy = system.strategy(&profile, &mix, objective, limits, losses)?;
    out.put("load", strategy.load(&profile, &mix));
    out.put("capacity", strategy.capacity(&profile, &mix));
    out.put("network_load", strategy.network_load(&mix));
    out.put("latency_ms", strategy.latency(system, &profile, &mix).filter(|_| timed));
    match system.uniform_strategy(losses) {
        Ok(even) => out.put("uniform_load", even.load(&profile, &mix)),
        // Too many quorums for a uniform strategy to be realistic.
        Err(Error::TooLarge { .. }) => {}
        Err(why) => return Err(why.into()),
    }
    for (key, quorums) in [("read_strategy", &strategy.reads), ("write_strategy", &strategy.writes)] {
        if !quorums.is_empty() {
            out.texts(key, listed(system, quorums));
        }
    }
    for (key, side) in [("minimal_reads", system.reads()), ("minimal_writes", system.writes())] {
        if let Ok(census) = sets::census(side) {
            out.put(key, census.count as f64);
        }
    }
    Ok(())
}

/// `calc search`.
pub static SEARCH: Calculator = Calculator {
    name: "search",
    about: "Find the best quorum system for a number of nodes",
    flags: &[
        required("nodes", Count, "Number of nodes, up to 12; they are named n1, n2 and so on"),
        READ_FRACTION,
        MIX,
        READ_CAPACITY,
        WRITE_CAPACITY,
        optional("node-latency", Span, "Latency of each node; one value or one per node").many(),
        with_default("optimise", Words(&["load", "network", "latency"]), "load", "Quantity to minimise"),
        optional("load-limit", Number, "Maximum load of the busiest node"),
        optional("network-limit", Number, "Maximum number of nodes contacted per operation"),
        optional("latency-limit", Span, "Maximum mean latency of a quorum"),
        with_default("resilience", Count, "0", "Failures that reads and writes must tolerate"),
        with_default("survive", Count, "0", "Failures after which a chosen node set must still contain a quorum"),
    ],
    results: &[
        ("reads", "text", "read quorums"),
        ("writes", "text", "write quorums"),
        ("value", "number", "minimised value"),
        ("at_least", "number", "lower bound for these nodes"),
        ("gap", "fraction", "maximum distance from the optimum"),
        ("best_of_its_kind", "yes/no", "all expressions evaluated"),
        ("solved", "count", "quorum systems evaluated"),
        ("load", "1/capacity", "load of the busiest node"),
        ("capacity", "operations per unit of time", "capacity"),
        ("network_load", "count", "nodes contacted per operation"),
        ("read_resilience", "count", "read fault tolerance"),
        ("write_resilience", "count", "write fault tolerance"),
    ],
    numbers: &["D57"],
    example: "--nodes 5 --read-fraction 75% --resilience 1",
    run: search_of,
};

fn search_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let n = x.count("nodes")? as usize;
    if n > MOST_NODES {
        return Err(Failure::new(format_args!("--nodes: found {n}, expected at most {MOST_NODES}")));
    }
    let names: Vec<String> = (1..=n).map(|i| format!("n{i}")).collect_vec();
    let names: Vec<&str> = names.iter().map(String::as_str).collect_vec();
    let (profile, mix, objective, limits) = asked(x, n)?;
    let (resilience, losses) = (x.count("resilience")? as usize, x.count("survive")? as usize);
    let found = search(&names, &Wanted { profile: &profile, mix: &mix, objective, limits, resilience, losses })?;
    let amount = |v: f64| if objective == Objective::Latency { Amount::Ms(v) } else { Amount::Count(v) };
    out.texts("reads", vec![found.system.text(found.system.reads())]);
    out.texts("writes", vec![found.system.text(found.system.writes())]);
    out.put("value", amount(found.value));
    if let Some(least) = found.at_least {
        out.put("at_least", amount(least));
        if least > 0.0 {
            out.put("gap", (found.value / least - 1.0).max(0.0));
        }
    }
    out.put("best_of_its_kind", found.exhaustive);
    out.put("solved", found.solved as f64);
    out.put("load", found.strategy.load(&profile, &mix));
    out.put("capacity", found.strategy.capacity(&profile, &mix));
    out.put("network_load", found.strategy.network_load(&mix));
    out.put("read_resilience", found.system.read_resilience()? as f64);
    out.put("write_resilience", found.system.write_resilience()? as f64);
    Ok(())
}
