//! D51: the availability that follows from the mean times between failures and to repair.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::availability;

number! {
    "D51" "mtbf-availability" "MTBF/MTTR availability", compute;
    formula "MTBF / (MTBF + MTTR)";
    assumes "a single failure mode, mean times";
    Estimate "GRAY85";
    VALUE = "" "MTBF/MTTR availability" Higher "Share of time in which this failure is not present: MTBF / (MTBF + MTTR).";
}

fn compute(w: &System<'_>, out: &mut Figures) {
    for f in w.failures() {
        let mut t = w.trace();
        let (Some(rate), Some(lasts)) = (t.num(f.rate()), t.num(f.duration_p50())) else { continue };
        if rate <= 0.0 {
            continue;
        }
        let up = availability::from_repair_times(1000.0 / rate, lasts).map(Amount::from);
        out.push(&VALUE, &f.at, or_undefined(up), &t);
    }
}
