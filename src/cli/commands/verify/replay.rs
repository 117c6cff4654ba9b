//! `verify --replay`: each counterexample on a real PostgreSQL, as text.

use super::invariants::{INDENT, say};
use crate::app::report::replay::{Replay, ReplayResult};
use crate::app::tasks::replay::replay;
use crate::cli::output::WIDTH;
use crate::cli::prelude::*;
use crate::evaluation::flows::Flows;
use crate::evaluation::rules::Finding;
use crate::model::system::System;
use crate::text::clip::{width, wrap};

pub(super) fn all(
    system: &System<'_>,
    flows: &Flows,
    findings: &[Finding],
    samples: Option<u8>,
) -> Result<Vec<Replay>, Failure> {
    let (mut server, Some(program)) = (None, flows.program()) else { return Ok(Vec::new()) };
    let ways = findings.iter().filter_map(|finding| Some((flows.way(&finding.at)?.clone(), finding.key())));
    let held = flows.invariants.iter().filter(|own| own.ways().is_empty());
    let samples =
        held.flat_map(|own| flows.samples(own, samples.unwrap_or(0).into()).into_iter().map(|way| (way, own.id())));
    ways.chain(samples)
        .map(|(way, key)| replay(system, program, &way, key, &mut server).map_err(Failure::new))
        .collect()
}

pub(super) fn write_differences(all: &[Replay], out: &mut Out) -> io::Result<()> {
    match all.iter().filter(|own| own.result == ReplayResult::Differs).count() {
        0 => Ok(()),
        some => writeln!(
            out,
            "PostgreSQL differs from the model in {some} of {}; trust the server.",
            count(all.len(), "replay")
        ),
    }
}

/// Their number, and the first that did not go as predicted.
pub(super) fn write_samples(all: &[&Replay], out: &mut Out) -> io::Result<()> {
    let (good, others): (Vec<&Replay>, Vec<_>) = all.iter().partition(|own| own.result == ReplayResult::AsPredicted);
    let played = all.iter().filter(|own| own.result != ReplayResult::NotReplayed).count();
    if played > 0 {
        say(out, &format!("PostgreSQL did as predicted in {} of {}.", good.len(), count(played, "random schedule")))?;
    }
    others.iter().min_by_key(|own| own.result != ReplayResult::Differs).map_or(Ok(()), |first| write(first, out))
}

pub(super) fn write(replay: &Replay, out: &mut Out) -> io::Result<()> {
    let why = replay.why.as_deref().unwrap_or_default();
    writeln!(out)?;
    let Some(version) = &replay.version else { return say(out, &format!("not replayed: {why}")) };
    say(out, &format!("replay on PostgreSQL {version}; the model plays the steps in brackets"))?;
    let widest = replay.steps.iter().filter_map(|step| step.run.as_deref()).map(width).max().unwrap_or(0);
    for step in &replay.steps {
        let text = match (&step.sql, step.result.as_str()) {
            (Some(_), result) if step.goes_on => format!("... => {result}"),
            (Some(sql), "") => sql.clone(),
            (Some(sql), result) => format!("{sql} => {result}"),
            (None, event) => format!("[{event}]"),
        };
        let mut margin =
            format!("{:INDENT$}{:<3}{:widest$}  ", "", step.number, step.run.as_deref().unwrap_or_default());
        let start = width(&margin);
        for line in wrap(&clean(&text), WIDTH.saturating_sub(start).max(WIDTH / 2), "  ") {
            writeln!(out, "{:start$}{line}", std::mem::take(&mut margin))?;
        }
    }
    writeln!(out)?;
    for table in &replay.tables {
        say(out, &format!("{} has {}", table.name, count(table.rows.len(), "row")))?;
        for row in &table.rows {
            let cells = table
                .columns
                .iter()
                .zip(row)
                .map(|(name, cell)| format!("{name} = {}", cell.as_deref().unwrap_or("null")));
            writeln!(out, "{:INDENT$}  {}", "", clean(&cells.collect_vec().join(", ")))?;
        }
    }
    match replay.result {
        ReplayResult::AsPredicted => say(out, "PostgreSQL did as predicted."),
        _ => say(out, &format!("PostgreSQL differs from the model: {why}.")),
    }
}
