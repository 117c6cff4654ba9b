//! Q70: When is the on-call engineer paged?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q70",
    slug: "paging",
    header: "Paging",
    text: "When is the on-call engineer paged?",
    asked_when: "exists(slo.*)",
    settled: r#"any(slo.*; stated(alert_pairs)) or any(alert.*; severity is "page")"#,
    why: "An outage lasts at least until someone hears of it.",
    shows: &["D02"],
    rules: &["OBS-01"],
    recommend: &[Recommend::always(&["On the burn rate"])],
    options: &[
        Choice::new("On the burn rate", "When an hour uses 2% of an error budget, or six hours use 5%.").writes(&[
            set(
                "slo.*.alert_pairs",
                List(&[
                    Table(&[("burn", Num(14.4)), ("long", Text("1h")), ("short", Text("5min"))]),
                    Table(&[("burn", Int(6)), ("long", Text("6h")), ("short", Text("30min"))]),
                ]),
            ),
        ]),
        Choice::new("Never", "No one is on call for this system.").skips("alert", "No one is on call."),
        NOT_KNOWN,
    ],
    open_at: Some("slo"),
    cost_if_wrong: "Users notice an outage before the team does.",
    other: Other { parses: "text", hint: "one of the options", writes: &[] },
    ..super::PLAIN
};
