//! Q37: What is the purpose of the lock {lock}?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q37",
    slug: "lock-use",
    header: "Lock use",
    text: "What is the purpose of the lock {lock}?",
    scope: Scope::Lock,
    asked_when: concat!(about_a_lock!(), r#" or brief.trigger is_in ["incident_divergence", "split_brain"]"#),
    settled: r#"stated(lock.{lock}.purpose) or lock.{lock}.cas_suffices is true or transaction.{lock}.protocol is "cas""#,
    creates: Some("lock.{new}"),
    why: "Many locks can be replaced by one conditional write; the others need a fencing token that the resource checks.",
    shows: &["D40", "D41", "D44"],
    rules: &["LCK-01", "LCK-02", "LCK-03", "LCK-04", "LCK-06", "LCK-07", "LCK-08"],
    recommend: &[
        Recommend::when(
            r#"lock.{lock}.purpose = "correctness" and lock.{lock}.scope = "service""#,
            &["Leader election"],
        ),
        Recommend::when(r#"lock.{lock}.purpose = "correctness""#, &["Protects correctness"]),
        Recommend::when(ABOUT_A_LOCK, &["Protects correctness"]),
        Recommend::always(&["Compare and set instead"]),
    ],
    options: &[
        Choice::new("Compare and set instead", "No lock: one conditional write on the row, and nothing can expire.")
            .writes(&[
                set("lock.{lock}.cas_suffices", Bool(true)).when("exists(lock.{lock})"),
                text("transaction.{lock}.span", "single_key").when("not exists(lock.{lock})"),
                text("transaction.{lock}.protocol", "cas").when("not exists(lock.{lock})"),
            ]),
        Choice::new("Saves double work", "Two concurrent holders waste work but cause no damage.")
            .writes(&[text("lock.{lock}.purpose", "efficiency")]),
        Choice::new("Protects correctness", "Two concurrent holders cause damage.")
            .writes(&[text("lock.{lock}.purpose", "correctness")]),
        Choice::new("Leader election", "One active instance of the service at a time; two would cause damage.")
            .writes(&[text("lock.{lock}.purpose", "correctness"), text("lock.{lock}.scope", "service")]),
    ],
    uses: &[
        text("lock.{lock}.purpose", "correctness"),
        text("lock.{lock}.ttl", "15s"),
        text("lock.{lock}.fencing.token", "none"),
    ],
    cost_if_wrong: "Without a fencing token, a paused holder can write after its lock has expired.",
    other: Other {
        parses: "enum",
        hint: "efficiency or correctness with a note, such as Protects correctness: payouts",
        writes: &["lock.{lock}.purpose"],
    },
    ..super::PLAIN
};
