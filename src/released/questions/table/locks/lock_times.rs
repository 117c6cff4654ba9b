//! Q56: How long are the TTL of the lock {lock}, the work under it, and the longest pause?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q56",
    slug: "lock-times",
    header: "Lock times",
    text: "How long are the TTL of the lock {lock}, the work under it, and the longest pause?",
    scope: Scope::Lock,
    asked_when: super::HAS_A_LOCK,
    settled: "stated(lock.{lock}.ttl)",
    why: "A lock expires while its holder is slow or paused, for example by garbage collection, and the holder works on.",
    shows: &["D40"],
    rules: &["LCK-01", "LCK-02", "LCK-09"],
    recommend: &[Recommend::always(&[UNKNOWN])],
    options: &[
        Choice::new("Enter the times", "The TTL, the longest work and the longest pause, one after the other.").writes(
            &[
                fact("lock.{lock}.ttl", EntryKind::Duration, Text("10s")),
                fact("lock.{lock}.hold_p99", EntryKind::Duration, Text("2s")),
                fact("clock.max_pause", EntryKind::Duration, Text("5s")),
            ],
        ),
        NOT_KNOWN,
    ],
    open_at: Some("lock.{lock}.ttl"),
    cost_if_wrong: "The lock may expire while its holder still works.",
    other: Other {
        parses: "form",
        hint: "ttl 10s, work 2s, pause 5s",
        writes: &["lock.{lock}.ttl", "lock.{lock}.hold_p99"],
    },
    prompt: Some("ttl 10s, work 2s, pause 5s"),
    ..super::PLAIN
};
