//! TXN-13: a compensation is tried once, and its failure is ignored.

use super::saga::{compensated, is_saga, name, write};
use crate::evaluation::rules::prelude::*;

rule!("TXN-13" "compensation-tried-once" Error Justified Data, "a compensation that fails is not repeated", topic Transactions, breaks [Atomicity]);

fn check(rule: &'static Rule, x: &TransactionView<'_>, out: &mut Out<'_>) {
    let ignored =
        compensated(x).into_iter().filter(|(_, step)| step.on_failure == Some(OnFailure::Ignore)).collect_vec();
    let Some((first, step)) = ignored.first().filter(|_| is_saga(x)) else { return };
    let mut t = out.trace();
    t.take(x.protocol());
    t.note(x.at.field("steps"), Origin::Stated, Shown::Word("on_failure = ignore"));
    out.report(rule, &[&x.at], t, |finding| {
        // The compensation runs at the same service as its step, so it fails as often.
        let later = x.stated().steps().elements().skip(first + 1).filter_map(|step| step.fail_rate);
        let needed = 1.0 - later.map(|rate| 1.0 - rate.get()).product::<f64>();
        let stuck = step.fail_rate.map(|rate| rate.get() * needed).filter(|share| *share > 0.0);
        let share = stuck.map_or_else(String::new, |share| format!(" in {} of 100,000 sagas", show_short(share * 1e5)));
        let names = crate::text::join(ignored.iter().map(|(i, step)| name(*i, step)), "and");
        let edits = |word: &str| ignored.iter().map(|(i, _)| write(x, *i, "on_failure", word)).collect_vec();
        finding
            .about(format!("the compensation of {names} is tried once; if it fails, the step stays in effect{share}"))
            .fields(["steps"])
            .fix(2, "store the compensation, and repeat it until it succeeds", edits("retry"))
            .fix(2, "hand a failed compensation to a person", edits("park"))
    });
}
