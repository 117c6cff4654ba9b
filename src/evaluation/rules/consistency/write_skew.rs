//! CON-10: the isolation level allows write skew or lost updates that break an invariant.

use super::isolation::{anomaly, strength};
use super::text_of;
use crate::evaluation::rules::prelude::*;

rule!("CON-10" "write-skew-possible" Error Justified Data, "the isolation level can break an invariant", topic Invariants, breaks [Invariant]);

/// Whether an invariant needs serializable transactions. A guard that decides in one place holds at every isolation
/// level.
fn needs_isolation(i: &Invariant, loses_updates: bool) -> bool {
    let held = matches!(
        i.guard,
        Some(InvariantGuard::Escrow | InvariantGuard::UniqueIndex | InvariantGuard::Cas | InvariantGuard::SingleKey)
    );
    (loses_updates || i.scope.is_some_and(|s| s != InvariantScope::Key)) && !held && i.kind != Some(InvariantKind::None)
}

fn check(rule: &'static Rule, x: &TransactionView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let Some(isolation) = t.take(x.isolation()) else { return };
    if strength(isolation) >= strength(Isolation::Serializable) || t.take(x.locking_reads()) == Some(true) {
        return;
    }
    let mut harmed: Vec<(String, &Invariant)> = Vec::new();
    for o in x.carried().iter().filter(|o| o.writes()) {
        // Below these levels, two transactions can read one row and overwrite each other.
        let loses_updates = *o.stated().kind() == Some(OperationKind::Rmw)
            && strength(isolation) < strength(Isolation::ParallelSnapshot);
        for i in o.dataset.stated().invariants().elements().filter(|i| needs_isolation(i, loses_updates)) {
            if i.operations.as_ref().is_none_or(|list| list.iter().any(|n| **n == **o.id)) {
                harmed.push((o.dataset.id.to_string(), i));
            }
        }
    }
    let Some((dataset, first)) = harmed.first() else { return };
    let invariants = x.system().dataset(dataset).map_or_else(|| x.at, |d| d.at.field("invariants"));
    t.note(invariants, Origin::Stated, Shown::Text(text_of(first).into()));
    out.report(rule, &[&x.at], t, |finding| {
        let more = if harmed.len() > 1 { format!(" and {} more", harmed.len() - 1) } else { String::new() };
        let text = format!(
            "{} isolation allows {}, which can violate \"{}\"{more}",
            isolation.in_prose(),
            anomaly(isolation),
            text_of(first)
        );
        finding
            .about(text)
            .fields(["isolation"])
            .because(invariants)
            .set(1, "lock the rows that the decision depends on", "locking_reads", true)
            .fix(
                1,
                "use serializable isolation, and retry on conflict",
                vec![set(&x.at, "isolation", "serializable"), set(&x.at, "auto_retry", "rerun")],
            )
    });
}
