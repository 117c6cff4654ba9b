//! Q44: Which phases does the rollout have?

use crate::released::questions::table::prelude::*;

/// Another question decides how the canary is rolled back; later phases are rolled back the same way.
const SAFE: &str = "phase.canary.rollback.data_safe = true";
const UNSAFE: &str = "phase.canary.rollback.data_safe = false";

pub static QUESTION: Question = Question {
    id: "Q44",
    slug: "phases",
    header: "Phases",
    text: "Which phases does the rollout have?",
    multi: true,
    exclusive: &["All at once"],
    asked_when: r#"not (brief.trigger is "change") and not exists(move.*)"#,
    settled: "count(phase.*) > 1 or (exists(phase.*) and not exists(phase.canary))",
    creates: Some("phase.{new}"),
    why: "Each phase should reveal problems while few users are affected, and define what must hold before the next one.",
    shows: &["D50"],
    rules: &["ROL-01", "ROL-03", "ROL-04", "ROL-06", "CHG-03"],
    recommend: &[
        Recommend::when(r#"any(change.*.kind in ["schema", "data"])"#, &["Shadow or dual read", "Canary 1 10 50"]),
        Recommend::when(
            r#"brief.trigger = "multi_region" or any(change.*.kind = "infra")"#,
            &["Canary 1 10 50", "Zone then region"],
        ),
        Recommend::always(&["Canary 1 10 50"]),
    ],
    options: &[
        Choice::new(
            "Shadow or dual read",
            "The new path runs alongside the old one and responses are compared; for data changes.",
        )
        .writes(&[
            set("phase.shadow.order", Int(1)),
            text("phase.shadow.kind", "shadow"),
            text("phase.shadow.share", "0%"),
            text("phase.shadow.exit_gate", "no difference between the compared responses"),
        ]),
        Choice::new(
            "Canary 1 10 50",
            "1%, 10%, 50% and 100% of the traffic, each with the gates and the rollback of the first.",
        )
        .writes(&[
            set("phase.canary.order", Int(2)),
            text("phase.canary.kind", "canary"),
            text("phase.canary.share", "1%"),
            set("phase.ten.order", Int(3)),
            text("phase.ten.kind", "canary"),
            text("phase.ten.share", "10%"),
            text("phase.ten.entry_gate", "{phase.canary.entry_gate}"),
            text("phase.ten.exit_gate", "{phase.canary.exit_gate}"),
            text("phase.ten.rollback.how", "{phase.canary.rollback.how}"),
            text("phase.ten.rollback.time", "{phase.canary.rollback.time}"),
            set("phase.ten.rollback.data_safe", Bool(true)).when(SAFE),
            set("phase.ten.rollback.data_safe", Bool(false)).when(UNSAFE),
            set("phase.half.order", Int(4)),
            text("phase.half.kind", "canary"),
            text("phase.half.share", "50%"),
            text("phase.half.entry_gate", "{phase.canary.entry_gate}"),
            text("phase.half.exit_gate", "{phase.canary.exit_gate}"),
            text("phase.half.rollback.how", "{phase.canary.rollback.how}"),
            text("phase.half.rollback.time", "{phase.canary.rollback.time}"),
            set("phase.half.rollback.data_safe", Bool(true)).when(SAFE),
            set("phase.half.rollback.data_safe", Bool(false)).when(UNSAFE),
            set("phase.all.order", Int(8)),
            text("phase.all.kind", "full"),
            text("phase.all.share", "100%"),
            text("phase.all.entry_gate", "{phase.canary.entry_gate}"),
            text("phase.all.exit_gate", "{phase.canary.exit_gate}"),
            text("phase.all.rollback.how", "{phase.canary.rollback.how}"),
            text("phase.all.rollback.time", "{phase.canary.rollback.time}"),
            set("phase.all.rollback.data_safe", Bool(true)).when(SAFE),
            set("phase.all.rollback.data_safe", Bool(false)).when(UNSAFE),
        ]),
        Choice::new("Zone then region", "One zone, one region, then the rest; for infrastructure.").writes(&[
            set("phase.zone.order", Int(5)),
            text("phase.zone.kind", "zone"),
            set("phase.region.order", Int(6)),
            text("phase.region.kind", "region"),
        ]),
        Choice::new("All at once", "One phase with 100% of the traffic: a problem affects all users at once.").writes(
            &[set("phase.full.order", Int(9)), text("phase.full.kind", "full"), text("phase.full.share", "100%")],
        ),
    ],
    open_at: Some("phase"),
    cost_if_wrong: "A problem reaches all users before it is detected.",
    other: Other {
        parses: "list of phases",
        hint: "zone 33% 24h, full 100%",
        writes: &["phase.{new}.kind", "phase.{new}.share", "phase.{new}.bake"],
    },
    ..super::PLAIN
};
