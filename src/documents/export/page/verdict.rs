//! The first sentences of a document: the recommendation of its author, or else a calculated verdict.

use super::{Page, line, paragraphs};
use crate::collect::CollectVec;
use crate::documents::decision::prose::{capital, count, counted};
use crate::documents::decision::typeset::verdict_in_words;
use crate::documents::export::blocks::stated;
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::assessment::open_questions::open_questions;
use crate::evaluation::assessment::ranking::Entry;
use crate::evaluation::assessment::tables::capacity::first_limit;
use crate::evaluation::assessment::tables::limits::Limit;
use crate::evaluation::assessment::tables::own_goals::is_resolved;
use crate::evaluation::assessment::verdict::{Readiness, readiness, tightest};
use crate::evaluation::rules::{Grade, Listed};
use crate::text::{agree, join, phrase};

pub(super) fn verdict(p: &Page<'_>) -> String {
    if p.system().head().stated().recommendation().is_none() {
        return line([calculated(p), not_enough(p), deciding_limit(p), still_open(p), approval(p)]);
    }
    let is_told = p.places("introduction") || p.places("recommendation");
    let own = if is_told { String::new() } else { recommendation(p) };
    paragraphs([own, line([undecided(p), not_enough(p), approval(p)])])
}

pub(in crate::documents::export) fn recommendation(p: &Page<'_>) -> String {
    let Some(text) = p.system().head().stated().recommendation().as_deref() else { return String::new() };
    stated(if text.trim_start().starts_with("**") { "" } else { "**Recommendation.**" }, text)
}

fn calculated(p: &Page<'_>) -> String {
    let accepted = p.design.report.waived.iter().filter(|(finding, _)| finding.grade().is_proven()).count();
    match readiness(p.system().written(), p.entries(), p.limits(), p.design.promises()) {
        Readiness::Sound | Readiness::NoRiskFound if accepted > 0 => {
            format!(
                "**No risk needs a decision; {} {} accepted.**",
                count(accepted as u64),
                agree(accepted, "is", "are")
            )
        }
        Readiness::NotDescribed => {
            let command = code(&format!("dsbench ask {}", p.source));
            format!("**{}** {command} asks for it.", verdict_in_words(Readiness::NotDescribed, false))
        }
        other => format!("**{}**", verdict_in_words(other, !p.entries().is_empty())),
    }
}

/// A recommendation can be older than the results below it.
fn undecided(p: &Page<'_>) -> String {
    let open = p.entries().iter().filter(|entry| entry.needs_decision()).map(|entry| entry.number).collect_vec();
    match open[..] {
        [] => String::new(),
        [only] => format!("Risk {only} has no decision yet."),
        [_, _] | [_, _, _] => format!("Risks {} have no decision yet.", join(&open, "and")),
        _ => format!("{} risks have no decision yet.", capital(&count(open.len() as u64))),
    }
}

fn not_enough(p: &Page<'_>) -> String {
    let is_left =
        |entry: &Entry<'_>| entry.sets_values(p.system()) && !entry.is_accepted() && !is_resolved(p.system(), entry);
    p.entries_named(is_left).map_or_else(String::new, |risks| format!("**The changes are not enough for {risks}.**"))
}

/// Beside a calculated risk, a limit that holds decides nothing.
fn deciding_limit(p: &Page<'_>) -> String {
    let tightest = tightest(p.limits());
    let is_exceeded = tightest.is_some_and(Limit::is_exceeded);
    if !is_exceeded && !p.design.risks().is_empty() {
        return String::new();
    }
    let first = first_to_run_out(p);
    if !first.is_empty() {
        return first;
    }
    let Some(limit) = tightest else { return String::new() };
    let (name, has) = match &limit.row {
        Some(row) => (p.text(&limit.name), p.text(row.measure.show(row.has.unwrap_or_default()))),
        None => (format!("\"{}\"", p.text(&limit.name)), p.text(limit.supply())),
    };
    let need = p.text(phrase!("{} {}", limit.need(), limit.scenario));
    format!(
        "The {} limit is {name}: {}, against {has}.",
        if is_exceeded { "deciding" } else { "tightest" },
        need.trim_end()
    )
}

/// The limit that a growing load reaches first; empty if one is exceeded already, or beside checks, which it does not count.
pub(super) fn first_to_run_out(p: &Page<'_>) -> String {
    let has_room = p.limits().main.iter().all(|limit| limit.row.is_some() && !limit.is_exceeded());
    match first_limit(p.system()) {
        Some(first) if has_room => p.sentence(first),
        _ => String::new(),
    }
}

/// The goals and questions that could still change a verdict without a risk.
fn still_open(p: &Page<'_>) -> String {
    if p.entries().iter().any(|entry| entry.needs_decision() || entry.calculated.is_some()) {
        return String::new();
    }
    let w = p.system();
    let questions = open_questions(w, &p.design.report.open, &[]).len() + w.stated().open_question().len();
    let counts = [(super::goals::count_open(p), "goal"), (questions, "question")];
    let open = counts.iter().filter(|(n, _)| *n > 0).map(|(n, noun)| counted(*n as u64, noun)).collect_vec();
    let all: usize = counts.iter().map(|(n, _)| n).sum();
    if all == 0 {
        String::new()
    } else {
        format!("{} {} still open.", capital(&join(open, "and")), agree(all, "is", "are"))
    }
}

fn approval(p: &Page<'_>) -> String {
    let approval = p.system().head().stated().approval().as_ref();
    let Some((by, on)) = approval.and_then(|approval| approval.by.as_deref().zip(approval.on)) else {
        return String::new();
    };
    let has_error = p.design.risks().iter().any(|risk| risk.lead().grade() == Grade::Error);
    format!("Approved by {} on {on}{}.", markdown(by), if has_error { ", but an error is open now" } else { "" })
}
