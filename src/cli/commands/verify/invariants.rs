//! The invariants of flows as text, each way to fail with its counterexample.

use crate::app::report::counterexample::place;
use crate::app::tasks::briefs::Loaded;
use crate::cli::output::{WIDTH, clipped, wrapped};
use crate::cli::prelude::*;
use crate::evaluation::flows::{Conclusion, Judged};
use crate::evaluation::rules::{Finding, Report};
use crate::model::brief::read::Lines;

pub(super) const INDENT: usize = 6;

pub(super) fn say(out: &mut Out, text: &str) -> io::Result<()> {
    wrapped(INDENT, text.split(' ')).iter().try_for_each(|line| writeln!(out, "{line}"))
}

pub(super) fn write(
    judged: &Judged,
    findings: &Report,
    replays: &[report::replay::Replay],
    loaded: &Loaded,
    out: &mut Out,
) -> io::Result<()> {
    let (style, mark, result) = match &judged.result {
        Conclusion::Held => (Style::Green, "held ", judged.evidence()),
        Conclusion::Weak(why) | Conclusion::Proposed(why) => {
            (Style::Yellow, "held ", format!("with {}, but the promise stays open: {why}", judged.bounds))
        }
        Conclusion::NotModelled(why) => (Style::Yellow, "open ", format!("not checked: {why}")),
        Conclusion::Inconclusive(why) => {
            (Style::Yellow, "open ", format!("inconclusive after {} states: {why}", judged.states))
        }
        Conclusion::Violated(ways) => {
            let first = format!("{} to fail, with up to {}", count(ways.len(), "way"), judged.bounds);
            (Style::Red, "false", [&[first], &judged.notes[..]].concat().join("; "))
        }
    };
    writeln!(out, "{} {}: {}", out.paint(style, mark), judged.at, clean(&judged.text))?;
    say(out, &result)?;
    for input in judged.inputs.deciding() {
        say(out, &format!("{} is not stated, and can change the result", input.at))?;
    }
    super::replay::write_samples(&replays.iter().filter(|own| own.key == judged.id()).collect_vec(), out)?;
    let lines = Lines::of(&loaded.text.body);
    for way in judged.ways() {
        let Some(finding) = findings.open.iter().find(|finding: &&Finding| finding.at == [judged.at, way.key]) else {
            say(out, &format!("waived: violated {}", way.cause))?;
            continue;
        };
        writeln!(out)?;
        say(out, &format!("violated {}", way.cause))?;
        if let Some((line, column)) = place(way.spot, &lines) {
            let at = format!("{:INDENT$}--> {}:{line}:{column} | ", "", clean(&loaded.name));
            writeln!(out, "{}\n", clipped(&at, lines.source(line)))?;
        }
        for row in way.story.columns(WIDTH - INDENT) {
            writeln!(out, "{}", format!("{:INDENT$}{}", "", clean(&row)).trim_end())?;
        }
        writeln!(out, "{:INDENT$}key: {}", "", finding.key())?;
        replays
            .iter()
            .filter(|replay| replay.key == finding.key())
            .try_for_each(|replay| super::replay::write(replay, out))?;
    }
    if judged.ways().is_empty() { Ok(()) } else { writeln!(out) }
}
