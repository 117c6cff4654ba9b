//! Q09: Which availability objective does {workload} need over 30 days?

use crate::released::questions::table::prelude::*;

const fn available(objective: &'static str) -> [Write; 4] {
    [
        text("slo.{availability_slo}.workload", "{workload}"),
        text("slo.{availability_slo}.sli", "availability"),
        text("slo.{availability_slo}.objective", objective),
        text("slo.{availability_slo}.window", "30d"),
    ]
}

pub static QUESTION: Question = Question {
    id: "Q09",
    slug: "availability-slo",
    header: "Avail SLO",
    text: "Which availability objective does {workload} need over 30 days?",
    scope: Scope::Workload,
    asked_when: "exists(workload.*)",
    settled: "stated(slo.{availability_slo}.objective)",
    creates: Some("slo.{availability_slo}"),
    why: "The objective defines the error budget, which limits every other choice.",
    shows: &["D01", "D02", "D04", "D06"],
    rules: &["SLO-01", "SLO-02", "SLO-03", "SLO-07"],
    sets: &[
        OptionSet {
            name: "critical",
            when: Some(r#"brief.criticality = "tier0""#),
            recommend: &[Recommend::when("count(region.*.zone.*) >= 3", &["99.99%"]), Recommend::always(&["99.95%"])],
            ..OptionSet::PLAIN
        },
        OptionSet {
            name: "usual",
            recommend: &[
                Recommend::when(r#"brief.criticality = "tier3""#, &["99%"]),
                Recommend::when(r#"brief.criticality = "tier2""#, &["99.5%"]),
                Recommend::always(&["99.9%"]),
            ],
            ..OptionSet::PLAIN
        },
    ],
    options: &[
        Choice::new("99%", "Allows 432 minutes of full outage in 30 days.")
            .of(&["usual", "critical"])
            .writes(&available("99%")),
        Choice::new("99.5%", "Allows 216 minutes of full outage in 30 days.")
            .of(&["usual"])
            .writes(&available("99.5%")),
        Choice::new("99.9%", "Allows 43.2 minutes of full outage in 30 days.")
            .of(&["usual", "critical"])
            .writes(&available("99.9%")),
        Choice::new("99.95%", "Allows 21.6 minutes: too short for manual reactions to every failure.")
            .of(&["usual", "critical"])
            .writes(&available("99.95%")),
        Choice::new(
            "99.99%",
            "Allows 4.32 minutes: every failover must be automatic, and dependencies must be more reliable still.",
        )
        .of(&["critical"])
        .writes(&available("99.99%")),
    ],
    uses: &available("99.9%"),
    cost_if_wrong: "Without an objective there is no error budget and no burn-rate alert.",
    other: Other {
        parses: "percent",
        hint: "99.95%, at least 50 and under 100",
        writes: &["slo.{availability_slo}.objective"],
    },
    ..Question::PLAIN
};
