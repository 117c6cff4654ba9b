//! Q35: How is the length of the queue {queue} limited?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q35",
    slug: "queues",
    header: "Queues",
    text: "How is the length of the queue {queue} limited?",
    scope: Scope::Queue,
    settled: "stated(queue.{queue}.bound)",
    creates: Some("queue.{new}"),
    why: "An unbounded queue turns a short overload into a long one.",
    shows: &["D29", "D30", "D59"],
    rules: &["OVL-01", "OVL-08", "OVL-10", "DDL-06", "IDM-05"],
    recommend: &[Recommend::when("not exists(queue.*)", &["No queue"]), Recommend::always(&["By waiting time"])],
    options: &[
        Choice::new(
            "By waiting time",
            "Nothing waits longer than its caller; the limit follows from the service rate.",
        )
        .writes(&[
            text("queue.{queue}.on", "{entry_service}").when("not exists(queue.{queue})"),
            entry("queue.{queue}.bound", EntryKind::Duration, Text("1s")),
            entry("queue.{queue}.max_age", EntryKind::Duration, Text("1s")),
        ]),
        Choice::new("By count", "A fixed number of items; the maximum wait depends on the current speed.").writes(&[
            text("queue.{queue}.on", "{entry_service}").when("not exists(queue.{queue})"),
            entry("queue.{queue}.bound", EntryKind::Count, Int(1_000)),
        ]),
        Choice::new("Unbounded", "Grows until memory runs out or callers give up; expired work is still processed.")
            .writes(&[
                text("queue.{queue}.on", "{entry_service}").when("not exists(queue.{queue})"),
                text("queue.{queue}.bound", "unbounded"),
                text("queue.{queue}.max_age", "unbounded"),
            ]),
        Choice::new("No queue", "No queues: no broker, outbox or thread pool with a waiting list.")
            .skips("queue", "No queue is used."),
    ],
    uses: &[text("queue.{queue}.bound", "unbounded")],
    cost_if_wrong: "A backlog of expired work keeps the system busy after the peak.",
    other: Other {
        parses: "duration or count or size",
        hint: "15min, 10000 or 1 GiB",
        writes: &["queue.{queue}.bound"],
    },
    ..super::PLAIN
};
