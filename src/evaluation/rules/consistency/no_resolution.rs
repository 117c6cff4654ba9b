//! CON-11: both sides of a partition accept writes, and no conflict resolution is stated.

use crate::evaluation::rules::{Out, Rule, merge_rule, rule, set};
use crate::model::brief::{CapStance, ConcurrentWriters, Edit, UnderPartition};
use crate::model::system::facts::{DatasetView, OperationView};
use crate::model::system::{FieldRef, Provenance};

rule!("CON-11" "no-merge-rule" Error Never Data, "concurrent writes have no conflict resolution", topic Conflicts, breaks [NoLoss]);

fn diverges(o: &OperationView<'_>) -> bool {
    *o.stated().under_partition() == Some(UnderPartition::AcceptDiverge)
}

/// The first write that both sides of a partition accept.
fn diverging_write(d: &DatasetView<'_>) -> Option<FieldRef> {
    d.operations().find(|o| o.writes() && diverges(o)).map(|o| o.at.field("under_partition"))
}

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let stance = d.cap_on_partition();
    let write = if stance.value == Some(CapStance::PerOperation) { diverging_write(d) } else { None };
    if stance.value != Some(CapStance::Ap) && write.is_none() {
        return;
    }
    // CON-18 reports replicas that cannot accept writes on both sides.
    if d.write_majority(&mut Provenance::default()).is_some() {
        return;
    }
    if !d.conflict_policy().absent() || merge_rule(d).stated() {
        return;
    }
    let mut t = out.trace();
    t.take(stance);
    if write.is_none() && t.take(d.concurrent_writers()) != Some(ConcurrentWriters::Many) {
        return;
    }

    out.report(rule, &[&d.at], t, |finding| {
        let mut finding = finding
            .condition("both sides can write the same item")
            .about("both sides of a partition accept writes, but no conflict resolution is stated")
            .fields(["conflict_policy"])
            .because(write.unwrap_or_else(|| d.at.field("cap_on_partition")))
            .fix(1, "reject writes on the minority side", reject(d));
        if d.can_keep_versions() {
            finding = finding.fix(
                2,
                "keep both versions and merge them in the application",
                vec![set(&d.at, "conflict_policy", "vector_clock_siblings"), set(&d.at, "reconcile", "merge_fn")],
            );
        }
        if write.is_some() {
            return finding;
        }
        finding.set(2, "give each key a home region", "concurrent_writers", "one_per_key")
    });
}

fn reject(d: &DatasetView<'_>) -> Vec<Edit> {
    let mut edits = vec![set(&d.at, "cap_on_partition", "CP")];
    edits.extend(d.operations().filter(diverges).map(|o| set(&o.at, "under_partition", "fail")));
    edits
}
