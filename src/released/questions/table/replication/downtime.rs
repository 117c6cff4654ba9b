//! Q68: How long may writes to {dataset} stop in a failover?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q68",
    slug: "downtime",
    header: "Downtime",
    text: "How long may writes to {dataset} stop in a failover?",
    scope: Scope::Dataset,
    asked_when: r#"(count(region.*) > 1 or dataset.{dataset}.product is "@provider_fails_over") and exists(dataset.*) and not (dataset.{dataset}.system_of_record is false)"#,
    settled: "stated(dataset.{dataset}.rto)",
    why: "The limit (RTO) decides whether a person can promote a standby, or a majority has to elect a leader.",
    shows: &["D14"],
    rules: &["FLV-13"],
    recommend: &[
        Recommend::when(r#"dataset.{dataset}.product is "@provider_fails_over""#, &["5 min"]),
        Recommend::always(&["1 min"]),
    ],
    options: &[
        Choice::new("10 s", "Needs a consensus group; a failover manager takes longer.")
            .writes(&[text("dataset.{dataset}.rto", "10s")]),
        Choice::new("1 min", "Needs an automatic failover.").writes(&[text("dataset.{dataset}.rto", "1min")]),
        Choice::new("5 min", "Covers the usual failover of a managed database.")
            .writes(&[text("dataset.{dataset}.rto", "5min")]),
        Choice::new("1 h", "A person can decide, and promote a standby.")
            .writes(&[text("dataset.{dataset}.rto", "1h")]),
    ],
    open_at: Some("dataset.{dataset}.rto"),
    cost_if_wrong: "A short limit needs a third site; a long one is the length of the next outage.",
    other: Other { parses: "duration", hint: "15min", writes: &["dataset.{dataset}.rto"] },
    ..super::PLAIN
};
