//! Q31: How long does {call} wait between attempts?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q31",
    slug: "backoff",
    header: "Backoff",
    text: "How long does {call} wait between attempts?",
    scope: Scope::Call,
    asked_when: "call.{call}.attempts > 1",
    settled: "stated(call.{call}.backoff.kind) or stated(call.{call}.backoff.base)",
    why: "Retry delays determine whether a recovering service gets relief.",
    shows: &["D24", "D27"],
    rules: &["RTY-03", "RTY-06", "RTY-07", "RTY-11", "DDL-02"],
    recommend: &[Recommend::always(&["Exponential with full jitter"])],
    sets: &[OptionSet {
        name: "hint",
        after: &["*"],
        header: Some("Server hint"),
        text: Some("What does {call} do with a Retry-After from the server?"),
        settled: "stated(call.{call}.honour_retry_after)",
        recommend: &[Recommend::always(&["Honour the hint"])],
        ..OptionSet::PLAIN
    }],
    options: &[
        Choice::new("Exponential with full jitter", "Delays grow and are randomised, so callers do not retry in sync.")
            .writes(&[text("call.{call}.backoff.kind", "exponential"), text("call.{call}.backoff.jitter", "full")]),
        Choice::new("Exponential without jitter", "Delays grow, but all callers retry at the same moments.")
            .writes(&[text("call.{call}.backoff.kind", "exponential"), text("call.{call}.backoff.jitter", "none")]),
        Choice::new("Fixed delay", "The delay is constant; callers retry in sync.").writes(&[
            text("call.{call}.backoff.kind", "fixed"),
            entry("call.{call}.backoff.base", EntryKind::Duration, Text("100ms")),
            text("call.{call}.backoff.jitter", "none"),
        ]),
        Choice::new("No wait", "Retries start immediately and add load when the service is weakest.")
            .writes(&[text("call.{call}.backoff.kind", "none"), text("call.{call}.backoff.jitter", "none")]),
        Choice::new("Honour the hint", "Follow Retry-After or pushback from the server.")
            .of(&["hint"])
            .writes(&[set("call.{call}.honour_retry_after", Bool(true))]),
        Choice::new("Ignore the hint", "The caller ignores the server's rate limiting.")
            .of(&["hint"])
            .writes(&[set("call.{call}.honour_retry_after", Bool(false))]),
    ],
    uses: &[
        text("call.{call}.backoff.kind", "fixed"),
        text("call.{call}.backoff.base", "100ms"),
        text("call.{call}.backoff.jitter", "none"),
    ],
    cost_if_wrong: "After a short outage, all callers return at the same moment.",
    other: Other {
        parses: "backoff",
        hint: "50ms x2 up to 2s full",
        writes: &[
            "call.{call}.backoff.base",
            "call.{call}.backoff.factor",
            "call.{call}.backoff.cap",
            "call.{call}.backoff.jitter",
        ],
    },
    ..super::PLAIN
};
