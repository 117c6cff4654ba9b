//! Q36: Can the backing store of {service} handle the load of a cold cache?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q36",
    slug: "cache",
    header: "Cache",
    text: "Can the backing store of {service} handle the load of a cold cache?",
    scope: Scope::Service,
    asked_when: r#"not (service.{service}.external is true) and (exists(cache.*) or service.{service}.state is "cache" or brief.trigger is_in ["incident_herd", "slo_miss_saturation", "early_design"])"#,
    settled: "stated(cache.{cache}.cold_tested) or stated(cache.{cache}.stampede_guard) or stated(cache.{cache}.hit_ratio)",
    creates: Some("cache.{new}"),
    why: "At a 95 % hit ratio, a cold cache sends twenty times the usual load to the store.",
    shows: &["D27", "D48"],
    rules: &["OVL-05", "RTY-11"],
    recommend: &[
        Recommend::when(r#"exists(cache.*) or service.{service}.state = "cache""#, &["By coalescing and warmup"]),
        Recommend::always(&["No cache"]),
    ],
    options: &[
        Choice::new("Tested", "A start with an empty cache was tested under load.").writes(&[
            text("cache.{cache}.on", "{service}"),
            fact("cache.{cache}.hit_ratio", EntryKind::Fraction, Num(0.9)),
            set("cache.{cache}.cold_tested", Bool(true)),
        ]),
        Choice::new("By coalescing and warmup", "One fetch per key and a gradual start; not tested yet.").writes(&[
            text("cache.{cache}.on", "{service}"),
            fact("cache.{cache}.hit_ratio", EntryKind::Fraction, Num(0.9)),
            set("cache.{cache}.cold_tested", Bool(false)),
            text("cache.{cache}.stampede_guard", "single_flight"),
        ]),
        Choice::new("It would not", "The store depends on the cache; losing the cache is an outage.").writes(&[
            text("cache.{cache}.on", "{service}"),
            fact("cache.{cache}.hit_ratio", EntryKind::Fraction, Num(0.9)),
            text("cache.{cache}.stampede_guard", "none"),
        ]),
        Choice::new("No cache", "Every read reaches the store.").skips("cache", "No cache is used."),
    ],
    uses: &[set("cache.{cache}.cold_tested", Bool(false))],
    cost_if_wrong: "The first cache restart overloads the store.",
    other: Other { parses: "percent", hint: "95%; the hit ratio", writes: &["cache.{cache}.hit_ratio"] },
    ..super::PLAIN
};
