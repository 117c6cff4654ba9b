//! ROL-04: several voters change in one step.

use crate::evaluation::rules::prelude::*;

rule!("ROL-04" "several-voters-at-once" Warn Never Data, "several voters change in one step", topic Rollout);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let mut consensus = w.datasets().filter(|d| d.replication().scheme().value.is_some_and(Scheme::is_consensus));
    // Joint consensus needs a majority of both the old and the new voters.
    let joint = consensus.all(|d| d.replication().reconfig().value == Some(Reconfig::Joint));
    if joint && !w.stated().dataset().is_empty() {
        return;
    }
    for c in w.changes() {
        let mut t = out.trace();
        if t.take(c.touches()).is_none_or(|touches| !touches.contains(&Touches::Quorum)) {
            continue;
        }
        let Some(voters) = t.take(c.voters_at_once()).filter(|v| *v > 1) else { continue };
        out.report(rule, &[&c.at], t, |finding| {
            finding
                .says(phrase!(
                    "change {}: {voters} voters change at once, so the old and the new majority can elect different leaders",
                    c.id
                ))
                .fields(["voters_at_once", "touches"])
                .set(0, "change one voter at a time", "voters_at_once", 1)
        });
    }
}
