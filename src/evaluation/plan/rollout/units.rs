//! The differences of a change, grouped into those that happen together.

use super::moves::MovePlan;
use crate::collect::CollectVec;
use crate::model::brief::states::{Alteration, Stage, Timeline};
use crate::model::brief::{Brief, Edit, Id, PhaseKind};
use crate::order::Order;

/// The usual order, which puts what cannot be undone last.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    AddIdle,
    /// A setting that makes a later step safe.
    Prepare,
    ChangeStore,
    Change,
    AddUse,
    Move,
    AddLoad,
    RemoveUse,
    RemoveIdle,
    RemoveData,
}

#[derive(Debug)]
pub(super) struct Unit {
    pub rank: Rank,
    /// The place of the author's phase that has it; behind the last one if none does.
    pub place: usize,
    /// The path of its entity.
    pub part: String,
    pub alterations: Vec<Alteration>,
    /// The names of the parts that it refers to.
    mentions: Vec<String>,
    /// The move that it carries out or ends.
    pub of_move: Option<Id>,
}

impl Unit {
    pub fn kind_and_name(&self) -> (&str, &str) {
        self.part.split_once('.').unwrap_or((&self.part, &self.part))
    }

    pub fn removes(&self) -> bool {
        self.rank >= Rank::RemoveUse
    }

    /// Whether it makes no sense before another one, whatever the rules say.
    pub fn follows(&self, other: &Self) -> bool {
        if self.place != other.place && self.sets_a_field_of(other) {
            // Of two values for one field, the later one is that of the target.
            return other.place < self.place;
        }
        if self.rank <= other.rank {
            return false;
        }
        let needs = other.rank == Rank::AddIdle && self.mentions.iter().any(|name| name == other.kind_and_name().1);
        let awaits_new_flow = self.removes() && other.rank == Rank::AddUse && self.kind_and_name().0 == "flow";
        // The usual order decides only where that of the author does not contradict it.
        let is_usual = other.place <= self.place && (self.part == other.part || self.rank == Rank::RemoveData);
        let is_needed_by_part = self.part == other.part && (self.removes() || other.rank <= Rank::Prepare);
        needs || awaits_new_flow || is_usual || is_needed_by_part
    }

    /// The paths of the fields that it sets.
    pub fn fields(&self) -> impl Iterator<Item = &str> {
        self.alterations.iter().filter_map(|alteration| match alteration {
            Alteration::Set(path, _) => Some(path.as_str()),
            _ => None,
        })
    }

    fn sets_a_field_of(&self, other: &Self) -> bool {
        self.part == other.part
            && self
                .fields()
                .any(|ours| other.fields().any(|theirs| ours.starts_with(theirs) || theirs.starts_with(ours)))
    }
}

/// A store whose shards or product change needs a move within itself.
pub(super) fn missing_moves(target: &Brief) -> Vec<Edit> {
    let today = target.clone().at(Stage::Today);
    let changed = target.dataset.iter().filter(|(id, new)| {
        today.dataset.get(id).is_some_and(|old| old.needs_move_to(new))
            && !target.r#move.contains_key(id)
            && target.r#move.values().all(|own| own.from.as_deref() != Some(id))
    });
    let mut edits: Vec<Edit> = changed
        .flat_map(|(id, _)| ["from", "to"].map(|end| Edit::set(format!("move.{id}.{end}"), id.text())))
        .collect_vec();
    // The phases of a single move do not have to name it, until there is another one.
    if let Some(only) = target.r#move.keys().next().filter(|_| target.r#move.len() == 1 && !edits.is_empty()) {
        let timeline = Timeline::new(target);
        for (place, _) in timeline.steps_of(*only) {
            edits.push(Edit::set(format!("phase.{}.move", timeline.phases[place]), only.text()));
        }
    }
    edits
}

fn rank(one: &Alteration, kind: &str) -> Rank {
    let is_idle = ["region", "dataset", "queue", "service", "lock", "limit"].contains(&kind);
    match one {
        Alteration::Add(_) if is_idle => Rank::AddIdle,
        Alteration::Add(_) | Alteration::Set(..) if ["workload", "slo", "failure"].contains(&kind) => Rank::AddLoad,
        Alteration::Add(_) => Rank::AddUse,
        Alteration::Set(path, _) if path.ends_with(".offset_reset") => Rank::Prepare,
        Alteration::Set(..) if kind == "dataset" => Rank::ChangeStore,
        Alteration::Set(..) => Rank::Change,
        Alteration::Move(..) => Rank::Move,
        Alteration::Remove(_) if ["dataset", "region"].contains(&kind) => Rank::RemoveData,
        Alteration::Remove(_) if is_idle => Rank::RemoveIdle,
        Alteration::Remove(_) => Rank::RemoveUse,
    }
}

/// The switch of a move, and the removal of its source.
fn of_move(timeline: &Timeline<'_>, plan: &MovePlan) -> Vec<Unit> {
    let Some((from, to)) = timeline.ends_of(plan.id) else { return Vec::new() };
    let unit = |rank, place, kinds: &[PhaseKind]| Unit {
        rank,
        place,
        part: format!("dataset.{from}"),
        alterations: kinds.iter().map(|kind| Alteration::Move(plan.id, *kind)).collect_vec(),
        mentions: vec![to.to_string()],
        of_move: Some(plan.id),
    };
    let mut all = vec![unit(Rank::Move, plan.place, &[PhaseKind::SwitchReads, PhaseKind::SwitchWrites])];
    if let Some(place) = timeline.end_of_source(plan.id).or((from == to).then_some(timeline.phases.len())) {
        all.push(unit(Rank::RemoveData, place, &[PhaseKind::Cleanup]));
    }
    all
}

/// Whether a new call takes the place of one that the same caller stops making.
fn replaces(timeline: &Timeline<'_>, new: &Alteration, old: &Alteration) -> bool {
    let caller = |path: &str| timeline.file.call.get(path.strip_prefix("call.")?)?.from.clone();
    matches!((new, old), (Alteration::Add(new), Alteration::Remove(old)) if caller(new).is_some() && caller(new) == caller(old))
}

/// In the order of the author's phases, and within each in the usual one.
pub(super) fn units(timeline: &Timeline<'_>, moves: &[MovePlan]) -> Vec<Unit> {
    let mut all: Vec<Unit> = moves.iter().flat_map(|plan| of_move(timeline, plan)).collect_vec();
    for &(place, ref alteration) in &timeline.alterations {
        let part = alteration.entity();
        let value = match alteration {
            Alteration::Move(..) => continue,
            Alteration::Set(_, value) => Some(value.clone()),
            Alteration::Add(_) | Alteration::Remove(_) => timeline.file.get(&part),
        };
        // Requests reach the target of a move with its switch, and no earlier.
        let switches = |unit: &&mut Unit| {
            let own = unit.of_move.filter(|_| unit.rank == Rank::Move && place <= unit.place);
            own.is_some_and(|id| {
                timeline
                    .switches_of(id)
                    .iter()
                    .any(|(at, one)| *at == place && (one == alteration || replaces(timeline, one, alteration)))
            })
        };
        if let Some(unit) = all.iter_mut().find(switches) {
            unit.alterations.push(alteration.clone());
            continue;
        }
        let rank = rank(alteration, part.split('.').next().unwrap_or_default());
        let takes_it = |unit: &Unit| {
            // The new values of a store that moves within itself hold from the switch on.
            let is_in_place = unit.of_move.and_then(|id| timeline.ends_of(id)).is_some_and(|(from, to)| from == to);
            let is_its_switch = is_in_place && (rank, unit.rank) == (Rank::ChangeStore, Rank::Move);
            unit.part == part && unit.place == place && (unit.rank == rank || is_its_switch)
        };
        let index = all.iter().position(takes_it).unwrap_or_else(|| {
            all.push(Unit { rank, place, part, alterations: Vec::new(), mentions: Vec::new(), of_move: None });
            all.len() - 1
        });
        let text = value.map(|value| value.to_string()).unwrap_or_default();
        all[index].mentions.extend(text.split(|c: char| !c.is_alphanumeric() && c != '-').map(str::to_owned));
        all[index].alterations.push(alteration.clone());
    }
    super::together::join(timeline.file, &mut all);
    all.order_by_key(|unit| (unit.place, unit.rank, unit.removes() == (unit.kind_and_name().0 == "region")));
    all
}
