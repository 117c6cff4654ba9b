//! Q34: Which requests does {service} reject first when it is overloaded?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q34",
    slug: "overload",
    header: "Overload",
    text: "Which requests does {service} reject first when it is overloaded?",
    scope: Scope::Service,
    asked_when: r#"not (service.{service}.external is true) and (brief.criticality in ["tier0", "tier1"] or service.{service}.util_peak > 0.6 or brief.trigger is_in ["incident_herd", "retry_storm", "slo_miss_tail", "slo_miss_backlog", "slo_miss_saturation"])"#,
    settled: r#"stated(shed.{service}.kind) or any(shed.*; on is "{service}" and stated(kind))"#,
    creates: Some("service.{new}"),
    why: "Above capacity some requests always fail; the design can decide which.",
    shows: &["D28", "D31", "D32", "D59"],
    rules: &["OVL-02", "OVL-03", "OVL-04"],
    recommend: &[Recommend::always(&["Low priority"])],
    options: &[
        Choice::new("Low priority", "Requests have a priority class; the least important are rejected first.").writes(
            &[
                text("shed.{service}.on", "{service}"),
                text("shed.{service}.kind", "priority"),
                set(
                    "shed.{service}.order",
                    List(&[Text("sheddable"), Text("sheddable_plus"), Text("critical"), Text("critical_plus")]),
                ),
            ],
        ),
        Choice::new(
            "Already too late",
            "Rejects requests that can no longer meet their deadline (deadline check and adaptive LIFO).",
        )
        .writes(&[text("shed.{service}.on", "{service}"), text("shed.{service}.kind", "expired_first")]),
        Choice::new("Over client quota", "Rejects clients that exceed their quota first.")
            .writes(&[text("shed.{service}.on", "{service}"), text("shed.{service}.kind", "client_quota")]),
        Choice::new("Nothing", "All requests slow down together until all of them fail.")
            .writes(&[text("shed.{service}.on", "{service}"), text("shed.{service}.kind", "none")]),
    ],
    uses: &[text("shed.{service}.on", "{service}"), text("shed.{service}.kind", "none")],
    cost_if_wrong: "At 1.1 times capacity, every response is too late.",
    other: Other { parses: "enum", hint: "random or adaptive throttle", writes: &["shed.{service}.kind"] },
    ..super::PLAIN
};
