//! Q13: Which failures must be invisible to users?

use crate::released::questions::table::prelude::*;

/// Replicas and instances in a single zone would fail together.
const SPREAD: &[Write] = &[
    set("region.primary.zone.a", Table(&[])).when("count(region.*) = 0"),
    set("region.primary.zone.b", Table(&[])).when("count(region.*) = 0"),
    set("region.primary.zone.c", Table(&[])).when("count(region.*) = 0"),
    set("dataset.*.replication.placement", List(&[Text("*/*")])).when("count(region.*) <= 1"),
    set("service.{own_services}.placement", List(&[Text("*/*")])).when("count(region.*) <= 1"),
];

pub static QUESTION: Question = Question {
    id: "Q13",
    slug: "failures",
    header: "Fail budget",
    text: "Which failures must be invisible to users?",
    multi: true,
    settled: "exists(failure.*)",
    creates: Some("failure.{new}"),
    why: "Each tolerated failure requires replicas, capacity and an experiment. State also what is not tolerated.",
    shows: &["D07", "D08", "D19"],
    rules: &["QUO-03", "QUO-04", "QUO-07", "FLV-09", "PRT-09", "CHA-01", "OBS-03"],
    recommend: &[
        Recommend::when(
            r#"count(region.*) > 1 and (brief.trigger = "multi_region" or stated(brief.purpose) and brief.purpose says ["regions"])"#,
            &["Process or node", "Zone", "Region"],
        ),
        Recommend::when(r#"brief.criticality in ["tier2", "tier3"]"#, &["Process or node"]),
        Recommend::always(&["Process or node", "Zone"]),
    ],
    options: &[
        Choice::new("Process or node", "One machine at a time: needs at least two replicas, or three for a majority.")
            .writes(&[
                text("failure.process.mode", "process_crash"),
                text("failure.process.stance", "tolerate_transparent"),
                set("failure.process.concurrent_max", Int(1)),
                text("failure.node.mode", "node_loss"),
                text("failure.node.stance", "tolerate_transparent"),
                set("failure.node.concurrent_max", Int(1)),
            ]),
        Choice::new("Zone", "One of three zones, over which replicas and instances are spread.")
            .writes(&[
                text("failure.zone.mode", "zone_loss"),
                text("failure.zone.stance", "tolerate_transparent"),
                set("failure.zone.concurrent_max", Int(1)),
            ])
            .with(&[SPREAD]),
        Choice::new(
            "Region",
            "One full region: needs three regions for a majority, or a standby that may lose the latest writes.",
        )
        .writes(&[
            text("failure.region.mode", "region_loss"),
            text("failure.region.stance", "tolerate_transparent"),
            set("failure.region.concurrent_max", Int(1)),
        ]),
        Choice::new("Dependency down", "One dependency is unavailable, and the system works on with less.").writes(&[
            text("failure.dependency.mode", "dep_down"),
            text("failure.dependency.stance", "tolerate_degraded"),
            set("failure.dependency.concurrent_max", Int(1)),
        ]),
    ],
    uses: &[
        text("failure.process.mode", "process_crash"),
        text("failure.process.stance", "tolerate_transparent"),
        set("failure.process.concurrent_max", Int(1)),
        text("failure.node.mode", "node_loss"),
        text("failure.node.stance", "tolerate_transparent"),
        set("failure.node.concurrent_max", Int(1)),
        text("failure.zone.mode", "zone_loss"),
        text("failure.zone.stance", "tolerate_transparent"),
        set("failure.zone.concurrent_max", Int(1)),
    ],
    cost_if_wrong: "Too few replicas turn a zone failure into an outage; too many are a permanent cost.",
    other: Other {
        parses: "list of failure modes",
        hint: "other failures, such as disk stall, clock step",
        writes: &["failure.{new}.mode"],
    },
    ..Question::PLAIN
};
