//! CON-08: an invariant is not enforced.

use super::{carried_by, text_of};
use crate::evaluation::rules::prelude::*;

rule!("CON-08" "invariant-without-coordination" Error Justified Data, "an invariant is not enforced", topic Invariants, breaks [Invariant]);

/// An operation that can violate invariants of its dataset: each with its place in the list.
struct Unguarded<'a> {
    operation: OperationView<'a>,
    why: Phrase,
    invariants: Vec<(usize, &'a Invariant)>,
    inputs: Provenance,
}

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let mut found: Vec<Unguarded<'_>> = Vec::new();
    for (i, invariant) in d.stated().invariants().elements().enumerate() {
        // Where several sites accept writes, each checks only its own index or counter, for one key as well.
        let several = d
            .replication()
            .scheme()
            .value
            .is_some_and(|scheme| matches!(scheme, Scheme::Crdt | Scheme::MultiLeaderLww | Scheme::MultiLeaderVc));
        let wide = several || matches!(invariant.scope, Some(InvariantScope::CrossShard | InvariantScope::Global));
        let guard = match invariant.guard.unwrap_or(InvariantGuard::None) {
            guard if !several || guard == InvariantGuard::Escrow => guard,
            _ => InvariantGuard::None,
        };
        // Writers that read and then write race within one shard too.
        let races = invariant.guard == Some(InvariantGuard::None)
            && *d.stated().concurrent_writers() == Some(ConcurrentWriters::Many);
        if !(wide || races) || invariant.kind == Some(InvariantKind::None) || guard == InvariantGuard::Escrow {
            continue;
        }
        let Some(names) = &invariant.operations else {
            let mut t = out.trace();
            t.missing.push(d.at.field("invariants"));
            out.unjudged(rule, std::slice::from_ref(&d.at), &t);
            continue;
        };
        for o in names
            .iter()
            .filter_map(|n| d.operation(n))
            .filter(|o| wide || *o.stated().kind() != Some(OperationKind::Cas))
        {
            let Some(why) = unguarded(d.system(), guard, &o) else { continue };
            if let Some(known) = found.iter_mut().find(|f| f.operation.at == o.at) {
                known.invariants.push((i, invariant));
                continue;
            }
            let mut inputs = out.trace();
            let origin = if invariant.guard.is_some() { Origin::Stated } else { Origin::Assumed };
            inputs.note(d.at.field("invariants"), origin, Shown::Word(guard.word()));
            if eventual(&o) {
                inputs.take(o.claimed());
            }
            found.push(Unguarded { operation: o, why, invariants: vec![(i, invariant)], inputs });
        }
    }
    for f in found {
        report(rule, &d.at, f, out);
    }
}

fn eventual(o: &OperationView<'_>) -> bool {
    o.stated().consistency().as_ref().is_some_and(|c| c.is(Level::Eventual))
}

/// Why a guard does not cover an operation.
fn unguarded(w: &System<'_>, guard: InvariantGuard, o: &OperationView<'_>) -> Option<Phrase> {
    let carried = carried_by(w, o).is_some();
    match guard {
        InvariantGuard::None if !carried => Some(phrase!("runs without a guard or transaction")),
        InvariantGuard::Transaction if !carried => Some(phrase!("is not part of a transaction")),
        _ if eventual(o) => Some(phrase!("is eventually consistent, so {} can miss other writes", guard.in_prose())),
        _ => None,
    }
}

fn report(rule: &'static Rule, dataset: &FieldRef, f: Unguarded<'_>, out: &mut Out<'_>) {
    let o = &f.operation;
    out.report(rule, &[&o.at], f.inputs, |finding| {
        let names: Vec<String> = f.invariants.iter().map(|(_, i)| format!("\"{}\"", text_of(i))).collect_vec();
        let (mut escrow, mut one_key) = (Vec::new(), Vec::new());
        for (i, _) in &f.invariants {
            let path = |field: &str| format!("{dataset}.invariants[{i}].{field}");
            escrow.push(Edit::set(path("guard"), "escrow"));
            one_key.extend([Edit::set(path("scope"), "key"), Edit::set(path("guard"), "cas")]);
            if eventual(o) {
                one_key.push(set(&o.at, "consistency", "linearizable"));
            }
        }
        finding
            .says(phrase!("{} can violate {}: it {}", named(o), names.join(" and "), f.why))
            .because(dataset.field("invariants"))
            .fields(["consistency"])
            .fix(2, "give each site a share of the quantity (escrow)", escrow)
            .fix(2, "limit the invariant to one key, and enforce it by compare-and-set", one_key)
    });
}
