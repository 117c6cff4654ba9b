//! The services that a move switches, and the alterations that lead requests to its target.

use super::alterations::{Alteration, Timeline};
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::{Brief, Id, Value};

/// The dataset that a call names.
fn dataset_called(brief: &Brief, name: &str) -> Option<Id> {
    brief.callee(name).filter(|(table, _)| *table == "dataset").map(|(_, id)| id)
}

impl Brief {
    /// Whether a service lists a dataset or calls it.
    pub(super) fn uses(&self, service: &str, dataset: Id) -> bool {
        let mut calls = self.call.values().filter(|call| call.from.as_deref() == Some(service));
        self.service.get(service).is_some_and(|s| s.datasets.elements().any(|d| d.id == dataset))
            || calls.any(|call| call.to.as_ref().and_then(|to| dataset_called(self, to)) == Some(dataset))
    }
}

impl Timeline<'_> {
    /// The user of the source that an alteration points at the target of a move in its place.
    fn repointed(&self, (from, to): (Id, Id), one: &Alteration) -> Option<Id> {
        let file = self.file;
        let (path, value) = match one {
            Alteration::Set(path, value) => (path.as_str(), Some(value)),
            Alteration::Add(path) => (path.as_str(), None),
            Alteration::Remove(_) | Alteration::Move(..) => return None,
        };
        let lists = |id: Id| {
            value.and_then(Value::as_array).is_some_and(|all| all.iter().any(|name| name.as_str() == Some(id.text())))
        };
        let service = match path.split('.').collect_vec()[..] {
            ["service", id, "datasets"] if lists(to) && !lists(from) => Id::from(id),
            ["call", id, "to"] if dataset_called(file, value?.as_str()?) == Some(to) => {
                file.call.get(id)?.from.as_ref()?.id
            }
            // A new call beside the old one is a second write.
            ["call", id] if value.is_none() => {
                let new = file
                    .call
                    .get(id)
                    .filter(|call| call.to.as_ref().and_then(|name| dataset_called(file, name)) == Some(to))?;
                let is_old = |call: &&crate::model::brief::Call| {
                    call.from == new.from && call.to.as_ref().and_then(|name| dataset_called(file, name)) == Some(from)
                };
                file.call.values().find(is_old).filter(|old| old.removed == new.added).and(new.from.as_ref())?.id
            }
            _ => return None,
        };
        file.uses(&service, from).then_some(service)
    }

    /// Whether an alteration sends requests to a new service that has only the target of a move.
    fn reaches_new_user(&self, (from, to): (Id, Id), one: &Alteration) -> bool {
        let file = self.file;
        let callee = match one {
            Alteration::Set(path, value)
                if matches!(
                    path.split('.').collect_vec()[..],
                    ["call", _, "to"] | ["workload", _, "entry_service"]
                ) =>
            {
                value.as_str()
            }
            Alteration::Add(path) => match path.split_once('.') {
                Some(("call", id)) => file.call.get(id).and_then(|call| call.to.as_deref()),
                Some(("workload", id)) => file.workload.get(id).and_then(|x| x.entry_service.as_deref()),
                _ => None,
            },
            _ => None,
        };
        let is_empty = file.dataset.get(&to).is_some_and(|target| target.added.is_some());
        callee.is_some_and(|service| is_empty && file.uses(service, to) && !file.uses(service, from))
    }

    /// The alterations that make requests depend on the target of a move alone, each with the place of its phase.
    pub fn switches_of(&self, id: Id) -> Vec<&(usize, Alteration)> {
        let Some(ends) = self.ends_of(id).filter(|(from, to)| from != to) else { return Vec::new() };
        self.alterations
            .iter()
            .filter(|(_, one)| self.repointed(ends, one).is_some() || self.reaches_new_user(ends, one))
            .collect_vec()
    }

    /// The services that a move switches, unless those are all users of its source.
    pub fn movers(&self, id: Id) -> Option<Vec<Id>> {
        let ends = self.ends_of(id)?;
        let repointed = || {
            Some(self.alterations.iter().filter_map(|(_, one)| self.repointed(ends, one)).collect_vec())
                .filter(|all| !all.is_empty())
        };
        let named =
            self.file.r#move.get(&id)?.services.as_ref().map(|all| all.iter().map(|service| service.id).collect_vec());
        named
            .or_else(repointed)
            .filter(|movers| self.file.service.keys().any(|s| !movers.contains(s) && self.file.uses(s, ends.0)))
    }
}
