//! Promises about a dataset as a whole: its RPO, its RTO and where it is stored.

use super::judge::{Evidence, Judge, Subject, is_about};
use crate::evaluation::model_check::models::Property;
use crate::evaluation::numbers::failover::takeover;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::survival::exposed_writes;
use crate::evaluation::rules::messages::{destinations, leak};
use crate::evaluation::rules::{LOST_WITH_PLACE, PromiseKind};
use crate::model::system::loss::Part;
use crate::text::{count, join};

pub(super) fn no_loss(judge: &mut Judge<'_>) {
    let w = judge.system;
    let ways: Vec<_> = w.queues().map(|q| (destinations(&q, &mut Provenance::new()), q)).collect();
    for d in w.datasets() {
        let (text, rpo) = match *d.stated().rpo() {
            Some(Or::A(rpo)) if rpo.get() > 0.0 => (format!("loses at most {rpo} of writes"), Some(rpo.get())),
            Some(Or::A(_)) => ("loses no acknowledged write".to_owned(), Some(0.0)),
            None if *d.stated().system_of_record() == Some(true) => ("keeps its acknowledged writes".to_owned(), None),
            _ => continue,
        };
        let mut evidence = kept_writes(judge, &d, rpo);
        for (_, q) in ways.iter().filter(|(targets, _)| targets.iter().any(|target| target.at == d.at)) {
            // DUR-09 reports a leak where the dataset may lose nothing.
            if leak(q, &mut Provenance::new()).is_some() {
                evidence = evidence.and(Evidence::NoMethod(format!("{} can lose messages on their way to it", q.id)));
            }
        }
        let subject =
            Subject { kind: PromiseKind::NoLoss, slug: "no-loss", at: d.at, text: format!("{} {text}", d.id) };
        judge.add(subject, evidence, &|finding| is_about(finding, &d.at));
    }
}

/// Without an RPO, only a design that loses nothing keeps the promise for every value of it.
fn kept_writes(judge: &Judge<'_>, d: &DatasetView<'_>, rpo: Option<f64>) -> Evidence {
    let (r, mut t) = (d.replication(), Provenance::new());
    let Some(scheme) = t.require(r.scheme()).filter(|_| t.is_proven()) else { return Evidence::pending(t) };
    if scheme == Scheme::ExternalManaged {
        return managed(d);
    }
    let Some(acknowledging) = d.acknowledging_replicas(&mut t) else {
        return Evidence::NoMethod("no method counts the acknowledgements of this scheme".to_owned());
    };
    let overwrites =
        scheme.is_multi_writer() && scheme != Scheme::Crdt && d.conflict_policy().value == Some(ConflictPolicy::Lww);
    if overwrites && t.take(d.concurrent_writers()) != Some(ConcurrentWriters::OnePerKey) {
        return Evidence::NoMethod("last write wins discards one of two concurrent writes".to_owned());
    }
    if let Some(flushed) = on_disk(d, &t) {
        return flushed;
    }
    let exposed = exposed_writes(d, &mut t);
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
        (Some(found), _) => Evidence::Refuted {
            text: format!("not when {} is lost", join(found.lost.iter().map(Part::id), "and")),
            inputs: found.trace,
            rule: &LOST_WITH_PLACE,
            entities: vec![d.at],
        },
        (None, Some(refuted @ Evidence::Refuted { .. })) => refuted,
        _ => Evidence::NoMethod("one replica acknowledges a write, and its disk is not described".to_owned()),
    }
}

/// A single replica that flushes each write loses none while its machine and its disk are not expected to fail.
fn on_disk(d: &DatasetView<'_>, counted: &Provenance) -> Option<Evidence> {
    use FailureMode as M;
    let (w, r, mut t) = (d.system(), d.replication(), counted.clone());
    let lasts = w.stance_on(M::NodeLoss, &d.at).value == Some(Stance::OutOfScope)
        && [M::DiskLoss, M::ZoneLoss, M::RegionLoss].iter().all(|mode| !w.tolerates(*mode, &d.at));
    (lasts && r.n().value == Some(1) && t.take(r.ack_level()) == Some(AckLevel::LeaderFsync)).then(|| {
        Evidence::Shown("a write is flushed before it is acknowledged; a lost machine is out of scope".to_owned(), t)
    })
}

fn managed(d: &DatasetView<'_>) -> Evidence {
    let by_region = d
        .system()
        .failures()
        .any(|f| f.is_tolerated() && *f.stated().mode() == Some(FailureMode::RegionLoss) && f.strikes(&d.at));
    match d.stated().product() {
        _ if by_region => Evidence::NoMethod("its provider decides what reaches another region".to_owned()),
        Some(product) if !d.is_cache() => Evidence::Shown(
            format!("{} stores a write in several zones before it is acknowledged", product.in_prose()),
            Provenance::new(),
        ),
        _ => Evidence::needs(d.at.field("product")),
    }
}

/// Several replicas acknowledge a write; the model check shows that the next leader or quorum has it.
fn synchronous(judge: &Judge<'_>, d: &DatasetView<'_>, acknowledging: u64, counted: &Provenance) -> Evidence {
    let (r, mut t) = (d.replication(), Provenance::new());
    let is_consensus = r.scheme().value.is_some_and(Scheme::is_consensus);
    // Any majority of any group has the write.
    t.extend_except(counted, if is_consensus { &["replication.voters", "replication.w"] } else { &[] });
    let least = r.w().value.filter(|w| r.scheme().value == Some(Scheme::SingleLeaderSyncall) && *w < acknowledging);
    let who = least.map_or_else(|| count(acknowledging, "replica"), |w| format!("all in-sync replicas, at least {w},"));
    let count = Evidence::Shown(format!("{who} have a write before it is acknowledged"), t);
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
                Evidence::NoMethod("a replica without the write can be promoted; its lag is not bounded".to_owned())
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
        Some(ms) if ms <= rpo => Evidence::Shown(format!("a backup is taken every {}", show_ms(ms)), t),
        Some(ms) => Evidence::NoMethod(format!("the backup is {} old, and no other copy is described", show_ms(ms))),
        None => Evidence::pending(t),
    }
}

/// The stated maximum of the replication lag against a bound, else its p99.
pub(super) fn lag_within(d: &DatasetView<'_>, bound: f64, mut t: Provenance) -> Evidence {
    let r = d.replication();
    let (lag, name) = match r.async_lag_max().value.filter(|_| r.async_lag_max().stated()) {
        Some(Or::A(most)) => (Some(most), "maximum"),
        Some(Or::B(_)) => return Evidence::NoMethod("the replication lag has no maximum".to_owned()),
        None => (t.require(r.async_lag_p99()), "p99"),
    };
    match lag.map(Span::get) {
        Some(ms) if ms <= bound => Evidence::Shown(format!("the {name} replication lag is {}", show_ms(ms)), t),
        Some(ms) if t.is_proven() => {
            Evidence::NoMethod(format!("the lag reaches {}, and no field says how often", show_ms(ms)))
        }
        _ => Evidence::pending(t),
    }
}

/// The timers of an election may be this many times their defaults.
const PLAUSIBLE: f64 = 10.0;

pub(super) fn recovery(judge: &mut Judge<'_>) {
    for d in judge.system.datasets() {
        let Some(Or::A(rto)) = *d.stated().rto() else { continue };
        let subject = Subject {
            kind: PromiseKind::Recovery,
            slug: "back-within",
            at: d.at,
            text: format!("{} recovers within {rto}", d.id),
        };
        let holds = |lock: &LockView<'_>| lock.stated().protects().iter().flatten().any(|p| p.id == *d.id);
        let of_lock = |at: &FieldRef| {
            at.kind == "lock" && at.id.and_then(|id| d.system().lock(&id)).is_some_and(|lock| holds(&lock))
        };
        judge.add(subject, failover(&d, rto.get()), &|finding| {
            is_about(finding, &d.at) || finding.at.iter().any(of_lock)
        });
    }
}

fn failover(d: &DatasetView<'_>, rto: f64) -> Evidence {
    let (w, r, mut t) = (d.system(), d.replication(), Provenance::new());
    let Some(scheme) = t.require(r.scheme()).filter(|_| t.is_proven()) else { return Evidence::pending(t) };
    let is_managed = scheme == Scheme::ExternalManaged;
    if scheme == Scheme::Custom
        || !is_managed
            && (r.n().value == Some(1) || scheme.has_leader() && r.failover_mode().value == Some(FailoverMode::None))
    {
        return Evidence::NoMethod("no replica takes over, and no field holds the time of a restore".to_owned());
    }
    if scheme.is_single_leader() && r.failover_mode().value == Some(FailoverMode::Manual) {
        if !r.is_described() {
            return Evidence::needs(d.at.field("replication.scheme"));
        }
        return Evidence::NoMethod("a person promotes a replica, and no field holds how long that takes".to_owned());
    }
    if scheme.is_multi_writer() {
        return match d.quorums(&mut t) {
            Some(quorums) if quorums.tolerance() == 0 => {
                Evidence::NoMethod("its quorum needs every replica, and no field holds the time of a repair".to_owned())
            }
            _ => Evidence::Shown("it has no leader, so the other replicas go on at once".to_owned(), t),
        };
    }
    let mut timers = Provenance::new();
    let ms = match takeover(w, d, &mut timers) {
        Some(Ok(found)) => Some(found.longest),
        // Without zones, a round trip is the only part that is missing.
        _ if scheme.is_consensus() => {
            timers.num(r.election_timeout()).zip(timers.num(r.failover_detect())).map(|(a, b)| a + b)
        }
        _ => timers.num(r.failover_detect()).zip(timers.num(r.failover_catch_up())).map(|(a, b)| a + b),
    };
    // A controller or a person can take minutes to notice, unlike the members of a group.
    if !scheme.is_consensus() && !r.failover_detect().stated() {
        return Evidence::needs(d.at.field("replication.failover.detect"));
    }
    let Some(ms) = ms else { return Evidence::needs(d.at.field("replication.election_timeout")) };
    let stated = [r.election_timeout(), r.failover_detect()].iter().any(Known::stated);
    t.include(&timers, ms * if stated { 1.25 } else { PLAUSIBLE } > rto);
    if ms > rto {
        return Evidence::NoMethod(format!("a failover takes about {}", show_ms(ms)));
    }
    Evidence::Shown(format!("a failover takes up to {}", show_ms(ms)), t)
}

pub(super) fn residency(judge: &mut Judge<'_>) {
    for d in judge.system.datasets() {
        let Some(Or::A(residency)) = d.stated().residency() else { continue };
        let text = match (&residency.allow, &residency.deny) {
            (Some(allowed), _) => format!("{} stays in {}", d.id, join(allowed, "and")),
            (None, Some(denied)) => format!("{} stays out of {}", d.id, join(denied, "and")),
            (None, None) => continue,
        };
        let mut t = Provenance::new();
        let zones = judge.system.zones_of(&t.require(d.replication().placement()).unwrap_or_default());
        let regions: indexmap::IndexSet<&str> = zones.iter().map(|zone| region_of(zone)).collect();
        let evidence = Evidence::Shown(format!("its replicas are in {}", join(regions, "and")), t);
        let subject = Subject { kind: PromiseKind::Residency, slug: "residency", at: d.at, text };
        judge.add(subject, evidence, &|finding| is_about(finding, &d.at));
    }
}
