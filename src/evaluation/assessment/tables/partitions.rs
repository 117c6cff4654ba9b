//! The behaviour of each store during a network partition (its CAP stance), from its replication.

use crate::evaluation::numbers::outcome::{Event, Lost, Outcome};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::rules::dismissed::dismissed;
use crate::evaluation::rules::{Finding, PromiseKind};
use crate::model::brief::catalogue::Kind;
use crate::model::system::loss::regions;

pub(crate) fn stance_id(dataset: &FieldRef) -> String {
    format!("cap-stance/{dataset}")
}

/// Those that are not dismissed, by themselves or with a finding on lost writes.
pub(crate) fn stances(w: &System<'_>) -> Vec<(FieldRef, Phrase)> {
    let mut all = all_stances(w);
    all.retain(|(at, text)| {
        let is_of_loss = |own: &Finding| own.at.contains(at) && own.rule.breaks.contains(&PromiseKind::NoLoss);
        !w.dismisses_words(&stance_id(at), text) && !dismissed(w).iter().any(is_of_loss)
    });
    all
}

/// One or two sentences for each store whose behaviour is known, without the last full stop.
pub(crate) fn all_stances(w: &System<'_>) -> Vec<(FieldRef, Phrase)> {
    let stance = |d: DatasetView<'_>| {
        let mut sentences = Vec::from_iter(calculated(&d).or_else(|| stated(&d)));
        sentences.extend(stale_reads(&d).filter(|_| !sentences.is_empty()));
        (!sentences.is_empty()).then(|| (d.at, sentences.joined(". ")))
    };
    w.datasets().filter(|d| !d.is_cache()).filter_map(stance).collect_vec()
}

fn stated(d: &DatasetView<'_>) -> Option<Phrase> {
    match d.cap_stance()? {
        CapStance::Cp if stale_reads(d).is_some() => {
            Some(phrase!("Writes to {} are meant to stay consistent (CP)", d.id))
        }
        CapStance::Cp => Some(phrase!("{} is meant to stay consistent (CP)", d.id)),
        CapStance::Ap => Some(phrase!("{} is meant to stay available (AP)", d.id)),
        CapStance::PerOperation => None,
    }
}

fn calculated(d: &DatasetView<'_>) -> Option<Phrase> {
    let (r, id) = (d.replication(), d.id);
    let scheme = r.scheme().value.filter(|_| r.is_described() && r.n().value > Some(1))?;
    if d.stated().product().is_some_and(|product| product.kind() == Kind::Analytics) && scheme.is_multi_writer() {
        return Some(phrase!("Reads of {id} can be stale"));
    }
    if d.stated().product().is_some_and(|product| product.kind() == Kind::Search) {
        return Some(phrase!("Searches in {id} can be stale"));
    }
    let each = if *d.partitioning().stated().shards() > Some(1) { " for each shard" } else { "" };
    if let Some((w, n)) = d.write_majority(&mut Provenance::new()) {
        let needs = if r.n().stated() { phrase!("{w} of {n} replicas") } else { phrase!("a majority") };
        // A quorum of writes says nothing about the reads of the minority.
        let stance = if scheme == Scheme::LeaderlessQuorum {
            phrase!("{id} takes writes on one side only")
        } else {
            phrase!("Writes to {id} stay consistent")
        };
        return Some(phrase!("{stance}: a write needs {needs}, so the minority side rejects it"));
    }
    let majority = r.w().value.zip(r.n().value).filter(|(w, n)| 2 * w > *n && scheme == Scheme::LeaderlessQuorum);
    if let Some((w, n)) = majority.filter(|_| *r.stated().sloppy_quorum() != Some(true)) {
        return Some(phrase!("{id} takes writes on one side only: a write needs {w} of {n} replicas"));
    }
    if scheme.is_multi_writer() {
        return Some(available(d));
    }
    if d.is_opaque() && r.arbiter() != Some(Arbiter::Provider) {
        return None;
    }
    let (cut, machine) = (Outcome::of(d, &Event::Isolated), Outcome::of(d, &Event::Machines(1)));
    let loses_lag = phrase!("{id} keeps one leader{each}, but a failover loses the writes that are not yet replicated");
    if !cut.loss_inputs.is_proven() {
        let is_fenced = r.failover_fence_old().stated() && r.failover_fence_old().value == Some(true);
        return (scheme == Scheme::SingleLeaderAsync && is_fenced).then_some(loses_lag);
    }
    if cut.lost == Lost::Nothing && machine.lost == Lost::Unknown {
        return None;
    }
    let least = r.in_sync_min().value.filter(|least| *least > 1 && r.waits_for_all_in_sync());
    Some(match (cut.lost, least) {
        (Lost::Unknown | Lost::All, _) => return None,
        (Lost::Recent, _) if cut.old_leader_ms > 0.0 => {
            let time = if cut.old_leader_ms.is_finite() {
                phrase!(" for up to {}", show_ms(cut.old_leader_ms))
            } else {
                Phrase::new()
            };
            phrase!(
                "{id} can lose writes: a leader that is cut off still acknowledges them{time}, and a failover discards them"
            )
        }
        (Lost::Recent, _) => loses_lag,
        (Lost::Nothing, _) if scheme == Scheme::SingleLeaderAsync && machine.lost == Lost::Recent => loses_lag,
        (Lost::Nothing, Some(least)) => phrase!(
            "{id} stays consistent: it rejects writes with fewer than {least} in-sync replicas, so a replaced leader acknowledges nothing"
        ),
        (Lost::Nothing, None) => {
            let loses = |region| Outcome::of(d, &Event::Places(vec![region])).lost == Lost::Recent;
            let fence = if r.spans_regions() && regions(d.system()).into_iter().any(loses) {
                ". A failover to another region loses the writes that are not yet replicated"
            } else if r.arbiter() == Some(Arbiter::Provider) && !r.spans_regions() {
                ". Its provider prevents a second leader"
            } else {
                ""
            };
            phrase!("{id} stays consistent: it has one leader{each}, and clients that cannot reach it fail{fence}")
        }
    })
}

/// The stance of a store that takes writes on both sides.
fn available(d: &DatasetView<'_>) -> Phrase {
    let (r, policy) = (d.replication(), d.conflict_policy());
    let conflicts = match (policy.value.filter(|_| policy.stated()), r.scheme().value) {
        (Some(ConflictPolicy::Lww), _) | (None, Some(Scheme::MultiLeaderLww)) => {
            ", and the last write wins, by timestamp"
        }
        (Some(ConflictPolicy::Crdt), _) | (None, Some(Scheme::Crdt)) => ", and they merge by their type (CRDT)",
        (Some(ConflictPolicy::VectorClockSiblings | ConflictPolicy::AppMerge), _) => {
            ", and the application merges them"
        }
        (None, _) if !d.can_keep_versions() => ", and the last write wins, by timestamp",
        _ => "",
    };
    let stance = phrase!("{} stays available: both sides accept writes{conflicts}", d.id);
    match r.w().value.zip(d.counted_copies().value).filter(|_| r.counts_in_region()) {
        Some((w, near)) if w > near => {
            phrase!("A write to {} needs {w} replicas, so a region that is cut off rejects it", d.id)
        }
        Some((w, near)) if w > 1 => {
            phrase!("Between regions, {stance}. Within one, a write fails without {w} of its {near} replicas")
        }
        _ => stance,
    }
}

/// The reads that may return old data, where the brief says so.
fn stale_reads(d: &DatasetView<'_>) -> Option<Phrase> {
    let is_stale = |o: &OperationView<'_>| {
        let is_from_replica =
            o.read_path().stated() && matches!(o.read_path().value, Some(ReadPath::Follower | ReadPath::Nearest));
        let goes_on = *o.stated().under_partition() == Some(UnderPartition::StaleRead)
            && d.read_needs_quorum(Some(o), &mut Provenance::new()).is_none();
        o.reads() && (is_from_replica || goes_on)
    };
    let names: Vec<Phrase> =
        d.operations().filter(is_stale).map(|o| Phrase::of(Named(format!("{}.{}", d.id, o.id)))).collect_vec();
    (!names.is_empty()).then(|| phrase!("{} can return stale data", Phrase::join(names, "and")))
}
