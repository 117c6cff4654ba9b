//! Q46: Can one request be followed from end to end?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q46",
    slug: "tracing",
    header: "Tracing",
    text: "Can one request be followed from end to end?",
    asked_when: "count(service.*) > 1",
    settled: "stated(validation.propagation) or stated(validation.correlation_id)",
    why: "Retry amplification, lost hops and late duplicates are visible only in traces.",
    shows: &["D20"],
    rules: &["OBS-01", "OBS-02"],
    recommend: &[Recommend::always(&["With queues and retries"])],
    options: &[
        Choice::new(
            "With queues and retries",
            "The W3C trace context passes through queues, and each attempt is numbered.",
        )
        .writes(&[
            text("validation.propagation", "w3c"),
            text("validation.correlation_id", "traceparent"),
            set("validation.span_links_async", Bool(true)),
            set("validation.attempt_number_recorded", Bool(true)),
        ]),
        Choice::new("Direct calls only", "W3C traces end at the first queue.").writes(&[
            text("validation.propagation", "w3c"),
            text("validation.correlation_id", "traceparent"),
            set("validation.span_links_async", Bool(false)),
        ]),
        Choice::new("Logs with an id", "Logs can be searched, but order and durations are missing.").writes(&[
            text("validation.propagation", "none"),
            entry("validation.correlation_id", EntryKind::Text, Text("x-request-id")),
        ]),
        Choice::new("No", "Retries and lost hops are invisible.")
            .writes(&[text("validation.propagation", "none"), set("validation.attempt_number_recorded", Bool(false))])
            .skips("validation.correlation_id", "No id is passed on."),
    ],
    uses: &[text("validation.propagation", "none"), set("validation.attempt_number_recorded", Bool(false))],
    cost_if_wrong: "During an incident, it is unclear which hop lost or retried the request.",
    other: Other {
        parses: "text",
        hint: "the header or field that carries the id",
        writes: &["validation.correlation_id"],
    },
    ..super::PLAIN
};
