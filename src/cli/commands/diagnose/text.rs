//! The text of `dsbench diagnose`: first aid or one action, the cause and one question, and below them the ranking behind the cause.

use crate::app::report::diagnose::AffectedSystem;
use crate::cli::output::{WIDTH, wrapped};
use crate::cli::prelude::*;
use crate::evaluation::diagnose::advice::{Action, Advice, Inquiry};
use crate::evaluation::diagnose::commands::Command;
use crate::evaluation::diagnose::first_aid::FirstAid;
use crate::evaluation::diagnose::members::Comparison;
use crate::evaluation::diagnose::situation::{COMMON, Situation};
use crate::evaluation::diagnose::{Evidence, Ranking, Standing, TREES, confirm};
use crate::model::brief::catalogue::Turn;
use crate::text::clip::wrap;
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
        && situation.compared.is_none()
        && advice.evidence.is_empty()
        && situation.answers.choices().next().is_none()
    {
        return start(&advice, situation, out);
    }
    emphasised(&advice.summary, out)?;
    situation.compared.iter().try_for_each(|compared| members(compared, advice.first_aid.is_none(), out))?;
    let times = situation.traced.iter().flat_map(|traced| &traced.times);
    advice.evidence.iter().chain(times).try_for_each(|text| paragraph(2, text, out))?;
    if !advice.unlikely.is_empty() {
        paragraph(2, &format!("Unlikely by your answers: {}.", advice.unlikely.join("; ")), out)?;
    }
    if !advice.unchecked.is_empty() {
        paragraph(2, &format!("Not checked yet: {}.", advice.unchecked.join("; ")), out)?;
    }
    let is_aided = advice.first_aid.iter().flat_map(|aid| &aid.steps).any(|step| step.step == Turn::First);
    advice.first.iter().filter(|_| !is_aided).try_for_each(|first| action("Do first", first, out))?;
    advice.first_aid.iter().try_for_each(|aid| first_aid(aid, out))?;
    advice.for_the_cause.iter().try_for_each(|own| action("Against the cause", own, out))?;
    if let Some(next) = &advice.next {
        // Until the search for the cause has begun, first aid needs the room.
        let bare = Inquiry { look: "", commands: Vec::new(), ..next.clone() };
        let is_bare = is_aided && situation.answers.is_empty();
        question(if is_bare { &bare } else { next }, advice.first_aid.is_some(), out)?;
    }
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
            Some(leader) => ranked(ranking, leader, situation, system, out)?,
            None => other_signs(ranking, out)?,
        }
    }
    Ok(())
}

/// Without an observation: the ways to give one, and the first question.
fn start(advice: &Advice, situation: &Situation, out: &mut Out) -> io::Result<()> {
    out.heading("Begin with what you have")?;
    let mut table = Table::new();
    table.row(["words", "--symptom \"split brain on Redis with Sentinel\""]);
    table.row(["status", "--status db1.txt db2.txt db3.txt"]);
    table.row(["numbers", "--rate 4200/s --usual 600/s --completes 1000/s"]);
    table.row(["traces", "--traces incident.json --baseline healthy.json"]);
    table.write(out, 2, None)?;
    writeln!(out)?;
    out.heading("Or name the problem with --symptom ID")?;
    let mut table = Table::new();
    for tree in TREES {
        let symptoms: Vec<&str> = tree.symptoms.iter().map(|s| s.word()).collect_vec();
        table.row([
            if symptoms.is_empty() { tree.slug.to_owned() } else { symptoms.join(", ") }.as_str(),
            tree.id,
            tree.name,
        ]);
    }
    table.write(out, 2, Some((0, Style::Cyan)))?;
    writeln!(out)?;
    out.heading("General questions; --answer ID=yes opens a tree")?;
    situation
        .diagnosis
        .entries
        .iter()
        .try_for_each(|entry| paragraph(2, &format!("{} {}", entry.id, entry.text), out))?;
    advice.next.iter().try_for_each(|next| question(next, false, out))
}

/// A command stays on one line, so that it can be copied.
fn commands(all: &[Command], out: &mut Out) -> io::Result<()> {
    for one in all {
        let command = out.paint(Style::Cyan, &one.command);
        writeln!(out, "    {command}")?;
        paragraph(6, &format!("{}.", one.look_for), out)?;
    }
    Ok(())
}

/// First aid has the commands of the status among its own steps.
fn members(compared: &Comparison, with_commands: bool, out: &mut Out) -> io::Result<()> {
    writeln!(out)?;
    compared.picture.iter().try_for_each(|line| writeln!(out, "  {}", clean(line)))?;
    writeln!(out)?;
    compared.notes.iter().try_for_each(|note| paragraph(2, note, out))?;
    if with_commands && !compared.commands.is_empty() {
        writeln!(out, "  To know more, run this for each member, and compare again:")?;
        for line in compared.commands.iter().flat_map(|command| command.lines()) {
            let line = out.paint(Style::Cyan, line);
            writeln!(out, "    {line}")?;
        }
    }
    Ok(())
}

fn first_aid(aid: &FirstAid, out: &mut Out) -> io::Result<()> {
    const MARGIN: usize = 8;
    writeln!(out)?;
    let lines = |text: &str| wrap(text, WIDTH - MARGIN, "");
    for step in &aid.steps {
        // The reason follows the commands, or else goes on in the same line.
        let (text, after) = match &step.because {
            Some(why) if step.commands.is_empty() => (format!("{} {why}", step.after_label()), None),
            why => (step.after_label().to_owned(), why.as_deref()),
        };
        let label = format!("{}{}", step.step.label(), if aid.is_marked(step) { "*" } else { "" });
        let style = if step.step == Turn::Never { Style::Red } else { Style::Bold };
        let mut label = out.paint(style, &format!("{label:MARGIN$}"));
        for line in lines(&text) {
            writeln!(out, "{}{line}", std::mem::replace(&mut label, " ".repeat(MARGIN)))?;
        }
        for line in step.commands.iter().flat_map(|command| command.lines()) {
            let line = out.paint(Style::Cyan, line);
            writeln!(out, "{label}  {line}")?;
        }
        after.into_iter().flat_map(lines).try_for_each(|line| writeln!(out, "{label}{line}"))?;
    }
    paragraph(0, &format!("{} Sources: dsbench explain {}", aid.remark, aid.product), out)
}

fn action(label: &str, first: &Action, out: &mut Out) -> io::Result<()> {
    writeln!(out)?;
    emphasised(&format!("{label}: {}", first.action), out)?;
    commands(&first.commands, out)?;
    paragraph(2, &format!("Danger: {}", first.danger), out)?;
    first.undo.iter().try_for_each(|undo| paragraph(2, &format!("To undo: {undo}"), out))
}

/// Below first aid, which has to stay on the screen, the answers are only listed by their words.
fn question(next: &Inquiry, is_brief: bool, out: &mut Out) -> io::Result<()> {
    writeln!(out)?;
    emphasised(&format!("Next: {}", next.text), out)?;
    if !next.look.is_empty() {
        paragraph(2, &format!("Look at: {}", next.look), out)?;
    }
    commands(&next.commands, out)?;
    if is_brief || next.choices[0].answer == "yes" {
        let words = join(next.choices.iter().map(|choice| choice.answer), "or");
        return paragraph(2, &format!("Add --answer {}={words}.", next.id), out);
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

fn ranked(
    ranking: &Ranking,
    leader: &Standing,
    situation: &Situation,
    system: Option<&AffectedSystem>,
    out: &mut Out,
) -> io::Result<()> {
    writeln!(out)?;
    out.heading(&format!("{} {}", ranking.tree.id, ranking.tree.name))?;
    for s in &ranking.standings {
        let is_implied = situation.answers.implied().any(|(asked, _)| asked.id() == s.hypothesis.id);
        let number = match s.number {
            Some(true) => ", confirmed",
            Some(false) if is_implied => ", which your input speaks against",
            Some(false) => ", ruled out by a measurement",
            None => "",
        };
        writeln!(out, "  {} {}: {}{number}", s.hypothesis.id, s.hypothesis.name, s.points())?;
        if s.index == leader.index {
            details(s, situation, system).iter().try_for_each(|text| paragraph(5, text, out))?;
        }
    }
    writeln!(out, "Scores are estimates; only a measurement confirms a cause.")
}

fn details(s: &Standing, situation: &Situation, system: Option<&AffectedSystem>) -> Vec<String> {
    let h = s.hypothesis;
    let evidence = |side: &str, e: &Evidence| {
        let is_implied = situation.answers.implied().any(|(asked, _)| asked.id() == e.asked.id());
        let answer = if is_implied {
            format!("Not answered; your input implies {}.", e.answer.word())
        } else {
            e.answer.word().to_owned()
        };
        format!("{side} ({:+}): {} {} {answer}", e.weight, e.asked.id(), e.asked.text())
    };
    let mut all: Vec<String> = s
        .speaks_for()
        .map(|e| evidence("for", e))
        .chain(s.speaks_against().map(|e| evidence("against", e)))
        .collect_vec();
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
