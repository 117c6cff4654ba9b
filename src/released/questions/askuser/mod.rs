//! The old questions in the shape of AskUserQuestion.

mod batch;

use serde_json::Value;

use super::{
    Error,
    facts::Known,
    fields,
    flow::{Walk, steps_of},
    legacy_texts::former,
    record::Scope,
    step::{State, Step},
    table::QUESTIONS,
};
use crate::collect::CollectVec;
pub use crate::evaluation::questions::askuser::*;
use crate::order::Order;
pub use batch::batch;

/// Reads answers for a brief. An error where the document has another shape, or where there are answers and none is
/// taken.
pub fn apply_answers(known: &Known, walk: &Walk, document: &Value) -> Result<Applied, Vec<Error>> {
    apply_with(known, walk, &every_step(known, walk), document, &())
}

/// Every step of every question with its text and the one of the first release, as on the full path and as on the quick
/// path.
pub(crate) fn every_step(known: &Known, walk: &Walk) -> Vec<(String, Step)> {
    let mut steps: Vec<Step> = Vec::new();
    for question in QUESTIONS {
        let paths = if question.scope == Scope::Brief { &["full"][..] } else { &["full", "quick"] };
        for path in paths {
            let asked = steps_of(known, walk, question, path);
            // A follow-up may be answered in the same document as its question.
            for set in question.sets.iter().filter(|s| s.follows() && s.scope.is_none()) {
                steps.extend(asked.iter().map(|s| Step::follow_up(known, question, set, s.names.clone())));
            }
            steps.extend(asked);
        }
    }
    steps.extend(
        [false, true]
            .into_iter()
            .flat_map(|again| [fields::steps(known, again), fields::optional(known, again)].concat()),
    );
    steps.extend(super::required::steps(known, walk));
    steps.extend(super::change::measurements(known));
    // Where two share a text, the one that is open is meant.
    steps.order_by_key(|s| s.state != State::Open);
    let before = |s: &Step| {
        let texts = [former(s.template()).unwrap_or(s.template()), s.template()]
            .map(|text| text.replace("{chain}", "{former_chain}"));
        let texts = texts
            .into_iter()
            .chain([s.template().replace("{chain}", "{service_chain}")])
            .chain(fields::former_text(s))
            .filter(|text| text != s.template() && s.names.also.is_empty());
        texts.map(|text| (s.names.fill(known.brief, &text), s.clone())).collect_vec()
    };
    let former = steps.iter().flat_map(before).collect_vec();
    steps.into_iter().map(|s| (s.text(known.brief), s)).chain(former).collect_vec()
}

#[cfg(test)]
mod tests;
