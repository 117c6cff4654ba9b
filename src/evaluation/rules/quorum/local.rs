//! QUO-10: local quorums do not overlap across regions.

use crate::evaluation::rules::prelude::*;

rule!("QUO-10" "local-quorums-across-regions" Error Justified Data, "local quorums do not overlap across regions", topic QuorumOverlap, breaks [Consistency]);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for d in w.datasets().filter(|d| *d.replication().stated().quorum_scope() == Some(QuorumScope::Local)) {
        let mut t = out.trace();
        let r = d.replication();
        if t.take(r.scheme()) != Some(Scheme::LeaderlessQuorum) {
            continue;
        }
        t.take(r.quorum_scope());
        let Some(placement) = out.needed(t.take(r.placement()), rule, &d.at, &t) else { continue };
        let clients = d.workloads().find(|x| {
            x.stated().client_regions().as_ref().is_some_and(|c| c.0.values().filter(|s| s.get() > 0.0).count() > 1)
        });
        let Some(clients) = clients.map(|x| x.at.field("client_regions")) else { continue };
        if placement.iter().all(|z| region_of(z) == region_of(&placement[0])) {
            continue;
        }
        let claims: Vec<_> = d.operations().filter(|o| o.claimed().value.is_some_and(|c| own_writes(&c))).collect();
        let Some(first) = claims.first() else { continue };
        let claim = t.take(first.claimed()).unwrap_or(Consistency::Session(Vec::new()));
        out.report(rule, &[&d.at], t, |finding| {
            let text = format!(
                "{} claims {}, but reads in one region can miss writes in another",
                named(first),
                claim.in_prose()
            );
            let m = majority(r.n().value.unwrap_or(3));
            let global = vec![
                set(&d.at, "replication.quorum_scope", "global"),
                set(&d.at, "replication.r", whole(m)),
                set(&d.at, "replication.w", whole(m)),
            ];
            finding
                .says(text)
                .fields(["replication.quorum_scope"])
                .because(first.at.field("consistency"))
                .because(clients)
                .fix(
                    1,
                    format!("use global quorums of {m} for reads and writes; writes then wait for other regions"),
                    global,
                )
                .fix(
                    2,
                    "claim eventual consistency",
                    claims.iter().map(|o| set(&o.at, "consistency", "eventual")).collect(),
                )
                .advise("give each key or user a home region, and route requests there")
        });
    }
}
