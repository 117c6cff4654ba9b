//! Q12: How stale may reads of {dataset} be?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q12",
    slug: "freshness",
    header: "Freshness",
    text: "How stale may reads of {dataset} be?",
    scope: Scope::Dataset,
    asked_when: r#"not (all(dataset.{dataset}.operation.*.consistency in ["strict_serializable", "linearizable"]))"#,
    settled: "stated(dataset.{dataset}.staleness_bound)",
    why: "A stated bound turns replication lag into an alert instead of a surprise.",
    shows: &["D11", "D16", "D55"],
    rules: &["CON-14"],
    recommend: &[
        Recommend::when(CRITICAL_DATA, &["Never old"]),
        Recommend::when(r#"dataset.{dataset}.class in ["telemetry", "log"]"#, &["Up to 1 min"]),
        Recommend::always(&["Up to 1 s"]),
    ],
    options: &[
        Choice::new("Never old", "Every read returns the latest write, from the leader or a quorum.")
            .writes(&[text("dataset.{dataset}.staleness_bound", "0s")]),
        Choice::new("Up to 1 s", "Close to real time: nearby replicas may respond while their lag is small.")
            .writes(&[text("dataset.{dataset}.staleness_bound", "1s")]),
        Choice::new("Up to 1 min", "Feeds and dashboards: any monitored replica may respond.")
            .writes(&[text("dataset.{dataset}.staleness_bound", "1min")]),
        Choice::new("Any age", "Analytics: the age is displayed but not limited.")
            .writes(&[text("dataset.{dataset}.staleness_bound", "unbounded")]),
    ],
    uses: &[text("dataset.{dataset}.staleness_bound", "0s")],
    cost_if_wrong: "Reads pay for an unnecessary quorum, or users act on stale data.",
    other: Other { parses: "duration", hint: "500ms", writes: &["dataset.{dataset}.staleness_bound"] },
    ..super::PLAIN
};
