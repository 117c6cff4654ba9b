//! Hazards that follow from the call graph alone. Rules report them, and the guide asks about the same places.

use std::collections::hash_map::Entry;

use foldhash::{HashMap, HashSet};

use super::facts::{CallView, DatasetView, ServiceView};
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::catalogue::Ability;
use crate::model::brief::catalogue::Kind as ProductKind;
use crate::model::brief::{
    Brief, Call, DataClass, Dataset, Delivery, Id, IdempotencyMode, InvariantGuard, OperationKind, Or, QueueKind,
    RetryOn, Semantics, Service, StoreProduct, TxnProtocol,
};

/// A service that writes to a database and publishes to a broker.
#[derive(Debug, Clone)]
pub(crate) struct Publisher {
    pub service: Id,
    pub store: Id,
    pub queues: Vec<Id>,
}

/// The reason why a call can be made twice for one request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Repeat {
    /// This queue delivers at least once.
    Redelivery(Id),
    /// This call, or one above it, is retried after the request may have been executed.
    Retry(Id),
    /// The library that makes the call, whose attempts are not stated.
    Client,
}

/// A call to an external service that can be repeated.
#[derive(Debug, Clone, Copy)]
pub(crate) struct RepeatedEffect {
    pub call: Id,
    pub cause: Repeat,
}

fn ends(call: &Call) -> Option<(Id, Id)> {
    Some((call.from.as_ref()?.id, call.to.as_ref()?.id))
}

/// Whether the caller waits for the result.
pub(crate) fn is_awaited(call: &Call) -> bool {
    call.r#async != Some(true)
}

impl Service {
    /// Whether another company runs it.
    pub(crate) fn is_external(&self) -> bool {
        self.external.unwrap_or_else(|| self.owner.as_deref() == Some("external"))
    }
}

fn is_external(brief: &Brief, service: &str) -> bool {
    brief.service.get(service).is_some_and(Service::is_external)
}

/// Whether a dataset holds data that cannot be rebuilt, and is not the log of a broker.
pub(crate) fn is_record(dataset: &Dataset) -> bool {
    use DataClass::{Cache, Index, Log, Session, Telemetry};
    let copy = match dataset.class {
        Some(class) => matches!(class, Cache | Index | Log | Session | Telemetry),
        None => matches!(
            dataset.product.map(StoreProduct::kind),
            Some(ProductKind::Analytics | ProductKind::Search | ProductKind::Cache | ProductKind::InMemory)
        ),
    };
    dataset.system_of_record.unwrap_or(!copy) && !is_log(dataset)
}

fn is_log(dataset: &Dataset) -> bool {
    dataset.product.is_some_and(StoreProduct::carries_messages)
        || matches!(dataset.semantics, Some(Semantics::AppendLog | Semantics::Queue))
}

impl DatasetView<'_> {
    /// Whether it only holds the messages of a queue until they are consumed.
    pub(crate) fn is_broker(&self) -> bool {
        let is_read = || self.system().queues().any(|q| q.id == self.id || q.topic().is_some_and(|d| d.id == self.id));
        is_log(self.raw) && self.raw.system_of_record != Some(true) && is_read()
    }
}

/// Whether the stated operations of a call leave it possible that it writes, to `dataset` if one is given.
fn may_write(brief: &Brief, call: &Call, dataset: Option<&Id>) -> bool {
    let Some(named) = call.operations.as_ref().filter(|all| !all.is_empty()) else { return true };
    named.iter().filter_map(|name| name.split_once('.')).any(|(of, operation)| {
        let kind = brief.dataset.get(of).and_then(|d| d.operation.get(operation)?.kind);
        let reads = matches!(kind, Some(OperationKind::Read | OperationKind::Scan | OperationKind::MultiRead));
        !reads && dataset.is_none_or(|dataset| **dataset == *of)
    })
}

/// The calls of a brief by the services at their ends.
struct Links<'a> {
    brief: &'a Brief,
    from: HashMap<Id, Vec<(Id, &'a Call)>>,
    to: HashMap<Id, Vec<&'a Call>>,
}

impl<'a> Links<'a> {
    fn new(brief: &'a Brief) -> Self {
        let mut links = Self { brief, from: HashMap::default(), to: HashMap::default() };
        for (id, call) in &brief.call {
            let Some((from, to)) = ends(call) else { continue };
            links.from.entry(from).or_default().push((*id, call));
            links.to.entry(to).or_default().push(call);
        }
        links
    }

    fn calls_from(&self, service: Id) -> impl Iterator<Item = (Id, &'a Call)> {
        self.from.get(&service).into_iter().flatten().copied()
    }

    /// Whether a service may write to a dataset for one of the calls that `counts`, or for requests from outside.
    fn writes(&self, service: Id, dataset: Id, counts: fn(&Call) -> bool) -> bool {
        let writes = |call: &&Call| counts(call) && may_write(self.brief, call, Some(&dataset));
        let is_webhook = |call: &&Call| call.from.as_ref().is_some_and(|from| is_external(self.brief, from));
        self.to.get(&service).is_none_or(|calls| calls.iter().any(writes) || calls.iter().all(is_webhook))
    }

    /// The services whose requests all belong to workloads that are stated to only read.
    fn only_reading(&self) -> HashSet<Id> {
        let entries = |reads: bool| {
            let own = self.brief.workload.values().filter(move |x| {
                reads == x.mix.as_ref().and_then(|mix| mix.read).is_some_and(|share| share.get() >= 1.0)
            });
            own.filter_map(|x| Some((x.entry_service.as_ref()?.id, ())))
        };
        let consumers =
            self.brief.call.values().filter(|call| !is_awaited(call)).filter_map(|call| Some((ends(call)?.1, ())));
        let others = self.reach(entries(false).chain(consumers));
        self.reach(entries(true)).into_keys().filter(|service| !others.contains_key(service)).collect()
    }

    /// The services that awaited calls reach from the starting points, each with the value of the first that does.
    fn reach<T: Copy>(&self, starts: impl Iterator<Item = (Id, T)>) -> HashMap<Id, T> {
        let mut seen = HashMap::default();
        for (start, value) in starts {
            let mut open = vec![start];
            while let Some(at) = open.pop() {
                if let Entry::Vacant(unseen) = seen.entry(at) {
                    unseen.insert(value);
                    // A webhook of a provider starts a new request.
                    let awaited =
                        self.calls_from(at).filter(|(_, call)| is_awaited(call) && !is_external(self.brief, &at));
                    open.extend(awaited.filter_map(|(_, call)| Some(ends(call)?.1)));
                }
            }
        }
        seen
    }
}

/// The services that write and publish, except those that a transaction of another name describes. A service that
/// only consumes messages is left out: a redelivery repeats both of its steps.
pub(crate) fn publishers(brief: &Brief) -> Vec<Publisher> {
    if brief.queue.is_empty() {
        return Vec::new();
    }
    let links = Links::new(brief);
    let readers = links.only_reading();
    let kind = |queue: &Id| brief.queue.get(queue).and_then(|q| q.kind);
    let publisher = |(id, service): (&Id, &crate::model::brief::Service)| {
        let mut queues: Vec<Id> = Vec::new();
        for queue in links.calls_from(*id).filter(|(_, c)| !is_awaited(c)).filter_map(|(_, c)| c.queue.as_ref()) {
            if kind(&queue.id) != Some(QueueKind::InMemory) && !queues.contains(&queue.id) {
                queues.push(queue.id);
            }
        }
        if queues.is_empty() || queues.iter().any(|queue| kind(queue) == Some(QueueKind::DbOutbox)) {
            return None;
        }
        let written = |d: &Id| brief.dataset.get(d).is_some_and(is_record) && links.writes(*id, *d, is_awaited);
        // An outbox needs a store with transactions, so one of those comes first.
        let lacks_transactions = |d: &Id| {
            let product = brief.dataset.get(d).and_then(|own| own.product);
            product.and_then(|own| own.ability(Ability::Transactions)) == Some(false)
        };
        let store = service.datasets.elements().map(|d| d.id).filter(written).min_by_key(lacks_transactions)?;
        let found = Publisher { service: *id, store, queues };
        (!service.is_external() && !readers.contains(id) && !is_described(brief, &found)).then_some(found)
    };
    brief.service.iter().filter_map(publisher).collect_vec()
}

fn is_described(brief: &Brief, publisher: &Publisher) -> bool {
    use TxnProtocol::{ListenToYourself, Outbox, SagaChoreo, SagaOrchestrated};
    brief.transaction.iter().filter(|(id, _)| **id != publisher.service).any(|(_, t)| {
        let parts = || t.participants.elements().map(|p| p.id);
        let operates = |o: &str| o.split_once('.').is_some_and(|(dataset, _)| *dataset == *publisher.store);
        let about = t.participants.is_none() && t.operations.is_none()
            || parts().any(|part| part == publisher.service || part == publisher.store)
            || t.operations.elements().any(|o| operates(o));
        let relays =
            t.outbox.is_some() || matches!(t.protocol, Some(Outbox | ListenToYourself | SagaChoreo | SagaOrchestrated));
        about && relays || parts().any(|part| publisher.queues.contains(&part))
    })
}

/// Whether a call is retried after failures that leave open whether the request was executed.
fn retries_blindly(call: &Call) -> bool {
    let unsure = |on: &RetryOn| matches!(on, RetryOn::Timeout | RetryOn::UnavailableAfterSend);
    // A named product decides for itself which failures it retries.
    let by_conditions = call.retry_on.as_ref().map_or(call.via.is_none(), |on| on.iter().any(unsure));
    call.attempts.is_some_and(|n| n > 1) && by_conditions
}

/// The calls to external services that a redelivery or a retry can repeat.
pub(crate) fn repeated_effects(brief: &Brief) -> Vec<RepeatedEffect> {
    let effect =
        |call: &Call| ends(call).is_some_and(|(_, to)| is_external(brief, &to)) && may_write(brief, call, None);
    if !brief.call.values().any(effect) {
        return Vec::new();
    }
    let delivers_again = |id: Id| {
        let queue = brief.queue.get(&id)?;
        let again = queue.delivery.map_or(queue.kind != Some(QueueKind::InMemory), |d| d == Delivery::AtLeastOnce);
        // A consumer that acknowledges on receipt can still send a failed job again.
        let is_retried = matches!(queue.max_receives, Some(Or::A(2..)));
        (again || is_retried).then_some(Repeat::Redelivery(id))
    };
    let redelivery = |call: &Call| delivers_again(call.queue.as_ref().filter(|_| !is_awaited(call))?.id);
    // A call may also end at the queue, which then names its consumer.
    let consumer = |call: &Call| {
        let id = Some(ends(call)?.1).filter(|id| !brief.service.contains_key(id))?;
        Some((brief.queue.get(&id)?.on.as_ref()?.id, delivers_again(id)?))
    };
    let retry = |id: &Id, call: &Call| retries_blindly(call).then_some(Repeat::Retry(*id));
    let redelivered =
        brief.call.values().filter_map(|call| consumer(call).or_else(|| Some((ends(call)?.1, redelivery(call)?))));
    // A callee that recognises repetitions does not pass them on.
    let passed_on = brief.call.iter().filter(|(_, call)| call.idempotency.as_ref().is_none_or(|i| i.mode.is_none()));
    let retried = passed_on.filter_map(|(id, call)| Some((ends(call)?.1, retry(id, call)?)));
    let repeated = Links::new(brief).reach(redelivered.chain(retried));
    let found = |(id, call): (&Id, &Call)| {
        let above = repeated.get(&ends(call)?.0).copied().filter(|_| is_awaited(call));
        let by_queue = above.filter(|cause| matches!(cause, Repeat::Redelivery(_)));
        // The library of such a call may retry, by its known default or by one that the brief does not state.
        let is_unsafe = call.idempotency.as_ref().is_some_and(|own| own.mode == Some(IdempotencyMode::None));
        let by_client = if is_unsafe && call.attempts.is_none() { Some(Repeat::Client) } else { None };
        let cause = redelivery(call).or(by_queue).or_else(|| retry(id, call)).or(above).or(by_client)?;
        Some(RepeatedEffect { call: *id, cause })
    };
    brief.call.iter().filter(|(_, call)| effect(call)).filter_map(found).collect_vec()
}

/// The datasets that several services may write, with these services. A guarded invariant or a transaction on the
/// dataset says how their writes are ordered.
pub(crate) fn shared_datasets(brief: &Brief) -> Vec<(Id, Vec<Id>)> {
    let mut users: HashMap<Id, Vec<Id>> = HashMap::default();
    for (id, service) in brief.service.iter().filter(|(_, s)| !s.is_external()) {
        service.datasets.elements().for_each(|d| users.entry(d.id).or_default().push(*id));
    }
    users.retain(|_, services| services.len() > 1);
    if users.is_empty() {
        return Vec::new();
    }
    let links = Links::new(brief);
    let operations = brief.transaction.values().flat_map(|t| t.operations.elements());
    let in_transaction: HashSet<&str> = operations.filter_map(|o| Some(o.split_once('.')?.0)).collect();
    let shared = |(id, dataset): (&Id, &Dataset)| {
        let mut writers = users.remove(id)?;
        writers.retain(|service| links.writes(*service, *id, |_| true));
        let guarded = dataset.invariants.elements().any(|i| i.guard.is_some_and(|g| g != InvariantGuard::None));
        let ordered = guarded || in_transaction.contains(&**id);
        (writers.len() > 1 && is_record(dataset) && !ordered).then_some((*id, writers))
    };
    brief.dataset.iter().filter_map(shared).collect_vec()
}

/// For each external service that requests wait for, the first call to it.
pub(crate) fn provider_calls(brief: &Brief) -> Vec<Id> {
    if !brief.service.values().any(Service::is_external) {
        return Vec::new();
    }
    let entries = brief.workload.values().filter_map(|x| Some((x.entry_service.as_ref()?.id, ())));
    let reached = Links::new(brief).reach(entries);
    let mut providers = HashSet::default();
    let mut first = |call: &Call| {
        ends(call).is_some_and(|(from, to)| {
            is_awaited(call) && reached.contains_key(&from) && is_external(brief, &to) && providers.insert(to)
        })
    };
    brief.call.iter().filter(|(_, call)| first(call)).map(|(id, _)| *id).collect_vec()
}

/// The services that wait for two or more services of the system, each with these calls, in the order of the file.
pub(crate) fn forks(brief: &Brief) -> Vec<(Id, Vec<Id>)> {
    let links = Links::new(brief);
    let branch = |call: &Call| is_awaited(call) && ends(call).is_some_and(|(_, to)| !is_external(brief, &to));
    let fork = |service: &Id| {
        let calls: Vec<Id> =
            links.calls_from(*service).filter(|(_, call)| branch(call)).map(|(id, _)| id).collect_vec();
        (calls.len() > 1).then_some((*service, calls))
    };
    brief.service.keys().filter_map(fork).collect_vec()
}

/// The store of money or stock that the caller of a provider also writes, unless a transaction that `counts` covers
/// the provider.
pub(crate) fn store_beside_provider(brief: &Brief, call: &str, counts: impl Fn(&Id) -> bool) -> Option<Id> {
    let (from, to) = ends(brief.call.get(call).filter(|call| is_awaited(call))?)?;
    let is_covered = brief.transaction.iter().any(|(id, transaction)| {
        counts(id) && transaction.participants.as_ref().is_none_or(|all| all.iter().any(|part| part.id == to))
    });
    let is_valuable = |id: &Id| {
        brief.dataset.get(id).is_some_and(|d| matches!(d.class, Some(DataClass::Money | DataClass::Inventory)))
    };
    let stores = brief.service.get(&from).filter(|_| is_external(brief, &to) && !is_covered)?.datasets.as_ref()?;
    stores.iter().map(|store| store.id).find(is_valuable)
}

/// The provider that a service waits for beside a write of money or stock, if the brief has no transaction for both.
pub(crate) fn uncoordinated_provider<'a>(service: &ServiceView<'a>) -> Option<(CallView<'a>, Id)> {
    let system = service.system();
    let mut calls = system.calls_from(service.id).filter(|c| c.callee().is_some_and(|to| to.is_external()));
    calls.find_map(|call| store_beside_provider(system.written(), call.id, |_| true).map(|store| (call, store)))
}
