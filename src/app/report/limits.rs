//! The checks of a brief, its built-in limits in scenarios, and its variants in JSON. Amounts are in seconds, bytes and units
//! of money, and `null` stands for "never".

use serde::Serialize;

use crate::collect::CollectVec;
use crate::evaluation::assessment::tables::limits::Variant as JudgedVariant;
use crate::evaluation::numbers::checks::{self, BuiltIn, Outcome, Standing, Worksheet};
use crate::evaluation::promises::State;
use crate::model::brief::Edit;
use crate::model::brief::worksheet::templates::{TEMPLATES, Template};
use crate::text::number::rounded;

#[derive(Serialize)]
pub(crate) struct Check<'a> {
    id: &'static str,
    text: &'a str,
    pub state: State,
    /// The scenario of the result that is explained.
    worst: Option<&'a str>,
    because: Option<String>,
    reached_at: Option<f64>,
    results: Vec<ScenarioResult<'a>>,
    waits_for: Vec<String>,
}

#[derive(Serialize)]
struct ScenarioResult<'a> {
    scenario: &'a str,
    need: f64,
    limit: f64,
    r#use: f64,
    required: bool,
    text: String,
}

impl<'a> Check<'a> {
    pub fn new(check: &'a checks::Check) -> Self {
        let worst = check.worst.as_ref();
        let comparison = worst.map(|worst| worst.comparison().into_string());
        let (state, because) = match &check.standing {
            Standing::Kept => (State::Kept, comparison),
            Standing::Broken => (State::Broken, comparison),
            Standing::Open(why) => (State::Open, Some(why.clone())),
            Standing::Absent(why) => (State::NotChecked, Some(why.clone())),
        };
        Self {
            id: check.at.name(),
            text: &check.text,
            state,
            worst: worst.map(|worst| worst.outcome.scenario.as_str()),
            because,
            reached_at: worst.and_then(|worst| worst.reached_at).map(|times| rounded(times, 6)),
            results: check.outcomes.iter().map(ScenarioResult::new).collect_vec(),
            waits_for: check.trace.deciding().iter().map(|input| input.at.to_string()).collect_vec(),
        }
    }
}

/// Without the noise of binary fractions.
fn clean(number: f64) -> f64 {
    format!("{number:.10e}").parse().unwrap_or(number)
}

impl<'a> ScenarioResult<'a> {
    fn new(outcome: &'a Outcome) -> Self {
        Self {
            scenario: &outcome.scenario,
            need: clean(outcome.need.size),
            limit: clean(outcome.limit.size),
            r#use: clean(outcome.usage),
            required: outcome.is_required,
            text: outcome.line(),
        }
    }
}

/// A row of the table of capacity in a scenario that makes it worse.
#[derive(Serialize)]
pub(crate) struct Limit<'a> {
    entity: String,
    resource: &'static str,
    subject: String,
    scenario: &'a str,
    r#use: f64,
    required: bool,
    reached_at: Option<f64>,
    text: String,
}

impl<'a> Limit<'a> {
    pub fn all(sheet: &'a Worksheet) -> Vec<Self> {
        sheet.built_in.iter().filter(|limit| limit.scenario.is_some()).map(Self::new).collect_vec()
    }

    fn new(limit: &'a BuiltIn) -> Self {
        Self {
            entity: limit.row.at.to_string(),
            resource: limit.row.resource.word(),
            subject: limit.row.subject.to_string(),
            scenario: &limit.scenario_id,
            r#use: clean(limit.usage),
            required: limit.is_required,
            reached_at: limit.reached_at.map(|times| rounded(times, 6)),
            text: limit.row.sentence().into_string(),
        }
    }
}

#[derive(Serialize)]
pub(crate) struct Variant<'a> {
    option: Option<&'a str>,
    text: String,
    errors: usize,
    checks: Vec<Check<'a>>,
}

impl<'a> Variant<'a> {
    pub fn new(variant: &'a JudgedVariant) -> Self {
        Self {
            option: variant.option.as_deref(),
            text: variant.sentence().into_string(),
            errors: variant.errors,
            checks: variant.sheet.checks.iter().map(Check::new).collect_vec(),
        }
    }
}

#[derive(Serialize)]
pub(crate) struct TemplatesReport {
    schema: &'static str,
    templates: Vec<&'static Template>,
}

/// One template, or all.
pub(crate) fn templates(one: Option<&'static Template>) -> TemplatesReport {
    TemplatesReport {
        schema: "dsbench/limit-templates/1",
        templates: one.map_or_else(|| TEMPLATES.iter().collect_vec(), |one| vec![one]),
    }
}

#[derive(Serialize)]
pub(crate) struct AddedReport<'a> {
    schema: &'static str,
    file: &'a str,
    edits: &'a [Edit],
    check: Check<'a>,
}

pub(crate) fn added<'a>(file: &'a str, edits: &'a [Edit], check: &'a checks::Check) -> AddedReport<'a> {
    AddedReport { schema: "dsbench/limit/1", file, edits, check: Check::new(check) }
}
