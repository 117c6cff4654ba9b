//! Changes to the structure: adding, connecting, renaming and removing parts.

use super::Mode;
use crate::app::session::dialog::{Confirm, Consequence, Dialog, Pick, Purpose};
use crate::app::session::status::Status;
use crate::app::session::{Effect, Error, Session};
use crate::collect::CollectVec;
use crate::evaluation::map::{Graph, Item, Kind, LinkKind};
use crate::model::brief::{self, Brief, Edit, Value};
use crate::text::some_of;

/// A part that can be added next to the selection.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Addition {
    kind: Kind,
    /// The service that uses it, or the call that leads through it.
    on: Option<String>,
    /// The store behind a cache.
    store: Option<String>,
}

impl Addition {
    fn label(&self) -> String {
        let on = self.on.as_deref().unwrap_or_default().split_once('.');
        let noun = if self.kind == Kind::External { "external service" } else { self.kind.word() };
        match (self.kind, on, &self.store) {
            (_, None, _) => noun.to_owned(),
            (Kind::Cache, Some((_, on)), Some(store)) => format!("cache in front of {store}, for {on}"),
            (Kind::Queue, Some(("call", _)), _) => "queue in this call, so that the caller does not wait".to_owned(),
            (Kind::Queue, Some((_, on)), _) => format!("queue from {on} to a new consumer"),
            (Kind::Database | Kind::Cache, Some((_, on)), _) => format!("{noun} of {on}"),
            (_, Some((_, on)), _) => format!("{noun} that {on} calls"),
        }
    }

    /// A name to suggest; a service has no obvious one.
    fn name(&self) -> String {
        let on = self.on.as_deref().and_then(|on| on.split_once('.')).map(|(_, name)| name);
        match (self.kind, self.store.as_deref().or(on)) {
            (Kind::Database, Some(of)) => format!("{of}-db"),
            (Kind::Cache | Kind::Queue, Some(of)) => format!("{of}-{}", self.kind.word()),
            _ => String::new(),
        }
    }

    fn table(&self) -> &'static str {
        match self.kind {
            Kind::Service | Kind::External => "service",
            Kind::Database => "dataset",
            Kind::Cache => "cache",
            Kind::Queue => "queue",
        }
    }

    fn edits(&self, brief: &Brief, name: &str) -> Vec<Edit> {
        let path = format!("{}.{name}", self.table());
        let set = |field: &str, value: &str| Edit::set(format!("{path}.{field}"), value);
        let mut edits = vec![Edit::create(path.clone())];
        edits.extend((self.kind == Kind::External).then(|| Edit::set(format!("{path}.external"), true)));
        let Some((table, on)) = self.on.as_deref().and_then(|on| on.split_once('.')) else { return edits };
        match self.kind {
            Kind::Service | Kind::External => edits.extend(call(brief, on, name, None).1),
            Kind::Database => edits.push(uses(brief, on, name, true)),
            Kind::Cache => edits.extend([set("on", on)].into_iter().chain(self.store.iter().map(|s| set("store", s)))),
            Kind::Queue if table == "call" => {
                let to = brief.call.get(on).and_then(|call| call.to.as_ref()).map_or(on, |to| to.id.text());
                edits.extend([set("on", to), set("kind", "broker_queue")]);
                edits
                    .extend([Edit::set(format!("call.{on}.async"), true), Edit::set(format!("call.{on}.queue"), name)]);
            }
            Kind::Queue => {
                let consumer = unused(brief, "service", &format!("{}-worker", name.trim_end_matches("-queue")));
                edits.extend([Edit::create(format!("service.{consumer}")), set("on", &consumer)]);
                edits.push(set("kind", "broker_queue"));
                edits.extend(call(brief, on, &consumer, Some(name)).1);
            }
        }
        edits
    }
}

/// The parts that can be added next to an item, the most likely first.
fn additions(graph: &Graph, item: Option<Item>) -> Vec<Addition> {
    let new = |kind, on: Option<&str>, store: Option<&str>| Addition {
        kind,
        on: on.map(str::to_owned),
        store: store.map(str::to_owned),
    };
    let cache = |link: &crate::evaluation::map::Link| {
        let (from, to) = (&graph.parts[link.from], &graph.parts[link.to]);
        let on = if link.call().is_some() { &link.path } else { &from.path };
        let fits = from.table() == "service" && ["service", "dataset"].contains(&to.table());
        (fits && link.kind != LinkKind::Message).then(|| new(Kind::Cache, Some(on), Some(to.name())))
    };
    let mut all = Vec::new();
    let mut on = None;
    match item {
        Some(Item::Part(i)) if graph.parts[i].table() == "service" && !graph.is_store(i) => {
            on = Some(graph.parts[i].path.as_str());
            all.extend([Kind::Service, Kind::External, Kind::Database, Kind::Queue].map(|kind| new(kind, on, None)));
            all.extend(graph.links.iter().filter(|link| link.from == i).filter_map(cache));
        }
        Some(Item::Part(i)) => all.extend(graph.links.iter().filter(|link| link.to == i).filter_map(cache)),
        Some(Item::Link(i)) => {
            let link = &graph.links[i];
            all.extend(cache(link));
            let is_direct = link.call().is_some() && graph.parts[link.to].table() == "service";
            all.extend(is_direct.then(|| new(Kind::Queue, Some(&link.path), None)));
        }
        None => {}
    }
    if on.is_none() {
        all.extend([Kind::Service, Kind::External, Kind::Database].map(|kind| new(kind, None, None)));
    }
    all
}

/// The name, with a number if an entity of that table has it already.
pub(super) fn unused(brief: &Brief, table: &str, name: &str) -> String {
    let name = name.get(..60).unwrap_or(name);
    let mut names = (1..usize::MAX).map(|n| if n == 1 { name.to_owned() } else { format!("{name}-{n}") });
    names.find(|name| !brief.has(&format!("{table}.{name}"))).unwrap_or_default()
}

/// The path of a new call, and its edits.
fn call(brief: &Brief, from: &str, to: &str, queue: Option<&str>) -> (String, Vec<Edit>) {
    let path = format!("call.{}", unused(brief, "call", &format!("{from}-{to}")));
    let set = |field: &str, value: Value| Edit::set(format!("{path}.{field}"), value);
    let mut edits = vec![Edit::create(path.clone()), set("from", from.into()), set("to", to.into())];
    edits.extend(queue.into_iter().flat_map(|queue| [set("async", true.into()), set("queue", queue.into())]));
    (path, edits)
}

/// Renames the calls of a service that are named after their ends, so that no message names a service that is gone.
pub(in crate::app::session) fn call_renames(brief: &Brief, path: &str, new: &str) -> Vec<Edit> {
    let Some(old) = path.strip_prefix("service.") else { return Vec::new() };
    let rename = |(id, call): (&brief::Id, &brief::Call)| {
        let ends = [call.from.as_deref()?, call.to.as_deref()?];
        let to = ends.map(|end| if end == old { new } else { end }).join("-");
        let is_free = brief::id(&to).is_ok() && !brief.has(&format!("call.{to}"));
        (id.text() == ends.join("-") && is_free).then(|| Edit::Rename { path: format!("call.{id}"), to })
    };
    brief.call.iter().filter_map(rename).collect_vec()
}

/// Adds a dataset to those of a service, or removes it.
fn uses(brief: &Brief, service: &str, dataset: &str, add: bool) -> Edit {
    let stated = brief.service.get(service).and_then(|s| s.datasets.as_ref()).into_iter().flatten();
    let others = stated.map(|d| d.id.text()).filter(|d| *d != dataset);
    let all: Vec<Value> = others.chain(add.then_some(dataset)).map(Value::from).collect_vec();
    Edit::set(format!("service.{service}.datasets"), Value::Array(all))
}

/// The path to select after linking two parts, and the edits; or why they cannot be linked.
fn connection(brief: &Brief, graph: &Graph, from: usize, to: usize) -> Result<(String, Vec<Edit>), String> {
    let (source, target) = (&graph.parts[from], &graph.parts[to]);
    let (a, b) = (source.name(), target.name());
    let end = |part: usize, leaving: bool| {
        let other = |l: &crate::evaluation::map::Link| if leaving { (l.from, l.to) } else { (l.to, l.from) };
        graph.links.iter().map(other).find(|(own, _)| *own == part).map(|(_, other)| graph.parts[other].name())
    };
    match (source.table(), target.table()) {
        _ if from == to => Err("Select another part with the arrow keys, or press Esc.".to_owned()),
        _ if graph.links.iter().any(|l| (l.from, l.to) == (from, to)) => Err(format!("{a} leads to {b} already.")),
        ("service", "service") => Ok(call(brief, a, b, None)),
        ("service", "dataset") => Ok((target.path.clone(), vec![uses(brief, a, b, true)])),
        ("service", "queue") => end(to, true)
            .map(|consumer| call(brief, a, consumer, Some(b)))
            .ok_or_else(|| format!("{b} has no consumer. Connect {b} to a service first.")),
        ("queue", "service") => Ok(match end(from, false) {
            Some(producer) => (target.path.clone(), call(brief, producer, b, Some(a)).1),
            None => (target.path.clone(), vec![Edit::set(format!("queue.{a}.on"), b)]),
        }),
        ("cache", "service" | "dataset") => Ok((source.path.clone(), vec![Edit::set(format!("cache.{a}.store"), b)])),
        (_, "cache") => Err("A cache belongs to one service or call. Press Esc, then a to add another.".to_owned()),
        _ => Err(format!("A {} cannot lead to a {}. Select a service.", source.kind.word(), target.kind.word())),
    }
}

/// An entity, preceded by those that cannot exist without it.
fn with_dependants(brief: &Brief, path: &str) -> Vec<String> {
    let (table, name) = path.split_once('.').unwrap_or_default();
    let is = |field: String| brief.get(&field).is_some_and(|value| value.as_str() == Some(name));
    let owners: &[(&str, &str)] = match table {
        "service" => &[
            ("call", "from"),
            ("call", "to"),
            ("cache", "on"),
            ("limiter", "on"),
            ("shed", "on"),
            ("limit", "service"),
        ],
        "call" => &[("cache", "on"), ("queue", "on"), ("limiter", "on"), ("shed", "on")],
        _ => &[],
    };
    let mut all: Vec<String> = Vec::new();
    for (table, field) in owners {
        for id in brief::links::ids(brief, table).into_iter().filter(|id| is(format!("{table}.{id}.{field}"))) {
            let more = with_dependants(brief, &format!("{table}.{id}"));
            all.extend(more.into_iter().filter(|path| !all.contains(path)).collect_vec());
        }
    }
    all.push(path.to_owned());
    all
}

/// Removes entities and all references to them.
fn removal(brief: &Brief, paths: &[String]) -> Vec<Edit> {
    let (mut rest, mut edits) = (brief.clone(), Vec::new());
    for path in paths {
        let mut own = brief::links::without(&rest, path);
        own.push(Edit::unset(path.clone()));
        // A failure shows again, with its message, when the edits are applied to the document.
        let _ = brief::apply(&mut rest, &own);
        edits.extend(own);
    }
    edits
}

impl Session {
    pub(super) fn map_add(&mut self) {
        let all = additions(&self.map_facts().scene().graph, self.map_item());
        self.dialogs.push(Dialog::Pick(Pick {
            title: "Add".into(),
            hint: if self.map_item().is_some() { "" } else { "Select a service first to add a cache or a queue." }
                .into(),
            items: all.iter().map(|addition| (addition.label(), String::new())).collect_vec(),
            purpose: Purpose::AddPart(all),
            ..Pick::default()
        }));
    }

    pub(in crate::app::session) fn map_ask_name(&mut self, addition: Addition) {
        let name = Some(addition.name()).filter(|name| !name.is_empty());
        let name = name.map_or_else(String::new, |name| unused(self.doc.brief(), addition.table(), &name));
        let hint = "Its name: lower-case letters, digits and hyphens".to_owned();
        let entry = self.entry(format!("New {}", addition.label()), hint, name, Purpose::NamePart(addition));
        self.dialogs.push(Dialog::Entry(entry));
    }

    /// Adds a part and selects it. A cache has no effect without its hit ratio, so that field opens.
    pub(in crate::app::session) fn map_create(
        &mut self,
        addition: &Addition,
        name: &str,
    ) -> Result<Vec<Effect>, Error> {
        let path = self.free_path(addition.table(), name)?;
        let edits = addition.edits(self.doc.brief(), name.trim());
        let effects = self.change(&format!("new {} {}", addition.kind.word(), name.trim()), &edits)?;
        self.status = Status::good(format!("Added {}. Press z to undo.", name.trim()));
        self.map_select_path(path);
        if addition.kind == Kind::Cache {
            self.map.mode = Mode::Fields(0);
            self.map_edit();
        }
        Ok(effects)
    }

    pub(super) fn map_start_link(&mut self) {
        match self.selected().filter(|_| matches!(self.map_item(), Some(Item::Part(_)))).map(str::to_owned) {
            Some(from) => self.map.mode = Mode::Connect(from),
            None => self.status = Status::plain("Select the caller first, with the arrow keys."),
        }
    }

    /// Links a part to the selected one.
    pub(super) fn map_connect(&mut self, from: &str) -> Vec<Effect> {
        let facts = self.map_facts();
        let graph = &facts.scene().graph;
        let (Some(from), Some(Item::Part(to))) = (graph.part_at(from), self.map_item()) else { return Vec::new() };
        let what = format!("{} to {}", graph.parts[from].name(), graph.parts[to].name());
        let linked = connection(self.doc.brief(), graph, from, to).and_then(|(path, edits)| {
            Ok((path, self.change(&format!("link from {what}"), &edits).map_err(|why| why.to_string())?))
        });
        match linked {
            Ok((path, effects)) => {
                self.status = Status::good(format!("Connected {what}. Press z to undo."));
                self.map_select_path(path);
                effects
            }
            Err(why) => {
                self.status = Status::problem(why);
                Vec::new()
            }
        }
    }

    pub(super) fn map_rename(&mut self) {
        let Some(path) = self.selected().map(str::to_owned) else { return self.map_needs_selection() };
        let name = path.split_once('.').map_or("", |(_, name)| name).to_owned();
        let entry =
            self.entry(format!("Rename {name}"), "All references are updated".into(), name, Purpose::Rename(path));
        self.dialogs.push(Dialog::Entry(entry));
    }

    pub(super) fn map_remove(&mut self) {
        let Some(item) = self.map_item() else { return self.map_needs_selection() };
        let (facts, brief) = (self.map_facts(), self.doc.brief());
        let graph = &facts.scene().graph;
        let mut path = graph.path_of(item).to_owned();
        let mut access = None;
        if let Item::Link(i) = item {
            let (from, to) = (&graph.parts[graph.links[i].from], &graph.parts[graph.links[i].to]);
            access = (from.table() == "service" && path.starts_with("dataset.")).then_some((from.name(), to.name()));
            // The link from a queue to one of its consumers stands for the call to that consumer.
            let is_own = |call: &brief::Call| {
                call.queue.as_ref().is_some_and(|q| from.path == format!("queue.{}", q.id))
                    && call.to.as_ref().is_some_and(|s| s.id.text() == to.name())
            };
            path = brief.call.iter().find(|(_, call)| is_own(call)).map_or(path, |(id, _)| format!("call.{id}"));
        }
        let (what, others, edits) = if let Some((service, dataset)) = access {
            (format!("the access of {service} to {dataset}"), Vec::new(), vec![uses(brief, service, dataset, false)])
        } else {
            let mut all = with_dependants(brief, &path);
            let edits = removal(brief, &all);
            all.pop();
            (path.replacen('.', " ", 1), all, edits)
        };
        let others = some_of(others.iter().map(|path| path.replacen('.', " ", 1)), 6);
        let also = if others.is_empty() { String::new() } else { format!("This also removes {others}. ") };
        let is_passed = |call: &brief::Call| call.queue.as_ref().is_some_and(|q| path == format!("queue.{}", q.id));
        let direct =
            if brief.call.values().any(is_passed) { "Its producers then call its consumers directly. " } else { "" };
        self.dialogs.push(Dialog::Confirm(Confirm {
            title: format!("Remove {what}?"),
            text: format!("{also}{direct}Press z to undo."),
            yes: Consequence::Edit { what: format!("removal of {what}"), edits },
        }));
    }

    pub(super) fn map_needs_selection(&mut self) {
        self.status = Status::plain("Select a part or a call first, with the arrow keys.");
    }
}
