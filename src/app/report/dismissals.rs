//! The calculated statements of a brief and its dismissals, as JSON.

use serde::Serialize;

use crate::collect::CollectVec;
use crate::evaluation::assessment::statements::{Dismissed, Offer};
use crate::model::brief::Edit;

#[derive(Serialize)]
pub(crate) struct Dismissal<'a> {
    statement: &'a str,
    because: &'a str,
    /// Empty if it names nothing.
    text: &'a str,
    in_effect: bool,
}

impl<'a> Dismissal<'a> {
    pub fn new(own: &'a Dismissed) -> Self {
        Self { statement: &own.id, because: &own.because, text: &own.text, in_effect: own.is_in_effect }
    }
}

#[derive(Serialize)]
struct Statement<'a> {
    id: &'a str,
    group: String,
    text: &'a str,
}

#[derive(Serialize)]
pub(crate) struct DismissReport<'a> {
    schema: &'static str,
    file: &'a str,
    edits: &'a [Edit],
    statements: Vec<Statement<'a>>,
    dismissals: Vec<Dismissal<'a>>,
}

pub(crate) fn report<'a>(
    file: &'a str,
    edits: &'a [Edit],
    offers: &'a [Offer],
    all: &'a [Dismissed],
) -> DismissReport<'a> {
    let statement =
        |own: &'a Offer| Statement { id: &own.id, group: own.section.heading().to_lowercase(), text: &own.text };
    DismissReport {
        schema: "dsbench/dismiss/1",
        file,
        edits,
        statements: offers.iter().map(statement).collect_vec(),
        dismissals: all.iter().map(Dismissal::new).collect_vec(),
    }
}
