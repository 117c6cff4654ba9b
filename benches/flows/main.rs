//! The search of flows as whole processes: small briefs, and a large one on one core, on two, and beside SPIN.
//!
//! It needs GNU `time` and `taskset`; the comparison needs `spin`, a C compiler and 4 GB.
#![allow(clippy::print_stdout, reason = "the table is what a benchmark is for")]

mod editor;
mod service;

use std::path::Path;
use std::process::Command;
use std::time::Instant;

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

const PROGRAM: &str = env!("CARGO_BIN_EXE_dsbench");
const ROOT: &str = env!("CARGO_MANIFEST_DIR");

fn small(args: &[&str], goal: &str) -> Result<()> {
    let mut times = Vec::new();
    for entry in Path::new(ROOT).join("tests/data/flows").read_dir()? {
        let (path, start) = (entry?.path(), Instant::now());
        if path.to_string_lossy().ends_with(".brief.toml") {
            Command::new(PROGRAM).args(args).arg(path).output()?;
            times.push(start.elapsed());
        }
    }
    times.sort();
    println!(
        "{}, {} briefs: median {:.1?}, slowest {:.0?}  goal {goal}",
        args[0],
        times.len(),
        times[times.len() / 2],
        times[times.len() - 1]
    );
    Ok(())
}

/// The number of states is the word before `mark` in the output.
fn large(name: &str, command: &[&str], mark: &str) -> Result<()> {
    let done = Command::new("time").args(["-f", "%e %U %S %M"]).args(command).output()?;
    let used: Vec<f64> =
        String::from_utf8(done.stderr)?.split_whitespace().filter_map(|word| word.parse().ok()).collect();
    let [.., wall, user, system, kilobytes] = used[..] else { return Err("GNU time printed no times".into()) };
    let printed = String::from_utf8(done.stdout)?;
    let word = printed.split_once(mark).and_then(|(before, _)| before.split_whitespace().last()).ok_or("no states")?;
    let (states, processor) = (word.replace(['(', ','], "").parse::<f64>()?, user + system);
    println!(
        "{name:<10} {wall:>6.2} s  processor {processor:>6.2} s  {:>5.0} MB  {states:>9} states  {:>7.0}/s",
        kilobytes / 1024.0,
        states / processor
    );
    Ok(())
}

fn main() -> Result<()> {
    small(&["verify"], "20 ms, 300 ms")?;
    small(&["check"], "2 s, with the fixes")?;
    service::run()?;
    editor::run()?;
    let brief = format!("{ROOT}/benches/flows/stock.brief.toml");
    for (name, cores) in [("one core", "0"), ("two cores", "0,1")] {
        large(name, &["taskset", "-c", cores, PROGRAM, "verify", &brief, "--faults", "0"], "states)")?;
    }
    let folder = tempfile::tempdir()?;
    let run = |program, args: &[&str]| {
        Command::new(program).args(args).current_dir(&folder).status().is_ok_and(|status| status.success())
    };
    if run("spin", &["-a", &format!("{ROOT}/benches/flows/stock.pml")])
        && run("cc", &["-O2", "-DSAFETY", "-DMEMLIM=6000", "-o", "pan", "pan.c"])
    {
        return large("SPIN", &[&folder.path().join("pan").to_string_lossy(), "-w26"], "states, stored");
    }
    println!("SPIN is not installed");
    Ok(())
}
