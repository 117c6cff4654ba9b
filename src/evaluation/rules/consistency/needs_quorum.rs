//! CON-18: the stated behaviour during a partition needs the quorum that is lost.

use crate::collect::CollectVec;
use crate::evaluation::rules::{Out, Rule, named, needs_contact, rule, set};
use crate::model::brief::{CapStance, DegradedMode, Edit, Scheme, UnderPartition};
use crate::model::system::facts::{DatasetView, OperationView};
use crate::model::system::{FieldRef, Provenance, System};

rule!("CON-18" "partition-answer-needs-quorum" Error Justified Outage, "the stated partition behaviour needs a quorum", topic NeedsQuorum, breaks [Partition]);

/// The field that makes a read stop with the writes. A read path or a quorum that is not stated contradicts nothing.
fn stops(d: &DatasetView<'_>, read: Option<&OperationView<'_>>, t: &mut Provenance) -> Option<FieldRef> {
    let mut inputs = Provenance::new();
    inputs.take(read.map_or_else(|| d.replication().read_path(), OperationView::read_path));
    let field = d.read_needs_quorum(read, &mut inputs).filter(|_| !inputs.any_assumed())?;
    t.extend(&inputs);
    Some(field)
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for d in w.datasets().filter(|d| d.replication().scheme().stated()) {
        degraded(rule, w, &d, out);
        available(rule, &d, out);
        for o in d.operations() {
            match *o.stated().under_partition() {
                Some(UnderPartition::AcceptDiverge) if o.writes() => both_write(rule, &d, &o, out),
                Some(UnderPartition::StaleRead) if o.reads() => no_stale_read(rule, &d, &o, out),
                _ => {}
            }
        }
    }
}

/// Reads that are expected to continue without a quorum, although each needs one.
fn degraded(rule: &'static Rule, w: &System<'_>, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let Some(mode @ (DegradedMode::ReadOnly | DegradedMode::StaleServe)) = *d.stated().degraded_mode() else { return };
    let readers = d.operations().filter(OperationView::reads).collect_vec();
    let mut t = out.trace();
    let Some(field) = stops(d, readers.first(), &mut t) else { return };
    let stopped = readers.iter().skip(1).all(|o| stops(d, Some(o), &mut Provenance::new()).is_some());
    let cached = mode == DegradedMode::StaleServe
        && w.caches().any(|c| c.stated().store().as_ref().is_some_and(|store| store.id == *d.id));
    if !stopped || cached || d.replication().n().value.is_none_or(|n| n < 2) {
        return;
    }
    t.take(d.degraded_mode());
    out.report(rule, &[&d.at], t, |finding| {
        let finding = finding
            .about("reads are expected to continue without a quorum, but each read needs one")
            .fields(["degraded_mode"])
            .because(field)
            .set(0, "reject reads without a quorum", "degraded_mode", "reject");
        let relaxed: Vec<Edit> = readers.iter().filter(|o| may_be_old(o)).flat_map(|o| without_quorum(o)).collect_vec();
        if relaxed.is_empty() {
            return finding;
        }
        finding.fix(2, format!("serve reads that may be stale from {}", source(d)), relaxed)
    });
}

/// A dataset that prefers availability, although its replication scheme rejects writes without a majority.
fn available(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let diverges = |o: OperationView<'_>| *o.stated().under_partition() == Some(UnderPartition::AcceptDiverge);
    let strict = d.replication().scheme().value.is_some_and(Scheme::is_consensus);
    if *d.stated().cap_on_partition() != Some(CapStance::Ap) || !strict || d.operations().any(diverges) {
        return;
    }
    let mut t = out.trace();
    let Some((need, n)) = d.write_majority(&mut t) else { return };
    t.take(d.cap_on_partition());
    out.report(rule, &[&d.at], t, |finding| {
        finding
            .about(format!(
                "AP means that both sides of a partition accept writes, but a write needs {need} of {n} replicas"
            ))
            .fields(["cap_on_partition"])
            .because(d.at.field("replication.scheme"))
            .set(0, "state that the minority side rejects writes", "cap_on_partition", "CP")
    });
}

fn may_be_old(o: &OperationView<'_>) -> bool {
    o.stated().consistency().as_ref().is_some_and(|claim| !needs_contact(claim))
}

fn leaderless(d: &DatasetView<'_>) -> bool {
    d.replication().scheme().value == Some(Scheme::LeaderlessQuorum)
}

/// The replicas that answer a read without a quorum.
fn source(d: &DatasetView<'_>) -> &'static str {
    if leaderless(d) { "one replica" } else { "followers" }
}

/// Reads from one replica, or from followers with a session token.
fn without_quorum(o: &OperationView<'_>) -> Vec<Edit> {
    if leaderless(&o.dataset) {
        return vec![set(&o.at, "replication.r", 1)];
    }
    vec![
        set(&o.at, "replication.read_path", "follower_session"),
        set(&o.at, "replication.session_token", "epoch_index"),
    ]
}

fn both_write(rule: &'static Rule, d: &DatasetView<'_>, o: &OperationView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let Some((need, n)) = d.write_majority(&mut t) else { return };
    t.take(o.under_partition());
    out.report(rule, &[&o.at], t, |finding| {
        let text = format!(
            "{}: a write needs {need} of {n} replicas, so only one side of a partition can accept writes, not both",
            named(o)
        );
        finding
            .says(text)
            .fields(["under_partition"])
            .because(d.at.field("replication.scheme"))
            .set(0, "reject writes on the minority side", "under_partition", "fail")
            .advise("use a scheme that accepts writes at every site, and state a conflict resolution")
    });
}

fn no_stale_read(rule: &'static Rule, d: &DatasetView<'_>, o: &OperationView<'_>, out: &mut Out<'_>) {
    // CON-01 reports a claim that the minority side cannot meet.
    if !may_be_old(o) {
        return;
    }
    let mut t = out.trace();
    t.take(o.under_partition());
    let Some(field) = stops(d, Some(o), &mut t) else { return };
    out.report(rule, &[&o.at], t, |finding| {
        finding
            .says(format!("{}: the minority side cannot serve stale reads, because each read needs a quorum", named(o)))
            .fields(["under_partition"])
            .because(field)
            .set(0, "reject reads on the minority side", "under_partition", "fail")
            .fix(2, format!("read from {}", source(d)), without_quorum(o))
    });
}
