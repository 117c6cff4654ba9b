//! FLV-09: a single replica cannot tolerate the loss of its node.

use crate::evaluation::rules::losses::Loss;
use crate::evaluation::rules::prelude::*;
use crate::model::brief::catalogue::{Ability, Kind};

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
        let usual = d.stated().product().and_then(|product| product.default_of("replication.scheme")?.parse().ok());
        let scheme = usual.filter(|_| scheme == Scheme::None).unwrap_or(scheme);
        let (words, mut edits) = replicated(d, scheme);
        // A replicated dataset must state its behaviour in a partition.
        let is_synchronous = !d.is_only_asynchronous() && !scheme.is_multi_writer();
        if d.stated().cap_on_partition().is_none() {
            edits.push(set(&d.at, "cap_on_partition", if is_synchronous { "CP" } else { "AP" }));
        }
        if d.stated().pacelc_else().is_none() {
            edits.push(set(&d.at, "pacelc_else", if is_synchronous { "EC" } else { "EL" }));
        }
        let effect =
            if loss.tolerated { "but must tolerate the loss of a node" } else { "so one lost machine stops it" };
        let finding = finding
            .says(phrase!("{} has only one replica, {effect}", d.id))
            .fields(["replication.scheme"])
            .fix(3, words, edits);
        loss.accepted(d.system(), finding, phrase!("accept that {} stops when its node is lost", d.id))
    });
}

/// The fix that adds replicas to a scheme.
fn replicated(d: &DatasetView<'_>, scheme: Scheme) -> (&'static str, Vec<Edit>) {
    const TWO_OF_THREE: &str = "keep three replicas, and acknowledge a write once two have it";
    let r = d.replication();
    let mut edits = d.more_replicas(if r.can(Ability::OneStandby) { 2 } else { 3 });
    let has_standbys = scheme.is_single_leader() || matches!(scheme, Scheme::None | Scheme::ExternalManaged);
    if has_standbys && !d.is_only_asynchronous() {
        let words = if r.can(Ability::OneStandby) {
            "let the provider keep a synchronous standby in another zone"
        } else if d.stated().product().is_some_and(|product| product.kind() != Kind::Relational) {
            TWO_OF_THREE
        } else if r.sync_degrade().value == Some(true) {
            "add two standbys, wait for one of them without a fallback, and fence the old leader before promotion"
        } else {
            "add two standbys, wait for one of them, and fence the old leader before promotion"
        };
        return (words, [d.synchronous_writes(1), edits, d.safe_promotion()].concat());
    }
    if r.scheme().value != Some(scheme) {
        edits.insert(0, set(&d.at, "replication.scheme", scheme.word()));
    }
    if has_standbys {
        edits.push(set(&d.at, "replication.failover.mode", "auto"));
        return (
            "add two replicas with automatic failover, which can lose the last writes",
            [edits, d.safe_promotion()].concat(),
        );
    }
    if scheme == Scheme::LeaderlessQuorum {
        edits.extend([set(&d.at, "replication.w", 2), set(&d.at, "replication.r", 2)]);
        return ("keep three replicas, with quorums of two for reads and writes", edits);
    }
    edits.extend(r.stated().w().map(|_| Edit::unset(d.at.field("replication.w").to_string())));
    (if scheme.is_consensus() { TWO_OF_THREE } else { "add two replicas" }, edits)
}
