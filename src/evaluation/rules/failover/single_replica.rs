//! FLV-09: a single replica cannot tolerate the loss of its node.

use super::safe_promotion;
use crate::evaluation::rules::losses::Loss;
use crate::evaluation::rules::prelude::*;
use crate::model::brief::with_edits;

rule!(
    "FLV-09" "single-copy-expected-to-survive" Error Justified Outage, "a single replica cannot tolerate the loss of its node", topic LostMachine, scan IN_FILES, breaks [Recovery, MachineLoss],
    headline "{part} is a single point of failure"
);

const IN_FILES: InFiles = InFiles {
    one: "{} has one copy, so one lost machine stops it",
    many: "{} stores have one copy, so one lost machine stops them",
    detail: false,
    of_machines: true,
    applies: Parts::UsedStores,
    swaps: &[("multi", "false", "true")],
    in_pods: "add a standby with automatic failover, or use a managed store",
    elsewhere: "add a standby in another zone, with automatic failover",
    ..InFiles::new(60, Proof::Never)
};

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let r = d.replication();
    let Some(scheme) = t.mention(r.scheme()) else { return };
    let single = scheme == Scheme::None || t.take(r.n()) == Some(1);
    if !single || scheme == Scheme::ExternalManaged {
        return;
    }
    // A cache can be rebuilt from its source.
    if d.is_cache() {
        return;
    }
    let Some(loss) = Loss::expected(d.system(), FailureMode::NodeLoss, &d.at, &mut t) else { return };
    out.report_at(loss.severity(), rule, &[&d.at], t, |finding| {
        // Some products, such as Redis, can only replicate asynchronously.
        let waits = set(&d.at, "replication.scheme", "single_leader_semisync");
        let (mut standby, words) = if d.system().unavailable(&waits).is_none() {
            (
                vec![waits, set(&d.at, "replication.k", 1)],
                "add two standbys, wait for one of them, and fence the old leader before promotion",
            )
        } else {
            (
                vec![set(&d.at, "replication.scheme", "single_leader_async")],
                "add two replicas with automatic failover, which can lose the last writes",
            )
        };
        standby.insert(1, set(&d.at, "replication.n", 3));
        let is_synchronous = standby.len() > 2;
        standby.extend(safe_promotion(d));
        // A replicated dataset must state its behaviour in a partition.
        if d.stated().cap_on_partition().is_none() {
            standby.push(set(&d.at, "cap_on_partition", if is_synchronous { "CP" } else { "AP" }));
        }
        if d.stated().pacelc_else().is_none() {
            standby.push(set(&d.at, "pacelc_else", if is_synchronous { "EC" } else { "EL" }));
        }
        if r.stated().w().is_some() {
            standby.push(Edit::unset(d.at.field("replication.w").to_string()));
        }
        let keeps_waiting = matches!(d.stated().rpo(), Some(Or::A(rpo)) if rpo.get() == 0.0) && falls_back(d, &standby);
        standby.extend(keeps_waiting.then(|| set(&d.at, "replication.sync_degrade", false)));
        let words = if keeps_waiting {
            "add two standbys, wait for one of them without a fallback, and fence the old leader before promotion"
        } else {
            words
        };
        let effect =
            if loss.tolerated { "but must tolerate the loss of a node" } else { "so one lost machine stops it" };
        let finding = finding
            .says(format!("{} has only one replica, {effect}", d.id))
            .fields(["replication.scheme"])
            .fix(3, words, standby);
        loss.accepted(d.system(), finding, format!("accept that {} stops when its node is lost", d.id))
    });
}

/// Whether the product would stop waiting for its standbys after some edits.
fn falls_back(d: &DatasetView<'_>, edits: &[Edit]) -> bool {
    with_edits(d.system().written(), edits).is_ok_and(|brief| {
        let changed = System::new(&brief);
        changed.dataset(d.id).is_some_and(|d| d.replication().sync_degrade().value == Some(true))
    })
}
