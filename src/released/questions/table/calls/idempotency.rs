//! Q30: Is it safe to apply a write to {dataset} twice?

use crate::released::questions::table::prelude::*;

/// Queues whose consumers write to the dataset.
const DELIVERED: &str = "stated(operations) and touches({dataset})";

pub static QUESTION: Question = Question {
    id: "Q30",
    slug: "idempotency",
    header: "Idempotency",
    text: "Is it safe to apply a write to {dataset} twice?",
    scope: Scope::Dataset,
    asked_when: r#"any(call.*.attempts > 1) or exists(queue.*) or exists(transaction.*) or brief.trigger is_in ["pre_lock", "pre_txn", "pre_idempotency"]"#,
    settled: r#"exists(dataset.{dataset}.operation.*) and not any(dataset.{dataset}.operation.*; not (kind is_in ["read", "scan", "multi_read"]) and not stated(idempotent))"#,
    why: "A caller without a response cannot know whether the write happened; only the receiver can make a retry safe.",
    shows: &["D24", "D46", "D47"],
    rules: &["RTY-01", "IDM-01", "IDM-02", "IDM-03", "IDM-05", "IDM-06"],
    recommend: &[Recommend::always(&["Key with stored result"])],
    sets: &[OptionSet {
        name: "operation",
        after: &["Mixed by operation"],
        scope: Some(Scope::Operation),
        header: Some("Repeatable"),
        text: Some("Is it safe to send {operation} on {dataset} twice?"),
        settled: "stated(dataset.{dataset}.operation.{operation}.idempotent)",
        recommend: &[Recommend::always(&["Repeatable by key"])],
        ..OptionSet::PLAIN
    }],
    options: &[
        Choice::new("Naturally", "It sets a value or upserts: a repeat changes nothing.").writes(&[
            text("dataset.{dataset}.operation.*.idempotent", "natural").pick(WRITES),
            text("call.*.idempotency.mode", "natural").pick("touches({dataset})"),
            text("queue.*.idempotency.mode", "natural").pick(DELIVERED),
        ]),
        Choice::new(
            "Key with stored result",
            "The caller sends one key for each action; it is stored with the effect, and repeats are ignored.",
        )
        .writes(&[
            text("dataset.{dataset}.operation.*.idempotent", "keyed").pick(WRITES),
            text("call.*.idempotency.mode", "keyed").pick("touches({dataset})"),
            text("call.*.idempotency.key_source", "client_intent").pick("touches({dataset})"),
            set("call.*.idempotency.atomic_with_effect", Bool(true)).pick("touches({dataset})"),
            text("queue.*.idempotency.mode", "keyed").pick(DELIVERED),
            set("queue.*.idempotency.atomic_with_effect", Bool(true)).pick(DELIVERED),
        ]),
        Choice::new("No", "A repeat takes effect twice, so the write must not be retried once it was sent.").writes(&[
            text("dataset.{dataset}.operation.*.idempotent", "no").pick(WRITES),
            text("call.*.idempotency.mode", "none").pick("touches({dataset})"),
            text("queue.*.idempotency.mode", "none").pick(DELIVERED),
        ]),
        Choice::new("Mixed by operation", "Different writes need different answers; one more question each."),
        Choice::new("Repeatable as is", "It sets a value or upserts; a repeat changes nothing.")
            .of(&["operation"])
            .writes(&[text("dataset.{dataset}.operation.{operation}.idempotent", "natural")]),
        Choice::new("Repeatable by key", "A key and the stored result make repeats safe.")
            .of(&["operation"])
            .writes(&[text("dataset.{dataset}.operation.{operation}.idempotent", "keyed")]),
        Choice::new("Not repeatable", "It must not be sent twice.")
            .of(&["operation"])
            .writes(&[text("dataset.{dataset}.operation.{operation}.idempotent", "no")]),
    ],
    uses: &[text("dataset.{dataset}.operation.*.idempotent", "no").pick(WRITES)],
    cost_if_wrong: "A retry after a lost response charges, ships or counts twice.",
    other: Other { parses: "duration", hint: "72h; a key with this window", writes: &["call.*.idempotency.window"] },
    ..super::PLAIN
};
