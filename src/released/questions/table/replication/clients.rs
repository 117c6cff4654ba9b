//! Q66: Where are the clients of {workload}?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q66",
    slug: "clients",
    header: "Clients",
    text: "Where are the clients of {workload}?",
    scope: Scope::Workload,
    asked_when: r#"brief.trigger = "multi_region" or count(region.*) > 1"#,
    settled: "stated(workload.{workload}.client_regions)",
    why: "Each request pays the round trip from its client to the replica that answers.",
    shows: &["D12", "D60"],
    recommend: &[Recommend::always(&["US and Europe"])],
    options: &[
        Choice::typed("US and Europe", "us-east-1 60%, eu-west-1 40%"),
        Choice::typed("Both US coasts", "us-east-1 60%, us-west-2 40%"),
        Choice::typed("Europe", "eu-central-1 60%, eu-west-1 40%"),
        Choice::typed("Worldwide", "us-east-1 40%, eu-central-1 35%, ap-southeast-1 25%"),
    ],
    open_at: Some("workload.{workload}.client_regions"),
    cost_if_wrong: "All clients are assumed in the first region, so latencies are too low for the others.",
    other: Other {
        parses: "clients",
        hint: "regions or cities with their shares, such as frankfurt 70%, tokyo 30%",
        writes: &["workload.{workload}.client_regions"],
    },
    prompt: Some("type regions or cities, or accept an example"),
    ..super::PLAIN
};
