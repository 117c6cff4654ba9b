//! The single things that a change does, each in its phase.

use super::Stage;
use crate::collect::CollectVec;
use crate::model::brief::catalogue::Kind;
use crate::model::brief::{Brief, Dataset, Id, PhaseKind, Value};
use crate::order::Order;
use crate::text::{Phrase, phrase};

#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Alteration {
    /// With the path of an entity.
    Add(String),
    Remove(String),
    Set(String, Value),
    /// One phase of a move.
    Move(Id, PhaseKind),
}

/// `dataset.orders` for any path below it.
pub(crate) fn entity_of(path: &str) -> &str {
    &path[..path.match_indices('.').nth(1).map_or(path.len(), |(i, _)| i)]
}

impl Alteration {
    pub fn entity(&self) -> String {
        match self {
            Self::Add(path) | Self::Remove(path) | Self::Set(path, _) => entity_of(path).to_owned(),
            Self::Move(id, _) => format!("move.{id}"),
        }
    }
}

impl PhaseKind {
    pub(crate) fn moves_data(self) -> bool {
        !matches!(self, Self::Shadow | Self::Canary | Self::Zone | Self::Region | Self::Full)
    }
}

impl Dataset {
    /// Whether its rows get another place that the product does not give them by itself.
    pub(crate) fn needs_move_to(&self, new: &Self) -> bool {
        let [old_split, new_split] = [self, new].map(|own| own.partitioning.clone().unwrap_or_default());
        let splits_itself = new.product.is_some_and(|product| match product.kind() {
            Kind::Relational | Kind::Search => false,
            Kind::InMemory | Kind::Cache => old_split.shards > Some(1),
            _ => true,
        });
        self.product != new.product
            || old_split.shard_key.is_some() && old_split.shard_key != new_split.shard_key
            || old_split.shards.unwrap_or(1) != new_split.shards.unwrap_or(1) && !splits_itself
    }
}

/// The parts that state `added` or `removed`, with those phases.
pub(super) fn lifetimes(brief: &Brief) -> Vec<(String, Option<Id>, Option<Id>)> {
    let mut all = Vec::new();
    macro_rules! of {
        ($($kind:ident)+) => {$(
            for (id, part) in brief.$kind.iter().filter(|(_, part)| part.added.is_some() || part.removed.is_some()) {
                let [added, removed] = [&part.added, &part.removed].map(|phase| phase.as_ref().map(|own| own.id));
                all.push((format!("{}.{id}", stringify!($kind)), added, removed));
            }
        )+};
    }
    of!(region dataset queue service cache limiter shed limit lock transaction call flow invariant workload slo failure);
    all
}

pub(super) fn is_change(brief: &Brief) -> bool {
    !brief.r#move.is_empty()
        || !brief.phase.is_empty()
            && (brief.phase.values().any(|phase| phase.set.is_some()) || !lifetimes(brief).is_empty())
}

/// The phases of a file in their order, with what they do.
#[derive(Debug)]
pub(crate) struct Timeline<'a> {
    pub file: &'a Brief,
    pub phases: Vec<Id>,
    /// Each with the place of its phase; a move that has no phase comes behind them all.
    pub alterations: Vec<(usize, Alteration)>,
}

impl<'a> Timeline<'a> {
    pub fn new(brief: &'a Brief) -> Self {
        let file = brief.as_filed();
        let mut numbered: Vec<(u64, Id)> =
            (1..).zip(&file.phase).map(|(place, (id, phase))| (phase.order.unwrap_or(place), *id)).collect_vec();
        numbered.order_by_key(|(order, _)| *order);
        let mut own =
            Self { file, phases: numbered.into_iter().map(|(_, id)| id).collect_vec(), alterations: Vec::new() };
        for (path, added, removed) in lifetimes(file) {
            let both = [(added, Alteration::Add(path.clone())), (removed, Alteration::Remove(path))];
            let placed = both.map(|(phase, one)| Some((own.place(phase?)?, one)));
            own.alterations.extend(placed.into_iter().flatten());
        }
        for (place, phase) in own.phases.iter().filter_map(|id| file.phase.get(id)).enumerate() {
            let sets = phase.set.iter().flat_map(|all| &all.0);
            own.alterations.extend(sets.map(|(path, value)| (place, Alteration::Set(path.clone(), value.clone()))));
        }
        for id in file.r#move.keys() {
            let mut steps = own.steps_of(*id);
            if steps.is_empty() {
                let end = own.end_of_source(*id).unwrap_or(own.phases.len());
                steps = vec![(end, PhaseKind::SwitchReads), (end, PhaseKind::SwitchWrites)];
            }
            own.alterations.extend(steps.into_iter().map(|(place, kind)| (place, Alteration::Move(*id, kind))));
        }
        own.alterations.order_by_key(|(place, _)| *place);
        own
    }

    pub fn place(&self, phase: Id) -> Option<usize> {
        self.phases.iter().position(|own| *own == phase)
    }

    /// The phase that takes a new difference; it may not exist yet.
    pub fn last_phase(&self) -> &'static str {
        self.phases.last().map_or("change", |id| id.text())
    }

    pub fn stages(&self) -> Vec<Stage> {
        [Stage::Today]
            .into_iter()
            .chain(self.phases.iter().copied().map(Stage::After))
            .chain([Stage::Target])
            .collect_vec()
    }

    /// The phases of a move, with their places.
    pub fn steps_of(&self, id: Id) -> Vec<(usize, PhaseKind)> {
        let phases = self.phases.iter().filter_map(|phase| self.file.phase.get(phase)).enumerate();
        let own = phases
            .filter(|(_, phase)| phase.r#move.as_ref().map_or(self.file.r#move.len() == 1, |named| named.id == id));
        own.filter_map(|(place, phase)| Some((place, phase.kind.filter(|kind| kind.moves_data())?))).collect_vec()
    }

    /// The source and the target of a move.
    pub fn ends_of(&self, id: Id) -> Option<(Id, Id)> {
        let own = self.file.r#move.get(&id)?;
        Some((own.from.as_ref()?.id, own.to.as_ref()?.id))
    }

    /// The same in words.
    pub fn names_of(&self, id: Id) -> [Phrase; 2] {
        match self.ends_of(id) {
            Some((from, to)) if from == to => [phrase!("the old {from}"), phrase!("the new {to}")],
            Some((from, to)) => [Phrase::of(from), Phrase::of(to)],
            None => [phrase!("its source"), phrase!("its target")],
        }
    }

    /// The place of the phase in which the source of a move goes away.
    pub fn end_of_source(&self, id: Id) -> Option<usize> {
        let removed =
            self.file.dataset.get(&self.ends_of(id)?.0)?.removed.as_ref().and_then(|phase| self.place(phase.id));
        self.steps_of(id)
            .into_iter()
            .filter(|(_, kind)| *kind == PhaseKind::Cleanup)
            .map(|(place, _)| place)
            .chain(removed)
            .min()
    }

    pub fn within(&self, places: impl std::ops::RangeBounds<usize>) -> Vec<&Alteration> {
        self.alterations.iter().filter(|(place, _)| places.contains(place)).map(|(_, one)| one).collect_vec()
    }

    pub fn changes(&self, field: &str) -> bool {
        self.alterations.iter().any(|(_, one)| matches!(one, Alteration::Set(path, _) if path == field))
    }

    pub fn done_at(&self, stage: Stage) -> Vec<&Alteration> {
        match stage {
            Stage::Today => Vec::new(),
            Stage::After(phase) => self.within(..=self.place(phase).unwrap_or(usize::MAX)),
            Stage::Target => self.within(..),
        }
    }
}
