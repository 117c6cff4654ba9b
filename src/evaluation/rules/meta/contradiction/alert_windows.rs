//! Alert pairs whose short window is not the shorter one.

use super::report;
use crate::evaluation::rules::prelude::*;

pub(super) fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for s in w.slos() {
        for (i, pair) in s.stated().alert_pairs().elements().enumerate() {
            let (Some(long), Some(short)) = (pair.long, pair.short) else { continue };
            if short.get() < long.get() {
                continue;
            }
            let pairs = s.at.field("alert_pairs");
            let both = [(&pairs, Shown::Ms(short.get())), (&pairs, Shown::Ms(long.get()))];
            report(rule, &pairs, both, out, |finding| {
                let finding = finding.says(phrase!(
                    "{}: the short window of alert pair {} ({short}) is not shorter than its long window ({long})",
                    s.id,
                    i + 1
                ));
                let write = |field: &str, time: Span| Edit::set(format!("{pairs}[{i}].{field}"), time.to_string());
                if short.get() > long.get() {
                    finding.fix(0, "swap them", vec![write("short", long), write("long", short)])
                } else {
                    let twelfth = exact_span((long.get() / 12.0).max(60_000.0));
                    finding.fix(0, "use a twelfth of the long window", vec![write("short", twelfth)])
                }
            });
            break;
        }
    }
}
