//! A promise with its state and its evidence.

use serde::Serialize;

use super::list::truncated;
use crate::evaluation::promises::{self, Promises, State, Tally};
use crate::evaluation::rules::FindingSummary;

#[derive(Serialize)]
pub(crate) struct Promise<'a> {
    id: &'a str,
    entity: String,
    text: &'a str,
    state: State,
    evidence: String,
    findings: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    findings_omitted: Option<usize>,
    waits_for: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    waits_for_omitted: Option<usize>,
}

impl<'a> Promise<'a> {
    pub fn new(promise: &'a promises::Promise) -> Self {
        let (findings, findings_omitted) = truncated(&promise.findings, FindingSummary::text);
        let (waits_for, waits_for_omitted) = truncated(&promise.waits_for, ToString::to_string);
        let promises::Promise { id, text, state, at, .. } = promise;
        Self {
            id,
            entity: at.to_string(),
            text,
            state: *state,
            evidence: promise.reason().into_string(),
            findings,
            findings_omitted,
            waits_for,
            waits_for_omitted,
        }
    }
}

/// The counts of the promises of some briefs together.
pub(crate) fn tally<'a>(all: impl Iterator<Item = &'a Promises>) -> Tally {
    Tally::new(all.flat_map(Promises::all))
}
