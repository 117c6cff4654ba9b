//! Q65: How are the tolerated failures detected?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q65",
    slug: "failure-alerts",
    header: "Alerts",
    text: "How are the tolerated failures detected?",
    asked_when: "count(findings.undetected) > 0",
    settled: "false",
    why: "Users do not notice a tolerated failure, so only an alert shows that the next one will be an outage.",
    rules: &["OBS-03"],
    recommend: &[Recommend::always(&["One alert for each"])],
    options: &[
        Choice::new("One alert for each", "Adds a metric that shows the failure, and an alert on it.")
            .starts("fix OBS-03"),
        NOT_KNOWN,
    ],
    open_at: Some("alert"),
    cost_if_wrong: "A failure that is tolerated once stays unrepaired until a second one follows.",
    other: Other { parses: "text", hint: "one of the options", writes: &[] },
    ..super::PLAIN
};
