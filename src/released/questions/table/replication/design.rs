//! Q67: Which design should {dataset} have?

use crate::released::questions::table::prelude::*;

const OWN: &str = "My own design";

pub static QUESTION: Question = Question {
    id: "Q67",
    slug: "design",
    header: "Design",
    text: "Which design should {dataset} have?",
    scope: Scope::Dataset,
    asked_when: super::SPREAD_RECORD,
    settled: "exists(dataset.{designed})",
    why: "Each design keeps the stated requirements. It places the replicas and services; the others are recorded as options.",
    shows: &["D12", "D14"],
    rules: &["QUO-03", "QUO-04", "FLV-06"],
    recommend: &[Recommend::when("true", &["Design 1"]), Recommend::always(&[OWN])],
    options: &[
        Choice::new("Design 1", "The simplest design that keeps the requirements.").starts("design 1"),
        Choice::new("Design 2", "The next one.").starts("design 2"),
        Choice::new("Design 3", "The third one.").starts("design 3"),
        Choice::new(OWN, "Later questions ask for the scheme, the quorum and the failover.")
            .skips("dataset.{dataset}.replication.leader_home", "The design does not come from a plan."),
        NOT_KNOWN.of(&[UNLISTED]),
    ],
    open_at: Some("dataset.{dataset}.replication.placement"),
    cost_if_wrong: "Without a placement, nothing says whether the data outlasts a region, or how long a write takes.",
    other: Other { parses: "text", hint: "one of the options", writes: &[] },
    ..super::PLAIN
};
