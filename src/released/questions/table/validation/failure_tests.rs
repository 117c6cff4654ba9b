//! Q64: How are the tolerated failures tested?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q64",
    slug: "failure-tests",
    header: "Experiments",
    text: "How are the tolerated failures tested?",
    asked_when: "count(findings.untested) > 0",
    settled: "false",
    why: "A tolerated failure that was never tested is only an assumption.",
    rules: &["CHA-01"],
    recommend: &[Recommend::always(&["One experiment for each"])],
    options: &[
        Choice::new(
            "One experiment for each",
            "Adds an experiment that injects the failure, with a steady state and an abort condition.",
        )
        .starts("fix CHA-01"),
        NOT_KNOWN,
    ],
    open_at: Some("experiment"),
    cost_if_wrong: "Each tolerated failure without an experiment remains a finding.",
    other: Other {
        parses: "list of experiments",
        hint: "experiments of the catalogue by their ids, such as E04 for the loss of a zone",
        writes: &["experiment.{new}.catalogue"],
    },
    ..super::PLAIN
};
