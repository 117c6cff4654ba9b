//! Q79: What is the change, in one line?

use crate::released::questions::table::{ABOUT_A_CHANGE, prelude::*};

pub static QUESTION: Question = Question {
    id: "Q79",
    slug: "change-title",
    header: "Title",
    text: "What is the change, in one line?",
    asked_when: ABOUT_A_CHANGE,
    settled: r#"stated(brief.title) and not (brief.title is "Untitled")"#,
    why: "The line is the title of the document.",
    recommend: &[Recommend::always(&["Another store"])],
    options: &[
        Choice::typed("Another store", "Move to another store"),
        Choice::typed("More shards", "Split into more shards"),
        Choice::typed("A second region", "Add a second region"),
    ],
    open_at: Some("brief.title"),
    cost_if_wrong: "The document has no title.",
    other: Other { parses: "text", hint: "one line, such as: Move the orders to PostgreSQL", writes: &["brief.title"] },
    prompt: Some("type your own, or accept an example"),
    ..Question::PLAIN
};
