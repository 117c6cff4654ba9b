//! The answers and decisions that a review still needs, as the last message of the guide.

use super::prose;
use crate::collect::{CollectVec, OptionalList};
use crate::evaluation::assessment::Assessment;
use crate::evaluation::promises::{Promise, Promises, State};
use crate::evaluation::rules::{FindingSummaries, FindingSummary, Grade, Listed, PromiseKind, Severity, UNSTATED};
use crate::model::brief::field_names::fields_in_words;
use crate::model::brief::{DataClass, InvariantGuard, Sli};
use crate::model::system::System;
use crate::text::agree;

/// The missing answers: ": the owner; a change has no rollback". Empty if there are too many to name.
fn named_gaps(findings: &FindingSummaries) -> String {
    const NAMED: usize = 4;
    let gaps = findings.open.iter().filter(|gap| gap.grade() == Grade::Missing && gap.severity == Severity::Error);
    let (fields, others): (Vec<&FindingSummary>, Vec<_>) = gaps.partition(|gap| gap.rule.id == UNSTATED);
    let paths: Vec<String> = fields.iter().filter_map(|gap| gap.at.first()).map(ToString::to_string).collect_vec();
    let title = |gap: &&FindingSummary| match others.iter().filter(|other| other.rule == gap.rule).count() {
        1 => gap.rule.title.to_owned(),
        n => format!("{} ({n} times)", gap.rule.title),
    };
    let titles: indexmap::IndexSet<String> = others.iter().take(NAMED + 1).map(title).collect();
    if paths.len() + others.len() > NAMED {
        return String::new();
    }
    let fields = (!paths.is_empty()).then(|| fields_in_words(&paths).into_string());
    format!(": {}", fields.into_iter().chain(titles).collect_vec().join("; "))
}

/// The conditions of a review that no finding reports, each as the task that meets it.
fn preconditions(system: &System<'_>, promises: &Promises) -> Vec<String> {
    let mut tasks = Vec::new();
    for d in system.datasets().filter(|d| *d.stated().class() == Some(DataClass::Money)) {
        let all = d.stated().invariants().elements();
        let all = all.filter(|i| i.kind != Some(crate::model::brief::InvariantKind::None));
        let unenforced = all.filter(|i| i.guard.is_none_or(|guard| guard == InvariantGuard::None));
        for text in unenforced.filter_map(|i| i.text.as_deref()) {
            tasks.push(format!("enforce the invariant {}", prose::quoted(text)));
        }
    }
    let is_accepted = |promise: &Promise| promise.is_waived || promise.findings.is_empty();
    match promises.all().iter().filter(|promise| promise.state == State::Broken && !is_accepted(promise)).count() {
        0 => {}
        n => tasks.push(format!("keep or withdraw the broken {}", agree(n, "promise", "promises"))),
    }
    let stated =
        system.slos().filter_map(|slo| Some((promises.of(PromiseKind::Objective, &slo.at)?.state, slo))).collect_vec();
    if stated.is_empty() {
        tasks.push("state an objective".to_owned());
    }
    for (state, slo) in stated {
        // Freshness, durability and correctness are measured in operation, not calculated.
        let sli = slo.sli().value.filter(|sli| matches!(sli, Sli::Availability | Sli::Latency));
        if let Some(sli) = sli.filter(|_| matches!(state, State::Open | State::NotChecked)) {
            tasks.push(format!("state the numbers that the {} objective depends on", sli.word()));
        }
    }
    if system.stated().change().is_empty() {
        tasks.push("write the change list".to_owned());
    }
    tasks.dedup();
    tasks
}

pub(crate) fn left_for_review(assessment: &Assessment) -> String {
    let counts = assessment.counts();
    if counts.required > 0 {
        let named = named_gaps(&assessment.keys);
        return format!(
            "A review still needs {} that you left open{named}.",
            crate::text::count(counts.required, "answer")
        );
    }
    let tasks = match counts.errors {
        0 => preconditions(&assessment.system(), assessment.promises()),
        errors => vec![format!("fix {}", crate::text::count(errors, "error"))],
    };
    if tasks.is_empty() {
        "A review needs no more answers.".to_owned()
    } else {
        format!("Before the review, {}.", prose::list(&tasks))
    }
}
