//! Ids for names of any length and script. Different names never share an id, and no id is empty.
//!
//! A format sees one document, so it writes a [`draft`]; [`assign`] replaces all drafts once every name is known.

use std::collections::{HashMap, HashSet};

use super::join::System;
use super::resources::{About, Fact, Remark};
use crate::model::brief::{Value, to_id};

/// Separates the readable part of a draft from the hash of its name. No id contains it.
const MARK: char = '\u{1f}';

const LONGEST: usize = 64;

/// A placeholder for the id of a name until [`assign`] has run.
pub(super) fn draft(name: &str) -> String {
    format!("{}{MARK}{}", to_id(name), &crate::text::sha256(name.as_bytes())[..8])
}

/// The id itself, or the first of `id-2`, `id-3` and so on that `take` accepts.
pub(super) fn unused(id: &str, mut take: impl FnMut(&str) -> bool) -> String {
    let (mut next, mut n) = (id.to_owned(), 1);
    while !take(&next) {
        n += 1;
        let number = format!("-{n}");
        next = format!("{}{number}", &id[..id.len().min(LONGEST - number.len().max(4))]);
    }
    next
}

/// Replaces the drafts in entities, references and questions.
pub(super) fn assign(system: &System, facts: &mut [Fact], remarks: &mut [Remark]) {
    // A topic may be named like a database.
    let stores = system.services.iter().filter(|service| service.store.is_some());
    let mut taken: HashSet<String> = stores.map(|store| format!("dataset.{}", store.id)).collect();
    let mut ids: HashMap<(String, String), String> = HashMap::new();
    let mut id_of = |kind: &str, draft: &str| {
        let (readable, hash) = draft.split_once(MARK)?;
        // An alert and its metric share an id, and so do a topic and its queue.
        let kind = match kind {
            "metric" => "alert",
            "queue" => "dataset",
            kind => kind,
        };
        let id = ids.entry((kind.to_owned(), draft.to_owned())).or_insert_with(|| {
            let id = if readable.is_empty() { format!("{kind}-{hash}") } else { readable.to_owned() };
            unused(&id, |id| taken.insert(format!("{kind}.{id}")))
        });
        Some(id.clone())
    };
    for fact in facts.iter_mut() {
        if let About::Entity(path) = &mut fact.about {
            in_path(path, &mut id_of);
        }
        if let ("metric", Value::String(metric)) = (&*fact.field, &mut fact.value)
            && let Some(id) = id_of("metric", metric)
        {
            *metric = id;
        }
    }
    for (path, _) in remarks.iter_mut().filter_map(|remark| remark.question.as_mut()) {
        in_path(path, &mut id_of);
    }
}

fn in_path(path: &mut String, id_of: &mut impl FnMut(&str, &str) -> Option<String>) {
    let mut steps = path.split('.');
    if let (Some(kind), Some(draft)) = (steps.next(), steps.next())
        && let Some(id) = id_of(kind, draft)
    {
        *path = path.replacen(draft, &id, 1);
    }
}
