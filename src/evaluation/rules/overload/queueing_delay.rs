//! OVL-03: queueing delay alone breaks the latency objective.

use super::error_if;
use crate::evaluation::numbers::queues::{one_queue, separate_queues};
use crate::evaluation::rules::prelude::*;
use crate::formulas::queueing::MAX_SERVERS;
use crate::model::system::facts::answers_without;
use crate::model::system::load::exceeds;
use crate::text::number::show_number;

rule!("OVL-03" "waiting-breaks-objective" Error Justified Latency, "queueing delay alone breaks the latency objective", topic Protection, breaks [Objective]);

fn take_busy_time(s: &ServiceView<'_>, t: &mut Provenance) -> Option<f64> {
    let Some(busy) = s.busy_time() else { return t.num(s.service_time_mean()) };
    t.extend(&busy.trace);
    Some(busy.ms)
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    // The tightest latency objective of the workloads that reach a service counts.
    let aims: Vec<_> = w
        .slos()
        .filter(|s| *s.stated().sli() == Some(Sli::Latency))
        .filter_map(|s| {
            let place = w.stated().workload().get_index_of(&s.stated().workload().as_ref()?.id)?;
            Some((s.threshold().value?.get(), s, place))
        })
        .collect_vec();
    if aims.is_empty() {
        return;
    }
    for s in w.services() {
        let reached = aims.iter().filter(|(.., place)| w.graph.reaches(*place, s.id));
        let Some((threshold, slo, place)) = reached.min_by(|a, b| a.0.total_cmp(&b.0)) else { continue };
        // The objective does not include work for which no request waits.
        let optional = |c: CallView<'_>| w.stated().call().get(c.id).is_some_and(answers_without);
        let admitted = s.admitted();
        if admitted.is_some_and(|load| !load.awaited) {
            continue;
        }
        let mut t = out.trace();
        let (capacity, busy) = (t.num(s.capacity()), take_busy_time(&s, &mut t));
        let Some((capacity, busy)) = out.needed(capacity.zip(busy), rule, &s.at, &t) else { continue };
        let (Some(load), Some(objective)) = (admitted.map(|load| load.peak), t.num(slo.objective())) else { continue };
        t.take(slo.threshold());
        let servers = (capacity * busy / 1000.0).round().max(1.0);
        if busy <= 0.0 || servers > f64::from(MAX_SERVERS) {
            continue;
        }
        // A whole number of servers has another capacity than the stated one, so the utilisation is kept.
        let per_server = 1000.0 / busy;
        let mut arrivals = load * servers * per_server / capacity;
        if let Some(stated) = *s.stated().util_peak() {
            t.take(s.util_peak());
            arrivals = stated.get() * servers * 1000.0 / busy;
        } else if let Some(load) = admitted {
            t.extend(&load.trace);
        }
        if let Some(limit) = w.shed_on(s.id).filter(|x| x.threshold().stated()).and_then(|x| t.num(x.threshold())) {
            arrivals = arrivals.min(limit * servers * 1000.0 / busy);
        }
        let with_queues = |arrivals: f64, servers: u32, queues: u32| {
            one_queue(arrivals, busy, servers, queues)
                .and_then(|q| q.wait_percentile_ms(objective))
                .map(|wait| wait + busy)
        };
        // The balancing decides only where one shared queue would be fast enough.
        let mut balancing = out.trace();
        let queues = separate_queues(&s, servers as u32, &mut balancing);
        t.include(&balancing, with_queues(arrivals, servers as u32, 1).is_ok_and(|ms| ms <= *threshold));
        let at_percentile = |arrivals: f64, servers: u32| with_queues(arrivals, servers, queues);
        // A utilisation of one and more is covered by OVL-02.
        let Ok(time) = at_percentile(arrivals, servers as u32) else { continue };
        if time <= *threshold {
            continue;
        }
        // Only a service that every request waits for proves that the objective is missed.
        let all = w.graph.reach.get(*place).map_or(0.0, |reach| reach.rate);
        let entry = w.graph.reach.get(*place).and_then(|reach| reach.entry) == w.graph.index.get(s.id).copied();
        let needed = entry || !w.calls_to(s.id).all(optional) && !exceeds(all, load);
        out.report_at(error_if(needed), rule, &[&s.at], t, |finding| {
            let stated_arrivals = arrivals * capacity / (servers * per_server);
            let rho = arrivals * busy / 1000.0 / servers;
            let finding = finding
                .about(phrase!(
                    "queueing raises p{} latency to {} at {}% utilisation, but {} allows {}",
                    show_number(objective * 100.0),
                    show_ms(time),
                    show_short(rho * 100.0),
                    slo.id,
                    show_ms(*threshold)
                ))
                .fields(["capacity"])
                .condition(phrase!(
                    "{} arrive at the peak and {} allows less than {}",
                    per_s(stated_arrivals),
                    slo.id,
                    show_ms(time)
                ))
                .because(slo.at.field("threshold"));
            if busy > *threshold {
                return finding
                    .fields(["service_time"])
                    .advise("reduce the service time: it alone exceeds the threshold");
            }
            let fits = |arrivals, servers| at_percentile(arrivals, servers).is_ok_and(|x| x <= *threshold);
            let finding = if with_queues(arrivals, servers as u32, 1).is_ok_and(|ms| ms <= *threshold) {
                finding.set(1, "send each request to the least loaded instance", "balancing", "least_loaded")
            } else {
                finding
            };
            let finding = if s.stated().util_peak().is_some() {
                let lower = (1..100).rev().map(|u| f64::from(u) / 100.0);
                match lower.filter(|u| *u < rho).find(|u| fits(u * servers * 1000.0 / busy, servers as u32)) {
                    Some(u) => finding.set(
                        3,
                        format!("provide capacity for {}% utilisation at the peak", show_short(u * 100.0)),
                        "util_peak",
                        u,
                    ),
                    None => finding,
                }
            } else {
                match (servers as u32 + 1..servers as u32 * 2 + 64).find(|c| fits(stated_arrivals, *c)) {
                    Some(c) => {
                        let need = per_s_at_least(f64::from(c) * 1000.0 / busy);
                        let words = format!("use {c} servers instead of {servers:.0}: {need}");
                        finding.set(3, words, "capacity", need)
                    }
                    None => finding,
                }
            };
            finding.advise("shed load earlier, or reduce the service time, which also reduces queueing")
        });
    }
}
