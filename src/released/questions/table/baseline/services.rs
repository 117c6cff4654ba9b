//! Q50: Which services and databases handle a request?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q50",
    slug: "services",
    header: "Services",
    text: "Which services and databases handle a request?",
    settled: "exists(service.*) and not begun(service.front)",
    why: "Load, timeouts and retries are calculated along the calls between services.",
    shows: &["D19", "D20"],
    rules: &["DDL-03", "TXN-10", "TXN-11", "IDM-08", "SLO-16"],
    recommend: &[
        Recommend::when(r#"brief.purpose = "Orders or payments""#, &["Orders and payments"]),
        Recommend::when(r#"brief.purpose = "Event processing""#, &["Queue and workers"]),
        Recommend::when(r#"brief.purpose = "Internal platform""#, &["One service"]),
        Recommend::always(&["Web and API"]),
    ],
    options: &[
        Choice::typed("Web and API", "web -> api -> db"),
        Choice::typed("Orders and payments", "web -> orders -> payments, db"),
        Choice::typed("Queue and workers", "api -> queue -> worker -> db"),
        Choice::typed("One service", "app -> db"),
    ],
    open_at: Some("service"),
    cost_if_wrong: "Without services there are no numbers about load and retries.",
    other: Other {
        parses: "services",
        hint: "web -> orders -> payments, postgres; an arrow calls, a comma separates callees, bank:external names a kind",
        writes: &["service.*.datasets", "call.*.from", "call.*.to", "queue.*.on", "dataset.*.operation"],
    },
    prompt: Some("type your own, or accept an example"),
    ..Question::PLAIN
};
