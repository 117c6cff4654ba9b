//! OVL-25: calls to a provider that hangs take all threads of their caller.

use crate::evaluation::numbers::served::{Cause, Slowdown, World, served};
use crate::evaluation::rules::deadlines::allotment::by_threads;
use crate::evaluation::rules::prelude::*;

rule!(
    "OVL-25" "provider-takes-all-threads" Warn Justified Outage, "a provider that hangs takes all threads of its caller",
    topic LongWait,
    headline "if {callee} hangs, it takes all threads of {caller}"; looks_back
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for c in w.calls().filter(CallView::is_awaited) {
        let (Some(caller), Some(provider)) = (c.caller(), c.callee().filter(ServiceView::is_external)) else {
            continue;
        };
        // DDL-03 reports a call without a timeout.
        let Some(Or::A(timeout)) = *c.stated().timeout() else { continue };
        let Some(threads) = w.threads_of(caller.id) else {
            continue;
        };
        // A stated slowdown has its own size, and other rules judge it.
        let is_stated =
            w.failures().any(|f| *f.stated().mode() == Some(FailureMode::DepSlow) && f.strikes(&provider.at));
        if is_stated || out.so_far(rule).any(|f| f.grade().is_proven() && f.at().contains(&threads.at)) {
            continue;
        }
        let world = World { slow: vec![(provider.at, Slowdown::Hang)], ..World::default() };
        let result = served(w, &world);
        let mut full = result.limits.iter().filter(|limit| limit.is_needed && limit.edge.is_none());
        // Free threads are of no use if every request is stated to fail without the provider.
        let is_vital = *c.stated().critical() == Some(true);
        let is_own = |cause: Cause| match cause {
            Cause::Gate { gate, is_moot, .. } => gate.at.field("") == threads.at && !(is_moot && is_vital),
            _ => false,
        };
        let Some((limit, after)) =
            full.find_map(|limit| Some((limit, limit.exhausted_after().filter(|_| is_own(limit.cause))?)))
        else {
            continue;
        };
        let t = limit.harm(w, &world).trace;
        if !t.is_proven() {
            continue;
        }
        out.report(rule, &[&c.at], t, |finding| {
            let text = format!("{}, so at the peak all its requests wait after {}", limit.text(w), show_ms(after));
            let finding = finding.says(text).fields(["timeout"]).because(threads.at.field("limit"));
            let finding = match by_threads(w, &c).filter(|shorter| shorter.get() < timeout.get()) {
                Some(shorter) => {
                    let held =
                        c.admitted_peak().unwrap_or(0.0) * shorter.get() / 1000.0 * f64::from(c.retry().attempts);
                    let words = format!(
                        "lower the timeout to {shorter}; \
                         the calls then hold {} threads, but one that timed out may still succeed",
                        held.ceil()
                    );
                    finding.set(0, words, "timeout", shorter.to_string())
                }
                None => finding,
            };
            finding.advise(format!(
                "limit the concurrent calls to {} and reject the others, or move them behind a queue",
                provider.id
            ))
        });
    }
}
