//! DDL-04: the timeout cuts off healthy calls.

use super::fit::suggested;
use super::healthy::round_trip;
use super::{timeout_ms, waits};
use crate::evaluation::rules::prelude::*;

rule!(
    "DDL-04" "timeout-below-normal-latency" Error Justified Outage, "the timeout cuts off healthy calls", topic Deadlines,
    headline "healthy calls to {callee} time out"
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for c in w.calls().filter(waits) {
        let (Some(callee), Some(timeout)) = (c.callee(), timeout_ms(&c)) else { continue };
        let mut t = out.trace();
        let Some(p99) = out.needed(t.num(c.latency_p99()), rule, &c.at, &t) else { continue };
        let mut network = out.trace();
        let rtt = round_trip(w, c.caller().as_ref(), &callee, &mut network);
        t.include(&network, timeout >= p99);
        if timeout >= p99 + rtt {
            continue;
        }
        t.take(c.timeout());
        // A caller that responds without the call cuts it off by design.
        let soft = c.client_avail_dependency().value == Some(CallClientAvailDependency::Soft);
        out.report_at(if soft { Severity::Warn } else { Severity::Error }, rule, &[&c.at], t, |finding| {
            let p50 = c.latency().p50;
            let (share, slow) = match p50.filter(|p50| timeout < p50 + rtt) {
                Some(p50) => ("50%", p50 + rtt),
                None => ("1%", p99 + rtt),
            };
            let text = phrase!(
                "{} times out after {}, but {share} of healthy responses from {} take {} or longer",
                c.at.named(),
                show_ms(timeout),
                callee.id,
                show_ms(slow)
            );
            let (longer, why) = Some(suggested(w, &c))
                .filter(|(own, _)| own.get() >= p99 + rtt)
                .unwrap_or_else(|| (rounded_up(p99 + rtt), "the p99 of the callee plus a round trip".into()));
            let mut finding = finding
                .says(text)
                .fields(["timeout"])
                .because(c.latency_p99().at)
                .condition(format!("the timeout is below {}", show_ms(p99 + rtt)));
            // The short timeout of an optional call is what keeps its caller within a latency objective.
            if !soft || !outlasts_objective(&c, longer.get()) {
                finding =
                    finding.set(0, format!("raise the timeout to {longer} ({why})"), "timeout", longer.to_string());
            }
            finding.advise("reduce the tail latency of the callee, or hedge reads at its p95 with a budget")
        });
    }
}

/// Whether a time exceeds the latency objective of a workload that makes a call.
fn outlasts_objective(c: &CallView<'_>, ms: f64) -> bool {
    let (w, Some(caller)) = (c.system(), c.caller()) else { return false };
    for slo in w.slos().filter(|slo| *slo.stated().sli() == Some(Sli::Latency)) {
        let (Some(workload), Some(threshold)) = (slo.stated().workload(), slo.stated().threshold()) else { continue };
        let Some(place) = w.stated().workload().get_index_of(&workload.id) else { continue };
        if ms > threshold.get() && c.made_for(&workload.id) && w.graph.reaches(place, caller.id) {
            return true;
        }
    }
    false
}
