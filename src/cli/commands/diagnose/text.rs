//! The text of `dsbench diagnose`: one list for each open tree, the smallest mitigation before the lasting fix.

use crate::cli::prelude::*;
use crate::diagnose::{Answers, Diagnosis, Evidence, Opened, Ranking, Standing, TREES, confirm, shedding};
use crate::report::diagnose::AffectedSystem;

/// Hypotheses that are printed with their evidence and fixes.
const IN_FULL: usize = 2;

/// The most numbers of the brief that are printed for one hypothesis.
const MOST_FIGURES: usize = 3;

pub(super) fn write(
    diagnosis: &Diagnosis,
    system: Option<&AffectedSystem>,
    answers: &Answers,
    out: &mut Out,
) -> io::Result<()> {
    if diagnosis.trees.is_empty() {
        return start(diagnosis, out);
    }
    for opened in &diagnosis.trees {
        tree(opened, system, out)?;
    }
    let storm =
        diagnosis.trees.iter().any(|opened| opened.ranking.tree.id == shedding::TREE && !opened.ranking.none_fits());
    if let Some(shedding) = system.filter(|_| storm).and_then(|system| system.shedding.as_ref()) {
        writeln!(out, "{}\n", out.paint(Style::Bold, &shedding.sentence()))?;
    }
    if diagnosis.trees.len() > 1 {
        writeln!(out, "Scores from different trees are not comparable.")?;
    }
    writeln!(out, "Scores are estimates; only a measurement confirms a cause. The cause may not be in this list.")?;
    if (!answers.is_empty() && !diagnosis.none_fits()) || diagnosis.entries.is_empty() {
        return Ok(());
    }
    writeln!(out)?;
    entries(diagnosis, out)
}

/// Without a symptom, lists the trees and the general questions.
fn start(diagnosis: &Diagnosis, out: &mut Out) -> io::Result<()> {
    out.heading("Which symptoms do you see?")?;
    let mut table = Table::new();
    for tree in TREES {
        let symptoms: Vec<&str> = tree.symptoms.iter().map(|s| s.word()).collect();
        table.row([symptoms.join(", ").as_str(), tree.id, tree.name, tree.looks.first().unwrap_or(&"")]);
    }
    table.write(out, 2, Some((0, Style::Cyan)))?;
    writeln!(
        out,
        "\nSelect one with --symptom ID, or describe it: --symptom \"two nodes report that they are leader\"\n"
    )?;
    entries(diagnosis, out)
}

fn entries(diagnosis: &Diagnosis, out: &mut Out) -> io::Result<()> {
    out.heading("General questions; yes opens a tree")?;
    let mut table = Table::new();
    for entry in &diagnosis.entries {
        table.row([entry.id, entry.text, &format!("opens {}", entry.opens)]);
    }
    table.write(out, 2, Some((0, Style::Cyan)))?;
    writeln!(out, "\nAnswer with --answer ID=yes, no or unknown.")
}

fn tree(opened: &Opened, system: Option<&AffectedSystem>, out: &mut Out) -> io::Result<()> {
    let ranking = &opened.ranking;
    let heading = out.paint(Style::Bold, &format!("{} {}", ranking.tree.id, ranking.tree.name));
    writeln!(out, "{heading} (opened by {})", clean(&opened.by.join(", ")))?;
    if ranking.supported() {
        verdict(ranking, out)?;
        for (i, standing) in ranking.standings.iter().enumerate() {
            hypothesis(standing, i + 1, i < IN_FULL && standing.supported, system, out)?;
        }
    } else if ranking.none_fits() {
        none_fits(ranking, out)?;
    } else {
        writeln!(out, "  No cause is likely yet. Answer the next question.")?;
        for s in ranking.standings.iter().filter(|s| s.supported && !s.ruled_out()) {
            let h = s.hypothesis;
            writeln!(out, "  {} {} has strong evidence, but a lower score: {}.", h.short(), h.name, s.points())?;
        }
    }
    if let Some(next) = &opened.next {
        let id = next.asked.id();
        writeln!(out, "  {} {} {}", out.paint(Style::Bold, "next:"), out.paint(Style::Cyan, &id), next.asked.text())?;
        if !next.asked.look().is_empty() {
            writeln!(out, "    where to look: {}", next.asked.look())?;
        }
        writeln!(out, "    why this question: {}", next.why.text())?;
        writeln!(out, "    answer with: --answer {id}=yes, no or unknown")?;
    }
    writeln!(out)
}

/// Lists the evidence against each cause, and other places to look.
fn none_fits(ranking: &Ranking, out: &mut Out) -> io::Result<()> {
    writeln!(out, "  None of these causes fits: the observations contradict each of them.")?;
    for s in &ranking.standings {
        let h = s.hypothesis;
        let against = if s.ruled_out() {
            "ruled out by its measurement".to_owned()
        } else {
            let signs: Vec<String> =
                s.speaks_against().map(|e| format!("{} {}", e.asked.id(), e.answer.word())).collect();
            signs.join(", ")
        };
        writeln!(out, "    {} {}: {against}", h.short(), h.name)?;
    }
    writeln!(
        out,
        "  Look for another cause: the last change of code, configuration or data, or a dependency. Another symptom opens \
         another tree."
    )
}

fn verdict(ranking: &Ranking, out: &mut Out) -> io::Result<()> {
    let (Some(leader), second) = (ranking.leader(), ranking.second()) else { return Ok(()) };
    let first = leader.hypothesis;
    match second.map(|s| s.hypothesis) {
        _ if leader.number == Some(true) => writeln!(out, "  Confirmed: {} {}.", first.short(), first.name),
        Some(other) if ranking.tied() => writeln!(out, "  {} and {} are equally likely.", first.short(), other.short()),
        Some(other) if ranking.close() => {
            writeln!(out, "  {} is only slightly more likely than {}.", first.short(), other.short())
        }
        _ => writeln!(out, "  Most likely: {} {}.", first.short(), first.name),
    }
}

fn hypothesis(
    s: &Standing,
    place: usize,
    full: bool,
    system: Option<&AffectedSystem>,
    out: &mut Out,
) -> io::Result<()> {
    let h = s.hypothesis;
    let number = match s.number {
        Some(true) => ", confirmed",
        Some(false) => ", ruled out by a measurement",
        None => "",
    };
    let name = out.paint(Style::Bold, &format!("{} {}", h.short(), h.name));
    writeln!(out, "  {place}. {name}: {}{number}", s.points())?;
    if !full {
        return Ok(());
    }
    writeln!(out, "     {}", h.meaning)?;
    writeln!(out, "     first: {}", h.first)?;
    for e in s.speaks_for() {
        evidence("for", e, out)?;
    }
    for e in s.speaks_against() {
        evidence("against", e, out)?;
    }
    writeln!(out, "     confirmed by: {}", h.confirmed_by)?;
    if let Some(system) = system {
        for b in confirm(h, &system.figures).iter().take(MOST_FIGURES) {
            let f = b.figure;
            let target = f.target.as_ref().map(|t| format!(" (target {t})")).unwrap_or_default();
            let line = format!("{} {}: {} {}{target}; {}", f.id, f.at, f.label, f.shown(), b.says.text());
            writeln!(out, "       current design: {}", clean(&line))?;
        }
        let findings = system.findings(h);
        if !findings.is_empty() {
            writeln!(out, "       related findings: {}", clean(&findings.join(", ")))?;
        }
    }
    writeln!(out, "     permanent fix: {}", h.lasting)?;
    writeln!(out, "     fields in the brief: {} (--apply {} adds a risk and a change)", h.brief, h.id)
}

fn evidence(side: &str, e: &Evidence, out: &mut Out) -> io::Result<()> {
    writeln!(out, "     {side} ({:+}): {} {} {}", e.weight, e.asked.id(), e.asked.text(), e.answer.word())
}
