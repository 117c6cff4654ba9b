//! Q20: How much acknowledged data of {dataset} may a disaster lose?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q20",
    slug: "loss-limit",
    header: "Loss limit",
    text: "How much acknowledged data of {dataset} may a disaster lose?",
    scope: Scope::Dataset,
    asked_when: "not (dataset.{dataset}.system_of_record is false)",
    settled: "stated(dataset.{dataset}.rpo)",
    why: "The limit (RPO) decides between synchronous and asynchronous replication.",
    shows: &["D16"],
    rules: &["FLV-02", "DUR-01", "DUR-03", "DUR-04", "DUR-06", "CON-15"],
    recommend: &[
        Recommend::when(
            r#"dataset.{dataset}.class in ["money", "inventory", "identity"] or dataset.{dataset}.semantics in ["lock", "sequence"] or dataset.{dataset}.cap_on_partition = "CP""#,
            &["Nothing"],
        ),
        Recommend::when(r#"dataset.{dataset}.class in ["cache", "session"]"#, &["Up to a day"]),
        Recommend::always(&["Up to 1 s"]),
    ],
    options: &[
        Choice::new("Nothing", "None: every commit waits for a replica in a second location.")
            .writes(&[text("dataset.{dataset}.rpo", "0s")]),
        Choice::new("Up to 1 s", "A nearby standby confirms most writes; the last second may be lost.")
            .writes(&[text("dataset.{dataset}.rpo", "1s")]),
        Choice::new("Up to 1 min", "Asynchronous replication, with an alert on its lag.")
            .writes(&[text("dataset.{dataset}.rpo", "1min")]),
        Choice::new("Up to a day", "Backups only: everything since the last one may be lost, up to 1 day.")
            .writes(&[text("dataset.{dataset}.rpo", "1d")]),
    ],
    uses: &[text("dataset.{dataset}.rpo", "0s")],
    cost_if_wrong: "Every write waits for a distant replica that may be unnecessary, or the latest writes are lost.",
    other: Other { parses: "duration", hint: "5min", writes: &["dataset.{dataset}.rpo"] },
    ..super::PLAIN
};
