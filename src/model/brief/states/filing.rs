//! Turns an edit of the state that is shown into edits of the file. A value that today has, and a part that comes or
//! goes, changes in a phase; a value that is stated for the first time holds at all times.

use super::alterations::{Alteration, Timeline, entity_of, is_change};
use super::{Brief, Stage};
use crate::collect::CollectVec;
use crate::model::brief::Values;
use crate::model::brief::edit::apply_plainly;
use crate::model::brief::{Edit, Id, Problem, Value, field_at};

/// The kinds whose entities an edit adds or removes in a phase. Others only describe these.
const PARTS: [&str; 5] = ["service", "dataset", "call", "queue", "cache"];

fn below<'p>(path: &'p str, above: &str) -> Option<&'p str> {
    path.strip_prefix(above).filter(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
}

/// The fields of such a table only make sense together.
fn whole_of(path: &str) -> Option<String> {
    ["replication", "partitioning"]
        .iter()
        .map(|table| format!("{}.{table}", entity_of(path)))
        .find(|table| below(path, table).is_some())
}

/// Has a phase give a field the value that it has after an edit.
fn in_phase(timeline: &Timeline<'_>, place: usize, field: &str, edit: &Edit) -> Vec<Edit> {
    let sets = |places| {
        timeline.within(..places).into_iter().filter_map(|one| {
            if let Alteration::Set(path, value) = one { Some(Edit::set(path, value.clone())) } else { None }
        })
    };
    let [mut before, mut after] = [timeline.file.clone(), timeline.file.clone()];
    super::projection::write(&mut before, sets(place));
    super::projection::write(&mut after, sets(place + 1));
    if apply_plainly(&mut after, std::slice::from_ref(edit)).is_err() {
        return vec![edit.clone()];
    }
    let path = format!("phase.{}.set", timeline.phases[place]);
    let mut all = timeline.file.get(&path).and_then(|all| all.as_table().cloned()).unwrap_or_default();
    let field = all.keys().find(|key| below(field, key).is_some()).map_or(field, String::as_str).to_owned();
    all.retain(|key, _| below(key, &field).is_none());
    let old = before.get_written(&field);
    let mut edits = Vec::new();
    match after.get_written(&field) {
        new if new == old => {}
        Some(new) => drop(all.insert(field, new)),
        None if matches!(old, Some(Value::Array(_))) => drop(all.insert(field, Value::Array(Vec::new()))),
        None if whole_of(&field).is_some() => drop(all.insert(field, toml::Table::new().into())),
        None => edits.push(edit.clone()),
    }
    [edits, vec![Edit::set(path, all)]].concat()
}

fn filed(file: &Brief, stage: Stage, edit: &Edit) -> Vec<Edit> {
    let (path, as_it_is) = (edit.path(), || vec![edit.clone()]);
    let entity = entity_of(path);
    // A value of the author holds at all times, unless a phase sets it.
    if stage == Stage::Target && Values::is_path(path) && matches!(edit, Edit::Set { .. }) {
        let timeline = Timeline::new(file);
        let last = timeline.alterations.iter().rfind(|(_, one)| matches!(one, Alteration::Set(own, _) if own == path));
        return last.map_or_else(as_it_is, |(place, _)| in_phase(&timeline, *place, path, edit));
    }
    let is_lifetime = matches!(&path[entity.len()..], ".added" | ".removed");
    if stage == Stage::Today
        || is_lifetime
        || matches!(edit, Edit::Rename { .. } | Edit::Place { .. })
        || field_at(&format!("{entity}.added")).is_none()
        || !is_change(file)
    {
        return as_it_is();
    }
    let timeline = Timeline::new(file);
    let shown =
        if let Stage::After(phase) = stage { timeline.place(phase) } else { timeline.phases.len().checked_sub(1) };
    let (Some(shown), Some((kind, id))) = (shown, entity.split_once('.')) else { return as_it_is() };
    let mark = |field: &str| Edit::set(format!("{entity}.{field}"), timeline.phases[shown].text());
    let is_new = file.has(&format!("{entity}.added"));
    let is_part = PARTS.contains(&kind) && !(kind == "dataset" && file.queue.contains_key(id));
    let is_unset = matches!(edit, Edit::Unset { .. });
    if !file.has(entity) {
        return [Some(edit.clone()), (is_part && !is_unset).then(|| mark("added"))].into_iter().flatten().collect_vec();
    }
    if path == entity {
        return if is_unset && is_part && !is_new { vec![mark("removed")] } else { as_it_is() };
    }
    let (whole, field) = (whole_of(path), path.split('[').next().unwrap_or(path));
    let is_scheme = |other: &str| other.strip_suffix(".scheme").is_some_and(|table| Some(table) == whole.as_deref());
    let is_related = |other: &str| is_scheme(other) || below(other, field).or(below(field, other)).is_some();
    let last =
        timeline.alterations.iter().rfind(|(_, one)| matches!(one, Alteration::Set(other, _) if is_related(other)));
    let place = match last {
        Some((place, _)) if stage == Stage::Target => *place,
        None if is_new || !file.has(field) => return as_it_is(),
        _ => shown,
    };
    in_phase(&timeline, place, whole.as_deref().filter(|_| is_unset && file.has(field)).unwrap_or(field), edit)
}

impl Brief {
    /// The file after some edits of a state, and those edits as the file takes them.
    fn filing(&self, stage: Stage, edits: &[Edit]) -> Result<(Self, Vec<Edit>), Vec<Problem>> {
        let (mut file, mut all) = (self.as_filed().clone(), Vec::new());
        for edit in edits {
            let own = filed(&file, stage, edit);
            apply_plainly(&mut file, &own)?;
            all.extend(own);
        }
        Ok((file, all))
    }

    /// Edits of this state as edits of its file. Invalid ones stay as they are, for their error.
    pub(crate) fn filed(&self, edits: &[Edit]) -> Vec<Edit> {
        let filing = concerns_change(self, edits).then(|| self.filing(self.stage().unwrap_or_default(), edits).ok());
        filing.flatten().map_or_else(|| edits.to_vec(), |(_, all)| all)
    }

    /// Edits of today's state, in a form that no phase takes up, whichever state is shown.
    pub(crate) fn of_today(&self, edits: &[Edit]) -> Vec<Edit> {
        let Some(stage) = self.stage() else { return edits.to_vec() };
        let (mut file, mut all) = (self.as_filed().clone(), Vec::new());
        for edit in edits {
            let (entity, is_exact) = (entity_of(edit.path()), filed(&file, stage, edit) == [edit.clone()]);
            super::projection::write(&mut file, [edit.clone()]);
            if is_exact {
                all.push(edit.clone());
            } else if file.has(entity) {
                // The inverse of a removal puts the whole entity in its place.
                all.extend(
                    apply_plainly(&mut file.clone(), &[Edit::unset(entity)])
                        .into_iter()
                        .flatten()
                        .filter(|own| own.path() == entity),
                );
            } else {
                all.extend([Edit::set(format!("{entity}.added"), Timeline::new(&file).last_phase()), edit.clone()]);
            }
        }
        all
    }

    /// Edits that hold only at the target, even where today states nothing. They begin a change if there is none.
    pub(crate) fn of_target(&self, edits: &[Edit]) -> Vec<Edit> {
        let (mut file, mut all) = (self.as_filed().clone(), Vec::new());
        let phase = Timeline::new(&file).last_phase();
        for edit in edits {
            let (path, entity) = (edit.path(), entity_of(edit.path()));
            let is_first_region = entity.starts_with("region.") && file.region.is_empty();
            let has_lifetime = field_at(&format!("{entity}.added")).is_some()
                && !is_first_region
                && !matches!(edit, Edit::Rename { .. });
            let begin = (has_lifetime && !is_change(&file)).then(|| Edit::create(format!("phase.{phase}.set")));
            super::projection::write(&mut file, begin.clone());
            let (timeline, is_unset) = (Timeline::new(&file), matches!(edit, Edit::Unset { .. }));
            // The broker of a new queue comes with that queue.
            let is_new_broker =
                entity.strip_prefix("dataset.").is_some_and(|id| file.has(&format!("queue.{id}.added")));
            let own = match () {
                () if !has_lifetime || is_new_broker || file.has(&format!("{entity}.added")) => vec![edit.clone()],
                () if !file.has(entity) => vec![edit.clone(), Edit::set(format!("{entity}.added"), phase)],
                () if is_unset && path == entity => vec![Edit::set(format!("{entity}.removed"), phase)],
                // A phase cannot take a single value away, and today keeps its own.
                () if is_unset && file.has(path) && whole_of(path).is_none() => Vec::new(),
                () if is_unset || file.has(path) || timeline.changes(path) || entity.starts_with("region.") => {
                    vec![edit.clone()]
                }
                () => in_phase(&timeline, timeline.phases.len() - 1, path.split('[').next().unwrap_or(path), edit),
            };
            for one in &own {
                let filed = filed(&file, Stage::Target, one);
                super::projection::write(&mut file, filed);
            }
            all.extend(begin.into_iter().chain(own));
        }
        all
    }

    /// Like [`Self::filed`], for edits of the state after a phase.
    pub(crate) fn filed_in(&self, phase: Id, edits: &[Edit]) -> Vec<Edit> {
        self.filing(Stage::After(phase), edits).map(|(_, all)| all).unwrap_or_default()
    }

    /// The edits of a design for a store, so that its replication, its placements and its `new_regions` begin in a phase.
    /// Alone, they would hold today as well, wherever today states nothing.
    pub(crate) fn as_change(&self, dataset: &str, new_regions: &[&str], edits: &[Edit]) -> Option<Vec<Edit>> {
        let (timeline, store) = (self.stage().map(|_| Timeline::new(self))?, format!("dataset.{dataset}"));
        let (file, table) = (timeline.file, format!("{store}.replication"));
        let first = timeline.alterations.iter().find(|(_, one)| one.entity() == store);
        let phase = first.map_or(timeline.phases.last(), |(place, _)| timeline.phases.get(*place))?;
        let path = format!("phase.{phase}.set");
        let mut sets = file.get(&path).and_then(|all| all.as_table().cloned()).unwrap_or_default();
        for edit in edits {
            let Edit::Set { path, value } = edit else { continue };
            let is_running = file.has(entity_of(path)) && !file.has(&format!("{}.added", entity_of(path)));
            if is_running && !self.has(path) && (below(path, &table).is_some() || path.ends_with(".placement")) {
                sets.insert(path.clone(), value.clone());
            }
        }
        let (regions, rest): (Vec<_>, Vec<_>) =
            edits.iter().cloned().partition(|edit| edit.path().starts_with("region."));
        let marks = new_regions.iter().map(|id| Edit::set(format!("region.{id}.added"), phase.text()));
        Some(
            regions
                .into_iter()
                .chain(marks)
                .chain((!sets.is_empty()).then(|| Edit::set(path, sets)))
                .chain(rest)
                .collect_vec(),
        )
    }

    /// Applies edits of the file, keeps its stage, and returns their inverse.
    pub(crate) fn apply_filed(&mut self, edits: &[Edit]) -> Result<Vec<Edit>, Vec<Problem>> {
        if !concerns_change(self, edits) {
            return apply_plainly(self, edits);
        }
        let mut file = self.as_filed().clone();
        let back = apply_plainly(&mut file, edits)?;
        *self = file.at(self.stage().unwrap_or_default());
        Ok(back)
    }
}

/// Whether a brief has several states, or may have them after some edits.
fn concerns_change(brief: &Brief, edits: &[Edit]) -> bool {
    let may_begin = |edit: &Edit| {
        let is_field = |name: &str| ["added", "removed", "set"].contains(&name);
        let has_field = matches!(edit, Edit::Set { value: Value::Table(fields), .. } | Edit::Place { value: Value::Table(fields), .. } if fields.keys().any(|key| is_field(key)));
        has_field || edit.path().starts_with("move") || edit.path().rsplit('.').next().is_some_and(is_field)
    };
    brief.stage().is_some() || !brief.is_of_change() && edits.iter().any(may_begin)
}

pub(in crate::model::brief) fn apply(brief: &mut Brief, edits: &[Edit]) -> Result<Vec<Edit>, Vec<Problem>> {
    if !concerns_change(brief, edits) {
        return apply_plainly(brief, edits);
    }
    let back = brief.apply_filed(&brief.filed(edits))?;
    let (mut file, stage) = (brief.as_filed().clone(), brief.stage().unwrap_or_default());
    // An inverse that would go into a phase puts its whole entity back instead.
    let exact = |edit: Edit| {
        let is_exact = filed(&file, stage, &edit) == [edit.clone()];
        super::projection::write(&mut file, [edit.clone()]);
        let whole = (!is_exact).then(|| apply_plainly(&mut file.clone(), &[Edit::unset(entity_of(edit.path()))]).ok());
        whole.flatten().and_then(|all| all.into_iter().next()).unwrap_or(edit)
    };
    // Only a part that is still marked as new is taken out of the file.
    let is_needed =
        |edit: &&Edit| edit.path().strip_suffix(".added").is_none_or(|part| !back.contains(&Edit::unset(part)));
    Ok(back.iter().filter(is_needed).cloned().map(exact).collect_vec())
}
