//! The components of each service: the one that serves its requests, and the one that makes each of its calls.

mod presumed;
mod via;

pub(crate) use presumed::{Presumed, by_component, with_defaults};
pub(crate) use via::{retrying, via_place};

use foldhash::HashMap;

use super::fact::FieldRef;
use super::facts::{CallView, QueueView, ServiceView};
use super::resolved::System;
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::catalogue::named_in;
use crate::model::brief::catalogue::stack::{Aspect, Callee, Component, ComponentKind, Fact, Language, Threads};
use crate::model::brief::{
    Brief, Call, Id, NoneWord, Or, QueueKind, ResourceLimitKind, ServiceState, Span, StoreProduct,
};

/// A component in one place, where only some of its facts hold.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Used {
    pub component: &'static Component,
    /// The service that uses it; for a broker, the queue.
    pub by: Id,
    /// Whether it is only the usual choice for what the brief names.
    pub is_implied: bool,
    language: Option<Language>,
    store: Option<StoreProduct>,
    threads: Option<Threads>,
}

impl Used {
    fn new(component: &'static Component, by: Id) -> Self {
        Self { component, by, is_implied: false, language: None, store: None, threads: None }
    }

    /// Whether it is the client of a provider, for a caller whose language is not known.
    pub fn is_guessed(&self) -> bool {
        self.is_implied && self.component.kind == ComponentKind::Provider
    }

    pub fn fact(&self, aspect: Aspect) -> Option<&'static Fact> {
        let holds = |fact: &&Fact| {
            fact.about == Some(aspect)
                && (fact.language.is_none() || fact.language == self.language)
                && (fact.threads.is_none() || fact.threads == self.threads)
                && (fact.to.is_empty() || fact.to.iter().any(|to| self.store.is_some_and(|own| is_same(own, to.0))))
        };
        self.component.facts.iter().find(holds)
    }

    /// The time after which it gives up an attempt. The deadline of a proxy that has no other limit is that time.
    pub fn timeout(&self) -> Option<&'static Fact> {
        match self.fact(Aspect::Timeout) {
            None if self.component.kind == ComponentKind::Proxy => self.fact(Aspect::Deadline),
            found => found,
        }
    }

    /// The field that names the stack of its service.
    pub fn field(&self) -> FieldRef {
        FieldRef::entity("service", &self.by).field("built_with")
    }

    /// With the language, for a client that exists in several.
    pub fn title(&self) -> String {
        match self.language {
            Some(language) if self.component.kind == ComponentKind::Provider => {
                format!("{} for {}", self.component.title, language.title())
            }
            _ => self.component.title.clone(),
        }
    }
}

fn is_same(a: StoreProduct, b: StoreProduct) -> bool {
    std::ptr::eq(a.record(), b.record())
}

/// The components that a service names: in `built_with`, by its own name, and by that of its queue.
pub(crate) fn components(brief: &Brief, service: Id) -> Vec<&'static Component> {
    let Some(own) = brief.service.get(&service) else { return Vec::new() };
    let mut all = own.built_with.elements().filter_map(|name| Component::named(name)).collect_vec();
    // An unknown name says that the part is not what its name suggests.
    let is_all_known = all.len() == own.built_with.elements().count();
    let mut by_name = Component::of_part(&service);
    if by_name.is_none() && own.is_external() {
        let mut words = service.split(['-', '_']).filter_map(Component::of_part);
        by_name = words.find(|named| named.kind == ComponentKind::Provider);
    }
    if let Some(named) = by_name
        && is_all_known
        && all.iter().all(|stated| stated.kind != named.kind)
    {
        all.push(named);
    }
    let is_runner = |own: &&Component| own.kind == ComponentKind::Jobs;
    if is_all_known && !all.iter().any(is_runner) {
        all.extend(queues_of(brief, service).filter_map(|queue| Component::of_part(&queue)).find(is_runner));
    }
    all
}

/// The components of one service.
struct Stack {
    service: Id,
    named: Vec<&'static Component>,
}

impl Stack {
    fn of(brief: &Brief, service: Id) -> Self {
        Self { service, named: components(brief, service) }
    }

    fn first(&self, kind: ComponentKind) -> Option<&'static Component> {
        self.named.iter().copied().find(|own| own.kind == kind)
    }

    fn implied(&self) -> impl Iterator<Item = &'static Component> {
        self.named.iter().flat_map(|own| &own.uses).filter_map(|name| Component::named(name))
    }

    fn language(&self) -> Option<Language> {
        self.named.iter().find_map(|own| own.language)
    }

    /// A proxy beside a program receives its requests, and makes none of its calls.
    fn proxy(&self) -> Option<&'static Component> {
        if self.language().is_some() { None } else { self.first(ComponentKind::Proxy) }
    }

    /// Those that decide how it takes its work, the one with the last word first.
    fn hosts(&self, brief: &Brief) -> Vec<Used> {
        let named = |component| Used::new(component, self.service);
        let takes_jobs = queues_of(brief, self.service).next().is_some();
        let is_called = brief.call.values().any(|call| call.to.as_deref() == Some(&self.service) && is_awaited(call))
            || brief.workload.values().any(|own| own.entry_service.as_deref() == Some(&self.service));
        let mut all = Vec::new();
        if let Some(runner) = self.first(ComponentKind::Jobs)
            && takes_jobs
        {
            all.push(named(runner));
        } else if let Some(host) = self.first(ComponentKind::Server).or(self.first(ComponentKind::Platform)) {
            all.push(named(host));
        } else if let Some(proxy) = self.proxy() {
            all.push(named(proxy));
        } else if is_called || !takes_jobs {
            all.extend(self.first(ComponentKind::Framework).map(named));
            let server = self.implied().find(|own| own.kind == ComponentKind::Server);
            all.extend(server.map(|own| Used { is_implied: true, ..named(own) }));
        }
        let by_default = all.iter().find_map(|host| host.fact(Aspect::Threads)?.default.as_ref()?.parse().ok());
        let threads = match stated_threads(brief, self.service).or(by_default) {
            Some(1) => Some(Threads::One),
            Some(_) => Some(Threads::Several),
            None => None,
        };
        for host in &mut all {
            host.threads = threads;
        }
        all
    }

    fn client_of_provider(&self, provider: &'static Component) -> Used {
        let usual = provider.facts.iter().find_map(|fact| fact.language);
        let is_implied = self.language().is_none();
        Used { language: self.language().or(usual), is_implied, ..Used::new(provider, self.service) }
    }

    fn client(&self, serves: &dyn Fn(&Callee) -> bool) -> Option<Used> {
        let fits = |own: &&Component| own.kind == ComponentKind::Client && own.calls.iter().any(serves);
        if let Some(named) = self.named.iter().copied().find(fits) {
            return Some(Used::new(named, self.service));
        }
        if let Some(proxy) = self.proxy().filter(|own| own.calls.iter().any(serves)) {
            return Some(Used::new(proxy, self.service));
        }
        let implied = self.implied().find(fits)?;
        Some(Used { is_implied: true, ..Used::new(implied, self.service) })
    }
}

fn is_awaited(call: &Call) -> bool {
    call.r#async != Some(true) && call.queue.is_none()
}

fn thread_limit(brief: &Brief, service: Id) -> Option<Id> {
    let mut own = brief.limit.iter().filter(|(_, limit)| limit.service.as_deref() == Some(&service));
    own.find(|(_, limit)| limit.kind == Some(ResourceLimitKind::Threads)).map(|(id, _)| *id)
}

fn stated_threads(brief: &Brief, service: Id) -> Option<u64> {
    match brief.limit.get(&thread_limit(brief, service)?)?.limit? {
        Or::A(count) => Some(count),
        Or::B(_) => None,
    }
}

/// The queues of a broker from which a service takes its work.
fn queues_of(brief: &Brief, service: Id) -> impl Iterator<Item = Id> {
    let is_own = move |queue: &crate::model::brief::Queue| {
        queue.on.as_deref() == Some(&service) && queue.kind != Some(QueueKind::InMemory)
    };
    brief.queue.iter().filter(move |(_, queue)| is_own(queue)).map(|(id, _)| *id)
}

/// The kind of part that a call reaches, which decides its client.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Receiver {
    Service,
    Store,
    Broker,
}

fn receiver_of(brief: &Brief, call: &Call) -> Option<(Receiver, Id)> {
    Some(match brief.callee(call.to.as_ref()?)? {
        // An import describes a store as a service with a dataset of the same name.
        ("service", id) if !holds_data(brief, id) => (Receiver::Service, id),
        ("queue", id) => (Receiver::Broker, id),
        (_, id) => (Receiver::Store, id),
    })
}

/// The library or proxy that makes a call.
fn client_of(brief: &Brief, call: &Call) -> Option<Used> {
    let caller = call.from.as_ref()?.id;
    if let Some(first) = call.via.elements().next() {
        return Some(Used::new(first.component(), caller));
    }
    let (receiver, callee) = receiver_of(brief, call)?;
    let stack = Stack::of(brief, caller);
    if receiver != Receiver::Service {
        return if stack.named.is_empty() { None } else { client_of_store(brief, &stack, receiver, callee) };
    }
    if !is_awaited(call) {
        return None;
    }
    let mut provider =
        Stack::of(brief, callee).named.first().copied().filter(|own| own.kind == ComponentKind::Provider);
    if provider.is_none() && brief.service.get(&callee)?.is_external() && calls_one_provider(brief, caller) {
        provider = stack.first(ComponentKind::Provider);
    }
    match provider {
        Some(provider) if stack.proxy().is_none() => Some(stack.client_of_provider(provider)),
        _ => stack.client(&|callee| *callee == Callee::Service),
    }
}

fn holds_data(brief: &Brief, service: Id) -> bool {
    let is_stateful = brief.service.get(&service).is_some_and(|own| own.state == Some(ServiceState::Stateful));
    is_stateful || brief.dataset.get(&service).is_some_and(|own| own.product.is_some())
}

fn calls_one_provider(brief: &Brief, caller: Id) -> bool {
    let callees = brief.call.values().filter(|call| call.from.as_deref() == Some(&caller));
    let providers = callees.filter_map(|call| brief.service.get(call.to.as_ref()?)).filter(|to| to.is_external());
    providers.count() == 1
}

/// The product whose protocol a store speaks, or else its host.
fn engine_of(brief: &Brief, store: Id) -> Option<StoreProduct> {
    let stated = brief.dataset.get(&store).and_then(|own| own.engine.or(own.product));
    let named = stated.or_else(|| named_in(&store).map(|(product, engine)| engine.unwrap_or(product)));
    std::iter::successors(named, |own| own.engine()).last()
}

/// The job runner of a queue, or else its broker, if the consumer names its stack.
fn runner_of(brief: &Brief, queue: Id) -> Option<Used> {
    let worker = brief.queue.get(&queue).filter(|own| own.kind != Some(QueueKind::InMemory))?.on.as_ref()?.id;
    let stack = Stack::of(brief, worker);
    if stack.named.is_empty() {
        return None;
    }
    let store = engine_of(brief, queue);
    match stack.first(ComponentKind::Jobs) {
        Some(runner) => Some(Used { store, ..Used::new(runner, worker) }),
        None => Some(Used::new(Component::named(&format!("{}_queue", store?))?, queue)),
    }
}

fn client_of_store(brief: &Brief, stack: &Stack, receiver: Receiver, store: Id) -> Option<Used> {
    let engine = engine_of(brief, store)?;
    // A job runner brings its own client for a database that serves as its broker.
    if receiver == Receiver::Broker && !engine.carries_messages() {
        return None;
    }
    let serves = |callee: &Callee| match *callee {
        Callee::Store(own) => is_same(own, engine) || own.record().hosts.iter().any(|host| host.0 == engine),
        Callee::Service => false,
    };
    Some(Used { store: Some(engine), ..stack.client(&serves)? })
}

impl CallView<'_> {
    /// The library or proxy that makes it: the first of `via`, else that of its provider, else one of its caller.
    pub(crate) fn made_with(&self) -> Option<Used> {
        let brief = self.system().written();
        client_of(brief, brief.call.get(self.id)?)
    }

    /// The default timeout of its library or proxy.
    pub(crate) fn timeout_of_client(&self) -> Option<Or<Span, NoneWord>> {
        self.system().client_timeouts().get(self.id).copied()
    }
}

impl QueueView<'_> {
    /// The job runner that takes its messages, or else its broker.
    pub(crate) fn runner(&self) -> Option<Used> {
        runner_of(self.system().written(), *self.id)
    }
}

impl ServiceView<'_> {
    /// Its server, platform or job runner, the one with the last word first.
    pub(crate) fn hosts(&self) -> Vec<Used> {
        let brief = self.system().written();
        let stack = Stack::of(brief, *self.id);
        if stack.named.is_empty() { Vec::new() } else { stack.hosts(brief) }
    }

    /// Whether a cloud runs it without instances that the brief could count.
    pub(crate) fn is_managed(&self) -> bool {
        is_managed(self.system().written(), *self.id)
    }
}

/// The same for a brief. Stated instances show that the name of the part misleads.
pub(crate) fn is_managed(brief: &Brief, service: Id) -> bool {
    let is_counted = brief.service.get(&service).is_some_and(|own| own.replicas.is_some() || own.sites.is_some());
    !is_counted && components(brief, service).iter().any(|own| own.is_managed)
}

impl System<'_> {
    /// The defaults of its components for the fields that the brief does not state.
    pub(crate) fn presumed(&self) -> &[Presumed] {
        self.memo.presumed.get_or_init(|| presumed::all(self))
    }

    fn client_timeouts(&self) -> &HashMap<Id, Or<Span, NoneWord>> {
        self.memo.client_timeouts.get_or_init(|| presumed::timeouts(self.written()))
    }

    /// The words for a wait that no stated value ends. The default of a library or proxy may still end it.
    pub(crate) fn without_timeout(&self) -> &'static str {
        let may_end = self.client_timeouts().values().any(|timeout| timeout.value().is_some());
        if may_end { "without a stated timeout" } else { "without a timeout" }
    }
}
