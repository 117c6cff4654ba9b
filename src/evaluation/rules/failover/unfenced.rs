//! FLV-01: failover does not fence the old leader.

use crate::evaluation::numbers::outcome::{Event, Lost, Outcome};
use crate::evaluation::rules::prelude::*;
use crate::model::system::loss::Part;

rule!(
    "FLV-01" "failover-without-fence" Error Never Data, "failover does not fence the old leader", topic Fencing, scan IN_FILES, breaks [NoLoss, Consistency, Invariant, Partition],
    headline "{part} can have two leaders",
    asks "Is the old leader of {part} fenced in a failover? Otherwise both leaders can accept writes"
);

const IN_FILES: InFiles = InFiles {
    one: "after a failover of {}, the old primary still takes writes",
    many: "{} stores have a failover after which the old primary still takes writes",
    elsewhere: "let the primary refuse writes without a replica, such as min-replicas-to-write 1 for Redis",
    ..InFiles::new(80, Proof::Files)
};

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let r = d.replication();
    let Some(scheme) = t.take(r.scheme()) else { return };
    // A scheme with a leader implies a second replica unless the brief says otherwise.
    let replicas = t.mention(r.n()).unwrap_or(1);
    if !scheme.is_single_leader()
        || replicas < 2
        || t.take(r.failover_mode()) != Some(FailoverMode::Auto)
        || t.take(r.failover_fence_old()) != Some(false)
    {
        return;
    }
    let cache = *d.stated().class() == Some(DataClass::Cache) && *d.stated().system_of_record() != Some(true);
    // Alone, the old leader has too few replicas in sync to acknowledge a write.
    let starved = r.in_sync_set().value == Some(InSyncSet::Dynamic)
        && r.in_sync_min().value.is_some_and(|min| min > 1)
        && matches!(r.acks().value, Some(Or::B(_)))
        && r.unclean_election().value != Some(true);
    let beside = starved.then(|| satisfied_in(d)).flatten();
    if cache || starved && beside.is_none() {
        return;
    }
    out.report(rule, &[&d.at], t, |finding| {
        if let Some(place) = &beside {
            return finding
                .about(format!(
                    "while {} is cut off, its replicas satisfy the minimum, so two leaders \
                     acknowledge writes (split brain)",
                    place.id()
                ))
                .fields(["replication.in_sync.min", "replication.placement"])
                .condition("nothing stops the old leader before the promotion")
                .advise("keep fewer replicas than the minimum in each place")
                .set(1, "promote manually until then", "replication.failover.mode", "manual");
        }
        // Alone, it cannot acknowledge writes that wait for every replica.
        let waits_for_all = scheme == Scheme::SingleLeaderSyncall && r.in_sync_set().value != Some(InSyncSet::Dynamic);
        let effect = if waits_for_all { "serve reads" } else { "acknowledge writes" };
        let text = format!("automatic failover does not fence the old leader, which can still {effect} (split brain)");
        let automatic = if r.failover_mode().stated() { "" } else { "failover is automatic and " };
        let finding = finding
            .about(text)
            .fields(["replication.failover.fence_old", "replication.failover.mode"])
            .condition(format!("{automatic}nothing stops the old leader before the promotion"));
        repaired(finding, d, replicas)
    });
}

/// The region or zone of the leader, if the minimum of replicas does not stop it there while another one takes over.
fn satisfied_in(d: &DatasetView<'_>) -> Option<Part> {
    let home = d.replication().leader_home().value.filter(|_| d.replication().placement().stated())?;
    [Part::Region(region_of(&home).into()), Part::Zone(home.to_string())].into_iter().find(|place| {
        let outcome = Outcome::of(d, &Event::cut(d.system(), place.clone()));
        outcome.lost == Lost::Recent && outcome.old_leader_ms.is_infinite()
    })
}

fn repaired(finding: Finding, d: &DatasetView<'_>, replicas: u64) -> Finding {
    let product = *d.stated().product();
    let finding = if let Some(setting) = d.replication().fact(|fact| fact.minimum_setting.as_ref()) {
        let words = format!("set {setting} 1, so that a leader without a replica rejects writes");
        let mut edits = vec![set(&d.at, "replication.in_sync.min", 2)];
        if d.replication().stated().in_sync().as_ref().is_some_and(|s| s.set == Some(InSyncSet::Fixed)) {
            edits.push(set(&d.at, "replication.in_sync.set", "dynamic"));
        }
        // With two servers, the promoted one would reject writes as well.
        if replicas < 3 {
            finding.advise(format!("add a third server and {words}"))
        } else {
            finding.fix(0, words, edits)
        }
    } else {
        let words = "fence the old leader before promotion: storage epoch, watchdog or power-off";
        finding.set(1, words, "replication.failover.fence_old", true)
    };
    let finding = finding.set(1, "promote manually until then", "replication.failover.mode", "manual");
    // A product keeps its way of replicating.
    if product.is_some() {
        return finding;
    }
    let consensus = vec![
        set(&d.at, "replication.scheme", "consensus_raft"),
        set(&d.at, "replication.voters", whole(replicas)),
        set(&d.at, "replication.failover.promote_rule", "majority_election"),
        set(&d.at, "replication.failover.fence_old", true),
    ];
    finding.fix(3, "use majority elections, which fence the old leader", consensus)
}
