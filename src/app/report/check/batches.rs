//! Builds the findings of a large brief in batches, so that a streamed report never holds all of them.
//!
//! One fix can edit every call of a brief, so the memory of all findings grows quadratically with the number of calls.

use std::borrow::Cow;

use super::CheckedBrief;
use crate::evaluation::assessment::Assessment;
use crate::evaluation::rules::{Finding, FindingSummary, Report};
use crate::model::system::System;

/// Bounds the product of findings in a batch and entities in the brief, which bounds the edits in memory.
const EDITS_PER_BATCH: usize = 1_000_000;

pub(super) fn batch_size(facts: &Assessment) -> usize {
    let entities = facts.brief().call.len() + facts.brief().service.len();
    (EDITS_PER_BATCH / entities.max(1)).max(16)
}

/// A report in which only the first open findings have their message and fixes, and the number of those.
pub(super) fn head(facts: &Assessment, system: &System<'_>) -> (Report, usize) {
    let mut report = facts.first_of_each_rule(system, 0);
    let size = batch_size(facts);
    let (mut complete, mut with_edits) = (0, 0);
    // `keep_working` tries the first findings that have edits, and far fewer than half a batch of them.
    while complete < report.open.len() && with_edits < size / 2 {
        for finding in batch(facts, system, &report, complete) {
            with_edits += usize::from(finding.fixes.iter().any(|fix| !fix.edits.is_empty()));
            report.open[complete] = finding;
            complete += 1;
        }
    }
    facts.keep_working(&mut report);
    (report, complete)
}

/// The complete form of one batch of the open findings of `report`, from index `start`.
fn batch(facts: &Assessment, system: &System<'_>, report: &Report, start: usize) -> Vec<Finding> {
    let keys: Vec<&FindingSummary> = facts.keys.open[start..].iter().take(batch_size(facts)).collect();
    let mut built = facts.in_full_of(system, &keys).into_iter().peekable();
    let summaries = report.open[start..].iter().take(keys.len());
    summaries
        .map(|summary| {
            built.next_if(|f| f.rule.id == summary.rule.id && f.at == summary.at).unwrap_or_else(|| summary.clone())
        })
        .collect()
}

impl CheckedBrief<'_> {
    /// Every open finding with its message and fixes, at most one batch of them in memory beyond the head.
    pub(super) fn complete_findings(&self) -> impl Iterator<Item = Cow<'_, Finding>> {
        let (facts, report) = (&self.facts, &self.report);
        let complete = self.deferred.unwrap_or(report.open.len());
        let rest = self.deferred.into_iter().flat_map(move |start| {
            let system = facts.system();
            let starts = (start..report.open.len()).step_by(batch_size(facts));
            starts.flat_map(move |start| batch(facts, &system, report, start))
        });
        report.open[..complete].iter().map(Cow::Borrowed).chain(rest.map(Cow::Owned))
    }
}
