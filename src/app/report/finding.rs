//! A finding with its position in the file, its inputs and its fixes.

use std::cell::Cell;

use serde::Serialize;

use super::counterexample::{Counterexample, place};
use super::input::InputList;
use super::list::{strings, truncated};
use crate::collect::CollectVec;
use crate::evaluation::rules::{self, Group, Listed};
use crate::model::brief::Edit;
use crate::model::brief::read::Lines;

#[derive(Serialize)]
pub(crate) struct Finding<'a> {
    file: &'a str,
    line: Option<usize>,
    column: Option<usize>,
    key: String,
    rule: &'static str,
    name: &'static str,
    severity: &'static str,
    group: &'static str,
    grade: &'static str,
    scope: &'static str,
    concern: &'static str,
    proven: bool,
    condition: Option<String>,
    waits_for: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    waits_for_omitted: Option<usize>,
    title: &'static str,
    entities: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    phase: Option<&'static str>,
    text: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    counterexample: Option<Counterexample<'a>>,
    paths: Vec<String>,
    rests_on: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    rests_on_omitted: Option<usize>,
    only_assumed: bool,
    #[serde(flatten)]
    inputs: InputList,
    fixes: Vec<Fix<'a>>,
    waivable: &'static str,
}

#[derive(Serialize)]
struct Fix<'a> {
    text: &'a str,
    weight: u8,
    touches: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    effort: Option<&'static str>,
    edits: &'a [Edit],
    #[serde(skip_serializing_if = "Option::is_none")]
    edits_omitted: Option<usize>,
}

/// A fix with more edits is long.
const SHORT_FIX: usize = 20;

/// The edits of long fixes that a report may still list. Each of many findings can have a fix that edits most calls, so
/// complete lists would grow with the square of the brief.
#[derive(Debug)]
pub(crate) struct EditBudget(Cell<usize>);

impl Default for EditBudget {
    fn default() -> Self {
        Self(Cell::new(10_000))
    }
}

impl EditBudget {
    /// Whether a fix is listed. It has all its edits or none, because half a fix would do harm.
    fn admits(&self, edits: usize) -> bool {
        edits <= SHORT_FIX || self.0.get().checked_sub(edits).map(|left| self.0.set(left)).is_some()
    }
}

impl<'a> Finding<'a> {
    /// Leaves out the edits of long fixes that exceed the budget of the report.
    pub fn within(mut self, budget: &EditBudget) -> Self {
        for fix in self.fixes.iter_mut().filter(|fix| !budget.admits(fix.edits.len())) {
            (fix.edits_omitted, fix.edits) = (Some(fix.edits.len()), &[]);
        }
        self
    }

    pub fn new(finding: &'a rules::Finding, file: &'a str, lines: &Lines<'_>) -> Self {
        let (line, column) = position(finding, lines).unzip();
        // Listing the inputs walks a graph, so the list is shared with `rests_on`.
        let inputs = finding.trace.inputs.iter().collect_vec();
        let defaults = inputs.iter().filter(|input| input.origin.assumed());
        let (rests_on, rests_on_omitted) = truncated(defaults, |input| input.at.to_string());
        let (waits_for, waits_for_omitted) = truncated(finding.waits_for(), |field| field.to_string());
        Self {
            file,
            line,
            column,
            key: finding.key(),
            phase: finding.phase().map(|id| id.text()),
            rule: finding.rule.id,
            name: finding.rule.slug,
            severity: finding.severity.word(),
            group: match finding.group() {
                Group::Stated => "stated",
                Group::Defaults => "defaults",
                Group::Missing => "missing",
            },
            grade: finding.grade().word(),
            scope: if finding.rule.reports_missing() { "review" } else { "design" },
            concern: finding.rule.concern.word(),
            proven: finding.grade().is_proven(),
            condition: finding.holds_if(),
            waits_for,
            waits_for_omitted,
            title: finding.rule.title,
            entities: strings(&finding.at),
            text: &finding.text,
            counterexample: finding.story().map(|story| Counterexample::new(story, lines)),
            paths: strings(&finding.paths),
            rests_on,
            rests_on_omitted,
            only_assumed: finding.only_assumed(),
            inputs: InputList::new(inputs),
            fixes: finding.fixes.iter().map(Fix::new).collect_vec(),
            waivable: finding.waivable.words(),
        }
    }
}

impl<'a> Fix<'a> {
    fn new(fix: &'a rules::Fix) -> Self {
        Self {
            text: &fix.text,
            weight: fix.weight,
            touches: fix.touches.word(),
            effort: fix.effort().map(rules::Effort::word),
            edits: &fix.edits,
            edits_omitted: None,
        }
    }
}

/// The line and column of the step of a finding, or else of its first field or entity that the file contains.
pub(crate) fn position(finding: &rules::Finding, lines: &Lines<'_>) -> Option<(usize, usize)> {
    let step = finding.excerpt().and_then(|excerpt| place(excerpt.spot, lines));
    let mut written =
        finding.paths.iter().chain(&finding.at).filter(|at| at.id.is_none_or(|id| lines.has(at.kind, &id)));
    step.or_else(|| written.find_map(|at| lines.place(&at.to_string())))
}
