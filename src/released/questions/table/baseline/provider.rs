//! Q53: Which availability does {callee} promise?

use crate::released::questions::table::prelude::*;

const fn promised(availability: &'static str) -> Write {
    text("service.{callee}.availability", availability)
}

pub static QUESTION: Question = Question {
    id: "Q53",
    slug: "provider",
    header: "Provider",
    text: "Which availability does {callee} promise?",
    scope: Scope::Provider,
    asked_when: "not (call.{call}.critical is false)",
    settled: "stated(service.{callee}.availability)",
    why: "A system is never more available than a provider that its requests need.",
    shows: &["D04"],
    rules: &["SLO-02", "SLO-03", "SLO-16"],
    recommend: &[Recommend::always(&[UNKNOWN])],
    options: &[
        Choice::new("99.9%", "It may be down for 43.2 minutes in 30 days.").writes(&[promised("99.9%")]),
        Choice::new("99.95%", "It may be down for 21.6 minutes in 30 days.").writes(&[promised("99.95%")]),
        Choice::new("99.99%", "It may be down for 4.32 minutes in 30 days.").writes(&[promised("99.99%")]),
        NOT_KNOWN,
    ],
    open_at: Some("service.{callee}.availability"),
    cost_if_wrong: "The provider alone may use more than the whole error budget.",
    other: Other { parses: "percent", hint: "99.5%, from its contract", writes: &["service.{callee}.availability"] },
    prompt: Some("type the percentage, or choose below"),
    ..Question::PLAIN
};
