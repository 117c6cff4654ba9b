//! SLO-11: the entry service is slower than the latency objective.

use super::latency;
use crate::evaluation::rules::prelude::*;

rule!(
    "SLO-11" "objective-faster-than-its-entry" Error Justified Latency, "the entry service is slower than the latency objective", topic Objectives, breaks [Objective],
    headline "the entry service is slower than the objective `{part}` allows"
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for (s, x) in latency(w) {
        let (Some(objective), Some(threshold)) = (*s.stated().objective(), *s.stated().threshold()) else { continue };
        let Some(entry) = x.stated().entry_service().as_ref().and_then(|e| w.service(e)) else { continue };
        let Some(l) = entry.stated().latency() else { continue };
        let all = [("latency.p50", 0.5, l.p50), ("latency.p99", 0.99, l.p99), ("latency.p999", 0.999, l.p999)];
        // A percentile above the objective may exceed the threshold.
        let missed = |(_, q, ms): &(&str, f64, Option<Span>)| {
            ms.is_some_and(|ms| ms.get() > threshold.get()) && *q <= objective.get() + 1e-12
        };
        let Some((field, _, Some(ms))) = all.into_iter().find(missed) else { continue };
        let mut t = out.trace();
        t.take(s.objective());
        t.take(s.threshold());
        t.note(entry.at.field(field), Origin::Stated, Shown::Ms(ms.get()));
        out.report(rule, &[&s.at], t, |finding| {
            let text = phrase!(
                "{objective} of requests must finish within {threshold}, but the {} of {} is {ms}",
                field.trim_start_matches("latency."),
                entry.id
            );
            let mut finding = finding.about(text).fields(["threshold"]).because(entry.at.field(field));
            // The first stated percentile that covers the objective.
            let covers = |(_, q, _): &(&str, f64, Option<Span>)| *q + 1e-12 >= objective.get();
            if let Some((.., Some(enough))) = all.into_iter().filter(|p| p.2.is_some()).find(covers) {
                finding = finding.set(0, format!("raise the threshold to {enough}"), "threshold", enough.to_string());
            }
            finding.advise(phrase!(
                "reduce the tail latency of {}: hedge slow calls, reduce fan-out, add a cache",
                entry.id
            ))
        });
    }
}
