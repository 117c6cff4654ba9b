//! Promises to tolerate a failure.

use super::judge::{Evidence, Judge, Subject};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{Harm, Model, tolerance::tolerance};
use crate::evaluation::numbers::sizing::{Resource, Row, sizing};
use crate::evaluation::rules::{FindingSummary, PromiseKind, STOPPED, Topic};

pub(super) fn failures(judge: &mut Judge<'_>) {
    let w = judge.system;
    let tolerated: Vec<FailureView<'_>> = w.failures().filter(FailureView::is_tolerated).collect_vec();
    let overloaded: Vec<&Row> =
        sizing(w).problems(&[Resource::Requests]).filter(|row| row.at.kind == "service").collect_vec();
    let is_harmed = |failure: &FailureView<'_>, at: &FieldRef, topic: Topic| {
        let is_short = |row: &&Row| row.at == *at && row.need_in(Some(failure.at)) > row.has;
        let is_own = |harm: &Harm| harm.at == *at && topic.explains(harm.lacks);
        tolerance(failure).is_some_and(|s| s.harms.iter().any(is_own)) || overloaded.iter().any(is_short)
    };
    for failure in &tolerated {
        let Some(mode) = *failure.stated().mode() else { continue };
        let concerns = |finding: &FindingSummary| {
            let Some(entity) = finding.at.first().map(|at| FieldRef { sub: None, ..*at }) else { return false };
            let harmed = |failure: &FailureView<'_>, at: &FieldRef| is_harmed(failure, at, finding.rule.topic);
            // A rule about several kinds of failure does not say which it means, but the count of each does.
            let is_specific = finding.rule.breaks.iter().filter(|kind| kind.is_failure()).count() == 1;
            if PromiseKind::of_failure(mode) == PromiseKind::Disruption {
                // Retries overload the last service of their path.
                let callee = |at: &FieldRef| w.call(&at.id.filter(|_| at.kind == "call")?)?.callee();
                return harmed(failure, &entity)
                    || finding.at.iter().rev().find_map(callee).is_some_and(|s| failure.strikes(&s.at));
            }
            failure.strikes(&entity)
                && (is_specific || harmed(failure, &entity) || !tolerated.iter().any(|other| harmed(other, &entity)))
        };
        let text = phrase!("the system tolerates {}", tolerated_event(failure));
        let subject = Subject { kind: PromiseKind::of_failure(mode), slug: "survives", at: failure.at, text };
        let is_transparent = *failure.stated().stance() == Some(Stance::TolerateTransparent);
        let short =
            super::conditions::shortage(w, Some(failure.at), |part| is_transparent && Model::of(w).is_needed[part]);
        let short = short.or_else(|| super::conditions::dropped(w, failure.at).filter(|_| is_transparent));
        let short = short.or_else(|| super::conditions::backlog(w, failure.at));
        let evidence = evidence(failure, mode).and(super::recovery::after(failure, mode)).over(short, Some);
        let evidence = evidence.over(super::checks::missed_in(w, failure.at), Some);
        let lacks = tolerance(failure).and_then(|found| found.harms.first()).map(|worst| worst.lacks);
        judge.add_for(lacks, subject, evidence, &concerns);
    }
}

/// "the loss of one zone", "an outage of billing".
pub(crate) fn tolerated_event(failure: &FailureView<'_>) -> Phrase {
    let scope = failure.stated().scope().elements();
    let names = Phrase::some_of(scope.map(|name| Named(name.split_once('.').map_or(&**name, |(_, id)| id))), 2);
    match failure.stated().mode() {
        _ if names.is_empty() => Phrase::of(failure.event()),
        Some(FailureMode::DepDown) => phrase!("an outage of {names}"),
        Some(FailureMode::DepSlow) => phrase!("a slowdown of {names}"),
        _ => phrase!("{} at {names}", failure.event()),
    }
}

fn evidence(failure: &FailureView<'_>, mode: FailureMode) -> Evidence {
    use FailureMode as M;
    let w = failure.system();
    match mode {
        M::OsCrash | M::PowerLoss => counted(failure).with(flushed(failure)),
        M::ProcessPause if tolerance(failure).is_some() => without_clocks(failure).and(counted(failure)),
        M::ProcessPause | M::ClockStep | M::ClockDrift => without_clocks(failure),
        M::MsgDup => repeatable(w),
        M::MsgLoss => repeated(w).over(w.calls().filter(CallView::is_awaited), |call| {
            let is_seen = *failure.stated().stance() == Some(Stance::TolerateTransparent)
                && !(call.retries() && call.repeats_requests())
                && call.client_avail_dependency().value != Some(CallClientAvailDependency::Soft);
            is_seen.then(|| {
                Evidence::Gap(phrase!("{} is not retried after a timeout, so users see each loss", call.at.named()))
            })
        }),
        M::PartitionPartial => stable_leaders(failure),
        _ => counted(failure),
    }
}

fn counted(failure: &FailureView<'_>) -> Evidence {
    let Some(found) = tolerance(failure) else {
        return Evidence::NoMethod(phrase!("no method covers this failure; an experiment can"));
    };
    if let Some(worst) = found.harms.first() {
        let entities = found.harms.iter().map(|harm| harm.at).collect_vec();
        return Evidence::Refuted { text: worst.text.clone(), inputs: worst.trace.clone(), rule: &STOPPED, entities };
    }
    match &found.uncovered {
        Some(why) => Evidence::NoMethod(why.clone()),
        None if found.has_parts || !found.trace.is_proven() => Evidence::Shown(found.evidence(), found.trace.clone()),
        None => Evidence::NoMethod(phrase!("the brief has no part that it affects")),
    }
}

fn affected<'a>(failure: &FailureView<'a>) -> Vec<DatasetView<'a>> {
    failure.system().datasets().filter(|d| failure.strikes(&d.at) && !d.is_cache()).collect_vec()
}

/// The inputs that say whether acknowledged writes are on disk.
fn flushed(failure: &FailureView<'_>) -> Provenance {
    let mut t = Provenance::new();
    let own = affected(failure).into_iter().filter(|d| !d.is_managed());
    own.for_each(|d| _ = t.take(d.replication().ack_level()));
    t
}

/// No lease or order of writes depends on a clock.
fn without_clocks(failure: &FailureView<'_>) -> Evidence {
    let mut t = Provenance::new();
    for d in affected(failure).into_iter().filter(|d| !d.is_opaque() || d.is_managed()) {
        let (r, leased) = (d.replication(), |path: Known<ReadPath>| path.value == Some(ReadPath::LeaderLease));
        let logical = if t.take(r.scheme()).is_some_and(Scheme::is_multi_writer) {
            t.take(r.version_source())
        } else {
            r.version_source().value
        };
        let timed = !matches!(
            logical,
            Some(VersionSource::LeaderLog | VersionSource::Logical | VersionSource::VectorClock | VersionSource::Tso)
        );
        if timed || leased(r.read_path()) || d.operations().any(|o| leased(o.read_path())) {
            return if t.is_proven() {
                Evidence::NoMethod(phrase!("{} depends on its clocks", d.id))
            } else {
                Evidence::pending(t)
            };
        }
        if r.scheme().value.is_some_and(Scheme::is_single_leader)
            && r.failover_mode().value == Some(FailoverMode::Auto)
            && t.take(r.failover_fence_old()) != Some(true)
        {
            return if t.is_proven() {
                Evidence::NoMethod(phrase!("a paused leader of {} is not fenced", d.id))
            } else {
                Evidence::pending(t)
            };
        }
    }
    let needs_fence = |l: &LockView<'_>| l.purpose().value == Some(LockPurpose::Correctness) && !l.in_the_transaction();
    match failure
        .system()
        .locks()
        .filter(needs_fence)
        .find(|l| l.fencing_token().value != Some(FencingToken::Monotonic))
    {
        Some(lock) => Evidence::NoMethod(phrase!("{} depends on its lease", lock.id)),
        None => Evidence::Shown(phrase!("no order of writes and no lock depends on a clock"), t),
    }
}

/// Every call and queue states how it treats a duplicate.
fn repeatable(w: &System<'_>) -> Evidence {
    let modes = w.calls().map(|c| c.idempotency_mode()).chain(w.queues().map(|q| q.idempotency_mode())).collect_vec();
    match modes.iter().find(|mode| mode.value == Some(IdempotencyMode::None)) {
        _ if modes.is_empty() => Evidence::NoMethod(phrase!("the brief has no call and no queue")),
        Some(mode) if mode.stated() => Evidence::NoMethod(phrase!("{} applies a duplicate again", mode.at.field(""))),
        Some(mode) => Evidence::needs(mode.at),
        None => Evidence::Shown(phrase!("every call and every consumer is idempotent"), Provenance::new()),
    }
}

/// Every call notices a lost message, and every queue delivers again.
fn repeated(w: &System<'_>) -> Evidence {
    let mut t = Provenance::new();
    if let Some(q) = w.queues().find(|q| q.delivery().value == Some(Delivery::AtMostOnce)) {
        return Evidence::NoMethod(phrase!("{} does not deliver a lost message again", q.id));
    }
    for call in w.calls().filter(CallView::is_awaited) {
        if !matches!(t.take(call.timeout()), Some(Or::A(_))) {
            t.wait_for(call.at.field("timeout"));
        }
    }
    if w.calls().next().is_none() && w.queues().next().is_none() {
        return Evidence::NoMethod(phrase!("the brief has no call and no queue"));
    }
    Evidence::Shown(phrase!("every call times out, and every queue delivers again"), t)
}

/// A member that reaches only some others neither disrupts nor blocks its group.
fn stable_leaders(failure: &FailureView<'_>) -> Evidence {
    let (all, mut t) = (affected(failure), Provenance::new());
    for r in all.iter().map(DatasetView::replication) {
        let votes = t.take(r.scheme()).is_some_and(Scheme::is_consensus);
        if !(votes && t.take(r.prevote()) == Some(true) && t.take(r.check_quorum()) == Some(true)) {
            return Evidence::NoMethod(phrase!("no method covers a partial partition of {}", r.id));
        }
    }
    if all.is_empty() {
        return Evidence::NoMethod(phrase!("the brief has no part that it affects"));
    }
    Evidence::Shown(phrase!("each group uses PreVote, and its leader checks its quorum"), t)
}
