//! The analysis behind the verdict, calculated once for the document and the record.

use super::design::Design;
use super::fixes::{Fix, fixes};
use super::inputs::{Input, inputs};
use super::options::{Options, options};
use super::risks::{Risk, risks};
use crate::evaluation::rules::{FindingSummaries, Touches};

/// The verdict with its reasons.
pub struct Argument<'a> {
    pub design: &'a Design<'a>,
    /// The findings of the design.
    pub before: FindingSummaries,
    /// All risks, the most harmful first.
    pub risks: Vec<Risk<'a>>,
    /// The fixes for the leading risk.
    pub fixes: Vec<Fix>,
    /// The uncertain inputs; none for a draft.
    pub inputs: Vec<Input>,
    pub options: Options,
    /// Whether the brief has everything that a review needs.
    pub(super) is_complete: bool,
}

impl<'a> Argument<'a> {
    pub fn new(design: &'a Design<'a>) -> Self {
        let (before, risks) = (design.keys(), risks(design));
        let draft = design.is_draft();
        let is_complete = super::status::is_complete(design, &before);
        let lead = super::risks::lead(&risks, is_complete);
        let fixes = lead.map(|lead| fixes(design, &before, lead)).unwrap_or_default();
        let (mut compared, mut confirm) = (Options::default(), Vec::new());
        if !draft {
            compared = options(design, &before, lead, &fixes);
            // Inputs are compared with the objectives as stated.
            let fix = fixes.first().filter(|f| f.touches != Touches::Promise);
            confirm = inputs(design, fix.map_or(&[], |f| f.edits.as_slice()));
        }
        Self { fixes, inputs: confirm, options: compared, design, before, risks, is_complete }
    }

    /// The problem that the page asks to decide.
    pub fn lead(&self) -> Option<&Risk<'a>> {
        super::risks::lead(&self.risks, self.is_complete)
    }

    /// The recommended change as a task: "remove the retries from `gateway`".
    pub fn task(&self) -> Option<String> {
        let (lead, fix) = self.lead().zip(self.fixes.first())?;
        (!lead.findings.iter().any(|f| f.rule.reports_missing())).then(|| fix.task(self.design, lead))
    }
}
