//! Stated latencies of services.

use super::report;
use crate::evaluation::rules::prelude::*;

/// A percentile below a lower one.
pub(super) fn percentiles(rule: &'static Rule, s: &ServiceView<'_>, out: &mut Out<'_>) {
    let Some(l) = s.stated().latency() else { return };
    let all = [("latency.p50", l.p50), ("latency.p99", l.p99), ("latency.p999", l.p999)];
    let stated: Vec<(&'static str, Span)> = all.into_iter().filter_map(|(field, ms)| Some((field, ms?))).collect_vec();
    let falls = stated.windows(2).find(|pair| pair[0].1.get() > pair[1].1.get());
    let Some(&[(low, fast), (high, slow)]) = falls else { return };
    let at = s.at.field(high);
    let both = [(&at, Shown::Ms(slow.get())), (&s.at.field(low), Shown::Ms(fast.get()))];
    report(rule, &at, both, out, |finding| {
        let name = |field: &'static str| field.trim_start_matches("latency.");
        finding.says(phrase!("{}: the {} ({fast}) exceeds the {} ({slow})", s.id, name(low), name(high))).fix(
            0,
            "swap them",
            vec![set(&s.at, low, slow.to_string()), set(&s.at, high, fast.to_string())],
        )
    });
}

/// A caller with a lower p99 than a service that each of its requests waits for.
pub(super) fn below_callee(rule: &'static Rule, c: &CallView<'_>, out: &mut Out<'_>) {
    let sometimes = c.stated().per_request().is_some_and(|n| n < 1.0)
        || c.stated().workloads().is_some()
        || c.stated().operations().is_some()
        || *c.stated().r#async() == Some(true)
        || c.stated().hedge().is_some()
        || c.stated().queue().is_some()
        || *c.stated().critical() == Some(false)
        || *c.stated().client_avail_dependency() == Some(CallClientAvailDependency::Soft)
        || c.stated().fallback().is_some_and(|f| f != Fallback::Block);
    if sometimes {
        return;
    }
    let (Some(caller), Some(callee)) = (c.caller(), c.callee()) else { return };
    // Requests that a cache answers do not wait for the callee.
    let cached =
        c.system().caches().any(|x| x.stated().on().as_ref().is_some_and(|on| on.id == *caller.id || on.id == *c.id));
    let p99 = |s: &ServiceView<'_>| s.stated().latency().as_ref().and_then(|l| l.p99);
    let (Some(own), Some(below)) = (p99(&caller), p99(&callee)) else { return };
    // A call takes no longer than its timeout.
    let longest = match *c.stated().timeout() {
        Some(Or::A(timeout)) => timeout.get().min(below.get()),
        _ => below.get(),
    };
    if cached || own.get() >= longest {
        return;
    }
    let both = [
        (&caller.at.field("latency.p99"), Shown::Ms(own.get())),
        (&callee.at.field("latency.p99"), Shown::Ms(below.get())),
    ];
    report(rule, &c.at, both, out, |finding| {
        let least = exact_span(longest);
        finding
            .says(phrase!("{} has a p99 of {own}, but waits for {}, whose p99 is {below}", caller.id, callee.id))
            .fix(0, phrase!("p99 = {least} for {}", caller.id), vec![set(&caller.at, "latency.p99", least.to_string())])
            .advise("state why most requests do not wait: a cache, fewer calls per request, or a fallback")
    });
}
