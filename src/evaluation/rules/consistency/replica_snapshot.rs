//! CON-17: transactions read from replicas that do not provide their isolation.

use super::isolation::{asked, strength};
use super::{carried_by, latest, read_path_of};
use crate::evaluation::rules::prelude::*;

rule!("CON-17" "transactions-read-replicas" Error Never Data, "replicas do not provide the claimed isolation", topic Consistency, breaks [Consistency]);

/// Whether an operation reads inside a transaction: by its kind, or because its transaction lists no other read.
fn reads_inside(w: &System<'_>, o: &OperationView<'_>) -> bool {
    if looks(o) {
        return true;
    }
    *o.stated().kind() == Some(OperationKind::MultiWrite)
        && carried_by(w, o).is_some_and(|x| x.carried().iter().all(|other| !looks(other)))
}

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    for o in d.operations().filter(|o| reads_inside(d.system(), o)) {
        let Some(claim) = o.stated().consistency().as_ref().and_then(asked) else { continue };
        if strength(claim) < strength(Isolation::Snapshot) || claim == Isolation::RepeatableRead {
            continue;
        }
        let mut t = out.trace();
        t.take(o.claimed());
        if !t.take(o.read_path()).is_some_and(from_copy) {
            continue;
        }
        let mut order = out.trace();
        let own_order = order.take(d.replication().replica_order()) == Some(ReplicaOrder::Own);
        t.include(&order, claim != Isolation::StrictSerializable);
        if !own_order && claim != Isolation::StrictSerializable {
            continue;
        }
        out.report(rule, &[&o.at], t, |finding| {
            let (why, weaker) = if own_order {
                ("replicas can apply commits in different orders", "parallel_snapshot")
            } else {
                ("the replicas that it reads lag behind acknowledged writes", "serializable")
            };
            let found = finding
                .says(phrase!("{} claims {}, but {why}", named(&o), claim.in_prose()))
                .because(read_path_of(&o).field("replication.read_path"))
                .fields(["consistency"]);
            latest(found, &o).set(2, format!("claim {} only", weaker.replace('_', " ")), "consistency", weaker)
        });
    }
}
