//! Q39: How do you know the capacity of one shard of {dataset}?

use crate::released::questions::table::prelude::*;

const CAPACITY: &[Write] = &[
    fact("dataset.{dataset}.partitioning.shard_cap.rps_r", EntryKind::Rate, Text("3000/s")),
    fact("dataset.{dataset}.partitioning.shard_cap.rps_w", EntryKind::Rate, Text("1000/s")),
    fact("dataset.{dataset}.partitioning.shard_cap.bytes", EntryKind::Size, Text("10 GB")),
];

pub static QUESTION: Question = Question {
    id: "Q39",
    slug: "shard-limit",
    header: "Shard limit",
    text: "How do you know the capacity of one shard of {dataset}?",
    scope: Scope::Dataset,
    asked_when: "stated(dataset.{dataset}.partitioning) and dataset.{dataset}.partitioning.shards > 1",
    settled: "stated(dataset.{dataset}.partitioning.shard_cap.rps_r) or stated(dataset.{dataset}.partitioning.shard_cap.rps_w) or stated(dataset.{dataset}.partitioning.shard_cap.bytes)",
    why: "The number of shards is the load divided by this capacity; without it, headroom is unknown.",
    shows: &["D36", "D38"],
    rules: &["PRT-02", "PRT-03", "PRT-09"],
    recommend: &[Recommend::always(&["Measured"])],
    options: &[
        Choice {
            source: Some("measured"),
            ..Choice::new("Measured", "Enter the result of a load test.").writes(CAPACITY)
        },
        Choice {
            source: Some("vendor"),
            ..Choice::new("Vendor number", "Enter the published limit; plan for half of it until you have measured it.")
                .writes(CAPACITY)
        },
        Choice {
            confidence: Some("low"),
            ..Choice::new("Estimate", "Enter an estimate; it is marked with low confidence.").writes(CAPACITY)
        },
    ],
    uses: &[
        text("dataset.{dataset}.partitioning.shard_cap.rps_r", "1500/s"),
        text("dataset.{dataset}.partitioning.shard_cap.rps_w", "500/s"),
        text("dataset.{dataset}.partitioning.shard_cap.bytes", "5 GB"),
    ],
    cost_if_wrong: "Shards are then planned for half of a vendor limit; a lower real limit causes throttling at the peak.",
    other: Other {
        parses: "list of rate and size",
        hint: "3000/s reads, 1000/s writes, 10 GB",
        writes: &[
            "dataset.{dataset}.partitioning.shard_cap.rps_r",
            "dataset.{dataset}.partitioning.shard_cap.rps_w",
            "dataset.{dataset}.partitioning.shard_cap.bytes",
        ],
    },
    ..super::PLAIN
};
