//! CHA-02: an experiment has no abort condition or no steady state.

use super::{ABORT, steady_state};
use crate::evaluation::rules::prelude::*;

rule!("CHA-02" "experiment-without-abort" Error Never Review, "an experiment has no abort condition or steady state", topic Experiments);

fn check(rule: &'static Rule, e: &ExperimentView<'_>, out: &mut Out<'_>) {
    let (abort, steady) = (e.abort_when().absent(), e.steady_state().absent());
    if !abort && !steady {
        return;
    }
    out.report(rule, &[&e.at], Provenance::new(), |mut finding| {
        let text = match (abort, steady) {
            (true, true) => "no abort condition and no steady state are stated",
            (true, false) => "no abort condition is stated",
            _ => "no steady state is stated, so the result cannot be judged",
        };
        let mut edits = Vec::new();
        for (name, value) in [
            abort.then(|| ("abort_when", ABORT.to_owned())),
            steady.then(|| ("steady_state", steady_state(e.system()))),
        ]
        .into_iter()
        .flatten()
        {
            finding = finding.fields([name]);
            edits.push(Edit::set(e.at.field(name).to_string(), value));
        }
        let words = match (abort, steady) {
            (true, true) => "abort at a burn rate of 14.4, and expect the objective to be met",
            (true, false) => "abort at a burn rate of 14.4",
            _ => "expect the objective to be met",
        };
        finding.about(text).fix(0, words, edits)
    });
}
