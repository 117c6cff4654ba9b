//! The time of a check of the demo, and how the time of whole commands grows with the number of services and with the length of call paths.
//! With `BASELINE` set to an earlier program, only `check` of three briefs beside that one.

#![allow(clippy::print_stdout, reason = "a benchmark prints its results")]

use std::error::Error;
use std::fmt::Write as _;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use rand::SeedableRng;
use rand::seq::IteratorRandom;
use rand_xoshiro::Xoshiro256PlusPlus;

#[path = "support/side_by_side.rs"]
mod side_by_side;

/// Services and tiers. The number of tiers is the length of the longest call path.
type Size = (usize, usize);

/// A command, the smaller and the larger brief, and the highest acceptable ratio of their times.
const CASES: [(&[&str], Size, Size, u32); 6] = [
    (&["check", "--json"], (90, 8), (900, 8), 15),
    (&["check", "--json", "--all"], (90, 8), (900, 8), 15),
    (&["check"], (90, 8), (900, 8), 15),
    (&["derive"], (90, 8), (900, 8), 15),
    (&["export", "--force"], (90, 8), (900, 8), 15),
    (&["check"], (90, 90), (270, 270), 10),
];

/// A brief in which each service calls the next tier and up to nine random services of later tiers, with one retry.
fn tiered((services, tiers): Size) -> String {
    let mut random = Xoshiro256PlusPlus::seed_from_u64(1);
    let width = (services / tiers).max(1);
    let mut text = String::from("schema = 1\n[brief]\ntitle = \"Tiers\"\n");
    text.push_str("[workload.w]\nentry_service = \"s0\"\nrate_peak = \"100/s\"\n");
    text.push_str("[slo.fast]\nworkload = \"w\"\nsli = \"latency\"\nobjective = \"99%\"\nthreshold = \"1s\"\n");
    text.push_str("[failure.machine]\nmode = \"node_loss\"\nstance = \"tolerate_transparent\"\n");
    for from in 0..services {
        let _ = writeln!(text, "[service.s{from}]\nreplicas = 3\ncapacity = \"1000/s\"");
        let mut later = (from / width + 1) * width..services;
        let next = later.next();
        for to in next.into_iter().chain(later.sample(&mut random, 9)) {
            let _ = writeln!(text, "[call.c{from}-{to}]\nfrom = \"s{from}\"\nto = \"s{to}\"");
            text.push_str("timeout = \"1s\"\nattempts = 2\n");
        }
    }
    text
}

/// A tree of 30 services, of which the last ten have a database each. Each of eight phases adds an instance.
fn rollout() -> String {
    let mut text = String::from("schema = 6\nregion.eu.zones = ['a', 'b', 'c']\n");
    text.push_str("workload.w = { entry_service = 's0', rate_peak = '100/s' }\n");
    text.push_str("slo.up = { workload = 'w', objective = '99.9%' }\n");
    text.push_str("failure.zone = { mode = 'zone_loss', stance = 'tolerate_transparent' }\n");
    for i in 0..30 {
        let _ = writeln!(text, "[service.s{i}]\nreplicas = 3\nplacement = ['eu/*']");
        text.push_str("capacity = '900/s'\nlatency.p99 = '20ms'\n");
        if i > 0 {
            let _ = writeln!(text, "[call.s{i}]\nfrom = 's{}'\nto = 's{i}'\ntimeout = '1s'\nattempts = 2", (i - 1) / 4);
        }
        if i >= 20 {
            let _ =
                writeln!(text, "[dataset.d{i}]\nproduct = 'postgresql'\nrpo = '0s'\nsize = '1 TB'\nreplication.n = 3");
            let _ = writeln!(text, "[call.d{i}]\nfrom = 's{i}'\nto = 'd{i}'\ntimeout = '200ms'\nattempts = 2");
        }
    }
    for i in 0..8 {
        let _ = writeln!(text, "[phase.p{i}]\norder = {}\nset = {{ 'service.s{i}.replicas' = 4 }}", i + 1);
    }
    text
}

fn compare_with(baseline: &str) -> Result<(), Box<dyn Error>> {
    let cases = [
        ("the demo", dsbench::templates::DEMO.to_owned(), 31, 120),
        ("900 services", tiered((900, 8)), 9, 100),
        ("40 parts in 8 phases", rollout(), 5, 10),
    ];
    for (name, brief, rounds, goal) in cases {
        let programs = [env!("CARGO_BIN_EXE_dsbench"), baseline];
        let [ours, theirs] = side_by_side::fastest(programs, &["check"], &brief, rounds)?;
        let share = 100.0 * ours.div_duration_f64(theirs);
        println!("check of {name}: {ours:.1?} against {theirs:.1?}; {share:.0}%, goal {goal}%");
    }
    Ok(())
}

/// The median time of five runs.
fn time(folder: &Path, command: &[&str], brief: &str) -> Result<Duration, Box<dyn Error>> {
    std::fs::write(folder.join("tiers.brief.toml"), brief)?;
    let mut times = Vec::new();
    for _ in 0..5 {
        let start = Instant::now();
        let mut run = Command::new(env!("CARGO_BIN_EXE_dsbench"));
        let output = run.args(command).arg("tiers.brief.toml").current_dir(folder).stdout(Stdio::null()).output()?;
        times.push(start.elapsed());
        // Exit code 1 reports findings.
        if !matches!(output.status.code(), Some(0 | 1)) {
            return Err(format!("{command:?} failed: {}", String::from_utf8_lossy(&output.stderr)).into());
        }
    }
    times.sort();
    Ok(times[times.len() / 2])
}

fn main() -> Result<(), Box<dyn Error>> {
    if let Ok(baseline) = std::env::var("BASELINE") {
        return compare_with(&baseline);
    }
    let folder = tempfile::tempdir()?;
    let demo = time(folder.path(), &["check"], include_str!("../templates/demo.brief.toml"))?;
    println!("check   of the demo, with its model checks: {demo:.0?}, goal 100ms");
    for (command, small, large, goal) in CASES {
        let (before, after) =
            (time(folder.path(), command, &tiered(small))?, time(folder.path(), command, &tiered(large))?);
        let ratio = after.as_secs_f64() / before.as_secs_f64();
        println!(
            "{:18} {small:?}: {before:.0?}, {large:?}: {after:.0?}; {ratio:.1} times, goal {goal}",
            command.join(" ")
        );
    }
    let phases = (0..8)
        .map(|n| format!("[phase.p{n}]\nset = {{ \"service.s{n}.capacity\" = \"2000/s\" }}\n"))
        .collect::<Vec<_>>()
        .concat();
    let phased = |services: usize| {
        time(folder.path(), &["check"], &(tiered((services, 8)).replace("schema = 1", "schema = 5") + &phases))
    };
    for (small, large) in [(10, 100), (70, 700)] {
        let (before, after) = (phased(small)?, phased(large)?);
        let ratio = after.as_secs_f64() / before.as_secs_f64();
        println!("check of 8 phases, {small} services: {before:.0?}, {large}: {after:.0?}; {ratio:.1} times, goal 15");
    }
    let into = |sections: usize| {
        let section = "Our words, with a timeout of <!-- dsbench: call.orders-payments.timeout --><!-- /dsbench -->.\n\n\
                       <!-- dsbench: timeouts -->\n<!-- /dsbench -->\n\n";
        std::fs::write(folder.path().join("rfc.md"), section.repeat(sections))?;
        time(folder.path(), &["export", "--into", "rfc.md"], dsbench::templates::DEMO)
    };
    let (before, after) = (into(500)?, into(5000)?);
    let ratio = after.as_secs_f64() / before.as_secs_f64();
    println!("export  into 500 sections: {before:.0?}, 5000: {after:.0?}; {ratio:.1} times, goal 15");
    Ok(())
}
