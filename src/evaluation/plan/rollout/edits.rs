//! The edits that write proposed phases into a brief. They add to the fields of the author, and overwrite only `order`.

use super::layout::Layout;
use super::phases::{Proposed, Safeguards};
use super::units::Rank;
use crate::collect::CollectVec;
use crate::model::brief::links::following;
use crate::model::brief::states::Alteration;
use crate::model::brief::{Edit, Id, Value};
use crate::text::clip::head;

/// The most characters of a gate or a rollback.
const LONGEST_TEXT: usize = 200;

pub(super) fn is_of_lifetime(edit: &Edit) -> bool {
    matches!(edit.path().rsplit('.').next(), Some("added" | "removed"))
}

impl Safeguards {
    pub fn fields(&self) -> [(&'static str, Value); 2] {
        let (how, flag) =
            self.rollback.as_deref().map_or(("none: fix forward", "point_of_no_return"), |how| (how, "data_safe"));
        let rollback = [("how".to_owned(), head(how, LONGEST_TEXT).into()), (flag.to_owned(), true.into())];
        [("exit_gate", head(&self.gate, LONGEST_TEXT).into()), ("rollback", toml::Table::from_iter(rollback).into())]
    }
}

impl Layout<'_> {
    pub fn edits(&self) -> Vec<Edit> {
        let mut edits: Vec<Edit> = (0..self.phases.len()).flat_map(|index| self.edits_of(index)).collect_vec();
        for &id in &self.dropped {
            edits.extend(self.redirections(id));
            edits.push(Edit::unset(format!("phase.{id}")));
        }
        edits
    }

    /// The edits with which changes, questions and notes name the successor of a dropped phase.
    pub fn redirections(&self, id: Id) -> Vec<Edit> {
        let Some(successor) = self.successor(id) else { return Vec::new() };
        let mut edits = following(self.timeline.file, &format!("phase.{id}"), successor).unwrap_or_default();
        edits.retain(|edit| !is_of_lifetime(edit));
        edits
    }

    fn edits_of(&self, index: usize) -> Vec<Edit> {
        let (file, phase) = (self.timeline.file, &self.phases[index]);
        let path = |field: &str| format!("phase.{}.{field}", phase.name);
        let (mut lifetimes, mut sets) = (Vec::new(), toml::Table::new());
        for alteration in phase.units.iter().flat_map(|unit| &unit.alterations) {
            match alteration {
                Alteration::Add(part) => lifetimes.push((format!("{part}.added"), Some(phase.name.as_str().into()))),
                Alteration::Remove(part) => {
                    lifetimes.push((format!("{part}.removed"), Some(phase.name.as_str().into())));
                }
                Alteration::Set(field, value) => _ = sets.insert(field.clone(), value.clone()),
                Alteration::Move(..) => {}
            }
        }
        // An entry gate protects the first part of a phase that is split, and the successor of one that is replaced.
        let mut begun = phase.origin.iter().chain(&self.dropped).filter(|id| self.start_of(**id) == Some(index));
        let entry_gate = begun.find_map(|id| file.get(&format!("phase.{id}.entry_gate")));
        let mut wanted: Vec<(String, Option<Value>)> = vec![(path("order"), Some((index as i64 + 1).into()))];
        let if_missing = |(field, value): (&str, Value)| (path(field), file.get(&path(field)).or(Some(value)));
        wanted.extend(self.method_of(phase).into_iter().map(if_missing));
        wanted.push((path("set"), (!sets.is_empty()).then(|| sets.into())));
        wanted.push((path("entry_gate"), entry_gate));
        wanted.extend(phase.safeguards.iter().flat_map(Safeguards::fields).map(if_missing));
        wanted.append(&mut lifetimes);
        wanted.retain(|(path, value)| file.get(path) != *value);
        wanted
            .into_iter()
            .map(|(path, value)| value.map_or_else(|| Edit::unset(&path), |value| Edit::set(&path, value)))
            .collect_vec()
    }

    /// The fields that say how a phase is carried out.
    fn method_of(&self, phase: &Proposed<'_>) -> Vec<(&'static str, Value)> {
        let (file, mut fields) = (self.timeline.file, Vec::new());
        fields.extend(phase.kind.map(|kind| ("kind", kind.word().into())));
        fields.extend(phase.of_move.filter(|_| file.r#move.len() > 1).map(|id| ("move", id.text().into())));
        // A part of a canary must not go to all users at once. Differences that it holds together stay so in the next plan.
        let serves_requests =
            phase.units.iter().any(|unit| matches!(unit.rank, Rank::Change | Rank::AddUse | Rank::AddLoad));
        if let Some(origin) = phase.origin.filter(|_| serves_requests || phase.units.len() > 1)
            && file.phase.get(&origin).and_then(|stated| stated.kind).is_none_or(|kind| !kind.moves_data())
        {
            for field in ["kind", "share", "flag"] {
                fields.extend(file.get(&format!("phase.{origin}.{field}")).map(|value| (field, value)));
            }
        }
        // The backup and the rehearsal of a phase cover each of its parts that removes something.
        if let Some(origin) = phase.origin.filter(|_| phase.units.iter().any(|unit| unit.rank >= Rank::RemoveIdle)) {
            for field in ["backup_taken", "dry_run"] {
                fields.extend(file.get(&format!("phase.{origin}.{field}")).map(|value| (field, value)));
            }
        }
        fields
    }
}
