//! QUO-10: local quorums do not overlap across regions.

use crate::evaluation::rules::prelude::*;

rule!(
    "QUO-10" "local-quorums-across-regions" Error Justified Data, "local quorums do not overlap across regions", topic QuorumOverlap, breaks [Consistency],
    headline "users can miss their own writes when they change region"
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for d in w.datasets().filter(|d| *d.replication().stated().quorum_scope() == Some(QuorumScope::Local)) {
        let mut t = out.trace();
        let r = d.replication();
        if t.take(r.scheme()) != Some(Scheme::LeaderlessQuorum) {
            continue;
        }
        t.take(r.quorum_scope());
        let Some(placement) = out.needed(t.take(r.placement()), rule, &d.at, &t) else { continue };
        if placement.iter().all(|z| region_of(z) == region_of(&placement[0])) {
            continue;
        }
        let claims = d.operations().filter(|o| o.claimed().value.is_some_and(|c| own_writes(&c))).collect_vec();
        let Some(first) = claims.first() else { continue };
        // A region of their own gives users their own writes, but not those of others.
        let is_of_session = claims.iter().all(|o| o.claimed().value.is_some_and(|claim| !needs_contact(&claim)));
        let is_exposed = |x: &WorkloadView<'_>| !is_of_session || x.pinned().value != Some(true);
        let roaming: Vec<FieldRef> =
            d.workloads().filter(is_exposed).filter_map(|x| in_several_regions(&x)).collect_vec();
        let Some(&clients) = roaming.first() else { continue };
        let claim = t.take(first.claimed()).unwrap_or(Consistency::Session(Vec::new()));
        out.report(rule, &[&d.at], t, |mut finding| {
            let text = phrase!(
                "{} claims {}, but a write waits for {} in one region, and a read in another asks none of them",
                named(first),
                claim.as_noun(),
                crate::text::count(r.w().value.unwrap_or(1), "replica")
            );
            if is_of_session {
                let pinned = d.workloads().map(|x| set(&x.at, "pinned", true)).collect_vec();
                finding = finding
                    .fix(1, "pin each user to one region", pinned)
                    .at_price("they can then miss a write only when they are rerouted");
            }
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
                .fix(1, format!("use global quorums of {m} for reads and writes"), global)
                .at_price("writes then wait for other regions")
                .fix(
                    2,
                    "claim eventual consistency",
                    claims.iter().map(|o| set(&o.at, "consistency", "eventual")).collect_vec(),
                )
                .advise("give each key a home region, and route requests there")
        });
    }
}

/// The field by which requests of a workload arrive in more than one region.
fn in_several_regions(x: &WorkloadView<'_>) -> Option<FieldRef> {
    if let Some(clients) = x.stated().client_regions() {
        let used = clients.0.values().filter(|share| share.get() > 0.0).count();
        return (used > 1).then(|| x.at.field("client_regions"));
    }
    let entry = x.system().service(x.stated().entry_service().as_ref()?)?;
    let has_standby = entry.stated().sites().elements().any(|site| site.standby == Some(true));
    let zones = entry.zones(&mut Provenance::new()).filter(|_| entry.placement().stated() && !has_standby)?;
    zones.iter().any(|zone| region_of(zone) != region_of(&zones[0])).then(|| entry.at.field("placement"))
}
