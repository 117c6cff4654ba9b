//! D61: the use of the limit of a check, and the load at which that limit is reached.

use super::worksheet;
use crate::evaluation::numbers::prelude::*;

number! {
    "D61" "use-of-a-check" "use of a check", compute;
    formula "need / limit, in the worst scenario that is required";
    assumes "the author's formulas and values are right"; Exact "user";
    USE = "" "use of the limit" Lower "Share of its limit that the need of a check takes in its worst scenario.";
    REACHED = "reached" "load at the limit" Higher "Multiple of the peak at which a check reaches its limit in that scenario.";
}

fn compute(w: &System<'_>, out: &mut Figures) {
    if w.written().check.is_empty() {
        return;
    }
    for check in &worksheet(w).checks {
        let Some(worst) = &check.worst else { continue };
        let outcome = &worst.outcome;
        let usage = if outcome.usage.is_finite() {
            Amount::Share(outcome.usage)
        } else {
            Amount::Undefined("over the limit".to_owned())
        };
        let [need, limit] = &outcome.shown;
        let remark = format!("{need} of {limit} {}", outcome.words);
        out.push(&USE, &check.at, usage, &check.trace).aim(Some(Amount::Share(1.0))).say(remark.trim_end());
        if let Some(times) = worst.reached_at {
            out.push(&REACHED, &check.at, Amount::Factor(super::check::rounded_down(times)), &check.trace);
        }
    }
}
