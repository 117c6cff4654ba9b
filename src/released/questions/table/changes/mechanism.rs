//! Q80: What do you build, and how does it work?

use crate::released::questions::table::{ABOUT_A_CHANGE, prelude::*};

pub(crate) static QUESTION: Question = Question {
    id: "Q80",
    slug: "mechanism",
    header: "Your design",
    text: "What do you build, and how does it work?",
    asked_when: ABOUT_A_CHANGE,
    settled: "stated(brief.purpose)",
    why: "Parts and phases do not show the idea of a design, or the evidence that it works.",
    recommend: &[Recommend::always(&["In the document"])],
    options: &[
        Choice::new("Write it now", "Opens a text area for paragraphs, lists, links and diagrams.").writes(&[fact(
            "brief.purpose",
            EntryKind::Text,
            Text(""),
        )]),
        Choice::new("In the document", "Write it into the exported file later; every export keeps it.")
            .skips("brief.purpose", "left to the document"),
    ],
    open_at: Some("brief.purpose"),
    cost_if_wrong: "The document lists what changes, but not how it works.",
    other: Other { parses: "markdown", hint: "the design and its evidence, in Markdown", writes: &["brief.purpose"] },
    ..super::PLAIN
};
