//! The parts of a system and the links between them.

use std::collections::VecDeque;

use foldhash::{HashMap, HashSet};

use super::{MOST_PARTS, NEIGHBOURS};
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::catalogue::Kind as ProductKind;
use crate::model::brief::{CallClientAvailDependency, DataClass, QueueKind, ServiceRole, ServiceState, StoreProduct};
use crate::model::system::System;
use crate::model::system::facts::{CallView, DatasetView, ServiceView};
use crate::order::Order;

/// The kind of a part, which selects the shape of its box.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Service,
    /// A service of another company, or a client.
    External,
    Database,
    Cache,
    Queue,
}

impl Kind {
    pub(crate) const ALL: [Self; 5] = [Self::Service, Self::External, Self::Database, Self::Cache, Self::Queue];

    pub fn word(self) -> &'static str {
        match self {
            Self::Service => "service",
            Self::External => "external",
            Self::Database => "database",
            Self::Cache => "cache",
            Self::Queue => "queue",
        }
    }
}

/// A box.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Part {
    /// Its entity in the brief, such as `service.orders`.
    pub path: String,
    pub kind: Kind,
    /// Whether a workload enters here.
    pub entry: bool,
}

impl Part {
    pub fn name(&self) -> &str {
        self.path.split_once('.').map_or(&self.path, |(_, name)| name)
    }

    /// The table of its entity, such as `service`.
    pub(crate) fn table(&self) -> &str {
        self.path.split_once('.').map_or("", |(table, _)| table)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LinkKind {
    /// The caller needs the response.
    Call,
    /// The caller can respond without it.
    Optional,
    /// No caller waits.
    Message,
    /// An access to a dataset or a cache.
    Data,
}

/// An arrow between two parts, which are given by index.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Link {
    pub from: usize,
    pub to: usize,
    pub kind: LinkKind,
    /// The entity that holds its settings: a call, or else the dataset, cache or queue at one end.
    pub path: String,
}

impl Link {
    /// The name of its call, if it is one.
    pub(crate) fn call(&self) -> Option<&str> {
        self.path.strip_prefix("call.")
    }
}

/// A part or a link, by index.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Item {
    Part(usize),
    Link(usize),
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Graph {
    pub parts: Vec<Part>,
    pub links: Vec<Link>,
    /// Whether the brief states a load. Without one, the boxes need no room for numbers.
    pub has_values: bool,
    /// The item that shows each entity, also those without a box, such as a limiter.
    places: HashMap<String, Item>,
}

/// Some parts of a graph and the links between them, by their indices in the whole.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Shown {
    pub parts: Vec<usize>,
    pub links: Vec<usize>,
}

impl Shown {
    /// The index of an item in the whole graph.
    pub(crate) fn outer(&self, item: Item) -> Item {
        match item {
            Item::Part(i) => Item::Part(self.parts[i]),
            Item::Link(i) => Item::Link(self.links[i]),
        }
    }

    /// The index of an item among those that are shown.
    pub(crate) fn inner(&self, item: Item) -> Option<Item> {
        match item {
            Item::Part(i) => self.parts.binary_search(&i).ok().map(Item::Part),
            Item::Link(i) => self.links.binary_search(&i).ok().map(Item::Link),
        }
    }
}

fn service_kind(s: &ServiceView<'_>) -> Kind {
    if s.is_external() || *s.stated().role() == Some(ServiceRole::Client) {
        Kind::External
    } else if *s.stated().state() == Some(ServiceState::Cache) {
        Kind::Cache
    } else {
        Kind::Service
    }
}

/// The dataset of a service that is nothing but the server of a product, as in imported manifests.
fn runs<'a>(s: &ServiceView<'a>) -> Option<DatasetView<'a>> {
    let [only] = s.stated().datasets().as_deref()? else { return None };
    let is_server = only.id == *s.id && s.system().calls_from(s.id).next().is_none();
    s.system().dataset(only).filter(|d| is_server && d.stated().product().is_some())
}

/// The in-memory store that holds the queue or the cache of its name.
fn memory_of<'a>(w: &'a System<'a>, name: &str) -> Option<DatasetView<'a>> {
    let is_in_memory = |product: StoreProduct| matches!(product.kind(), ProductKind::InMemory | ProductKind::Cache);
    w.dataset(name).filter(|d| d.stated().product().is_some_and(is_in_memory) && w.service(name).is_none())
}

fn dataset_kind(d: &DatasetView<'_>) -> Kind {
    let product = *d.stated().product();
    if product.is_some_and(StoreProduct::carries_messages) {
        Kind::Queue
    } else if *d.stated().class() == Some(DataClass::Cache)
        || product.map(StoreProduct::kind) == Some(ProductKind::Cache)
    {
        Kind::Cache
    } else {
        Kind::Database
    }
}

fn call_kind(c: &CallView<'_>) -> LinkKind {
    if !c.is_awaited() {
        LinkKind::Message
    } else if c.client_avail_dependency().value == Some(CallClientAvailDependency::Soft) {
        LinkKind::Optional
    } else {
        LinkKind::Call
    }
}

impl Graph {
    pub fn new<'a>(w: &'a System<'a>) -> Self {
        let has_values = super::is_rate_stated(w) || w.services().any(|s| s.stated().util_peak().is_some());
        let mut graph = Self { has_values, ..Self::default() };
        graph.add_parts(w);
        let mut links = Links::default();
        let (cached_calls, cached_data) = graph.link_caches(w, &mut links);
        for (c, ends) in w.calls().zip(&w.graph.ends) {
            let Some((from, to)) = *ends else { continue };
            let store = w.service_at(to).filter(ServiceView::is_store);
            let Some(Item::Part(to)) = store.map_or(Some(Item::Part(to)), |store| graph.item_at(&store.at.to_string()))
            else {
                continue;
            };
            let queue = c.buffer().and_then(|q| graph.part_at(&q.at.to_string()));
            let between = queue.or_else(|| cached_calls.get(c.id.text()).copied()).filter(|between| *between != to);
            graph.places.insert(c.at.to_string(), Item::Link(links.all.len()));
            links.push(Link { from, to: between.unwrap_or(to), kind: call_kind(&c), path: c.at.to_string() });
            if let Some(between) = between {
                links.once(between, to, call_kind(&c), &graph.parts[between].path);
            }
        }
        for q in w.queues().filter(|q| q.senders().is_empty()) {
            let host = q.stated().on().as_ref().and_then(|on| w.graph.index.get(&on.id).copied());
            if let Some((queue, host)) = graph.part_at(&q.at.to_string()).zip(host) {
                let (from, to) = if q.worker().is_some() { (queue, host) } else { (host, queue) };
                links.once(from, to, LinkKind::Message, &graph.parts[queue].path);
            }
        }
        for (service, s) in w.services().enumerate() {
            for name in s.stated().datasets().elements().filter(|name| !s.calls_dataset(name.id)) {
                let Some(Item::Part(data)) = graph.item_at(&format!("dataset.{}", name.id)) else { continue };
                if service != data && !cached_data.contains(&(service, data)) && !links.pairs.contains(&(data, service))
                {
                    links.once(service, data, LinkKind::Data, &graph.parts[data].path);
                }
            }
        }
        graph.links = links.all;
        graph.place_settings(w);
        graph
    }

    /// Services come first, so that they have the same indices as in the call graph.
    fn add_parts<'a>(&mut self, w: &'a System<'a>) {
        let entries: HashSet<usize> = w.graph.reach.iter().filter_map(|reach| reach.entry).collect();
        for (i, s) in w.services().enumerate() {
            let data = runs(&s);
            self.add(
                s.at.to_string(),
                data.as_ref().map_or_else(|| service_kind(&s), dataset_kind),
                entries.contains(&i),
            );
            self.places.extend(data.map(|d| (d.at.to_string(), Item::Part(i))));
        }
        // The requests that wait inside a service are no separate part.
        for q in w.queues().filter(|q| *q.stated().kind() != Some(QueueKind::InMemory) || !q.is_awaited()) {
            self.add(q.at.to_string(), Kind::Queue, false);
            if let Some(topic) = q.topic().filter(|topic| topic.id == q.id).or_else(|| memory_of(w, q.id)) {
                self.places.insert(topic.at.to_string(), Item::Part(self.parts.len() - 1));
            }
        }
        for c in w.caches() {
            self.add(c.at.to_string(), Kind::Cache, false);
            let nodes =
                memory_of(w, c.id).filter(|_| c.stated().store().as_ref().is_some_and(|store| store.id != *c.id));
            self.places.extend(nodes.map(|d| (d.at.to_string(), Item::Part(self.parts.len() - 1))));
        }
        for d in w.datasets() {
            if self.item_at(&d.at.to_string()).is_none() {
                self.add(d.at.to_string(), dataset_kind(&d), false);
            }
        }
    }

    fn add(&mut self, path: String, kind: Kind, entry: bool) {
        self.places.insert(path.clone(), Item::Part(self.parts.len()));
        self.parts.push(Part { path, kind, entry });
    }

    /// Links each cache that no call leads through. Returns the cache of each call, and the accesses to datasets that
    /// a cache replaces.
    fn link_caches<'a>(&self, w: &'a System<'a>, links: &mut Links) -> (HashMap<&'a str, usize>, HashSet<Pair>) {
        let (mut calls, mut data) = (HashMap::default(), HashSet::default());
        for c in w.caches() {
            let Some((cache, on)) = self.part_at(&c.at.to_string()).zip(c.stated().on().as_ref()) else { continue };
            let (backing, path) = (c.backing(), &self.parts[cache].path);
            let mut through: Vec<CallView<'a>> = backing.iter().flat_map(|b| b.calls.clone()).collect_vec();
            through.extend(w.call(on).filter(|_| w.service(on).is_none()));
            through.retain(|call| call.buffer().is_none() && *calls.entry(call.id.text()).or_insert(cache) == cache);
            let host = w.service(on).or_else(|| w.call(on)?.caller()).and_then(|s| w.graph.index.get(s.id).copied());
            let Some(host) = host.filter(|_| through.is_empty()) else { continue };
            if !w.calls_from(&w.graph.services[host]).any(|call| call.callee().is_some_and(|to| to.at == c.at)) {
                links.once(host, cache, LinkKind::Data, path);
            }
            let store = backing.and_then(|b| b.service.map(|s| s.at).or(b.dataset.map(|d| d.at)));
            if let Some(store) = store.and_then(|at| self.part_at(&at.to_string())).filter(|store| *store != host) {
                links.once(cache, store, LinkKind::Data, path);
                data.insert((host, store));
            }
        }
        (calls, data)
    }

    /// Assigns the entities without a box to the service or call that they belong to.
    fn place_settings<'a>(&mut self, w: &'a System<'a>) {
        let workloads = w.workloads().map(|x| (x.at, x.stated().entry_service().as_ref().map(|on| on.id)));
        let queues = w.queues().map(|x| (x.at, x.stated().on().as_ref().map(|on| on.id)));
        let limiters = w.limiters().map(|x| (x.at, x.stated().on().as_ref().map(|on| on.id)));
        let sheds = w.sheds().map(|x| (x.at, x.stated().on().as_ref().map(|on| on.id)));
        let limits = w.limits().map(|x| (x.at, x.stated().service().as_ref().map(|on| on.id)));
        for (at, on) in workloads.chain(queues).chain(limiters).chain(sheds).chain(limits) {
            let host = |table| self.item_at(&format!("{table}.{}", on?));
            if let Some(item) = host("service").or_else(|| host("call")) {
                self.places.entry(at.to_string()).or_insert(item);
            }
        }
    }

    /// The item that shows the entity of a path, such as `call.web-api.timeout`.
    pub fn item_at(&self, path: &str) -> Option<Item> {
        let end = path.match_indices('.').nth(1).map_or(path.len(), |(at, _)| at);
        self.places.get(&path[..end]).copied()
    }

    /// The part whose own entity has this path.
    pub(crate) fn part_at(&self, path: &str) -> Option<usize> {
        match self.item_at(path)? {
            Item::Part(i) if self.parts[i].path == path => Some(i),
            _ => None,
        }
    }

    /// The dataset that a part shows: its own, or the one of the same name that it serves.
    pub(crate) fn dataset_of<'a>(&self, w: &'a System<'a>, part: usize) -> Option<DatasetView<'a>> {
        w.dataset(self.parts[part].name()).filter(|_| self.is_store(part))
    }

    /// Whether a part shows a dataset.
    pub(crate) fn is_store(&self, part: usize) -> bool {
        self.item_at(&format!("dataset.{}", self.parts[part].name())) == Some(Item::Part(part))
    }

    /// The entity of an item.
    pub(crate) fn path_of(&self, item: Item) -> &str {
        match item {
            Item::Part(i) => &self.parts[i].path,
            Item::Link(i) => &self.links[i].path,
        }
    }

    /// The part at which reading starts: the first entry, else the first part that no link leads to.
    pub(crate) fn first(&self) -> usize {
        let source = || {
            let reached: HashSet<usize> = self.links.iter().map(|link| link.to).collect();
            self.links.iter().map(|link| link.from).filter(|part| !reached.contains(part)).min()
        };
        self.parts.iter().position(|part| part.entry).or_else(source).unwrap_or(0)
    }

    /// All parts, or in a large system those nearest to `centre`.
    pub(crate) fn shown_around(&self, centre: usize) -> Shown {
        if self.parts.len() <= MOST_PARTS {
            return Shown { parts: (0..self.parts.len()).collect_vec(), links: (0..self.links.len()).collect_vec() };
        }
        let (mut parts, mut next) = (vec![centre], VecDeque::from([(centre, 0)]));
        let mut links = Vec::new();
        while let Some((at, distance)) = next.pop_front().filter(|(_, distance)| *distance < 2) {
            let own = |(_, link): &(usize, &Link)| link.from == at || link.to == at;
            let mut own: Vec<(usize, &Link)> = self.links.iter().enumerate().filter(own).collect_vec();
            // Callers come first, so that the way back stays open at a part with hundreds of callees.
            own.order_by_key(|(_, link)| link.from == at);
            let callers = own.iter().filter(|(_, link)| link.from != at).count();
            own.drain(callers.min(NEIGHBOURS / 2)..callers);
            let found = own.iter().map(|(i, l)| (*i, if l.from == at { l.to } else { l.from })).collect_vec();
            let new = found.iter().filter(|(_, other)| !parts.contains(other)).count();
            // Further out, a part is shown with all its neighbours or with none.
            if distance > 0 && parts.len() + new > NEIGHBOURS {
                continue;
            }
            for (link, other) in found {
                if !parts.contains(&other) && parts.len() < NEIGHBOURS {
                    parts.push(other);
                    next.push_back((other, distance + 1));
                }
                links.extend(parts.contains(&other).then_some(link));
            }
        }
        parts.sort_unstable();
        links.sort_unstable();
        links.dedup();
        Shown { parts, links }
    }

    /// The shown items as a graph for a layout; it does not know the places of entities.
    pub(crate) fn only(&self, shown: &Shown) -> Self {
        let inner = |part: usize| shown.parts.binary_search(&part).unwrap_or_default();
        let link = |link: &Link| Link { from: inner(link.from), to: inner(link.to), ..link.clone() };
        Self {
            parts: shown.parts.iter().map(|i| self.parts[*i].clone()).collect_vec(),
            links: shown.links.iter().map(|i| link(&self.links[*i])).collect_vec(),
            has_values: self.has_values,
            places: HashMap::default(),
        }
    }
}

type Pair = (usize, usize);

/// Links under construction.
#[derive(Default)]
struct Links {
    all: Vec<Link>,
    pairs: HashSet<Pair>,
}

impl Links {
    fn push(&mut self, link: Link) {
        self.pairs.insert((link.from, link.to));
        self.all.push(link);
    }

    /// Adds a link unless these parts are linked already.
    fn once(&mut self, from: usize, to: usize, kind: LinkKind, path: &str) {
        if !self.pairs.contains(&(from, to)) {
            self.push(Link { from, to, kind, path: path.to_owned() });
        }
    }
}
