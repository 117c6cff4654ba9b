//! The load that arrives at each part and call after the limiters, pools and queues before it, with its inputs.

use std::sync::Arc;

use super::ceilings::{Ceiling, Place, Places, Reading, Stated, Walked};
use super::exceeds;
use super::routes::Routes;
use crate::collect::CollectVec;
use crate::model::brief::Rate;
use crate::model::system::callees::EdgeKind;
use crate::model::system::facts::{CacheView, CallView, QueueView, ServiceView};
use crate::model::system::gates::Gate;
use crate::model::system::{FieldRef, Provenance, System};

/// Requests per second; first attempts only, except in `worst`.
#[derive(Debug, Clone, Default)]
pub(crate) struct Load {
    /// The peak, including defaults.
    pub peak: f64,
    /// The part of the peak that stated values prove.
    pub proven: f64,
    /// The stated average, else the peak.
    pub average: f64,
    /// The peak with all retries, when every attempt fails.
    pub worst: f64,
    /// Whether a limiter, a pool or a queue has lowered it.
    pub limited: bool,
    /// Whether a caller waits for part of it.
    pub awaited: bool,
    pub trace: Provenance,
}

impl Load {
    /// The proven rate behind a cache whose hits are not known: only its existence is certain.
    pub(super) const SOME: f64 = 1e-30;

    /// Takes over the causes of a load that is a part of it.
    fn inherit(&mut self, other: &Self) {
        self.limited |= other.limited;
        self.awaited |= other.awaited;
        self.trace.extend(&other.trace);
    }

    fn with_rates(self, [peak, proven, average, worst]: [f64; 4]) -> Self {
        Self { peak, proven, average, worst, ..self }
    }

    fn cap(&mut self, ceiling: &Ceiling) {
        if ceiling.least < self.peak {
            if let Some(field) = ceiling.open {
                self.trace.wait_for(field);
            }
            self.trace.extend(&ceiling.trace);
            self.limited = true;
        }
        self.proven = self.proven.min(ceiling.least);
        for rate in [&mut self.peak, &mut self.average, &mut self.worst] {
            *rate = rate.min(ceiling.most);
        }
    }

    pub fn pass(&mut self, gate: &Gate) {
        self.cap(&Ceiling::of_gate(gate));
    }

    /// The proven rate, or the peak where stated values prove no amount.
    pub fn stated(&self) -> f64 {
        if self.proven > 1e-12 { self.proven } else { self.peak }
    }

    /// The peak if it exceeds a limit. Defaults decide only if the stated values alone stay within the limit.
    pub fn beyond(&self, limit: f64, t: &mut Provenance) -> Option<f64> {
        let proven = exceeds(self.proven, limit);
        if self.proven <= 0.0 || !exceeds(self.peak, limit) {
            return None;
        }
        t.include(&self.trace, !proven);
        Some(if proven { self.proven } else { self.peak })
    }
}

/// The load of a part or an edge before and behind its own limits.
#[derive(Debug, Clone, Default)]
struct Passed {
    /// The load before the queue of requests of a service, if it has one.
    queued: Option<Load>,
    offered: Load,
    admitted: Load,
}

impl Passed {
    /// Also returns the load that goes on.
    fn through(place: &Place, mut load: Load) -> (Self, Load) {
        if let Some(field) = place.uncounted {
            load.trace.wait_for(field);
            load.proven = load.proven.min(Load::SOME);
        }
        let mut queued = None;
        if let Some(ceiling) = &place.ahead {
            queued = Some(load.clone());
            load.cap(ceiling);
        }
        let offered = load.clone();
        for ceiling in &place.own {
            load.cap(ceiling);
        }
        let passed = Self { queued, offered, admitted: load.clone() };
        if let Some(ceiling) = &place.behind {
            load.cap(ceiling);
        }
        (passed, load)
    }
}

/// The loads of all parts and edges of the network.
#[derive(Debug, Default)]
struct Loads {
    parts: Vec<Passed>,
    edges: Vec<Passed>,
}

impl Loads {
    /// Joins the readings of the walk, and hands down the inputs of each rate. `cold` are the caches that answer nothing.
    fn new(w: &System<'_>, routes: &Routes, places: &Places, cold: &[usize]) -> Self {
        let readings: [Walked; 4] = [Reading::Peak, Reading::Proven, Reading::Average, Reading::Worst]
            .map(|reading| Stated::walk(routes, places, reading, cold));
        let mut arriving = vec![Load::default(); routes.parts.len()];
        for source in &routes.sources {
            if source.peak > 0.0 || source.proven > 0.0 {
                arriving[source.entry].inherit(&cause_of(w, &source.at));
            }
        }
        let mut all = Self { parts: vec![Passed::default(); routes.parts.len()], edges: Vec::new() };
        all.edges.resize(routes.edges.len(), Passed::default());
        for &part in &routes.order {
            let load =
                std::mem::take(&mut arriving[part]).with_rates(readings.each_ref().map(|own| own.rates.at(part)));
            if load.peak <= 0.0 {
                continue;
            }
            if let Some(holder) = routes.parts[part].loaded_holder() {
                arriving[holder].inherit(&load);
            }
            let (passed, leaving) = Passed::through(&places.parts[part], load);
            all.parts[part] = passed;
            for number in routes.parts[part].edges.clone() {
                let edge = routes.edges[number];
                let mut load = leaving.clone().with_rates(readings.each_ref().map(|own| own.edges[number]));
                if load.peak <= 0.0 {
                    continue;
                }
                load.awaited &= edge.kind == EdgeKind::Waits && !routes.parts[edge.to].is_queue;
                let (passed, delivered) = Passed::through(places.of_edge(routes, number, cold), load);
                all.edges[number] = passed;
                arriving[edge.to].inherit(&delivered);
            }
        }
        all
    }
}

/// The inputs of the rate of a source.
fn cause_of(w: &System<'_>, source: &FieldRef) -> Load {
    let mut load = Load::default();
    if let Some(x) = w.workload(source.name()).filter(|x| x.at == *source) {
        load.awaited = true;
        load.trace.take(x.rate_peak());
        if x.raw.rate_peak.is_none() && x.raw.rate_avg.is_some() {
            load.trace.take(x.rate_avg());
        }
    } else if let Some(q) = w.queue(source.name()) {
        load.trace.take(q.rate_in());
    }
    load
}

/// The routes of a system, and its loads without a failure.
#[derive(Debug)]
pub(crate) struct Admitted {
    routes: Arc<Routes>,
    places: Places,
    loads: Loads,
    /// The edge of each call of the file.
    calls: Vec<Option<usize>>,
    /// For each edge to a queue, the share of the requests that send a message.
    published: Vec<f64>,
}

impl Admitted {
    fn new(w: &System<'_>) -> Self {
        let mut calls = vec![None; w.graph.ends.len()];
        for (number, edge) in w.network().edges.iter().enumerate() {
            if let Some(call) = edge.call {
                calls[call] = Some(number);
            }
        }
        let routes = Routes::new(w);
        let published = vec![1.0; routes.edges.len()];
        let places = Places::new(w, &routes);
        let mut own = Self { routes: Arc::new(routes), places, loads: Loads::default(), calls, published };
        // Each stated rate changes what the queues behind it get.
        for _ in 0..=w.stated().queue().len() {
            own.update(w);
            if own.level_by_threads(w) {
                own.update(w);
            }
            if !own.match_stated_rates(w) {
                break;
            }
        }
        if let Some(routes) = Arc::get_mut(&mut own.routes) {
            routes.sources.retain(|source| source.at.kind != "queue" || source.proven > 0.0);
        }
        own
    }

    fn update(&mut self, w: &System<'_>) {
        // The load of a cycle has no bound.
        if w.graph.cycle.is_empty() {
            self.loads = Loads::new(w, &self.routes, &self.places, &[]);
        }
    }

    /// Consumers that keep up with the mean send no more than their threads allow, and the queue holds the rest of a peak.
    /// Any others need more threads, so the parts behind them get the whole load. Returns whether that lowers a load.
    fn level_by_threads(&mut self, w: &System<'_>) -> bool {
        let mut has_changed = false;
        for q in w.queues().filter(|q| !q.is_awaited()) {
            let Some(part) = q.worker().and_then(|worker| w.network().part(&worker.at)) else { continue };
            let Some(load) = self.loads.parts.get(part).map(|passed| &passed.admitted) else { continue };
            if self.places.parts[part].behind.is_some() || !exceeds(load.peak, load.average) {
                continue;
            }
            if let Some(found) = q.most_thread_rate()
                && (load.average..load.peak).contains(&found.per_s)
            {
                self.places.parts[part].behind = Some(Ceiling::of_throughput(found));
                has_changed = true;
            }
        }
        has_changed
    }

    /// Makes each queue get its stated `rate_in`. If its senders have more, only a part of their requests send a message.
    /// If they have less, the rest comes from outside. Returns whether that changed a route.
    fn match_stated_rates(&mut self, w: &System<'_>) -> bool {
        let mut has_changed = false;
        for number in 0..self.routes.sources.len() {
            let source = &self.routes.sources[number];
            let entry = source.entry;
            let Some(q) = w.queue(source.at.name()).filter(|q| q.at == source.at) else { continue };
            let stated = q.raw.rate_in.map_or(0.0, Rate::get);
            let sent = self.sent(&q);
            let Some(routes) = Arc::get_mut(&mut self.routes) else { break };
            let is_adjustable = |edge: &usize| {
                let call = routes.edges[*edge].call.and_then(|number| w.call_at(number));
                routes.edges[*edge].to == entry && call.is_none_or(|call| call.raw.per_request.is_none())
            };
            let adjustable = (0..routes.edges.len()).filter(is_adjustable).collect_vec();
            let mut factor = 1.0;
            if let Some(first) = adjustable.first().filter(|_| sent.peak > 0.0 && routes.parts[entry].is_queue) {
                factor = (stated / sent.peak).min(self.published[*first].recip());
            }
            if (factor - 1.0).abs() > 1e-9 {
                has_changed = true;
                for edge in adjustable {
                    self.published[edge] *= factor;
                    for source in &mut routes.sources {
                        source.uses[edge] = source.uses[edge].times(factor);
                    }
                }
            }
            let rest = |sent: f64| if exceeds(stated, factor * sent) { stated - factor * sent } else { 0.0 };
            let source = &mut routes.sources[number];
            let (peak, proven) = (rest(sent.peak), rest(sent.proven));
            has_changed |= (source.peak - peak).abs() + (source.proven - proven).abs() > 1e-9 * stated;
            source.peak = peak;
            source.proven = proven;
        }
        has_changed
    }

    fn of_call(&self, c: &CallView<'_>) -> Option<&Passed> {
        self.loads.edges.get(self.calls[c.system().brief.call.get_index_of(c.id)?]?)
    }

    /// The load of the senders of a queue, else that of the service that it belongs to.
    fn sent(&self, q: &QueueView<'_>) -> Load {
        let w = q.system();
        let mut sum = Load::default();
        let mut add = |load: &Load| {
            sum.inherit(load);
            sum.peak += load.peak;
            sum.proven += load.proven;
            sum.average += load.average;
        };
        let mut senders = q.senders();
        if let Some(on) = q.raw.on.as_ref().filter(|_| senders.is_empty()) {
            senders.extend(w.calls_to(on));
            for x in w.workloads().filter(|x| x.raw.entry_service.as_ref().is_some_and(|s| s.id == on.id)) {
                if let Some(source) = self.routes.sources.iter().find(|source| source.at == x.at) {
                    let rates = [source.peak, source.proven, source.mean.unwrap_or(source.peak), source.peak];
                    add(&cause_of(w, &x.at).with_rates(rates));
                }
            }
        }
        // Each consumer of a topic gets every message, so a producer counts once, unless shares divide its messages.
        let mut producers = foldhash::HashSet::default();
        for c in senders {
            let is_whole = c.raw.per_request.is_none() && c.raw.workloads.is_none();
            let is_to_topic = is_whole && c.buffer().is_some_and(|own| own.id == q.id);
            if is_to_topic && !producers.insert(c.raw.from.as_ref().map(|from| from.id)) {
                continue;
            }
            if let Some(passed) = self.of_call(&c) {
                add(&passed.admitted);
            }
        }
        sum
    }
}

impl System<'_> {
    fn admitted(&self) -> &Admitted {
        self.memo.admitted.get_or_init(|| Admitted::new(self))
    }

    pub(crate) fn routes(&self) -> &Arc<Routes> {
        &self.admitted().routes
    }
}

fn positive(load: &Load) -> Option<&Load> {
    (load.peak > 0.0).then_some(load)
}

impl<'a> ServiceView<'a> {
    fn loads(&self) -> Option<&'a Passed> {
        let w = self.system();
        w.admitted().loads.parts.get(w.network().part(&self.at)?)
    }

    /// The load before its own limiters.
    pub(crate) fn offered(&self) -> Option<&'a Load> {
        positive(&self.loads()?.offered)
    }

    /// The load that it has to process.
    pub(crate) fn admitted(&self) -> Option<&'a Load> {
        positive(&self.loads()?.admitted)
    }

    /// The part of that peak which it processes at once: the threads of a consumer can leave the rest in its queue.
    pub(crate) fn processed_peak(&self) -> Option<f64> {
        let w = self.system();
        let place = w.admitted().places.parts.get(w.network().part(&self.at)?)?;
        Some(self.admitted()?.peak.min(place.behind.as_ref().map_or(f64::INFINITY, |ceiling| ceiling.most)))
    }
}

impl<'a> CallView<'a> {
    /// The load before its limiters and its pool.
    pub(crate) fn offered(&self) -> Option<&'a Load> {
        positive(&self.system().admitted().of_call(self)?.offered)
    }

    /// The load that leaves the caller.
    pub(crate) fn admitted(&self) -> Option<&'a Load> {
        positive(&self.system().admitted().of_call(self)?.admitted)
    }

    /// The share of the requests that send a message, where its queue states a lower rate than its senders have.
    pub(crate) fn published_share(&self) -> Option<f64> {
        let w = self.system();
        let all = w.admitted();
        let share = all.published[all.calls[w.brief.call.get_index_of(self.id)?]?];
        (share < 1.0).then_some(share)
    }
}

impl CacheView<'_> {
    /// The load on its store while it is empty; None if no workload reaches it.
    pub(crate) fn cold_load(&self) -> Option<Load> {
        let w = self.system();
        let all = w.admitted();
        let cache = w.network().part(&self.at)?;
        let host = self.host()?;
        let own = host.admitted().filter(|_| host.load_peak().is_some())?;
        let Some(edge) = all.routes.caches.iter().position(|caches| caches.contains(&cache)) else {
            // Its store is not known, so nothing but its own lookups can be counted.
            let share = self.asked()? / host.load_peak()?;
            return Some(
                own.clone().with_rates([own.peak, own.proven, own.average, own.worst].map(|rate| rate * share)),
            );
        };
        let store = all.routes.edges[edge].to;
        let mut cold = Loads::new(w, &all.routes, &all.places, &[cache]);
        let passed = std::mem::take(&mut cold.parts[store]);
        Some(passed.queued.unwrap_or(passed.offered)).filter(|load| load.peak > 0.0)
    }
}

impl QueueView<'_> {
    /// The load of its senders, else that of the service that it belongs to.
    pub(crate) fn sent(&self) -> Option<Load> {
        let sum = self.system().admitted().sent(self);
        (sum.peak > 0.0).then_some(sum)
    }

    /// The stated `rate_in`, else the load of its senders. The average keeps its ratio to the peak of the senders.
    pub(crate) fn arrivals(&self) -> Option<Load> {
        self.rate_in().value?;
        let sent = self.sent();
        let Some(stated) = self.raw.rate_in.map(Rate::get) else { return sent };
        let average = stated * sent.map_or(1.0, |sent| sent.average / sent.peak);
        Some(cause_of(self.system(), &self.at).with_rates([stated, stated, average, stated]))
    }

    /// The peak arrival rate, with its inputs.
    pub(crate) fn take_rate_in(&self, t: &mut Provenance) -> Option<f64> {
        let Some(load) = self.arrivals() else { return t.num(self.rate_in()) };
        t.extend(&load.trace);
        Some(load.peak)
    }
}
