//! Q52: How do requests divide at {fork}, between {fork_callees}?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q52",
    slug: "request-kinds",
    header: "Requests",
    text: "How do requests divide at {fork}, between {fork_callees}?",
    asked_when: "exists(service.{fork})",
    settled: "stated(call.*.workloads) or stated(call.*.per_request)",
    why: "Until this is answered, every request is counted on every branch, and loads behind the fork are upper bounds.",
    shows: &["D28"],
    rules: &["OVL-02", "SLO-02"],
    recommend: &[Recommend::always(&[UNKNOWN])],
    options: &[
        Choice::new("Every request takes all", "Each request makes every call of every fork once.")
            .writes(&[set("call.{branches}.per_request", Int(1))]),
        NOT_KNOWN,
    ],
    open_at: Some("service.{fork_or_service}"),
    cost_if_wrong: "Loads behind the fork are too high, and every request seems to need every service.",
    other: Other {
        parses: "requests",
        hint: "kinds of request with their services, as in browse 85%: {first_branch}; order 15%: {second_branch}",
        writes: &["workload.*.rate_peak", "call.*.workloads"],
    },
    prompt: Some("name share: services; name share: services"),
    ..Question::PLAIN
};
