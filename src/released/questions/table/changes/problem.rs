//! Q73: What is wrong today?

use crate::released::questions::table::prelude::*;

pub(crate) static QUESTION: Question =
    Question {
        id: "Q73",
        slug: "problem",
        header: "Problem",
        text: "What is wrong today?",
        asked_when: "exists(service.*)",
        settled: "stated(brief.problem)",
        why: "A reviewer judges a design by the problem that it solves.",
        recommend: &[Recommend::always(&["In the document"])],
        options: &[
            Choice::new("Write it now", "Opens a text area for paragraphs, lists, links and diagrams.")
                .writes(&[fact("brief.problem", EntryKind::Text, Text(""))]),
            Choice::new("In the document", "Write it into the exported file later; every export keeps it.")
                .skips("brief.problem", "left to the document"),
        ],
        open_at: Some("brief.problem"),
        cost_if_wrong: "The document does not say why the design is needed.",
        other: Other { parses: "markdown", hint: "the problem in your words, in Markdown", writes: &["brief.problem"] },
        ..super::PLAIN
    };
