//! A smaller model of a large system: load, servers and limits shrink together, so utilisations and times stay.

use super::{Design, Flow};
use crate::simulation::engine::model::{Budget, Call, Gate, Limit, NEVER, SECOND, Station, UNLIMITED, time};

const MOST_REPLICAS: f64 = 1000.0;
const MOST_CLIENTS: f64 = 10_000.0;
/// Fewer requests per second make the shares of good requests noisy.
const LEAST_LOAD: f64 = 50.0;
/// A station has to finish this many requests within the shortest timeout, or chance alone would cause timeouts.
const LEAST_SERVED: f64 = 50.0;

/// A count at another size; a limit never becomes zero or disappears.
fn times(count: u32, factor: f64) -> u32 {
    if count == 0 || count == UNLIMITED { count } else { (f64::from(count) * factor).round().max(1.0) as u32 }
}

/// Scales limits: those of each replica or client by `each`, shared ones by `all`.
fn scale_gates(gates: &mut [Gate], each: f64, all: f64) {
    for gate in gates {
        let factor = if gate.shared { all } else { each };
        gate.limit = match gate.limit {
            Limit::InFlight(most) => Limit::InFlight(times(most, factor)),
            Limit::PerSecond(rate) => Limit::PerSecond(rate * factor),
        };
    }
}

/// Gives a station whole servers for a share of a capacity (per second) and a service time (ms).
/// The capacity is kept exactly, so rounding changes the service time.
pub(super) fn resize(station: &mut Station, size: Option<(f64, f64)>, share: f64) {
    let before = f64::from(station.replicas);
    let servers = size.map(|(per_s, ms)| per_s * share * ms / 1000.0);
    let replicas = before.min(servers.map_or(before, f64::round)).clamp(1.0, MOST_REPLICAS);
    (station.replicas, station.servers, station.service_time) = (replicas as u32, UNLIMITED, 0);
    if let Some((servers, (per_s, _))) = servers.zip(size) {
        let each = (servers / replicas).round().clamp(1.0, 1e9);
        (station.servers, station.service_time) =
            (each as u32, time(each * replicas * 1000.0 / (per_s * share)).max(1));
    }
    let each = share * before / replicas;
    (station.bound, station.shed_from) = (times(station.bound, each), times(station.shed_from, each));
    scale_gates(&mut station.gates, each, share);
}

fn scale_call(call: &mut Call, share: f64, hosts: f64) {
    let clients = (f64::from(call.clients) * share).round().clamp(1.0, MOST_CLIENTS);
    let each = share * f64::from(call.clients) / clients;
    call.clients = clients as u32;
    let guards = &mut call.guards;
    guards.budget = guards.budget.map(|budget| match budget {
        Budget::Ratio { fraction, min_per_s, ttl } => Budget::Ratio { fraction, min_per_s: min_per_s * each, ttl },
        Budget::Tokens { size, cost } => Budget::Tokens { size: (size * each).max(size.min(cost)), cost },
    });
    guards.max_retries = guards.max_retries.map(|most| times(most, each));
    if let Some(pool) = &mut guards.pool {
        (pool.size, pool.pending) = (times(pool.size, each), times(pool.pending, each));
    }
    if let Some(breaker) = &mut guards.breaker {
        // A window of a few calls would open by chance.
        let calls = |n: u32| times(n, if breaker.per_host { each / hosts } else { each }).max(n.min(10));
        (breaker.window, breaker.min_calls) = (calls(breaker.window), calls(breaker.min_calls));
    }
    if let Some(ejection) = &mut guards.ejection {
        ejection.most = times(ejection.most, hosts);
    }
    scale_gates(&mut guards.gates, each, share);
}

impl Design {
    /// The same design with another number of requests per second.
    pub(in crate::simulation) fn at_load(&self, per_s: f64) -> Self {
        let (mut design, factor) = (self.clone(), per_s / self.load());
        design.model.workloads.iter_mut().for_each(|workload| workload.per_s *= factor);
        design.flow = Flow::new(&design.model);
        design
    }

    /// The largest scale at which a station still behaves like itself.
    fn largest_scale_of(&self, station: usize) -> f64 {
        let patience = Some(self.flow.patience[station]).filter(|time| *time < NEVER).unwrap_or(5 * SECOND);
        let served = |capacity: f64| capacity * patience as f64 / SECOND as f64 / LEAST_SERVED;
        self.model.stations[station].capacity().map_or(f64::INFINITY, served)
    }

    /// The largest scale that suits the load, the stations in `kept`, and those with at least 1% of the requests.
    pub(in crate::simulation) fn largest_scale(&self, kept: &[usize]) -> f64 {
        let matters = |i: &usize| kept.contains(i) || self.flow.normal[*i] >= 0.01 * self.load();
        let limits = self.reached().filter(matters).map(|i| self.largest_scale_of(i));
        limits.fold(self.load() / LEAST_LOAD, f64::min).floor().max(1.0)
    }

    /// The design at one `scale`th of its size.
    pub(in crate::simulation) fn scaled(&self, scale: f64) -> Self {
        let (mut design, share) = (Self { scale, ..self.clone() }, 1.0 / scale);
        design.unscaled = self.reached().filter(|i| scale > self.largest_scale_of(*i).max(1.0)).collect();
        let model = &mut design.model;
        for (i, station) in model.stations.iter_mut().enumerate().filter(|_| scale > 1.0) {
            let size = station.capacity().filter(|_| !design.unscaled.contains(&i));
            resize(station, size.map(|per_s| (per_s, station.service_time as f64 / 1e6)), share);
        }
        for call in &mut model.calls {
            let hosts = f64::from(model.stations[call.to].replicas) / f64::from(self.model.stations[call.to].replicas);
            scale_call(call, share, hosts);
        }
        model.caches.iter_mut().for_each(|cache| cache.keys = times(cache.keys, share));
        model.workloads.iter_mut().for_each(|workload| workload.per_s *= share);
        design.flow = Flow::new(&design.model);
        design
    }
}
