//! Q47: Who owns each change and its rollback?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q47",
    slug: "owners",
    header: "Owners",
    text: "Who owns each change and its rollback?",
    asked_when: "exists(change.*)",
    settled: "exists(change.*) and not any(change.*; not stated(owner))",
    creates: Some("change.{new}"),
    why: "A change without an owner is not rolled back in time.",
    rules: &["CHG-01", "CHG-02"],
    recommend: &[Recommend::when("stated(brief.owner)", &["The team"]), Recommend::always(&["A named person"])],
    options: &[
        Choice::new("A named person", "Each change has its own owner; enter the name.").writes(&[fact(
            "change.*.owner",
            EntryKind::Text,
            Text(""),
        )]),
        Choice::new("The team", "The owner of the brief is responsible for all changes.").writes(&[
            text("change.*.owner", "{brief.owner}").when("stated(brief.owner)"),
            text("change.*.owner", "the team").when("not stated(brief.owner)"),
        ]),
        Choice::new("Several people", "Enter the owner of each change in turn.").writes(&[fact(
            "change.{each}.owner",
            EntryKind::Text,
            Text(""),
        )]),
        Choice::new("No owner yet", "Each change stays open until an owner is named.").opens(&["open_question"]),
    ],
    open_at: Some("change"),
    cost_if_wrong: "Outside office hours, a rollback may wait for an authorised person.",
    other: Other {
        parses: "list of owners",
        hint: "a team for all, or each change with its team",
        writes: &["change.*.owner"],
    },
    ..super::PLAIN
};
