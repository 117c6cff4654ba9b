//! Q16: Which kind of data is {dataset}?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q16",
    slug: "data-class",
    header: "Data class",
    text: "Which kind of data is {dataset}?",
    scope: Scope::Dataset,
    settled: "stated(dataset.{dataset}.class)",
    creates: Some("dataset.{new}"),
    why: "The kind of data determines how much may be lost or stale; the recommendations for consistency, RPO and partition behaviour follow from it.",
    rules: &["CON-12", "CON-15", "MET-02"],
    recommend: &[
        Recommend::when(r#"dataset.{dataset}.semantics in ["lock", "sequence"]"#, &["Identity or config"]),
        Recommend::when(r#"dataset.{dataset}.product in ["@coordination"]"#, &["Identity or config"]),
        Recommend::always(&["User content"]),
    ],
    options: &[
        Choice::new(
            "Money or stock",
            "Never lost or spent twice: suggests linearizable reads, rejected writes during partitions and zero data \
             loss.",
        )
        .writes(&[text("dataset.{dataset}.class", "money")]),
        Choice::new(
            "Identity or config",
            "Must be consistent everywhere: suggests linearizable reads and rejected writes during partitions.",
        )
        .writes(&[text("dataset.{dataset}.class", "identity")]),
        Choice::new(
            "User content",
            "Must not be lost; order across users is less important: suggests read-your-writes.",
        )
        .writes(&[text("dataset.{dataset}.class", "user_content")]),
        Choice::new("Cache or telemetry", "May be lost or rebuilt: suggests the cheapest and fastest option.").writes(
            &[text("dataset.{dataset}.class", "cache"), set("dataset.{dataset}.system_of_record", Bool(false))],
        ),
    ],
    uses: &[text("dataset.{dataset}.class", "money")],
    cost_if_wrong: "Guarantees are then chosen for the most sensitive kind, which costs latency and availability.",
    other: Other {
        parses: "list of datasets",
        hint: "orders money, cart user_content; the first name replaces {dataset}, the others are added",
        writes: &["dataset.{new}.class"],
    },
    ..super::PLAIN
};
