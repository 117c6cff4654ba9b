//! Q15: What is the source of the round-trip times between sites?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q15",
    slug: "rtt",
    header: "RTT",
    text: "What is the source of the round-trip times between sites?",
    asked_when: "count(region.*) > 1 or count(region.*.zone.*) > 1",
    settled: "stated(topology.rtt)",
    why: "Every synchronous quorum waits for one of these round trips.",
    shows: &["D12", "D13", "D14"],
    rules: &["SLO-04", "FLV-03", "DDL-04"],
    recommend: &[Recommend::when("count(region.*) > 1", &["Cloud table"]), Recommend::always(&["One site only"])],
    options: &[
        Choice::new("Measured", "Enter the measured p50 and p99 of each pair.").writes(&[fact(
            "topology.rtt",
            EntryKind::RoundTrips,
            Text("eu us 85ms 110ms"),
        )]),
        Choice {
            source: Some("vendor"),
            ..Choice::new("Cloud table", "Enter published values for each pair; they are marked as not measured.")
                .writes(&[fact("topology.rtt", EntryKind::RoundTrips, Text("eu us 85ms 110ms"))])
        },
        Choice::new("Distance floor", "Enter distances in kilometres; dsbench uses 1 ms per 100 km, times 1.5.")
            .writes(&[fact("topology.rtt", EntryKind::Distances, Text("eu us 6200km"))]),
        Choice::new("One site only", "All zones are within about one millisecond of each other.").writes(&[set(
            "topology.rtt",
            List(&[Table(&[("between", List(&[Text("*/*"), Text("*/*")])), ("p50", Text("1ms"))])]),
        )]),
    ],
    open_at: Some("topology.rtt"),
    cost_if_wrong: "Commit latency is then a rough minimum, based on defaults of 1 ms between zones and 60 ms between regions.",
    other: Other {
        parses: "list of pairs with round trips",
        hint: "eu us 85ms 110ms, eu ap 240ms 300ms",
        writes: &["topology.rtt"],
    },
    ..super::PLAIN
};
