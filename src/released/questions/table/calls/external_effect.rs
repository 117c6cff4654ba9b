//! Q60: What happens if {caller} sends {callee} the same request twice?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q60",
    slug: "external-effect",
    header: "Duplicates",
    text: "What happens if {caller} sends {callee} the same request twice?",
    scope: Scope::Effect,
    settled: "stated(call.{call}.idempotency.mode)",
    why: "Queues deliver again and callers retry. Only the receiver can recognise the repetition.",
    shows: &["D46"],
    rules: &["IDM-08"],
    recommend: &[Recommend::always(&[UNKNOWN])],
    options: &[
        Choice::new(
            "It takes effect twice",
            "There is no idempotency key: a card is charged twice, or a mail is sent twice.",
        )
        .writes(&[text("call.{call}.idempotency.mode", "none")]),
        Choice::new("Idempotency key", "Each repetition carries the same key, which {callee} stores with the effect.")
            .writes(&[
                text("call.{call}.idempotency.mode", "keyed"),
                set("call.{call}.idempotency.atomic_with_effect", Bool(true)),
            ]),
        Choice::new("Nothing", "It only reads, or sets a value: a repetition changes nothing.")
            .writes(&[text("call.{call}.idempotency.mode", "natural")]),
        NOT_KNOWN,
    ],
    open_at: Some("call.{call}.idempotency.mode"),
    cost_if_wrong: "A redelivery or a retry charges, ships or notifies twice.",
    other: Other { parses: "enum", hint: "one of the options", writes: &["call.{call}.idempotency.mode"] },
    ..super::PLAIN
};
