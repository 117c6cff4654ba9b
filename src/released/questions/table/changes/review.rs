//! Q48: Which parts should another AI command-line tool review?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q48",
    slug: "review",
    header: "Review",
    text: "Which parts should another AI command-line tool review?",
    multi: true,
    exclusive: &["Not now"],
    settled: "stated(review_note)",
    why: "A second reviewer finds what the author takes for granted. The package contains no secrets and is sent only on request.",
    rules: &["CHA-06"],
    recommend: &[Recommend::when("count(findings.error) = 0", &["Design review"]), Recommend::always(&["Not now"])],
    options: &[
        Choice::new("Algorithm check", "Reviews protocols, quorums and lease timing.").starts("handoff planner"),
        Choice::new("Design review", "Reviews the whole brief and its findings.").starts("handoff codereviewer"),
        Choice::new("Change review", "Reviews the changes against the findings.").starts("handoff codereviewer"),
        Choice::new("Not now", "Sends nothing; recommended until all errors are resolved.").starts("none"),
    ],
    open_at: Some("review_note"),
    cost_if_wrong: "The review happens later or not at all; the numbers do not change.",
    other: Other { parses: "text", hint: "the question to put to the reviewer", writes: &["review_note[].prompt"] },
    ..super::PLAIN
};
