//! The promise that a workload is served at its peak, and that a queue keeps up.

use super::judge::{Evidence, Judge, Subject, is_about};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{Cause, MODEST_RATE, Model, World, healthy, unread};
use crate::evaluation::numbers::sizing::{Member, Resource, Row, Subject as Measured, sizing};
use crate::evaluation::rules::{PromiseKind, TOO_SMALL, UNSERVED};
use crate::model::system::load::exceeds;
use crate::text::number::{per_s, whole_percent};

pub(super) fn peak(judge: &mut Judge<'_>) {
    let w = judge.system;
    let mut covered = foldhash::HashSet::default();
    for (x, reach) in w.workloads().zip(&w.graph.reach) {
        let Some(peak) = *x.stated().rate_peak() else { continue };
        let reaches = |service: &str| w.graph.index.get(service).is_some_and(|i| reach.services[*i]);
        let fed = |q: &QueueView<'_>| {
            q.consumer().is_some_and(|s| reaches(s.id)) || q.topic().is_some_and(|d| reach.datasets.contains(d.id))
        };
        let queues: Vec<QueueView<'_>> = w.queues().filter(fed).collect_vec();
        covered.extend(queues.iter().map(|q| q.at));
        let evidence = match reach.entry {
            Some(_) => queues.iter().map(drained).fold(within_capacity(&x), Evidence::and).and(within_limits(&x)),
            None => Evidence::needs(x.at.field("entry_service")),
        };
        let evidence =
            evidence.over(super::conditions::shortage(w, None, |part| Model::of(w).reaches(&x.at, part)), Some);
        let is_reached = |at: &FieldRef| w.network().part(at).is_some_and(|part| Model::of(w).reaches(&x.at, part));
        let uncounted = sizing(w)
            .rows
            .iter()
            .filter(|row| row.field.field == "max_connections" && row.has.is_some() && is_reached(&row.at));
        let evidence = evidence.over(uncounted, |row| {
            Some(Evidence::Gap(phrase!("the connections to {} are not counted; state {}", row.name(), row.doubt?)))
        });
        let on_path = |at: &FieldRef| match (at.kind, at.id) {
            ("service", Some(id)) => reaches(&id),
            ("dataset", Some(id)) => reach.datasets.contains(&id),
            ("queue", Some(_)) => queues.iter().any(|q| q.at == *at),
            ("call", Some(id)) => w.call(&id).and_then(|c| c.caller()).is_some_and(|s| reaches(s.id)),
            ("limit", Some(id)) => w.limit(&id).is_some_and(|l| {
                l.stated().service().as_ref().is_some_and(|s| reaches(s)) && !is_short_only_when_slow(&l)
            }),
            // Locks, limiters and transactions do not say which requests use them.
            _ => true,
        };
        let subject =
            Subject { kind: PromiseKind::Load, slug: "peak", at: x.at, text: phrase!("{} is served at {peak}", x.id) };
        judge.add(subject, evidence, &|finding| finding.at.iter().any(on_path));
    }
    for q in w.queues().filter(|q| !covered.contains(&q.at)) {
        let Some(rate) = *q.stated().rate_in() else { continue };
        let subject =
            Subject { kind: PromiseKind::Load, slug: "peak", at: q.at, text: phrase!("{} keeps up with {rate}", q.id) };
        judge.add(subject, drained(&q), &|finding| is_about(finding, &q.at));
    }
}

/// Whether some threads suffice at the peak, so that a finding on them is about a slow callee.
fn is_short_only_when_slow(l: &LimitView<'_>) -> bool {
    let is_own = |cause: Cause| matches!(cause, Cause::Gate { gate, .. } if gate.at.field("") == l.at);
    let is_calculated = l.stated().peak_use().is_none() && l.stated().per_peer_use().is_none();
    is_calculated
        && *l.stated().kind() == Some(ResourceLimitKind::Threads)
        && l.pools(&mut Provenance::new()).is_empty()
        && l.system().failures().any(|f| *f.stated().mode() == Some(FailureMode::DepSlow))
        && !healthy(l.system()).limits.iter().any(|limit| is_own(limit.cause))
}

/// The limits that fail requests of a workload, or that may.
fn within_limits(x: &WorkloadView<'_>) -> Evidence {
    let (w, mut t) = (x.system(), Provenance::new());
    let (result, is_reached) = (healthy(w), |part: usize| Model::of(w).reaches(&x.at, part));
    result.doubts.iter().filter(|(part, _)| is_reached(*part)).for_each(|(_, field)| t.wait_for(*field));
    let overloaded =
        result.limits.iter().filter(|limit| matches!(limit.cause, Cause::Capacity { .. } | Cause::Ceiling { .. }));
    let deciding = result.deciding().into_iter().filter(|limit| Model::of(w).needs(&x.at, limit.part));
    let limits = deciding
        .chain(
            overloaded
                .filter(|limit| !limit.is_needed && is_reached(limit.part) && Model::of(w).is_awaited(limit.part)),
        )
        .take(MOST_LIMITS);
    let evidence = Evidence::pending(t).over(limits, |limit| {
        let harm = limit.harm(w, &World::default());
        let is_short = |row: &Row| row.field == harm.field && row.is_exceeded() && row.need_in(None) > row.has;
        Some(if limit.is_of_load() && (!limit.is_chance || sizing(w).rows.iter().any(is_short)) {
            Evidence::Refuted {
                text: limit.text(w),
                inputs: harm.trace,
                rule: if limit.is_chance { &TOO_SMALL } else { &UNSERVED },
                entities: vec![harm.at, harm.field.field("")],
            }
        } else {
            Evidence::NoMethod(limit.text(w))
        })
    });
    let backlogs = result.backlogs.iter().filter(|backlog| w.network().part(&backlog.consumer).is_some_and(is_reached));
    let evidence = evidence.over(backlogs, |backlog| {
        Some(Evidence::NoMethod(phrase!(
            "{} of the messages of {} are left over",
            whole_percent(backlog.share),
            backlog.queue.id?
        )))
    });
    evidence
        .over(unread(w, &is_reached), |field| Some(Evidence::NoMethod(phrase!("its calculation leaves out {field}"))))
}

/// The limits that are worded for one promise.
const MOST_LIMITS: usize = 20;

/// The highest utilisation among the services of a workload, and the load of its stores and providers.
fn within_capacity(x: &WorkloadView<'_>) -> Evidence {
    let (w, result) = (x.system(), healthy(x.system()));
    let (mut t, mut known, mut has_queue, mut quotas) = (Provenance::new(), Vec::new(), false, Vec::new());
    // The instance with the most partitions runs above the mean.
    let uneven = sizing(w).rows.iter().filter(|row| match row.subject {
        Measured::Each(Member::Instance) => w.service(row.name()).is_some_and(|s| s.most_readers().is_some()),
        other => other == Measured::Busiest(Member::Instance),
    });
    let busiest: foldhash::HashMap<FieldRef, f64> =
        uneven.filter_map(|row| Some((row.at, row.usual? / row.has.filter(|has| *has > 0.0)?))).collect();
    let reached = w.services().enumerate().filter(|(part, _)| Model::of(w).reaches(&x.at, *part));
    for (part, s) in reached.filter(|(_, s)| *s.stated().role() != Some(ServiceRole::Client)) {
        let consumes = || w.queues().any(|q| q.worker().is_some_and(|own| own.id == s.id) && q.throughput().is_some());
        let rate = result.admitted[part];
        match result.utilisation[part] {
            Some(used) => {
                t.extend(&s.load().inputs);
                known.push((*s.id, busiest.get(&s.at).map_or(used, |own| used.max(*own))));
            }
            // The limit of a consumer is the rate of its queue.
            None if consumes() => has_queue = true,
            None if s.needs_capacity() => t.wait_for(s.at.field("capacity")),
            None if !s.is_external() || s.rate_limit().is_some() => {}
            None if rate > MODEST_RATE => t.wait_for(s.at.field("capacity")),
            None => quotas.push(phrase!("the quota of {} is assumed to allow {}", s.id, per_s(rate))),
        }
    }
    let busiest = known.iter().copied().max_by(|a, b| a.1.total_cmp(&b.1).then_with(|| b.0.text().cmp(a.0.text())));
    let is_tied = |most: f64| known.iter().filter(|(_, used)| !exceeds(most, *used)).count() > 1;
    let scope = if has_queue { "apart from consumers, " } else { "" };
    let services = match busiest {
        Some((id, used)) if used >= 1.0 && t.is_proven() && Model::of(w).is_awaited(w.graph.index[&id]) => {
            Evidence::NoMethod(phrase!("{id} runs at {} at the peak", whole_percent(used)))
        }
        Some((id, used)) if exceeds(used, 1.0) && t.is_proven() => Evidence::Shown(
            phrase!("{id} gets {} of its capacity, so a backlog builds during the peak", whole_percent(used)),
            t,
        ),
        Some((_, used)) if is_tied(used) => {
            Evidence::Shown(phrase!("{scope}no service runs above {}", whole_percent(used)), t)
        }
        Some((id, used)) => {
            Evidence::Shown(phrase!("{scope}the busiest service, {id}, runs at {}", whole_percent(used)), t)
        }
        None if t.is_proven() && !has_queue => Evidence::NoMethod(phrase!("no service on its path has a capacity")),
        None => Evidence::pending(t),
    };
    let stores = w
        .network()
        .parts
        .iter()
        .enumerate()
        .filter(|(part, at)| at.kind == "dataset" && Model::of(w).reaches(&x.at, *part));
    let limited = sizing(w).rows.iter().filter(|row| {
        matches!(row.resource, Resource::Requests | Resource::Partition | Resource::RateLimit) && row.has.is_some()
    });
    let limited: foldhash::HashSet<_> = limited.map(|row| row.at.id).collect();
    let stores = stores.map(|(part, at)| {
        let assumed = if limited.contains(&at.id) { "" } else { " (assumed to fit)" };
        phrase!("{} gets {}{assumed}", at.name(), per_s(result.admitted[part]))
    });
    services.over(stores.chain(quotas), |text| Some(Evidence::Shown(text, Provenance::new())))
}

/// A brief does not say how long its peak lasts. A queue that is full sooner keeps no promise.
const SHORTEST_PEAK_MS: f64 = 600_000.0;

/// The rate of the consumers of a queue against its arrivals.
fn drained(q: &QueueView<'_>) -> Evidence {
    let (Some(load), Some(done)) = (q.arrivals(), q.throughput()) else {
        let known = q.worker().is_some_and(|s| s.load().known_utilisation().is_some());
        return if known { Evidence::pending(Provenance::new()) } else { Evidence::needs(q.at.field("rate_out")) };
    };
    let mut t = load.trace;
    t.extend(&done.trace);
    if load.average >= done.per_s && t.is_proven() {
        return Evidence::NoMethod(phrase!(
            "{} receives {} and processes {}",
            q.id,
            per_s(load.average),
            per_s(done.per_s)
        ));
    }
    let shown = phrase!("the consumers of {} can process {}", q.id, per_s(done.per_s));
    let items = q.time_to_fill(&mut Provenance::new()).map(|(ms, usual)| ms * usual / 1000.0);
    match items.filter(|_| exceeds(load.proven, done.per_s)).map(|items| 1000.0 * items / (load.proven - done.per_s)) {
        Some(ms) if ms < SHORTEST_PEAK_MS => {
            Evidence::NoMethod(phrase!("{shown}, so its peak of {} fills it in {}", per_s(load.proven), show_ms(ms)))
        }
        Some(ms) => Evidence::Shown(phrase!("{shown}, and it holds a peak of {}", show_ms(ms)), t),
        None => Evidence::Shown(shown, t),
    }
}
