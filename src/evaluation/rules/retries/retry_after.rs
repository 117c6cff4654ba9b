//! RTY-07: retries ignore Retry-After.

use super::without;
use crate::evaluation::rules::prelude::*;

rule!("RTY-07" "retries-fight-the-limiter" Warn Justified Overload, "retries ignore Retry-After", topic Retries);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for c in w.calls().filter(|c| c.retry().attempts > 1) {
        let honour = c.honour_retry_after();
        let on = c.retry_on().value.unwrap_or_default();
        if !on.contains(&RetryOn::Throttled) || honour.value != Some(false) {
            continue;
        }
        let mut t = out.trace();
        t.take(c.retry_on());
        let retries = c.take_attempts(&mut t) - 1;
        t.take(honour);
        out.report(rule, &[&c.at], t, |finding| {
            finding
                .says(phrase!(
                    "{} retries throttled requests up to {retries} times and ignores Retry-After",
                    c.at.named()
                ))
                .fields(["honour_retry_after", "retry_on"])
                .set(0, "honour Retry-After", "honour_retry_after", true)
                .set(0, "do not retry throttled requests", "retry_on", without(&on, &[RetryOn::Throttled]))
        });
    }
}
