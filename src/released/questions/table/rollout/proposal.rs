//! Q78: How does the system get from today to the target?

use crate::released::questions::table::{ABOUT_A_CHANGE, prelude::*};

const PROPOSED: &str = "Proposed phases";
const SET: OptionSet = OptionSet { recommend: &[Recommend::always(&[PROPOSED])], ..OptionSet::PLAIN };

pub static QUESTION: Question = Question {
    id: "Q78",
    slug: "proposed-rollout",
    header: "Rollout",
    text: "How does the system get from today to the target?",
    asked_when: ABOUT_A_CHANGE,
    settled: "count(phase.*) > 1 or any(phase.*; stated(exit_gate))",
    why: "The proposal is an order in which each state keeps the promises, with the latest point of no return.",
    rules: &["ROL-09", "ROL-10", "ROL-11"],
    sets: &[OptionSet { name: "move", when: Some("exists(move.*)"), ..SET }, OptionSet { name: "other", ..SET }],
    options: &[
        Choice::new(PROPOSED, "Each with a gate and a rollback. Data follows a log, with a short pause of writes.")
            .of(&["move", "other"])
            .starts("rollout"),
        Choice::new(
            "With dual writes",
            "No pause, but the application needs versions, tombstones and repeated writes.",
        )
        .of(&["move"])
        .starts("rollout dual"),
        Choice::new("No phases yet", "Or type your own under Other; each one is checked.")
            .of(&["move", "other"])
            .skips("move", "The phases are not proposed."),
    ],
    open_at: Some("move"),
    cost_if_wrong: "Both ends can be sound while a state between them loses data.",
    other: Other {
        parses: "own phases",
        hint: "NAME TIME: GATE: ROLLBACK, as in dual write (or safe dual write); backfill; compare 7d: no differences: flag off; switch reads; replicate back; switch writes; cleanup",
        writes: &["phase.*.kind", "phase.*.bake", "phase.*.exit_gate"],
    },
    ..super::PLAIN
};
