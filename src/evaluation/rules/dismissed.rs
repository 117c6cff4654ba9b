//! The findings that the author has dismissed, and the rows of the table of capacity that they report.
//!
//! A finding and its row are printed from one calculation, so dismissing either removes both.

use super::grouped::Listed;
use super::keys::{FindingSummary, key_text, unsettled, with_text};
use super::{BROKEN_CHECK, BROKEN_WITH_CHANGES, Finding, PromiseKind, Rule, Topic};
use crate::collect::CollectVec;
use crate::evaluation::numbers::checks::worksheet;
use crate::evaluation::numbers::sizing::{Resource, Row, sizing};
use crate::evaluation::numbers::{Figure, derive_known};
use crate::model::brief::names_finding;
use crate::model::system::dismissals::Fingerprint;
use crate::model::system::{FieldRef, System};

impl Rule {
    /// A check is the statement of its author, and a gap of the review says nothing about the design.
    pub(crate) fn can_be_dismissed(&self) -> bool {
        !self.reports_missing() && self != &BROKEN_CHECK && self != &BROKEN_WITH_CHANGES
    }
}

/// The dismissed findings of a brief, with their text.
pub(crate) fn dismissed<'a>(w: &'a System<'_>) -> &'a [Finding] {
    if !w.has_dismissals() {
        return &[];
    }
    w.memo.dismissed.get_or_init::<Vec<Finding>>(|| {
        let figures = derive_known(w);
        among(w, &figures, &unsettled(w, &figures))
    })
}

/// The dismissed ones among the findings of all rules, before any is merged or waived.
pub(super) fn among(w: &System<'_>, figures: &[Figure], found: &[FindingSummary]) -> Vec<Finding> {
    let mut all = Vec::new();
    for dismissal in w.written().dismissal.iter() {
        let findings = named(w, figures, found, dismissal.id());
        if !findings.is_empty() && w.upholds(dismissal, || inputs_of_findings(w, &findings)) {
            all.extend(findings);
        }
    }
    for row in rows(w).filter(|row| row.is_problem() && is_dismissed_by_id(w, row)) {
        let is_near = |key: &&FindingSummary| key.rule.can_be_dismissed() && is_about(&key.at, row);
        let near = with_text(w, figures, found, &found.iter().filter(is_near).collect_vec());
        all.extend(near.into_iter().filter(|finding| reports(finding, row)));
    }
    all
}

fn named(w: &System<'_>, figures: &[Figure], found: &[FindingSummary], id: &str) -> Vec<Finding> {
    let mut keys = Vec::new();
    for key in found {
        let is_of_rule = id.get(..key.rule.id.len()).is_some_and(|start| start.eq_ignore_ascii_case(key.rule.id));
        if is_of_rule && key.rule.can_be_dismissed() && names_finding(id, &key_text(key.rule, &key.at)) {
            keys.push(key);
        }
    }
    with_text(w, figures, found, &keys)
}

/// For each id, the findings that a dismissal of it would remove.
pub(crate) fn findings_named(w: &System<'_>, figures: &[Figure], ids: &[&str]) -> Vec<Vec<Finding>> {
    let found = unsettled(w, figures);
    ids.iter().map(|id| named(w, figures, &found, id)).collect_vec()
}

pub(crate) fn inputs_of_findings(w: &System<'_>, findings: &[Finding]) -> String {
    let mut inputs = Fingerprint::default();
    for finding in findings {
        inputs.add(finding.grade().word());
        inputs.add_result(&finding.trace, &finding.message());
        // The steps of flows are not among the inputs of their counterexample.
        if finding.rule.topic == Topic::Flows
            && let Some(flows) = w.written().get("flow")
        {
            inputs.add(&flows.to_string());
        }
    }
    inputs.hash()
}

/// The rows of the table of capacity, and the same in the scenarios that make them worse.
pub(crate) fn rows<'a>(w: &'a System<'_>) -> impl Iterator<Item = &'a Row> {
    let in_scenarios = worksheet(w).built_in.iter().filter(|limit| limit.scenario.is_some());
    sizing(w).rows.iter().chain(in_scenarios.map(|limit| &limit.row))
}

/// Several rows can have one id, such as the pools of two calls to one part.
pub(crate) fn inputs_of_rows(w: &System<'_>, id: &str) -> String {
    let mut inputs = Fingerprint::default();
    for row in rows(w).filter(|row| row.id().eq_ignore_ascii_case(id)) {
        inputs.add_result(&row.trace, &row.sentence());
    }
    inputs.hash()
}

pub(crate) fn is_dismissed_by_id(w: &System<'_>, row: &Row) -> bool {
    if !w.has_dismissals() {
        return false;
    }
    let id = row.id();
    w.dismisses(&id, || inputs_of_rows(w, &id))
}

/// Whether a row is dismissed, by itself or with its finding.
pub(crate) fn is_row_dismissed(w: &System<'_>, row: &Row) -> bool {
    is_dismissed_by_id(w, row) || dismissed(w).iter().any(|finding| reports(finding, row))
}

/// Whether the utilisation of a part follows from a row that is dismissed.
pub(crate) fn is_throughput_dismissed(w: &System<'_>, part: &FieldRef) -> bool {
    let is_of_part = |row: &&Row| row.at == *part && matches!(row.resource, Resource::Requests | Resource::RateLimit);
    w.has_dismissals() && sizing(w).rows.iter().filter(is_of_part).any(|row| is_row_dismissed(w, row))
}

fn is_about(entities: &[FieldRef], row: &Row) -> bool {
    let is_same = |a: &FieldRef, b: &FieldRef| (a.kind, a.id) == (b.kind, b.id);
    entities.iter().any(|at| is_same(at, &row.at) || is_same(at, &row.field))
}

/// Whether a finding reports the shortage of a row.
pub(crate) fn reports(finding: &Finding, row: &Row) -> bool {
    // A repeated effect is a harm of its own, even where a shortage makes it likelier.
    let is_of_repeat = finding.rule.breaks.contains(&PromiseKind::Once);
    if !is_about(&finding.at, row) || !finding.grade().is_problem() || is_of_repeat {
        return false;
    }
    let has_supply = finding.paths.contains(&row.field) || finding.trace.inputs.iter().any(|own| own.at == row.field);
    match finding.rule.topic {
        // These rules also report a limit that is nearly reached.
        Topic::OverCapacity | Topic::Protection => has_supply || row.is_problem() && row.resource == Resource::Requests,
        Topic::Partitioning => row.is_problem() && (has_supply || row.resource == Resource::Partition),
        _ => row.is_problem() && has_supply,
    }
}
