//! The review report in Markdown: readiness, blocking issues, decisions, expiry dates and open findings.

use std::fmt::Write;

use crate::collect::CollectVec;
use crate::documents::export::{escape_code as code, escape_markdown as text};
use crate::evaluation::assessment::Assessment;
use crate::evaluation::numbers::checks::live::filled;
use crate::evaluation::promises::Promises;
use crate::evaluation::rules::{Finding, Listed, decided_risk};
use crate::model::brief::{Brief, Date, Decision as Word, ReviewNoteVerdict};
use crate::model::system::System;

use super::status::{Decision, Entry, Review, State};
use crate::order::Order;

/// The name of a report: `orders.brief.toml` and `orders.md` give `orders.review.md`.
pub fn file_name(document: &str) -> String {
    format!("{}.review.md", document.strip_suffix(".md").unwrap_or(document))
}

/// The body of the report. `changed` is a warning that the brief differs from its exported document.
pub fn markdown(brief: &Brief, review: &Review<'_>, changed: Option<&str>) -> String {
    let (promises, verdict) = review.verdict(brief);
    body(brief, review, &promises, &verdict, changed)
}

/// Like [`markdown`], for an assessment.
pub(crate) fn markdown_of(assessment: &Assessment, review: &Review<'_>, changed: Option<&str>) -> String {
    body(assessment.brief(), review, assessment.promises(), &assessment.verdict(), changed)
}

fn body(brief: &Brief, review: &Review<'_>, promises: &Promises, verdict: &str, changed: Option<&str>) -> String {
    let title = brief.brief.as_ref().and_then(|b| b.title.as_deref()).unwrap_or("Untitled");
    let mut out = format!("# Review of {}\n\n", text(&filled(&System::new(brief), title, false)));
    let _ = writeln!(out, "The brief is **{}**. Design: {verdict}", review.readiness().word());
    if let Some(note) = changed {
        let _ = writeln!(out, "\n> {}", text(note));
    }
    verdicts(review, &mut out);
    list("Blocking issues", &review.obstacles(), &mut out);
    list("Pending decisions", &review.undecided(), &mut out);
    if !promises.all().is_empty() {
        let _ = writeln!(
            out,
            "\n## Promises\n\n{}",
            crate::documents::export::promises::markdown_table(promises).trim_end()
        );
    }
    decisions(review, &mut out);
    expiry_dates(review, &mut out);
    open_findings(brief, review, &mut out);
    checklist(review, &mut out);
    external_comments(brief, review, &mut out);
    out
}

/// The section on files that changes list but that do not exist; empty if all exist.
pub fn missing_files(files: &[(String, String)]) -> String {
    if files.is_empty() {
        return String::new();
    }
    let line = |(change, file): &(String, String)| format!("- {} of {}", code(file), code(&format!("change.{change}")));
    let lines: Vec<String> = files.iter().map(line).collect_vec();
    format!("\n## Files listed in changes that do not exist\n\n{}\n", lines.join("\n"))
}

fn verdicts(review: &Review<'_>, out: &mut String) {
    if review.verdicts.is_empty() {
        return;
    }
    out.push_str("\n| Reviewer | Verdict | On | Note |\n|---|---|---|---|\n");
    for (verdict, d) in &review.verdicts {
        let word = match verdict {
            ReviewNoteVerdict::Agree => "agrees",
            ReviewNoteVerdict::Object => "objects",
            ReviewNoteVerdict::Unsure => "is unsure",
        };
        let _ = writeln!(out, "| {} | {word} | {} | {} |", text(&d.by), day(d.on), dash(&text(&d.note)));
    }
}

fn list(heading: &str, items: &[String], out: &mut String) {
    if items.is_empty() {
        return;
    }
    let _ = writeln!(out, "\n## {heading}\n");
    for item in items {
        let _ = writeln!(out, "- {}", text(item));
    }
}

/// The table of decisions, with their reviewers.
fn decisions(review: &Review<'_>, out: &mut String) {
    let decided = |e: &&Entry<'_>| e.decision.is_some() && e.state != State::Back;
    let rows: Vec<&Entry<'_>> = review.entries.iter().filter(decided).collect_vec();
    out.push_str("\n## Decisions\n\n");
    if rows.is_empty() && review.fixed.is_empty() {
        out.push_str("No decisions yet.\n");
        return;
    }
    out.push_str("| Finding | Severity | Decision | By | Date | Reason |\n|---|---|---|---|---|---|\n");
    for e in rows {
        let d = e.decision.clone().unwrap_or_default();
        let (key, severity) = (code(&e.finding.key()), e.finding.severity.word());
        let _ = writeln!(out, "| {key} | {severity} | {} | {} |", e.state.word(), signed(&d));
    }
    for (key, d) in &review.fixed {
        let _ = writeln!(out, "| {} | - | fixed | {} |", code(key), signed(d));
    }
}

fn signed(d: &Decision) -> String {
    format!("{} | {} | {}", dash(&text(&d.by)), day(d.on), dash(&text(&d.note)))
}

/// The waivers and deferrals, the earliest expiry first.
fn expiry_dates(review: &Review<'_>, out: &mut String) {
    let mut rows: Vec<(Date, &Entry<'_>)> =
        review.entries.iter().filter_map(|e| Some((e.decision.as_ref()?.until?, e))).collect_vec();
    if rows.is_empty() {
        return;
    }
    rows.order_by_key(|(until, e)| (*until, e.finding.key()));
    out.push_str("\n## Expiry dates\n\n| Date | Item | Then |\n|---|---|---|\n");
    for (until, e) in rows {
        let (what, then) = match e.state {
            State::Waived => ("waiver for", "the finding counts again"),
            _ => ("deferral of", "the finding needs a decision"),
        };
        let _ = writeln!(out, "| {until} | {what} {} | {then} |", code(&e.finding.key()));
    }
}

/// The findings that are not waived, grouped by grade.
fn open_findings(brief: &Brief, review: &Review<'_>, out: &mut String) {
    out.push_str("\n## Open findings\n\n");
    let open: Vec<&Entry<'_>> = review.entries.iter().filter(|e| e.state != State::Waived).collect_vec();
    if open.is_empty() {
        out.push_str("No open findings.\n\n");
    }
    for entries in open.chunk_by(|a, b| a.finding.grade() == b.finding.grade()) {
        let _ = writeln!(out, "{}\n", entries[0].finding.grade().heading());
        for e in entries {
            open_finding(brief, e.finding, e.state, out);
        }
        out.push('\n');
    }
    if review.missing > 0 {
        let _ = writeln!(out, "{} required answers are missing.", review.missing);
    }
    out.truncate(out.trim_end().len());
    out.push('\n');
}

fn open_finding(brief: &Brief, f: &Finding, state: State, out: &mut String) {
    let _ = writeln!(
        out,
        "- **{}** {} ({}): {}",
        f.grade().word(),
        code(&f.key()),
        state.word(),
        text(&f.with_condition())
    );
    if let Some(risk) = decided_risk(brief, f.rule, &f.at) {
        let _ = writeln!(out, "    - the author has decided on it in the risk {}", code(&risk));
    } else if let Some(fix) = f.fixes.first() {
        let _ = writeln!(out, "    - suggested fix: {}", text(&fix.says()));
    }
}

fn checklist(review: &Review<'_>, out: &mut String) {
    out.push_str("\n## Manual checks\n\n| Item | Statement | True | By | Note |\n|---|---|---|---|---|\n");
    for t in &review.items {
        let holds = match t.answer {
            Some(Word::Yes) => "yes",
            Some(Word::No) => "**no**",
            Some(Word::Moot) => "does not apply",
            _ => "not answered",
        };
        let (by, note) = (dash(&text(&t.decision.by)), dash(&text(&t.decision.note)));
        let _ = writeln!(out, "| {} | {} | {holds} | {by} | {note} |", t.item.id, text(t.item.text));
    }
}

/// The comments of external reviewers, each marked accepted, rejected or pending.
fn external_comments(brief: &Brief, review: &Review<'_>, out: &mut String) {
    if brief.review_note.is_empty() {
        return;
    }
    out.push_str("\n## Comments from other reviewers\n");
    for (i, note) in brief.review_note.iter().enumerate() {
        let who = note.cli.as_deref().unwrap_or("another reviewer");
        let verdict = note.verdict.unwrap_or(ReviewNoteVerdict::Unsure).word();
        let _ = writeln!(out, "\n{} ({verdict}):\n", text(who));
        let mine = review.points.iter().filter(|p| p.at.0 == i);
        let mut none = true;
        for p in mine {
            none = false;
            let judged = match p.point.accepted {
                Some(true) => "accepted",
                Some(false) => "rejected",
                None => "pending",
            };
            let severity = p.point.severity.map_or("comment", |s| s.word());
            let words = p.point.text.as_deref().unwrap_or_default();
            let place = p.point.place.as_deref().map_or_else(String::new, |at| format!(" {}", code(at)));
            let _ = writeln!(out, "- **{severity}**{place}: {} ({judged})", text(words));
        }
        if none {
            out.push_str("- no comments\n");
        }
    }
}

fn day(on: Option<Date>) -> String {
    on.map_or_else(|| "-".to_owned(), |d| d.to_string())
}

fn dash(text: &str) -> String {
    if text.is_empty() { "-".to_owned() } else { text.to_owned() }
}
