//! Q71: How are the messages in {brokers} replicated?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q71",
    slug: "broker-replication",
    header: "Brokers",
    text: "How are the messages in {brokers} replicated?",
    asked_when: "exists(queue.{broker_ids})",
    settled: "exists(dataset.{broker_ids}) or not exists(queue.{broker_ids})",
    why: "A message is only as safe as the broker that has confirmed it.",
    shows: &["D12", "D14", "D10"],
    rules: &["QUO-03"],
    recommend: &[
        Recommend::when("exists(queue.{own_brokers})", &["Three replicas"]),
        Recommend::always(&["By the provider"]),
    ],
    options: &[
        Choice::new(
            "Three replicas",
            "In three zones or regions; two confirm a message, none may be lost, and a failed leader is fenced and replaced.",
        )
        .starts("brokers replicated"),
        Choice::new("By the provider", "A managed service stores each message in several zones; none may be lost.")
            .starts("brokers managed"),
        Choice::new("One instance", "In one zone; no message is sent or delivered while it is down.")
            .starts("brokers single"),
        NOT_KNOWN,
    ],
    open_at: Some("queue"),
    cost_if_wrong: "The loss of one machine may lose confirmed messages.",
    other: Other { parses: "brokers", hint: "each queue with its option, after a colon", writes: &[] },
    ..super::PLAIN
};
