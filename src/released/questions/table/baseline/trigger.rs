//! Q01: What brings you here?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q01",
    slug: "trigger",
    header: "Trigger",
    text: "What brings you here?",
    settled: "stated(brief.trigger)",
    why: "The reason determines which questions come first, and whether a diagnosis comes before them.",
    recommend: &[Recommend::always(&["New or multi-region design"])],
    sets: &[
        OptionSet {
            name: "design",
            after: &["New or multi-region design"],
            header: Some("Design kind"),
            text: Some("Which kind of design work is it?"),
            settled: "stated(brief.trigger)",
            recommend: &[Recommend::always(&["New system"])],
            ..OptionSet::PLAIN
        },
        OptionSet {
            name: "incident",
            after: &["Incident"],
            header: Some("What broke"),
            text: Some("What did the incident look like?"),
            settled: "stated(brief.trigger)",
            recommend: &[Recommend::always(&["Replicas disagree"])],
            ..OptionSet::PLAIN
        },
        OptionSet {
            name: "load",
            after: &["Load will not settle"],
            header: Some("Load kind"),
            text: Some("Which kind of load problem is it?"),
            settled: "stated(brief.trigger)",
            recommend: &[Recommend::always(&["Retry storm"])],
            ..OptionSet::PLAIN
        },
        OptionSet {
            name: "slo",
            after: &["SLO failing"],
            header: Some("SLO symptom"),
            text: Some("Why is the objective missed?"),
            settled: "stated(brief.trigger)",
            recommend: &[Recommend::always(&["Slow tail"])],
            ..OptionSet::PLAIN
        },
        OptionSet {
            name: "before",
            after: &["Before a lock or transaction"],
            header: Some("Planned"),
            text: Some("What are you about to add?"),
            settled: "stated(brief.trigger)",
            recommend: &[Recommend::always(&["A lock or lease"])],
            ..OptionSet::PLAIN
        },
    ],
    options: &[
        Choice::new(
            "New or multi-region design",
            "Nothing is in production yet, or you are adding a region or replica.",
        ),
        Choice::new("Incident", "An incident: diverged data, a lost quorum or persistent overload."),
        Choice::new("SLO failing", "The objective is missed because of a backlog, saturation or tail latency."),
        Choice::new(
            "Before a lock or transaction",
            "You are about to add a lock, a transaction or an idempotency key.",
        ),
        Choice::new("New system", "A completely new design; starts with the quick path.")
            .of(&["design"])
            .writes(&[text("brief.trigger", "early_design")]),
        Choice::new("New region or replica", "Regions, round trips and quorums come first.")
            .of(&["design"])
            .writes(&[text("brief.trigger", "multi_region")]),
        Choice::new(
            "Review an existing design",
            "Shows the findings of the existing brief; asks only about missing values.",
        )
        .of(&["design"])
        .writes(&[text("brief.trigger", "review")]),
        Choice::new("Two leaders", "Two nodes acted as leader at the same time; starts with the split-brain tree.")
            .of(&["incident"])
            .writes(&[text("brief.trigger", "split_brain")]),
        Choice::new("Replicas disagree", "Replicas of an item differ permanently; starts with the divergence tree.")
            .of(&["incident"])
            .writes(&[text("brief.trigger", "incident_divergence")]),
        Choice::new("Quorum lost", "Too few voters remain for a majority; starts with the quorum tree.")
            .of(&["incident"])
            .writes(&[text("brief.trigger", "incident_quorum_loss")]),
        Choice::new(
            "Load will not settle",
            "A load surge, a retry storm or an overloaded shard; one more question follows.",
        )
        .of(&["incident"]),
        Choice::new(
            "Thundering herd",
            "Many clients arrived at the same time, after an expiry, a restart or a reconnect.",
        )
        .of(&["load"])
        .writes(&[text("brief.trigger", "incident_herd")]),
        Choice::new("Retry storm", "Errors keep increasing after the original failure is fixed.")
            .of(&["load"])
            .writes(&[text("brief.trigger", "retry_storm")]),
        Choice::new("Hot partition", "One shard is at its limit while the others are idle.")
            .of(&["load"])
            .writes(&[text("brief.trigger", "hot_partition")]),
        Choice::new("Slow tail", "Typical requests are fast, but the slowest ones miss the objective.")
            .of(&["slo"])
            .writes(&[text("brief.trigger", "slo_miss_tail")]),
        Choice::new("Growing backlog", "Work arrives faster than it is processed.")
            .of(&["slo"])
            .writes(&[text("brief.trigger", "slo_miss_backlog")]),
        Choice::new("Saturation", "A resource is exhausted: CPU, threads, connections or a quota.")
            .of(&["slo"])
            .writes(&[text("brief.trigger", "slo_miss_saturation")]),
        Choice::new("A lock or lease", "Starts with the purpose of the lock and whether it is necessary.")
            .of(&["before"])
            .writes(&[text("brief.trigger", "pre_lock")]),
        Choice::new("A transaction", "Starts with the invariant and the scope of the transaction.")
            .of(&["before"])
            .writes(&[text("brief.trigger", "pre_txn")]),
        Choice::new("An idempotency key", "Starts with the sources of repeated writes and how long they can repeat.")
            .of(&["before"])
            .writes(&[text("brief.trigger", "pre_idempotency")]),
    ],
    uses: &[text("brief.trigger", "early_design")],
    cost_if_wrong: "The questions follow the order for a new design, so an incident takes longer to diagnose.",
    other: Other { parses: "trigger", hint: "a reason by name, such as split brain", writes: &[] },
    ..Question::PLAIN
};
