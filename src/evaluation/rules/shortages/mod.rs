//! The rows of the table of capacity that fall short or are a risk (SIZ).

mod connections;
mod hot_partition;
mod long_backlog;
mod replication_log;
mod slow_recovery;
mod too_small;

use super::Rule;
use crate::evaluation::numbers::sizing::{Resource, Row, Weight};
use crate::evaluation::rules::prelude::*;
pub(crate) use long_backlog::RULE as LONG_BACKLOG;
pub(crate) use slow_recovery::RULE as SLOW_RECOVERY;
pub(crate) use too_small::RULE as TOO_SMALL;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] = &[
    &too_small::RULE,
    &connections::RULE,
    &hot_partition::RULE,
    &long_backlog::RULE,
    &slow_recovery::RULE,
    &replication_log::RULE,
];

/// Reports a row with its comparison and its arithmetic; `fixes` adds what to do.
pub(super) fn report(rule: &'static Rule, row: &Row, out: &mut Out<'_>, fixes: impl FnOnce(Finding) -> Finding) {
    let severity = match row.weight {
        Weight::Advice => Severity::Info,
        Weight::Warning => Severity::Warn,
        Weight::Error => Severity::Error,
    };
    // A dataset can be too slow to recover from several failures.
    let at: Vec<&FieldRef> =
        std::iter::once(&row.at).chain(row.failure.iter().filter(|_| row.resource == Resource::Recovery)).collect_vec();
    out.report_at(severity.min(rule.severity), rule, &at, row.trace.clone(), |finding| {
        let finding = finding.says(phrase!("{}: {}", row.statement(), row.arithmetic())).because(row.field);
        let finding = row.failure.iter().fold(finding, |finding, failure| finding.because(failure.field("stance")));
        fixes(finding.condition("the values that are not stated do not lower that need"))
    });
}

/// Whether an earlier finding is about the part of a row or about its limit, and is at least as certain.
fn is_reported(known: &foldhash::HashMap<FieldRef, Grade>, row: &Row) -> bool {
    let covers = |grade: &Grade| grade.is_proven() || !row.trace.is_proven() || row.weight == Weight::Advice;
    [row.at, row.field.field("")].iter().any(|at| known.get(at).is_some_and(covers))
}
