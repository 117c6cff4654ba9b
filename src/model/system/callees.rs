//! Resolves the callee of each call, so that a call to a store is calculated like any other.
//!
//! A dataset or a cache becomes a node of the call graph behind the services. A call to a queue becomes a message to its
//! consumer.

use foldhash::HashSet;

use super::fact::FieldRef;
use super::facts::{CallView, QueueView, ServiceView};
use super::product_defaults::Running;
use crate::model::brief::catalogue::Kind;
use crate::model::brief::refs::Ref;
use crate::model::brief::{Brief, Call, DataClass, Dataset, Id, Service, ServiceState};

/// How a caller depends on the result of a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum EdgeKind {
    Waits,
    Message,
    /// A message from another company.
    Webhook,
}

fn is_measured(dataset: &Dataset) -> bool {
    dataset.capacity.is_some()
        || dataset.util_peak.is_some()
        || dataset.latency.is_some()
        || dataset.service_time.is_some()
}

/// Whether a brief has anything to resolve.
pub(super) fn are_needed(brief: &Brief) -> bool {
    brief.calls_a_store()
        || brief.dataset.values().any(is_measured)
        || brief.call.values().any(|call| calls_back(brief, call))
}

/// Whether a provider calls a service whose requests lead to it. Unless the brief says otherwise, that is a webhook.
fn calls_back(brief: &Brief, call: &Call) -> bool {
    let (Some(provider), Some(start), None) = (&call.from, &call.to, call.r#async) else { return false };
    if !brief.service.get(provider).is_some_and(Service::is_external) {
        return false;
    }
    let (mut seen, mut open) = (HashSet::default(), vec![start.id]);
    while let Some(service) = open.pop() {
        let made = brief.call.values().filter(|call| call.from.as_ref().is_some_and(|from| from.id == service));
        let receiver = |call: &Call| match brief.callee(call.to.as_ref()?)? {
            ("queue", queue) => consumer(brief, queue, call),
            (_, callee) => Some(callee),
        };
        open.extend(made.filter_map(receiver).filter(|to| seen.insert(*to)));
    }
    seen.contains(&provider.id)
}

/// The service that takes the messages of a queue, unless that is the sender itself.
fn consumer(brief: &Brief, queue: Id, sender: &Call) -> Option<Id> {
    let service = |to: &str| brief.callee(to).filter(|(table, _)| *table == "service").map(|(_, id)| id);
    let of_call = |call: &Call| service(call.to.as_ref()?);
    let on = brief.queue.get(&queue)?.on.as_ref().and_then(|on| service(on).or_else(|| of_call(brief.call.get(on)?)));
    let mut others = brief.call.values().filter(|call| call.queue.as_ref().is_some_and(|own| own.id == queue));
    on.filter(|on| sender.from.as_ref().is_none_or(|from| from.id != *on)).or_else(|| others.find_map(of_call))
}

fn can_hold_cache(dataset: &Dataset) -> bool {
    dataset.is_cache() || dataset.product.is_some_and(|product| product.kind() == Kind::InMemory)
}

/// The calls that name a cache, or the dataset that holds it.
fn lookups(brief: &Brief, cache: Id) -> impl Iterator<Item = &Call> {
    brief.call.values().filter(move |call| match call.to.as_ref().and_then(|to| brief.callee(to)) {
        Some(("cache", id)) => id == cache,
        Some(("dataset", id)) => id == cache && brief.dataset.get(&id).is_some_and(can_hold_cache),
        _ => false,
    })
}

impl Running {
    /// A cache that one service calls is on that service, and an in-memory dataset of its name holds only its entries.
    pub(super) fn resolve_caches(&mut self, brief: &Brief) {
        for (id, cache) in &brief.cache {
            let callers: HashSet<Id> = lookups(brief, *id).filter_map(|call| Some(call.from.as_ref()?.id)).collect();
            if cache.store.as_ref().is_some_and(|store| store.id == *id) {
                continue;
            }
            if let Some(own) = self.brief.cache.get_mut(id).filter(|own| own.on.is_none()) {
                own.on = super::backing::only(callers.iter()).map(|caller| Ref::new(caller));
            }
            if let Some(host) = self.brief.dataset.get_mut(id).filter(|host| can_hold_cache(host) && host.rpo.is_none())
            {
                host.class.get_or_insert(DataClass::Cache);
            }
        }
    }

    pub(super) fn resolve_callees(&mut self, brief: &Brief) {
        for (id, stated) in &brief.call {
            let Some((table, callee)) = stated.to.as_ref().and_then(|to| brief.callee(to)) else { continue };
            let to = match table {
                "service" => callee,
                "queue" => consumer(brief, callee, stated).unwrap_or_else(|| self.node(brief, table, callee)),
                _ => self.node(brief, table, callee),
            };
            let Some(call) = self.brief.call.get_mut(id) else { continue };
            call.to = Some(Ref::new(&to));
            if table == "queue" {
                (call.r#async, call.queue) = (Some(true), Some(Ref::new(&callee)));
                self.to_brokers.insert(*id);
            } else if calls_back(brief, stated) {
                call.r#async = Some(true);
            }
            // A failed lookup is a miss, unless the brief states another response.
            let is_cache = table == "cache"
                || table == "dataset" && self.brief.dataset.get(&callee).is_some_and(Dataset::is_cache);
            if is_cache && call.fallback.is_none() && call.client_avail_dependency.is_none() && call.critical.is_none()
            {
                call.critical = Some(false);
                self.failing_as_miss.insert(*id);
            }
            let caller = stated.from.as_ref().and_then(|from| self.brief.service.get_mut(from));
            if let Some(caller) = caller.filter(|_| table == "dataset") {
                let used = caller.datasets.get_or_insert_default();
                used.extend(used.iter().all(|known| known.id != callee).then(|| Ref::new(&callee)));
            }
        }
        for (id, _) in brief.dataset.iter().filter(|(_, dataset)| is_measured(dataset)) {
            self.node(brief, "dataset", *id);
        }
    }

    /// The name of a store in the call graph, to which it is added on first use.
    fn node(&mut self, brief: &Brief, table: &'static str, id: Id) -> Id {
        let name = Id::from(brief.callee_name(table, &id));
        if self.brief.service.contains_key(&name) {
            return name;
        }
        let node = match (table, brief.dataset.get(&id)) {
            ("dataset", Some(dataset)) => Service {
                datasets: Some(vec![Ref::new(&id)]),
                state: Some(ServiceState::Stateful),
                availability: dataset.availability,
                capacity: dataset.capacity,
                util_peak: dataset.util_peak,
                latency: dataset.latency.clone(),
                service_time: dataset.service_time.clone(),
                placement: dataset.replication.as_ref().and_then(|replication| replication.placement.clone()),
                ..Service::default()
            },
            ("cache", _) => {
                Service { latency: brief.cache.get(&id).and_then(|cache| cache.latency.clone()), ..Service::default() }
            }
            _ => Service::default(),
        };
        self.brief.service.insert(name, node);
        self.stores.push(FieldRef::entity(table, &id));
        name
    }
}

impl ServiceView<'_> {
    /// Whether it is a dataset, a cache or a queue in the place of a callee. Its `at` then names that part.
    pub(crate) fn is_store(&self) -> bool {
        self.at.kind != "service"
    }

    /// Whether it is a dataset that rejects the requests above its capacity.
    pub(crate) fn throttles(&self) -> bool {
        self.at.kind == "dataset" && self.system().dataset(self.id).is_some_and(|d| d.throttles())
    }

    /// Whether it makes a call that names a dataset.
    pub(crate) fn calls_dataset(&self, dataset: Id) -> bool {
        let at = FieldRef::entity("dataset", &dataset);
        self.system().has_store_nodes()
            && self.system().calls_from(self.id).any(|call| call.callee().is_some_and(|to| to.at == at))
    }
}

impl<'a> CallView<'a> {
    pub(crate) fn kind(&self) -> EdgeKind {
        match self.is_awaited() {
            true => EdgeKind::Waits,
            false if self.caller().is_some_and(|from| from.is_external()) => EdgeKind::Webhook,
            false => EdgeKind::Message,
        }
    }

    /// Whether its attempts end at a broker, so that a failing consumer causes none.
    pub(crate) fn is_to_broker(&self) -> bool {
        self.system().running.as_ref().is_some_and(|running| running.to_brokers.contains(self.id))
    }

    /// Whether its failure counts as a miss of a cache, because the brief states no other response.
    pub(crate) fn fails_as_miss(&self) -> bool {
        self.system().running.as_ref().is_some_and(|running| running.failing_as_miss.contains(self.id))
    }

    /// The queue through which it goes without a wait for its result.
    pub(crate) fn broker(&self) -> Option<QueueView<'a>> {
        self.buffer().filter(|q| !self.is_awaited() || !q.is_awaited())
    }

    /// Whether the caller's answer is good without the callee: by a fallback, or from a last good copy.
    pub(crate) fn is_optional(&self) -> bool {
        use crate::model::brief::{CallClientAvailDependency, ServiceRole};
        let has_copy = |s: ServiceView<'_>| {
            s.raw.local_copy == Some(true)
                && !matches!(s.raw.role, None | Some(ServiceRole::Request | ServiceRole::Client))
        };
        let stated = self.raw.client_avail_dependency.map(|stated| stated == CallClientAvailDependency::Soft);
        stated.unwrap_or_else(|| super::facts::answers_without(self.raw)) || self.callee().is_some_and(has_copy)
    }
}
