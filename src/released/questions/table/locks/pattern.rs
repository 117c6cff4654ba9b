//! Q76: Which of these mechanisms is nearest to yours?

use crate::model::brief::flows::patterns::{CACHE, HOLD, JOBS, KEY, LOCK, OUTBOX, Pattern, SAGA, VERSION, WEBHOOK};
use crate::released::questions::table::prelude::*;

const LATER: &str = "No steps yet";

const fn offer(pattern: &Pattern, sets: &'static [&'static str]) -> Choice {
    Choice::new(pattern.title, pattern.about).of(sets).starts(pattern.name)
}

const SET: OptionSet = OptionSet { recommend: &[Recommend::always(&[LATER])], ..OptionSet::PLAIN };

pub static QUESTION: Question = Question {
    id: "Q76",
    slug: "flow-pattern",
    header: "Steps",
    text: "Which of these mechanisms is nearest to yours?",
    asked_when: r#"brief.trigger is_in ["pre_lock", "pre_txn", "pre_idempotency"]"#,
    settled: "exists(flow.*)",
    why: "It adds steps under your names, for you to adapt. A search then tries every order of them, with faults.",
    rules: &["FLW-01"],
    sets: &[
        OptionSet { name: "lock", when: Some(r#"brief.trigger is "pre_lock""#), ..SET },
        OptionSet { name: "transaction", when: Some(r#"brief.trigger is "pre_txn""#), ..SET },
        OptionSet { name: "key", ..SET },
    ],
    options: &[
        offer(LOCK, &["lock"]),
        offer(HOLD, &["lock"]),
        offer(VERSION, &["lock"]),
        offer(OUTBOX, &["transaction"]),
        offer(SAGA, &["transaction"]),
        offer(CACHE, &["transaction"]),
        offer(KEY, &["key"]),
        offer(WEBHOOK, &["key"]),
        offer(JOBS, &["key"]),
        Choice::new(LATER, "The screen Flows has all patterns, and takes your own steps.")
            .of(&["lock", "transaction", "key"])
            .skips("flow", "The steps are not written down."),
    ],
    open_at: Some("flow"),
    cost_if_wrong: "A race between two requests goes unnoticed.",
    other: Other { parses: "text", hint: "one of the options", writes: &[] },
    ..super::PLAIN
};
