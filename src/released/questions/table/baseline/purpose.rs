//! Q49: What does the system do?

use crate::released::questions::table::prelude::*;

/// The purpose is also the title, until a title is stated.
const fn title(purpose: &'static str) -> Write {
    text("brief.title", purpose).when(
        r#"not stated(brief.title) or brief.title in ["Untitled", "Web or mobile app", "Orders or payments", "Event processing", "Internal platform"]"#,
    )
}

pub static QUESTION: Question = Question {
    id: "Q49",
    slug: "purpose",
    header: "Purpose",
    text: "What does the system do?",
    asked_when: r#"(stated(brief.purpose) or begun(service.front) or not exists(service.*)) and not (brief.trigger is "change")"#,
    settled: "stated(brief.purpose)",
    why: "The purpose determines which services and guarantees are recommended. Every recommendation can be changed.",
    recommend: &[Recommend::always(&["Web or mobile app"])],
    options: &[
        Choice::new("Web or mobile app", "Users read and change their own data through an API.")
            .writes(&[text("brief.purpose", "Web or mobile app"), title("Web or mobile app")]),
        Choice::new("Orders or payments", "Users order or pay; no order may be lost or charged twice.")
            .writes(&[text("brief.purpose", "Orders or payments"), title("Orders or payments")]),
        Choice::new("Event processing", "Events arrive, wait in a queue and are processed later.")
            .writes(&[text("brief.purpose", "Event processing"), title("Event processing")]),
        Choice::new("Internal platform", "Other services depend on it, for example for identity or configuration.")
            .writes(&[text("brief.purpose", "Internal platform"), title("Internal platform")]),
    ],
    open_at: Some("brief.purpose"),
    cost_if_wrong: "Recommendations then fit a web app, which may be too weak for payments.",
    other: Other {
        parses: "text",
        hint: "one line, such as: Bookshop with delivery in two hours",
        writes: &["brief.purpose", "brief.title"],
    },
    prompt: Some("type your own, or accept an example"),
    ..Question::PLAIN
};
