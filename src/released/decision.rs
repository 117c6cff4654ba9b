//! The risks and the opening page as values, from before the document printed the assessment.

pub use crate::documents::decision::{
    Design, PhaseCost, Wanted, alerts, in_partition, lost_at_once, most_important, of_phase, prose,
};

use super::export::page::{Page, topics};
use crate::collect::CollectVec;
use crate::documents::decision::inputs::{Input, inputs};
use crate::documents::decision::options::Options;
use crate::documents::decision::typeset::{consequence, task, typeset};
use crate::evaluation::model_check::claims::Checked;
use crate::evaluation::rules::{Finding, FindingSummaries, Grade, Listed, Touches};
use crate::model::brief::Edit;

/// The verdict with its reasons.
pub struct Argument<'a> {
    pub design: &'a Design<'a>,
    /// The findings of the design.
    pub before: FindingSummaries,
    /// All risks, the most harmful first.
    pub risks: Vec<Risk<'a>>,
    /// The fix for the first risk.
    pub fixes: Vec<Fix>,
    /// The uncertain inputs; none for a draft.
    pub inputs: Vec<Input>,
    pub options: Options,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Error,
    Warning,
}

#[derive(Debug)]
pub struct Risk<'a> {
    pub kind: Kind,
    pub words: RiskText,
    pub findings: Vec<&'a Finding>,
    /// The violated claims about its entities.
    pub claims: Vec<&'a Checked>,
}

/// In Markdown.
#[derive(Debug, Clone, Default)]
pub struct RiskText {
    pub headline: String,
    pub consequence: String,
    /// The promise that it breaks; may be empty.
    pub requirement: String,
    pub question: String,
    pub task: String,
}

#[derive(Debug, Clone)]
pub struct Fix {
    pub text: String,
    pub edits: Vec<Edit>,
    pub touches: Touches,
    /// Its effect and its price; may be empty.
    pub effect: String,
}

impl Fix {
    pub fn says(&self) -> String {
        self.text.clone()
    }
}

impl Risk<'_> {
    /// Whether it is an error.
    pub fn blocks(&self) -> bool {
        self.kind == Kind::Error
    }

    /// Whether a change of the brief resolves it.
    pub fn open(&self) -> bool {
        !self.findings.is_empty()
    }

    /// Whether it can lose or corrupt data.
    pub fn concerns_data(&self) -> bool {
        self.findings.iter().any(|finding| finding.rule.harm() == 1)
    }
}

impl<'a> Argument<'a> {
    pub fn new(design: &'a Design<'a>) -> Self {
        let w = design.system();
        let risks = design.risks().iter().map(|risk| {
            let (lead, headline) = (risk.lead(), typeset(w, risk.headline(w)));
            let promise = design.promises().broken_by(lead.rule.id, &lead.at).next();
            let words = RiskText {
                consequence: consequence(w, risk),
                requirement: promise.map_or_else(String::new, |promise| typeset(w, &promise.text)),
                question: format!("Is it acceptable that {headline}?"),
                task: risk.fix.as_ref().map_or_else(String::new, |fix| task(w, risk, fix)),
                headline,
            };
            let claims =
                design.checked.iter().filter(|own| own.steps().is_some() && risk.concerns(&own.claim.at, |_| true));
            let kind = if lead.grade() == Grade::Error { Kind::Error } else { Kind::Warning };
            Risk { kind, words, findings: risk.findings.iter().collect_vec(), claims: claims.collect_vec() }
        });
        let fix = design.risks().first().and_then(|risk| Some((risk, risk.fix.as_ref()?))).map(|(risk, fix)| {
            let effect = typeset(w, risk.words_of(fix).price);
            Fix { text: task(w, risk, fix), edits: fix.edits.clone(), touches: fix.touches, effect }
        });
        let (before, options) = (design.keys(), design.options().clone());
        Self { design, before, risks: risks.collect_vec(), fixes: Vec::from_iter(fix), inputs: inputs(design), options }
    }

    /// The worst risk.
    pub fn lead(&self) -> Option<&Risk<'a>> {
        self.risks.first()
    }

    /// The recommended change.
    pub fn task(&self) -> Option<String> {
        self.fixes.first().map(Fix::says)
    }
}

/// Whether a claim fails only under an unlimited pause, where none is stated.
pub fn by_pause(c: &Checked) -> bool {
    c.claim.trace.assumed().any(|input| matches!(input.at.field, "max_pause" | "drift"))
}

/// Warnings about stated values that harm users.
pub fn warns(f: &Finding) -> bool {
    f.grade() == Grade::Warning && f.rule.harm() < 3
}

/// `source` is the name of the brief, and `record` the path of the record relative to the document.
pub fn opening(argument: &Argument<'_>, source: &str, record: &str) -> String {
    topics(&Page::new(argument, source, record)).remove("opening").unwrap_or_default()
}
