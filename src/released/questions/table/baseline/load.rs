//! Q05: What is the peak request rate of {workload}?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q05",
    slug: "load",
    header: "Load",
    text: "What is the peak request rate of {workload}?",
    scope: Scope::Workload,
    settled: "stated(workload.{workload}.rate_peak)",
    creates: Some("workload.{new}"),
    why: "Capacity is calculated from the peak rate and its share of writes. For a range, the upper end counts.",
    shows: &["D19", "D28", "D31", "D36"],
    rules: &["OVL-02", "OVL-03", "RTY-05"],
    recommend: &[Recommend::always(&["Small"])],
    sets: &[OptionSet {
        name: "mix",
        after: &["*"],
        not_on: &["quick"],
        header: Some("Mix"),
        text: Some("What is the read/write mix of {workload}?"),
        settled: "stated(workload.{workload}.mix)",
        recommend: &[Recommend::always(&["Mostly reads"])],
        ..OptionSet::PLAIN
    }],
    options: &[
        Choice::new("Small", "Up to 100/s: one node is enough; replicas are needed only for fault tolerance.")
            .writes(&[text("workload.{workload}.rate_peak", "100/s")]),
        Choice::new("Medium", "Up to 10 000/s: a few shards or one large node.")
            .writes(&[text("workload.{workload}.rate_peak", "10000/s")]),
        Choice::new("Large", "Up to 1 000 000/s: many shards; hot keys and rebalancing become important.")
            .writes(&[text("workload.{workload}.rate_peak", "1000000/s")]),
        Choice::new("Huge", "Above 1 000 000/s: separate cells; enter the rate.").writes(&[fact(
            "workload.{workload}.rate_peak",
            EntryKind::Rate,
            Text("5000000/s"),
        )]),
        Choice::new("Mostly reads", "95% of the requests read, and 5% write.")
            .of(&["mix"])
            .writes(&[set("workload.{workload}.mix", Table(&[("read", Num(0.95)), ("write", Num(0.05))]))]),
        Choice::new("Balanced", "50% of the requests read, and 50% write.")
            .of(&["mix"])
            .writes(&[set("workload.{workload}.mix", Table(&[("read", Num(0.5)), ("write", Num(0.5))]))]),
        Choice::new("Mostly writes", "10% of the requests read, and 90% write.")
            .of(&["mix"])
            .writes(&[set("workload.{workload}.mix", Table(&[("read", Num(0.1)), ("write", Num(0.9))]))]),
        Choice::new("Check then write", "25% read and write one item atomically; 70% only read, and 5% only write.")
            .of(&["mix"])
            .writes(&[set(
                "workload.{workload}.mix",
                Table(&[("read", Num(0.7)), ("write", Num(0.05)), ("cas", Num(0.25))]),
            )]),
    ],
    uses: &[
        text("workload.{workload}.rate_peak", "10000/s"),
        set("workload.{workload}.mix", Table(&[("read", Num(0.95)), ("write", Num(0.05))])),
    ],
    cost_if_wrong: "Shards, queues and retry limits are then sized for the wrong load.",
    other: Other {
        parses: "rate and mix",
        hint: "400/s, 800 writes/s, or 400/s 70/30 for reads/writes",
        writes: &["workload.{workload}.rate_peak", "workload.{workload}.mix"],
    },
    prompt: Some("type the rate (400/s), or accept one"),
    ..Question::PLAIN
};
