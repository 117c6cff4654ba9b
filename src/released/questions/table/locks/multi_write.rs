//! Q42: How does one change update several services or stores?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q42",
    slug: "multi-write",
    header: "Multi-write",
    text: "How does one change update several services or stores?",
    asked_when: r#"any(workload.*.multi_key_ops > 0) or count(service.*) > 1 or exists(transaction.*) or brief.trigger is_in ["pre_txn", "pre_idempotency"]"#,
    settled: "stated(transaction.{transaction}.protocol)",
    creates: Some("transaction.{new}"),
    why: "An update in two places needs one commit or a reliable message; otherwise it causes silent errors.",
    shows: &["D44", "D45", "D46"],
    rules: &["TXN-01", "TXN-02", "TXN-03", "TXN-04", "TXN-06", "CON-08"],
    recommend: &[
        Recommend::when(r#"brief.purpose says ["2pc", "phase", "xa"]"#, &["Two-phase commit"]),
        Recommend::when(
            r#"any(transaction.*.span = "cross_service") or (any(workload.*.multi_key_ops > 0) and count(dataset.*) > 1)"#,
            &["Outbox"],
        ),
        Recommend::always(&["It does not"]),
    ],
    options: &[
        Choice::new("It does not", "The data is arranged so that a single store commits the change.")
            .writes(&[text("transaction.{transaction}.protocol", "local_acid").when("exists(transaction.*)")])
            .skips("transaction", "One store commits each change."),
        Choice::new("Outbox", "The change and its message commit together.").writes(&[
            text("transaction.{transaction}.span", "cross_service"),
            text("transaction.{transaction}.protocol", "outbox"),
        ]),
        Choice::new("Saga with compensation", "Each step has a compensation; intermediate states are visible.").writes(
            &[
                text("transaction.{transaction}.span", "cross_service"),
                text("transaction.{transaction}.protocol", "saga_orchestrated"),
            ],
        ),
        Choice::new(
            "Two-phase commit",
            "Atomic, but holds locks over network round trips; on a user-facing path it needs a justification.",
        )
        .writes(&[
            text("transaction.{transaction}.span", "cross_service"),
            text("transaction.{transaction}.protocol", "2pc_xa"),
        ]),
    ],
    uses: &[
        text("transaction.{transaction}.protocol", "outbox").when("count(service.*) > 1"),
        text("transaction.{transaction}.protocol", "local_acid").when("count(service.*) <= 1"),
    ],
    cost_if_wrong: "A crash between two writes loses or invents an event.",
    other: Other { parses: "enum", hint: "Percolator, TCC or custom", writes: &["transaction.{transaction}.protocol"] },
    ..super::PLAIN
};
