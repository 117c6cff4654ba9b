//! Q77: That runs today. What is different afterwards?

use crate::released::questions::table::{ABOUT_A_CHANGE, prelude::*};

pub static QUESTION: Question = Question {
    id: "Q77",
    slug: "afterwards",
    header: "Afterwards",
    text: "That runs today. What is different afterwards?",
    asked_when: ABOUT_A_CHANGE,
    settled: "exists(phase.*) or exists(move.*)",
    why: "Further questions are about what differs, and each state between today and the target is checked.",
    rules: &["ROL-08", "ROL-13"],
    recommend: &[
        Recommend::when(r#"brief.title says ["region"] or not exists(dataset.*)"#, &["Replicas in another region"]),
        Recommend::when(r#"brief.title says ["move", "migrat", "replac"]"#, &["Another store"]),
        Recommend::always(&["More shards"]),
    ],
    options: &[
        Choice::typed("More shards", "1 to 8 shards"),
        Choice::typed("Another store", "move to postgres"),
        Choice::typed("Replicas in another region", "add region eu-west-1 to us-east-1"),
        Choice::typed("Region with its own data", "add separate region eu-west-1 to us-east-1"),
    ],
    open_at: Some("phase"),
    cost_if_wrong: "Only the system of today is checked.",
    other: Other {
        parses: "afterwards",
        hint: "the new line of parts; or orders: 4 to 16 shards; move orders to postgres; add region eu-west-1 to us-east-1 for api, db",
        writes: &["phase.*.set", "move.*.from", "move.*.to"],
    },
    prompt: Some("type the new line of parts, or a phrase"),
    ..Question::PLAIN
};
