//! Q63: How busy are the services at the peak, or how much can each handle?

use crate::released::questions::table::prelude::*;

const fn busy(share: &'static str) -> Write {
    text("service.{own_services}.util_peak", share)
}

pub static QUESTION: Question = Question {
    id: "Q63",
    slug: "capacity",
    header: "Capacity",
    text: "How busy are the services at the peak, or how much can each handle?",
    asked_when: "exists(service.{own_services})",
    settled: "stated(service.*.capacity) or stated(service.*.util_peak)",
    why: "The spare capacity decides whether a service survives retries, a cold cache and the loss of a zone.",
    shows: &["D28", "D23"],
    rules: &["OVL-02", "OVL-13", "RTY-02", "RTY-04", "PRT-09"],
    recommend: &[Recommend::always(&[UNKNOWN])],
    options: &[
        Choice::new("30%", "Each service uses this much of its capacity, and could take three times the load.")
            .writes(&[busy("30%")]),
        Choice::new("60%", "Each service uses this much of its capacity; two of three zones can carry the load.")
            .writes(&[busy("60%")]),
        Choice::new("80%", "Each service uses this much of its capacity; little is left for a failure.")
            .writes(&[busy("80%")]),
        NOT_KNOWN,
    ],
    open_at: Some("service.{entry_service}.util_peak"),
    cost_if_wrong: "Overload is not checked for services without a capacity.",
    other: Other {
        parses: "capacities",
        hint: "a utilisation for all, or a capacity or utilisation for each, as in {entry_service} 2000/s",
        writes: &["service.*.capacity", "service.*.util_peak"],
    },
    prompt: Some("60% for all, or each: NAME 2000/s, NAME 70%"),
    ..super::PLAIN
};
