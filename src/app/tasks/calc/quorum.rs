//! The calculator of quorums: counts, votes or expressions, their fault tolerance and capacity, and strategies.

use super::inputs::missing;
use super::strategy;
use super::strategy::{MIX, READ_CAPACITY, READ_FRACTION, WRITE_CAPACITY};
use crate::app::tasks::calc::prelude::*;
use crate::formulas::quorum::{self, Fates, Group, System, nwr, parse::parse};
use crate::model::brief::Fraction;

impl From<quorum::Error> for Failure {
    fn from(e: quorum::Error) -> Self {
        Self::new(e)
    }
}

/// `calc quorum`.
pub static QUORUM: Calculator = Calculator {
    name: "quorum",
    about: "Calculate consistency, fault tolerance, availability and load of quorums",
    flags: &[
        optional("n", Count, "Replicas"),
        optional("r", Count, "Replicas that must answer a read; default: a majority"),
        optional("w", Count, "Replicas that must confirm a write; default: a majority"),
        optional("reads", Text, "Read quorums as an expression, such as \"choose(2, [a, b, c]) + d*e\""),
        optional("writes", Text, "Write quorums as an expression; default: all sets that overlap every read quorum"),
        optional("node-availability", Share, "Availability of a node while its zone is up; one value or one per node")
            .many(),
        optional("zones", Text, "Zone of each node, in their order, such as a,a,b; requires --node-availability")
            .many(),
        with_default("zone-availability", Share, "100%", "Zone availability; requires --zones"),
        READ_CAPACITY,
        WRITE_CAPACITY,
        READ_FRACTION,
        MIX,
        optional("weights", Count, "Votes of each replica; --r and --w then count votes").many(),
        optional(
            "groups",
            Text,
            "Replicas with a shared dependency and its availability, such as 1+2=99.99%; requires --node-availability",
        )
        .many(),
        with_default("trials", Count, "200000", "Number of samples if the exact calculation takes too long"),
        with_default("seed", Count, "1", "Seed for sampling"),
        with_default("survive", Count, "0", "Use only node sets that still contain a quorum after this many failures"),
        with_default("optimise", Words(&["load", "network", "latency"]), "load", "Quantity to minimise"),
        optional("node-latency", Span, "Latency of each node; one value or one per node").many(),
        optional("load-limit", Number, "Maximum load of the busiest node"),
        optional("network-limit", Number, "Maximum number of nodes contacted per operation"),
        optional("latency-limit", Span, "Maximum mean latency of a quorum"),
    ],
    results: &[
        ("nodes", "count", "replicas"),
        ("majority", "count", "a majority"),
        ("overlap", "count", "overlap R+W-N"),
        ("reads_meet_writes", "yes/no", "reads see the latest write"),
        ("writes_meet_writes", "yes/no", "writes overlap"),
        ("miss_probability", "fraction", "stale read probability immediately after a write"),
        ("read_resilience", "count", "read fault tolerance"),
        ("write_resilience", "count", "write fault tolerance"),
        ("read_availability", "fraction", "read availability"),
        ("write_availability", "fraction", "write availability"),
        ("load", "1/capacity", "busiest node load, optimal strategy"),
        ("capacity", "operations per unit of time", "throughput limit, optimal strategy"),
        ("network_load", "count", "nodes contacted per operation"),
        ("latency_ms", "ms", "mean quorum latency"),
        ("uniform_load", "1/capacity", "load with equally used quorums"),
        ("read_strategy", "text", "read quorums and their share"),
        ("write_strategy", "text", "write quorums and their share"),
        ("minimal_reads", "count", "minimal read quorums"),
        ("minimal_writes", "count", "minimal write quorums"),
        ("read_interval", "fraction", "95 % interval, where it is sampled"),
        ("write_interval", "fraction", "95 % interval, where it is sampled"),
        ("trials", "count", "samples"),
        ("sampled", "text", "reason for sampling"),
        ("both_availability", "fraction", "read and write availability together"),
    ],
    numbers: &["D10", "D09", "D07", "D08", "D57"],
    example: "--n 3 --r 2 --w 2 --node-availability 99.9%",
    run: quorum,
};

/// The system, its counts where it has any, and whether read and write quorums intersect.
struct Built {
    reads: System,
    writes: System,
    meet: Option<System>,
    counts: Option<(u32, u32, u32)>,
}

/// The quorum expression in a flag, checked for syntax.
fn expression<'a>(x: &'a Inputs, name: &str) -> Result<Option<&'a str>, Failure> {
    let text = x.text(name);
    if let Some(text) = text {
        parse(text, &mut Vec::new()).map_err(|why| Failure::new(format_args!("--{name}: {why}")))?;
    }
    Ok(text)
}

fn build(x: &Inputs) -> Result<Built, Failure> {
    let (reads, writes) = (expression(x, "reads")?, expression(x, "writes")?);
    if [reads.is_some() || writes.is_some(), x.has("n"), x.has("weights")].into_iter().filter(|given| *given).count()
        > 1
    {
        return Err(Failure::new("--n, --weights and --reads describe the same quorums; use only one of them"));
    }
    if reads.is_some() || writes.is_some() {
        let system = match (reads, writes) {
            (Some(r), Some(w)) => System::from_both(r, w)?,
            (Some(r), None) => System::from_reads(r)?,
            (None, Some(w)) => System::from_writes(w)?,
            (None, None) => return Err(missing("n")),
        };
        return Ok(Built { reads: system.clone(), writes: system.clone(), meet: Some(system), counts: None });
    }
    if x.has("weights") {
        return votes(x);
    }
    let n = x.opt("n").ok_or_else(|| missing("n").hint("or use --reads, an expression over named nodes"))?;
    let n = super::inputs::whole("n", n)?;
    let majority = nwr::majority(n)?.quorum;
    let r = if x.has("r") { x.count("r")? } else { majority };
    let w = if x.has("w") { x.count("w")? } else { majority };
    nwr::overlap(n, r, w)?;
    let side = |k: u32| System::counted(n as usize, k as usize, (n - k + 1) as usize);
    let meet = if r + w > n { Some(System::counted(n as usize, r as usize, w as usize)?) } else { None };
    Ok(Built {
        reads: side(r)?,
        writes: System::counted(n as usize, (n - w + 1) as usize, w as usize)?,
        meet,
        counts: Some((n, r, w)),
    })
}

/// Adds availabilities: exact, or drawn at random where the exact method would take too long.
fn available(x: &Inputs, built: &Built, fates: &Fates, out: &mut Results) -> Result<(), Failure> {
    let exact = built.reads.availability(fates).and_then(|r| Ok((r, built.writes.availability(fates)?)));
    match exact {
        Ok((r, w)) => {
            out.put("read_availability", r.read);
            out.put("write_availability", w.write);
            if let Some(system) = &built.meet {
                out.put("both_availability", system.availability(fates)?.both);
            }
        }
        Err(why @ quorum::Error::TooLarge { .. }) => {
            let (trials, seed) = (x.count("trials")?, u64::from(x.count("seed")?));
            let _progress = Progress::start("sampling");
            let sampled = built.reads.sampled_availability(fates, trials, seed)?;
            out.put("read_availability", sampled.read.up);
            out.many("read_interval", [sampled.read.low, sampled.read.high]);
            out.put("write_availability", sampled.write.up);
            out.many("write_interval", [sampled.write.low, sampled.write.high]);
            out.put("both_availability", sampled.both.up);
            out.put("trials", f64::from(trials));
            out.texts(
                "sampled",
                vec![format!("the exact calculation takes too long ({why}); sampled with seed {seed}")],
            );
        }
        Err(why) => return Err(why.into()),
    }
    Ok(())
}

/// Weighted votes: a replica of weight 2 appears twice in the threshold expression.
fn votes(x: &Inputs) -> Result<Built, Failure> {
    let weights = x.counts("weights")?;
    let all: u32 = weights.iter().sum();
    if weights.is_empty() || all == 0 || all > 64 {
        return Err(Failure::new(format_args!("--weights: found {all} votes in all, expected from 1 to 64")));
    }
    let each = weights.iter().zip(1..).flat_map(|(w, i)| std::iter::repeat_n(format!("n{i}"), *w as usize));
    let list = each.collect_vec().join(", ");
    let side = |name: &'static str| -> Result<String, Failure> {
        let k = if x.has(name) { x.count(name)? } else { all / 2 + 1 };
        Ok(format!("choose({k}, [{list}])"))
    };
    let system = System::from_both(&side("r")?, &side("w")?)?;
    Ok(Built { reads: system.clone(), writes: system.clone(), meet: Some(system), counts: None })
}

fn quorum(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let built = build(x)?;
    let n = built.reads.names().len();
    out.put("nodes", n as f64);
    if let Some((n, r, w)) = built.counts {
        let o = nwr::overlap(n, r, w)?;
        out.put("majority", f64::from(nwr::majority(n)?.quorum));
        out.put("overlap", f64::from(r) + f64::from(w) - f64::from(n));
        out.put("reads_meet_writes", o.reads_meet_writes);
        out.put("writes_meet_writes", o.writes_meet_writes);
        out.put("miss_probability", nwr::read_misses_write(n, r, w)?);
    } else {
        out.put("reads_meet_writes", true);
        out.put("writes_meet_writes", built.writes.writes_that_miss()?.is_none());
    }
    out.put("read_resilience", built.reads.read_resilience()? as f64);
    out.put("write_resilience", built.writes.write_resilience()? as f64);
    if x.has("node-availability") {
        let fates = fates(x, built.reads.names())?;
        available(x, &built, &fates, out)?;
    }
    if let Some(system) = &built.meet {
        strategy::put(x, system, n, out)?;
    }
    Ok(())
}

/// Parses `a+b=99.99%`: node names and the availability of their failure domain.
fn group(text: &str, names: &[String]) -> Result<Group, Failure> {
    let wrong = |why: String| Failure::new(format_args!("--groups: found \"{text}\", {why}"));
    let (nodes, up) = text.split_once('=').ok_or_else(|| wrong("expected nodes and a share: a+b=99.99%".to_owned()))?;
    let up = Fraction::parse(up.trim()).map_err(|why| wrong(format!("expected {why}")))?.get();
    let find = |name: &str| {
        let known = || format!("expected nodes among {}", names.join(", "));
        names.iter().position(|n| n == name.trim()).ok_or_else(|| wrong(known()))
    };
    Ok(Group { up, nodes: nodes.split('+').map(find).collect::<Result<_, _>>()? })
}

fn fates(x: &Inputs, names: &[String]) -> Result<Fates, Failure> {
    let n = names.len();
    let node = x.each("node-availability", n, "node")?;
    let groups = x.texts("groups").iter().map(|g| group(g, names)).collect::<Result<Vec<_>, _>>()?;
    let named = x.texts("zones");
    if named.is_empty() {
        return Ok(Fates { node, groups, ..Fates::default() });
    }
    if named.len() != n {
        return Err(Failure::new(format_args!(
            "--zones: found {} zones, expected {n}, one for each node",
            named.len()
        )));
    }
    let mut zones: Vec<String> = Vec::new();
    let mut zone_of = Vec::new();
    for name in named {
        let at = zones.iter().position(|z| *z == name).unwrap_or_else(|| {
            zones.push(name);
            zones.len() - 1
        });
        zone_of.push(Some(at));
    }
    let zones = vec![x.num("zone-availability")?; zones.len()];
    Ok(Fates { node, zone_of, zones, groups })
}

#[cfg(test)]
mod tests {
    use super::super::inputs::tests::of;
    use super::*;

    fn number(results: &Results, key: &str) -> f64 {
        let cell = &results.all.iter().find(|r| r.0 == key).unwrap_or_else(|| panic!("no {key}")).1;
        match cell {
            super::super::Cell::One(a) => a.number().unwrap(),
            other => panic!("{key}: {other:?}"),
        }
    }

    #[test]
    fn quorums_that_do_not_meet_are_answered_too() {
        let results = QUORUM.results(&of(&QUORUM, "--n 3 --r 1 --w 1 --node-availability 99%")).unwrap();
        assert_eq!(number(&results, "overlap"), -1.0);
        assert!((number(&results, "miss_probability") - 2.0 / 3.0).abs() < 1e-12);
        assert!((number(&results, "read_availability") - (1.0 - 1e-6)).abs() < 1e-12);
        assert!(results.all.iter().all(|r| r.0 != "load"), "no strategy for quorums that miss each other");
    }

    #[test]
    fn expressions_and_zones_are_read() {
        let results = QUORUM
            .results(&of(
                &QUORUM,
                "--reads choose(2, [a, b, c]) --node-availability 100% --zones x,x,y --zone-availability 90%",
            ))
            .unwrap();
        // Two of three nodes are in x: reads are available exactly when x is.
        assert!((number(&results, "read_availability") - 0.9).abs() < 1e-12);
    }
}
