//! D21: the mean number of attempts of a call.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::retry::expected_attempts;

number! {
    "D21" "expected-attempts" "expected attempts", compute;
    formula "(1 - p^a) / (1 - p)";
    assumes "attempts fail independently, every failure is retried";
    Lower "AWSJIT";
    VALUE = "" "expected attempts" Lower "Mean number of attempts per call at the stated availability.";
}

fn compute(w: &System<'_>, out: &mut Figures) {
    for c in w.calls().filter(|c| c.retry().requests > 1) {
        let Some(callee) = c.callee() else { continue };
        let mut t = w.trace();
        let most = c.take_retry(&mut t).requests;
        let Some(up) = t.num(callee.availability()) else { continue };
        let amount = or_undefined(expected_attempts(1.0 - up, most).map(Amount::Factor));
        out.push(&VALUE, &c.at, amount, &t);
    }
}
