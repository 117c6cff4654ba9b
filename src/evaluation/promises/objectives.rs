//! Promises about service level objectives.

use super::judge::{Evidence, Judge, Subject, is_about};
use crate::evaluation::numbers::achievable::{Achievable, Verdict, achievable};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{Model, healthy, unread};
use crate::evaluation::numbers::sizing::{Row, sizing};
use crate::evaluation::rules::{FindingSummary, LONG_BACKLOG, MISSED, PromiseKind};
use crate::model::system::load::exceeds;
use crate::text::count;
use crate::text::number::{percent, thousands, whole_percent};

pub(super) fn objectives(judge: &mut Judge<'_>) {
    let w = judge.system;
    for (slo, judged) in w.slos().zip(achievable(w, judge.figures)) {
        let objective = *slo.stated().objective();
        let (workload, sli) = (slo.stated().workload().as_ref().and_then(|id| w.workload(id)), slo.sli().value);
        let name = workload.as_ref().map_or(slo.id, |x| x.id);
        let within = slo.stated().threshold().map_or_else(String::new, |limit| format!(" within {limit}"));
        let Some(objective) = objective else {
            // A time limit without its percentile is still a requirement, and must not vanish from the goals.
            if let Some(sli) = sli.filter(|_| !within.is_empty()) {
                let text = phrase!("the {} of {name} is{within}", sli.in_prose());
                let subject = Subject { kind: PromiseKind::Objective, slug: "objective", at: slo.at, text };
                judge.add(subject, Evidence::needs(slo.at.field("objective")), &|finding| is_about(finding, &slo.at));
            }
            continue;
        };
        let text = match sli {
            Some(Sli::Availability) | None => phrase!("{objective} of the requests of {name} succeed"),
            Some(Sli::Latency) => phrase!("{objective} of the requests of {name} end{within}"),
            Some(other) => phrase!("the {} of {name} is {objective}{within}", other.in_prose()),
        };
        let evidence = match &workload {
            Some(x) => calculated(x, sli, objective.get(), judged, judge.figures),
            None => Evidence::needs(slo.at.field("workload")),
        };
        // Rules about one service name it in place of the objective.
        let place = workload.and_then(|x| w.stated().workload().get_index_of(x.id));
        let evidence = along_path(judge, &slo, place, evidence);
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

/// Adds the caches, outages and errors on the path of the workload at `place`, which the formula leaves out.
fn along_path(judge: &Judge<'_>, slo: &SloView<'_>, place: Option<usize>, evidence: Evidence) -> Evidence {
    let (w, sli) = (judge.system, slo.sli().value);
    let workload = place.and_then(|place| w.workloads().nth(place));
    let read =
        workload.iter().filter(|_| sli == Some(Sli::Freshness)).flat_map(|x| x.datasets().value.unwrap_or_default());
    let evidence = evidence.over(read.filter_map(|id| w.dataset(&id)), |d| {
        let lag = crate::evaluation::numbers::failover::lag_of(&d, &mut Provenance::new()).map_or(0.0, |(ms, _)| ms);
        Some(super::caches::age(&super::caches::before(&d, None), lag, slo.threshold().value?.get()))
    });
    let late = sizing(w).rows.iter().filter(|row| row.misses(&slo.at));
    let evidence = evidence.over(late, |row| Some(after_burst(row, slo, workload.as_ref())));
    let is_untimed = |f: &FailureView<'_>| {
        let f = f.stated();
        *f.stance() == Some(Stance::FailStop) && f.rate().is_some() && f.duration().is_none() && f.repair().is_none()
    };
    let outages = w.failures().filter(is_untimed).filter(|_| matches!(sli, None | Some(Sli::Availability)));
    let evidence = evidence.over(outages, |f| Some(Evidence::needs(f.at.field("duration.p50"))));
    let reach = place.map(|place| &w.graph.reach[place]);
    let is_reached = |at: &FieldRef| {
        reach.zip(place).zip(at.id).is_some_and(|((reach, place), id)| match at.kind {
            "dataset" => reach.datasets.contains(&id),
            "service" => w.graph.reaches(place, &id),
            "call" => w.call(&id).and_then(|call| call.caller()).is_some_and(|s| w.graph.reaches(place, s.id)),
            _ => false,
        })
    };
    let is_of_age = matches!(sli, Some(Sli::Freshness | Sli::QueueAge));
    let evidence = evidence.over(sizing(w).rows.iter().filter(|_| is_of_age), |row| {
        let ms =
            row.levels_for(row.usual?, slo.stated().threshold().as_ref()?.get()).filter(|_| is_reached(&row.at))?;
        let (time, name) = (show_ms(ms), row.name());
        Some(Evidence::Gap(phrase!("holds only if the peak lasts at most {time}, because {name} falls behind")))
    });
    // The wait is calculated for consumers that slow down, but a provider rejects their calls instead.
    let is_overrun = |row: &&Row| {
        let is_behind_queue = || w.network().part(&row.at).is_some_and(|part| !Model::of(w).is_needed[part]);
        is_of_age && row.is_of_provider() && row.is_exceeded() && is_reached(&row.at) && is_behind_queue()
    };
    let evidence = evidence.over(sizing(w).rows.iter().filter(is_overrun), |row| {
        let mut text = phrase!("holds only if the calls to {} are limited to {}", row.name(), row.cells()[2]);
        if let Some(ms) =
            row.usual.zip(*slo.stated().threshold()).and_then(|(load, wait)| row.falls_behind_in(load, wait.get()))
        {
            text += &format!(", and the peak lasts at most {}", show_ms(ms));
        }
        Some(Evidence::Gap(text))
    });
    let asked = workload.as_ref().filter(|_| matches!(sli, None | Some(Sli::Availability)));
    let evidence = evidence.over(asked.zip(slo.objective().value), |(x, objective)| unserved(x, objective.get()));
    // Both formulas assume that healthy parts answer every request.
    let is_awaited =
        |at: &FieldRef| is_reached(at) && w.network().part(at).is_none_or(|part| Model::of(w).is_needed[part]);
    let fails_requests = |error: &&FindingSummary| {
        (error.rule.breaks.contains(&PromiseKind::Load) || error.rule.id == "DDL-04") && error.at.iter().any(is_awaited)
    };
    let failing =
        judge.errors().filter(|_| matches!(sli, None | Some(Sli::Availability | Sli::Latency))).find(fails_requests);
    evidence.over(failing, |error| {
        Some(Evidence::NoMethod(phrase!("its calculation assumes that healthy parts answer, but {}", error.rule.title)))
    })
}

/// The evidence of a row whose wait exceeds the threshold. The brief does not say how often a burst occurs.
fn after_burst(row: &Row, slo: &SloView<'_>, workload: Option<&WorkloadView<'_>>) -> Evidence {
    let is_peak = workload.and_then(|x| x.stated().burst().as_ref()?.ratio) == Some(1.0);
    let burst = if is_peak { "peak" } else { "burst" };
    let condition = match row.budget_per_burst(slo).zip(slo.window().value) {
        Some((used, window)) if exceeds(used, 1.0) => {
            let text = phrase!("one {burst} uses at least {} of the error budget of {window}", whole_percent(used));
            return Evidence::Refuted { text, inputs: row.trace.clone(), rule: &LONG_BACKLOG, entities: vec![row.at] };
        }
        Some((used, window)) => {
            phrase!("with at most {} in {window}", count(thousands((1.0 / used).floor().max(1.0)), burst))
        }
        None => phrase!("if {burst}s are rare"),
    };
    let (name, wait) = (row.name(), &row.cells()[1]);
    Evidence::Gap(phrase!("holds only {condition}: after one, the wait in {name} is {wait} ({})", row.because))
}

/// The requests that fail at the peak although every part is up, if they alone exceed the error budget.
fn unserved(x: &WorkloadView<'_>, objective: f64) -> Option<Evidence> {
    let (w, model) = (x.system(), Model::of(x.system()));
    let failing = 1.0 - healthy(w).of(&x.at)?.least_good;
    let limits = healthy(w).limits.iter().filter(|limit| limit.is_needed && model.needs(&x.at, limit.part));
    match limits.max_by(|a, b| a.lost.total_cmp(&b.lost)).filter(|_| failing >= (1.0 - objective) * (1.0 - 1e-9)) {
        Some(limit) => {
            Some(Evidence::Gap(phrase!("{} of the requests fail at the peak: {}", percent(failing), limit.text(w))))
        }
        None => Some(Evidence::NoMethod(phrase!(
            "its calculation leaves out {}",
            unread(w, &|part| model.needs(&x.at, part)).or_else(|| lock_on_path(x))?
        ))),
    }
}

/// A lock on the hot path whose store the workload does not need otherwise. The brief does not say which requests take it.
fn lock_on_path(x: &WorkloadView<'_>) -> Option<FieldRef> {
    let w = x.system();
    let is_apart = |l: &LockView<'_>| {
        let store = l.stated().store().as_ref().and_then(|store| w.network().part(&w.dataset(store)?.at));
        store.is_some_and(|store| !Model::of(w).needs(&x.at, store))
    };
    w.locks().find(|l| *l.stated().hot_path() == Some(true) && is_apart(l)).map(|l| l.at.field("store"))
}

fn calculated(
    x: &WorkloadView<'_>,
    sli: Option<Sli>,
    objective: f64,
    judged: Achievable,
    figures: &[Figure],
) -> Evidence {
    let lacks_availability = judged.lacks_availability();
    let cause = judged.cause_in_words();
    let Achievable { slo, gives, verdict, mut trace, .. } = judged;
    let value = gives.map(|given| given.words(false));
    let text = match &value {
        None => cause.clone(),
        Some(value) if sli == Some(Sli::Latency) => phrase!("{value} ({cause})"),
        Some(value) => phrase!("{value}: {cause}"),
    };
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
            let slas =
                trace.assumed().filter(|input| is_sla(&input.at)).filter_map(|input| x.system().dataset(&input.at.id?));
            let slas: indexmap::IndexSet<&str> = slas.map(|d| d.product_title()).collect();
            let by = if slas.is_empty() {
                Phrase::new()
            } else {
                phrase!(", with the SLA of {}", Phrase::join(slas, "and"))
            };
            Evidence::Shown(text + &by + &uncertain(x, objective), without_infrastructure(&trace))
        }
        Verdict::Achievable => Evidence::Shown(text, trace),
        Verdict::Unknown => {
            if is_availability {
                let unknown =
                    factors(x.system(), x, crate::evaluation::numbers::copies::all_copies(x.system()), &mut trace);
                unknown.into_iter().flat_map(|all| all.without).for_each(|d| trace.wait_for(d.at));
            }
            if trace.is_proven() { Evidence::NoMethod(cause) } else { Evidence::pending(trace) }
        }
    }
}

/// The part of the error budget that stated failures may cost beyond the calculated availability.
fn uncertain(x: &WorkloadView<'_>, objective: f64) -> String {
    let outages = crate::evaluation::numbers::availability::stated_outages(x);
    let more = (outages.most - outages.least) / (1.0 - objective);
    if more >= 0.01 { format!("; stated failures can use {} more", whole_percent(more)) } else { String::new() }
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

fn is_sla(at: &FieldRef) -> bool {
    (at.kind, at.field) == ("dataset", "availability")
}

/// The deciding inputs other than those and the availability of zones.
fn without_infrastructure(inputs: &Provenance) -> Provenance {
    let mut t = Provenance::new();
    let own = inputs.deciding().into_iter().filter(|input| !matches!(input.at.kind, "region" | "zone"));
    own.filter(|input| !INFRASTRUCTURE.contains(&input.at.field) && !is_sla(&input.at))
        .for_each(|input| t.wait_for(input.at));
    t
}

/// Stores and zones may be down this many times as long as calculated.
const PLAUSIBLE: f64 = 10.0;

/// Whether the objective is met even if its stores fail far more often than their defaults say.
fn has_room(x: &WorkloadView<'_>, objective: f64, figures: &[Figure]) -> bool {
    let Some(all) = stated_factors(x.system(), x, &mut Provenance::new()) else { return false };
    let mut datasets = x.datasets().value.unwrap_or_default();
    datasets.retain(|d| x.system().dataset(d).is_some_and(|d| d.availability().value.is_none()));
    let yearly =
        figures.iter().filter(|f| (f.id, f.part) == ("D03", "year") && datasets.iter().any(|d| Some(d.id) == f.at.id));
    let failovers: f64 =
        yearly.filter_map(|f| f.amount.number()).map(|ms| ms / crate::formulas::failover::YEAR_MS).sum();
    let down: f64 = all.parts.iter().map(|part| part.cost() * if part.is_calculated() { PLAUSIBLE } else { 1.0 }).sum();
    down + PLAUSIBLE * failovers + crate::evaluation::numbers::availability::stated_outages(x).most <= 1.0 - objective
}
