//! Q04: Which symptoms did you see first?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q04",
    slug: "symptom",
    header: "Symptom",
    text: "Which symptoms did you see first?",
    multi: true,
    asked_when: r#"brief.trigger is_in ["incident_divergence", "incident_quorum_loss", "incident_herd", "hot_partition", "split_brain", "retry_storm", "slo_miss_backlog", "slo_miss_saturation", "slo_miss_tail"]"#,
    settled: "stated(brief.incident.symptoms)",
    why: "The first symptom is the best indication of the cause; later ones are often consequences.",
    recommend: &[
        Recommend::when(
            r#"brief.trigger in ["split_brain", "incident_divergence", "incident_quorum_loss"]"#,
            &["Data or leaders disagree"],
        ),
        Recommend::when(r#"brief.trigger = "hot_partition""#, &["One shard hot"]),
        Recommend::when(r#"brief.trigger in ["retry_storm", "incident_herd"]"#, &["Errors outlive the fault"]),
        Recommend::always(&["Slow or waiting"]),
    ],
    options: &[
        Choice::new(
            "Data or leaders disagree",
            "Two leaders and replicas that differ; type two_leaders or diverged_data for one of them.",
        )
        .writes(&[
            add("brief.incident.symptoms", Text("two_leaders")),
            add("brief.incident.symptoms", Text("diverged_data")),
        ])
        .opens(&["5.1", "5.5"]),
        Choice::new(
            "One shard hot",
            "One shard is at its limit while average load is low: opens the hot-partition tree.",
        )
        .writes(&[add("brief.incident.symptoms", Text("hot_shard"))])
        .opens(&["5.2"]),
        Choice::new(
            "Errors outlive the fault",
            "The load stays high and many clients return at once; type load_stays_high or herd for one of them.",
        )
        .writes(&[
            add("brief.incident.symptoms", Text("load_stays_high")),
            add("brief.incident.symptoms", Text("herd")),
        ])
        .opens(&["5.3", "5.7"]),
        Choice::new(
            "Slow or waiting",
            "High tail latency and a growing backlog; type tail_spike or backlog for one of them.",
        )
        .writes(&[add("brief.incident.symptoms", Text("tail_spike")), add("brief.incident.symptoms", Text("backlog"))])
        .opens(&["5.4", "5.8"]),
    ],
    open_at: Some("brief.incident.symptoms"),
    cost_if_wrong: "All eight trees stay open, so the diagnosis needs more observations.",
    other: Other {
        parses: "list of symptoms",
        hint: "symptoms by name, such as quorum lost, resource limit",
        writes: &["brief.incident.symptoms"],
    },
    ..Question::PLAIN
};
