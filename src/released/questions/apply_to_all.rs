//! "Same for the others": one answer for every open step of the same question.

use crate::model::brief;

use super::{
    answer::{Answered, Given, answer},
    facts::Known,
    flow::{Route, Walk},
    step::Step,
};

/// The answers by step key, in the order to apply them, and the errors. A step with other options, such as another
/// replication scheme, stays open.
pub fn same_for_others(
    known: &Known,
    walk: &Walk,
    route: &Route,
    step: &Step,
    given: &Given,
) -> (Vec<(String, Answered)>, Vec<String>) {
    for_others(known, walk, route, step, &|_, _| given.clone())
}

/// Answers every open step of the same question, each with a separate answer.
pub fn for_others(
    known: &Known,
    walk: &Walk,
    route: &Route,
    step: &Step,
    given: &dyn Fn(&Known, &Step) -> Given,
) -> (Vec<(String, Answered)>, Vec<String>) {
    let mut brief = known.brief.clone();
    let (mut out, mut problems) = (Vec::new(), Vec::new());
    for other in route.others(step) {
        let now = known.with(&brief);
        let other = other.refreshed(&now);
        match answer(&now, walk, &other, &given(&now, &other)) {
            Ok(done) => {
                let mut next = brief.clone();
                match brief::apply(&mut next, &done.edits) {
                    Ok(_) => brief = next,
                    Err(e) => problems.push(brief::Error::from(e).to_string()),
                }
                out.push((other.key(), done));
            }
            Err(e) => problems.extend(e.into_iter().map(|e| format!("{}: {e}", other.names.entity))),
        }
    }
    (out, problems)
}
