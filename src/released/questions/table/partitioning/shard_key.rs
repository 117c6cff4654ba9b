//! Q38: Which key determines the shard of an item in {dataset}?

use crate::released::questions::table::prelude::*;

const BEST: &str = "Best candidate";
const ALWAYS: &[&str] = &["candidates", "kinds"];

pub static QUESTION: Question = Question {
    id: "Q38",
    slug: "shard-key",
    header: "Shard key",
    text: "Which key determines the shard of an item in {dataset}?",
    scope: Scope::Dataset,
    asked_when: r#"stated(dataset.{dataset}.partitioning.candidates) or (stated(dataset.{dataset}.partitioning.shards) and dataset.{dataset}.partitioning.shards > 1) or (stated(dataset.{dataset}.size) and dataset.{dataset}.size > topology.node_capacity.bytes) or any(workload.*.rate_peak > 10000) or brief.trigger is_in ["hot_partition"]"#,
    settled: "stated(dataset.{dataset}.partitioning.shard_key)",
    why: "The shard key determines how load spreads and which operations stay on one shard.",
    shows: &["D35", "D36", "D38"],
    rules: &["PRT-01", "PRT-02", "PRT-04", "PRT-06", "TXN-06"],
    sets: &[
        OptionSet {
            name: "candidates",
            when: Some("stated(dataset.{dataset}.partitioning.candidates)"),
            recommend: &[Recommend::always(&[BEST])],
            ..OptionSet::PLAIN
        },
        OptionSet {
            name: "kinds",
            recommend: &[
                Recommend::when(r#"dataset.{dataset}.residency.per in ["tenant", "row"]"#, &["Geography"]),
                Recommend::always(&["Hashed id"]),
            ],
            ..OptionSet::PLAIN
        },
    ],
    options: &[
        Choice::new(BEST, "By hottest shard, fan-out and transactions. P on the store in the map compares them.")
            .of(&["candidates"])
            .starts("propose key"),
        Choice::new("Hashed id", "A field with many distinct values, hashed: even load, no range scans.")
            .of(ALWAYS)
            .writes(&[
                entry("dataset.{dataset}.partitioning.shard_key", EntryKind::Fields, Text("id")),
                text("dataset.{dataset}.partitioning.scheme", "consistent_hash"),
            ]),
        Choice::new(
            "Tenant",
            "Keeps the data of a tenant together: cheap queries, but a large tenant creates a hot shard.",
        )
        .of(ALWAYS)
        .writes(&[entry("dataset.{dataset}.partitioning.shard_key", EntryKind::Fields, Text("tenant_id"))]),
        Choice::new(
            "Time or sequence",
            "Ordered ranges: fast scans of recent data, but all inserts hit the last range.",
        )
        .of(ALWAYS)
        .writes(&[
            entry("dataset.{dataset}.partitioning.shard_key", EntryKind::Fields, Text("created_at")),
            text("dataset.{dataset}.partitioning.scheme", "range"),
        ]),
        Choice::new("Geography", "By location: close to users and legal requirements, but unevenly loaded.")
            .of(&["kinds"])
            .writes(&[entry("dataset.{dataset}.partitioning.shard_key", EntryKind::Fields, Text("region"))]),
    ],
    uses: &[set("dataset.{dataset}.partitioning.shard_key", List(&[Text("tenant")]))],
    cost_if_wrong: "Changing the shard key later is very expensive.",
    other: Other {
        parses: "fields and scheme",
        hint: "the columns of the key, then the scheme, as in tenant_id order_id, range",
        writes: &["dataset.{dataset}.partitioning.shard_key", "dataset.{dataset}.partitioning.scheme"],
    },
    ..super::PLAIN
};
