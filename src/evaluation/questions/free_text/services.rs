//! The whole system in one line of text, written to a brief: its parts and calls take the names of the
//! text, and nothing else is written. Entities that the text leaves out are removed, unless something else was stated about them.

use crate::collect::{CollectVec, OptionalList};
use crate::evaluation::questions::{
    facts::{Known, ids},
    graph::{Edge, Graph, Kind, Node},
    names::proposed,
    skeleton,
};
use crate::model::brief::catalogue::named_in;
use crate::model::brief::{self, Brief, Edit, Error, StoreProduct, Value};

use super::{
    Reading, Subject, answered,
    chain::{call_between, named_by},
};

/// Fields that the one-line description can express.
const STRUCTURE: [&str; 11] =
    ["async", "datasets", "external", "from", "kind", "on", "operation", "operations", "queue", "store", "to"];

/// Brokers that keep their messages in a log; the others delete a message once it is handled.
const LOGS: [&str; 8] = ["eventhub", "eventhubs", "kafka", "kinesis", "pulsar", "redpanda", "stream", "topic"];

/// The database product that a name implies. Brokers are queues, so they have no dataset defaults.
pub(super) fn product(name: &str) -> Option<StoreProduct> {
    named_in(name).map(|(product, _)| product).filter(|product| !product.carries_messages())
}

/// The kind of a queue by its name.
pub(crate) fn queue_kind(name: &str) -> &'static str {
    if name.split('-').any(|word| LOGS.contains(&word)) { "broker_log" } else { "broker_queue" }
}

/// The kind of an existing name; `None` for the placeholders of a new brief.
fn known(brief: &Brief, name: &str) -> Option<Kind> {
    let has = |table: &str| {
        let path = format!("{table}.{name}");
        brief.has(&path) && !skeleton::untouched(brief, &path)
    };
    let kind = TABLES.into_iter().find(|kind| has(kind.table()))?;
    Some(if kind == Kind::Service { service_kind(brief, name) } else { kind })
}

/// One kind for each table that a line describes.
const TABLES: [Kind; 4] = [Kind::Service, Kind::Queue, Kind::Dataset, Kind::Cache];

pub(crate) fn service_kind(brief: &Brief, service: &str) -> Kind {
    if brief.service.get(service).is_some_and(crate::model::brief::Service::is_external) {
        Kind::External
    } else {
        Kind::Service
    }
}

/// Gives the name at the cursor its next kind, and returns the text with the new cursor.
pub(crate) fn next_kind(brief: &Brief, text: &str, cursor: usize) -> Option<(String, usize)> {
    let now = |name: &str| {
        // A text that cannot be read yet still tells the kind of a name by itself.
        let mut graphs = [text, &format!("app -> {name}")].map(|text| read(brief, text)).into_iter().flatten();
        graphs.find_map(|graph| graph.nodes.iter().find(|n| n.name == name).map(|n| n.kind)).unwrap_or(Kind::Queue)
    };
    crate::evaluation::questions::graph::next_kind(text, cursor, &now)
}

/// The caches that a line can express: the name in the line, the service, and the store. A cache that several services
/// ask is one entity for each, and those after the first have the service's name appended.
pub(crate) fn caches(brief: &Brief) -> Vec<[&str; 3]> {
    let placed = brief.cache.iter().filter_map(|(id, cache)| {
        let (on, store) = (cache.on.as_deref()?, cache.store.as_deref()?);
        let shared = id.strip_suffix(on).and_then(|name| name.strip_suffix('-'));
        let name = shared.filter(|name| brief.cache.get(name).is_some_and(|first| first.store == cache.store));
        brief.service.contains_key(on).then_some([name.unwrap_or(id), on, store])
    });
    placed.collect_vec()
}

/// A text as a graph, read with the names of a brief in mind.
pub fn read(brief: &Brief, text: &str) -> Result<Graph, Error> {
    Graph::read(text, &|name| known(brief, name))
}

/// The services, calls, queues and datasets of a brief. Apps and devices outside the system are left out.
pub fn graph(brief: &Brief) -> Graph {
    let mut graph = Graph::default();
    let inside = |id: &str| !outside(brief, id);
    let caches = caches(brief);
    let mut link = |from: (&str, Kind), to: (&str, Kind)| {
        let before = |[_, on, store]: &&[&str; 3]| from.1.takes_calls() && *on == from.0 && *store == to.0;
        let cache = caches.iter().find(before).map(|[name, ..]| (*name, Kind::Cache));
        let path: Vec<usize> = [Some(from), cache, Some(to)]
            .into_iter()
            .flatten()
            .map(|(name, kind)| place(&mut graph.nodes, name, kind))
            .collect_vec();
        for (from, to) in path.windows(2).map(|pair| (pair[0], pair[1])) {
            if from != to && !graph.edges.iter().any(|e| (e.from, e.to) == (from, to)) {
                graph.edges.push(Edge { from, to, attempts: None });
            }
        }
    };
    for call in brief.call.values() {
        let (Some(from), Some(to)) = (call.from.as_deref(), call.to.as_deref()) else { continue };
        let (to, queue) = match brief.callee(to) {
            Some(("queue", id)) => {
                let Some(on) = brief.queue.get(&id).and_then(|queue| queue.on.as_deref()) else { continue };
                ((on, service_kind(brief, on)), Some(id.text()))
            }
            Some((table, id)) if table != "service" && brief.cache.contains_key(&id) => continue,
            Some(("dataset", id)) => ((id.text(), Kind::Dataset), None),
            _ => ((to, service_kind(brief, to)), call.queue.as_deref()),
        };
        let from = (from, service_kind(brief, from));
        match queue {
            _ if !inside(from.0) => {}
            Some(queue) => {
                link(from, (queue, Kind::Queue));
                link((queue, Kind::Queue), to);
            }
            None => link(from, to),
        }
    }
    for (id, service) in brief.service.iter().filter(|(id, _)| inside(id.as_ref())) {
        for dataset in service.datasets.elements() {
            link((id.as_ref(), service_kind(brief, id)), (dataset.id.as_ref(), Kind::Dataset));
        }
    }
    for id in brief.service.keys().filter(|id| inside(id.as_ref())) {
        place(&mut graph.nodes, id.as_ref(), service_kind(brief, id));
    }
    graph
}

/// The pairs of a service and a store, a cache or a queue that a call can name.
fn uses_of_stores(graph: &Graph) -> impl Iterator<Item = (&str, &str)> {
    let direct = graph.edges.iter().filter(|edge| !graph.nodes[edge.to].kind.takes_calls());
    let direct = direct.map(|edge| (&*graph.nodes[edge.from].name, &*graph.nodes[edge.to].name));
    direct.chain(graph.caches().into_iter().map(|[_, user, store]| (user, store)))
}

fn outside(brief: &Brief, service: &str) -> bool {
    brief.service.get(service).and_then(|s| s.role).is_some_and(|role| role.word() == "client")
}

pub(crate) fn place(nodes: &mut Vec<Node>, name: &str, kind: Kind) -> usize {
    nodes.iter().position(|n| n.name == name && n.kind == kind).unwrap_or_else(|| {
        nodes.push(Node { name: name.to_owned(), kind });
        nodes.len() - 1
    })
}

/// The text that describes a brief; none where a text would mean something else.
pub(super) fn text(brief: &Brief) -> Option<String> {
    let graph = graph(brief);
    let text = graph.text(&|name| known(brief, name));
    read(brief, &text).is_ok_and(|again| again.same(&graph)).then_some(text)
}

/// Whether a text describes a brief.
pub fn describes(brief: &Brief, text: &str) -> bool {
    read(brief, text).is_ok_and(|read| read.same(&graph(brief)))
}

/// `web -> orders -> payments, postgres`.
pub(super) fn services(at: &Subject) -> Result<Reading, Error> {
    let graph = read(at.known.brief, at.text)?;
    let begun = skeleton::untouched(at.known.brief, "service.front");
    if !begun && graph.same(&self::graph(at.known.brief)) && graph.edges.iter().all(|e| e.attempts.is_none()) {
        return Ok(Reading::default());
    }
    let mut work = GraphWriter { known: at.known, brief: at.known.brief.clone(), out: Reading::default() };
    work.rename(&graph)?;
    work.replace(&graph)?;
    Ok(work.out)
}

/// The brief with the changes so far, and the planned writes.
pub(super) struct GraphWriter<'a> {
    pub known: &'a Known<'a>,
    pub brief: Brief,
    pub out: Reading,
}

impl GraphWriter<'_> {
    pub fn replace(&mut self, graph: &Graph) -> Result<(), Error> {
        self.write(graph);
        self.write_queues(graph);
        self.write_caches(graph);
        self.remove(graph)
    }

    fn apply(&mut self, edit: Edit) -> Result<(), Error> {
        brief::apply(&mut self.brief, &[edit])?;
        Ok(())
    }

    pub fn set(&mut self, path: String, value: impl Into<Value>) {
        let value = value.into();
        if self.brief.get(&path).as_ref() != Some(&value) && self.apply(Edit::set(&path, value.clone())).is_ok() {
            self.out.set(path, value);
        }
    }

    pub fn create(&mut self, path: String) {
        if !self.brief.has(&path) {
            self.set(path, toml::Table::new());
        }
    }

    /// Renames an entity that the text omits if a new name has the same callers and callees. Placeholders are renamed
    /// in order, and so are all entities if only names have changed.
    fn rename(&mut self, graph: &Graph) -> Result<(), Error> {
        let now = self::graph(&self.brief);
        let mut lists: Vec<(&str, Kind, Vec<String>, Vec<&str>)> = Vec::new();
        for (table, kind) in TABLES.map(|kind| (kind.table(), kind)) {
            let drawn = |id: &String| kind != Kind::Cache || now.in_table(table).any(|name| name == id);
            let have: Vec<String> =
                ids(&self.brief, table).into_iter().filter(|id| !outside(&self.brief, id) && drawn(id)).collect_vec();
            let new: Vec<&str> = graph.in_table(table).filter(|name| !have.iter().any(|id| id == name)).collect_vec();
            let gone = have.into_iter().filter(|id| !graph.in_table(table).any(|name| name == id)).collect_vec();
            lists.push((table, kind, gone, new));
        }
        let in_order = |lists: &[(&str, Kind, Vec<String>, Vec<&str>)]| {
            let mut renamed = now.clone();
            for node in &mut renamed.nodes {
                let list = lists.iter().find(|(_, kind, ..)| kind.table() == node.kind.table());
                let name = list.and_then(|(.., gone, new)| Some(new[gone.iter().position(|id| *id == node.name)?]));
                if let Some(name) = name {
                    name.clone_into(&mut node.name);
                }
            }
            renamed.same(graph)
        };
        let as_many = lists.iter().all(|(.., gone, new)| gone.len() == new.len());
        let only_names = as_many && in_order(&lists);
        for (table, kind, gone, mut new) in lists {
            let equal = gone.len() == new.len();
            for id in gone {
                let path = format!("{table}.{id}");
                let place = now.around(&id, kind);
                let there: Vec<&str> =
                    new.iter().copied().filter(|name| graph.around(name, kind) == place).collect_vec();
                let name = match there.as_slice() {
                    _ if only_names || equal && skeleton::untouched(&self.brief, &path) => new.first().copied(),
                    [name] if place != (Vec::new(), Vec::new()) => Some(*name),
                    _ => None,
                };
                if let Some(name) = name {
                    new.retain(|other| *other != name);
                    self.take_name(path, name)?;
                }
            }
        }
        // Calls that were named after their services follow the rename.
        for (id, before) in &self.known.brief.call {
            let name = |call: &brief::Call| Some(format!("{}-{}", call.from.as_deref()?, call.to.as_deref()?));
            let Some(now) = self.brief.call.get(id.as_ref()).and_then(name) else { continue };
            let free = now != id.as_ref() && brief::is_id(&now) && !self.brief.has(&format!("call.{now}"));
            if free && name(before).as_deref() == Some(id.as_ref()) {
                self.take_name(format!("call.{id}"), &now)?;
            }
        }
        Ok(())
    }

    fn take_name(&mut self, path: String, to: &str) -> Result<(), Error> {
        self.apply(Edit::Rename { path: path.clone(), to: to.to_owned() })?;
        self.out.renames.push((path, to.to_owned()));
        Ok(())
    }

    fn write(&mut self, graph: &Graph) {
        for node in graph.nodes.iter().filter(|node| node.kind.takes_calls()) {
            let path = format!("service.{}", node.name);
            self.create(path.clone());
            if node.kind == Kind::External {
                self.set(format!("{path}.external"), true);
            } else if service_kind(&self.brief, &node.name) == Kind::External {
                self.unset(format!("{path}.external"));
            }
        }
        for dataset in graph.of(Kind::Dataset) {
            let path = format!("dataset.{dataset}");
            // Recommendations depend on the defaults of the product.
            if let Some(product) = product(dataset).filter(|_| !self.known.brief.has(&path)) {
                self.set(format!("{path}.product"), product.word());
                if let Some((_, Some(engine))) = named_in(dataset) {
                    self.set(format!("{path}.engine"), engine.word());
                }
            }
            self.create(path);
            if ids(&self.brief, &format!("dataset.{dataset}.operation")).is_empty() {
                for kind in ["read", "write"] {
                    self.set(format!("dataset.{dataset}.operation.{kind}.kind"), kind);
                }
            }
        }
        let before = self.brief.clone();
        for service in graph.in_table("service") {
            let datasets = graph.datasets_of(service);
            let new = matches!(self.brief.get(&format!("service.{service}")), Some(Value::Table(t)) if t.is_empty());
            if new || !datasets.is_empty() || self.brief.has(&format!("service.{service}.datasets")) {
                self.set(format!("service.{service}.datasets"), list(datasets));
            }
        }
        for queue in graph.of(Kind::Queue) {
            if let Some(consumer) = graph.consumers(queue).first() {
                self.set(format!("queue.{queue}.on"), *consumer);
            }
        }
        for call in graph.calls() {
            if call.queue.is_some_and(|queue| call_between(&self.brief, call.from, queue).is_some()) {
                continue;
            }
            let id = call_between(&self.brief, call.from, call.to);
            let path =
                format!("call.{}", id.clone().unwrap_or_else(|| self.free(&format!("{}-{}", call.from, call.to))));
            if id.is_none() {
                self.set(format!("{path}.from"), call.from);
                self.set(format!("{path}.to"), call.to);
            }
            // The operations of a call belong to the datasets that its callee had.
            let datasets = format!("service.{}.datasets", call.to);
            if id.is_none() || before.get(&datasets) != self.brief.get(&datasets) {
                let operations = self.operations(&graph.datasets_of(call.to), call.queue.is_some());
                if !operations.is_empty() {
                    self.set(format!("{path}.operations"), list(operations));
                } else if self.brief.has(&format!("{path}.operations")) {
                    self.unset(format!("{path}.operations"));
                }
            }
            if let Some(attempts) = call.attempts {
                self.set(format!("{path}.attempts"), attempts);
            }
            match call.queue {
                Some(queue) => {
                    self.set(format!("{path}.async"), true);
                    self.set(format!("{path}.queue"), queue);
                }
                None if self.brief.has(&format!("{path}.queue")) => {
                    self.unset(format!("{path}.queue"));
                    self.unset(format!("{path}.async"));
                }
                None => {}
            }
        }
        let workload =
            ids(&self.brief, "workload").into_iter().next().unwrap_or_else(|| proposed(self.known.brief, "workload"));
        if let Some(entry) = graph.entry() {
            self.set(format!("workload.{workload}.entry_service"), entry);
        }
        // Each kind of request has its own datasets.
        if self.brief.workload.len() <= 1 {
            self.set(format!("workload.{workload}.datasets"), list(graph.reached()));
        }
    }

    fn free(&self, name: &str) -> String {
        super::id_for(&self.known.with(&self.brief), "call", name)
    }

    /// The operations of some datasets; of those behind a queue the ones that write.
    fn operations(&self, datasets: &[&str], writes: bool) -> Vec<String> {
        let of = |dataset: &&str| self.brief.dataset.get(dataset).map(|d| (dataset.to_string(), d));
        let reads = |kind: Option<brief::OperationKind>| kind.is_some_and(|k| matches!(k.word(), "read" | "scan"));
        datasets
            .iter()
            .filter_map(of)
            .flat_map(|(id, d)| {
                let fits = d.operation.iter().filter(|(_, o)| !writes || !reads(o.kind));
                fits.map(|(operation, _)| format!("{id}.{operation}")).collect_vec()
            })
            .collect_vec()
    }

    fn unset(&mut self, path: String) {
        if self.apply(Edit::unset(&path)).is_ok() {
            self.out.removes.push(path);
        }
    }

    /// The kind of each queue, and the writes that its consumers make.
    fn write_queues(&mut self, graph: &Graph) {
        for queue in graph.of(Kind::Queue) {
            if !self.brief.has(&format!("queue.{queue}.kind")) {
                self.set(format!("queue.{queue}.kind"), queue_kind(queue));
            }
            let datasets: Vec<&str> = graph.consumers(queue).iter().flat_map(|s| graph.datasets_of(s)).collect_vec();
            let mut operations = self.operations(&datasets, true);
            operations.sort();
            operations.dedup();
            let path = format!("queue.{queue}.operations");
            if !operations.is_empty() && answered_field(&self.brief, &path) {
                self.set(path, list(operations));
            }
        }
    }

    fn write_caches(&mut self, graph: &Graph) {
        let uses = graph.caches();
        for (i, [name, on, store]) in uses.iter().enumerate() {
            let id = cache_id(&uses[..i], name, on);
            self.set(format!("cache.{id}.on"), *on);
            self.set(format!("cache.{id}.store"), *store);
        }
    }

    /// Removes entities that the text omits, except those with further values and the entities that these refer to.
    fn remove(&mut self, graph: &Graph) -> Result<(), Error> {
        let wanted: Vec<String> = graph
            .calls()
            .iter()
            .map(|c| (c.from, c.to))
            .chain(uses_of_stores(graph))
            .filter_map(|(from, to)| call_between(&self.brief, from, to))
            .collect_vec();
        let inside = |brief: &Brief, id: &str| {
            let from = brief.call.get(id).and_then(|c| c.from.as_deref().map(|from| outside(brief, from)));
            from != Some(true)
        };
        let calls = ids(&self.brief, "call").into_iter().filter(|id| !wanted.contains(id) && inside(&self.brief, id));
        let mut left: Vec<String> = calls.map(|id| format!("call.{id}")).collect_vec();
        let uses = graph.caches();
        let kept: Vec<String> =
            uses.iter().enumerate().map(|(i, [name, on, _])| cache_id(&uses[..i], name, on)).collect_vec();
        let drawn = self.brief.cache.iter().filter(|(_, cache)| {
            cache.store.is_some() && cache.on.as_deref().is_some_and(|on| self.brief.service.contains_key(on))
        });
        left.extend(
            drawn.map(|(id, _)| id.to_string()).filter(|id| !kept.contains(id)).map(|id| format!("cache.{id}")),
        );
        for table in ["queue", "service", "dataset"] {
            let gone = ids(&self.brief, table).into_iter().filter(|id| !graph.in_table(table).any(|name| name == id));
            left.extend(
                gone.filter(|id| table != "service" || !outside(&self.brief, id)).map(|id| format!("{table}.{id}")),
            );
        }
        let mut stays: Vec<String> = Vec::new();
        for path in left {
            // A part that a change retires keeps its values.
            if self.brief.is_of_change() && !self.brief.has(&format!("{path}.added")) {
                self.unset(path);
                continue;
            }
            if !answered(&self.brief, &path, &STRUCTURE) || !named_by(&self.brief, &path).is_empty() {
                stays.push(path);
                continue;
            }
            let below = format!("{path}.");
            let notes: Vec<String> = self
                .brief
                .notes
                .keys()
                .map(ToString::to_string)
                .filter(|of| *of == path || of.starts_with(&below))
                .collect_vec();
            for note in notes {
                self.unset(format!("notes.\"{note}\""));
            }
            self.apply(Edit::unset(&path))?;
            self.out.removes.push(path);
        }
        if !stays.is_empty() {
            self.out.says.push(format!("{} stays: more was stated about it than this text says", stays.join(", ")));
        }
        Ok(())
    }
}

fn list<S: Into<String>>(names: impl IntoIterator<Item = S>) -> Value {
    crate::evaluation::questions::entry::texts(names)
}

/// The id of one use of a cache, after the `earlier` uses.
pub(crate) fn cache_id(earlier: &[[&str; 3]], name: &str, on: &str) -> String {
    if earlier.iter().any(|[other, ..]| *other == name) { format!("{name}-{on}") } else { name.to_owned() }
}

/// Whether a field is not stated, or an answer wrote it.
fn answered_field(brief: &Brief, path: &str) -> bool {
    !brief.has(path) || brief.notes.get(path).is_some()
}
