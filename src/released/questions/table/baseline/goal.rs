//! Q03: Which outcomes must the project be able to measure?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q03",
    slug: "goal",
    header: "Goal",
    text: "Which outcomes must the project be able to measure?",
    multi: true,
    settled: "exists(goal.*)",
    creates: Some("goal.{new}"),
    why: "Without a measure, the result cannot be evaluated after the rollout.",
    shows: &["D01"],
    rules: &["MET-02"],
    recommend: &[
        Recommend::when(r#"brief.trigger in ["slo_miss_tail"]"#, &["Lower tail"]),
        Recommend::when(
            r#"brief.trigger in ["slo_miss_backlog", "slo_miss_saturation", "hot_partition", "incident_herd"]"#,
            &["More scale"],
        ),
        Recommend::when(r#"brief.trigger in ["retry_storm", "incident_quorum_loss"]"#, &["Fewer outages"]),
        Recommend::always(&["Fewer wrong answers"]),
    ],
    options: &[
        Choice::new("Fewer wrong answers", "Correctness: counts lost, duplicate or stale results.").writes(&[
            text("goal.correctness.text", "Fewer wrong answers"),
            text("goal.correctness.measure", "wrong or lost answers per million requests"),
        ]),
        Choice::new("Fewer outages", "Availability: counts failed requests.").writes(&[
            text("goal.availability.text", "Fewer outages"),
            text("goal.availability.measure", "failed requests per million"),
        ]),
        Choice::new("Lower tail", "Latency: counts the slowest one percent.")
            .writes(&[text("goal.tail.text", "Lower tail latency"), text("goal.tail.measure", "p99 latency")]),
        Choice::new("More scale", "Throughput or regions: measures the load served within the objective.").writes(&[
            text("goal.scale.text", "More scale"),
            text("goal.scale.measure", "peak requests per second within the objective"),
        ]),
    ],
    open_at: Some("goal"),
    cost_if_wrong: "Without a measure, the effect of the design is unknown.",
    other: Other {
        parses: "text",
        hint: "the goal, then its measure and target after a colon; several with ; between them",
        writes: &["goal.{new}.text"],
    },
    ..Question::PLAIN
};
