//! The report of `derive`: the calculated numbers, and on request their sensitivity to each input.

use serde::Serialize;

use super::capacity::Capacity;
use super::figure::{Figure, Scalar};
use super::limits;
use super::list::LazyList;
use crate::collect::CollectVec;
use crate::evaluation::numbers;
use crate::evaluation::numbers::checks::Worksheet;
use crate::evaluation::numbers::sensitivity::{Deciding, Influence, deciding, sensitivity};
use crate::evaluation::numbers::sizing::Sizing;
use crate::model::brief::Brief;

/// The sensitivity analysis of a list of numbers.
pub(crate) struct Sensitivity {
    /// One list for each number, in the order of the numbers.
    pub influences: Vec<Vec<Influence>>,
    pub deciding: Vec<Deciding>,
}

impl Sensitivity {
    pub fn analyse(brief: &Brief, figures: &[numbers::Figure]) -> Self {
        Self {
            influences: figures.iter().map(|f| sensitivity(brief, f)).collect_vec(),
            deciding: deciding(brief, figures),
        }
    }
}

#[derive(Serialize)]
pub(crate) struct DeriveReport<'a> {
    schema: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    capacity: Option<Capacity<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    checks: Vec<limits::Check<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    limits: Vec<limits::Limit<'a>>,
    figures: LazyList<'a, DerivedFigure<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    deciding: Option<Vec<DecidingDefault<'a>>>,
}

#[derive(Serialize)]
struct DerivedFigure<'a> {
    #[serde(flatten)]
    figure: Figure<'a>,
    #[serde(skip_serializing_if = "Option::is_none")]
    influences: Option<Vec<InputInfluence>>,
}

#[derive(Serialize)]
struct InputInfluence {
    path: String,
    origin: &'static str,
    value: String,
    elasticity: f64,
    less: Scalar<'static>,
    more: Scalar<'static>,
}

#[derive(Serialize)]
struct DecidingDefault<'a> {
    path: String,
    value: String,
    weight: f64,
    figures: Vec<AffectedFigure<'a>>,
}

#[derive(Serialize)]
struct AffectedFigure<'a> {
    key: &'a str,
    elasticity: f64,
}

pub(crate) fn report<'a>(
    figures: &'a [numbers::Figure],
    capacity: Option<&'a Sizing>,
    sheet: Option<&'a Worksheet>,
    sensitivity: Option<&'a Sensitivity>,
) -> DeriveReport<'a> {
    let figures = LazyList::new(move || {
        figures.iter().enumerate().map(move |(i, figure)| DerivedFigure {
            figure: Figure::new(figure),
            influences: sensitivity
                .and_then(|s| s.influences.get(i))
                .map(|all| all.iter().map(influence).collect_vec()),
        })
    });
    let deciding = sensitivity.map(|s| s.deciding.iter().map(deciding_default).collect_vec());
    DeriveReport {
        schema: "dsbench/derive/1",
        capacity: capacity.map(Capacity::new),
        checks: sheet.iter().flat_map(|sheet| &sheet.checks).map(limits::Check::new).collect_vec(),
        limits: sheet.map(limits::Limit::all).unwrap_or_default(),
        figures,
        deciding,
    }
}

fn influence(input: &Influence) -> InputInfluence {
    InputInfluence {
        path: input.at.to_string(),
        origin: input.origin.word(),
        value: input.shown.to_string(),
        elasticity: input.elasticity,
        less: Scalar::from(&input.less),
        more: Scalar::from(&input.more),
    }
}

fn deciding_default(default: &Deciding) -> DecidingDefault<'_> {
    DecidingDefault {
        path: default.at.to_string(),
        value: default.shown.to_string(),
        weight: default.weight,
        figures: default
            .figures
            .iter()
            .map(|(key, elasticity)| AffectedFigure { key, elasticity: *elasticity })
            .collect_vec(),
    }
}
