//! Q61: Do {writers} change the same items of {dataset}?

use crate::released::questions::table::prelude::*;

const fn writers(word: &'static str) -> Write {
    text("dataset.{dataset}.concurrent_writers", word)
}

pub static QUESTION: Question = Question {
    id: "Q61",
    slug: "writers",
    header: "Writers",
    text: "Do {writers} change the same items of {dataset}?",
    scope: Scope::SharedDataset,
    settled: "stated(dataset.{dataset}.concurrent_writers) or stated(dataset.{dataset}.conflict_policy)",
    why: "If two services read, change and write one item, the later write undoes the earlier one.",
    rules: &["TXN-11", "CON-11", "CON-12"],
    recommend: &[Recommend::always(&[UNKNOWN])],
    options: &[
        Choice::new("Separate items", "Each item has one writer; the others at most read it.")
            .writes(&[writers("one_per_key")]),
        Choice::new(
            "Same items with checks",
            "Several writers; a version check or a row lock rejects the write that lost.",
        )
        .writes(&[writers("many"), text("dataset.{dataset}.conflict_policy", "reject")]),
        Choice::new("Same items without checks", "Several writers, and the last write wins.")
            .writes(&[writers("many"), text("dataset.{dataset}.conflict_policy", "lww")]),
        NOT_KNOWN,
    ],
    open_at: Some("dataset.{dataset}.concurrent_writers"),
    cost_if_wrong: "One service silently overwrites the update of another.",
    other: Other { parses: "enum", hint: "one per key, or many", writes: &["dataset.{dataset}.concurrent_writers"] },
    ..super::PLAIN
};
