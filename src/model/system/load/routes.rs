//! The sources of requests, and the ways that these take through the network.

use std::ops::Range;

use super::uses::Use;
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::Rate;
use crate::model::system::facts::{DatasetView, QueueView, WorkloadView};
use crate::model::system::network::Edge;
use crate::model::system::{FieldRef, System};

/// A workload, or the messages of a queue that come from outside the brief.
#[derive(Debug)]
pub(crate) struct Source {
    pub at: FieldRef,
    pub entry: usize,
    /// Its peak, which can be a default.
    pub peak: f64,
    /// The rate that stated values prove; 0 if there is none.
    pub proven: f64,
    /// Its stated mean rate.
    pub mean: Option<f64>,
    /// The attempts of its clients.
    pub attempts: f64,
    /// By edge.
    pub uses: Vec<Use>,
}

#[derive(Debug)]
pub(crate) struct Part {
    pub edges: Range<usize>,
    pub is_queue: bool,
    /// For a queue or a cache, the dataset that holds its contents.
    pub held_by: Option<usize>,
    /// For a queue, whether it is a further consumer group, whose messages its dataset has already.
    pub is_further_group: bool,
}

impl Part {
    /// The dataset that gets its requests too.
    pub fn loaded_holder(&self) -> Option<usize> {
        if self.is_further_group { None } else { self.held_by }
    }
}

/// Parts and edges have their numbers in the network.
#[derive(Debug)]
pub(crate) struct Routes {
    pub parts: Vec<Part>,
    pub edges: Vec<Edge>,
    /// All parts, callers first.
    pub order: Vec<usize>,
    /// For each edge, the caches that answer a part of its calls.
    pub caches: Vec<Vec<usize>>,
    pub sources: Vec<Source>,
}

impl Routes {
    /// Each queue with a stated `rate_in` is a source that sends nothing yet.
    pub(super) fn new(w: &System<'_>) -> Self {
        let network = w.network();
        let mut parts = Vec::with_capacity(network.parts.len());
        for (number, at) in network.parts.iter().enumerate() {
            let held_by = holder(w, at).and_then(|d| network.part(&d.at));
            let is_queue = at.kind == "queue";
            parts.push(Part { edges: network.leaving(number), is_queue, held_by, is_further_group: false });
        }
        let edges = network.edges.clone();
        let caches = vec![Vec::new(); edges.len()];
        let mut routes = Self { order: order(w, &parts), parts, edges, caches, sources: Vec::new() };
        routes.mark_consumer_groups(w);
        let hits = routes.add_caches(w);
        routes.add_workloads(w, &hits);
        routes.add_queues(w, &hits);
        routes
    }

    /// By part: whether the requests of a source arrive there on the edges that `follows` accepts.
    pub fn reached(&self, source: &Source, follows: &dyn Fn(usize) -> bool) -> Vec<bool> {
        let mut found = vec![false; self.parts.len()];
        let mut open = vec![source.entry];
        while let Some(part) = open.pop() {
            if std::mem::replace(&mut found[part], true) {
                continue;
            }
            open.extend(self.parts[part].held_by);
            for edge in self.parts[part].edges.clone() {
                if source.uses[edge].cold > 0.0 && follows(edge) {
                    open.push(self.edges[edge].to);
                }
            }
        }
        found
    }

    /// Whether one of some caches answers a part of the calls of an edge.
    pub(super) fn is_behind(&self, edge: usize, caches: &[usize]) -> bool {
        self.caches[edge].iter().any(|cache| caches.contains(cache))
    }

    fn add_workloads(&mut self, w: &System<'_>, hits: &[f64]) {
        let network = w.network();
        for (place, x) in w.workloads().enumerate() {
            let Some(entry) = w.graph.reach[place].entry.and_then(|entry| network.entry(&w.service_at(entry)?)) else {
                continue;
            };
            let mut uses = Vec::with_capacity(self.edges.len());
            for (number, edge) in self.edges.iter().enumerate() {
                let hits = if self.is_cached_for(w, number, &x) { hits[number] } else { 0.0 };
                uses.push(Use::of(w, *edge, Some((place, &x)), hits));
            }
            let mean = x.stated().rate_avg().map(Rate::get);
            let proven = x.stated().rate_peak().map(Rate::get).or(mean).unwrap_or(0.0);
            let peak = x.rate_peak().value.map_or(0.0, Rate::get);
            self.sources.push(Source { at: x.at, entry, peak, proven, mean, attempts: x.attempts_made().into(), uses });
        }
    }

    fn is_cached_for(&self, w: &System<'_>, edge: usize, x: &WorkloadView<'_>) -> bool {
        let mut caches = self.caches[edge].iter().filter_map(|cache| w.cache(w.network().parts[*cache].name()));
        caches.any(|cache| cache.serves(*x.id))
    }

    fn add_queues(&mut self, w: &System<'_>, hits: &[f64]) {
        let mut uses = None;
        for q in w.queues().filter(|q| q.stated().rate_in().is_some()) {
            for entry in entries(&q) {
                let of_message = || self.edges.iter().zip(hits).map(|(edge, hits)| Use::of(w, *edge, None, *hits));
                let uses = uses.get_or_insert_with(|| of_message().collect_vec()).clone();
                self.sources.push(Source { at: q.at, entry, peak: 0.0, proven: 0.0, mean: None, attempts: 1.0, uses });
            }
        }
    }

    /// Notes the caches of each edge. Returns the share of its reads that they answer.
    fn add_caches(&mut self, w: &System<'_>) -> Vec<f64> {
        let network = w.network();
        let mut hits = vec![0.0; self.edges.len()];
        for cache in w.caches() {
            let host = cache.host().and_then(|host| network.part(&host.at));
            let (Some(backing), Some(part), Some(host)) = (cache.backing(), network.part(&cache.at), host) else {
                continue;
            };
            for edge in network.leaving(host) {
                let is_behind = match self.edges[edge].call.and_then(|number| w.call_at(number)) {
                    Some(call) => backing.calls.iter().any(|own| own.id == call.id),
                    None => backing.dataset.as_ref().is_some_and(|d| d.at == network.parts[self.edges[edge].to]),
                };
                if is_behind {
                    self.caches[edge].push(part);
                    hits[edge] += (1.0 - hits[edge]) * cache.answered();
                }
            }
        }
        hits
    }

    /// The queues of one log that get every message of the same producers are its consumer groups.
    fn mark_consumer_groups(&mut self, w: &System<'_>) {
        let network = w.network();
        let mut seen = foldhash::HashSet::default();
        for (number, part) in self.parts.iter_mut().enumerate() {
            let Some(log) = part.held_by else { continue };
            if !part.is_queue || !w.queue(network.parts[number].name()).is_some_and(|q| q.is_log()) {
                continue;
            }
            let incoming = network.edges.iter().filter(|edge| edge.to == number).collect_vec();
            if incoming.is_empty() || !incoming.iter().all(|edge| carries_every_message(w, edge)) {
                continue;
            }
            let producers = incoming.iter().map(|edge| edge.from).collect_vec();
            let calls_log = |from: &usize| {
                network.edges[network.leaving(*from)].iter().any(|edge| edge.to == log && edge.call.is_some())
            };
            part.is_further_group = producers.iter().all(calls_log) || !seen.insert((log, producers));
        }
    }
}

fn carries_every_message(w: &System<'_>, edge: &Edge) -> bool {
    let Some(call) = edge.call.and_then(|number| w.call_at(number)) else { return false };
    let stated = call.stated();
    let is_whole = stated.per_request().is_none_or(|share| share == 1.0) && stated.workloads().is_none();
    is_whole || call.broker().is_some_and(|q| q.is_named_as_group())
}

/// The parts at which the messages of a queue arrive: one for each consumer.
fn entries(q: &QueueView<'_>) -> Vec<usize> {
    let network = q.system().network();
    let own = (0..network.parts.len()).filter(|part| network.parts[*part] == q.at).collect_vec();
    if !own.is_empty() {
        return own;
    }
    // A queue of requests is no part. Its rate counts where no workload tells the load of its service.
    let unreached = q.worker().filter(|s| s.load_peak().is_none());
    unreached.and_then(|s| network.part(&s.at)).into_iter().collect_vec()
}

/// The dataset that holds the contents of a cache or a queue.
fn holder<'a>(w: &'a System<'a>, at: &FieldRef) -> Option<DatasetView<'a>> {
    match at.kind {
        "queue" => w.dataset(at.name()).or_else(|| w.queue(at.name())?.topic()),
        "cache" => {
            let cache = w.cache(at.name())?;
            let host = cache.host();
            let listed = host.iter().flat_map(|s| s.stated().datasets().elements()).map(|d| d.id);
            std::iter::once(*cache.id).chain(listed).find_map(|id| w.dataset(&id).filter(DatasetView::is_cache))
        }
        _ => None,
    }
}

/// The order of the network, then the parts of a cycle. A dataset gets the load of the queues and caches that it holds, so
/// it comes last.
fn order(w: &System<'_>, parts: &[Part]) -> Vec<usize> {
    let mut order = w.network().order.clone();
    let mut is_ordered = vec![false; parts.len()];
    for part in &order {
        is_ordered[*part] = true;
    }
    order.extend((0..parts.len()).filter(|part| !is_ordered[*part]));
    for holder in parts.iter().filter_map(|part| part.held_by) {
        order.retain(|part| *part != holder);
        order.push(holder);
    }
    order
}
