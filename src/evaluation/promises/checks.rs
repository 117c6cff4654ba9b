//! The promise that a check of the author holds in every required scenario.

use super::judge::{Evidence, Judge, Subject, is_about};
use crate::evaluation::numbers::checks::{Standing, worksheet};
use crate::evaluation::rules::{BROKEN_CHECK, PromiseKind};
use crate::model::system::{FieldRef, System};
use crate::text::{Authored, Phrase, phrase};

pub(super) fn checks(judge: &mut Judge<'_>) {
    if judge.system.written().check.is_empty() {
        return;
    }
    for check in &worksheet(judge.system).checks {
        let result = check.worst.as_ref().map_or_else(Phrase::new, |worst| {
            let [need, limit] = &worst.outcome.shown;
            phrase!("{need} of {limit}, {}", worst.outcome.usage_in_words())
        });
        let inputs = check.trace.clone();
        let evidence = match check.standing {
            Standing::Kept => Evidence::Shown(result, inputs),
            Standing::Broken => {
                Evidence::Refuted { text: result, inputs, rule: &BROKEN_CHECK, entities: vec![check.at] }
            }
            Standing::Open(_) => Evidence::pending(inputs),
            Standing::Absent(_) => continue,
        };
        let text = phrase!("\"{}\" stays within its limit", check.text);
        let subject = Subject { kind: PromiseKind::Check, slug: "check", at: check.at, text };
        judge.add(subject, evidence, &|finding| is_about(finding, &check.at));
    }
}

/// The check with the highest use among those that a failure takes over their limit, or further over it.
pub(super) fn missed_in(w: &System<'_>, failure: FieldRef) -> Option<Evidence> {
    if w.written().check.is_empty() {
        return None;
    }
    let scenario = failure.to_string();
    let mut misses = Vec::new();
    for check in worksheet(w).checks.iter().filter(|check| check.standing == Standing::Broken) {
        for outcome in &check.outcomes {
            if outcome.scenario == scenario && outcome.is_required && outcome.is_exceeded() {
                misses.push((check, outcome));
            }
        }
    }
    let (check, outcome) = misses.into_iter().max_by(|a, b| a.1.usage.total_cmp(&b.1.usage))?;
    let text = phrase!("\"{}\" needs {}", Authored(&check.text), check.against_limit(outcome));
    Some(Evidence::Refuted { text, inputs: check.trace.clone(), rule: &BROKEN_CHECK, entities: vec![check.at] })
}
