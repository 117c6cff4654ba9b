//! RTY-08: permanent errors are retried.

use super::without;
use crate::evaluation::rules::prelude::*;

rule!("RTY-08" "retries-of-permanent-errors" Warn Never Overload, "permanent errors are retried", topic Retries);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for c in w.calls().filter(|c| c.retry().attempts > 1) {
        let on = c.retry_on().value.unwrap_or_default();
        if !on.contains(&RetryOn::Permanent) {
            continue;
        }
        let mut t = out.trace();
        t.take(c.retry_on());
        let retries = c.take_attempts(&mut t) - 1;
        out.report(rule, &[&c.at], t, |finding| {
            finding
                .says(phrase!(
                    "{} retries permanent errors up to {retries} times, although no retry can succeed",
                    c.at.named()
                ))
                .fields(["retry_on"])
                .set(0, "do not retry permanent errors", "retry_on", without(&on, &[RetryOn::Permanent]))
        });
    }
}
