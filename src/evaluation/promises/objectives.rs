//! Promises about service: the objectives, and the peak load.

use super::judge::{Evidence, Judge, Subject, is_about};
use crate::evaluation::numbers::achievable::{Achievable, Verdict, achievable};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::rules::{FindingSummary, MISSED, PromiseKind};
use crate::model::system::admitted::exceeds;
use crate::text::number::{per_s, whole_percent};

pub(super) fn objectives(judge: &mut Judge<'_>) {
    let w = judge.system;
    for (slo, judged) in w.slos().zip(achievable(w, judge.figures)) {
        let Some(objective) = *slo.stated().objective() else { continue };
        let (workload, sli) = (slo.stated().workload().as_ref().and_then(|id| w.workload(id)), slo.sli().value);
        let name = workload.as_ref().map_or(slo.id, |x| x.id);
        let within = slo.stated().threshold().map_or_else(String::new, |limit| format!(" within {limit}"));
        let text = match sli {
            Some(Sli::Availability) | None => format!("{objective} of the requests of {name} succeed"),
            Some(Sli::Latency) => format!("{objective} of the requests of {name} end{within}"),
            Some(other) => format!("the {} of {name} is {objective}{within}", other.in_prose()),
        };
        let evidence = match &workload {
            Some(x) => calculated(x, sli, objective.get(), judged, judge.figures),
            None => Evidence::needs(slo.at.field("workload")),
        };
        // Rules about one service name it in place of the objective.
        let place = workload.and_then(|x| w.stated().workload().get_index_of(x.id));
        let on_path = |finding: &FindingSummary| {
            let kind = if finding.rule.concern == crate::evaluation::rules::Concern::Latency {
                Sli::Latency
            } else {
                Sli::Availability
            };
            let (kind, service) = match finding.at.first().and_then(|at| Some((at.kind, at.id?))) {
                Some(("service", id)) => (kind, Some(id)),
                Some(("queue", id)) => (Sli::QueueAge, w.queue(&id).and_then(|q| q.consumer()).map(|s| *s.id)),
                _ => return false,
            };
            sli == Some(kind) && service.zip(place).is_some_and(|(id, place)| w.graph.reaches(place, &id))
        };
        let subject = Subject { kind: PromiseKind::Objective, slug: "objective", at: slo.at, text };
        judge.add(subject, evidence, &|finding| is_about(finding, &slo.at) || on_path(finding));
    }
}

fn calculated(
    x: &WorkloadView<'_>,
    sli: Option<Sli>,
    objective: f64,
    judged: Achievable,
    figures: &[Figure],
) -> Evidence {
    let lacks_availability = judged.lacks_availability();
    let Achievable { slo, gives, verdict, cause, mut trace } = judged;
    let value = gives.map(|given| given.words(false));
    let text = value.as_ref().map_or_else(|| cause.clone(), |value| format!("{value}: {cause}"));
    let is_availability = matches!(sli, Some(Sli::Availability) | None);
    if is_availability && x.stated().entry_service().is_none() {
        return Evidence::needs(x.at.field("entry_service"));
    }
    // Until each service states its availability, the result says nothing about the design.
    if lacks_availability {
        return Evidence::pending(without_infrastructure(&trace));
    }
    match verdict {
        Verdict::NotAchievable => Evidence::Refuted { text, inputs: trace, rule: &MISSED, entities: vec![slo] },
        Verdict::Achievable if is_availability && has_room(x, objective, figures) => {
            Evidence::Shown(text, without_infrastructure(&trace))
        }
        Verdict::Achievable => Evidence::Shown(text, trace),
        Verdict::Unknown => {
            if is_availability {
                let unknown =
                    factors(x.system(), x, crate::evaluation::numbers::copies::all_copies(x.system()), &mut trace);
                let placed =
                    unknown.into_iter().flat_map(|all| all.without).filter(|d| d.at.field == "replication.placement");
                placed.for_each(|d| trace.wait_for(d.at));
            }
            if trace.is_proven() { Evidence::NoMethod(cause) } else { Evidence::pending(trace) }
        }
    }
}

/// The inputs of the downtime of stores, for which defaults are good enough while much of the budget is left.
const INFRASTRUCTURE: &[&str] = &[
    "node_availability",
    "rtt",
    "mix",
    "rate",
    "replication.election_timeout",
    "replication.failover.detect",
    "replication.failover.handover",
    "replication.failover.planned",
    "replication.heartbeat",
    "replication.leader_home",
    "replication.read_path",
    "replication.tick",
];

/// The deciding inputs other than those and the availability of zones.
fn without_infrastructure(inputs: &Provenance) -> Provenance {
    let mut t = Provenance::new();
    let own = inputs.deciding().into_iter().filter(|input| !matches!(input.at.kind, "region" | "zone"));
    own.filter(|input| !INFRASTRUCTURE.contains(&input.at.field)).for_each(|input| t.wait_for(input.at));
    t
}

/// Stores and zones may be down this many times as long as calculated.
const PLAUSIBLE: f64 = 10.0;

/// Whether the objective is met even if its stores fail far more often than their defaults say.
fn has_room(x: &WorkloadView<'_>, objective: f64, figures: &[Figure]) -> bool {
    let Some(all) = stated_factors(x.system(), x, &mut Provenance::new()) else { return false };
    let datasets = x.datasets().value.unwrap_or_default();
    let yearly =
        figures.iter().filter(|f| (f.id, f.part) == ("D03", "year") && datasets.iter().any(|d| Some(d.id) == f.at.id));
    let failovers: f64 =
        yearly.filter_map(|f| f.amount.number()).map(|ms| ms / crate::formulas::failover::YEAR_MS).sum();
    let down: f64 = all.parts.iter().map(|part| part.cost() * if part.is_service() { 1.0 } else { PLAUSIBLE }).sum();
    down + PLAUSIBLE * failovers <= 1.0 - objective
}

pub(super) fn load(judge: &mut Judge<'_>) {
    let w = judge.system;
    let mut covered = foldhash::HashSet::default();
    for (x, reach) in w.workloads().zip(&w.graph.reach) {
        let Some(peak) = *x.stated().rate_peak() else { continue };
        let reaches = |service: &str| w.graph.index.get(service).is_some_and(|i| reach.services[*i]);
        let fed = |q: &QueueView<'_>| {
            q.consumer().is_some_and(|s| reaches(s.id)) || q.topic().is_some_and(|d| reach.datasets.contains(d.id))
        };
        let queues: Vec<QueueView<'_>> = w.queues().filter(fed).collect();
        covered.extend(queues.iter().map(|q| q.at));
        let evidence = match reach.entry {
            Some(_) => queues.iter().map(drained).fold(served(w.services().filter(|s| reaches(s.id))), Evidence::and),
            None => Evidence::needs(x.at.field("entry_service")),
        };
        // A capacity that is not stated leaves a service open, but most stores and providers have none to state.
        let stores = reach
            .datasets
            .iter()
            .filter_map(|id| w.dataset(id))
            .filter(|d| !d.partitioning().shard_cap_rps_w().stated());
        let providers = w.services().filter(|s| reaches(s.id) && s.is_external() && !s.capacity().stated());
        let mut unmeasured: Vec<&str> = stores.map(|d| d.id.text()).chain(providers.map(|s| s.id.text())).collect();
        unmeasured.sort_unstable();
        let evidence = match unmeasured[..] {
            [] => evidence,
            _ => evidence.and(Evidence::Shown(
                format!("the capacity of {} is not counted", crate::text::listed(&unmeasured, 3)),
                Provenance::new(),
            )),
        };
        let on_path = |at: &FieldRef| match (at.kind, at.id) {
            ("service", Some(id)) => reaches(&id),
            ("dataset", Some(id)) => reach.datasets.contains(&id),
            ("queue", Some(_)) => queues.iter().any(|q| q.at == *at),
            ("call", Some(id)) => w.call(&id).and_then(|c| c.caller()).is_some_and(|s| reaches(s.id)),
            ("limit", Some(id)) => w.limit(&id).and_then(|l| l.stated().service().clone()).is_some_and(|s| reaches(&s)),
            // Locks, limiters and transactions do not say which requests use them.
            _ => true,
        };
        let subject =
            Subject { kind: PromiseKind::Load, slug: "peak", at: x.at, text: format!("{} is served at {peak}", x.id) };
        judge.add(subject, evidence, &|finding| finding.at.iter().any(on_path));
    }
    for q in w.queues().filter(|q| !covered.contains(&q.at)) {
        let Some(rate) = *q.stated().rate_in() else { continue };
        let subject =
            Subject { kind: PromiseKind::Load, slug: "peak", at: q.at, text: format!("{} keeps up with {rate}", q.id) };
        judge.add(subject, drained(&q), &|finding| is_about(finding, &q.at));
    }
}

/// The highest utilisation among some services.
fn served<'a>(services: impl Iterator<Item = ServiceView<'a>>) -> Evidence {
    let (mut t, mut known, mut has_queue) = (Provenance::new(), Vec::new(), false);
    for s in services.filter(|s| *s.stated().role() != Some(ServiceRole::Client)) {
        let load = s.load();
        if let Some((offered, admitted)) =
            load.offered.zip(load.admitted).filter(|(offered, admitted)| exceeds(*offered, *admitted))
        {
            return Evidence::NoMethod(format!(
                "the limits of {} admit only {} of {}",
                s.id,
                per_s(admitted),
                per_s(offered)
            ));
        }
        let consumes =
            || s.system().queues().any(|q| q.worker().is_some_and(|own| own.id == s.id) && q.throughput().is_some());
        match load.known_utilisation() {
            Some(used) => {
                t.extend(&load.inputs);
                known.push((*s.id, used));
            }
            // The limit of a consumer is the rate of its queue.
            None if consumes() => has_queue = true,
            None if s.needs_capacity() => t.wait_for(s.at.field("capacity")),
            None => {}
        }
    }
    let busiest = known.iter().copied().max_by(|a, b| a.1.total_cmp(&b.1).then_with(|| b.0.text().cmp(a.0.text())));
    let is_tied = |most: f64| known.iter().filter(|(_, used)| !exceeds(most, *used)).count() > 1;
    match busiest {
        Some((id, used)) if used >= 1.0 && t.is_proven() => {
            Evidence::NoMethod(format!("{id} runs at {} at the peak", whole_percent(used)))
        }
        Some((_, used)) if is_tied(used) => {
            Evidence::Shown(format!("no service runs above {}", whole_percent(used)), t)
        }
        Some((id, used)) => Evidence::Shown(format!("the busiest service, {id}, runs at {}", whole_percent(used)), t),
        None if t.is_proven() && !has_queue => Evidence::NoMethod("no service on its path has a capacity".to_owned()),
        None => Evidence::pending(t),
    }
}

/// The rate of the consumers of a queue against its arrivals.
fn drained(q: &QueueView<'_>) -> Evidence {
    let (Some(load), Some(done)) = (q.arrivals(), q.throughput()) else {
        let known = q.worker().is_some_and(|s| s.load().known_utilisation().is_some());
        return if known { Evidence::pending(Provenance::new()) } else { Evidence::needs(q.at.field("rate_out")) };
    };
    let mut t = load.trace;
    t.extend(&done.trace);
    if load.average >= done.per_s && t.is_proven() {
        return Evidence::NoMethod(format!(
            "{} receives {} and processes {}",
            q.id,
            per_s(load.average),
            per_s(done.per_s)
        ));
    }
    Evidence::Shown(format!("the consumers of {} can process {}", q.id, per_s(done.per_s)), t)
}
