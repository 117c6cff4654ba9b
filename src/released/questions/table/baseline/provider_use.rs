//! Q54: Does every request of {caller} need {callee}?

use crate::released::questions::table::prelude::*;

const NEEDED: Write = set("call.{call}.critical", Bool(true));

pub static QUESTION: Question = Question {
    id: "Q54",
    slug: "provider-use",
    header: "Dependency",
    text: "Does every request of {caller} need {callee}?",
    scope: Scope::Provider,
    settled: "stated(call.{call}.critical) or stated(call.{call}.client_avail_dependency)",
    why: "An outage of a provider counts only for the requests that cannot succeed without it.",
    shows: &["D04"],
    rules: &["SLO-02", "SLO-03"],
    recommend: &[Recommend::always(&["Every request"])],
    options: &[
        Choice::new("Every request", "While {callee} is down, all requests of {caller} fail.").writes(&[NEEDED]),
        Choice::new("Some requests", "Enter the share of requests that call {callee} and fail without it.")
            .writes(&[NEEDED, fact("call.{call}.per_request", EntryKind::Ratio, Text("15%"))]),
        Choice::new("None", "Requests succeed without {callee}, with less in the response.")
            .writes(&[set("call.{call}.critical", Bool(false))]),
    ],
    uses: &[NEEDED],
    cost_if_wrong: "The objective is judged as if every request needed the provider.",
    other: Other {
        parses: "share of requests",
        hint: "15%; the share that needs it",
        writes: &["call.{call}.per_request"],
    },
    ..Question::PLAIN
};
