//! The ordinary brief that some alterations make of a file.

use super::alterations::{Alteration, Timeline, entity_of};
use crate::collect::CollectVec;
use crate::model::brief::edit::apply_plainly;
use crate::model::brief::links::{references, without};
use crate::model::brief::{Brief, Edit, Id, PhaseKind, Value};

/// The worksheet, and tables about the change and the review. They keep naming the parts of all times.
const TIMELESS: [&str; 14] = [
    "values",
    "check",
    "scenario",
    "phase",
    "move",
    "change",
    "option",
    "open_question",
    "skipped",
    "waiver",
    "dismissal",
    "review",
    "review_note",
    "notes",
];
/// Fields that describe the data, and so follow it into a new store.
const OF_THE_DATA: [&str; 15] = [
    "class",
    "semantics",
    "invariants",
    "system_of_record",
    "size",
    "item_bytes",
    "rpo",
    "rto",
    "staleness_bound",
    "residency",
    "retention",
    "cap_on_partition",
    "degraded_mode",
    "tables",
    "operation",
];

/// A part that still runs, and needs one that is absent.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Orphan {
    pub user: String,
    pub absent: String,
    pub is_removed: bool,
}

fn is_of_system(edit: &Edit) -> bool {
    !TIMELESS.contains(&edit.path().split(['.', '[']).next().unwrap_or_default())
}

/// The reader has checked each value against its field.
pub(super) fn write(state: &mut Brief, edits: impl IntoIterator<Item = Edit>) {
    edits.into_iter().for_each(|edit| drop(apply_plainly(state, &[edit])));
}

impl Timeline<'_> {
    pub fn state(&self, done: &[&Alteration]) -> (Brief, Vec<Orphan>) {
        let (mut state, mut absent) = (self.file.clone(), Vec::new());
        for one in done {
            match one {
                Alteration::Set(path, value) => {
                    let is_emptied = value.as_table().is_some_and(toml::Table::is_empty) && entity_of(path) != path;
                    write(&mut state, [if is_emptied { Edit::unset(path) } else { Edit::set(path, value.clone()) }]);
                }
                Alteration::Remove(path) => absent.push((path.clone(), true)),
                Alteration::Add(_) | Alteration::Move(..) => {}
            }
        }
        let to_come =
            self.within(..).into_iter().filter(|one| matches!(one, Alteration::Add(_)) && !done.contains(one));
        absent.extend(to_come.map(|one| (one.entity(), false)));
        for (id, (from, to)) in
            self.file.r#move.keys().filter_map(|id| Some((*id, self.ends_of(*id).filter(|(from, to)| from != to)?)))
        {
            let has = |kind| done.contains(&&Alteration::Move(id, kind));
            if has(PhaseKind::SwitchReads) || has(PhaseKind::SwitchWrites) || has(PhaseKind::DualWrite) {
                let is_complete = has(PhaseKind::SwitchReads) && has(PhaseKind::SwitchWrites);
                hand_over(&mut state, (from, to), self.movers(id).as_deref(), is_complete);
            }
            absent.extend(has(PhaseKind::Cleanup).then(|| (format!("dataset.{from}"), true)));
        }
        let orphans = take_out(&mut state, absent, done);
        state.staged = Some(super::Staged::DETACHED);
        (state, orphans)
    }
}

fn inherit(state: &mut Brief, path: String, value: Value) {
    match value {
        Value::Table(fields) if path.contains(".operation") => {
            for (key, inner) in fields.into_iter().filter(|(key, _)| key != "replication") {
                inherit(state, format!("{path}.{key}"), inner);
            }
        }
        _ if state.has(&path) => {}
        _ => write(state, [Edit::set(path, value)]),
    }
}

/// The service whose requests a field belongs to.
fn user_of(state: &Brief, path: &str) -> Option<Id> {
    let entity = entity_of(path);
    if let Some(service) = entity.strip_prefix("service.") {
        return Some(service.into());
    }
    let host = ["from", "on", "service"].into_iter().find_map(|field| state.get(&format!("{entity}.{field}")))?;
    let host = host.as_str()?;
    Some(
        state
            .call
            .get(host)
            .filter(|_| !state.service.contains_key(host))
            .and_then(|call| call.from.as_ref())
            .map_or(host.into(), |from| from.id),
    )
}

/// Gives the load of a dataset to another one: that of `movers`, or all of it. Until the switch `is_complete`, both
/// carry that load.
fn hand_over(state: &mut Brief, (from, to): (Id, Id), movers: Option<&[Id]>, is_complete: bool) {
    for field in OF_THE_DATA {
        if let Some(value) = state.get(&format!("dataset.{from}.{field}")) {
            inherit(state, format!("dataset.{to}.{field}"), value);
        }
    }
    for edit in references(state, &format!("dataset.{from}"), &to).unwrap_or_default().into_iter().filter(is_of_system)
    {
        let stays = movers.is_some_and(|movers| user_of(state, edit.path()).is_none_or(|user| !movers.contains(&user)));
        match edit {
            // The requests of a workload can reach services of both kinds.
            Edit::Set { path, .. } if stays && path.starts_with("workload.") => {
                write(state, [Edit::append(path, to.text())]);
            }
            _ if stays || edit.path().starts_with("dataset.") => {}
            Edit::Set { path, value: Value::Array(new) } if is_complete || path.ends_with(".datasets") => {
                let old = state.get(&path).filter(|_| !is_complete).and_then(|old| old.as_array().cloned());
                write(state, [Edit::unset(&path)]);
                write(state, old.into_iter().flatten().chain(new).map(|one| Edit::append(&path, one)));
            }
            edit => write(state, is_complete.then_some(edit)),
        }
    }
}

/// Removes parts, the references to them, and what cannot exist without them.
fn take_out(state: &mut Brief, mut absent: Vec<(String, bool)>, done: &[&Alteration]) -> Vec<Orphan> {
    let mut orphans = Vec::new();
    while let Some((path, is_removed)) = absent.pop() {
        // The replicas of a broker are a dataset of its name.
        absent.extend(path.strip_prefix("queue.").map(|id| (format!("dataset.{id}"), is_removed)));
        for edit in without(state, &path).into_iter().filter(is_of_system) {
            let user = entity_of(edit.path()).to_owned();
            let (kind, field) =
                (user.split('.').next().unwrap_or_default(), edit.path()[user.len()..].trim_start_matches('.'));
            let (needs_it, goes_with_it) = match (kind, field) {
                ("call", "to" | "queue") | ("workload", "entry_service") | ("flow", "steps") => (true, true),
                ("service", "datasets") | ("lock", "store") => (true, false),
                ("dataset", "replication.placement") | ("service", "placement") => {
                    (matches!(edit, Edit::Unset { .. }), false)
                }
                ("call", "workloads") => (false, matches!(edit, Edit::Unset { .. })),
                ("invariant", _) | ("cache", "store") | (_, "from" | "on" | "service" | "workload") => (false, true),
                _ => (false, false),
            };
            // A reference to a part that is yet to come begins with that part, unless it has a beginning of its own.
            let is_set = done.iter().any(|one| matches!(one, Alteration::Set(own, _) if own == edit.path()));
            if needs_it
                && (is_removed || is_set || state.has(&format!("{user}.added")))
                && absent.iter().all(|(other, _)| *other != user)
            {
                let owner = state.get(&format!("{user}.{}", if kind == "call" { "from" } else { "service" }));
                let runner = owner
                    .and_then(|id| Some(format!("service.{}", id.as_str()?)))
                    .or((!goes_with_it).then(|| user.clone()));
                orphans.push((runner, Orphan { user: user.clone(), absent: path.clone(), is_removed }));
            }
            match edit.path().split_once('[').filter(|(list, _)| list.starts_with("topology.")) {
                _ if goes_with_it => absent.push((user, is_removed)),
                Some(_) => {}
                None => write(state, [edit]),
            }
        }
        write(state, [Edit::unset(path)]);
    }
    orphans
        .into_iter()
        .filter(|(runner, _)| runner.as_ref().is_none_or(|path| state.has(path)))
        .map(|(_, orphan)| orphan)
        .collect_vec()
}
