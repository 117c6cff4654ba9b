//! Q62: What is the hit ratio of {cache}, and how many requests can {store} handle?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q62",
    slug: "cache-load",
    header: "Cache load",
    text: "What is the hit ratio of {cache}, and how many requests can {store} handle?",
    scope: Scope::Cache,
    settled: "stated(cache.{cache}.hit_ratio)",
    why: "A store that is sized for the misses receives every request when the cache is empty.",
    shows: &["D48"],
    rules: &["OVL-05"],
    recommend: &[Recommend::always(&[UNKNOWN])],
    options: &[
        Choice::new("Enter both", "The hit ratio of {cache}, then the capacity of {store}.").writes(&[
            fact("cache.{cache}.hit_ratio", EntryKind::Fraction, Text("90%")),
            fact("{store_capacity}", EntryKind::Rate, Text("2000/s")),
        ]),
        NOT_KNOWN,
    ],
    open_at: Some("cache.{cache}.hit_ratio"),
    cost_if_wrong: "The first restart of the cache may overload the store.",
    other: Other { parses: "form", hint: "hits 90%, capacity 2000/s", writes: &["cache.{cache}.hit_ratio"] },
    prompt: Some("hits 90%, capacity 2000/s"),
    ..super::PLAIN
};
