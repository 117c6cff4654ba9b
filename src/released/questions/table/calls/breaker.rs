//! Q33: What does the caller do while the target of {call} is down?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q33",
    slug: "breaker",
    header: "Breaker",
    text: "What does the caller do while the target of {call} is down?",
    scope: Scope::Call,
    asked_when: "not (call.{call}.critical is false)",
    settled: "stated(call.{call}.fallback)",
    why: "A long outage of a dependency must not take its callers down.",
    shows: &["D04", "D49"],
    rules: &["OVL-06", "OVL-07", "SLO-02", "SLO-03"],
    recommend: &[
        Recommend::when(r#"kinds({call}) in ["write", "cas", "rmw", "multi_write", "delete"]"#, &["Fail fast"]),
        Recommend::always(&["Degrade"]),
    ],
    options: &[
        Choice::new("Degrade", "Return a cached or default response, marked as such.")
            .writes(&[text("call.{call}.fallback", "degrade")]),
        Choice::new("Fail fast", "Return an error immediately; the caller's threads stay free.")
            .writes(&[text("call.{call}.fallback", "fail_fast")]),
        Choice::new("Queue for later", "Accept the work and process it once the target is back.").writes(&[
            text("call.{call}.fallback", "queue"),
            text("call.{call}.queue", "{call}-later"),
            text("queue.{call}-later.on", "{call}"),
        ]),
        Choice::new("Wait", "No breaker: every request waits for its timeout, so the outage spreads to the callers.")
            .writes(&[text("call.{call}.fallback", "block"), text("call.{call}.breaker.kind", "none")]),
    ],
    uses: &[text("call.{call}.fallback", "block"), text("call.{call}.breaker.kind", "none")],
    cost_if_wrong: "A failed dependency takes its callers down.",
    other: Other { parses: "enum", hint: "cached or default", writes: &["call.{call}.fallback"] },
    ..super::PLAIN
};
