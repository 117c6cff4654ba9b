//! Q69: Which changes does this design need?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q69",
    slug: "change-list",
    header: "Change list",
    text: "Which changes does this design need?",
    asked_when: "exists(service.*)",
    settled: "exists(change.*)",
    why: "A reviewer approves changes that have an owner, a guardrail and a way back.",
    rules: &["CHG-01"],
    recommend: &[Recommend::always(&["One for each part"])],
    options: &[
        Choice::new("One for each part", "Lists each store, queue and service with your decisions and a guardrail.")
            .starts("changes"),
        Choice::new("Only some parts", "Enter the services, files or settings that change.").writes(&[fact(
            "change.parts.target",
            EntryKind::Fields,
            Text("orders, postgres"),
        )]),
        NOT_KNOWN,
    ],
    open_at: Some("change"),
    cost_if_wrong: "The review has nothing to approve.",
    other: Other { parses: "text", hint: "one of the options", writes: &[] },
    ..super::PLAIN
};
