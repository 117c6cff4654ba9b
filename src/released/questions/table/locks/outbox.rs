//! Q59: How does {service} keep its write to {published_store} and its message to {published_to} in step?

use crate::released::questions::table::prelude::*;

const fn by(protocol: &'static str) -> [Write; 2] {
    [
        text("transaction.{service}.protocol", protocol),
        set("transaction.{service}.participants", List(&[Text("{published_store}"), Text("{published_queues}")])),
    ]
}

pub static QUESTION: Question = Question {
    id: "Q59",
    slug: "outbox",
    header: "Outbox",
    text: "How does {service} keep its write to {published_store} and its message to {published_to} in step?",
    scope: Scope::Publisher,
    settled: "stated(transaction.{service}.protocol)",
    why: "A database and a broker do not commit together. A crash between the two loses the message.",
    rules: &["TXN-02", "TXN-10"],
    recommend: &[Recommend::always(&[UNKNOWN])],
    options: &[
        Choice::new("Two separate steps", "It commits the write, then publishes the message.").writes(&by("none")),
        Choice::new("Outbox", "The message is stored with the write, and a relay publishes it.").writes(&by("outbox")),
        Choice::new("They are unrelated", "No message announces a write.")
            .skips("transaction.{service}", "No message announces a write."),
        NOT_KNOWN,
    ],
    open_at: Some("transaction.{service}.protocol"),
    cost_if_wrong: "After a crash, a write exists that no consumer hears of.",
    other: Other { parses: "enum", hint: "listen to yourself", writes: &["transaction.{service}.protocol"] },
    ..super::PLAIN
};
