//! The reports of `calc`: one calculation, and the list of calculators.

use indexmap::IndexMap;
use serde::Serialize;

use super::figure::Scalar;
use crate::collect::CollectVec;
use crate::evaluation::numbers::Amount;
use crate::evaluation::reference::{Page, page, with_sources};

#[derive(Serialize)]
pub(crate) struct CalcReport<'a> {
    schema: &'static str,
    name: &'a str,
    inputs: Values<'a>,
    results: Values<'a>,
    provenance: Vec<Formula>,
}

/// Inputs by flag, or results by key.
pub(crate) type Values<'a> = IndexMap<&'static str, OneOrMany<'a>>;

#[derive(Serialize)]
#[serde(untagged)]
pub(crate) enum OneOrMany<'a> {
    One(Scalar<'a>),
    Many(Vec<Scalar<'a>>),
}

/// Sections of the reference page of a number, as plain text.
#[derive(Serialize)]
struct Formula {
    id: &'static str,
    #[serde(rename = "formula")]
    text: String,
    assumptions: String,
    source: String,
}

/// `numbers` are the ids of the numbers that the calculator computes.
pub(crate) fn report<'a>(name: &'a str, numbers: &[&str], inputs: Values<'a>, results: Values<'a>) -> CalcReport<'a> {
    let provenance = numbers.iter().filter_map(|id| page(id)).map(formula).collect_vec();
    CalcReport { schema: "dsbench/calc/1", name, inputs, results, provenance }
}

/// The assumptions of the first of these numbers that has a page.
pub(crate) fn assumptions(numbers: &[&str]) -> Option<String> {
    numbers.iter().find_map(|id| page(id)).map(|page| formula(page).assumptions)
}

/// A whole number is written without a fraction, as long as `f64` holds it exactly.
pub(crate) fn number<'a>(x: f64) -> Scalar<'a> {
    if x.fract() == 0.0 && x.abs() < 9e15 { Scalar::Integer(x as i64) } else { Scalar::Number(x) }
}

/// Unlike in `derive`, whole counts are integers, and `yes` and `no` are booleans.
pub(crate) fn amount<'a>(amount: &Amount) -> Scalar<'a> {
    match amount {
        Amount::Word("yes") => Scalar::Boolean(true),
        Amount::Word("no") => Scalar::Boolean(false),
        Amount::Count(x) => number(*x),
        other => Scalar::from(other),
    }
}

fn formula(page: &Page) -> Formula {
    let section = |name: &str| page.section(name).map(|text| plain_text(&with_sources(text))).unwrap_or_default();
    Formula {
        id: page.name(),
        text: section("Formula"),
        assumptions: section("Assumptions"),
        source: section("References"),
    }
}

/// Markdown without fences and bullets.
fn plain_text(markdown: &str) -> String {
    let lines = markdown.lines().filter(|l| !l.starts_with("```"));
    let mut out = String::new();
    for line in lines {
        let (bullet, line) = line.strip_prefix("- ").map_or((false, line), |l| (true, l));
        if !out.is_empty() {
            out.push(if bullet || markdown.contains("```") { '\n' } else { ' ' });
        }
        out.push_str(line.trim());
    }
    out
}

#[derive(Serialize)]
pub(crate) struct CalcListReport {
    schema: &'static str,
    calculators: Vec<CalculatorEntry>,
}

#[derive(Serialize)]
pub(crate) struct CalculatorEntry {
    pub name: &'static str,
    pub about: &'static str,
    pub flags: Vec<FlagEntry>,
    pub results: Vec<ResultEntry>,
    pub numbers: &'static [&'static str],
    pub example: &'static str,
}

#[derive(Serialize)]
pub(crate) struct FlagEntry {
    pub name: &'static str,
    pub unit: &'static str,
    pub list: bool,
    pub required: bool,
    pub default: Option<&'static str>,
    pub words: Option<&'static [&'static str]>,
    pub expects: String,
    pub doc: &'static str,
}

#[derive(Serialize)]
pub(crate) struct ResultEntry {
    pub key: &'static str,
    pub unit: &'static str,
    pub label: &'static str,
}

pub(crate) fn list(calculators: Vec<CalculatorEntry>) -> CalcListReport {
    CalcListReport { schema: "dsbench/calc-list/1", calculators }
}
