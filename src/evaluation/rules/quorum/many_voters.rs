//! QUO-08: more than seven voters.

use super::majorities;
use crate::evaluation::rules::prelude::*;

rule!("QUO-08" "too-many-voters" Info Justified Latency, "more than seven voters", topic Replication);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let r = d.replication();
    // Byzantine protocols need 3f + 1 voters, so seven tolerate only two faults.
    if !t.take(r.scheme()).is_some_and(|s| s.is_consensus() && s != Scheme::ConsensusBft) {
        return;
    }
    let (Some(n), Some(commit)) = (t.take(r.n()), t.take(r.w())) else { return };
    if n <= 7 {
        return;
    }
    out.report(rule, &[&d.at], t, |finding| {
        let voters = r.voters().value.unwrap_or(n);
        let keep = voters.min(5);
        let mut edits = vec![
            set(&d.at, "replication.voters", whole(keep)),
            set(&d.at, "replication.learners", whole(r.stated().learners().unwrap_or(0) + voters - keep)),
        ];
        if r.stated().witnesses().is_some() {
            edits.push(set(&d.at, "replication.witnesses", whole(5 - keep)));
        }
        edits.extend(majorities(d));
        finding
            .about(format!("each commit needs {commit} of {n} voters; with 5 voters, it needs 3"))
            .fields(["replication.voters"])
            .fix(1, "use 5 voters, and keep the other replicas as learners", edits)
    });
}
