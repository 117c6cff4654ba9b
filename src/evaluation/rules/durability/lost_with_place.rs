//! DUR-08: acknowledged writes are lost with one zone or region.

use crate::evaluation::numbers::failover::lag_of;
use crate::evaluation::numbers::latency::commit_of;
use crate::evaluation::numbers::outcome::{Case, Event, exposed};
use crate::evaluation::rules::prelude::*;
use crate::evaluation::rules::quorum::place::{regions, round_robin};
use crate::model::brief::with_edits;
use crate::model::system::loss::{self, Exposure, Part, is_zone_up};
use crate::order::Order;
use crate::text::agree;

rule!(
    "DUR-08" "writes-lost-with-one-place" Error Justified Data, "acknowledged writes are lost with one zone or region",
    suppressed_by ["FLV-02", "SLO-15", "CON-15", "DUR-04", "QUO-03", "QUO-04"], topic Replication, breaks [NoLoss],
    headline "{part} can lose acknowledged writes"
);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let Some(Or::A(rpo)) = *d.stated().rpo() else { return };
    let Some(Case { failure, event: Event::Places(places), outcome }) = exposed(d) else { return };
    let (Some(exposure), Some(failure)) = (outcome.exposure, d.system().failures().find(|f| f.at == *failure)) else {
        return;
    };
    let (w, is_region) = (d.system(), matches!(places[..], [Part::Region(_), ..]));
    let (lost, alike) = if is_region { ("region", loss::regions(w)) } else { ("zone", loss::zones(w)) };
    // If any place may be lost, it does not matter which one has the only replica.
    let is_anywhere = d.replication().n().value == Some(1)
        && !d.replication().placement().stated()
        && alike.iter().all(|place| failure.reaches(place));
    let mut t = Provenance::new();
    if is_anywhere {
        t.extend_without(&outcome.loss_inputs, &["replication.placement"]);
    } else {
        t.extend(&outcome.loss_inputs);
    }
    // Replicas elsewhere receive the writes later, which a larger RPO can allow.
    if rpo.get() > 0.0 && lag_of(d, &mut t).is_none_or(|(lag, _)| lag <= rpo.get()) {
        return;
    }
    t.take(d.rpo());
    t.take(failure.stance());
    out.report(rule, &[&d.at], t, |finding| {
        let place = Phrase::join(places.iter().map(|place| Named(place.id())), "and");
        let (needed, there) = (exposure.acknowledging.min(exposure.lost), exposure.lost);
        let is = if d.replication().waits_for_all_in_sync() { "can be" } else { "is" };
        let text = if is_anywhere {
            phrase!("its only replica can be lost with its {lost}, but the RPO is {rpo}")
        } else {
            phrase!(
                "a write {is} acknowledged by {}, and {there} {} in {place}; \
                 it can be lost with {place}, but the RPO is {rpo}",
                crate::text::count(needed, "replica"),
                agree(there, "is", "are"),
            )
        };
        let condition = match there.saturating_sub(1) {
            0 => phrase!("the replica that acknowledges a write is in {place}"),
            others => phrase!("the leader and {} are in {place}", crate::text::count(others, "other replica")),
        };
        let finding = finding
            .about(text)
            .fields(["replication.placement", "rpo"])
            .because(failure.at.field("stance"))
            .condition(condition);
        repairs(d, places, exposure)
            .into_iter()
            .fold(finding, |finding, (weight, words, edits)| {
                let price = price(d, &edits);
                finding.fix(weight, words, edits).at_price(price)
            })
            .advise(
                other_store(d)
                    .unwrap_or_else(|| format!("wait for a replica in another {lost} before a write is acknowledged")),
            )
            .set(1, "accept the loss with an RPO of 1min", "rpo", "1min")
    });
}

/// More acknowledgements, or fewer replicas beside the leader.
fn repairs(d: &DatasetView<'_>, places: &[Part], exposure: Exposure) -> Vec<(u8, Phrase, Vec<Edit>)> {
    let (r, mut all) = (d.replication(), Vec::new());
    let Some(Ok(mut zones)) = r.zones(&mut Provenance::new()) else { return all };
    let (needed, there) = (exposure.acknowledging, exposure.lost);
    // The replicas that remain have to acknowledge writes too.
    if r.scheme().value == Some(Scheme::SingleLeaderSemisync) && 2 * there < zones.len() as u64 {
        all.push((1, phrase!("wait for {there} standbys"), vec![set(&d.at, "replication.k", whole(there))]));
    }
    let Some(home) = r.leader_home().value.filter(|home| needed > 1 && !is_zone_up(home, places)) else {
        return all;
    };
    let mut others = regions(d.system());
    for zones in &mut others {
        zones.retain(|zone| is_zone_up(zone, places));
    }
    let mut free = round_robin(&others, 2 * zones.len());
    free.order_by_key(|zone| zones.iter().any(|used| **used == **zone));
    let leader = zones.iter().position(|zone| *zone == home.id);
    let beside = zones.iter_mut().enumerate().filter(|(i, zone)| Some(*i) != leader && !is_zone_up(zone, places));
    let surplus = beside.skip(usize::try_from(needed - 2).unwrap_or(0));
    let moved: Vec<Phrase> = surplus
        .zip(free)
        .map(|((_, zone), to)| phrase!("from {} to {}", std::mem::replace(zone, to.as_str().into()), Named(&to)))
        .collect_vec();
    if !moved.is_empty() {
        let placement = Value::Array(zones.iter().map(|zone| zone.text().into()).collect_vec());
        let edits =
            vec![set(&d.at, "replication.placement", placement), set(&d.at, "replication.leader_home", home.id.text())];
        all.push((3, phrase!("move a replica {}", Phrase::join(moved, "and")), edits));
    }
    all
}

/// "a write then takes 26ms instead of 3ms".
fn price(d: &DatasetView<'_>, edits: &[Edit]) -> String {
    let commit = |w: &System<'_>| Some(commit_of(w, &w.dataset(d.id)?, &mut Provenance::new())?.ok()?.ms);
    let after = with_edits(d.system().written(), edits).ok().and_then(|brief| commit(&System::new(&brief)));
    let slower = after.zip(commit(d.system())).filter(|(after, before)| after > before);
    slower.map_or_else(String::new, |(after, before)| {
        format!("a write then takes {} instead of {}", show_ms(after), show_ms(before))
    })
}
