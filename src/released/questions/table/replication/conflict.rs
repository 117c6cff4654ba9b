//! Q19: How are concurrent writes to the same item of {dataset} resolved?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q19",
    slug: "conflict",
    header: "Conflict",
    text: "How are concurrent writes to the same item of {dataset} resolved?",
    scope: Scope::Dataset,
    asked_when: r#"dataset.{dataset}.cap_on_partition is "AP" or dataset.{dataset}.concurrent_writers is "many" or dataset.{dataset}.replication.scheme is_in ["leaderless_quorum", "multi_leader_lww", "multi_leader_vc", "crdt"]"#,
    settled: r#"stated(dataset.{dataset}.conflict_policy) or dataset.{dataset}.concurrent_writers is "one_per_key""#,
    why: "Where several sites accept writes, conflicts need a rule; many stores silently drop one write by default.",
    shows: &["D42"],
    rules: &["CON-11", "CON-12", "CON-15", "CLK-01"],
    recommend: &[
        Recommend::when(
            r#"dataset.{dataset}.semantics in ["counter", "set"] or dataset.{dataset}.replication.scheme = "crdt""#,
            &["Merge type"],
        ),
        // Merged versions cannot keep a balance or a stock.
        Recommend::when(CRITICAL_DATA, &["Cannot happen"]),
        // These products keep one version, by its timestamp.
        Recommend::when(QUORUM_PRODUCT, &["Last write wins"]),
        Recommend::always(&["App merges siblings"]),
    ],
    options: &[
        Choice::new("Cannot happen", "Each key has a single writer; the brief states which.")
            .writes(&[text("dataset.{dataset}.concurrent_writers", "one_per_key")]),
        Choice::new(
            "Merge type",
            "The data type merges automatically (CRDT): counters, sets, text; it cannot enforce invariants.",
        )
        .writes(&[
            text("dataset.{dataset}.concurrent_writers", "many"),
            text("dataset.{dataset}.conflict_policy", "crdt"),
            text("dataset.{dataset}.reconcile", "merge_fn"),
        ]),
        Choice::new("App merges siblings", "Both values are kept until the application merges them.").writes(&[
            text("dataset.{dataset}.concurrent_writers", "many"),
            text("dataset.{dataset}.conflict_policy", "vector_clock_siblings"),
            text("dataset.{dataset}.reconcile", "merge_fn"),
            text("dataset.{dataset}.replication.version_source", "vector_clock"),
            text("dataset.{dataset}.replication.scheme", "multi_leader_vc")
                .when(r#"dataset.{dataset}.replication.scheme = "multi_leader_lww""#),
        ]),
        Choice::new("Last write wins", "The later timestamp wins; one acknowledged write is silently dropped.").writes(
            &[
                text("dataset.{dataset}.concurrent_writers", "many"),
                text("dataset.{dataset}.conflict_policy", "lww"),
                text("dataset.{dataset}.reconcile", "none"),
                text("dataset.{dataset}.replication.scheme", "multi_leader_lww")
                    .when(r#"dataset.{dataset}.replication.scheme = "multi_leader_vc""#),
            ],
        ),
    ],
    uses: &[text("dataset.{dataset}.conflict_policy", "vector_clock_siblings")],
    cost_if_wrong: "Acknowledged writes are lost, or users see versions that are never merged.",
    other: Other { parses: "enum", hint: "app merge or reject", writes: &["dataset.{dataset}.conflict_policy"] },
    ..super::PLAIN
};
