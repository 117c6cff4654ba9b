//! Q29: Which service along {chain} retries failed calls?

use crate::released::questions::table::prelude::*;

/// Calls beside the chain.
const OTHERS: &[Write] = &[set("call.{awaited_calls}.attempts", Int(1))];

pub static QUESTION: Question = Question {
    id: "Q29",
    slug: "retries",
    header: "Retries",
    text: "Which service along {chain} retries failed calls?",
    asked_when: "exists(call.{awaited_calls})",
    settled: "stated(call.{chain_calls}.attempts)",
    creates: Some("call.{new}"),
    why: "Retries at several layers multiply, and the last service receives the product while it is already failing.",
    shows: &["D20", "D21", "D22", "D23"],
    rules: &["RTY-01", "RTY-02", "RTY-04", "RTY-05", "RTY-08", "RTY-09"],
    // A queue is the only layer that retries.
    recommend: &[Recommend::when("exists(queue.*)", &["Nobody"]), Recommend::always(&["One layer only"])],
    options: &[
        Choice::new(
            "One layer only",
            "The first call makes up to 2 attempts, only if the request was not sent; all others make one.",
        )
        .writes(&[
            set("call.{first_call}.attempts", Int(2)),
            set("call.{first_call}.retry_on", List(&[Text("connect_fail")])),
            set("call.{later_calls}.attempts", Int(1)),
        ])
        .with(&[OTHERS]),
        Choice::new("Several layers", "Each call makes up to 3 attempts; they multiply along the chain.")
            .writes(&[set("call.{chain_calls}.attempts", Int(3))])
            .with(&[&[set("call.{awaited_calls}.attempts", Int(3))]]),
        Choice::new(
            "Client or mobile app",
            "The client app makes up to 3 attempts and cannot be updated quickly; internal calls make one.",
        )
        .writes(&[
            text("service.client.role", "client"),
            text("call.client-{entry_service}.from", "client"),
            text("call.client-{entry_service}.to", "{entry_service}"),
            set("call.client-{entry_service}.attempts", Int(3)),
            set("call.{chain_calls}.attempts", Int(1)),
        ])
        .with(&[OTHERS]),
        Choice::new("Nobody", "Each call makes one attempt; only queues deliver again.")
            .writes(&[set("call.{chain_calls}.attempts", Int(1))])
            .with(&[OTHERS]),
    ],
    uses: &[set("call.{chain_calls}.attempts", Int(3))],
    cost_if_wrong: "During an outage the load grows by the product of all attempts.",
    other: Other {
        parses: "chain",
        hint: "3 for every call, or the attempts behind each caller, as in web x3 > api x2 > orders",
        writes: &["service.{new}.owner", "call.{new}.from", "call.{new}.to", "call.{new}.attempts"],
    },
    ..super::PLAIN
};
