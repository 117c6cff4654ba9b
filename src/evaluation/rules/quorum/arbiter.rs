//! QUO-15: one failure removes the majority of the arbiter.

use crate::evaluation::rules::prelude::*;
use crate::model::system::loss::{Part, regions, zones};

rule!("QUO-15" "arbiter-loses-majority" Error Justified Outage, "one failure removes the majority of the arbiter", topic Replication, breaks [Recovery, MachineLoss, ZoneLoss, RegionLoss]);

/// The zone or tolerated region whose loss leaves no majority of the members, and the members there.
fn deciding_place(d: &DatasetView<'_>, mode: FailureMode) -> Option<(Part, usize, FailureMode)> {
    let (w, r) = (d.system(), d.replication());
    let failure = w.failure_of(&[mode], &d.at);
    let places = if mode == FailureMode::ZoneLoss { zones(w) } else { regions(w) };
    let lost = |place: Part| {
        let (left, all) = r.arbiter_without_majority(std::slice::from_ref(&place), &mut Provenance::new())?;
        failure.as_ref().is_none_or(|f| f.reaches(&place)).then_some((place, all - left, mode))
    };
    places.into_iter().filter_map(lost).min_by_key(|(_, there, _)| std::cmp::Reverse(*there))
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
    let is_promised = |mode| w.tolerates(mode, &d.at) && w.stance_on(mode, &d.at).stated();
    let zone = deciding_place(d, FailureMode::ZoneLoss).filter(|_| !accepted(FailureMode::ZoneLoss));
    let region = deciding_place(d, FailureMode::RegionLoss).filter(|_| is_promised(FailureMode::RegionLoss));
    let (lost, there, mode) = match region.or(zone) {
        Some((place, there, mode)) => (place.id().to_owned(), there, mode),
        None if members.len() < 3 && !accepted(FailureMode::NodeLoss) => {
            ("one machine".to_owned(), 1, FailureMode::NodeLoss)
        }
        None => return,
    };
    let promised = mode != FailureMode::NodeLoss && is_promised(mode);
    if promised {
        t.take(w.stance_on(mode, &d.at));
    }
    out.report_at(if promised { Severity::Error } else { Severity::Warn }, rule, &[&d.at], t, |finding| {
        let (all, needed) = (members.len(), majority(members.len() as u64));
        let text = format!(
            "a failover needs {needed} of {all} members of the arbiter, but the loss of {lost} leaves {}",
            all - there
        );
        let finding = finding.about(text).fields(["replication.failover.arbiter_placement"]);
        let (places, words) = match (mode, super::place::regions(w)) {
            (FailureMode::RegionLoss, regions) => (regions, "run three members of the arbiter in three regions"),
            (_, regions) => (
                regions.into_iter().flatten().map(|zone| vec![zone]).collect_vec(),
                "run three members of the arbiter in three zones",
            ),
        };
        let zones: Vec<Value> = super::place::round_robin(&places, 3).into_iter().map(Value::from).collect_vec();
        if places.len() < 3 {
            return finding.advise(words);
        }
        finding.set(2, words, "replication.failover.arbiter_placement", Value::Array(zones))
    });
}
