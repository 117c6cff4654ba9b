//! Q41: How is data of {dataset} moved when nodes are added or removed?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q41",
    slug: "rebalance",
    header: "Rebalance",
    text: "How is data of {dataset} moved when nodes are added or removed?",
    scope: Scope::Dataset,
    asked_when: "stated(dataset.{dataset}.partitioning) and dataset.{dataset}.partitioning.shards > 1",
    settled: "stated(dataset.{dataset}.partitioning.rebalance.trigger) or stated(dataset.{dataset}.partitioning.rebalance.throttle)",
    why: "Moving data uses capacity that users need; plan how much and for how long.",
    shows: &["D39"],
    rules: &["PRT-04", "PRT-07"],
    recommend: &[Recommend::always(&["Automatic and throttled"])],
    options: &[
        Choice::new("Automatic and throttled", "Data moves automatically, at 50 MB/s at most.").writes(&[
            text("dataset.{dataset}.partitioning.rebalance.trigger", "auto"),
            text("dataset.{dataset}.partitioning.rebalance.throttle", "50 MB/s"),
        ]),
        Choice::new("By hand", "An operator starts moves at a quiet time.")
            .writes(&[text("dataset.{dataset}.partitioning.rebalance.trigger", "manual")]),
        Choice::new("Full reshard", "All data is rewritten; slow, and needs twice the storage meanwhile.").writes(&[
            text("dataset.{dataset}.partitioning.rebalance.trigger", "reshard"),
            set("dataset.{dataset}.partitioning.rebalance.moved", Num(1.0)),
        ]),
        Choice::new("Never planned", "Growth is limited to the current number of nodes.")
            .writes(&[text("dataset.{dataset}.partitioning.rebalance.trigger", "none")]),
    ],
    uses: &[text("dataset.{dataset}.partitioning.rebalance.trigger", "none")],
    cost_if_wrong: "Adding the first node causes an outage.",
    other: Other {
        parses: "bandwidth",
        hint: "200 MB/s; the throttle",
        writes: &["dataset.{dataset}.partitioning.rebalance.throttle"],
    },
    ..super::PLAIN
};
