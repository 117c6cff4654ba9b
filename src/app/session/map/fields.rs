//! The few fields that matter for each kind of part, and trying values for them.

use std::sync::Arc;

use super::{Map, Mode, Trial};
use crate::app::session::dialog::{Dialog, Purpose};
use crate::app::session::status::Status;
use crate::app::session::{Effect, Error, Session};
use crate::collect::{CollectVec, OptionalList};
use crate::evaluation::whatif::nudge::nudge;
use crate::model::brief::{self, Edit, NoteSource, Scheme, Value, entry};
use crate::model::system::System;

/// A plain name, and the field below the entity.
type Named = (&'static str, &'static str);

const SERVICE: &[Named] = &[
    ("capacity", "capacity"),
    ("instances", "replicas"),
    ("service time", "service_time.mean"),
    ("p99 latency", "latency.p99"),
    ("availability", "availability"),
    ("zones", "placement"),
];

const CALL: &[Named] = &[
    ("timeout", "timeout"),
    ("attempts", "attempts"),
    ("retry budget", "retry_budget.kind"),
    ("jitter", "backoff.jitter"),
    ("circuit breaker", "breaker.kind"),
    ("idempotency", "idempotency.mode"),
    ("on failure", "fallback"),
    ("calls per request", "per_request"),
];

const CACHE: &[Named] = &[
    ("hit ratio", "hit_ratio"),
    ("TTL", "ttl"),
    ("invalidation", "invalidation"),
    ("stampede guard", "stampede_guard"),
    ("cold start tested", "cold_tested"),
];

const QUEUE: &[Named] = &[
    ("consumers", "consumers"),
    ("processing rate", "rate_out"),
    ("arrival rate", "rate_in"),
    ("maximum length", "bound"),
    ("delivery", "delivery"),
    ("idempotency", "idempotency.mode"),
    ("most deliveries", "max_receives"),
];

/// More workloads would push the fields of their entry service out of sight.
const MOST_WORKLOADS: usize = 2;

/// A service shows its capacity and its instances in the form in which it states them.
fn of_service(s: &brief::Service) -> Vec<Named> {
    let named = |own: &Named| match own.1 {
        "capacity" if s.capacity.is_none() && s.instance_capacity.is_some() => {
            Some(("capacity of each", "instance_capacity"))
        }
        "replicas" | "placement" if s.sites.is_some() => None,
        _ => Some(*own),
    };
    SERVICE.iter().filter_map(named).collect_vec()
}

/// The fields of a dataset depend on how it is replicated.
fn of_dataset(scheme: Option<Scheme>) -> Vec<Named> {
    let count = if scheme.is_some_and(Scheme::is_consensus) { "replication.voters" } else { "replication.n" };
    let mut all = vec![("replication", "replication.scheme"), ("replicas", count), ("zones", "replication.placement")];
    match scheme {
        Some(Scheme::LeaderlessQuorum) => {
            all.extend([("write quorum", "replication.w"), ("read quorum", "replication.r")]);
        }
        Some(scheme) if scheme.has_leader() => {
            all.extend([("reads from", "replication.read_path"), ("failover", "replication.failover.mode")]);
        }
        _ => {}
    }
    all.extend([("RPO", "rpo"), ("RTO", "rto"), ("product", "product")]);
    all.extend([("capacity", "capacity"), ("disk", "disk"), ("connections", "max_connections")]);
    all
}

/// The workload that a rate at a service is written to if none enters there: one without an entry, else a new one.
fn free_workload(brief: &brief::Brief, service: &str) -> String {
    let free = brief.workload.iter().find(|(_, workload)| workload.entry_service.is_none());
    free.map_or_else(|| super::edits::unused(brief, "workload", service), |(id, _)| id.to_string())
}

/// The entry of the workload whose peak rate has this path, unless it is stated.
fn missing_entry(brief: &brief::Brief, path: &str) -> Option<String> {
    let workload = path.strip_suffix(".rate_peak").filter(|entity| entity.starts_with("workload."))?;
    Some(format!("{workload}.entry_service")).filter(|entry| !brief.has(entry))
}

/// The names and paths of the fields of an entity.
fn paths(w: &System<'_>, entity: &str) -> Vec<(String, String)> {
    let (table, name) = entity.split_once('.').unwrap_or_default();
    let mut out = Vec::new();
    let own = match table {
        "service" => {
            let enters = |x: &&brief::Workload| x.entry_service.as_ref().is_some_and(|s| s.id.text() == name);
            let entering = w.written().workload.iter().filter(|(_, x)| enters(x)).map(|(id, _)| id).collect_vec();
            let label = |id| if entering.len() == 1 { "peak rate".to_owned() } else { format!("peak of {id}") };
            out.extend(entering.iter().take(MOST_WORKLOADS).map(|id| (label(id), format!("workload.{id}.rate_peak"))));
            if entering.is_empty() && w.calls_to(name).next().is_none() {
                out.push(("peak rate".to_owned(), format!("workload.{}.rate_peak", free_workload(w.written(), name))));
            }
            let waiting = w.queues_on(name).find(|q| *q.stated().kind() == Some(brief::QueueKind::InMemory));
            out.extend(waiting.map(|q| ("queue length".to_owned(), format!("{}.bound", q.at))));
            let written = w.written().service.get(name);
            for (i, site) in written.iter().flat_map(|s| s.sites.elements()).enumerate() {
                let place = site.place.as_deref().unwrap_or_default().trim_end_matches("/*");
                out.push((format!("instances in {place}"), format!("{entity}.sites[{i}].replicas")));
            }
            written.map_or_else(|| SERVICE.to_vec(), of_service)
        }
        "call" => CALL.to_vec(),
        "cache" => CACHE.to_vec(),
        "queue" => QUEUE.to_vec(),
        _ => of_dataset(w.dataset(name).and_then(|d| d.replication().scheme().value)),
    };
    out.extend(own.into_iter().map(|(label, field)| (label.to_owned(), format!("{entity}.{field}"))));
    out
}

/// A row of the inspector.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Field {
    pub label: String,
    pub path: String,
    /// The stated value, and the one that is being tried.
    pub value: Option<String>,
    pub tried: Option<String>,
    /// The guide suggested the value, and no one has confirmed it.
    pub suggested: bool,
}

impl Map {
    fn tried(&self, path: &str) -> Option<&Value> {
        self.trial.iter().flat_map(|trial| &trial.edits).find_map(|edit| match edit {
            Edit::Set { path: own, value } if own == path => Some(value),
            _ => None,
        })
    }

    pub(in crate::app::session) fn stop_typing(&mut self) {
        self.trial = self.before_typing.clone();
    }
}

impl Session {
    /// The fields of the selection.
    pub(crate) fn map_fields(&self) -> Vec<Field> {
        let Some(entity) = self.selected() else { return Vec::new() };
        let (facts, brief) = (self.map_facts(), self.doc.brief());
        let field = |(label, path): (String, String)| Field {
            label,
            value: brief.get(&path).filter(|_| missing_entry(brief, &path).is_none()).as_ref().map(entry::shown),
            tried: self.map.tried(&path).map(entry::shown),
            suggested: brief.notes.get(path.as_str()).is_some_and(|note| note.source == Some(NoteSource::Preset)),
            path,
        };
        let (w, graph) = (facts.system(), &facts.scene().graph);
        let mut all = paths(&w, entity);
        // The server of a product has its size, then the fields of its data.
        let served = graph.part_at(entity).and_then(|part| graph.dataset_of(&w, part));
        if let Some(data) = served.filter(|_| entity.starts_with("service.")) {
            all.truncate(3);
            all.extend(paths(&w, &data.at.to_string()).into_iter().take(5));
        }
        all.into_iter().map(field).collect_vec()
    }

    fn map_field(&self) -> Option<Field> {
        let Mode::Fields(row) = self.map.mode else { return None };
        self.map_fields().into_iter().nth(row)
    }

    /// Replaces the trial value of a field, and calculates the results of all trial values.
    fn try_edits(&mut self, path: &str, own: Vec<Edit>) -> Result<(), Error> {
        let stated = self.doc.brief().get(path).filter(|_| missing_entry(self.doc.brief(), path).is_none());
        let mut edits: Vec<Edit> = self.map.trial.iter().flat_map(|trial| trial.edits.clone()).collect_vec();
        edits.retain(|edit| edit.path() != path);
        let is_same = |edit: &Edit| matches!(edit, Edit::Set { value, .. } if Some(value) == stated.as_ref());
        edits.extend(own.into_iter().filter(|edit| edit.path() == path && !is_same(edit)));
        self.map_try(self.with_entry(edits, path))
    }

    /// The edits, and if they give a field of the selected service its first load, the entry of that load.
    fn with_entry(&self, mut edits: Vec<Edit>, path: &str) -> Vec<Edit> {
        if let Some(entry) = missing_entry(self.doc.brief(), path) {
            edits.retain(|edit| edit.path() != entry);
            let is_set = edits.iter().any(|edit| matches!(edit, Edit::Set { .. }) && edit.path() == path);
            let service = self.selected().and_then(|own| own.strip_prefix("service.")).filter(|_| is_set);
            edits.extend(service.map(|service| Edit::set(entry, service)));
        }
        edits
    }

    /// Replaces all trial values.
    pub(in crate::app::session) fn map_try(&mut self, edits: Vec<Edit>) -> Result<(), Error> {
        let next = crate::model::brief::with_edits(self.doc.brief(), &edits)?;
        let facts = (!self.works_beside()).then(|| Arc::new(self.assess(Arc::new(next))));
        self.map.trial = (!edits.is_empty()).then_some(Trial { edits, facts });
        Ok(())
    }

    /// Tries the next larger or smaller value, or the next word. A number without a value is asked for.
    pub(super) fn map_step(&mut self, up: bool) {
        let Some(Field { path, .. }) = self.map_field() else { return };
        let Some(field) = brief::field_at(&path) else { return };
        let ty = (field.ty)();
        let now = self.map.tried(&path).cloned().or_else(|| self.doc.brief().get(&path));
        let next = match entry::words(&ty) {
            Some(words) => {
                let at = now.and_then(|now| words.iter().position(|word| *word == entry::shown(&now)));
                let at = at.map_or(0, |at| (at + if up { 1 } else { words.len() - 1 }) % words.len());
                entry::parse(&ty, &words[at]).ok()
            }
            None => now.and_then(|now| nudge(&now, up)),
        };
        let Some(next) = next else { return self.map_edit() };
        if let Err(why) = self.try_edits(&path, vec![Edit::set(path.clone(), next)]) {
            self.status = Status::problem(why);
        }
    }

    /// Opens the highlighted field for typing, or lists its words.
    pub(super) fn map_edit(&mut self) {
        let Some(Field { label, path, value, tried, .. }) = self.map_field() else { return };
        self.edit_field(&path);
        self.map.before_typing = self.map.trial.clone();
        match self.dialogs.last_mut() {
            Some(Dialog::Entry(entry)) => {
                (entry.title, entry.draft) = (label, tried.or(value).unwrap_or_default());
                entry.purpose = Purpose::Trial(path);
            }
            Some(Dialog::Pick(pick)) => pick.title = label,
            _ => {}
        }
    }

    /// Tries a value while it is typed, and returns why it is invalid.
    pub(in crate::app::session) fn map_typed(&mut self, path: &str, text: &str) -> Option<String> {
        self.map.stop_typing();
        self.field_edits(path, text).and_then(|edits| self.try_edits(path, edits)).err().map(|why| why.to_string())
    }

    /// Writes a typed value together with the other trial values.
    pub(in crate::app::session) fn map_enter(&mut self, path: &str, text: &str) -> Result<Vec<Effect>, Error> {
        let mut edits: Vec<Edit> = self.map.before_typing.iter().flat_map(|trial| trial.edits.clone()).collect_vec();
        edits.retain(|edit| edit.path() != path);
        edits.extend(self.field_edits(path, text)?);
        self.map_write(self.with_entry(edits, path))
    }

    /// Writes the trial values to the brief.
    pub(in crate::app::session) fn map_keep(&mut self) -> Vec<Effect> {
        let mut edits = self.map.trial.take().map_or_else(Vec::new, |trial| trial.edits);
        let settled: Vec<Edit> = edits.iter().take(1).flat_map(|edit| self.clear_open_rows(edit.path())).collect_vec();
        edits.extend(settled);
        self.map_write(edits).unwrap_or_else(|why| {
            self.status = Status::problem(why);
            Vec::new()
        })
    }

    fn map_write(&mut self, mut edits: Vec<Edit>) -> Result<Vec<Effect>, Error> {
        let brief = self.doc.brief();
        let values: Vec<Edit> = edits.iter().filter(|edit| !edit.path().contains('[')).cloned().collect_vec();
        let what = crate::app::session::fixes::in_words(brief, &values);
        // The source of the old value says nothing about the new one.
        edits.extend(crate::evaluation::assessment::fixing::notes_replaced(brief, &values));
        let effects = self.change(if what.is_empty() { "confirmed value" } else { &what }, &edits)?;
        self.map.trial = None;
        if !what.is_empty() && !effects.is_empty() {
            self.status = Status::good(format!("Changed: {what}. Press z to undo."));
        }
        Ok(effects)
    }
}
