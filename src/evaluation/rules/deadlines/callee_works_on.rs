//! DDL-08: the time limit of a service is longer than any caller waits.

use crate::evaluation::rules::prelude::*;

rule!("DDL-08" "time-limit-above-timeout" Warn Justified Latency, "a service may work longer than its callers wait", topic Deadlines, scan IN_FILES);

const IN_FILES: InFiles = InFiles {
    one: "{} works longer than its caller waits",
    many: "{} services work longer than their callers wait",
    ..InFiles::new(180, Proof::Never)
};

/// The time for which a caller waits, if it is stated and finite.
fn wait(c: &CallView<'_>) -> Option<f64> {
    match c.stated().timeout() {
        Some(Or::A(timeout)) if c.is_awaited() => Some(timeout.get()),
        _ => None,
    }
}

fn check(rule: &'static Rule, s: &ServiceView<'_>, out: &mut Out<'_>) {
    let Some(limit) = *s.stated().time_limit() else { return };
    // One caller that waits longer, or not at all, can need the whole time.
    let waits: Option<Vec<_>> = s.system().calls_to(s.id).map(|c| Some((wait(&c)?, c))).collect();
    let Some((longest, call)) = waits.into_iter().flatten().max_by(|a, b| a.0.total_cmp(&b.0)) else { return };
    // Limits are set in whole seconds, and one more makes no difference.
    if limit.get() <= longest + 1000.0 {
        return;
    }
    let mut t = out.trace();
    t.take(s.time_limit());
    t.take(call.timeout());
    out.report(rule, &[&s.at], t, |finding| {
        let (shorter, seconds) = (round_span(longest, false), |ms: f64| show_short(ms / 1000.0));
        let text = phrase!(
            "a request may take {}s, but {} gives up after {}s; work continues after the caller has reported a failure",
            seconds(limit.get()),
            call.at.named(),
            seconds(longest)
        );
        finding
            .about(text)
            .fields(["time_limit"])
            .because(call.at.field("timeout"))
            .set(0, format!("limit a request to {shorter}"), "time_limit", shorter)
            .advise("move long work to a queue, and respond at once")
    });
}
