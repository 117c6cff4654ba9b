//! RTY-09: an SDK, mesh or proxy may add hidden retries.

use crate::evaluation::rules::prelude::*;

rule!("RTY-09" "hidden-retries-unknown" Info Acknowledged Overload, "an SDK, mesh or proxy may add hidden retries", topic Retries);

fn check(rule: &'static Rule, c: &CallView<'_>, out: &mut Out<'_>) {
    // The retries of a product that is named in `via` are known.
    if c.stated().via().is_some() || c.stated().hidden_retries().is_none() && !c.retries() {
        return;
    }
    let mut t = out.trace();
    if t.take(c.hidden_retries()) != Some(CallHiddenRetries::Unknown) {
        return;
    }
    let attempts = c.take_attempts(&mut t);
    out.report(rule, &[&c.at], t, |finding| {
        let counted = if attempts == 1 { "single attempt".to_owned() } else { format!("{attempts} attempts") };
        finding
            .about(format!("retries by an SDK, mesh or proxy may multiply its {counted}"))
            .fields(["hidden_retries", "attempts"])
            .set(1, "find out, retry at one layer only, and state its attempts", "hidden_retries", "known")
    });
}
