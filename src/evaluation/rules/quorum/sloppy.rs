//! QUO-06: a sloppy quorum does not guarantee that reads and writes overlap.

use crate::evaluation::rules::prelude::*;

rule!("QUO-06" "sloppy-quorum-under-claim" Error Never Data, "a sloppy quorum does not guarantee overlap", topic QuorumOverlap, breaks [Consistency]);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for d in w.datasets().filter(|d| *d.replication().stated().sloppy_quorum() == Some(true)) {
        let r = d.replication();
        for o in d.operations() {
            let mut t = out.trace();
            t.take(r.sloppy_quorum());
            if t.take(o.scheme()) != Some(Scheme::LeaderlessQuorum) {
                continue;
            }
            let Some(claim) = t.take(o.claimed()) else { continue };
            let token = o.session_token().value.is_some_and(|x| x != ReplicationSessionToken::None);
            let tied = token || *r.stated().sticky_sessions() == Some(true);
            if !own_writes(&claim) || (tied && !claim.linearizable()) {
                continue;
            }
            if [t.mention(d.counted_copies()), t.mention(o.r()), t.mention(o.w())].contains(&None) {
                continue;
            }
            out.report(rule, &[&o.at], t, |finding| {
                let text = phrase!(
                    "{} claims {}, but reads can miss writes that are on fallback nodes",
                    named(&o),
                    claim.as_noun()
                );
                finding
                    .says(text)
                    .because(r.at.field("replication.sloppy_quorum"))
                    .fields(["consistency"])
                    .fix(1, "disable the sloppy quorum", vec![set(&r.at, "replication.sloppy_quorum", false)])
                    .at_price("keep hinted handoff for repair")
                    .set(2, "claim eventual consistency", "consistency", "eventual")
            });
        }
    }
}
