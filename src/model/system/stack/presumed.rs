//! The defaults of the components that a brief names. Code can override each, so none counts as stated.

use foldhash::HashMap;
use indexmap::{IndexMap, IndexSet};

use super::{Stack, Used, client_of, queues_of, runner_of, thread_limit};
use crate::collect::CollectVec;
use crate::model::brief::catalogue::stack::{Aspect, ComponentKind, Fact, Threads};
use crate::model::brief::{
    Brief, Call, Edit, Id, NoneWord, Or, ResourceLimitKind, RetryOn, Span, Value, apply, entry, field_at,
};
use crate::model::system::{FieldRef, Origin, System};
use crate::text::{count, join};

/// A default for one field.
#[derive(Debug, Clone)]
pub(crate) struct Presumed {
    pub at: FieldRef,
    pub value: Value,
    pub of: Used,
    /// `None` for a detail of another default, such as the backoff between its attempts.
    pub aspect: Option<Aspect>,
    /// The edits that create its table, where the brief lacks that.
    pub table: Vec<Edit>,
}

impl Presumed {
    /// The edits that state it.
    pub fn edits(&self) -> Vec<Edit> {
        let mut edits = self.table.clone();
        edits.push(Edit::set(self.at.to_string(), self.value.clone()));
        edits
    }

    /// Whether it gives a field, or the table of that field.
    pub fn gives(&self, at: &FieldRef) -> bool {
        let rest = at.field.strip_prefix(self.at.field);
        (at.kind, at.id) == (self.at.kind, self.at.id)
            && rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
    }

    /// As it is typed.
    pub fn shown(&self) -> String {
        entry::shown(&self.value)
    }

    /// Whether its row belongs on the card even if nothing else asks for it.
    pub fn is_notable(&self) -> bool {
        matches!(self.aspect, Some(Aspect::Timeout | Aspect::Pool | Aspect::Deliveries | Aspect::Visibility))
    }

    /// For a time: whether it is not "none".
    pub fn is_finite(&self) -> bool {
        self.value.as_str().is_some_and(|time| Span::parse(time).is_ok())
    }

    /// "a timeout of 600s"; `None` for a detail.
    fn in_words(&self) -> Option<String> {
        let value = self.shown();
        let number = self.value.as_integer().unwrap_or_default().unsigned_abs();
        let is_finite = self.is_finite();
        let words = match self.aspect? {
            Aspect::Timeout | Aspect::PoolWait if is_finite => format!("a timeout of {value}"),
            Aspect::Timeout | Aspect::PoolWait => "no timeout".to_owned(),
            Aspect::Deadline => format!("a deadline of {value}"),
            Aspect::Attempts | Aspect::Deliveries => count(number, "attempt"),
            Aspect::Pool => format!("a pool of {value}"),
            Aspect::IdleTimeout | Aspect::KeepAlive if is_finite => format!("idle connections for {value}"),
            Aspect::IdleTimeout | Aspect::KeepAlive => "idle connections without a limit".to_owned(),
            Aspect::Threads | Aspect::Concurrency => format!("{value} at once"),
            Aspect::TimeLimit => format!("a time limit of {value}"),
            Aspect::RetrySpan => format!("retries over {value}"),
            Aspect::Delivery => value.replace('_', " "),
            Aspect::Visibility => format!("a redelivery after {value}"),
            Aspect::DeadLetters if self.value.as_bool() == Some(true) => "a set of failed jobs".to_owned(),
            Aspect::DeadLetters => "no dead-letter queue".to_owned(),
        };
        // A brief does not tell threads from processes.
        let needs_threads = self.of.fact(self.aspect?).is_some_and(|fact| fact.threads == Some(Threads::Several));
        Some(if needs_threads { words + ", if it runs threads" } else { words })
    }
}

/// Some defaults in words for each component of a service: "3 x 600s and a pool of 10".
pub(crate) fn by_component(defaults: &[&Presumed]) -> Vec<(Used, String)> {
    let mut groups: IndexMap<(Id, &str), (Used, IndexSet<String>)> = IndexMap::new();
    for own in defaults {
        let of_call = |aspect| defaults.iter().find(|other| other.at.id == own.at.id && other.aspect == Some(aspect));
        let words = match (own.aspect, of_call(Aspect::Attempts), of_call(Aspect::Timeout)) {
            (Some(Aspect::Attempts | Aspect::Timeout), Some(attempts), Some(timeout)) if timeout.is_finite() => {
                Some(format!("{} x {}", attempts.shown(), timeout.shown()))
            }
            _ => own.in_words(),
        };
        groups.entry((own.of.by, own.of.component.name())).or_insert((own.of, IndexSet::new())).1.extend(words);
    }
    groups.into_values().map(|(used, words)| (used, join(words, "and"))).collect_vec()
}

/// The brief as it would be if all its defaults were confirmed; `None` if it has none.
pub(crate) fn with_defaults(w: &System<'_>) -> Option<Brief> {
    if w.presumed().is_empty() {
        return None;
    }
    let mut brief = w.written().detached();
    apply(&mut brief, &w.presumed().iter().flat_map(Presumed::edits).collect_vec()).ok()?;
    Some(brief)
}

pub(super) fn all(w: &System<'_>) -> Vec<Presumed> {
    let brief = w.written();
    let mut found = Found { w, all: Vec::new() };
    let stacks = brief.service.keys().map(|id| Stack::of(brief, *id)).filter(|own| !own.named.is_empty()).collect_vec();
    if stacks.is_empty() {
        return Vec::new();
    }
    for (id, call) in &brief.call {
        // The defaults of `via` count as stated, and are in use already.
        if call.via.is_none()
            && let Some(client) = client_of(brief, call)
        {
            found.call(*id, call, client);
        }
    }
    for stack in &stacks {
        found.service(stack.service, &stack.hosts(brief));
    }
    for id in brief.queue.keys() {
        if let Some(runner) = runner_of(brief, *id) {
            found.queue(*id, runner);
        }
    }
    found.all
}

/// The default timeouts of the calls that state none.
pub(super) fn timeouts(brief: &Brief) -> HashMap<Id, Or<Span, NoneWord>> {
    let mut all = HashMap::default();
    for (id, call) in brief.call.iter().filter(|(_, call)| call.timeout.is_none() && call.via.is_none()) {
        let Some(default) = client_of(brief, call).and_then(|client| client.timeout()?.value()) else { continue };
        all.insert(*id, Span::parse(default).map_or(Or::B(NoneWord::None), Or::A));
    }
    all
}

struct Found<'a> {
    w: &'a System<'a>,
    all: Vec<Presumed>,
}

/// The default of a fact as the value of a field.
fn value_of(fact: Option<&Fact>, at: &FieldRef) -> Option<Value> {
    entry::parse(&(field_at(&at.to_string())?.ty)(), fact?.value()?).ok()
}

impl Found<'_> {
    fn add(&mut self, at: FieldRef, value: Option<Value>, of: Used, aspect: Option<Aspect>) -> Option<&mut Presumed> {
        if self.w.written().has(&at.to_string()) || self.w.set_aside(&at) == Some(Origin::NotApplicable) {
            return None;
        }
        self.all.push(Presumed { at, value: value?, of, aspect, table: Vec::new() });
        self.all.last_mut()
    }

    fn add_fact(&mut self, entity: Id, of: Used, aspect: Aspect) -> Option<&mut Presumed> {
        let (table, field) = aspect.field()?;
        let at = FieldRef::entity(table, &entity).field(field);
        self.add(at, value_of(of.fact(aspect), &at), of, Some(aspect))
    }

    fn call(&mut self, id: Id, call: &Call, client: Used) {
        let at = FieldRef::entity("call", &id);
        // A stated deadline ends the call, whatever the default timeout.
        if call.deadline.is_none() {
            let timeout = at.field("timeout");
            self.add(timeout, value_of(client.timeout(), &timeout), client, Some(Aspect::Timeout));
            if client.fact(Aspect::Timeout).is_some()
                && let Some(deadline) = self.add_fact(id, client, Aspect::Deadline)
            {
                deadline.table.push(Edit::set(at.field("deadline.source").to_string(), "fixed"));
            }
        }
        self.retries(at, call, client);
        self.add_fact(id, client, Aspect::IdleTimeout);
        let mut limits = self.w.written().limit.values();
        if !limits.any(|own| own.service == call.from && own.kind == Some(ResourceLimitKind::Pool)) {
            self.add_fact(id, client, Aspect::Pool);
        }
    }

    fn retries(&mut self, at: FieldRef, call: &Call, client: Used) {
        let Some(usual) = value_of(client.fact(Aspect::Attempts), &at.field("attempts")) else { return };
        let attempts = usual.as_integer().unwrap_or(1).unsigned_abs();
        let is_configured = call.retry_on.is_some() || call.backoff.is_some() || call.retry_budget.is_some();
        // Either shows a policy of the author.
        if call.attempts.is_some_and(|stated| stated != attempts) || attempts == 1 && is_configured {
            return;
        }
        let retry = &client.component.retry;
        // Attempts that the callee refuses at once take no time, and multiply no work.
        let is_refusal = |on: RetryOn| matches!(on, RetryOn::ConnectFail | RetryOn::Unavailable);
        if attempts > 1 && !retry.on.is_empty() && retry.on.iter().all(|on| is_refusal(on.0)) {
            return;
        }
        self.add(at.field("attempts"), Some(usual), client, Some(Aspect::Attempts));
        if attempts == 1 {
            return;
        }
        // A stated condition holds for writes too, which such a client spares.
        if !retry.on.is_empty() && !retry.writes_once {
            let words = retry.on.iter().map(|on| on.0.word()).collect_vec();
            self.add(at.field("retry_on"), Some(words.into()), client, None);
        }
        if let Some(own) = &retry.backoff {
            let mut table = toml::Table::new();
            let kind = if own.factor.is_none() { "fixed" } else { "exponential" };
            table.insert("kind".to_owned(), kind.into());
            table.insert("base".to_owned(), own.base.0.to_string().into());
            table.extend(own.factor.map(|factor| ("factor".to_owned(), factor.into())));
            table.extend(own.cap.map(|cap| ("cap".to_owned(), cap.0.to_string().into())));
            table.insert("jitter".to_owned(), own.jitter.map_or("none", |jitter| jitter.0.word()).into());
            self.add(at.field("backoff"), Some(table.into()), client, None);
        }
        if let Some(tokens) = retry.tokens {
            let fields: [(&str, Value); 3] =
                [("kind", "token_bucket".into()), ("tokens", tokens.size.into()), ("cost", tokens.cost.into())];
            let table = toml::Table::from_iter(fields.map(|(key, value)| (key.to_owned(), value)));
            self.add(at.field("retry_budget"), Some(table.into()), client, None);
        }
    }

    fn service(&mut self, id: Id, hosts: &[Used]) {
        let host_of = |aspect| hosts.iter().copied().find(|host| host.fact(aspect).is_some());
        for aspect in [Aspect::KeepAlive, Aspect::TimeLimit] {
            if let Some(host) = host_of(aspect) {
                self.add_fact(id, host, aspect);
            }
        }
        for aspect in [Aspect::Threads, Aspect::Concurrency] {
            if let Some(host) = host_of(aspect) {
                return self.threads(id, host, aspect);
            }
        }
    }

    fn threads(&mut self, service: Id, host: Used, aspect: Aspect) {
        let brief = self.w.written();
        let stated = thread_limit(brief, service);
        let limit = stated.unwrap_or_else(|| Id::from(&*format!("{service}-threads")));
        if stated.is_none() {
            // A measured capacity says more than a default.
            let is_measured = brief.service.get(&service).is_some_and(|own| {
                own.capacity.is_some() || own.instance_capacity.is_some() || own.util_peak.is_some()
            });
            let is_counted = queues_of(brief, service)
                .any(|id| brief.queue.get(&id).is_some_and(|own| own.consumers.is_some() || own.rate_out.is_some()));
            if is_measured || is_counted || brief.limit.contains_key(&limit) || !crate::model::brief::is_id(&limit) {
                return;
            }
        }
        let mut table = Vec::new();
        if stated.is_none() {
            let scope = if aspect == Aspect::Threads { "instance" } else { "fleet" };
            for (field, value) in [("service", service.text()), ("kind", "threads"), ("scope", scope)] {
                table.push(Edit::set(format!("limit.{limit}.{field}"), value));
            }
        }
        let has_limit = match self.add_fact(limit, host, aspect) {
            Some(threads) => {
                threads.table.clone_from(&table);
                true
            }
            None => stated.is_some(),
        };
        if has_limit && aspect == Aspect::Threads && host.component.kind != ComponentKind::Jobs {
            self.add(FieldRef::entity("limit", &limit).field("waits"), Some(true.into()), host, None);
        }
    }

    fn queue(&mut self, id: Id, runner: Used) {
        let stated = self.w.written().queue.get(&id);
        // The time of the retries follows from their number.
        let has_own_retries = stated.is_some_and(|own| own.max_receives.is_some());
        for aspect in [Aspect::Delivery, Aspect::Deliveries, Aspect::Visibility, Aspect::DeadLetters] {
            self.add_fact(id, runner, aspect);
        }
        if !has_own_retries {
            self.add_fact(id, runner, Aspect::RetrySpan);
        }
    }
}
