//! The walk for a system in which no part is too small: one pass each way, so that no retry adds load.

use super::{Overload, Station, Walk};
use crate::collect::CollectVec;
use crate::evaluation::numbers::served::model::Model;
use crate::evaluation::numbers::served::state::{Condition, HEALTHY};
use crate::evaluation::numbers::served::{Served, State};
use crate::model::system::{FieldRef, load};

#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum Rates {
    /// A multiple of the peak.
    Peak(f64),
    /// One workload at a multiple of its peak.
    Burst(FieldRef, f64),
    /// The mean of each workload that states one, else its peak.
    Mean,
}

/// The load of one part, per second.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Arrivals {
    /// Before its limiters, and with the messages that its queues hold back.
    pub offered: f64,
    /// The same behind its limiters.
    pub admitted: f64,
    /// For a dataset: its reads and writes, and the items that those writes carry.
    pub operations: [f64; 2],
    pub written: f64,
    /// The mean time for which a request is in flight, ms.
    pub held_ms: f64,
}

#[derive(Debug)]
pub(crate) struct Demand {
    pub state: State,
    pub parts: Vec<Arrivals>,
    /// For each edge: its calls per second, and the time of one if it has a pool, ms.
    pub edges: Vec<(f64, f64)>,
}

fn unlimited_walk<'a>(model: &'a Model, state: &'a State, rates: Rates) -> Walk<'a> {
    let load = if let Rates::Peak(load) = rates { load } else { 1.0 };
    Walk { unlimited: Some(rates), ..Walk::new(model, state, load, None, Overload::Queues) }.once()
}

/// For each source and part, the time by which a walk without a failure falls short of the path, ms.
pub(in crate::evaluation::numbers::served) fn shortfalls(model: &Model) -> Vec<Vec<f64>> {
    let state = State { conditions: vec![HEALTHY; model.parts.len()], ..State::default() };
    let walk = Walk {
        unlimited: Some(Rates::Mean),
        shortfalls_ms: Some(vec![vec![0.0; model.parts.len()]; model.sources.len()]),
        ..Walk::new(model, &state, 1.0, None, Overload::Queues)
    };
    walk.once().shortfalls_ms.unwrap_or_default()
}

/// For each part, the mean wait for its calls without a failure, ms.
pub(in crate::evaluation::numbers::served) fn usual_waits(model: &Model) -> Vec<f64> {
    let state = State { conditions: vec![HEALTHY; model.parts.len()], ..State::default() };
    unlimited_walk(model, &state, Rates::Mean).stations.iter().map(|station| station.calls_ms).collect_vec()
}

pub(in crate::evaluation::numbers::served) fn demand(model: &Model, state: State, rates: Rates) -> Demand {
    let running = kept_running(model, &state);
    let walk = unlimited_walk(model, &running, rates);
    let arrivals = |(i, station): (usize, &Station)| Arrivals {
        offered: walk.rates.at(i),
        admitted: walk.out.admitted[i],
        operations: walk.rates.operations[i],
        written: walk.rates.operations[i][1],
        held_ms: station.held_ms,
    };
    let mut parts: Vec<Arrivals> = walk.stations.iter().enumerate().map(arrivals).collect_vec();
    for (edge, link) in model.links.iter().enumerate() {
        let (from, to, station) = (link.edge.from, link.edge.to, walk.stations[link.edge.from]);
        if model.at[from].kind == "queue" {
            let waiting = walk.out.admitted[from] * (1.0 - station.processed);
            parts[to].offered += waiting;
            parts[to].admitted += waiting * walk.stations[to].admitted;
        } else if link.batch > 1.0 {
            let writes: f64 = model
                .sources
                .iter()
                .zip(&walk.rates.by_source)
                .map(|(own, rates)| rates[from] * own.uses[edge].writes)
                .sum();
            parts[model.holder(to).unwrap_or(to)].written += writes * station.admitted * (link.batch - 1.0);
        }
    }
    let edges = walk.traffic.iter().map(|own| (own.per_s, own.attempt_ms)).collect_vec();
    Demand { state, parts, edges }
}

/// A part that loses all its machines is a fault of its own, and must not hide the load of the parts behind it. Only caches
/// and optional services stay down, because requests go on without them.
fn kept_running(model: &Model, state: &State) -> State {
    let mut conditions = state.conditions.clone();
    let is_consumer = |part: usize| model.parts[part].batch > 0.0;
    for (part, condition) in conditions.iter_mut().enumerate().filter(|(_, own)| own.is_silent || own.only_reads) {
        if model.at[part].kind == "queue"
            || model.is_needed[part] && model.at[part].kind != "cache"
            || is_consumer(part)
        {
            *condition = Condition { stop: None, is_silent: false, only_reads: false, left: 1.0, ..*condition };
        }
    }
    State { conditions, trips_ms: state.trips_ms.clone(), ..State::default() }
}

impl Walk<'_> {
    fn once(mut self) -> Self {
        let count = self.model.parts.len();
        self.out = Served { admitted: vec![0.0; count], good: vec![1.0; count], ..Served::default() };
        self.send_load();
        self.return_responses();
        self
    }

    pub(super) fn admit_all(&mut self, i: usize, rates: &load::Rates) {
        let offered = rates.at(i);
        let (part, mut share) = (&self.model.parts[i], 1.0);
        for gate in part.gates.iter().filter(|gate| gate.is_rate_limiter()) {
            share *= self.pass(gate, i, None, offered * share, 0.0).share;
        }
        (self.stations[i].admitted, self.out.admitted[i]) = (share, offered * share);
        if self.model.at[i].kind == "queue" && offered > 0.0 {
            self.stations[i].processed = (self.consumed(i, rates) / offered).min(1.0);
        }
    }

    /// The parts behind a queue get no more than its consumers process, and those have to keep up with the mean. Consumers
    /// of an unknown rate are sized for the peak, and the queue holds the rest.
    fn consumed(&self, queue: usize, rates: &load::Rates) -> f64 {
        let offered = rates.at(queue);
        let (model, part) = (self.model, &self.model.parts[queue]);
        let peak = match self.unlimited {
            Some(Rates::Peak(load)) => offered / load,
            Some(Rates::Burst(workload, ratio)) => {
                let sources = model.sources.iter().zip(&rates.by_source);
                sources.map(|(source, rates)| rates[queue] / if source.at == workload { ratio } else { 1.0 }).sum()
            }
            Some(Rates::Mean) | None => return offered,
        };
        let consumer = model.links[part.edges.clone()].first().map(|link| &model.parts[link.edge.to]);
        let of_consumer = consumer.and_then(|own| Some(own.capacity? * own.under_backlog.unwrap_or(1.0)));
        part.capacity
            .into_iter()
            .chain(of_consumer)
            .chain(consumer.and_then(|own| own.by_threads))
            .reduce(f64::min)
            .map_or(peak, |most| most.max(peak * part.mean_share))
    }
}
