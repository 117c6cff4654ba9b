//! FLV-05: reads return writes that a failover can still discard.

use crate::evaluation::rules::prelude::*;

rule!("FLV-05" "dirty-reads-before-failover" Warn Justified Data, "reads return writes that a failover can still discard", topic Failover, headline "a read of {part} can return a write that is later undone");

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let r = d.replication();
    let whole_set = *r.stated().dirty_reads() == Some(true);
    let own = |o: &OperationView<'_>| o.stated().replication().as_ref().and_then(|x| x.dirty_reads) == Some(true);
    if !whole_set && !d.operations().any(|o| own(&o)) {
        return;
    }
    // The default of a product does not hold for reads that ask for more.
    let latest = |o: &OperationView<'_>| o.claimed().value.is_some_and(|claim| claim.linearizable());
    let mut reads = d.operations().filter(OperationView::reads).peekable();
    if whole_set && r.dirty_reads().origin != Origin::Stated && reads.peek().is_some() && reads.all(|o| latest(&o)) {
        return;
    }
    let mut t = out.trace();
    let led = t.take(r.scheme()).is_some_and(Scheme::has_leader);
    if !led || t.mention(r.n()).is_none_or(|n| n < 2) || t.take(r.failover_mode()) == Some(FailoverMode::None) {
        return;
    }
    let mut found = Vec::new();
    if whole_set {
        t.take(r.dirty_reads());
        found.push((d.at, phrase!("{}: reads", d.id), t));
    } else {
        for o in d.operations().filter(own) {
            let mut t = t.clone();
            t.take(o.dirty_reads());
            found.push((o.at, phrase!("{}: reads", named(&o)), t));
        }
    }
    for (at, reads, t) in found {
        out.report(rule, &[&at], t, |finding| {
            finding
                .says(phrase!(
                    "{reads} see a write before enough replicas have it, and a failover can still discard it"
                ))
                .fields(["replication.dirty_reads"])
                .because(d.at.field("replication.failover.mode"))
                .set(1, "return only writes that a majority has", "replication.dirty_reads", false)
        });
    }
}
