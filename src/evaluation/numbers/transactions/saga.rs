//! D45: how often a saga is compensated, and how long others see it half done.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::commit;

number! {
    "D45" "saga-exposure" "saga exposure", compute;
    formula "P(compensate) = 1 - product of (1 - p_i); visible = sum of step latencies";
    assumes "steps fail independently and run one after the other";
    Estimate "SAGAS";
    COMPENSATE = "compensate" "compensation rate" Lower "Share of sagas that fail and must be compensated.";
    VISIBLE = "visible" "saga inconsistency window" Lower "Time during which other requests can see a partially completed saga.";
}

fn compute(x: &TransactionView<'_>, out: &mut Figures) {
    let Some(steps) = x.stated().steps() else { return };
    let told: Vec<(f64, f64)> =
        steps.iter().filter_map(|s| Some((s.latency?.base(), s.fail_rate?.base()))).collect_vec();
    if told.is_empty() || told.len() < steps.len() {
        return;
    }
    let mut t = x.system().trace();
    let count = Shown::Count(steps.len() as u64);
    t.note(x.at.field("steps"), Origin::Stated, count);
    let found = commit::saga(&told);
    let p = or_undefined(found.clone().map(|s| Amount::Share(s.compensates)));
    out.push(&COMPENSATE, &x.at, p, &t);
    let ms = or_undefined(found.map(|s| Amount::Ms(s.visible_ms)));
    out.push(&VISIBLE, &x.at, ms, &t);
}
