//! The diagram of the document in Mermaid: services, stores and queues, and the calls with their timeouts.

use std::collections::HashMap;
use std::fmt::Write;

use indexmap::{IndexMap, IndexSet};

use super::call_graph::LONGEST_HORIZONTAL;
use super::escape::mermaid as label;
use crate::collect::{CollectVec, OptionalList};
use crate::documents::decision::prose::{stated_rate, stated_share, stated_time};
use crate::model::brief::{Or, StoreProduct};
use crate::model::system::callees::EdgeKind;
use crate::model::system::facts::{CacheView, CallView, DatasetView, QueueView, ServiceView};
use crate::model::system::{Origin, System};
use crate::text::count;
use crate::text::number::{percent, show_short};

/// The most calls that stay readable.
const MOST_CALLS: usize = 16;
/// Stores are drawn until the diagram has this many nodes.
const MOST_NODES: usize = 22;

/// Nodes are named by their kind and their position, so that no text of the user becomes syntax.
#[derive(Default)]
struct Chart {
    nodes: IndexMap<(char, &'static str), String>,
    /// One arrow for each pair of nodes, with its label.
    edges: IndexMap<(usize, usize), (&'static str, String)>,
    /// The stores to which a cache sends its misses.
    cached: IndexSet<usize>,
}

impl Chart {
    fn node(&mut self, kind: char, name: &'static str, shape: impl FnOnce() -> String) -> usize {
        let entry = self.nodes.entry((kind, name));
        let position = entry.index();
        entry.or_insert_with(shape);
        position
    }

    fn service(&mut self, s: &ServiceView<'_>) -> usize {
        self.node('s', s.id.text(), || format!("[\"{}\"]", lines(s.id, service_text(s))))
    }

    fn dataset(&mut self, d: &DatasetView<'_>) -> usize {
        // A dataset with the name of a cache describes the machines of that cache.
        if let Some(cache) = d.system().cache(d.id).filter(|_| d.is_cache()) {
            return self.cache(&cache);
        }
        self.node('d', d.id.text(), || format!("[(\"{}\")]", lines(d.id, dataset_text(d))))
    }

    fn cache(&mut self, c: &CacheView<'_>) -> usize {
        let hits = c.stated().hit_ratio().map_or_else(String::new, |hits| format!(", {} hits", stated_share(hits)));
        self.node('c', c.id.text(), || format!("{{{{\"{}\"}}}}", lines(c.id, Some(format!("cache{hits}")))))
    }

    fn queue(&mut self, q: &QueueView<'_>) -> usize {
        // A producer publishes once, to the topic of all consumer groups.
        let id = q.topic().filter(|_| q.is_named_as_group()).map_or(*q.id, |topic| *topic.id);
        let broker = q.system().dataset(&id).and_then(|d| dataset_text(&d));
        let text = broker.unwrap_or_else(|| "queue".to_owned());
        self.node('q', id.text(), || format!("[[\"{}\"]]", lines(&id, Some(text))))
    }

    /// Calls that differ are left to the table of calls. The arrow is solid if the caller waits for any of them.
    fn edge(&mut self, from: usize, arrow: &'static str, text: &str, to: usize) {
        let known = self.edges.entry((from, to)).or_insert_with(|| (arrow, text.to_owned()));
        if known.0 != arrow {
            known.0 = "-->";
        }
        if known.1 != text {
            known.1.clear();
        }
    }

    fn connects(&self, from: usize, to: usize) -> bool {
        self.edges.contains_key(&(from, to))
    }

    /// Adds an arrow that no call has drawn.
    fn implied(&mut self, from: usize, text: &str, to: usize) {
        if !self.connects(from, to) {
            self.edge(from, "-->", text, to);
        }
    }

    fn callee(&mut self, s: &ServiceView<'_>) -> Option<usize> {
        let (system, id) = (s.system(), s.at.id?);
        Some(match s.at.kind {
            "dataset" => self.dataset(&system.dataset(&id)?),
            "cache" => self.cache(&system.cache(&id)?),
            "queue" => self.queue(&system.queue(&id)?),
            _ => self.service(s),
        })
    }

    fn call(&mut self, call: &CallView<'_>) {
        let (Some(caller), Some(callee)) = (call.caller(), call.callee()) else { return };
        let from = self.service(&caller);
        let queue = call.stated().queue().as_ref().and_then(|q| call.system().queue(q)).map(|q| self.queue(&q));
        let Some(to) = self.callee(&callee) else { return };
        let arrow = if call.is_awaited() { "-->" } else { "-.->" };
        self.edge(from, arrow, &call_text(call), queue.unwrap_or(to));
        if let Some(queue) = queue.filter(|queue| *queue != to) {
            self.edge(queue, "-.->", "", to);
        }
    }

    /// The stores of a service, each behind its cache if it has one.
    fn stores(&mut self, s: &ServiceView<'_>) {
        let (system, from) = (s.system(), self.service(s));
        for c in system.caches().filter(|c| c.stated().on().as_ref().is_some_and(|on| on.id == *s.id)) {
            let cache = self.cache(&c);
            self.implied(from, "", cache);
            if let Some(store) =
                c.named_store().and_then(|store| system.dataset(store)).filter(|d| d.id != c.id || !d.is_cache())
            {
                let store = self.dataset(&store);
                // A service that calls the store itself also fetches its misses there.
                if !self.connects(from, store) {
                    self.edge(cache, "-->", "misses", store);
                    self.cached.insert(store);
                }
            }
        }
        for d in s.stated().datasets().elements().filter_map(|d| system.dataset(d)) {
            if d.queue().is_some_and(|q| q.is_named_as_group()) {
                continue;
            }
            if self.nodes.len() < MOST_NODES || self.nodes.contains_key(&('d', d.id.text())) {
                let store = self.dataset(&d);
                let cached = self.cached.contains(&store);
                self.implied(from, if cached { "writes" } else { "" }, store);
            }
        }
    }

    /// The number of edges on the longest chain; with a cycle, the number of all edges.
    fn longest_chain(&self) -> usize {
        let mut depths: HashMap<usize, usize> = HashMap::new();
        for _ in 0..self.edges.len() {
            for (from, to) in self.edges.keys() {
                let below = depths.get(from).copied().unwrap_or(0) + 1;
                let depth = depths.entry(*to).or_insert(0);
                *depth = (*depth).max(below.min(self.edges.len()));
            }
        }
        depths.into_values().max().unwrap_or(0)
    }

    fn source(&self) -> String {
        let name =
            |at: usize| self.nodes.get_index(at).map_or_else(String::new, |((kind, _), _)| format!("{kind}{at}"));
        let mut text = format!("flowchart {}\n", if self.longest_chain() > LONGEST_HORIZONTAL { "TD" } else { "LR" });
        for (at, shape) in self.nodes.values().enumerate() {
            let _ = writeln!(text, "  {}{shape}", name(at));
        }
        for ((from, to), (arrow, words)) in &self.edges {
            let words = if words.is_empty() { String::new() } else { format!("|\"{}\"|", label(words)) };
            let _ = writeln!(text, "  {} {arrow}{words} {}", name(*from), name(*to));
        }
        text
    }
}

fn lines(name: &str, below: Option<String>) -> String {
    below.map_or_else(|| label(name), |below| format!("{}<br/>{}", label(name), label(&below)))
}

/// "2% of requests, timeout 80 s, 3 attempts": the share of the requests that make a call, its timeout and its attempts.
fn call_text(call: &CallView<'_>) -> String {
    if call.kind() == EdgeKind::Webhook {
        return "webhook".to_owned();
    }
    // The defaults of a client are left to the table of calls.
    let Some(written) = call.system().written().call.get(call.id) else { return String::new() };
    let share = written.per_request.filter(|times| *times != 1.0).map(|times| {
        if times < 1.0 { format!("{} of requests", percent(times)) } else { format!("{} calls", show_short(times)) }
    });
    let timeout =
        written.timeout.as_ref().and_then(Or::value).map(|timeout| format!("timeout {}", stated_time(*timeout).cell()));
    let attempts = match (timeout, call.stated_retries().filter(|_| written.attempts.is_some())) {
        (Some(timeout), Some(n)) => Some(format!("{timeout}, {n} attempts")),
        (timeout, n) => timeout.or(n.map(|n| format!("{n} attempts"))),
    };
    share.into_iter().chain(attempts).collect_vec().join(", ")
}

fn service_text(s: &ServiceView<'_>) -> Option<String> {
    if s.is_external() {
        let up = s.stated().availability().map_or_else(String::new, |up| format!(", {}", stated_share(up)));
        return Some(format!("external{up}"));
    }
    let standby: u64 =
        s.stated().sites().elements().filter(|site| site.standby == Some(true)).filter_map(|site| site.replicas).sum();
    let standby = if standby > 0 { format!(", {standby} on standby") } else { String::new() };
    s.stated().replicas().map(|instances| count(instances, "instance") + &standby)
}

/// "PostgreSQL, 3 replicas".
fn dataset_text(d: &DatasetView<'_>) -> Option<String> {
    let r = d.replication();
    let product = d.stated().product().filter(|product| *product != StoreProduct::Other).map(StoreProduct::title);
    let product = product.filter(|title| !title.to_lowercase().ends_with(d.id.text())).map(str::to_owned);
    let nodes = d.partitioning().stated().nodes().map(|nodes| count(nodes, "node"));
    let partitions = d
        .partitioning()
        .stated()
        .shards()
        .filter(|all| *all > 1)
        .map(|all| count(all, if d.is_broker() { "partition" } else { "shard" }));
    let size = partitions.or(nodes).or(r
        .n()
        .value
        .filter(|_| r.n().origin == Origin::Stated)
        .map(|n| if n == 1 { "single copy".to_owned() } else { count(n, "replica") }));
    let text = product.into_iter().chain(size).collect_vec().join(", ");
    Some(text).filter(|text| !text.is_empty())
}

/// A fenced Mermaid block. Empty for fewer than `least` parts.
pub(super) fn overview(system: &System<'_>, least: usize) -> String {
    let mut chart = Chart::default();
    let drawn = drawn_calls(system);
    for call in drawn.iter().copied().filter_map(|position| system.call_at(position)) {
        chart.call(&call);
    }
    let few = system.stated().service().len() <= MOST_CALLS;
    for s in system.services() {
        if chart.nodes.contains_key(&('s', s.id.text())) || (few && s.stated().datasets().is_some()) {
            chart.stores(&s);
        }
    }
    for q in system.queues().filter(|_| few) {
        if let Some(consumer) = q.worker() {
            let (queue, consumer) = (chart.queue(&q), chart.service(&consumer));
            chart.edge(queue, "-.->", "", consumer);
        }
    }
    if chart.nodes.len() < least {
        return String::new();
    }
    let single = system.stated().workload().len() == 1;
    for x in system.workloads().take(MOST_CALLS) {
        let entry = x.stated().entry_service().as_ref().and_then(|s| chart.nodes.get_index_of(&('s', s.id.text())));
        let Some(entry) = entry else { continue };
        // The generated name of the only workload means nothing to a reader.
        let name = if single && matches!(x.id.text(), "main" | "traffic") { "clients" } else { x.id.text() };
        let from = chart.node('w', x.id.text(), || format!("([\"{}\"])", label(name)));
        let rate = x.stated().rate_peak().map_or_else(String::new, |rate| stated_rate(rate, "requests").to_string());
        chart.edge(from, "-->", &rate, entry);
    }
    let all = system.stated().call().len();
    let omitted = (drawn.len() < all).then(|| format!("\n\nThe diagram shows {} of the {all} calls.", drawn.len()));
    format!("```mermaid\n{}```{}", chart.source(), omitted.unwrap_or_default())
}

/// All calls if they fit, otherwise whole paths, the highest retry amplification first.
fn drawn_calls(system: &System<'_>) -> Vec<usize> {
    let all = system.stated().call().len();
    if all <= MOST_CALLS {
        return (0..all).collect_vec();
    }
    let mut chosen = Vec::new();
    for (mut path, _) in system.graph.worst_paths(5) {
        path.retain(|call| !chosen.contains(call));
        if chosen.len() + path.len() <= MOST_CALLS {
            chosen.extend(path);
        }
    }
    // Without retries no path stands out, so the calls nearest to the clients fill the diagram.
    let nearest = system.graph.links.iter().map(|link| link.call).filter(|call| !chosen.contains(call));
    let nearest: Vec<usize> = nearest.take((MOST_CALLS / 2).saturating_sub(chosen.len())).collect_vec();
    [chosen, nearest].concat()
}
