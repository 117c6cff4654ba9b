//! The arithmetic that says whether a fault needs a run: where the worst case fits the capacity, none does.

use dsbench_simulation::model::{Disturbance, Effect, Harm, NEVER, SECOND, UNLIMITED};

use super::build::{Design, is_awaited, places, places_of};
use super::experiment::struck;
use crate::collect::CollectVec;

/// A backlog has to be gone within this time, in seconds, which leaves room in a run.
const DRAINED_WITHIN: f64 = 150.0;
/// A time or a number of requests in flight has to be this many times its mean before chance hardly reaches it.
const HEADROOM: f64 = 6.0;

/// For each station, whether requests could fail there even without a fault.
pub(super) fn strained(design: &Design) -> Vec<bool> {
    let (model, flow) = (&design.model, &design.flow);
    // The mean time of a request at each station, ns. M/M/1 bounds the wait for several servers.
    let mut slowed = model.clone();
    for (i, station) in slowed.stations.iter_mut().enumerate() {
        let busy = design.utilisation(i).min(0.99);
        let wait = busy / (1.0 - busy) / f64::from(station.servers.max(1));
        station.service_time = (station.service_time as f64 * (1.0 + wait)) as u64;
    }
    let waits = flow.waits(&slowed);
    let time = |i: usize| slowed.stations[i].service_time as f64 + waits[i];
    let cv = model.workloads.iter().map(|x| x.cv).fold(1.0, f64::max);
    let fills = |per_s: f64, ns: f64, places: f64| {
        let mean = per_s * ns / SECOND as f64;
        mean + HEADROOM * mean.sqrt() > places
    };
    let of_station = |i: usize| {
        let station = &model.stations[i];
        let is_late = flow.patience[i] < NEVER && HEADROOM * cv * time(i) > flow.patience[i] as f64;
        let queue = station.bound.min(station.shed_from);
        let overflows = station.capacity().is_some() && design.utilisation(i).powf(f64::from(queue) + 1.0) > 0.02;
        let is_limited = flow.admitted[i] < 0.95 * flow.normal[i];
        is_late || overflows || is_limited || fills(flow.normal[i], time(i), places_of(station))
    };
    let mut all: Vec<bool> = (0..model.stations.len()).map(|i| flow.normal[i] > 0.0 && of_station(i)).collect_vec();
    for (call, sent) in model.calls.iter().zip(&flow.sent).filter(|(call, sent)| is_awaited(call) && **sent > 0.0) {
        let ns = time(call.to) + call.network.iter().map(|route| route.median).max().unwrap_or(0) as f64;
        let pool = call.guards.pool.map_or(f64::INFINITY, |pool| f64::from(pool.size) * f64::from(call.clients));
        let is_late = call.timeout < NEVER && HEADROOM * cv * ns > call.timeout as f64;
        all[call.to] |= is_late || fills(*sent, ns, pool.min(places(&call.guards.gates, call.clients)));
    }
    all
}

/// For each station, whether it calls one that disturbances strike, is one, or is called by one of these.
pub(super) fn involved(design: &Design, disturbances: &[Disturbance]) -> Vec<bool> {
    let (model, struck) = (&design.model, struck(design, disturbances));
    let mut all: Vec<bool> = (0..model.stations.len()).map(|i| struck.is_empty() || struck.contains(&i)).collect_vec();
    let edges =
        || (0..).zip(&model.stations).flat_map(|(from, s)| s.calls.iter().map(move |i| (from, model.calls[*i].to)));
    for upwards in [true, false] {
        let ends = || edges().map(|(from, to)| if upwards { (to, from) } else { (from, to) });
        while let Some((_, next)) = ends().find(|(known, next)| all[*known] && !all[*next]) {
            all[next] = true;
        }
    }
    all
}

/// The highest utilisation that retries and misses can keep up at a station; infinite where more than load decides.
pub(super) fn worst_utilisation(design: &Design, station: usize) -> f64 {
    let model = &design.model.stations[station];
    let leaves = model.instances.as_ref().is_some_and(|all| {
        all.crashes_at != UNLIMITED || all.liveness.is_some() || all.readiness.is_some() || all.scaling.is_some()
    });
    let stays_open = design.calls_to(station).filter_map(|call| design.model.calls[call].guards.breaker);
    if leaves || stays_open.into_iter().any(|breaker| breaker.open as f64 > DRAINED_WITHIN * SECOND as f64) {
        return f64::INFINITY;
    }
    design.share_of_capacity(station, design.flow.budgeted[station])
}

/// Whether a station works off the largest backlog that disturbances can leave, even if every request is retried.
/// `worst` is its worst utilisation.
pub(super) fn drains(design: &Design, station: usize, worst: f64, disturbances: &[Disturbance]) -> bool {
    let Some(capacity) = design.capacity(station) else { return worst.is_finite() };
    // In seconds of its work.
    let backlog = |d: &Disturbance| {
        let seconds = (d.until - d.from) as f64 / SECOND as f64;
        match d.effect {
            Effect::Load(_, factor) => (factor * worst - 1.0).max(0.0) * seconds,
            Effect::Herd { clients, .. } if f64::from(clients) > (1.0 - worst) * capacity * seconds.max(0.1) => {
                f64::INFINITY
            }
            Effect::Station(i, Harm::Lost(n)) => {
                (worst - 1.0 + f64::from(n) / f64::from(design.model.stations[i].replicas)).max(0.0) * seconds
            }
            Effect::Station(_, Harm::Capacity(left)) => (worst - left).max(0.0) * seconds,
            Effect::Station(_, Harm::Slow(factor)) => (worst - 1.0 / factor).max(0.0) * seconds,
            Effect::Station(..) | Effect::Cold(..) | Effect::Herd { .. } => 0.0,
        }
    };
    disturbances.iter().map(backlog).fold(0.0, f64::max) < (1.0 - worst) * DRAINED_WITHIN && worst <= 0.9
}
