//! Promises about a dataset as a whole: its RPO, and where it is stored.

use super::judge::{Evidence, Judge, Subject, is_about};
use crate::evaluation::model_check::models::Property;
use crate::evaluation::numbers::outcome::{
    Case, Event, Lost, Outcome, Writes, beyond_rpo, cases, exposed, has_backup_within,
};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::sizing::{Resource, Weight, sizing};
use crate::evaluation::rules::messages::{destinations, leak};
use crate::evaluation::rules::{AT_ODDS, BEYOND_RPO, LOST_WITH_PLACE, PromiseKind, one_region};
use crate::model::brief::catalogue::Ability;
use crate::text::count;

pub(super) fn no_loss(judge: &mut Judge<'_>) {
    let w = judge.system;
    let ways = w.queues().map(|q| (destinations(&q, &mut Provenance::new()), q)).collect_vec();
    for d in w.datasets() {
        let (text, rpo) = match *d.stated().rpo() {
            Some(Or::A(rpo)) if rpo.get() > 0.0 => (phrase!("loses at most {rpo} of writes"), Some(rpo.get())),
            Some(Or::A(_)) => (phrase!("loses no acknowledged write"), Some(0.0)),
            None if *d.stated().system_of_record() == Some(true) => (phrase!("keeps its acknowledged writes"), None),
            _ => continue,
        };
        let mut evidence = kept_writes(judge, &d, rpo).and(in_failures(&d, rpo));
        if matches!(&evidence, Evidence::Shown(_, inputs) if inputs.is_proven())
            && let Some(condition) = one_region::open_condition(&d)
        {
            evidence = Evidence::Gap(condition);
        }
        if d.replication().can(Ability::Evicts) && matches!(d.stated().retention(), Some(Or::A(_))) {
            evidence = evidence
                .and(Evidence::Gap(phrase!("{} evicts keys with a TTL when its memory is full", d.product_title())));
        }
        for (_, q) in ways.iter().filter(|(targets, _)| targets.iter().any(|target| target.at == d.at)) {
            // DUR-09 reports a leak where the dataset may lose nothing.
            if leak(q, &mut Provenance::new()).is_some() {
                evidence = evidence.and(Evidence::NoMethod(phrase!("{} can lose messages on their way to it", q.id)));
            }
        }
        let untolerated =
            sizing(w).problems(&[Resource::DataLoss]).filter(|row| row.at == d.at && row.weight == Weight::Advice);
        let evidence = evidence.over(untolerated, |row| {
            let text = phrase!("but a restore after a deletion by mistake loses up to {}", show_ms(row.need?));
            Some(Evidence::Shown(text, Provenance::new()))
        });
        let subject =
            Subject { kind: PromiseKind::NoLoss, slug: "no-loss", at: d.at, text: phrase!("{} {text}", d.id) };
        // A new leader that lacks writes loses those of its lag, which an RPO above 0 may allow.
        let allows_lag = rpo > Some(0.0) && d.replication().stated().async_lag().is_some();
        judge.add(subject, evidence, &|finding| {
            is_about(finding, &d.at) && !(allows_lag && finding.rule.id == "QUO-01")
        });
    }
}

/// Without an RPO, only a design that loses nothing keeps the promise for every value of it.
fn kept_writes(judge: &Judge<'_>, d: &DatasetView<'_>, rpo: Option<f64>) -> Evidence {
    let (r, mut t) = (d.replication(), Provenance::new());
    let Some(scheme) = t.require(r.scheme()).filter(|_| t.is_proven()) else { return Evidence::pending(t) };
    if d.is_opaque() {
        return hosted(d, rpo);
    }
    let Some(acknowledging) = d.acknowledging_replicas(&mut t) else {
        return Evidence::NoMethod(phrase!("no method counts the acknowledgements of this scheme"));
    };
    let overwrites =
        scheme.is_multi_writer() && scheme != Scheme::Crdt && d.conflict_policy().value == Some(ConflictPolicy::Lww);
    if overwrites && t.take(d.concurrent_writers()) != Some(ConcurrentWriters::OnePerKey) {
        return Evidence::NoMethod(phrase!("last write wins discards one of two concurrent writes"));
    }
    if let Some(flushed) = on_disk(d, &t) {
        return flushed;
    }
    let exposed = exposed(d);
    for case in cases(d).iter().filter(|case| case.outcome.lost < Lost::Recent) {
        t.extend(&case.outcome.loss_inputs);
    }
    let falls_back = r.sync_degrade().value == Some(true) && scheme.is_single_leader();
    let is_synchronous = acknowledging > 1 && exposed.is_none() && !falls_back;
    let Some(rpo) = rpo.filter(|_| !is_synchronous) else {
        return match (is_synchronous, rpo) {
            (true, _) => synchronous(judge, d, acknowledging, &t),
            _ => Evidence::needs(d.at.field("rpo")),
        };
    };
    if rpo > 0.0 {
        return within(d, rpo, t);
    }
    match (exposed, judge.searched(&d.at, |c| c.claim.property == Property::NoLoss)) {
        (Some(Case { event: Event::Places(lost), outcome, .. }), _) => Evidence::Refuted {
            text: phrase!(
                "writes can be lost with {}",
                Phrase::join(lost.iter().map(|place| Named(place.id())), "and")
            ),
            inputs: outcome.loss_inputs.clone(),
            rule: &LOST_WITH_PLACE,
            entities: vec![d.at],
        },
        (None, Some(refuted @ Evidence::Refuted { .. })) => refuted,
        _ => Evidence::NoMethod(phrase!("one replica acknowledges a write, and its disk is not described")),
    }
}

/// A single replica that flushes each write loses none while its machine and its disk are not expected to fail.
fn on_disk(d: &DatasetView<'_>, counted: &Provenance) -> Option<Evidence> {
    use FailureMode as M;
    let (w, r, mut t) = (d.system(), d.replication(), counted.clone());
    let lasts = w.stance_on(M::NodeLoss, &d.at).value == Some(Stance::OutOfScope)
        && [M::DiskLoss, M::BitRot, M::ZoneLoss, M::RegionLoss].iter().all(|mode| !w.tolerates(*mode, &d.at));
    (lasts && r.n().value == Some(1) && t.take(r.ack_level()) == Some(AckLevel::LeaderFsync)).then(|| {
        Evidence::Shown(phrase!("a write is flushed before it is acknowledged; a lost machine is out of scope"), t)
    })
}

pub(super) fn tolerated<'a>(d: &DatasetView<'a>) -> impl Iterator<Item = FailureView<'a>> {
    let at = d.at;
    d.system().failures().filter(move |f| f.is_tolerated() && f.strikes(&at))
}

/// The guarantee of a provider for the loss of one machine.
fn hosted(d: &DatasetView<'_>, rpo: Option<f64>) -> Evidence {
    let (outcome, title) = (Outcome::of(d, &Event::Machines(1)), d.product_title());
    let places = [(Ability::WritesInRegions, "in several regions"), (Ability::WritesInZones, "in several zones")];
    let place = places
        .iter()
        .find(|(ability, _)| d.replication().can(*ability))
        .map_or("on several machines", |(_, place)| place);
    match (outcome.lost, rpo) {
        (Lost::Nothing, _) => Evidence::Shown(
            phrase!("{title} stores a write {place} before it is acknowledged, as its provider documents"),
            Provenance::new(),
        ),
        (Lost::Recent, Some(rpo)) if rpo > 0.0 => lag_within(d, rpo, Provenance::new()),
        (Lost::Recent, _) => Evidence::Gap(phrase!("{title} replicates only after it has acknowledged a write")),
        _ if d.stated().product().is_some_and(|product| !product.is_hosted()) => {
            Evidence::Gap(phrase!("it is not known who hosts {}; name that product, or state its replication", d.id))
        }
        _ if outcome.loss_inputs.is_proven() => {
            Evidence::Gap(phrase!("{title} guarantees no second copy in this placement"))
        }
        _ => Evidence::pending(outcome.loss_inputs),
    }
}

/// The writes that each tolerated failure loses, against the RPO.
fn in_failures(d: &DatasetView<'_>, rpo: Option<f64>) -> Evidence {
    let told = |case: &Case| phrase!("{}, it loses {}", case.event.opening(), case.outcome.loss_in_words(d));
    if let Some(case) = rpo.and_then(|rpo| beyond_rpo(d, rpo)) {
        return Evidence::Refuted {
            text: told(case),
            inputs: case.outcome.loss_inputs.clone(),
            rule: &BEYOND_RPO,
            entities: vec![d.at],
        };
    }
    let worst = cases(d).iter().filter(|case| case.outcome.lost == Lost::Recent && case.outcome.old_leader_ms > 0.0);
    let worst = worst.max_by(|a, b| a.outcome.old_leader_ms.total_cmp(&b.outcome.old_leader_ms));
    let cut = worst.map_or_else(
        || Evidence::pending(Provenance::new()),
        |case| Evidence::Shown(told(case), case.outcome.loss_inputs.clone()),
    );
    // A recovery to a point in time returns to the moment before the error.
    let has_backup = has_backup_within(d, rpo.map_or(f64::INFINITY, |rpo| rpo.max(1.0)));
    let copied = tolerated(d).filter(|f| !has_backup && *f.stated().mode() == Some(FailureMode::OperatorError));
    let cut = cut.over(copied, |f| {
        Some(match d.restored_interval().filter(|_| rpo.is_some()) {
            Some(interval) => {
                old_backup(d, &phrase!("{} reaches every replica, and a backup is taken", f.event()), interval.get())
            }
            None => Evidence::Gap(phrase!("{} reaches every replica, and no backup is that recent", f.event())),
        })
    });
    cut.over(cases(d), |case| {
        let (inputs, event) = (&case.outcome.loss_inputs, &case.event);
        let is_region = event.has_region();
        Some(match (case.outcome.lost, rpo) {
            (Lost::Unknown, _) if matches!(event, Event::Places(_)) && d.replication().placement_short().is_some() => {
                Evidence::needs(d.at.field("replication.placement"))
            }
            (Lost::Unknown, _) if d.is_opaque() && !inputs.is_proven() => Evidence::pending(inputs.clone()),
            (Lost::Unknown, _)
                if d.is_opaque()
                    || is_region && case.outcome.left.is_none() && case.outcome.writes != Writes::Unknown =>
            {
                Evidence::NoMethod(phrase!("{}, it is not known which writes are left", event.opening()))
            }
            (Lost::Recent, Some(rpo)) if rpo > 0.0 && (d.is_opaque() || matches!(event, Event::Machines(2..))) => {
                lag_within(d, rpo, inputs.clone())
            }
            (Lost::Recent, _) if d.is_opaque() || matches!(event, Event::Machines(2..)) => Evidence::Gap(told(case)),
            (Lost::All, _) if has_backup && d.backup_off_site().value == Some(true) => {
                Evidence::Shown(phrase!("{}, an off-site backup is left", event.opening()), Provenance::new())
            }
            (Lost::All, _) if !inputs.is_proven() => Evidence::pending(inputs.clone()),
            (Lost::All, _) if is_region || d.replication().n().value != Some(1) || d.is_opaque() => Evidence::Gap(
                phrase!("{}, no replica is left, and no backup is known to survive that", event.opening()),
            ),
            _ => return None,
        })
    })
}

/// Several replicas acknowledge a write; the model check shows that the next leader or quorum has it.
fn synchronous(judge: &Judge<'_>, d: &DatasetView<'_>, acknowledging: u64, counted: &Provenance) -> Evidence {
    let (r, mut t) = (d.replication(), Provenance::new());
    let is_consensus = r.scheme().value.is_some_and(Scheme::is_consensus);
    // Any majority of any group has the write.
    t.extend_except(counted, if is_consensus { &["replication.voters", "replication.w"] } else { &[] });
    let least = r.w().value.filter(|w| r.scheme().value == Some(Scheme::SingleLeaderSyncall) && *w < acknowledging);
    let who = least.map_or_else(|| count(acknowledging, "replica"), |w| format!("all in-sync replicas, at least {w},"));
    let count = Evidence::Shown(phrase!("{who} have a write before it is acknowledged"), t);
    match judge.searched(&d.at, |c| c.claim.property == Property::NoLoss) {
        Some(Evidence::NoMethod(_)) | None if is_consensus || r.scheme().value == Some(Scheme::LeaderlessQuorum) => {
            count
        }
        Some(searched) => count.and(searched),
        None => {
            let mut t = Provenance::new();
            let careful = matches!(
                t.take(r.failover_promote_rule()),
                Some(PromoteRule::MostAdvancedAfterFence | PromoteRule::MajorityElection)
            );
            if careful || !t.is_proven() || r.promotes_in_sync() {
                count.with(t)
            } else {
                Evidence::NoMethod(phrase!("a replica without the write can be promoted; its lag is not bounded"))
            }
        }
    }
}

/// The replication lag, or for a single replica the interval of its backups, against an RPO above 0.
fn within(d: &DatasetView<'_>, rpo: f64, mut t: Provenance) -> Evidence {
    if d.replication().n().value != Some(1) {
        return lag_within(d, rpo, t);
    }
    match t.require(d.backup_interval()).map(Span::get) {
        Some(ms) if ms <= rpo => Evidence::Shown(phrase!("a backup is taken every {}", show_ms(ms)), t),
        Some(ms) if d.restored_interval().is_some() => old_backup(d, "its only replica is backed up", ms),
        Some(ms) => Evidence::NoMethod(phrase!("the backup is {} old, and no other copy is described", show_ms(ms))),
        None => Evidence::pending(t),
    }
}

fn old_backup(d: &DatasetView<'_>, cause: &str, ms: f64) -> Evidence {
    let mut inputs = Provenance::new();
    inputs.take(d.backup_interval());
    let entities = vec![d.at, d.at.field("rpo"), d.at.field("backup.interval")];
    Evidence::Refuted { text: phrase!("{cause} every {}", show_ms(ms)), inputs, rule: &AT_ODDS, entities }
}

/// The stated maximum of the replication lag against a bound, else its p99.
pub(super) fn lag_within(d: &DatasetView<'_>, bound: f64, mut t: Provenance) -> Evidence {
    let r = d.replication();
    let (lag, name) = match r.async_lag_max().value.filter(|_| r.async_lag_max().stated()) {
        Some(Or::A(most)) => (Some(most), "maximum"),
        Some(Or::B(_)) => return Evidence::NoMethod(phrase!("the replication lag has no maximum")),
        None => (t.require(r.async_lag_p99()), "p99"),
    };
    match lag.map(Span::get) {
        Some(ms) if ms <= bound => Evidence::Shown(phrase!("the {name} replication lag is {}", show_ms(ms)), t),
        Some(ms) if t.is_proven() => {
            Evidence::NoMethod(phrase!("the lag reaches {}, and no field says how often", show_ms(ms)))
        }
        _ => Evidence::pending(t),
    }
}

pub(super) fn residency(judge: &mut Judge<'_>) {
    for d in judge.system.datasets() {
        let Some(Or::A(residency)) = d.stated().residency() else { continue };
        let text = match (&residency.allow, &residency.deny) {
            (Some(allowed), _) => phrase!("{} stays in {}", d.id, Phrase::join(allowed, "and")),
            (None, Some(denied)) => phrase!("{} stays out of {}", d.id, Phrase::join(denied, "and")),
            (None, None) => continue,
        };
        let mut t = Provenance::new();
        let zones = judge.system.zones_of(&t.require(d.replication().placement()).unwrap_or_default());
        let regions: indexmap::IndexSet<&str> = zones.iter().map(|zone| region_of(zone)).collect();
        let evidence =
            Evidence::Shown(phrase!("its replicas are in {}", Phrase::join(regions.iter().map(Named), "and")), t);
        let subject = Subject { kind: PromiseKind::Residency, slug: "residency", at: d.at, text };
        judge.add(subject, evidence, &|finding| is_about(finding, &d.at));
    }
}
