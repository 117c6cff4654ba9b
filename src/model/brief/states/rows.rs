//! The difference between today and the target in words, with one row for each part and phase.

use super::alterations::{Alteration, Timeline, entity_of};
use crate::collect::CollectVec;
use crate::model::brief::{Brief, Id, NoteSource, PhaseKind, StoreProduct, TxnProtocol, differences, entry};
use crate::text::{Joined, Named, Phrase, phrase};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum RowKind {
    Added,
    Changed,
    Moved,
    Removed,
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Row {
    /// The path of its entity.
    pub part: String,
    pub kind: RowKind,
    pub phase: Option<Id>,
    /// "add the store new (PostgreSQL)", "api: replicas from 3 to 12".
    pub words: Phrase,
    /// Those from which it was imported.
    pub files: Vec<String>,
}

impl Row {
    pub fn table(&self) -> &str {
        self.part.split_once('.').map_or(&self.part, |(table, _)| table)
    }

    pub fn name(&self) -> &str {
        self.part.split_once('.').map_or(&self.part, |(_, id)| id)
    }
}

fn named(file: &Brief, path: &str) -> Phrase {
    let (kind, id) = path.split_once('.').unwrap_or_default();
    let ends = file.call.get(id).and_then(|call| call.from.as_ref().zip(call.to.as_ref()));
    let name = Named(id);
    match (kind, ends, file.dataset.get(id).and_then(|own| own.product).map(StoreProduct::title)) {
        ("call", Some((from, to)), _) => phrase!("the call from {from} to {to}"),
        ("dataset", _, Some(product)) if !product.to_lowercase().starts_with(id) => {
            phrase!("the store {name} ({product})")
        }
        ("dataset", ..) => phrase!("the store {name}"),
        ("transaction", ..)
            if file.transaction.get(id).is_some_and(|own| own.protocol == Some(TxnProtocol::Outbox)) =>
        {
            phrase!("the outbox of {name}")
        }
        ("values", ..) => phrase!("the value {name}"),
        ("slo", ..) => phrase!("the objective {name}"),
        _ => phrase!("the {kind} {name}"),
    }
}

/// Whether it only says that a service writes and publishes in separate steps, which is nothing to build.
fn is_only_described(file: &Brief, path: &str) -> bool {
    let own = path
        .strip_prefix("transaction.")
        .filter(|id| file.service.contains_key(id))
        .and_then(|id| file.transaction.get(id));
    own.is_some_and(|own| own.protocol == Some(crate::model::brief::TxnProtocol::None))
}

fn changed_values(before: &Brief, after: &Brief, part: &str) -> Phrase {
    let own = differences(before, after).into_iter().filter(|one| entity_of(&one.path) == part).filter_map(|one| {
        let field = one.path[part.len()..]
            .trim_start_matches(".replication")
            .trim_start_matches(".partitioning")
            .replace(['.', '_'], " ");
        let field = if field == " n" { "replicas" } else { field.trim() };
        let [old, new] = [before, after].map(|brief| {
            brief
                .get(&one.path)
                .map(|value| entry::shown(&value).replace('_', " ").replace("/*", "").replace(", ", " + "))
        });
        Some(
            match (old, new?) {
                _ if ["steps", "tables"].contains(&field) => phrase!("new {field}"),
                (_, new) if new.is_empty() => phrase!("no {field}"),
                (Some(old), new) if !old.is_empty() => phrase!("{field} from {old} to {new}"),
                (_, new) => phrase!("{field} {new}"),
            }
            .trim_start()
            .to_owned(),
        )
    });
    own.joined("; ")
}

impl Timeline<'_> {
    pub fn rows(&self) -> Vec<Row> {
        let mut rows: Vec<Row> = Vec::new();
        let with_sets = |end: usize| {
            let mut brief = self.file.clone();
            let sets = self.within(..end).into_iter().filter_map(|one| {
                if let Alteration::Set(path, value) = one {
                    Some(crate::model::brief::Edit::set(path, value.clone()))
                } else {
                    None
                }
            });
            super::projection::write(&mut brief, sets);
            brief
        };
        for (place, one) in &self.alterations {
            let (mut part, phase) = (one.entity(), self.phases.get(*place).copied());
            let ends = if let Alteration::Move(id, _) = one { self.ends_of(*id) } else { None };
            let (kind, words) = match (one, ends) {
                (Alteration::Add(path), _) if is_only_described(self.file, path) => continue,
                (Alteration::Add(path), _) => (RowKind::Added, phrase!("add {}", named(self.file, path))),
                (Alteration::Remove(path), _) => (RowKind::Removed, phrase!("remove {}", named(self.file, path))),
                (Alteration::Set(..), _) => {
                    let values = changed_values(&with_sets(*place), &with_sets(place + 1), &part);
                    if values.is_empty() {
                        continue;
                    }
                    (RowKind::Changed, phrase!("change {}: {values}", named(self.file, &part)))
                }
                (Alteration::Move(_, PhaseKind::SwitchWrites), Some((from, to))) if from == to => {
                    (RowKind::Moved, phrase!("move the data of {from} to its new servers"))
                }
                (Alteration::Move(_, PhaseKind::SwitchWrites), Some((from, to))) => {
                    (RowKind::Moved, phrase!("move the data from {from} to {to}"))
                }
                (Alteration::Move(_, PhaseKind::Cleanup), Some((from, to)))
                    if from != to && !self.file.has(&format!("dataset.{from}.removed")) =>
                {
                    part = format!("dataset.{from}");
                    (RowKind::Removed, phrase!("remove {}", named(self.file, &part)))
                }
                (Alteration::Move(..), _) => continue,
            };
            let notes = self
                .file
                .notes
                .iter()
                .filter(|(path, note)| note.source == Some(NoteSource::Import) && entity_of(path) == part);
            let files: indexmap::IndexSet<String> =
                notes.filter_map(|(_, note)| Some(note.text.as_ref()?.split_once(':')?.0.to_owned())).collect();
            let row = Row { part, kind, phase, words, files: files.into_iter().collect_vec() };
            if !rows.contains(&row) {
                rows.push(row);
            }
        }
        rows
    }
}
