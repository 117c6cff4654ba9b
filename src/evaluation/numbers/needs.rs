//! The hard dependencies of a workload: services behind hard calls and their datasets, each with the share of requests
//! that need it.

use super::facts::{CallView, ServiceView, WorkloadView};
use crate::collect::{CollectVec, OptionalList};

use super::provenance::Provenance;
use super::resolved::System;
use super::served::Model;

/// A service on the hard path.
#[derive(Debug)]
pub(crate) struct Need<'a> {
    /// The service.
    pub service: ServiceView<'a>,
    /// The call that reaches it first; none for the entry.
    pub call: Option<CallView<'a>>,
    /// At most this share of the requests needs it.
    pub share: f64,
}

/// The hard dependencies of a workload.
#[derive(Debug)]
pub(crate) struct Dependencies<'a> {
    /// Services on the hard path, the entry first.
    pub services: Vec<Need<'a>>,
    /// Datasets on the hard path: their place in the file, and the share of the requests that need them.
    pub datasets: &'a [(usize, f64)],
    /// Soft dependencies, which are excluded because requests succeed without them.
    pub soft: Vec<&'a str>,
    /// The inputs of the shares: the stated calls per request.
    pub shares: &'a Provenance,
}

/// The same as indices into the file and the graph, computed once per system.
#[derive(Debug, Default)]
pub(crate) struct DependencyIndex {
    /// The service, the call that reaches it first, and the share of the requests that need it.
    services: Vec<(usize, Option<usize>, f64)>,
    datasets: Vec<(usize, f64)>,
    soft: Vec<usize>,
    shares: Provenance,
}

/// A hard call between services that are reached.
struct Edge {
    from: usize,
    to: usize,
    /// Calls for one request of the caller.
    calls: f64,
    /// The share of those requests that make any.
    calling: f64,
}

/// The share of the requests with at least one event, if each has `mean` of them among so many independent `trials`.
pub(super) fn at_least_one(mean: f64, trials: f64) -> f64 {
    if trials <= 1.0 || mean <= 0.0 { mean } else { 1.0 - (1.0 - mean / trials).powf(trials) }
}

/// Everything that a workload waits for, each once. None when its entry is not stated.
pub(crate) fn dependencies<'a>(w: &'a System<'a>, workload: &WorkloadView<'a>) -> Option<Dependencies<'a>> {
    let ways = w.memo.dependencies.get_or_init(|| w.workloads().map(|x| way(w, &x)).collect_vec());
    let way = ways[w.stated().workload().get_index_of(workload.id)?].as_ref()?;
    let need = |(service, call, share): &(usize, Option<usize>, f64)| {
        Some(Need { service: w.service_at(*service)?, call: call.and_then(|number| w.call_at(number)), share: *share })
    };
    Some(Dependencies {
        services: way.services.iter().filter_map(need).collect_vec(),
        datasets: &way.datasets,
        soft: way.soft.iter().map(|place| w.graph.services[*place].as_ref()).collect_vec(),
        shares: &way.shares,
    })
}

fn way(w: &System<'_>, workload: &WorkloadView<'_>) -> Option<DependencyIndex> {
    let first = *w.graph.index.get(&workload.stated().entry_service().as_ref()?.id)?;
    let count = w.graph.services.len();
    let flow = w.stated().workload().get_index_of(workload.id).and_then(|place| w.graph.flow_of(place));
    let (mut seen, mut left_out) = (vec![false; count], vec![false; count]);
    let (mut edges, mut counted) = (Vec::new(), Vec::new());
    let visits = w.graph.newly_reachable(first, &mut seen, |number, (from, to)| {
        let Some(call) = w.call_at(number).filter(|call| call.made_for(workload.id)) else { return false };
        if call.is_optional() || !call.is_awaited() {
            left_out[to] = true;
            return false;
        }
        counted.push(number);
        let calls = flow.map_or(call.stated().per_request().unwrap_or(1.0), |flow| flow.calls.made[number]);
        if calls <= 0.0 {
            return false;
        }
        let calls = call.awaited(calls);
        let lookups = flow.map_or(calls, |flow| flow.calls.cold[number].max(calls));
        edges.push(Edge { from, to, calls, calling: at_least_one(calls, lookups) });
        true
    });
    let services = visits.iter().map(|visit| (visit.service, visit.call, 1.0)).collect_vec();
    let mut found = DependencyIndex { services, ..DependencyIndex::default() };
    // A share is below 1 only if some requests skip a call.
    if edges.iter().any(|e| e.calling < 1.0) {
        let shares = shares(count, first, &edges);
        for (place, _, share) in &mut found.services {
            *share = shares[*place];
        }
    }
    found.shares = w.trace();
    for call in counted.into_iter().filter_map(|number| w.call_at(number)) {
        call.take_share(&mut found.shares);
    }
    found.soft = (0..count).filter(|place| left_out[*place] && !seen[*place]).collect_vec();
    let mut needed = vec![None; w.stated().dataset().len()];
    for (service, _, share) in &found.services {
        let Some(service) = w.service_at(*service) else { continue };
        // A call to a dataset decides which requests need it.
        for name in service.stated().datasets().elements().filter(|name| !service.calls_dataset(name.id)) {
            let used = workload.stated().datasets().as_ref().is_none_or(|list| list.iter().any(|d| d.id == name.id));
            let Some(place) = w.stated().dataset().get_index_of(&name.id).filter(|_| used) else { continue };
            if needed[place].is_none() {
                found.datasets.push((place, 0.0));
            }
            needed[place] = Some((needed[place].unwrap_or(0.0) + share).min(1.0));
        }
    }
    for (place, share) in &mut found.datasets {
        *share = needed[*place].unwrap_or(0.0);
    }
    found.services.retain(|(node, ..)| *node < w.stated().service().len());
    add_brokers_and_probes(w, workload, &mut found);
    Some(found)
}

fn add_brokers_and_probes(w: &System<'_>, workload: &WorkloadView<'_>, found: &mut DependencyIndex) {
    let is_probed = |s: ServiceView<'_>| s.stated().readiness().is_some() || s.stated().liveness().is_some();
    if w.stated().queue().is_empty() && !w.services().any(is_probed) {
        return;
    }
    let (model, services) = (Model::of(w), w.stated().service().len());
    for (service, _, own) in found.services.clone() {
        for (part, share) in model.needed_beside(&workload.at, service) {
            // The datasets follow the services in the network.
            let known = match part.checked_sub(services) {
                None => {
                    found.soft.retain(|soft| *soft != part);
                    let place = found.services.iter().position(|(known, ..)| *known == part);
                    found.services.extend(place.is_none().then_some((part, None, 0.0)));
                    place.or(found.services.len().checked_sub(1)).map(|place| &mut found.services[place].2)
                }
                Some(dataset) if dataset < w.stated().dataset().len() => {
                    let place = found.datasets.iter().position(|(known, _)| *known == dataset);
                    found.datasets.extend(place.is_none().then_some((dataset, 0.0)));
                    place.or(found.datasets.len().checked_sub(1)).map(|place| &mut found.datasets[place].1)
                }
                Some(_) => None,
            };
            if let Some(known) = known {
                *known = known.max(own * share);
            }
        }
    }
}

/// An upper bound on the share of requests that need each service.
///
/// A call is made by at most as many requests as need its caller, and by at most as many as there are calls for one
/// request. Several calls to one service may be made by different requests, so they add up. A cycle of calls has no
/// such bound, so every request counts there.
fn shares(count: usize, entry: usize, edges: &[Edge]) -> Vec<f64> {
    let mut leaving: Vec<Vec<&Edge>> = (0..count).map(|_| Vec::new()).collect_vec();
    let mut waiting = vec![0_usize; count];
    for edge in edges {
        leaving[edge.from].push(edge);
        waiting[edge.to] += 1;
    }
    let (mut share, mut calls, mut done) = (vec![0.0_f64; count], vec![0.0_f64; count], vec![false; count]);
    (share[entry], calls[entry]) = (1.0, 1.0);
    let mut ready = if waiting[entry] == 0 { vec![entry] } else { Vec::new() };
    while let Some(from) = ready.pop() {
        done[from] = true;
        for edge in &leaving[from] {
            calls[edge.to] += calls[from] * edge.calls;
            share[edge.to] = (share[edge.to] + (calls[from] * edge.calling).min(share[from])).min(1.0);
            waiting[edge.to] -= 1;
            if waiting[edge.to] == 0 {
                ready.push(edge.to);
            }
        }
    }
    share.iter().zip(done).map(|(share, done)| if done { *share } else { 1.0 }).collect_vec()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn share_of(calls: &[(usize, usize, f64)], service: usize) -> f64 {
        let edges: Vec<Edge> = calls
            .iter()
            .map(|(from, to, calls)| Edge { from: *from, to: *to, calls: *calls, calling: calls.min(1.0) })
            .collect();
        shares(8, 0, &edges)[service]
    }

    #[test]
    fn a_share_is_bounded_by_the_calls_and_by_the_caller() {
        let near = |got: f64, want: f64| assert!((got - want).abs() < 1e-12, "{got}, expected {want}");
        near(share_of(&[(0, 1, 0.01)], 1), 0.01);
        near(share_of(&[(0, 1, 5.0)], 1), 1.0);
        near(share_of(&[(0, 1, 0.1), (1, 2, 0.1)], 2), 0.01);
        // Ten calls, each with one chance in ten of another: as much as every request may make one.
        near(share_of(&[(0, 1, 10.0), (1, 2, 0.1)], 2), 1.0);
        // A hundred calls each, but only for those that come that far.
        near(share_of(&[(0, 1, 0.01), (1, 2, 100.0)], 2), 0.01);
        // Two ways to one service: they may be taken by different requests.
        near(share_of(&[(0, 1, 1.0), (0, 2, 0.2), (1, 2, 0.3)], 2), 0.5);
        near(share_of(&[(0, 1, 0.9), (0, 2, 0.6), (1, 2, 0.6)], 2), 1.0);
        // A cycle, and a service behind it.
        let circle = [(0, 1, 0.1), (1, 2, 0.5), (2, 1, 0.5), (2, 3, 0.5)];
        assert_eq!((share_of(&circle, 1), share_of(&circle, 3)), (1.0, 1.0));
    }
}
