//! `calc compare`: quorum systems side by side.

use super::strategy::{MIX, READ_CAPACITY, READ_FRACTION, WRITE_CAPACITY, mix};
use crate::app::tasks::calc::prelude::*;
use crate::formulas::quorum::{Error, Limits, Objective, Profile, System};

/// `calc compare`.
pub static COMPARE: Calculator = Calculator {
    name: "compare",
    about: "Compare the capacity of quorum systems, and what remains of it when quorums tolerate failures",
    flags: &[
        required("systems", Text, "Read quorums of each system as an expression, separated by semicolons"),
        READ_FRACTION,
        MIX,
        READ_CAPACITY,
        WRITE_CAPACITY,
        with_default("survive", Count, "1", "Failures that every picked set of nodes tolerates"),
    ],
    results: &[
        ("systems", "text", "systems"),
        ("resilience", "count", "failures that both reads and writes tolerate"),
        ("capacity", "operations per unit of time", "throughput limit, optimal strategy"),
        (
            "tolerant_capacity",
            "operations per unit of time",
            "capacity with sets that tolerate the failures; 0 without any",
        ),
        ("most", "text", "highest capacity"),
        ("most_tolerant", "text", "highest capacity with sets that tolerate the failures"),
    ],
    numbers: &["D57"],
    example: "--systems \"a*b + c*d; choose(2, [a, b, c, d])\" --read-fraction 100%",
    run: compare,
};

fn compare(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let text = x.text("systems").unwrap_or_default();
    let texts: Vec<&str> = text.split(';').map(str::trim).filter(|t| !t.is_empty()).collect_vec();
    // Capacities belong to nodes, so every system knows the nodes of all, in one order.
    let mut names: Vec<String> = Vec::new();
    for text in &texts {
        for name in System::from_reads(text)?.names() {
            if !names.contains(name) {
                names.push(name.clone());
            }
        }
    }
    if names.is_empty() {
        return Err(Failure::new(
            "--systems: found no expression, expected such as \"a*b + c*d; choose(2, [a, b, c, d])\"",
        ));
    }
    let nodes: Vec<&str> = names.iter().map(String::as_str).collect_vec();
    let n = nodes.len();
    let mix = mix(x)?;
    let profile = Profile {
        read_capacity: x.each("read-capacity", n, "node")?,
        write_capacity: x.each("write-capacity", n, "node")?,
        latency: vec![0.0; n],
    };
    let failures = x.count("survive")? as usize;
    let (mut resilience, mut plain, mut tolerant) = (Vec::new(), Vec::new(), Vec::new());
    for text in &texts {
        let system = System::with_nodes(&nodes, Some(text), None)?;
        let capacity = |failures| match system.strategy(&profile, &mix, Objective::Load, Limits::default(), failures) {
            Ok(strategy) => Ok(strategy.capacity(&profile, &mix)),
            Err(Error::NoneSurvives { .. }) => Ok(0.0),
            Err(why) => Err(Failure::from(why)),
        };
        resilience.push(system.resilience()? as f64);
        plain.push(capacity(0)?);
        tolerant.push(capacity(failures)?);
    }
    let most = |of: &[f64]| -> Vec<String> {
        let best = of.iter().copied().fold(0.0, f64::max);
        let highest = |c: f64| c > 0.0 && c >= best * (1.0 - 1e-9);
        texts.iter().zip(of).filter(|(_, c)| highest(**c)).map(|(t, _)| (*t).to_owned()).collect_vec()
    };
    out.texts("systems", texts.iter().map(ToString::to_string).collect_vec());
    out.many("resilience", resilience);
    out.many("capacity", plain.iter().copied());
    out.many("tolerant_capacity", tolerant.iter().copied());
    out.texts("most", most(&plain));
    out.texts("most_tolerant", most(&tolerant));
    Ok(())
}
