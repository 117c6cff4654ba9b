//! "Does not apply" for a calculated statement, and the rows of those that are dismissed.

use std::sync::{Arc, OnceLock};

use super::prelude::*;
use crate::app::cards::PAGE;
use crate::documents::decision::typeset::plain_sentence;
use crate::evaluation::assessment::{self, Assessment};
use crate::model::brief::Date;

pub(super) const NOT_APPLICABLE: &str = "does not apply";

pub(super) fn choice() -> Choice {
    Choice::new(NOT_APPLICABLE, "It is false for this system; the record keeps it")
        .or("n/a, not applicable, dismiss")
        .asking("the reason")
}

/// Writes the dismissals of some statements.
pub(super) struct Dismisser {
    ids: Vec<String>,
    today: Option<Date>,
    /// The edits without their reason. They take a full check, which must not follow each key of that reason.
    edits: OnceLock<Result<Vec<Edit>, String>>,
}

impl Dismisser {
    pub fn new(ids: Vec<String>, today: Option<Date>) -> Self {
        Self { ids, today, edits: OnceLock::new() }
    }

    fn without_reason(&self, brief: &Brief) -> Result<Vec<Edit>, String> {
        let facts = assessment::of_shared(Arc::new(brief.clone()), self.today);
        let mut all = Vec::new();
        for id in &self.ids {
            all.extend(facts.with_results(|results| results.dismiss(id, "?"))?);
        }
        Ok(all)
    }

    pub fn write(&self, draft: &mut Draft, reason: &str) -> Result<(), Error> {
        let mut edits = self.edits.get_or_init(|| self.without_reason(&draft.brief)).clone().map_err(Error::Syntax)?;
        for edit in &mut edits {
            match edit {
                Edit::Append { value: Value::Table(row), .. } => drop(row.insert("because".to_owned(), reason.into())),
                Edit::Set { path, value } if path.ends_with(".because") => *value = reason.into(),
                _ => {}
            }
        }
        draft.apply(edits)
    }
}

/// A statement that can only be dismissed.
pub(super) fn statement(facts: &Assessment, header: &str, id: &str, text: String) -> Row {
    let dismisser = Dismisser::new(vec![id.to_owned()], facts.today());
    Row::new("dismissal", header, format!("{text} Does that apply ({id})?"))
        .titled(text)
        .identified(id)
        .deciding(vec![choice()], move |draft, _, reason| dismisser.write(draft, reason))
}

pub(super) fn dismissed(facts: &Assessment) -> Vec<Row> {
    let w = facts.system();
    let mut rows = Vec::new();
    for (place, own) in facts.dismissals().0.iter().enumerate().take(PAGE) {
        // One that has returned has its row again.
        if !own.is_in_effect && !own.text.is_empty() {
            continue;
        }
        let text = if own.text.is_empty() { own.id.clone() } else { plain_sentence(&w, &own.text) };
        let row = Row::new("dismissal", "Dismissed", format!("Does not apply: {} ({})", own.because, own.id))
            .titled(text)
            .showing(Some(own.because.clone()))
            .identified(&own.id)
            .deciding(vec![Choice::new("restore", "The document says it again")], move |draft, _, _| {
                draft.unset(&format!("dismissal[{place}]"))
            });
        let result = if own.is_in_effect { "dismissed" } else { "gone" };
        rows.push(Row { result: result.to_owned(), ..row }.ranked(Rank::Shown));
    }
    rows
}

/// The statements of the document, in its order.
pub(super) fn rows(facts: &Assessment) -> Vec<Row> {
    let w = facts.system();
    let mut rows = Vec::new();
    for offer in facts.offers().iter().take(5 * PAGE) {
        let heading = offer.section.heading();
        let row = statement(facts, heading, &offer.id, plain_sentence(&w, &offer.text));
        rows.push(Row { result: heading.to_lowercase(), ..row });
    }
    rows.extend(dismissed(facts));
    rows
}
