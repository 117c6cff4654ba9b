//! The table of capacity in JSON.

use serde::Serialize;

use super::input::Input;
use crate::collect::CollectVec;
use crate::evaluation::numbers::sizing::{self, Sizing};
use crate::text::number::rounded;

#[derive(Serialize)]
pub(crate) struct Capacity<'a> {
    first_limit: Option<&'a str>,
    rows: Vec<Row>,
}

#[derive(Serialize)]
struct Row {
    entity: String,
    resource: &'static str,
    subject: String,
    unit: &'static str,
    usual: Option<f64>,
    need: Option<f64>,
    has: Option<f64>,
    verdict: &'static str,
    text: String,
    because: String,
    failure: Option<String>,
    field: String,
    waits_for: Option<String>,
    runs_out_at: Option<f64>,
    full_in_ms: Option<f64>,
    inputs: Vec<Input>,
}

impl<'a> Capacity<'a> {
    pub fn new(table: &'a Sizing) -> Self {
        Self { first_limit: table.first_limit.as_deref(), rows: table.rows.iter().map(Row::new).collect_vec() }
    }
}

impl Row {
    fn new(row: &sizing::Row) -> Self {
        let short = |value: Option<f64>, digits| value.filter(|x| x.is_finite()).map(|x| rounded(x, digits));
        Self {
            entity: row.at.to_string(),
            resource: row.resource.word(),
            subject: row.subject.to_string(),
            unit: row.measure.unit(),
            usual: short(row.usual, 4),
            need: short(row.least(), 6),
            has: short(row.has, 6),
            verdict: row.verdict().word(),
            text: row.comparison().into_string(),
            because: row.explanation().into_string(),
            failure: row.failure.map(|at| at.to_string()),
            field: row.field.to_string(),
            waits_for: row.waits_for().map(|at| at.to_string()),
            runs_out_at: short(row.runs_out_at, 3),
            full_in_ms: short(row.full_in, 3),
            inputs: row.trace.inputs.iter().map(Input::new).collect_vec(),
        }
    }
}
