//! Findings for people, on one screen: contradictions in stated values first, then what depends on defaults, then what is missing.

use std::collections::BTreeMap;

use super::json::{line, place};
use super::text::{gone, style};
use super::{Checked, Seen};
use crate::brief::Date;
use crate::brief::read::Lines;
use crate::cli::prelude::*;
use crate::rules::{Finding, Fix, Group, Listed, Severity, UNSTATED, answers, best_fix, by_rule};

/// Rules that are shown with their source line; the others take one line each.
const WHOLE: usize = 3;
/// Edits of a fix, and other findings of its rule, that are listed.
const LISTED: usize = 6;
const OTHERS: usize = 3;
/// Fields that are named as the next to state.
const NEXT: usize = 4;
/// Rows of a table.
const ROWS: usize = 5;

pub fn write(c: &Checked, seen: &Seen<'_>, today: Date, out: &mut Out) -> io::Result<()> {
    let name = &c.loaded.name;
    let open: Vec<&Finding> = seen.new_in(c).collect();
    let of = |group| open.iter().copied().filter(|f| f.group() == group).collect::<Vec<&Finding>>();
    let (stated, defaults, missing) = (of(Group::Stated), of(Group::Defaults), of(Group::Missing));
    if stated.iter().any(|f| f.severity == Severity::Error) {
        // Until they are fixed, the rest is one line.
        let first: Vec<&Finding> = stated.iter().filter(|f| f.severity > Severity::Info).copied().collect();
        contradictions(c, &first, today, out)?;
        next(name, &defaults, &missing, out)?;
    } else {
        // Without a finding on stated values, the most harmful one on defaults leads, as on the overview.
        let harmful = defaults.iter().copied().filter(|f| f.rule.severity == Severity::Error);
        let lead = by_rule(harmful).into_iter().next().filter(|_| stated.iter().all(|f| f.severity == Severity::Info));
        contradictions(c, &lead.unwrap_or_default(), today, out)?;
        contradictions(c, &stated, today, out)?;
        on_defaults(&defaults, out)?;
        unanswered(&missing, out)?;
    }
    gone(c, out)?;
    let rated = |severity| stated.iter().filter(|f| f.severity == severity).count();
    let mut parts = vec![count(rated(Severity::Error), "error")];
    let rest = [(rated(Severity::Warn), "warning"), (rated(Severity::Info), "note"), (missing.len(), "missing answer")];
    parts.extend(rest.iter().filter(|(n, _)| *n > 0).map(|(n, word)| count(*n, word)));
    // These decide the exit code, too.
    let required = missing.iter().filter(|f| f.severity == Severity::Error).count();
    if let Some(last) = parts.last_mut().filter(|_| required > 0 && required < missing.len()) {
        *last = format!("{last} ({required} required)");
    }
    if !defaults.is_empty() {
        parts.push(format!("{} on defaults", count(defaults.len(), "finding")));
    }
    if !c.report.waived.is_empty() {
        parts.push(format!("{} waived", c.report.waived.len()));
    }
    let hidden = c.report.open.len() - open.len();
    if hidden > 0 {
        parts.push(format!("{hidden} in the baseline"));
    }
    let name = out.paint(Style::Bold, name);
    let all = if open.is_empty() { "" } else { " (--all lists everything)" };
    writeln!(out, "{name}: {}{all}", parts.join(", "))
}

fn contradictions(c: &Checked, stated: &[&Finding], today: Date, out: &mut Out) -> io::Result<()> {
    if stated.is_empty() {
        return Ok(());
    }
    let body = &c.loaded.text.body;
    let lines = Lines::of(body);
    let rules = by_rule(stated.iter().copied());
    // With many rules, the count in the heading has to do for their other findings.
    let others = OTHERS / rules.len();
    for (i, of) in rules.iter().enumerate() {
        let first = of[0];
        let word = out.paint(style(first.severity), first.severity.word());
        let more = if of.len() > 1 { format!(" ({} findings)", of.len()) } else { String::new() };
        let id = out.paint(Style::Bold, first.rule.id);
        let based = if first.group() == Group::Defaults { ", on defaults" } else { "" };
        writeln!(out, "{word} {id}{based}: {}{more}", clean(first.rule.title))?;
        if i >= WHOLE || first.severity == Severity::Info {
            continue;
        }
        let place = place(first, &lines);
        let at = place.map(|(line, _)| line);
        if let Some((n, column)) = place {
            writeln!(out, "  --> {}:{n}:{column}", clean(&c.loaded.name))?;
            let source = body.lines().nth(n - 1).unwrap_or_default();
            writeln!(out, "  {n} | {}", clean(source.trim_end()))?;
        }
        for text in first.text.lines() {
            writeln!(out, "  {}", clean(text))?;
        }
        if let Some(fix) = &best_fix(&c.loaded.brief, &c.report, first, Some(today)) {
            writeln!(out, "  fix: {}", clean(&fix.says()))?;
            edits(fix, &lines, out)?;
            // Once is enough to know the command.
            if i == 0 && !fix.edits.is_empty() && !c.loaded.name.starts_with('<') {
                writeln!(out, "    apply it: dsbench fix {} --rule {}", clean(&c.loaded.name), first.rule.id)?;
            }
        }
        for f in of[1..].iter().take(others) {
            let n = line(f, &lines).filter(|n| Some(*n) != at).map_or(String::new(), |n| format!(" line {n}:"));
            writeln!(out, "  also:{n} {}", clean(f.text.lines().next().unwrap_or_default()))?;
        }
        if others > 0 && of.len() > 1 + others {
            writeln!(out, "  and {} more", of.len() - 1 - others)?;
        }
        writeln!(out)?;
    }
    if rules.iter().enumerate().any(|(i, of)| i >= WHOLE || of[0].severity == Severity::Info) {
        writeln!(out)?;
    }
    Ok(())
}

/// Each change of a fix, with the line that it is about.
fn edits(fix: &Fix, lines: &Lines<'_>, out: &mut Out) -> io::Result<()> {
    for edit in fix.edits.iter().take(LISTED) {
        let at = lines.line(edit.path()).map_or_else(String::new, |n| format!("line {n}: "));
        writeln!(out, "    {at}{}", clean(&edit.to_string()))?;
    }
    if fix.edits.len() > LISTED {
        writeln!(out, "    and {} more changes", fix.edits.len() - LISTED)?;
    }
    Ok(())
}

/// The next step once the errors are fixed: the fields that settle most findings on defaults, or else the missing answers.
fn next(name: &str, defaults: &[&Finding], missing: &[&Finding], out: &mut Out) -> io::Result<()> {
    let heading = out.paint(Style::Bold, "Next");
    let answers = answers(defaults, NEXT);
    let n = answers.settled;
    if n > 0 {
        let names: Vec<&str> = answers.first.iter().map(|answer| answer.field).collect();
        let names = match names.split_last() {
            Some((last, first)) if !first.is_empty() => format!("{} and {last}", first.join(", ")),
            _ => names.concat(),
        };
        let of = if n == defaults.len() { String::new() } else { format!(" of {}", defaults.len()) };
        writeln!(out, "{heading}: state {}; this settles {n}{of} findings on defaults\n", clean(&names))?;
    } else if !missing.is_empty() {
        let answers = count(missing.len(), "missing answer");
        writeln!(out, "{heading}: {answers}; `dsbench ask {}` asks for them\n", clean(name))?;
    }
    Ok(())
}

/// The last word of a path: answers are given field by field, for many entities at once.
fn field(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}

/// "RTY-04 x10, DDL-05".
fn counted(findings: &[&Finding]) -> String {
    let rules = by_rule(findings.iter().copied());
    let one = |of: &Vec<&Finding>| {
        if of.len() > 1 { format!("{} x{}", of[0].rule.id, of.len()) } else { of[0].rule.id.to_owned() }
    };
    rules.iter().map(one).collect::<Vec<_>>().join(", ")
}

fn on_defaults(findings: &[&Finding], out: &mut Out) -> io::Result<()> {
    if findings.is_empty() {
        return Ok(());
    }
    let heading = out.paint(Style::Bold, "On defaults");
    let answers = answers(findings, ROWS);
    let settled = match (answers.first.len(), answers.settled) {
        (_, 0) => String::new(),
        (1, n) => format!("; 1 answer would settle {n}"),
        (all, n) => format!("; {all} answers would settle {n}"),
    };
    writeln!(out, "{heading}: {}{settled}", count(findings.len(), "finding"))?;
    for answer in &answers.first {
        writeln!(out, "  {:<20} {:<12} {}", clean(answer.field), answer.entities(), counted(&answer.findings))?;
    }
    if let [only] = answers.others[..] {
        writeln!(out, "  {}: {}", only.rule.id, only.rule.title)?;
    } else if !answers.others.is_empty() {
        writeln!(out, "  {:<33} {}", "other fields", counted(&answers.others))?;
    }
    writeln!(out)
}

fn unanswered(findings: &[&Finding], out: &mut Out) -> io::Result<()> {
    if findings.is_empty() {
        return Ok(());
    }
    let heading = out.paint(Style::Bold, "Missing");
    writeln!(out, "{heading}: {}; answer the questions with `dsbench ask`", count(findings.len(), "answer"))?;
    let mut kinds: BTreeMap<String, (usize, Vec<String>)> = BTreeMap::new();
    for f in findings.iter().filter(|f| f.rule.id == UNSTATED) {
        let path = f.at.first().map(ToString::to_string).unwrap_or_default();
        let (kind, name) = (path.split('.').next().unwrap_or("brief").to_owned(), field(&path).to_owned());
        let row = kinds.entry(kind).or_default();
        row.0 += 1;
        if !row.1.contains(&name) {
            row.1.push(name);
        }
    }
    let mut rows: Vec<_> = kinds.into_iter().collect();
    rows.sort_by_key(|(_, (n, _))| std::cmp::Reverse(*n));
    for (kind, (n, fields)) in rows.iter().take(ROWS) {
        let more = if fields.len() > 4 { format!(" and {} more", fields.len() - 4) } else { String::new() };
        writeln!(
            out,
            "  {:<10} {n:>4}  {}{more}",
            clean(kind),
            clean(&fields.iter().take(4).cloned().collect::<Vec<_>>().join(", "))
        )?;
    }
    if rows.len() > ROWS {
        let n: usize = rows[ROWS..].iter().map(|(_, (n, _))| n).sum();
        writeln!(out, "  {:<10} {n:>4}", "other")?;
    }
    let absent: Vec<&Finding> = findings.iter().filter(|f| f.rule.id != UNSTATED).copied().collect();
    for of in by_rule(absent) {
        let more = if of.len() > 1 { format!(" ({})", of.len()) } else { String::new() };
        writeln!(out, "  {}: {}{more}", of[0].rule.id, clean(of[0].rule.title))?;
    }
    writeln!(out)
}
