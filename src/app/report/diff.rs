//! The report of `diff`: the decisions, numbers, findings and sentences that differ between two briefs.

use serde::Serialize;

use super::difference::Difference;
use crate::collect::CollectVec;
use crate::documents::export::page::changed;
use crate::documents::export::{self, Overrides};
use crate::evaluation::assessment::{self, Assessment};
use crate::model::brief::{Brief, Date, differences};

pub(crate) struct Comparison {
    pub decisions: Vec<DecisionChange>,
    pub difference: crate::evaluation::assessment::difference::Difference,
    pub document: Vec<TopicChange>,
}

#[derive(Serialize)]
pub(crate) struct DecisionChange {
    pub path: String,
    pub before: Option<String>,
    pub after: Option<String>,
}

/// The sentences of a topic that only one of the two exported documents contains.
#[derive(Serialize)]
pub(crate) struct TopicChange {
    pub topic: String,
    pub before: Vec<String>,
    pub after: Vec<String>,
}

pub(crate) fn compare(a: &Brief, b: &Brief, today: Option<Date>) -> Result<Comparison, export::TemplateError> {
    // Notes record the sources of values and are not decisions.
    let decisions = differences(a, b).into_iter().filter(|d| !d.path.starts_with("notes."));
    let (old, new) = (assessment::of(a, today), assessment::of(b, today));
    let difference = assessment::difference_in_full(&old, &new);
    let topics = changed(&document(&old)?, &document(&new)?).into_iter();
    Ok(Comparison {
        decisions: decisions.map(|d| DecisionChange { path: d.path, before: d.before, after: d.after }).collect_vec(),
        difference,
        document: topics.map(|t| TopicChange { topic: t.topic, before: t.before, after: t.after }).collect_vec(),
    })
}

fn document(facts: &Assessment) -> Result<String, export::TemplateError> {
    export::document_of(facts, &facts.system(), "", &Overrides::new(), "document.md")
}

#[derive(Serialize)]
pub(crate) struct DiffReport<'a> {
    schema: &'static str,
    a: &'a str,
    b: &'a str,
    decisions: &'a [DecisionChange],
    #[serde(flatten)]
    difference: Difference,
    document: &'a [TopicChange],
}

/// `a` and `b` are the names of the old and the new file.
pub(crate) fn report<'a>(a: &'a str, b: &'a str, comparison: &'a Comparison) -> DiffReport<'a> {
    DiffReport {
        schema: "dsbench/diff/1",
        a,
        b,
        decisions: &comparison.decisions,
        difference: Difference::new(&comparison.difference),
        document: &comparison.document,
    }
}
