//! Q14: How many regions does the system use?

use crate::released::questions::table::prelude::*;

const fn zone(path: &'static str) -> Write {
    set(path, Table(&[]))
}

/// A brief without a region has none that the second could be added to.
const fn first(path: &'static str) -> Write {
    zone(path).when("count(region.*) = 0")
}

static REGIONS: [Write; 9] = [
    first("region.{region_1}.zone.a"),
    first("region.{region_1}.zone.b"),
    first("region.{region_1}.zone.c"),
    zone("region.{region_2}.zone.a"),
    zone("region.{region_2}.zone.b"),
    zone("region.{region_2}.zone.c"),
    zone("region.{region_3}.zone.a"),
    zone("region.{region_3}.zone.b"),
    zone("region.{region_3}.zone.c"),
];

pub static QUESTION: Question = Question {
    id: "Q14",
    slug: "regions",
    header: "Regions",
    text: "How many regions does the system use?",
    settled: "count(region.*) > 1",
    creates: Some("region.{new}"),
    why: "The number of independent locations limits fault tolerance; their distance limits commit latency.",
    shows: &["D08", "D12", "D13", "D56"],
    rules: &["QUO-03", "QUO-04", "FLV-06"],
    recommend: &[
        Recommend::when(
            r#"any(failure.*; mode = "region_loss" and stance in ["tolerate_transparent", "tolerate_degraded"])"#,
            &["Three"],
        ),
        Recommend::when(
            r#"stated(brief.purpose) and brief.purpose says ["regions"] and brief.purpose says ["three"]"#,
            &["Three"],
        ),
        Recommend::when(
            r#"brief.trigger = "multi_region" or stated(brief.purpose) and brief.purpose says ["regions"]"#,
            &["Two"],
        ),
        Recommend::always(&["One"]),
    ],
    options: &[
        Choice::new("One", "Three zones. Commits take about a millisecond; a region failure stops the system.")
            .writes(&[
                first("region.{only_region}.zone.a"),
                first("region.{only_region}.zone.b"),
                first("region.{only_region}.zone.c"),
            ])
            .skips("topology.traffic_steering", "One region."),
        Choice::new("Two", "{region_1} and {region_2}; after a region failure there is no majority.")
            .writes(REGIONS.split_at(6).0),
        Choice::new("Three", "{region_1}, {region_2} and {region_3}; a majority remains after a region failure.")
            .writes(&REGIONS),
        Choice::new("More", "Cells, or data pinned to locations; enter the regions.").writes(&[fact(
            "region.{new}",
            EntryKind::Ids,
            Text("eu us ap sa"),
        )]),
    ],
    open_at: Some("region"),
    cost_if_wrong: "One region is used as the default; its failure is then a full outage.",
    other: Other {
        parses: "list of regions with zones",
        hint: "eu-west-1, us-east-1; or with their zones, eu: a b c, us: a b c",
        writes: &["region.{new}.zone.{new}"],
    },
    ..super::PLAIN
};
