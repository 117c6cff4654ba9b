//! QUO-15: one failure removes the majority of the arbiter.

use crate::rules::prelude::*;

rule!("QUO-15" "arbiter-loses-majority" Error Justified Outage, "one failure removes the majority of the arbiter", topic Replication);

/// The zone whose loss leaves no majority of the members, and the members there.
fn deciding_zone(d: &DatasetView<'_>, members: &[Id]) -> Option<(Id, usize)> {
    let r = d.replication();
    let replicas = r.stated().placement().as_ref().map(|zones| d.system().zones_of(zones));
    // Monitors are needed only if the leader is lost with them.
    let matters =
        |zone: &Id| r.arbiter() != Some(Arbiter::Monitors) || replicas.as_ref().is_none_or(|r| r.contains(zone));
    let counted =
        members.iter().filter(|zone| matters(zone)).map(|zone| (*zone, members.iter().filter(|z| *z == zone).count()));
    counted.filter(|(_, there)| 2 * there >= members.len()).min_by_key(|(_, there)| std::cmp::Reverse(*there))
}

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let (r, w) = (d.replication(), d.system());
    let Some(failover) = r.stated().failover().as_ref().filter(|f| f.arbiter_placement.is_some()) else { return };
    let mut t = out.trace();
    let members = w.zones_of(&t.take(r.failover_arbiter_placement()).unwrap_or_default());
    if members.is_empty() || failover.mode.is_some_and(|mode| mode != FailoverMode::Auto) {
        return;
    }
    let accepted = |mode| matches!(w.stance_on(mode, &d.at).value, Some(Stance::FailStop | Stance::OutOfScope));
    let zone = deciding_zone(d, &members).filter(|_| !accepted(FailureMode::ZoneLoss));
    let (lost, there) = match zone {
        Some((zone, there)) => (zone.to_string(), there),
        None if members.len() < 3 && !accepted(FailureMode::NodeLoss) => ("one machine".to_owned(), 1),
        None => return,
    };
    let promised = zone.is_some()
        && w.tolerates(FailureMode::ZoneLoss, &d.at)
        && w.stance_on(FailureMode::ZoneLoss, &d.at).stated();
    if promised {
        t.take(w.stance_on(FailureMode::ZoneLoss, &d.at));
    }
    out.report_at(if promised { Severity::Error } else { Severity::Warn }, rule, &[&d.at], t, |finding| {
        let (all, needed) = (members.len(), majority(members.len() as u64));
        let text = format!(
            "a failover needs {needed} of {all} members of the arbiter, but the loss of {lost} leaves {}",
            all - there
        );
        let finding = finding.about(text).fields(["replication.failover.arbiter_placement"]);
        let zones: Vec<Value> = super::place::regions(w).into_iter().flatten().take(3).map(Value::from).collect();
        let words = "run three members of the arbiter in three zones";
        if zones.len() < 3 {
            return finding.advise(words);
        }
        finding.set(2, words, "replication.failover.arbiter_placement", Value::Array(zones))
    });
}
