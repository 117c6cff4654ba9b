//! Q17: Which consistency does {operation} on {dataset} need?

use crate::released::questions::table::prelude::*;

const OTHER_DATA: &str = r#"not (dataset.{dataset}.class in ["money", "inventory", "identity"] or dataset.{dataset}.semantics in ["lock", "sequence"])"#;

pub static QUESTION: Question = Question {
    id: "Q17",
    slug: "consistency",
    header: "Consistency",
    text: "Which consistency does {operation} on {dataset} need?",
    scope: Scope::Operation,
    settled: "stated(dataset.{dataset}.operation.{operation}.consistency)",
    creates: Some("dataset.{dataset}.operation.{new}"),
    why: "All other choices are checked against this claim, and `dsbench verify` searches for violations of it.",
    shows: &["D10", "D11", "D12"],
    rules: &["CON-01", "CON-02", "CON-03", "CON-04", "CON-05", "CON-06", "CON-16", "QUO-06"],
    recommend: &[Recommend::when(CRITICAL_DATA, &["Latest always"]), Recommend::always(&["Own writes"])],
    options: &[
        Choice::new(
            "Latest always",
            "Every read returns the latest completed write (linearizable); it fails during a partition without a \
             quorum.",
        )
        .writes(&[text("dataset.{dataset}.operation.{operation}.consistency", "linearizable")]),
        Choice::new("Own writes", "Users see their own writes and never older data than before (session guarantees).")
            .writes(&[set("dataset.{dataset}.operation.{operation}.consistency", List(&[Text("ryw"), Text("mr")]))]),
        Choice::new("Cause before effect", "Effects are never visible before their causes (causal).")
            .writes(&[text("dataset.{dataset}.operation.{operation}.consistency", "causal")]),
        Choice::new("Eventually", "Replicas converge eventually; until then, reads may return any order and age.")
            .writes(&[text("dataset.{dataset}.operation.{operation}.consistency", "eventual")]),
    ],
    uses: &[
        text("dataset.{dataset}.operation.{operation}.consistency", "linearizable").when(CRITICAL_DATA),
        set("dataset.{dataset}.operation.{operation}.consistency", List(&[Text("ryw")])).when(OTHER_DATA),
    ],
    cost_if_wrong: "A stronger claim than necessary costs latency and availability; a weaker one shows users wrong data.",
    other: Other {
        parses: "consistency level",
        hint: "serializable, snapshot, or bounded 5s",
        writes: &["dataset.{dataset}.operation.{operation}.consistency"],
    },
    ..super::PLAIN
};
