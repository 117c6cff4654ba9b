//! A smaller model of a large system: load, servers and limits shrink together, so utilisations and times stay.
//!
//! Replicas and clients become fewer before they become smaller, because then each behaves exactly as before.

use dsbench_simulation::model::{Budget, Call, Gate, Limit, NEVER, SECOND, Station, UNLIMITED, time};

use super::{Design, Flow};
use crate::collect::CollectVec;

const MOST_REPLICAS: f64 = 1000.0;
const MOST_CLIENTS: f64 = 10_000.0;
/// Fewer requests per second make the shares of good requests noisy.
const LEAST_LOAD: f64 = 50.0;
/// A station has to finish this many requests within the shortest timeout, or chance alone would cause timeouts.
const LEAST_SERVED: f64 = 50.0;
/// A queue at the utilisation u rarely gets longer than this many times 1 / (1 - u).
const RARE_QUEUE: f64 = 14.0;
/// Chance fills fewer places than these, in a pool, a queue or a limit, long before the mean load does.
const LEAST_PLACES: f64 = 20.0;
/// The replicas that a station keeps if it can, so that a fault can strike some of them.
const FEW_REPLICAS: f64 = 6.0;
/// The replicas that it has to keep where they leave and return one by one.
const SINGLE_REPLICAS: f64 = 20.0;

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

/// Gives a station between so many replicas, with whole servers, for a share of a capacity (per second) and a service time (ms).
/// The capacity is kept exactly, so rounding changes the service time.
pub(super) fn resize(station: &mut Station, size: Option<(f64, f64)>, share: f64, (least, most): (f64, f64)) {
    let (before, imbalance) = (f64::from(station.replicas), station.imbalance());
    let servers = size.map(|(per_s, ms)| per_s * share * ms / 1000.0);
    let replicas = servers.map_or(before, f64::round).min(most).max(least).min(before).clamp(1.0, MOST_REPLICAS);
    (station.replicas, station.servers) = (replicas as u32, UNLIMITED);
    station.hot = ((imbalance - 1.0) / (replicas - 1.0).max(1.0)).min(1.0);
    if let Some((servers, (per_s, _))) = servers.zip(size) {
        let each = (servers / replicas).round().clamp(1.0, 1e9);
        (station.servers, station.service_time) =
            (each as u32, time(each * replicas * 1000.0 / (per_s * share)).max(1));
    }
    let each = share * before / replicas;
    station.bound = times(station.bound, each);
    scale_gates(&mut station.gates, each, share);
    if let Some(threads) = &mut station.threads {
        threads.each = times(threads.each, each);
    }
    if let Some(instances) = &mut station.instances {
        instances.crashes_at = times(instances.crashes_at, each);
        if let Some(scaling) = &mut instances.scaling {
            scaling.most = times(scaling.most, replicas / before).min(10 * MOST_REPLICAS as u32);
        }
    }
}

/// The fewest and the most replicas of a station at its full size. Where single ones matter, all stay.
pub(super) fn all_replicas(station: &Station) -> (f64, f64) {
    // The loss of instances takes their limiters along, however few servers the load needs.
    let is_limited = station.gates.iter().any(|gate| !gate.shared && matches!(gate.limit, Limit::PerSecond(_)));
    let matter = station.imbalance() > 1.05 || station.instances.is_some() || station.threads.is_some() || is_limited;
    (if matter { f64::INFINITY } else { 1.0 }, f64::INFINITY)
}

/// The places in the tightest limit on requests in flight, of so many replicas or clients together.
pub(in crate::evaluation::simulation) fn places(gates: &[Gate], copies: u32) -> f64 {
    let of = |gate: &Gate| match gate.limit {
        Limit::InFlight(most) => f64::from(most) * if gate.shared { 1.0 } else { f64::from(copies) },
        Limit::PerSecond(_) => f64::INFINITY,
    };
    gates.iter().map(of).fold(f64::INFINITY, f64::min)
}

/// The same for the gates and the threads of a station.
pub(in crate::evaluation::simulation) fn places_of(station: &Station) -> f64 {
    let threads = station.threads.map_or(f64::INFINITY, |own| f64::from(own.each) * f64::from(station.replicas));
    places(&station.gates, station.replicas).min(threads)
}

/// The largest scale at which the limits of a call still behave like themselves.
fn largest_scale_of_call(call: &Call) -> f64 {
    let (guards, clients) = (&call.guards, f64::from(call.clients));
    let tokens = if let Some(Budget::Tokens { size, cost }) = guards.budget { Some(size / cost) } else { None };
    let counts =
        [guards.pool.map(|pool| pool.size.into()), guards.max_retries.filter(|n| *n > 0).map(f64::from), tokens];
    counts.into_iter().flatten().map(|each: f64| each * clients).fold(places(&guards.gates, call.clients), f64::min)
        / LEAST_PLACES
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
    pub(in crate::evaluation::simulation) fn at_load(&self, per_s: f64) -> Self {
        let mut design = self.clone();
        if per_s != self.load() {
            design.multiply_load(per_s / self.load());
        }
        design
    }

    fn multiply_load(&mut self, factor: f64) {
        for workload in &mut self.model.workloads {
            workload.per_s *= factor;
            if let Some(closed) = &mut workload.closed {
                closed.clients = times(closed.clients, factor);
            }
        }
        self.flow = Flow::new(&self.model);
    }

    /// The length that the queue of a replica reaches by chance once in a million requests.
    fn rare_queue(&self, station: usize) -> f64 {
        let busy = self.utilisation(station) * self.model.stations[station].growth();
        // Beyond its capacity, chance no longer matters.
        if busy > 1.0 { 0.0 } else { RARE_QUEUE / (1.0 - busy.min(0.97)) }
    }

    /// The requests that a station can finish within the shortest timeout, as a multiple of the least that it needs.
    fn headroom(&self, station: usize) -> f64 {
        let model = &self.model.stations[station];
        let probes = model.instances.iter().flat_map(|all| all.liveness.iter().chain(&all.readiness));
        let patience = probes.map(|probe| probe.timeout).fold(self.flow.patience[station], u64::min);
        let seconds = if patience < NEVER { patience as f64 / SECOND as f64 } else { 5.0 };
        model.capacity().map_or(f64::INFINITY, |per_s| per_s * seconds / self.rare_queue(station).max(LEAST_SERVED))
    }

    /// The fewest replicas with which a station behaves like itself.
    fn least_replicas(&self, station: usize) -> f64 {
        let model = &self.model.stations[station];
        let all = f64::from(model.replicas);
        match () {
            () if model.imbalance() > 1.05 => all,
            () if model.instances.is_some() || self.partly_struck.contains(&station) => all.min(SINGLE_REPLICAS),
            () => 1.0,
        }
    }

    /// The parts into which each replica of a station could be split; at least 1.
    fn divisibility(&self, station: usize) -> f64 {
        let model = &self.model.stations[station];
        let replicas = f64::from(model.replicas);
        let places = (places_of(model) / replicas).min(model.bound.into()) / LEAST_PLACES;
        let crashes_at = model.instances.as_ref().map_or(UNLIMITED, |all| all.crashes_at);
        let lasts = f64::from(crashes_at) / self.rare_queue(station).max(LEAST_PLACES);
        // The time of a consumer that waits for its calls does not shrink with its share of a server.
        let servers = if model.blocks { f64::from(model.servers) / LEAST_PLACES } else { f64::INFINITY };
        (self.headroom(station) / replicas).min(places).min(lasts).min(servers).max(1.0)
    }

    /// The largest scale at which a station still behaves like itself.
    fn largest_scale_of(&self, station: usize) -> f64 {
        let model = &self.model.stations[station];
        let by_replicas = f64::from(model.replicas) / self.least_replicas(station) * self.divisibility(station);
        by_replicas.min(self.headroom(station)).min(places_of(model) / LEAST_PLACES)
    }

    /// The largest scale that suits the load, the stations in `kept`, and those that are overloaded or get 1% of the requests.
    pub(in crate::evaluation::simulation) fn largest_scale(&self, kept: &[usize]) -> f64 {
        let (model, load) = (&self.model, self.load());
        let matters =
            |i: &usize| kept.contains(i) || self.flow.normal[*i] >= 0.01 * load || self.utilisation(*i) >= 1.0;
        let stations = self.reached().filter(matters).map(|i| self.largest_scale_of(i));
        let calls = model.calls.iter().filter(|call| matters(&call.to)).map(largest_scale_of_call);
        let clients = model.workloads.iter().filter_map(|x| x.closed).map(|closed| closed.clients);
        let counts = clients.chain(model.caches.iter().map(|cache| cache.keys)).map(|n| f64::from(n) / LEAST_PLACES);
        stations.chain(calls).chain(counts).fold(load / LEAST_LOAD, f64::min).floor().max(1.0)
    }

    /// The design at one `scale`th of its size.
    pub(in crate::evaluation::simulation) fn scaled(&self, scale: f64) -> Self {
        let (mut design, share) = (Self { scale, ..self.clone() }, 1.0 / scale);
        design.unscaled = self.reached().filter(|i| scale > self.largest_scale_of(*i).max(1.0)).collect_vec();
        let model = &mut design.model;
        for (i, station) in model.stations.iter_mut().enumerate().filter(|_| scale > 1.0) {
            let (before, fewer) = (f64::from(station.replicas), (f64::from(station.replicas) * share).round());
            let few = (before * share * self.divisibility(i)).floor().min(FEW_REPLICAS);
            let replicas = (self.least_replicas(i), fewer.max(few));
            let is_limited = !design.unscaled.contains(&i);
            let (size, time) = (station.server_capacity().filter(|_| is_limited), station.service_time);
            station.threads = station.threads.filter(|_| is_limited);
            resize(station, size.map(|per_s| (per_s, time as f64 / 1e6)), share, replicas);
            station.blocked = station.blocked.min(station.service_time / 100 * 99);
        }
        for call in &mut model.calls {
            let hosts = f64::from(model.stations[call.to].replicas) / f64::from(self.model.stations[call.to].replicas);
            scale_call(call, share, hosts);
        }
        model.caches.iter_mut().for_each(|cache| cache.keys = times(cache.keys, share));
        design.multiply_load(share);
        design.keep_queues_short();
        design
    }
}
