//! The text of `dsbench diagnose`: the cause, one action and one question, and below them the ranking behind the cause.

use crate::app::report::diagnose::AffectedSystem;
use crate::cli::output::wrapped;
use crate::cli::prelude::*;
use crate::evaluation::diagnose::advice::{Action, Advice, Inquiry};
use crate::evaluation::diagnose::commands::Command;
use crate::evaluation::diagnose::situation::{COMMON, Situation};
use crate::evaluation::diagnose::{Evidence, Ranking, Standing, TREES, confirm};
use crate::text::join;

/// The most numbers of the brief that are printed for one hypothesis.
const MOST_FIGURES: usize = 3;

fn paragraph(indent: usize, text: &str, out: &mut Out) -> io::Result<()> {
    writeln!(out, "{}", wrapped(indent, text.split(' ')).join("\n"))
}

fn emphasised(text: &str, out: &mut Out) -> io::Result<()> {
    let text = out.paint(Style::Bold, &wrapped(0, text.split(' ')).join("\n"));
    writeln!(out, "{text}")
}

pub(super) fn write(situation: &Situation, system: Option<&AffectedSystem>, out: &mut Out) -> io::Result<()> {
    let (advice, diagnosis) = (situation.advice(), &situation.diagnosis);
    if diagnosis.trees.is_empty()
        && situation.traced.is_none()
        && advice.evidence.is_empty()
        && situation.answers.choices().next().is_none()
    {
        return start(&advice, situation, out);
    }
    emphasised(&advice.summary, out)?;
    let times = situation.traced.iter().flat_map(|traced| &traced.times);
    advice.evidence.iter().chain(times).try_for_each(|text| paragraph(2, text, out))?;
    if !advice.unlikely.is_empty() {
        paragraph(2, &format!("Unlikely by your answers: {}.", advice.unlikely.join("; ")), out)?;
    }
    if !advice.unchecked.is_empty() {
        paragraph(2, &format!("Not checked yet: {}.", advice.unchecked.join("; ")), out)?;
    }
    advice.first.iter().try_for_each(|first| action(first, out))?;
    advice.next.iter().try_for_each(|next| question(next, out))?;
    if !advice.other_signs.is_empty() {
        writeln!(out, "\nOr do you see one of these? Add --answer ID=yes.")?;
        advice.other_signs.iter().try_for_each(|sign| paragraph(2, &format!("{} {}", sign.id, sign.text), out))?;
    }
    if let Some(traced) = &situation.traced {
        writeln!(out)?;
        paragraph(0, &traced.limits.join(" "), out)?;
    }
    let leads = |s: &Standing| Some(s.hypothesis.id) == advice.cause;
    for ranking in diagnosis.trees.iter().map(|opened| &opened.ranking) {
        match ranking.standings.iter().find(|s| leads(s)) {
            // The common causes are a checklist, whose points say nothing.
            Some(leader) if ranking.tree.id == COMMON && leader.number == Some(true) => {
                writeln!(out)?;
                paragraph(0, &format!("Permanent fix: {}", leader.hypothesis.lasting), out)?;
            }
            _ if ranking.tree.id == COMMON => {}
            Some(leader) => ranked(ranking, leader, system, out)?,
            None => other_signs(ranking, out)?,
        }
    }
    Ok(())
}

/// Without an observation: the ways to give one, and the first question.
fn start(advice: &Advice, situation: &Situation, out: &mut Out) -> io::Result<()> {
    out.heading("Begin with what you have")?;
    let mut table = Table::new();
    table.row(["words", "--symptom \"checkout has answered 503 for ten minutes\""]);
    table.row(["numbers", "--rate 4200/s --usual 600/s --completes 1000/s"]);
    table.row(["traces", "--traces incident.json --baseline healthy.json"]);
    table.write(out, 2, None)?;
    advice.next.iter().try_for_each(|next| question(next, out))?;
    writeln!(out)?;
    out.heading("Or name the problem with --symptom ID")?;
    let mut table = Table::new();
    for tree in TREES {
        let symptoms: Vec<&str> = tree.symptoms.iter().map(|s| s.word()).collect();
        table.row([
            if symptoms.is_empty() { tree.slug.to_owned() } else { symptoms.join(", ") }.as_str(),
            tree.id,
            tree.name,
        ]);
    }
    table.write(out, 2, Some((0, Style::Cyan)))?;
    writeln!(out)?;
    out.heading("General questions; --answer ID=yes opens a tree")?;
    situation.diagnosis.entries.iter().try_for_each(|entry| paragraph(2, &format!("{} {}", entry.id, entry.text), out))
}

/// A command stays on one line, so that it can be copied.
fn commands(all: &[Command], out: &mut Out) -> io::Result<()> {
    for one in all {
        let command = out.paint(Style::Cyan, one.command);
        writeln!(out, "    {command}")?;
        paragraph(6, &format!("{}.", one.look_for), out)?;
    }
    Ok(())
}

fn action(first: &Action, out: &mut Out) -> io::Result<()> {
    writeln!(out)?;
    emphasised(&format!("Do first: {}", first.action), out)?;
    commands(&first.commands, out)?;
    paragraph(2, &format!("Danger: {}", first.danger), out)?;
    first.undo.iter().try_for_each(|undo| paragraph(2, &format!("To undo: {undo}"), out))
}

fn question(next: &Inquiry, out: &mut Out) -> io::Result<()> {
    writeln!(out)?;
    emphasised(&format!("Next: {}", next.text), out)?;
    if !next.look.is_empty() {
        paragraph(2, &format!("Look at: {}", next.look), out)?;
    }
    commands(&next.commands, out)?;
    if next.choices[0].answer == "yes" {
        return writeln!(
            out,
            "  Add --answer {}={}.",
            next.id,
            join(next.choices.iter().map(|choice| choice.answer), "or")
        );
    }
    let mut table = Table::new();
    next.choices
        .iter()
        .for_each(|choice| table.row([format!("--answer {}={}", next.id, choice.answer), choice.meaning.to_owned()]));
    table.write(out, 2, Some((0, Style::Cyan)))
}

/// The causes with a strong sign in a tree that does not lead.
fn other_signs(ranking: &Ranking, out: &mut Out) -> io::Result<()> {
    for s in ranking.standings.iter().filter(|s| s.supported && !s.ruled_out()) {
        writeln!(out)?;
        let h = s.hypothesis;
        paragraph(0, &format!("Also supported: {} {}. To confirm it, look for {}", h.id, h.name, h.confirmed_by), out)?;
    }
    Ok(())
}

fn ranked(ranking: &Ranking, leader: &Standing, system: Option<&AffectedSystem>, out: &mut Out) -> io::Result<()> {
    writeln!(out)?;
    out.heading(&format!("{} {}", ranking.tree.id, ranking.tree.name))?;
    for (place, s) in (1..).zip(&ranking.standings) {
        let number = match s.number {
            Some(true) => ", confirmed",
            Some(false) => ", ruled out by a measurement",
            None => "",
        };
        writeln!(out, "  {place}. {} {}: {}{number}", s.hypothesis.short(), s.hypothesis.name, s.points())?;
        if s.index == leader.index {
            details(s, system).iter().try_for_each(|text| paragraph(5, text, out))?;
        }
    }
    writeln!(out, "Scores are estimates; only a measurement confirms a cause.")
}

fn details(s: &Standing, system: Option<&AffectedSystem>) -> Vec<String> {
    let h = s.hypothesis;
    let evidence = |side: &str, e: &Evidence| {
        format!("{side} ({:+}): {} {} {}", e.weight, e.asked.id(), e.asked.text(), e.answer.word())
    };
    let mut all: Vec<String> =
        s.speaks_for().map(|e| evidence("for", e)).chain(s.speaks_against().map(|e| evidence("against", e))).collect();
    all.push(format!("confirmed by: {} Then add --answer {}=yes.", h.confirmed_by, h.id));
    if let Some(system) = system {
        for b in confirm(h, &system.figures).iter().take(MOST_FIGURES) {
            let f = b.figure;
            let target = f.target.as_ref().map(|t| format!(" (target {t})")).unwrap_or_default();
            all.push(format!(
                "current design: {} {}: {} {}{target}; {}",
                f.id,
                f.at,
                f.label,
                f.shown(),
                b.says.text()
            ));
        }
        let findings = system.findings(h);
        all.extend((!findings.is_empty()).then(|| format!("related findings: {}", findings.join(", "))));
    }
    all.push(format!("permanent fix: {}", h.lasting));
    all.extend(system.map(|_| format!("fields in the brief: {} (--apply {} adds a risk and a change)", h.brief, h.id)));
    all
}
