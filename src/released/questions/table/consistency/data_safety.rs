//! Q51: What must never happen to the data of {dataset}?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q51",
    slug: "data-safety",
    header: "Data safety",
    text: "What must never happen to the data of {dataset}?",
    scope: Scope::Dataset,
    asked_when: "exists(dataset.*)",
    settled: "stated(dataset.{dataset}.class)",
    why: "The worst outcome determines consistency, the loss limit and the behaviour during a network partition.",
    shows: &["D10", "D12", "D16"],
    rules: &["CON-12", "CON-15", "DUR-03", "IDM-07"],
    recommend: &[
        // These hold copies: search indexes, analytics, and caches beside another store.
        Recommend::when(
            r#"dataset.{dataset}.product in ["@in_memory"] and count(dataset.*) > 1 or dataset.{dataset}.product in ["@cache", "@search", "@analytics"]"#,
            &["Nothing critical"],
        ),
        // A store behind a cache is mostly read, so the money is in the other one.
        Recommend::when(r#"any(cache.*; store is "{dataset}") and count(dataset.*) > 1"#, &["Lost writes"]),
        // An object store holds files, whatever the system does with money.
        Recommend::when(r#"dataset.{dataset}.product in ["@objects"]"#, &["Lost writes"]),
        // Any server answers a read of ZooKeeper, in the order of its session.
        Recommend::when(r#"dataset.{dataset}.product = "@consensus_zab""#, &["Lost writes"]),
        Recommend::when(r#"dataset.{dataset}.product in ["@coordination"]"#, &["Outdated reads"]),
        Recommend::when(
            r#"brief.purpose says ["pay", "charg", "order", "booking", "bill", "invoic", "ticket", "checkout", "stock", "inventor", "reserv", "bank", "wallet", "ledger", "money", "trad", "auction", "purchas", "shop", "sale"]"#,
            &["Lost or doubled"],
        ),
        Recommend::when(
            r#"brief.purpose says ["platform", "identit", "auth", "permission", "login", "flag", "config"] or dataset.{dataset}.semantics in ["lock", "sequence"]"#,
            &["Outdated reads"],
        ),
        Recommend::always(&["Lost writes"]),
    ],
    options: &[
        Choice::new(
            "Lost writes",
            "Content of users: no confirmed write may be lost, and users must read their own writes.",
        )
        .writes(&[
            text("dataset.{dataset}.class", "user_content"),
            text("dataset.{dataset}.rpo", "0s"),
            set("dataset.{dataset}.operation.*.consistency", List(&[Text("ryw"), Text("mr")])),
        ]),
        Choice::new(
            "Lost or doubled",
            "Money or stock: no confirmed write may be lost, and every read must see the latest one.",
        )
        .writes(&[
            text("dataset.{dataset}.class", "money"),
            text("dataset.{dataset}.rpo", "0s"),
            text("dataset.{dataset}.operation.*.consistency", "linearizable"),
        ]),
        Choice::new(
            "Outdated reads",
            "Identity or configuration: every read must see the latest write, and none may be lost.",
        )
        .writes(&[
            text("dataset.{dataset}.class", "identity"),
            text("dataset.{dataset}.rpo", "0s"),
            text("dataset.{dataset}.operation.*.consistency", "linearizable"),
        ]),
        Choice::new(
            "Nothing critical",
            "A cache, an index or telemetry: the data can be lost or rebuilt, and reads may be stale.",
        )
        .writes(&[
            text("dataset.{dataset}.class", "cache")
                .when(r#"not (dataset.{dataset}.product is_in ["@search", "@analytics"])"#),
            text("dataset.{dataset}.class", "index").when(r#"dataset.{dataset}.product is_in ["@search"]"#),
            text("dataset.{dataset}.class", "telemetry").when(r#"dataset.{dataset}.product is "@analytics""#),
            set("dataset.{dataset}.system_of_record", Bool(false)),
            text("dataset.{dataset}.operation.*.consistency", "eventual"),
        ])
        .with(&[&[text("dataset.{dataset}.rpo", "unbounded")]]),
    ],
    uses: &[text("dataset.{dataset}.class", "money")],
    cost_if_wrong: "Guarantees are then chosen for the most sensitive data, which costs latency and availability.",
    other: Other {
        parses: "enum",
        hint: "the kind of data, such as inventory or telemetry",
        writes: &["dataset.{dataset}.class"],
    },
    ..super::PLAIN
};
