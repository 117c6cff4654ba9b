//! FLV-06: failover takes longer than the RTO.

use crate::evaluation::numbers::failover::{leader_search_ms, takeover};
use crate::evaluation::rules::prelude::*;
use crate::text::number::seconds;

rule!(
    "FLV-06" "failover-longer-than-rto" Error Justified Outage, "failover takes longer than the RTO", topic SlowFailover, breaks [Recovery],
    headline "a failover of {part} misses the RTO"
);

/// The longest time without a leader, ms; None if there is no failover.
fn leaderless(w: &System<'_>, d: &DatasetView<'_>, t: &mut Provenance) -> Option<f64> {
    let r = d.replication();
    let scheme = t.take(r.scheme())?;
    if !scheme.has_leader() || t.mention(r.n())? < 2 {
        return None;
    }
    let mode = t.take(r.failover_mode())?;
    if mode == FailoverMode::None {
        return None;
    }
    let mut exact = Provenance::new();
    if mode == FailoverMode::Auto
        && let Some(Ok(found)) = takeover(w, d, &mut exact)
    {
        t.extend_except(&exact, &["replication.voters"]);
        return Some(found.longest);
    }
    let stated = r.stated().failover().as_ref().is_some_and(|f| f.detect.is_some());
    let promotion = r.stated().failover().as_ref().and_then(|f| f.promotion).filter(|_| mode == FailoverMode::Manual);
    if let Some(time) = promotion {
        t.note(d.at.field("replication.failover.promotion"), Origin::Stated, Shown::Ms(time.get()));
        return Some(time.get() + if stated { t.num(r.failover_detect())? } else { 0.0 });
    }
    if mode == FailoverMode::Manual && !stated {
        t.missing.push(d.at.field("replication.failover.detect"));
        return None;
    }
    // Followers add a random part of up to one more timeout; a manual decision does not.
    let drawn = if mode == FailoverMode::Auto && scheme.is_consensus() { t.num(r.election_timeout())? } else { 0.0 };
    let detect = drawn + t.num(if stated { r.failover_detect() } else { r.election_timeout() })?;
    Some(detect.max(t.num(r.leader_lease()).unwrap_or(0.0)) + t.num(r.failover_catch_up())?)
}

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let (found, rto) = (leaderless(d.system(), d, &mut t), t.take(d.rto()));
    let (Some(elected), Some(rto)) = (found, rto) else {
        if d.replication().scheme().value.is_some_and(Scheme::has_leader) {
            out.unjudged(rule, std::slice::from_ref(&d.at), &t);
        }
        return;
    };
    let Or::A(rto) = rto else { return };
    let mut steering = out.trace();
    let steered = leader_search_ms(d, &mut steering);
    t.include(&steering, elected <= rto.get());
    if let Some(least) = stated_part(d, rto.get() - if steering.is_proven() { steered } else { 0.0 }) {
        let all = std::mem::replace(&mut t, least);
        t.mention_all(&all);
    }
    let total = elected + steered;
    if rto.get() >= total {
        return;
    }
    out.report(rule, &[&d.at], t, |finding| {
        let (part, cause) = if steered > 0.0 {
            let part = format!(" ({} of it until clients find the new leader)", seconds(steered));
            (part, FieldRef::single("topology", "traffic_steering.ttl"))
        } else {
            (String::new(), d.at.field("replication.failover.detect"))
        };
        let r = d.replication();
        let is_manual = r.failover_mode().value == Some(FailoverMode::Manual);
        let lacks_detection = is_manual && !r.failover_detect().stated();
        let bound = if lacks_detection { "at least" } else { "up to" };
        let time = if total > 120_000.0 && total % 60_000.0 == 0.0 {
            Span::natural(total).to_string()
        } else {
            seconds(total)
        };
        let mut finding = finding
            .about(format!("failover takes {bound} {time}{part}, but the RTO is {rto}"))
            .because(cause)
            .fields(["rto"])
            .condition(format!("detection, election and rediscovery together take longer than {rto}"));
        let room = rto.get() - elected;
        if steered > 0.0 && room >= 1.0 {
            let topology = FieldRef::single("topology", "");
            let ttl = Span::natural(room.min(5000.0).floor());
            let shorter = vec![set(&topology, "traffic_steering.ttl", ttl.to_string())];
            let client = vec![set(&topology, "traffic_steering.kind", "client")];
            finding = finding.fix(0, format!("steer traffic with a TTL of {ttl}"), shorter).fix(
                1,
                "give clients the full member list, and let them follow the leader",
                client,
            );
        }
        if is_manual {
            finding = finding.advise("fail over automatically, and fence the old leader first");
        }
        // An RTO of exactly that time would leave none to notice the failure.
        let realistic = rounded_up(if lacks_detection { 2.0 * total } else { total });
        finding.set(1, format!("accept it with an RTO of {realistic}"), "rto", realistic.to_string())
    });
}

/// The stated times, if they alone exceed the part of the RTO that is left for them.
fn stated_part(d: &DatasetView<'_>, rto: f64) -> Option<Provenance> {
    let (r, mut t) = (d.replication(), Provenance::new());
    let ms = |known: Known<Span>| known.stated().then(|| t.num(known)).flatten().unwrap_or(0.0);
    let [detect, election, catch_up] = [r.failover_detect(), r.election_timeout(), r.failover_catch_up()].map(ms);
    t.take(d.rto());
    t.take(r.scheme());
    (if detect > 0.0 { detect } else { election } + catch_up >= rto).then_some(t)
}
