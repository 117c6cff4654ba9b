//! Q02: What is the impact if this system is down or wrong for an hour?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q02",
    slug: "criticality",
    header: "Criticality",
    text: "What is the impact if this system is down or wrong for an hour?",
    settled: "stated(brief.criticality)",
    why: "The tier determines the suggested objective and which missing protections are errors.",
    shows: &["D01"],
    rules: &["SLO-01", "OVL-04", "CHA-01", "ROL-03"],
    recommend: &[Recommend::always(&["Tier 1"])],
    options: &[
        Choice::new("Tier 0", "Money or safety is at risk and the company stops.")
            .writes(&[text("brief.criticality", "tier0")]),
        Choice::new("Tier 1", "Users cannot work until it recovers.").writes(&[text("brief.criticality", "tier1")]),
        Choice::new("Tier 2", "One feature is degraded.").writes(&[text("brief.criticality", "tier2")]),
        Choice::new("Tier 3", "Batch or internal work is delayed.").writes(&[text("brief.criticality", "tier3")]),
    ],
    uses: &[text("brief.criticality", "tier1")],
    cost_if_wrong: "A tier that is too low hides missing failover; one that is too high pays for unnecessary replicas.",
    other: Other {
        parses: "enum",
        hint: "a tier with a note, such as Tier 2: only the search is down",
        writes: &["brief.criticality"],
    },
    ..Question::PLAIN
};
