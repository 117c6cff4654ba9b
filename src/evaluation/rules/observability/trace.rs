//! OBS-01: tracing is interrupted between services.

use crate::evaluation::rules::prelude::*;

rule!("OBS-01" "trace-breaks" Warn Justified Review, "tracing is interrupted between services", topic Tracing);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    if w.stated().call().is_empty() && w.stated().queue().is_empty() {
        return;
    }
    let v = w.validation();
    let mut t = out.trace();
    let no_id = v.correlation_id().absent();
    let propagates = t.take(v.propagation()) != Some(ValidationPropagation::None);
    let interrupted = no_id || !propagates;
    if interrupted {
        out.report(rule, &[&v.at], t, |mut finding| {
            let why = match (no_id, propagates) {
                (true, true) => "no correlation id is stated",
                (false, _) => "no trace context is propagated",
                (true, false) => "no correlation id is stated and no trace context is propagated",
            };
            let mut edits = Vec::new();
            if no_id {
                finding = finding.fields(["correlation_id"]);
                edits.push(Edit::set("validation.correlation_id", "traceparent"));
            }
            if !propagates {
                finding = finding.fields(["propagation"]);
                edits.push(Edit::set("validation.propagation", "w3c"));
            }
            finding.says(format!("{why}: requests cannot be followed across services")).fix(
                1,
                "propagate the W3C header traceparent through all services",
                edits,
            )
        });
    }
    for c in w.calls().filter(|c| *c.stated().trace_context() == Some(false)) {
        let mut t = out.trace();
        t.take(c.trace_context());
        out.report(rule, &[&c.at], t, |finding| {
            finding
                .says(phrase!("{} does not propagate the trace context: traces end there", c.at.named()))
                .fields(["trace_context"])
                .set(1, "propagate the header", "trace_context", true)
        });
    }
    for q in w.queues() {
        let mut t = out.trace();
        // The finding about the brief covers queues that do not state it.
        if *q.stated().trace_context() != Some(false) && interrupted || t.take(q.trace_context()) != Some(false) {
            continue;
        }
        out.report(rule, &[&q.at], t, |finding| {
            let mut finding = finding
                .says(phrase!("messages of {} carry no trace context: traces end there", q.id))
                .fields(["trace_context"]);
            if q.stated().trace_context().is_none() {
                let links = vec![Edit::set("validation.span_links_async", true)];
                finding = finding.because(FieldRef::single("validation", "span_links_async")).fix(
                    1,
                    "add trace ids to messages, and link the spans of consumers",
                    links,
                );
            }
            finding.set(1, "add the trace id to its messages", "trace_context", true)
        });
    }
}
