//! CON-20: a late message overwrites a newer value.

use crate::evaluation::rules::prelude::*;

rule!("CON-20" "late-message-overwrites" Warn Justified Data, "a late message can overwrite a newer value", topic Consistency);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let overwrites = |o: &OperationView<'_>| {
        let d = o.dataset.stated();
        matches!(o.stated().kind(), Some(OperationKind::Write | OperationKind::MultiWrite | OperationKind::Delete))
            && matches!(d.semantics(), None | Some(Semantics::Register | Semantics::Document))
            && !matches!(d.class(), Some(DataClass::Log | DataClass::Telemetry | DataClass::Counter))
            && !matches!(d.conflict_policy(), Some(ConflictPolicy::Reject | ConflictPolicy::Crdt))
    };
    for q in w.queues().filter(|q| *q.stated().ordering() == Some(QueueOrdering::None)) {
        let Some(write) = q.carried().into_iter().find(overwrites) else { continue };
        let mut t = out.trace();
        t.take(q.ordering());
        t.take(write.dataset.semantics());
        out.report(rule, &[&q.at], t, |finding| {
            finding
                .says(phrase!("{} keeps no order, so {} can replace a value with an older one", q.id, named(&write)))
                .fields(["ordering"])
                .because(write.at.field("kind"))
                .condition("two messages can write the same item")
                .set(2, "deliver the messages of each key in order", "ordering", "per_key")
                .fix(2, "write only if the version of the message is newer", vec![set(&write.at, "kind", "cas")])
        });
    }
}
