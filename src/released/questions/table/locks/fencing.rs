//! Q57: Does {protected} reject writes from a former holder of the lock {lock}?

use crate::released::questions::table::prelude::*;

const PROTECTED: Literal = List(&[Text("{protected}")]);
const PROTECTS: &[Write] = &[set("lock.{lock}.protects", PROTECTED)];

pub static QUESTION: Question = Question {
    id: "Q57",
    slug: "fencing",
    header: "Fencing",
    text: "Does {protected} reject writes from a former holder of the lock {lock}?",
    scope: Scope::Lock,
    asked_when: about_a_lock!(r#" and not (lock.{lock}.purpose is "efficiency")"#),
    settled: "stated(lock.{lock}.fencing.token)",
    why: "A holder cannot know that its lock has expired. Only the protected resource can stop its late write.",
    shows: &["D40"],
    rules: &["LCK-01", "LCK-02"],
    recommend: &[Recommend::always(&["No"])],
    options: &[
        Choice::new("No", "The lock protects {protected}, which accepts every write; there is no fencing token.")
            .writes(&[text("lock.{lock}.fencing.token", "none")])
            .with(&[PROTECTS]),
        Choice::new(
            "By a fencing token",
            "The lock protects {protected}, which rejects a token lower than the last one.",
        )
        .writes(&[text("lock.{lock}.fencing.token", "monotonic"), set("lock.{lock}.fencing.checked_by", PROTECTED)])
        .with(&[PROTECTS]),
        Choice::new("Yes", "The same as by a fencing token.")
            .of(&[UNLISTED])
            .writes(&[text("lock.{lock}.fencing.token", "monotonic"), set("lock.{lock}.fencing.checked_by", PROTECTED)])
            .with(&[PROTECTS]),
    ],
    uses: &[text("lock.{lock}.fencing.token", "none")],
    cost_if_wrong: "A paused holder writes after another one has taken over.",
    other: Other { parses: "enum", hint: "yes or no", writes: &["lock.{lock}.fencing.token"] },
    ..super::PLAIN
};
