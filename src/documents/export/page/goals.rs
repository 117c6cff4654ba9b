//! Section 1: the table of goals, the goals in the author's words, and the CAP stance.

use super::{Page, line, paragraphs, table};
use crate::collect::{CollectVec, OptionalList};
use crate::documents::decision::prose::sentence;
use crate::documents::export::escape::markdown;
use crate::evaluation::assessment::risks::Risk;
use crate::evaluation::assessment::tables::capacity::main_rows;
use crate::evaluation::assessment::tables::goals::{Goal, goals};
use crate::evaluation::assessment::tables::partitions::stances;
use crate::evaluation::promises::State;
use crate::evaluation::rules::PromiseKind as Kind;
use crate::evaluation::rules::{Finding, FindingSummary};
use crate::model::brief::{GoalPriority, Stance};
use crate::order::Order;
use crate::text::join;

const ROWS: usize = 20;
const STANCES: usize = 5;

fn all<'a>(p: &Page<'a>) -> Vec<Goal<'a>> {
    let mut all = goals(p.system(), p.design.figures, p.design.promises());
    // The table of limits has the checks, with their arithmetic.
    if p.places("design") || p.places("limits") {
        all.retain(|goal| goal.kind() != Kind::Check);
    }
    all
}

/// The table of the goals that are `wanted`. A long one keeps the broken goals.
pub(in crate::documents::export) fn of(p: &Page<'_>, wanted: impl Fn(&Goal<'_>) -> bool) -> String {
    let mut shown: Vec<(usize, Goal<'_>)> = all(p).into_iter().filter(wanted).enumerate().collect_vec();
    let omitted = shown.len().saturating_sub(ROWS);
    shown.order_by_key(|(_, goal)| goal.state() != State::Broken);
    shown.truncate(ROWS);
    shown.order_by_key(|(place, _)| *place);
    let rows = shown.iter().map(|(_, goal)| [goal.heading.words().to_owned(), p.cell(&goal.target), result(p, goal)]);
    paragraphs([table(["Goal", "Target", "Result"], rows), p.more(omitted, "goal", "promises")])
}

fn result(p: &Page<'_>, goal: &Goal<'_>) -> String {
    let with_reason = |state: &str| {
        if goal.reason.is_empty() { state.to_owned() } else { format!("{state}: {}", p.text(&goal.reason)) }
    };
    let capacities = if main_rows(p.system()).is_empty() {
        format!("the capacities in {}", p.link("capacity"))
    } else if p.places("design") && !p.places("overload") {
        "[these capacities](#capacity)".to_owned()
    } else {
        "the calculated capacities".to_owned()
    };
    let needs = if goal.needs_capacity { format!("Needs {capacities}") } else { String::new() };
    let sentences = |state: &str| {
        [state.to_owned(), p.cell(&goal.reason), needs.clone()]
            .into_iter()
            .filter(|text| !text.is_empty())
            .collect_vec()
            .join(". ")
    };
    match goal.state() {
        State::Broken => {
            let keys = goal.promises.iter().flat_map(|promise| &promise.findings);
            let is_behind =
                |risk: &Risk| risk.findings.iter().any(|f| keys.clone().any(|key| key.id() == (f.rule.id, &f.at[..])));
            let first = keys.clone().next().map(FindingSummary::id);
            let has_reason = |risk: &Risk| risk.findings.iter().any(|f| first == Some((f.rule.id, &f.at[..])));
            let risks = p
                .risks_named_after(has_reason, is_behind)
                .or_else(|| goal.promises[0].is_waived.then(|| "accepted".to_owned()));
            // The case that breaks a tolerated failure is news. Other arithmetic is not, if a risk prints it.
            let is_printed = |risk: &Risk| keys.clone().any(|key| risk.prints_numbers_of(key));
            let is_told = goal.promises[0].at.kind != "failure" && p.design.risks().iter().any(is_printed);
            let findings = p.design.risks().iter().flat_map(|risk| &risk.findings);
            let mut causes = findings.filter(|f| keys.clone().any(|key| key.id() == (f.rule.id, &f.at[..]))).peekable();
            let is_passing = goal.kind() != Kind::Move && causes.peek().is_some() && causes.all(Finding::is_passing);
            let state = if !is_told && !goal.reason.is_empty() {
                with_reason("**Broken**")
            } else if is_passing {
                "**Broken** during the rollout".to_owned()
            } else {
                "**Broken**".to_owned()
            };
            state + &risks.map_or_else(String::new, |risks| format!(" ({risks})"))
        }
        State::Kept => with_reason("Kept"),
        State::Open if goal.kind() == Kind::Objective => sentences(&objective_state(p, goal, "Not measured")),
        State::NotChecked if goal.kind() == Kind::Objective => sentences(&objective_state(p, goal, "Not checked")),
        State::Open if goal.kind() == Kind::Invariant && goal.promises[0].at.kind == "dataset" => {
            sentences("Not checked, so open")
        }
        State::Open if goal.needs_capacity => sentences(""),
        State::Open => with_reason("Open"),
        State::NotChecked => with_reason("Not checked"),
    }
}

/// An objective without a result names the risks in which its threshold is exceeded.
fn objective_state(p: &Page<'_>, goal: &Goal<'_>, state: &str) -> String {
    let exceeds =
        |finding: &Finding| goal.promises.iter().any(|own| finding.paths.contains(&own.at.field("threshold")));
    let risks = p.risks_named(|risk| risk.findings.iter().any(exceeds));
    risks.map_or_else(|| state.to_owned(), |risks| format!("{state}, and **at risk** ({risks})"))
}

/// The goals and the limits of scope that the author has written. As a block of its own, also the objectives.
pub(in crate::documents::export) fn stated(p: &Page<'_>) -> String {
    let w = p.system();
    let mut goals = w.stated().goal().values().collect_vec();
    goals.order_by_key(|goal| goal.priority.map_or(0, |priority| priority as u8));
    let items = goals.iter().filter_map(|goal| {
        let aim: Vec<String> =
            [&goal.measure, &goal.target].into_iter().flatten().map(|text| markdown(text)).collect_vec();
        let priority =
            goal.priority.filter(|priority| *priority != GoalPriority::Must).map(|priority| priority.word().to_owned());
        let details = priority.into_iter().chain((!aim.is_empty()).then(|| aim.join(": "))).collect_vec().join("; ");
        let text = goal.text.as_deref()?;
        Some(if details.is_empty() {
            sentence(text)
        } else {
            format!("{} ({details}).", markdown(text.trim_end_matches('.')))
        })
    });
    let non_goals = w.head().stated().non_goals().elements().map(|text| sentence(text));
    let excluded = w.failures().filter(|failure| *failure.stated().stance() == Some(Stance::OutOfScope));
    let excluded: Vec<String> = excluded
        .filter_map(|failure| Some(failure.stated().mode().as_ref()?.event(&|noun| format!("a {noun}"))))
        .collect_vec();
    let excluded = (!excluded.is_empty()).then(|| format!("Tolerating {}.", join(excluded, "or")));
    let labelled = |label: &str, text: String| if text.is_empty() { text } else { format!("**{label}.** {text}") };
    let objectives = if p.places("goals") {
        of(p, |goal| matches!(goal.kind(), Kind::Objective | Kind::Load))
    } else {
        String::new()
    };
    paragraphs([labelled("Goals", line(items)), labelled("Non-goals", line(non_goals.chain(excluded))), objectives])
}

pub(in crate::documents::export) fn cap_stance(p: &Page<'_>) -> String {
    let all = stances(p.system());
    let more = p.more(all.len().saturating_sub(STANCES), "store", "partition-handling");
    line(all.iter().take(STANCES).map(|(_, text)| p.sentence(text)).chain([more]))
}
