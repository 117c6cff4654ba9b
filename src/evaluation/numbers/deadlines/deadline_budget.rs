//! D25: the time that a caller leaves for a call.

use crate::evaluation::numbers::prelude::*;
use crate::model::system::wait::left_for;

number! {
    "D25" "deadline-budget" "deadline budget", compute;
    formula "child deadline <= parent deadline - elapsed - reserve";
    assumes "the remaining time is passed on; no time has elapsed yet";
    Upper "GRPCDL";
    VALUE = "" "deadline budget" Neither "Time that the caller leaves for this call.";
}

fn compute(c: &CallView<'_>, out: &mut Figures) {
    let w = c.system();
    let mut t = w.trace();
    let Some((ms, limit)) = left_for(w, c, &mut t) else { return };
    let f = out.push(&VALUE, &c.at, Amount::Ms(ms), &t);
    f.tell(|| limit.describe(w).into_string());
}
