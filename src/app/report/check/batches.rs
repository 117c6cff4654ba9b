//! Builds the findings of a large brief in batches, so that a streamed report never holds all of them.
//!
//! One fix can edit every call of a brief, so the memory of all findings grows quadratically with the number of calls.

use std::borrow::Cow;
use std::ops::Range;

use super::CheckedBrief;
use crate::collect::{CollectVec, Opaque};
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
        for finding in batch(facts, system, &report, complete..complete + size) {
            with_edits += usize::from(finding.fixes.iter().any(|fix| !fix.edits.is_empty()));
            report.open[complete] = finding;
            complete += 1;
        }
    }
    facts.keep_working(&mut report);
    (report, complete)
}

/// The complete form of some of the open findings of `report`.
fn batch(facts: &Assessment, system: &System<'_>, report: &Report, Range { start, end }: Range<usize>) -> Vec<Finding> {
    let keys: Vec<&FindingSummary> = facts.keys.open[start..].iter().take(end - start).collect_vec();
    let mut built = facts.in_full_of(system, &keys).into_iter().peekable();
    let summaries = report.open[start..].iter().take(keys.len());
    summaries
        .map(|summary| {
            built.next_if(|f| f.rule.id == summary.rule.id && f.at == summary.at).unwrap_or_else(|| summary.clone())
        })
        .collect_vec()
}

impl CheckedBrief<'_> {
    /// Every open finding with its message and fixes, at most one batch of them in memory beyond the head.
    pub(super) fn complete_findings(&self) -> impl Iterator<Item = Cow<'_, Finding>> {
        let (facts, report) = (&self.facts, &self.report);
        let complete = self.deferred.unwrap_or(report.open.len());
        let rest = self.deferred.into_iter().flat_map(move |start| {
            let system = facts.system();
            let (mut next, mut size) = (start, batch_size(facts));
            // Each batch runs its rules on the whole brief, so batches grow while the fixes of a rule are short.
            let batches = std::iter::from_fn(move || {
                let rule = report.open.get(next)?.rule;
                let alike = report.open[next..].iter().take(size).take_while(|finding| finding.rule == rule).count();
                let built = batch(facts, &system, report, next..next + alike.max(batch_size(facts)));
                let edits: usize = built.iter().flat_map(|finding| &finding.fixes).map(|fix| fix.edits.len()).sum();
                size = if alike == size && 8 * edits < EDITS_PER_BATCH {
                    4 * size
                } else if alike == size {
                    size
                } else {
                    batch_size(facts)
                };
                next += built.len();
                Some(built)
            });
            batches.flatten()
        });
        Opaque(report.open[..complete].iter().map(Cow::Borrowed).chain(rest.map(Cow::Owned)))
    }
}
