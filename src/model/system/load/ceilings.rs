//! The stated limiters, pools and consumers as the rates that they let through.

use super::admitted::Load;
use super::routes::Routes;
use super::walk::{Limits, Rates};
use crate::collect::CollectVec;
use crate::model::system::consumers::Throughput;
use crate::model::system::facts::{CallView, QueueView, ServiceView};
use crate::model::system::gates::Gate;
use crate::model::system::{FieldRef, Provenance, System};

/// A rate that lies between two values while the field `open` is not stated.
#[derive(Debug)]
pub(super) struct Ceiling {
    pub least: f64,
    pub most: f64,
    pub open: Option<FieldRef>,
    pub trace: Provenance,
}

impl Ceiling {
    pub fn of_gate(gate: &Gate) -> Self {
        let each = gate.each_per_s();
        let copies = gate.copies;
        Self { least: each * copies.least, most: each * copies.most, open: copies.open, trace: gate.trace.clone() }
    }

    fn of_consumers(q: &QueueView<'_>) -> Option<Self> {
        q.throughput().map(Self::of_throughput)
    }

    pub fn of_throughput(found: Throughput) -> Self {
        Self { least: found.per_s, most: found.per_s, open: None, trace: found.trace }
    }
}

/// The ceilings of one part or edge, in the order in which requests meet them.
#[derive(Debug, Default)]
pub(super) struct Place {
    /// A queue of requests in front of a service.
    pub ahead: Option<Ceiling>,
    pub own: Vec<Ceiling>,
    /// The consumers of a queue, or the threads of a consumer.
    pub behind: Option<Ceiling>,
    /// For an edge, the field without which the hits of its cache are not known.
    pub uncounted: Option<FieldRef>,
    pub attempts: f64,
}

impl Place {
    fn of_service(s: &ServiceView<'_>) -> Self {
        let w = s.system();
        let own = w.limiters_on(s.id).filter_map(|l| l.gate()).map(|gate| Ceiling::of_gate(&gate)).collect_vec();
        let consumed = w.queues_on(s.id).filter(|q| q.worker().is_some()).collect_vec();
        let ahead = match &consumed[..] {
            [only] if only.is_awaited() && only.senders().is_empty() => Ceiling::of_consumers(only),
            _ => None,
        };
        Self { ahead, own, ..Self::default() }
    }

    fn of_call(c: &CallView<'_>) -> Self {
        let own = c.gates().map(|gate| Ceiling::of_gate(&gate)).collect_vec();
        // The queue of a broker is a part of its own.
        let behind = if c.broker().is_none() { c.buffer().and_then(|q| Ceiling::of_consumers(&q)) } else { None };
        Self { own, behind, uncounted: c.uncounted_cache(), ..Self::default() }
    }

    /// The edge from a service to a dataset that it lists and has no call to.
    fn of_listed_dataset(w: &System<'_>, caches: &[usize]) -> Self {
        let mut place = Self::default();
        for part in caches {
            if let Some(cache) = w.cache(w.network().parts[*part].name())
                && cache.stated().hit_ratio().is_none()
            {
                place.uncounted = Some(cache.at.field("hit_ratio"));
            }
        }
        place
    }

    fn share(&self, per_s: f64, reading: Reading) -> f64 {
        let mut passed = per_s;
        for ceiling in self.ahead.iter().chain(&self.own).chain(&self.behind) {
            passed = passed.min(if reading == Reading::Proven { ceiling.least } else { ceiling.most });
        }
        if reading == Reading::Proven && self.uncounted.is_some() {
            passed = passed.min(Load::SOME);
        }
        if per_s > 0.0 { passed / per_s } else { 1.0 }
    }
}

#[derive(Debug)]
pub(super) struct Places {
    pub parts: Vec<Place>,
    edges: Vec<Place>,
    unlimited: Place,
}

impl Places {
    pub fn new(w: &System<'_>, routes: &Routes) -> Self {
        let network = w.network();
        let mut parts = network.parts.iter().map(|_| Place::default()).collect_vec();
        for s in w.nodes() {
            if let Some(part) = network.part(&s.at) {
                parts[part] = Place::of_service(&s);
            }
        }
        for (place, at) in parts.iter_mut().zip(&network.parts).filter(|(_, at)| at.kind == "queue") {
            place.behind = w.queue(at.name()).and_then(|q| Ceiling::of_consumers(&q));
        }
        let mut attempts = vec![1; w.graph.ends.len()];
        for link in &w.graph.links {
            attempts[link.call] = link.retry.requests;
        }
        let mut edges = Vec::with_capacity(network.edges.len());
        for (edge, caches) in network.edges.iter().zip(&routes.caches) {
            let place = match edge.call.and_then(|number| w.call_at(number)) {
                Some(call) => Place::of_call(&call),
                None => Place::of_listed_dataset(w, caches),
            };
            edges.push(Place { attempts: edge.call.map_or(1.0, |number| f64::from(attempts[number])), ..place });
        }
        Self { parts, edges, unlimited: Place::default() }
    }

    /// The misses of an empty cache count in full: whether a limit on them saves the store is a question of its own.
    pub fn of_edge(&self, routes: &Routes, edge: usize, cold: &[usize]) -> &Place {
        if routes.is_behind(edge, cold) { &self.unlimited } else { &self.edges[edge] }
    }
}

/// One of the rates of a [`Load`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Reading {
    Peak,
    Proven,
    Average,
    Worst,
}

/// A walk in which only the stated ceilings hold requests back, and no capacity does.
pub(super) struct Stated<'a> {
    routes: &'a Routes,
    places: &'a Places,
    reading: Reading,
    cold: &'a [usize],
    /// For each edge, the rate before its ceilings.
    edges: Vec<f64>,
}

/// The rates of one reading, before the ceilings of each place.
pub(super) struct Walked {
    pub rates: Rates,
    pub edges: Vec<f64>,
}

impl<'a> Stated<'a> {
    /// `cold` are the caches that answer nothing.
    pub fn walk(routes: &'a Routes, places: &'a Places, reading: Reading, cold: &'a [usize]) -> Walked {
        let mut limits = Self { routes, places, reading, cold, edges: vec![0.0; routes.edges.len()] };
        let mut rates = Rates::default();
        super::walk(routes, &mut limits, &mut rates);
        Walked { rates, edges: limits.edges }
    }
}

impl Limits for Stated<'_> {
    fn rate_of(&self, source: usize) -> f64 {
        let source = &self.routes.sources[source];
        match self.reading {
            Reading::Peak => source.peak,
            Reading::Worst => source.peak * source.attempts,
            Reading::Proven => source.proven,
            Reading::Average => source.mean.unwrap_or(source.peak),
        }
    }

    fn admit(&mut self, part: usize, rates: &Rates) -> f64 {
        self.places.parts[part].share(rates.at(part), self.reading)
    }

    fn leave(&mut self, edge: usize, per_s: f64) -> f64 {
        self.edges[edge] = per_s;
        self.places.of_edge(self.routes, edge, self.cold).share(per_s, self.reading)
    }

    fn attempts(&self, _: usize, edge: usize) -> f64 {
        if self.reading == Reading::Worst { self.places.edges[edge].attempts } else { 1.0 }
    }

    fn is_cold(&self, edge: usize) -> bool {
        self.routes.is_behind(edge, self.cold)
    }
}
