//! Q72: How does {caller} keep its call to {callee} and its write to {charged_store} in step?

use crate::released::questions::record::Literal;
use crate::released::questions::table::prelude::*;

const INTENT: Literal = Table(&[
    ("id", Text("store-intent")),
    ("on", Text("{caller}")),
    ("compensation", Text("cancel the intent")),
    ("idempotent", Bool(true)),
    ("on_failure", Text("retry")),
]);
const CALL: Literal = Table(&[("id", Text("call")), ("on", Text("{callee}"))]);
const RESULT: Literal = Table(&[("id", Text("store-result")), ("on", Text("{caller}"))]);

pub(in crate::released::questions::table) static QUESTION: Question = Question {
    id: "Q72",
    slug: "provider-effect",
    header: "Provider",
    text: "How does {caller} keep its call to {callee} and its write to {charged_store} in step?",
    scope: Scope::Provider,
    asked_when: "exists(dataset.{charged_store})",
    settled: "stated(transaction.{call}.protocol) or not exists(dataset.{charged_store})",
    why: "A provider and a database do not commit together. A crash between the two leaves a charge without a record.",
    rules: &["TXN-12", "TXN-02"],
    recommend: &[Recommend::always(&[UNKNOWN])],
    options: &[
        Choice::new("Two separate steps", "It calls {callee}, then writes the result.")
            .writes(&[text("transaction.{call}.protocol", "none"), set("transaction.{call}.participants", List(&[Text("{callee}"), Text("{caller}")]))]),
        Choice::new(
            "Intent first",
            "A saga: it stores the intent, calls, then stores the result. A job retries until each intent is finished or cancelled; cancelling twice is harmless.",
        )
        .writes(&[
            text("transaction.{call}.protocol", "saga_orchestrated"),
            set("transaction.{call}.participants", List(&[Text("{caller}"), Text("{callee}")])),
            set("transaction.{call}.steps", List(&[INTENT, CALL, RESULT])),
            text("transaction.{call}.pivot_step", "call"),
        ]),
        Choice::new("The call only reads", "It changes nothing at {callee}.")
            .skips("transaction.{call}", "The call changes nothing at the provider."),
        NOT_KNOWN,
    ],
    open_at: Some("transaction.{call}.protocol"),
    cost_if_wrong: "After a crash, a customer has paid for something that was never recorded.",
    other: Other { parses: "enum", hint: "saga choreographed", writes: &["transaction.{call}.protocol"] },
    ..super::PLAIN
};
