//! Q74: What else did you consider, and why not?

use crate::released::questions::table::prelude::*;

pub(crate) static QUESTION: Question =
    Question {
        id: "Q74",
        slug: "alternatives",
        header: "Alternatives",
        text: "What else did you consider, and why not?",
        asked_when: "exists(service.*)",
        settled: "stated(brief.alternatives)",
        why: "A reviewer asks first about the simpler designs.",
        recommend: &[Recommend::always(&["In the document"])],
        options: &[
            Choice::new("Write it now", "Opens a text area for paragraphs, lists, links and diagrams.")
                .writes(&[fact("brief.alternatives", EntryKind::Text, Text(""))]),
            Choice::new("In the document", "Write it into the exported file later; every export keeps it.")
                .skips("brief.alternatives", "left to the document"),
        ],
        open_at: Some("brief.alternatives"),
        cost_if_wrong: "The review repeats a comparison that you have made.",
        other: Other {
            parses: "markdown",
            hint: "other designs and your reasons, in Markdown",
            writes: &["brief.alternatives"],
        },
        ..super::PLAIN
    };
