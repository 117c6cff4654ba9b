//! One line of arithmetic with units, with the names of a brief if there is one.

use dsbench_arithmetic::Mistake;
use serde::Serialize;
use unicode_width::UnicodeWidthStr;

use super::CALCULATORS;
use crate::app::tasks::failure::Failure;
use crate::collect::CollectVec;
use crate::evaluation::numbers::checks::live::{Answer, answers, refutation};
use crate::evaluation::numbers::checks::percent;
use crate::model::brief::Brief;
use crate::model::brief::reader::did_you_mean;
use crate::model::brief::worksheet::{Query, Subject, Validation};
use crate::model::system::System;

#[derive(Debug)]
pub(crate) struct Line {
    text: String,
    query: Query,
}

/// The result of a line, as text and as its report in JSON.
#[derive(Debug, Serialize)]
pub(crate) struct LineReport {
    schema: &'static str,
    pub text: String,
    /// In seconds, bytes and units of money; for a test, its need.
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<f64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    limit: Option<f64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    r#use: Option<f64>,
    /// For a test or a claim.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub holds: Option<bool>,
}

impl Line {
    /// It may be copied from a text with its braces.
    pub fn parse(text: &str) -> Result<Self, Failure> {
        let text = text.trim();
        let text = text.strip_prefix('{').and_then(|inner| inner.strip_suffix('}')).unwrap_or(text).to_owned();
        match Query::parse(&text) {
            Ok(query) => Ok(Self { text, query }),
            Err(mistake) => Err(pointed_at(&text, mistake)),
        }
    }

    pub fn needs_brief(&self) -> bool {
        let has_names = self.query.formulas().iter().any(|formula| !formula.names().is_empty());
        has_names || !self.query.tags.is_empty() || matches!(self.query.subject, Subject::Claim { .. })
    }

    pub fn calculate(&self, brief: Option<&Brief>) -> Result<LineReport, Failure> {
        let empty = Brief::default();
        if let Err(mistake) = Validation::new(brief.unwrap_or(&empty)).query(&self.query) {
            return Err(self.refused(mistake, brief));
        }
        let w = System::new(brief.unwrap_or(&empty));
        let mut report = LineReport {
            schema: "dsbench/calc-line/1",
            text: String::new(),
            value: None,
            limit: None,
            r#use: None,
            holds: None,
        };
        let answers =
            answers(&w, &self.query).map_err(|why| Failure::new(format_args!("there is no result, because {why}")))?;
        report.value = answers.first().map(|answer| answer.quantity.size);
        match &answers[..] {
            [figure] => report.text = figure.in_full(),
            [need, limit] => {
                let usage = need.quantity.use_of(&limit.quantity).size;
                let [need_text, limit_text] = [need, limit].map(Answer::in_full);
                let verdict = if usage > 1.0 { "fails" } else { "holds" };
                report.text = format!("needs {need_text}\nhas   {limit_text}\n{verdict} ({})", percent(usage));
                report.limit = Some(limit.quantity.size);
                report.r#use = Some(usage);
                report.holds = Some(usage <= 1.0);
            }
            _ => {
                let refutation = refutation(&w, &self.query);
                report.holds = Some(refutation.is_none());
                report.text = refutation.unwrap_or_else(|| "the claim is true".to_owned());
            }
        }
        Ok(report)
    }

    fn refused(&self, mut mistake: Mistake, brief: Option<&Brief>) -> Failure {
        let calculators = CALCULATORS.iter().map(|calculator| calculator.name).collect_vec();
        let is_one_word = matches!(&self.query.subject, Subject::Figure(formula) if formula.as_name().is_some_and(|name| !name.contains('.')));
        // A name of the brief that is nearly the same is the better guess.
        let names = brief.map(crate::model::brief::worksheet::names_of).unwrap_or_default();
        let has_near_name = did_you_mean(&self.text, names.iter().map(String::as_str)).is_some();
        if is_one_word
            && !has_near_name
            && let Some(near) = did_you_mean(&self.text, calculators)
        {
            return Failure::new(format_args!("unknown calculator \"{}\"", self.text)).hint(near);
        }
        let follows_slash = self.text.get(..mistake.offset).is_some_and(|before| before.ends_with('/'));
        if brief.is_none() && self.needs_brief() && !follows_slash {
            mistake.help = Some("name the brief that has it".to_owned());
        }
        pointed_at(&self.text, mistake)
    }
}

/// A mistake, with the part of the line around it and a mark below its place.
fn pointed_at(text: &str, mut mistake: Mistake) -> Failure {
    const AROUND: usize = 36;
    let (before, behind) = text.split_at(mistake.offset.min(text.len()));
    let column = before.chars().count();
    let printable = |letters: &mut dyn Iterator<Item = char>| -> String {
        letters.map(|c| if c.is_control() { ' ' } else { c }).collect()
    };
    let before = printable(&mut before.chars().skip(column.saturating_sub(AROUND)));
    let behind = printable(&mut behind.chars().take(AROUND));
    let help = mistake.help.take();
    let mark = " ".repeat(before.width());
    let mut failure = Failure::new(format_args!("column {}: {mistake}\n  {before}{behind}\n  {mark}^", column + 1));
    failure.hints.extend(help);
    failure
}
