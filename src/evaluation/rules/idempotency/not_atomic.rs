//! IDM-02: the idempotency check and the effect are not atomic.

use super::relies_on_keys;
use crate::evaluation::rules::prelude::*;
use crate::evaluation::rules::retries::key_store;

rule!(
    "IDM-02" "check-and-effect-not-atomic" Error Never Data, "the idempotency check and the effect are not atomic", topic AppliedTwice, breaks [Once],
    headline "concurrent attempts can take effect twice",
    asks "Is the idempotency key of {part} stored in the same transaction as the effect? Otherwise two attempts at the same time can both succeed"
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let fresh = out.trace();
    let mut judge =
        |at: &FieldRef, raw: Option<&Idempotency>, atomic: Known<bool>, effect: Option<String>, mut t: Provenance| {
            // Keys in the memory of a process cannot be part of a transaction of the dataset.
            let apart = effect
                .filter(|_| raw.is_some_and(|i| matches!(i.store, Some(Or::A(_))) && i.atomic_with_effect.is_none()));
            if apart.is_some() {
                t.note(at.field("idempotency.store"), Origin::Stated, Shown::Word("memory"));
            } else if raw.and_then(|i| i.atomic_with_effect) == Some(true) || t.take(atomic) != Some(false) {
                return;
            }
            out.report(rule, &[at], t, |finding| {
                let mut edits = vec![set(at, "idempotency.atomic_with_effect", true)];
                let (text, field) = match apart {
                    Some(dataset) => {
                        edits.push(set(at, "idempotency.store", dataset));
                        (
                            "the keys are only in memory, so a restart or another instance applies a repeat again",
                            "idempotency.store",
                        )
                    }
                    None => (
                        "the key is not stored atomically with the effect, so two concurrent attempts can both succeed",
                        "idempotency.atomic_with_effect",
                    ),
                };
                finding
                    .about(text)
                    .fields([field, "idempotency.mode"])
                    .condition("the key and the effect are written in separate steps")
                    .fix(2, "store the key with a unique constraint in the same transaction as the effect", edits)
            });
        };
    for c in w.calls() {
        let mut t = fresh.clone();
        if relies_on_keys(w, &c, &mut t) {
            judge(
                &c.at,
                c.stated().idempotency().as_ref(),
                c.idempotency_atomic_with_effect(),
                key_store(&c.carried()),
                t,
            );
        }
    }
    for q in w.queues() {
        let mut t = fresh.clone();
        if t.take(q.idempotency_mode()) == Some(IdempotencyMode::Keyed) {
            judge(
                &q.at,
                q.stated().idempotency().as_ref(),
                q.idempotency_atomic_with_effect(),
                key_store(&q.carried()),
                t,
            );
        }
    }
}
