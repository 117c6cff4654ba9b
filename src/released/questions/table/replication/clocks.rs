//! Q26: Where does correctness depend on clocks?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q26",
    slug: "clocks",
    header: "Clocks",
    text: "Where does correctness depend on clocks?",
    multi: true,
    exclusive: &["Nowhere"],
    asked_when: r#"exists(lock.*) or dataset.*.conflict_policy is "lww" or dataset.*.replication.read_path is "leader_lease" or dataset.*.replication.version_source is_in ["client_clock", "server_clock", "hlc", "truetime"]"#,
    settled: "stated(clock.skew_bound)",
    why: "Clock errors and process pauses are often assumed but rarely measured.",
    shows: &["D40", "D42", "D43"],
    rules: &["CLK-01", "CLK-02", "CLK-03", "CLK-04", "LCK-02"],
    recommend: &[
        Recommend::when(r#"exists(lock.*) or dataset.*.replication.read_path = "leader_lease""#, &["Leases"]),
        Recommend::when(r#"dataset.*.conflict_policy = "lww""#, &["Timestamps order writes"]),
        Recommend::always(&["Nowhere"]),
    ],
    options: &[
        Choice::new("Nowhere", "Only counters and terms order events; clocks may be wrong.")
            .skips("clock", "Nothing depends on clocks."),
        Choice::new("Leases", "A lease holder relies on its clock; drift and pauses need a bound.").writes(&[
            fact("clock.skew_bound", EntryKind::Duration, Text("500ms")),
            fact("clock.max_pause", EntryKind::Duration, Text("2s")),
        ]),
        Choice::new("Timestamps order writes", "The later timestamp wins, so a fast clock always wins.")
            .writes(&[fact("clock.skew_bound", EntryKind::Duration, Text("500ms"))]),
        Choice::new("Bounded clock waits", "Each commit waits for a hardware-backed clock uncertainty to pass.")
            .writes(&[text("clock.sync", "truetime"), entry("clock.skew_bound", EntryKind::Duration, Text("7ms"))]),
    ],
    uses: &[text("clock.skew_bound", "500ms"), text("clock.sync", "ntp"), text("clock.max_pause", "unbounded")],
    cost_if_wrong: "A pause longer than the lease allows two holders; a wrong clock drops writes.",
    other: Other { parses: "duration", hint: "50ms; the skew bound you monitor", writes: &["clock.skew_bound"] },
    ..super::PLAIN
};
