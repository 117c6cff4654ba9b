//! Q28: How is the timeout of {call} chosen?

use crate::released::questions::table::prelude::*;

const PROPOSED: &str = "Proposed for all calls";
const ALWAYS: &[&str] = &["measured", "unmeasured"];

pub static QUESTION: Question = Question {
    id: "Q28",
    slug: "timeouts",
    header: "Timeouts",
    text: "How is the timeout of {call} chosen?",
    scope: Scope::Call,
    settled: "stated(call.{call}.timeout)",
    creates: Some("call.{new}"),
    why: "Retries and queues multiply every timeout.",
    shows: &["D24", "D25", "D26"],
    rules: &["DDL-01", "DDL-02", "DDL-03", "DDL-04", "DDL-05"],
    sets: &[
        OptionSet {
            name: "measured",
            when: Some("stated(service.{callee}.latency.p99)"),
            recommend: &[Recommend::always(&[PROPOSED])],
            ..OptionSet::PLAIN
        },
        OptionSet { name: "unmeasured", recommend: &[Recommend::always(&["Callee p99.9"])], ..OptionSet::PLAIN },
        OptionSet {
            name: "deadline",
            after: &["*"],
            header: Some("Deadline"),
            text: Some("Which deadline does {call} carry?"),
            settled: "stated(call.{call}.deadline.source)",
            recommend: &[Recommend::always(&["Inherit and pass on"])],
            ..OptionSet::PLAIN
        },
    ],
    options: &[
        Choice::new(
            "Callee p99.9",
            "The slowest normal response plus a round trip: cuts off one healthy call in a thousand.",
        )
        .of(ALWAYS)
        .writes(&[entry("call.{call}.timeout", EntryKind::Duration, Text("1s"))]),
        Choice::new("Fixed guess", "A round number: too long during an outage, or too short on a slow day.")
            .of(ALWAYS)
            .writes(&[entry("call.{call}.timeout", EntryKind::Duration, Text("1s"))]),
        Choice::new("No timeout", "A hanging callee blocks the caller indefinitely.")
            .of(ALWAYS)
            .writes(&[text("call.{call}.timeout", "none")]),
        Choice::new(
            PROPOSED,
            "Sets all timeouts, retries and pools from the latencies. P on the map shows the reasons.",
        )
        .of(&["measured"])
        .starts("propose calls"),
        Choice::new("Inherit and pass on", "Each call gets the remaining time of its caller; expired work stops.")
            .of(&["deadline"])
            .writes(&[
                text("call.{call}.deadline.source", "inherit"),
                set("call.{call}.deadline.propagate", Bool(true)),
            ]),
        Choice::new("Own fixed deadline", "The call has its own limit, regardless of the caller's remaining time.")
            .of(&["deadline"])
            .writes(&[
                text("call.{call}.deadline.source", "fixed"),
                entry("call.{call}.deadline.value", EntryKind::Duration, Text("1s")),
            ]),
        Choice::new("No deadline", "Work continues after the caller has given up.")
            .of(&["deadline"])
            .writes(&[text("call.{call}.deadline.source", "none"), set("call.{call}.deadline.propagate", Bool(false))]),
    ],
    uses: &[text("call.{call}.timeout", "1s")],
    cost_if_wrong: "Callers wait too long and accumulate, or give up on healthy responses.",
    other: Other { parses: "duration", hint: "250ms", writes: &["call.{call}.timeout"] },
    ..super::PLAIN
};
