//! A flow implies its service, providers, caches, queues and calls, so that they need no tables of their own.

use dsbench_core::text::nearest;
use dsbench_flows::design::identifier;
use dsbench_flows::syntax::{Form, Item, flatten};

use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::catalogue::Kind;
use crate::model::brief::{Brief, Edit, Id, StoreProduct, Value, apply, is_id, to_id};

const KINDS: [&str; 3] = ["service", "dataset", "queue"];
/// Beside the names of brokers.
const QUEUE_NAMES: [&str; 6] = ["queue", "topic", "bus", "broker", "events", "jobs"];

/// The edits that add what the flows use and the brief lacks.
pub(crate) fn implied_parts(brief: &Brief) -> Vec<Edit> {
    if brief.flow.is_empty() {
        return Vec::new();
    }
    let mut parts = Parts { written: brief, brief: brief.clone(), edits: Vec::new() };
    for service in brief.flow.values().filter_map(|flow| flow.service.as_ref()) {
        if is_id(service) && parts.is_new(&["service"], &identifier(service)) {
            parts.add("service", service, []);
        }
    }
    let bodies = brief.flow.values().map(|flow| (flow.service.as_ref().map(|own| own.id), flow.body())).collect_vec();
    let steps =
        || bodies.iter().flat_map(|(service, body)| flatten(body).into_iter().map(move |item| (*service, item)));
    steps().for_each(|(_, item)| parts.declare(item));
    for (service, item) in steps() {
        if let Some(service) = service.filter(|id| parts.brief.service.get(id).is_some()) {
            parts.connect(service, item);
        }
    }
    parts.edits
}

/// Some edits, and behind them those for the parts that the changed flows imply.
pub fn with_implied_parts(brief: &Brief, mut edits: Vec<Edit>) -> Vec<Edit> {
    if edits.iter().any(|edit| edit.path().starts_with("flow.")) {
        edits.extend(crate::model::brief::with_edits(brief, &edits).iter().flat_map(implied_parts));
    }
    edits
}

struct Parts<'a> {
    written: &'a Brief,
    /// With the edits so far.
    brief: Brief,
    edits: Vec<Edit>,
}

impl Parts<'_> {
    fn set(&mut self, path: String, value: Value) {
        let edit = [Edit::set(path, value)];
        if apply(&mut self.brief, &edit).is_ok() {
            self.edits.extend(edit);
        }
    }

    fn add(&mut self, kind: &str, id: &str, fields: impl IntoIterator<Item = (&'static str, Value)>) {
        let table: toml::Table = fields.into_iter().map(|(key, value)| (key.to_owned(), value)).collect();
        self.set(format!("{kind}.{id}"), table.into());
    }

    /// A name near a known one is a typing error, which the reader or the compiler reports.
    fn is_new(&self, kinds: &[&str], name: &str) -> bool {
        let known = if kinds == KINDS { &self.brief } else { self.written };
        let names: Vec<String> = kinds.iter().flat_map(|kind| known.ids(kind)).map(|id| identifier(id)).collect_vec();
        kinds.iter().all(|kind| self.brief.part(kind, name).is_none())
            && nearest(name, names.iter().map(String::as_str)).is_none_or(|near| strsim::osa_distance(near, name) > 1)
    }

    /// The services that handle the messages of a part.
    fn consumers(&self, part: &str, message: &str) -> Vec<Id> {
        let trigger = Some(format!("{part}.{message}"));
        let handlers = self.written.flow.values().filter(|flow| flow.on.as_deref().map(identifier) == trigger);
        handlers.filter_map(|flow| Some(flow.service.as_ref()?.id)).collect_vec()
    }

    fn declare(&mut self, item: &Item) {
        let Some(request) = item.request().filter(|request| self.is_new(&KINDS, &request.part.name())) else { return };
        let (part, id) = (request.part.name(), to_id(&request.part.text));
        let product = part.parse::<StoreProduct>().ok();
        match &request.form {
            Form::Command if request.is_sql() => {}
            Form::Command => {
                let product = product.or_else(|| {
                    part.split('_')
                        .filter_map(|word| word.parse().ok())
                        .find(|own: &StoreProduct| own.kind() == Kind::InMemory)
                });
                let class = part.contains("cache").then(|| ("class", "cache".into()));
                self.add(
                    "dataset",
                    &id,
                    product.map(|product| ("product", product.word().into())).into_iter().chain(class),
                );
            }
            Form::Named { name, .. }
                if product.is_some_and(StoreProduct::carries_messages)
                    || part.split('_').any(|word| QUEUE_NAMES.contains(&word)) =>
            {
                let consumer = self.consumers(&part, &name.name()).first().map(|service| ("on", service.text().into()));
                self.add("queue", &id, consumer);
            }
            Form::Named { .. } => self.add("service", &id, [("external", true.into())]),
        }
    }

    fn connect(&mut self, from: Id, item: &Item) {
        let Some(request) = item.request() else { return };
        let [service, dataset, queue] = KINDS.map(|kind| self.brief.part(kind, &request.part.name()));
        match (&request.form, dataset, queue, service) {
            (Form::Command, Some(dataset), ..) => self.uses(from, dataset),
            (Form::Named { name, .. }, _, Some(queue), _) => {
                for to in self.consumers(&request.part.name(), &name.name()) {
                    self.call(from, to, Some(queue));
                }
            }
            (.., Some(to)) => self.call(from, to, None),
            _ => {}
        }
    }

    fn uses(&mut self, service: Id, dataset: Id) {
        let of = |id: &str| -> Vec<&str> {
            self.brief
                .service
                .get(id)
                .iter()
                .flat_map(|own| own.datasets.elements())
                .map(|own| own.id.text())
                .collect_vec()
        };
        // An import puts a server in front of a store, and such a server has no flows.
        let is_server = |id: &&str| self.brief.flow.values().all(|flow| flow.service.as_deref() != Some(id));
        let calls =
            self.brief.call.values().filter(|call| call.from.as_deref() == Some(&*service) && call.queue.is_none());
        let mut users = calls.filter_map(|call| call.to.as_deref()).filter(is_server).chain([service.text()]);
        if !users.any(|user| of(user).contains(&dataset.text())) {
            let all = Value::from([of(&service), vec![dataset.text()]].concat());
            drop(users);
            self.set(format!("service.{service}.datasets"), all);
        }
    }

    fn call(&mut self, from: Id, to: Id, queue: Option<Id>) {
        let is_known = self.brief.call.values().any(|call| {
            call.from.as_deref() == Some(&*from)
                && call.to.as_deref() == Some(&*to)
                && call.queue.is_some() == queue.is_some()
        });
        let ids = [format!("{from}-{to}"), format!("{from}-{to}-2")];
        let id = ids.into_iter().find(|id| is_id(id) && self.brief.call.get(id).is_none());
        if let Some(id) = id.filter(|_| !is_known && !self.reaches(to, from) && self.brief.service.get(&to).is_some()) {
            let through = queue.into_iter().flat_map(|queue| [("async", true.into()), ("queue", queue.text().into())]);
            self.add("call", &id, [("from", from.text().into()), ("to", to.text().into())].into_iter().chain(through));
        }
    }

    /// Loads cannot be calculated over a cycle of calls, so a reply to the caller implies none.
    fn reaches(&self, from: Id, to: Id) -> bool {
        let mut reached = indexmap::IndexSet::from([from]);
        let mut next = 0;
        while let Some(&service) = reached.get_index(next) {
            let calls = self.brief.call.values().filter(|call| call.from.as_deref() == Some(&*service));
            reached.extend(calls.filter_map(|call| Some(call.to.as_ref()?.id)));
            next += 1;
        }
        reached.contains(&to)
    }
}
