//! DUR-09: a queue can lose messages on their way to data that must not be lost.

use super::messages::{Leak, destinations, leak};
use crate::evaluation::rules::prelude::*;

rule!(
    "DUR-09" "messages-lost-on-the-way" Error Justified Data, "a queue can lose writes that must not be lost", topic Queues, breaks [NoLoss],
    headline "messages of {part} can be lost"
);

/// Why no write to a dataset may be lost.
fn requirement(d: &DatasetView<'_>, t: &mut Provenance) -> Option<String> {
    match (*d.stated().rpo(), *d.stated().class()) {
        (Some(Or::A(rpo)), _) if rpo.get() <= 0.0 => t.take(d.rpo()).map(|_| "has an RPO of 0".to_owned()),
        (Some(_), _) => None,
        (None, Some(class @ (DataClass::Money | DataClass::Inventory))) => {
            t.take(d.class()).map(|_| format!("holds {}", class.in_prose()))
        }
        (None, _) => (*d.stated().system_of_record() == Some(true)).then(|| "is the system of record".to_owned()),
    }
}

fn check(rule: &'static Rule, q: &QueueView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let Some(Leak { why, field }) = leak(q, &mut t) else { return };
    let targets = destinations(q, &mut t);
    let Some((d, reason)) = targets.iter().find_map(|d| Some((d, requirement(d, &mut t)?))) else { return };
    out.report(rule, &[&q.at, &d.at], t, |finding| {
        let finding = finding
            .says(phrase!("{} {why}, but {} {reason}", q.id, d.id))
            .because(field)
            .condition(phrase!("its consumers write to {}", d.id));
        match field.field {
            "delivery" => {
                let mut edits = vec![set(&q.at, "delivery", "at_least_once")];
                if q.idempotency_mode().value == Some(IdempotencyMode::None) {
                    let keyed = [
                        ("mode", Value::from("keyed")),
                        ("atomic_with_effect", true.into()),
                        ("store", d.id.text().into()),
                    ];
                    edits.push(set(&q.at, "idempotency", table(keyed)));
                }
                finding.fix(2, "acknowledge a message after its work, and store its id with the effect", edits)
            }
            "kind" => finding.set(2, "store each message before the sender goes on", "kind", "db_outbox"),
            "dlq" => finding.set(1, "move messages that keep failing to a dead-letter queue", "dlq", true),
            "retention" | "max_age" => finding.advise("keep messages for longer than they wait, or add consumers"),
            _ => finding.advise("let the producer wait for two replicas"),
        }
    });
}
