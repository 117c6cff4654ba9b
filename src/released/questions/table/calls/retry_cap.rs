//! Q32: What limits the retries of {call} during an outage?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q32",
    slug: "retry-cap",
    header: "Retry cap",
    text: "What limits the retries of {call} during an outage?",
    scope: Scope::Call,
    asked_when: "call.{call}.attempts > 1",
    settled: "stated(call.{call}.retry_budget.kind) or stated(call.{call}.retry_budget.fraction)",
    why: "A limit on retries separates a short dip from a self-sustaining outage.",
    shows: &["D22", "D23", "D32"],
    rules: &["RTY-04", "RTY-05"],
    recommend: &[Recommend::always(&["10% budget"])],
    options: &[
        Choice::new("10% budget", "At most one retry per ten first attempts; the load grows by 10% at most.").writes(
            &[text("call.{call}.retry_budget.kind", "ratio"), set("call.{call}.retry_budget.fraction", Num(0.1))],
        ),
        Choice::new("Token bucket", "500 tokens, 14 per retry: allows a short burst, then almost none.").writes(&[
            text("call.{call}.retry_budget.kind", "token_bucket"),
            set("call.{call}.retry_budget.tokens", Int(500)),
            set("call.{call}.retry_budget.cost", Int(14)),
        ]),
        Choice::new("Breaker only", "No budget: retries stop when the breaker opens; until then they multiply.")
            .writes(&[text("call.{call}.retry_budget.kind", "none"), text("call.{call}.breaker.kind", "rate")]),
        Choice::new("Nothing", "No budget and no breaker: every failed call is retried up to its limit.")
            .writes(&[text("call.{call}.retry_budget.kind", "none"), text("call.{call}.breaker.kind", "none")]),
    ],
    uses: &[text("call.{call}.retry_budget.kind", "none")],
    cost_if_wrong: "The load stays multiplied after the failure is fixed, and the system does not recover.",
    other: Other {
        parses: "percent",
        hint: "20%; retries per first attempt",
        writes: &["call.{call}.retry_budget.fraction"],
    },
    ..super::PLAIN
};
