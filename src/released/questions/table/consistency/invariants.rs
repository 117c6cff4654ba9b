//! Q21: Which invariants of {dataset} must always hold?

use crate::released::questions::table::prelude::*;

const fn rule(fields: &'static [(&'static str, Literal)]) -> Write {
    add("dataset.{dataset}.invariants", Table(fields))
}

pub static QUESTION: Question = Question {
    id: "Q21",
    slug: "invariants",
    header: "Invariants",
    text: "Which invariants of {dataset} must always hold?",
    scope: Scope::Dataset,
    multi: true,
    exclusive: &["None across keys"],
    asked_when: "any(workload.*.mix.read < 1)",
    settled: "stated(dataset.{dataset}.invariants)",
    why: "Only invariants across keys or sites require coordination.",
    shows: &["D44"],
    rules: &["CON-08", "CON-09", "CON-10"],
    recommend: &[
        Recommend::when(r#"dataset.{dataset}.class = "identity""#, &["Unique"]),
        Recommend::when(r#"dataset.{dataset}.class in ["money", "inventory"]"#, &["Never negative"]),
        Recommend::always(&["None across keys"]),
    ],
    options: &[
        Choice::new("Unique", "Each name or number has one holder; two sites cannot both assign it.").writes(&[rule(
            &[("text", Text("each value has one holder")), ("scope", Text("key")), ("kind", Text("uniqueness"))],
        )]),
        Choice::new(
            "Never negative",
            "Stock or a balance never drops below zero; sites must share or reserve quantities.",
        )
        .writes(&[rule(&[
            ("text", Text("the amount is never negative")),
            ("scope", Text("key")),
            ("kind", Text("non_negative")),
        ])]),
        Choice::new("Sum kept", "A transfer is atomic; it spans keys and needs a transaction.").writes(&[rule(&[
            ("text", Text("transfers keep the sum")),
            ("scope", Text("cross_shard")),
            ("kind", Text("sum_preserved")),
        ])]),
        Choice::new(
            "None across keys",
            "Each key is independent: the cheapest design, often worth changing the data model for.",
        )
        .writes(&[rule(&[
            ("text", Text("no rule spans keys")),
            ("scope", Text("key")),
            ("kind", Text("none")),
        ])]),
    ],
    uses: &[rule(&[
        ("text", Text("the amount is never negative")),
        ("scope", Text("key")),
        ("kind", Text("non_negative")),
    ])],
    cost_if_wrong: "An invariant that is not stated is not enforced.",
    other: Other {
        parses: "text",
        hint: "the rule in one sentence; scope key, shard, cross-shard or global after a colon",
        writes: &["dataset.{dataset}.invariants"],
    },
    ..super::PLAIN
};
