//! D09: the majority of a group of voters, and the failures that it tolerates.

use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::quorums::losses_assumed;
use crate::formulas::quorum::nwr;

number! {
    "D09" "majority" "majority and fault tolerance", compute;
    formula "floor(n/2) + 1; floor((n-1)/2)";
    assumes "crash failures only; votes are persisted across restarts";
    Exact "RAFT";
    MAJORITY = "majority" "majority" Neither "Votes that elect a leader and commit a write.";
    TOLERANCE = "tolerance" "voter fault tolerance" Higher "Voters that can fail while the group still elects a leader and commits.";
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let mut t = d.system().trace();
    let r = d.replication();
    let Some(scheme) = t.take(r.scheme()) else { return };
    if !scheme.is_consensus() {
        return;
    }
    let Some(n) = t.take(r.n()).and_then(|n| u32::try_from(n).ok()) else { return };
    let m = nwr::majority(n);
    let quorum = or_undefined(m.clone().map(|m| Amount::Count(f64::from(m.quorum))));
    out.push(&MAJORITY, &d.at, quorum, &t);
    let losses = or_undefined(m.map(|m| Amount::Count(f64::from(m.tolerance))));
    let f = out.push(&TOLERANCE, &d.at, losses, &t);
    if n % 2 == 0 {
        f.tell(|| format!("{} voters tolerate as many", n - 1));
    }
    f.aim(losses_assumed(d.system(), d));
}
