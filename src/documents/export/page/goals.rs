//! Section 1: the table of goals, the goals in the author's words, and the CAP stance.

use super::{Page, in_brackets, line, numbered, paragraphs, table};
use crate::collect::{CollectVec, OptionalList};
use crate::documents::decision::prose::sentence;
use crate::documents::decision::typeset::authored;
use crate::documents::export::escape::code;
use crate::evaluation::assessment::ranking::Entry;
use crate::evaluation::assessment::risks::Risk;
use crate::evaluation::assessment::tables::goals::{Goal, goals};
use crate::evaluation::assessment::tables::own_goals::{Outlook, OwnGoal, Verdict, is_resolved, outlook, own_goals};
use crate::evaluation::assessment::tables::partitions::stances;
use crate::evaluation::promises::{Promise, State};
use crate::evaluation::rules::PromiseKind as Kind;
use crate::evaluation::rules::{Finding, FindingSummary};
use crate::model::brief::{GoalPriority, Stance};
use crate::order::Order;
use crate::text::{Phrase, capital, join};

const ROWS: usize = 20;
const STANCES: usize = 5;
const WORKLOADS: usize = 4;

const PLANNED: &str = "A fix is planned";
const HEAD: [&str; 4] = ["Goal", "Target", "Result", "With the changes"];

fn all<'a>(p: &Page<'a>) -> Vec<Goal<'a>> {
    let mut all = goals(p.system(), p.design.figures, p.design.promises());
    // The table of limits has the checks, with their arithmetic.
    if p.places("design") || p.places("limits") {
        all.retain(|goal| goal.kind() != Kind::Check);
    }
    all
}

fn own<'p>(p: &'p Page<'_>) -> Vec<OwnGoal<'p>> {
    own_goals(p.system(), p.entries(), p.design.promises())
}

/// Whether a calculated goal has a row beside those in the words of the author.
fn has_row(p: &Page<'_>, goal: &Goal<'_>, own: &[OwnGoal<'_>]) -> bool {
    let is_replaced = own.iter().flat_map(|own| &own.promises).any(|promise| promise.id == goal.promise.id);
    let is_of_check = goal.kind() == Kind::Check && own.iter().all(|own| own.checks.is_empty());
    p.is_unabridged || (goal.is_stated() || is_of_check) && !is_replaced
}

/// The table of all goals that the author has stated.
pub(in crate::documents::export) fn stated(p: &Page<'_>) -> String {
    let own = own(p);
    with_own(p, if p.places("goals") { &[] } else { &own }, |goal| has_row(p, goal, &own))
}

/// The goals of that table that wait for a value.
pub(super) fn count_open(p: &Page<'_>) -> usize {
    let own = own(p);
    let calculated = all(p).iter().filter(|goal| goal.state() == State::Open && has_row(p, goal, &own)).count();
    calculated + own.iter().filter(|goal| goal.verdict() == Verdict::Is(State::Open)).count()
}

/// Whether a goal of that table waits for a limit that is not stated.
pub(super) fn needs_limits(p: &Page<'_>) -> bool {
    let own = own(p);
    all(p).iter().any(|goal| goal.needs_capacity && has_row(p, goal, &own))
}

/// The table of the calculated goals that are `wanted`.
pub(in crate::documents::export) fn of(p: &Page<'_>, wanted: impl Fn(&Goal<'_>) -> bool) -> String {
    with_own(p, &[], wanted)
}

/// A long table keeps those of the author, and the broken ones.
fn with_own(p: &Page<'_>, own: &[OwnGoal<'_>], wanted: impl Fn(&Goal<'_>) -> bool) -> String {
    let all = all(p);
    let mut shown = all.iter().filter(|goal| wanted(goal)).enumerate().collect_vec();
    let omitted = if p.is_unabridged { 0 } else { shown.len().saturating_sub(ROWS) };
    shown.order_by_key(|(_, goal)| goal.state() != State::Broken);
    shown.truncate(shown.len() - omitted);
    shown.order_by_key(|(place, _)| *place);
    let mut rows = own.iter().map(|goal| own_row(p, goal, &all)).collect_vec();
    for (_, goal) in shown {
        rows.push([goal.heading.words().to_owned(), p.cell(&goal.target), result(p, goal), changed(p, goal.promise)]);
    }
    paragraphs([table(HEAD, rows), p.more(omitted, "goal", "promises")])
}

fn own_row(p: &Page<'_>, goal: &OwnGoal<'_>, calculated: &[Goal<'_>]) -> [String; 4] {
    let w = p.system();
    let stated = goal.stated;
    let text = stated.text.as_deref().map_or_else(|| code(&goal.id), |text| authored(text.trim_end_matches('.')));
    let priority = stated.priority.filter(|own| *own != GoalPriority::Must).map(|own| own.word().to_owned());
    let aim = [stated.measure.as_deref(), stated.target.as_deref()];
    let aim = aim.into_iter().flatten().map(authored).collect_vec().join(": ");
    let risks = goal.threats(p.entries());
    let verdict = goal.verdict();
    if goal.checks.is_empty()
        && goal.risk.is_none()
        && let Some(promise) = goal.promises.first()
        && let Some(same) = calculated.iter().find(|own| own.promise.id == promise.id)
        && verdict == Verdict::Is(same.state())
    {
        return [text + &in_brackets(priority), aim, result(p, same), changed(p, same.promise)];
    }
    let is_threatened = matches!(verdict, Verdict::AtRisk | Verdict::Is(State::Broken));
    let accepted = if risks.iter().all(|entry| entry.is_accepted()) { ", accepted" } else { "" };
    let named = if is_threatened { numbered(risks.iter().map(|entry| entry.number)) } else { None };
    // A figure that holds would not explain why the goal is threatened.
    let is_unchecked = verdict == Verdict::Is(State::NotChecked);
    let figure = if is_threatened && !goal.has_miss() || is_unchecked { Phrase::new() } else { goal.figure(w) };
    let result = in_words(p, verdict, &figure) + &in_brackets(named.map(|risks| risks + accepted));
    let is_resolved = !risks.is_empty() && risks.iter().all(|entry| is_resolved(w, entry));
    let after = match goal.with_changes(w) {
        Some((State::Kept, _)) if is_unchecked => String::new(),
        Some((State::Kept, figure)) if is_threatened && !is_resolved && !risks.is_empty() => {
            in_words(p, Verdict::AtRisk, &figure)
        }
        Some((state, figure)) => in_words(p, Verdict::Is(state), &figure),
        None if is_threatened => addressed(p, &risks, verdict),
        None => String::new(),
    };
    [text + &in_brackets(priority), aim, result, after]
}

fn in_words(p: &Page<'_>, verdict: Verdict, figure: &Phrase) -> String {
    let state = match verdict {
        Verdict::AtRisk => "**At risk**".to_owned(),
        Verdict::Is(State::Broken) => "**Broken**".to_owned(),
        Verdict::Is(state) => capital(state.words()),
    };
    if figure.is_empty() { state } else { format!("{state}: {}", p.text(figure)) }
}

/// The effect of the changes on a goal, where no calculation shows it.
fn addressed(p: &Page<'_>, risks: &[&Entry<'_>], verdict: Verdict) -> String {
    let words = match outlook(p.system(), risks) {
        Outlook::Unchanged => "",
        Outlook::Planned => PLANNED,
        Outlook::Remains if verdict == Verdict::AtRisk => "**Still at risk**",
        Outlook::Remains => "**Still broken**",
    };
    words.to_owned()
}

/// The cell "With the changes" of a calculated goal.
fn changed(p: &Page<'_>, promise: &Promise) -> String {
    let after = p.sheet().variants.iter().flat_map(|variant| &variant.promises).find(|(id, _)| *id == promise.id);
    match after {
        _ if promise.withdrawn.is_some() => String::new(),
        Some((_, State::Open | State::NotChecked)) if promise.state == State::Broken => PLANNED.to_owned(),
        Some((_, state)) if *state != promise.state => in_words(p, Verdict::Is(*state), &Phrase::new()),
        _ if promise.state == State::Broken => {
            let risks = p.entries().iter().filter(|entry| entry.breaks(promise)).collect_vec();
            if risks.iter().any(|entry| entry.is_addressed()) {
                addressed(p, &risks, Verdict::Is(State::Broken))
            } else {
                String::new()
            }
        }
        _ => String::new(),
    }
}

fn result(p: &Page<'_>, goal: &Goal<'_>) -> String {
    let with_reason = |state: &str| {
        if goal.reason.is_empty() { state.to_owned() } else { format!("{state}: {}", p.text(&goal.reason)) }
    };
    let limits = if p.limits().unconfirmed.is_empty() || !goal.is_stated() && !p.system().written().check.is_empty() {
        format!("limits in {}", p.link("capacity"))
    } else if p.places("design") && !p.places("limits") && !p.places("overload") {
        "[limits](#limits)".to_owned()
    } else {
        "limits".to_owned()
    };
    let needs = if goal.needs_capacity { format!("Some {limits} have to be confirmed") } else { String::new() };
    let sentences = |state: &str| {
        [state.to_owned(), p.cell(&goal.reason), needs.clone()]
            .into_iter()
            .filter(|text| !text.is_empty())
            .collect_vec()
            .join(". ")
    };
    match goal.state() {
        State::Broken => {
            let keys = goal.promise.findings.iter();
            let is_behind =
                |risk: &Risk| risk.findings.iter().any(|f| keys.clone().any(|key| key.id() == (f.rule.id, &f.at[..])));
            let first = keys.clone().next().map(FindingSummary::id);
            let has_reason = |risk: &Risk| risk.findings.iter().any(|f| first == Some((f.rule.id, &f.at[..])));
            let risks = match p.risks_named_after(has_reason, is_behind) {
                None if goal.promise.is_waived => Some("accepted".to_owned()),
                named => named,
            };
            // The case that breaks a tolerated failure is news. Other arithmetic is not, if a risk prints it.
            let is_printed = |risk: &Risk| keys.clone().any(|key| risk.prints_numbers_of(key));
            let is_told = goal.promise.at.kind != "failure" && p.design.risks().iter().any(is_printed);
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
            state + &in_brackets(risks)
        }
        State::Kept => with_reason("Kept"),
        State::Open if goal.kind() == Kind::Objective => sentences(&objective_state(p, goal, "Not measured")),
        State::NotChecked if goal.kind() == Kind::Objective => sentences(&objective_state(p, goal, "Not checked")),
        State::Open if goal.kind() == Kind::Invariant && goal.promise.at.kind == "dataset" => {
            sentences("Not checked, so open")
        }
        State::Open if goal.needs_capacity => sentences("Open"),
        State::Open => with_reason("Open"),
        State::NotChecked => with_reason("Not checked"),
    }
}

/// An objective without a result names the risks in which its threshold is exceeded.
fn objective_state(p: &Page<'_>, goal: &Goal<'_>, state: &str) -> String {
    let exceeds = |finding: &Finding| finding.paths.contains(&goal.promise.at.field("threshold"));
    let risks = p.risks_named(|risk| risk.findings.iter().any(exceeds));
    risks.map_or_else(|| state.to_owned(), |risks| format!("{state}, and **at risk** ({risks})"))
}

/// The load and the limits of scope. As a block of its own, also the goals of the author and the objectives.
pub(in crate::documents::export) fn scope(p: &Page<'_>) -> String {
    let w = p.system();
    let non_goals = w.head().stated().non_goals().elements().map(|text| sentence(text));
    let excluded = w.failures().filter(|failure| *failure.stated().stance() == Some(Stance::OutOfScope));
    let excluded: Vec<String> = excluded
        .filter_map(|failure| Some(failure.stated().mode().as_ref()?.event(&|noun| format!("a {noun}"))))
        .collect_vec();
    let excluded = (!excluded.is_empty()).then(|| format!("Tolerating {}.", join(excluded, "or")));
    let labelled = |label: &str, text: String| if text.is_empty() { text } else { format!("**{label}.** {text}") };
    let non_goals = labelled("Non-goals", line(non_goals.chain(excluded)));
    if p.places("goals") {
        return paragraphs([
            non_goals,
            with_own(p, &own(p), |goal| matches!(goal.kind(), Kind::Objective | Kind::Load)),
        ]);
    }
    let loads = all(p).into_iter().filter(|goal| goal.kind() == Kind::Load && !p.is_unabridged).collect_vec();
    let more = p.more(loads.len().saturating_sub(WORKLOADS), "workload", "promises");
    let loads = loads.iter().take(WORKLOADS).map(|goal| p.sentence(&goal.target)).chain([more]);
    paragraphs([labelled("Peak load", line(loads)), non_goals])
}

pub(in crate::documents::export) fn cap_stance(p: &Page<'_>) -> String {
    let all = stances(p.system());
    let more = p.more(all.len().saturating_sub(STANCES), "store", "partition-handling");
    line(all.iter().take(STANCES).map(|(_, text)| p.sentence(text)).chain([more]))
}
