//! Q06: How unevenly are keys requested in {workload}?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q06",
    slug: "skew",
    header: "Skew",
    text: "How unevenly are keys requested in {workload}?",
    scope: Scope::Workload,
    asked_when: r#"(stated(dataset.*.partitioning) and dataset.*.partitioning.shards > 1) or brief.trigger is_in ["hot_partition", "slo_miss_tail", "slo_miss_backlog", "slo_miss_saturation"]"#,
    settled: "stated(workload.{workload}.skew.kind) or stated(workload.{workload}.skew.theta)",
    why: "Averages hide the shard that fails first.",
    shows: &["D35", "D36"],
    rules: &["PRT-02", "PRT-03"],
    recommend: &[
        Recommend::when(r#"dataset.*.semantics in ["counter", "sequence", "lock"]"#, &["One single key"]),
        Recommend::always(&["A few hot items"]),
    ],
    options: &[
        Choice::new("Evenly spread", "Random ids: all shards receive about the same load.")
            .writes(&[text("workload.{workload}.skew.kind", "uniform")]),
        Choice::new(
            "A few hot items",
            "Zipf distribution: the most popular of a million keys receives about 6 % of requests.",
        )
        .writes(&[text("workload.{workload}.skew.kind", "zipf"), set("workload.{workload}.skew.theta", Num(0.99))]),
        Choice::new("One hot tenant", "One customer dominates: enter its share.").writes(&[
            text("workload.{workload}.skew.kind", "hotset"),
            fact("workload.{workload}.skew.hot_share", EntryKind::Fraction, Num(0.5)),
        ]),
        Choice::new("One single key", "A counter, setting or sequence: more shards do not help.")
            .writes(&[text("workload.{workload}.skew.kind", "single_key")]),
    ],
    uses: &[text("workload.{workload}.skew.kind", "zipf"), set("workload.{workload}.skew.theta", Num(0.99))],
    cost_if_wrong: "A hot key can limit the whole system to the speed of one shard.",
    other: Other { parses: "number", hint: "the Zipf exponent, 0 to 2", writes: &["workload.{workload}.skew.theta"] },
    ..super::PLAIN
};
