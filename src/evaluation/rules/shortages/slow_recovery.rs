//! SIZ-05: a restore or a move to another site exceeds the RTO or the error budget, or the longest lag the RPO.

use crate::evaluation::numbers::failover::lag_of;
use crate::evaluation::numbers::sizing::{Resource, Row, Step, Subject, Weight, sizing};
use crate::evaluation::rules::prelude::*;

rule!(
    "SIZ-05" "recovery-too-slow" Error Justified Outage, "a recovery takes too long or loses too much", topic Recovery, breaks [Recovery],
    headline "the recovery of {part} misses its target"; looks_back
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let failovers = out.reported(rule, &|other| matches!(other.id, "FLV-06" | "FLV-12" | "SLO-14"));
    let mut reported = foldhash::HashSet::default();
    // Other rules report a usual lag, or the backup for a tolerated failure, that exceeds the RPO.
    let is_rare = |row: &&Row| {
        let usual = w.dataset(row.name()).and_then(|d| lag_of(&d, &mut Provenance::new()));
        row.failure.is_some() && row.has > Some(0.0) && usual.is_some_and(|(ms, _)| Some(ms) <= row.has)
    };
    let lost = out.reported(rule, &|other| other.breaks.contains(&PromiseKind::NoLoss));
    let rare: Vec<&Row> = sizing(w)
        .problems(&[Resource::DataLoss])
        .filter(|row| is_rare(row) || row.weight == Weight::Advice)
        .filter(|row| !super::is_reported(&lost, row))
        .collect_vec();
    for row in sizing(w).problems(&[Resource::Recovery]) {
        let is_restore = row.has_restore();
        if !is_restore && super::is_reported(&failovers, row) || !reported.insert((row.at, row.failure)) {
            continue;
        }
        super::report(rule, row, out, |finding| {
            // A single step is its own sum.
            let finding = if row.subject == Subject::Restore && row.steps.len() == 1 {
                finding.about(phrase!("{} ({})", row.arithmetic(), row.cells()[2]))
            } else {
                finding
            };
            let has_no_follower =
                w.dataset(row.name()).and_then(|d| d.replication().scheme().value).is_some_and(Scheme::is_multi_writer);
            let can_be_delayed = w
                .dataset(row.name())
                .is_some_and(|d| !d.is_opaque() && !d.replication().scheme().value.is_some_and(Scheme::is_consensus));
            let finding = finding.advise(match () {
                () if row.subject == Subject::Restore && has_no_follower => {
                    "keep snapshots on the nodes, or restore only the affected data"
                }
                () if row.subject == Subject::Restore && can_be_delayed => {
                    "keep a delayed replica, or restore only the affected data"
                }
                () if row.subject == Subject::Restore => "prepare a way to restore only the affected data",
                () if is_restore => "keep a replica that this failure leaves, so that it needs no restore",
                () if row.steps.contains(&Step::ScalingUp) => "keep enough instances running for the load",
                () => "shorten the longest step",
            });
            match row.need.filter(|ms| ms.is_finite() && row.field.field == "rto").map(rounded_up) {
                Some(rto) => finding.fix(
                    1,
                    format!("accept it with an RTO of {rto}"),
                    vec![set(&row.field, "rto", rto.to_string())],
                ),
                None => finding,
            }
        });
    }
    for row in rare.into_iter().filter(|row| reported.insert((row.at, None))) {
        let advice = if row.has_restore() {
            "archive the log, for a recovery to a point in time"
        } else {
            "stop writes while the lag is above the RPO"
        };
        super::report(rule, row, out, |finding| finding.advise(advice));
    }
}
