//! The report of `review`: readiness, and the decisions on findings, checklist items and comments.

use serde::Serialize;

use super::check::MissingTarget;
use super::promise::Promise;
use crate::collect::CollectVec;
use crate::documents::review::{self, Review, State};
use crate::evaluation::promises::Promises;
use crate::model::brief::{self, PointSeverity};

/// The facts about the file that only a shell can supply.
pub(crate) struct ReviewedFile<'a> {
    pub name: &'a str,
    /// The format version, if it is an older one.
    pub migrated_from: Option<u64>,
    /// A note if the reviewed document is older than its brief.
    pub changed: Option<&'a str>,
    pub missing_targets: Vec<MissingTarget>,
}

#[derive(Serialize)]
pub(crate) struct ReviewReport<'a> {
    schema: &'static str,
    file: &'a str,
    migrated_from: Option<u64>,
    changed: Option<&'a str>,
    readiness: String,
    obstacles: Vec<String>,
    undecided: Vec<String>,
    required_not_stated: usize,
    findings: Vec<ReviewedFinding<'a>>,
    promises: Vec<Promise<'a>>,
    fixed: Vec<FixedFinding<'a>>,
    checklist: Vec<ChecklistItem<'a>>,
    points: Vec<Comment<'a>>,
    verdicts: Vec<Verdict<'a>>,
    missing_targets: Vec<MissingTarget>,
}

#[derive(Serialize)]
struct ReviewedFinding<'a> {
    key: String,
    rule: &'static str,
    severity: &'static str,
    state: &'static str,
    only_assumed: bool,
    decision: Option<Decision<'a>>,
    text: &'a str,
}

#[derive(Serialize)]
struct FixedFinding<'a> {
    key: &'a str,
    decision: Decision<'a>,
}

#[derive(Serialize)]
struct ChecklistItem<'a> {
    id: &'static str,
    text: &'static str,
    why: &'static str,
    answer: Option<&'static str>,
    decision: Option<Decision<'a>>,
}

#[derive(Serialize)]
struct Comment<'a> {
    id: String,
    from: &'a str,
    severity: Option<&'static str>,
    place: Option<&'a str>,
    path: Option<String>,
    text: Option<&'a str>,
    impact: Option<&'a str>,
    fix: Option<&'a str>,
    accepted: Option<bool>,
}

#[derive(Serialize)]
struct Verdict<'a> {
    verdict: &'static str,
    decision: Decision<'a>,
}

#[derive(Serialize)]
struct Decision<'a> {
    by: &'a str,
    on: Option<String>,
    until: Option<String>,
    note: &'a str,
}

pub(crate) fn report<'a>(file: ReviewedFile<'a>, review: &'a Review<'a>, promises: &'a Promises) -> ReviewReport<'a> {
    let findings = review.entries.iter().map(|entry| ReviewedFinding {
        key: entry.finding.key(),
        rule: entry.finding.rule.id,
        severity: entry.finding.severity.word(),
        state: state_name(entry.state),
        only_assumed: entry.finding.only_assumed(),
        decision: entry.decision.as_ref().map(decision),
        text: &entry.finding.text,
    });
    let checklist = review.items.iter().map(|entry| ChecklistItem {
        id: entry.item.id,
        text: entry.item.text,
        why: entry.item.why,
        answer: entry.answer.map(brief::Decision::word),
        decision: entry.answer.map(|_| decision(&entry.decision)),
    });
    let comments = review.points.iter().map(|comment| Comment {
        id: format!("{}.{}", comment.at.0 + 1, comment.at.1 + 1),
        from: comment.from,
        severity: comment.point.severity.map(PointSeverity::word),
        place: comment.point.place.as_deref(),
        path: comment.point.path.as_ref().map(ToString::to_string),
        text: comment.point.text.as_deref(),
        impact: comment.point.impact.as_deref(),
        fix: comment.point.fix.as_deref(),
        accepted: comment.point.accepted,
    });
    ReviewReport {
        schema: "dsbench/review/1",
        file: file.name,
        migrated_from: file.migrated_from,
        changed: file.changed,
        readiness: review.readiness().word().replace(' ', "_"),
        obstacles: review.obstacles(),
        undecided: review.undecided(),
        required_not_stated: review.missing,
        findings: findings.collect_vec(),
        promises: promises.all().iter().map(Promise::new).collect_vec(),
        fixed: review.fixed.iter().map(|(key, d)| FixedFinding { key, decision: decision(d) }).collect_vec(),
        checklist: checklist.collect_vec(),
        points: comments.collect_vec(),
        verdicts: review
            .verdicts
            .iter()
            .map(|(v, d)| Verdict { verdict: v.word(), decision: decision(d) })
            .collect_vec(),
        missing_targets: file.missing_targets,
    }
}

/// Programs compare these names, so they stay fixed when the labels on screen change.
fn state_name(state: State) -> &'static str {
    match state {
        State::Deferred => "put_off",
        State::Back => "back_again",
        _ => state.word(),
    }
}

fn decision(decision: &review::Decision) -> Decision<'_> {
    Decision {
        by: &decision.by,
        on: decision.on.map(|date| date.to_string()),
        until: decision.until.map(|date| date.to_string()),
        note: &decision.note,
    }
}
