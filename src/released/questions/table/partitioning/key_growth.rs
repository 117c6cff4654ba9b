//! Q07: In which order do new keys of {dataset} arrive?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q07",
    slug: "key-growth",
    header: "Key growth",
    text: "In which order do new keys of {dataset} arrive?",
    scope: Scope::Dataset,
    asked_when: r#"(stated(dataset.{dataset}.partitioning) and workload.*.mix.read < 0.8) or any(workload.*; stated(rate_peak) and stated(mix) and rate_peak > 2000 and not (stated(mix.read) and mix.read > 0.5)) or brief.trigger is_in ["hot_partition"]"#,
    settled: "stated(dataset.{dataset}.partitioning.key_shape)",
    why: "Ordered keys on range-partitioned shards send all inserts to one shard.",
    shows: &["D36"],
    rules: &["PRT-01"],
    recommend: &[Recommend::always(&["Random"])],
    options: &[
        Choice::new("Random", "Hashed or random ids: inserts reach all shards.")
            .writes(&[text("dataset.{dataset}.partitioning.key_shape", "random_id")]),
        Choice::new("Time ordered", "Keys start with a timestamp or sequence: all inserts hit the last range.")
            .writes(&[text("dataset.{dataset}.partitioning.key_shape", "timestamp_prefix")]),
        Choice::new("Tenant then time", "Inserts of a tenant stay together; a large tenant creates a hot shard.")
            .writes(&[text("dataset.{dataset}.partitioning.key_shape", "tenant")]),
        Choice::new("Mixed fields", "Several fields come first; the load depends on their order.")
            .writes(&[text("dataset.{dataset}.partitioning.key_shape", "composite")]),
    ],
    uses: &[text("dataset.{dataset}.partitioning.key_shape", "timestamp_prefix")],
    cost_if_wrong: "If inserts are ordered, one shard receives all of them and limits the system.",
    other: Other {
        parses: "enum",
        hint: "another start of the key, such as geo or natural",
        writes: &["dataset.{dataset}.partitioning.key_shape"],
    },
    ..super::PLAIN
};
