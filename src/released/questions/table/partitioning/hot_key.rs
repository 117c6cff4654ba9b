//! Q40: What happens if one key of {dataset} exceeds the capacity of a shard?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q40",
    slug: "hot-key",
    header: "Hot key",
    text: "What happens if one key of {dataset} exceeds the capacity of a shard?",
    scope: Scope::Dataset,
    asked_when: "stated(dataset.{dataset}.partitioning) and dataset.{dataset}.partitioning.shards > 1 and D36 > 0.3 * dataset.{dataset}.partitioning.shard_cap.rps_r",
    settled: "stated(dataset.{dataset}.partitioning.hot_key)",
    why: "More shards do not help a single key; it needs its own solution.",
    shows: &["D35", "D36"],
    rules: &["PRT-02", "PRT-03"],
    recommend: &[
        Recommend::when("any(workload.*.mix.write > 0.5)", &["Salt writes"]),
        Recommend::always(&["Coalesce reads"]),
    ],
    options: &[
        Choice::new("Coalesce reads", "One read for all waiting requests, or a small cache; helps with hot reads.")
            .writes(&[text("dataset.{dataset}.partitioning.hot_key", "request_coalesce")]),
        Choice::new("Salt writes", "Split the key into several and merge on read; helps with hot writes.").writes(&[
            text("dataset.{dataset}.partitioning.hot_key", "salt"),
            entry("dataset.{dataset}.partitioning.salts", EntryKind::Count, Int(8)),
        ]),
        Choice::new("Dedicated shard", "Give the key its own shard, whose capacity is then the limit.")
            .writes(&[text("dataset.{dataset}.partitioning.hot_key", "dedicated_shard")]),
        Choice::new("Accept throttling", "Requests for that key are throttled; all others are unaffected.")
            .writes(&[text("dataset.{dataset}.partitioning.hot_key", "none")]),
    ],
    uses: &[text("dataset.{dataset}.partitioning.hot_key", "none")],
    cost_if_wrong: "The most popular item fails first, for the largest number of users.",
    other: Other {
        parses: "enum",
        hint: "cache, split key or local aggregate",
        writes: &["dataset.{dataset}.partitioning.hot_key"],
    },
    ..super::PLAIN
};
