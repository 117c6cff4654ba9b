//! DUR-10: a tolerated failure loses more than the RPO allows, however short the replication lag is.

use crate::evaluation::numbers::outcome::{Case, Event, Lost, beyond_rpo};
use crate::evaluation::rules::prelude::*;

rule!(
    "DUR-10" "failure-exceeds-rpo" Error Justified Data, "a tolerated failure loses more than the RPO allows",
    suppressed_by ["FLV-01", "FLV-02", "DUR-08", "DUR-07", "SLO-15", "CON-15", "DUR-04", "QUO-01", "QUO-03", "QUO-04", "FLV-09"], topic Replication, breaks [NoLoss],
    headline "{part} can lose more than its RPO allows"
);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let Some(Or::A(rpo)) = *d.stated().rpo() else { return };
    let Some(Case { failure, event, outcome }) = beyond_rpo(d, rpo.get()) else { return };
    let mut t = outcome.loss_inputs.clone();
    t.take(d.rpo());
    out.report(rule, &[&d.at], t, |finding| {
        let copy = if rpo.get() > 0.0 {
            "keep a replica or a backup in another place"
        } else {
            "keep a synchronous replica in another place"
        };
        let (cause, repair) = match outcome.lost {
            Lost::All if d.replication().n().value == Some(1) => ("its only replica is gone", copy),
            Lost::All => ("no replica is left", copy),
            _ if outcome.old_leader_ms > 0.0 => {
                ("the old leader goes on", "wait for a replica in another place before a write is acknowledged")
            }
            _ => ("only an asynchronous copy is left", "use a deployment that replicates synchronously"),
        };
        let finding = finding
            .about(phrase!("{}, {cause}; it loses {} (RPO {rpo})", event.opening(), outcome.loss_in_words(d)))
            .fields(["replication.placement", "rpo"])
            .because(failure.field("stance"))
            .condition("the replicas and their timers are as the defaults say");
        let finding = match second_replica(d, event).filter(|_| outcome.lost == Lost::All) {
            Some((words, edits)) => finding.fix(3, words, edits).at_price("the last writes can still be lost"),
            None => finding,
        };
        let needs_wait = outcome.lost != Lost::All || rpo.get() == 0.0;
        let finding = finding.advise(other_store(d).filter(|_| needs_wait).unwrap_or_else(|| repair.to_owned()));
        match Some(outcome.lost_ms(d)).filter(|ms| ms.is_finite() && *ms > 0.0).map(rounded_up) {
            Some(accepted) => {
                finding.set(1, format!("accept the loss with an RPO of {accepted}"), "rpo", accepted.to_string())
            }
            None => finding,
        }
    });
}

/// The fix that gives a single replica an asynchronous standby in another zone of its region.
fn second_replica(d: &DatasetView<'_>, event: &Event) -> Option<(Phrase, Vec<Edit>)> {
    let r = d.replication();
    let is_single =
        r.n().value == Some(1) && r.scheme().value == Some(Scheme::SingleLeaderAsync) && !event.has_region();
    let home = *r.zones(&mut Provenance::new())?.ok().filter(|_| is_single)?.first()?;
    let region = region_of(&home);
    let mut zones = d.system().stated().region().get(region)?.zone.keys().map(|zone| format!("{region}/{zone}"));
    let other = zones.find(|zone| *zone != *home)?;
    let words = phrase!("add a replica in {} with automatic failover", Named(&other));
    let placement = Value::Array(vec![home.text().into(), other.into()]);
    Some((words, vec![set(&d.at, "replication.n", 2), set(&d.at, "replication.placement", placement)]))
}
