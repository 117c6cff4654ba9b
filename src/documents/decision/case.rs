//! A group of findings, with access to the names and numbers that their headline needs.

use indexmap::IndexSet;

use super::design::number;
use super::prose;
use crate::evaluation::numbers::Figure;
use crate::evaluation::rules::{Rule, Topic};
use crate::model::brief::escape::code;
use crate::model::brief::{FailureMode, Stance};
use crate::model::system::facts::{CallView, DatasetView, OperationView, ServiceView};
use crate::model::system::{FieldRef, System};

/// One or more findings that have the same headline.
pub struct Case<'a> {
    pub system: &'a System<'a>,
    pub figures: &'a [Figure],
    /// The rule and the entities of each finding. A violated claim appears under `CONTRADICTED`.
    pub found: Vec<(&'static Rule, Vec<FieldRef>)>,
}

impl<'a> Case<'a> {
    /// Whether a finding has this topic.
    pub fn is_about(&self, topic: Topic) -> bool {
        self.found.iter().any(|(rule, _)| rule.topic == topic)
    }

    /// Whether a finding comes from this rule, for a sentence that fits no other rule of its topic.
    pub fn has(&self, id: &str) -> bool {
        self.found.iter().any(|(rule, _)| rule.id == id)
    }

    /// The entities, each once.
    pub fn places(&self) -> Vec<FieldRef> {
        let all: IndexSet<FieldRef> = self.found.iter().flat_map(|(_, at)| at).copied().collect();
        all.into_iter().collect()
    }

    fn named(&self, kind: &str) -> impl Iterator<Item = &'static str> {
        let places = self.found.iter().flat_map(|(_, at)| at);
        places.filter(move |at| at.kind == kind).filter_map(|at| at.id).map(|id| id.text())
    }

    /// The names of the entities of a kind, each once.
    pub fn ids(&self, kind: &str) -> Vec<&'static str> {
        self.named(kind).collect::<IndexSet<_>>().into_iter().collect()
    }

    fn first(&self, kind: &str) -> Option<&'static str> {
        self.named(kind).next()
    }

    /// The first dataset that the findings name.
    pub fn data(&self) -> Option<DatasetView<'a>> {
        self.system.dataset(self.first("dataset")?)
    }

    /// The call that is named last: the one closest to the failure.
    pub fn call(&self) -> Option<CallView<'a>> {
        self.system.call(self.ids("call").last()?)
    }

    /// The first service that the findings name, or else the callee of their call.
    pub fn service(&self) -> Option<ServiceView<'a>> {
        self.first("service").and_then(|id| self.system.service(id)).or_else(|| self.call()?.callee())
    }

    /// The named operations as code spans, or else the linearizable operations of the dataset.
    pub fn operations(&self) -> Option<String> {
        self.names(false)
    }

    /// Like `operations`, but only those that read, if there are any.
    pub fn reading(&self) -> Option<String> {
        self.names(true).or_else(|| self.operations())
    }

    fn names(&self, only_reading: bool) -> Option<String> {
        let places = self.places().into_iter().filter(|at| at.kind == "dataset");
        let named = |at: FieldRef| self.system.dataset(&at.id?)?.operations().find(|o| Some(o.id) == at.sub.as_ref());
        let mut all: Vec<OperationView<'_>> = places.filter_map(named).collect();
        if all.is_empty() {
            let strict = |o: &OperationView<'_>| o.claimed().value.is_some_and(|c| c.linearizable());
            all = self.data()?.operations().filter(strict).collect();
        }
        let mut names: Vec<String> = Vec::new();
        for o in all.iter().filter(|o| !only_reading || o.reads()) {
            let name = operation_name(self.system, o.dataset.id.text(), o.id.text());
            if !names.contains(&name) {
                names.push(name);
            }
        }
        (!names.is_empty()).then(|| prose::names(&names, 3))
    }

    pub fn number(&self, id: &str, part: &str, at: &FieldRef) -> Option<f64> {
        number(self.figures, id, part, at)
    }

    /// The number of simultaneous machine losses to tolerate, that number as a phrase, and the required tolerance.
    pub fn tolerated_machines(&self, data: &DatasetView<'_>) -> Option<(u64, String, &'static str)> {
        let system = self.system;
        let failure = system.failures().find(|f| *f.stated().mode() == Some(FailureMode::NodeLoss))?;
        let lost = failure.concurrent_max().value.unwrap_or(1);
        let what = if lost == 1 {
            "a machine".to_owned()
        } else {
            format!("{} machines at the same time", prose::count(lost))
        };
        Some((lost, what, tolerance(system.stance_on(FailureMode::NodeLoss, &data.at).value)))
    }
}

/// The name of an operation, with its dataset where several have one of that name: "place", "orders.put".
pub fn operation_name(system: &System<'_>, data: &str, operation: &str) -> String {
    let alike = system.datasets().filter(|d| d.operations().any(|o| o.id.text() == operation));
    if alike.count() > 1 { format!("{data}.{operation}") } else { operation.to_owned() }
}

/// "invisible apart from a failover" or "tolerated".
pub fn tolerance(stance: Option<Stance>) -> &'static str {
    if stance == Some(Stance::TolerateTransparent) { "invisible apart from a failover" } else { "tolerated" }
}

/// A kind of failure as a plural noun.
pub fn failures(mode: FailureMode) -> String {
    match mode {
        FailureMode::ProcessCrash => "process crashes".to_owned(),
        FailureMode::NodeLoss => "machine losses".to_owned(),
        FailureMode::ZoneLoss => "zone outages".to_owned(),
        FailureMode::RegionLoss => "region outages".to_owned(),
        FailureMode::PartitionFull => "network partitions".to_owned(),
        FailureMode::PartitionPartial => "partial network partitions".to_owned(),
        FailureMode::PowerLoss => "power failures".to_owned(),
        FailureMode::ProcessPause => "process pauses".to_owned(),
        FailureMode::DiskLoss => "disk losses".to_owned(),
        FailureMode::DepDown => "outages of dependencies".to_owned(),
        FailureMode::DepSlow => "slow dependencies".to_owned(),
        other => format!("failures of the kind \"{}\"", other.in_prose()),
    }
}

/// "`orders`", or "the external service `payments`".
pub fn service_name(s: &ServiceView<'_>) -> String {
    if s.is_external() { format!("the external service {}", code(s.id)) } else { code(s.id) }
}

/// Whether a word names a service, a store, a queue or an operation of a store.
pub(super) fn is_part(system: &System<'_>, word: &str) -> bool {
    let brief = system.written();
    let store = word.split_once('.').map_or(word, |(store, _)| store);
    brief.service.contains_key(word) || brief.queue.contains_key(word) || brief.dataset.contains_key(store)
}
