//! Q75: What could go wrong that no number shows?

use crate::released::questions::table::prelude::*;

pub(crate) static QUESTION: Question =
    Question {
        id: "Q75",
        slug: "risks",
        header: "Your risks",
        text: "What could go wrong that no number shows?",
        asked_when: "exists(service.*)",
        settled: "stated(brief.risks)",
        why: "The calculated risks cover only failures and load.",
        recommend: &[Recommend::always(&["In the document"])],
        options: &[
            Choice::new("Write it now", "Opens a text area for paragraphs, lists, links and diagrams.")
                .writes(&[fact("brief.risks", EntryKind::Text, Text(""))]),
            Choice::new("In the document", "Write it into the exported file later; every export keeps it.")
                .skips("brief.risks", "left to the document"),
        ],
        open_at: Some("brief.risks"),
        cost_if_wrong: "The document lists only the calculated risks.",
        other: Other {
            parses: "markdown",
            hint: "your risks and their mitigations, in Markdown",
            writes: &["brief.risks"],
        },
        ..super::PLAIN
    };
