//! A calculated number with its formula and inputs. Values are in base units.

use serde::Serialize;

use super::input::InputList;
use super::list::truncated;
use crate::evaluation::numbers::{self, Amount, Number, number};

#[derive(Serialize)]
pub(crate) struct Figure<'a> {
    key: String,
    id: &'static str,
    name: String,
    label: &'static str,
    entity: String,
    part: &'static str,
    value: Scalar<'static>,
    unit: &'static str,
    shown: String,
    formula: &'static str,
    direction: &'static str,
    assumptions: &'static str,
    assumed: bool,
    #[serde(flatten)]
    inputs: InputList,
    missing: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    missing_omitted: Option<usize>,
    source: &'static str,
    target: Option<Scalar<'static>>,
    remark: Option<&'a str>,
}

impl<'a> Figure<'a> {
    pub fn new(figure: &'a numbers::Figure) -> Self {
        let record = number(figure.id);
        let (missing, missing_omitted) = truncated(&figure.trace.missing, ToString::to_string);
        Self {
            key: figure.key(),
            id: figure.id,
            name: record.map_or_else(|| figure.label.to_owned(), Number::title),
            label: figure.label,
            entity: figure.at.to_string(),
            part: figure.part,
            value: Scalar::from(&figure.amount),
            unit: figure.amount.unit(),
            shown: figure.shown(),
            formula: record.map_or("", |n| n.formula),
            direction: record.map_or("", |n| n.direction.words()),
            assumptions: record.map_or("", |n| n.assumes),
            assumed: figure.assumed(),
            inputs: InputList::new(&figure.trace.inputs),
            missing,
            missing_omitted,
            source: record.map_or("", |n| n.source),
            target: figure.target.as_ref().map(Scalar::from),
            remark: figure.remark.as_deref(),
        }
    }
}

/// A value without its unit.
#[derive(Serialize)]
#[serde(untagged)]
pub(crate) enum Scalar<'a> {
    /// Written as `null`.
    Undefined,
    Boolean(bool),
    Integer(i64),
    Number(f64),
    Text(&'a str),
}

impl From<&Amount> for Scalar<'_> {
    fn from(amount: &Amount) -> Self {
        match amount {
            Amount::Word(word) => Self::Text(word),
            other => other.number().map_or(Self::Undefined, Self::Number),
        }
    }
}
