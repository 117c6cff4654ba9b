//! Q08: How many parallel calls does one request of {workload} make?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q08",
    slug: "fan-out",
    header: "Fan-out",
    text: "How many parallel calls does one request of {workload} make?",
    scope: Scope::Workload,
    asked_when: r#"exists(slo.*) and any(slo.*.sli = "latency")"#,
    settled: "stated(workload.{workload}.fan_out)",
    why: "A request waits for its slowest call, so each call must meet a stricter objective than the request.",
    shows: &["D33", "D34"],
    rules: &["SLO-05"],
    recommend: &[Recommend::always(&["One"])],
    options: &[
        Choice::new("One", "The request is as fast as its single call.")
            .writes(&[set("workload.{workload}.fan_out", Int(1))]),
        Choice::new("Up to 10", "With 10 calls, one request in ten hits a one-percent latency outlier.")
            .writes(&[set("workload.{workload}.fan_out", Int(10))]),
        Choice::new("Up to 100", "With 100 calls, almost two in three requests hit one.")
            .writes(&[set("workload.{workload}.fan_out", Int(100))]),
        Choice::new("More", "Enter the number; almost every request hits a latency outlier.").writes(&[fact(
            "workload.{workload}.fan_out",
            EntryKind::Count,
            Int(1_000),
        )]),
    ],
    uses: &[set("workload.{workload}.fan_out", Int(10))],
    cost_if_wrong: "The tail latency of the calls becomes the typical latency of the request.",
    other: Other { parses: "count", hint: "a whole number", writes: &["workload.{workload}.fan_out"] },
    ..Question::PLAIN
};
