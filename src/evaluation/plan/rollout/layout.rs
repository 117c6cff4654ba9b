//! Gives each phase of the author its place among the proposed ones, and says what became of it.

use std::collections::HashSet;

use super::moves::{MovePlan, place_of_target};
use super::phases::{Proposed, phases};
use super::units::Unit;
use crate::collect::CollectVec;
use crate::model::brief::links::without;
use crate::model::brief::states::Timeline;
use crate::model::brief::{Id, Phase, PhaseKind};
use crate::text::clip::head;
use crate::text::join;

/// Leaves room for a number within the length of an id.
const LONGEST_NAME: usize = 58;

pub(super) struct Layout<'a> {
    pub timeline: &'a Timeline<'a>,
    pub phases: Vec<Proposed<'a>>,
    /// The phases of the author that go.
    pub dropped: Vec<Id>,
}

impl<'a> Layout<'a> {
    /// Without `splits`, a phase that says how it is released, such as a canary, keeps its differences together.
    pub fn new(timeline: &'a Timeline<'a>, moves: &[MovePlan], order: &[&'a Unit], splits: bool) -> Self {
        let dropped = moves.iter().flat_map(|plan| &plan.replaced).filter_map(|step| step.stated).collect_vec();
        let mut layout = Self { timeline, phases: phases(timeline, moves, order), dropped };
        for (place, &id) in timeline.phases.iter().enumerate() {
            let Some(stated) = timeline.file.phase.get(&id).filter(|_| !layout.dropped.contains(&id)) else { continue };
            let has_method = stated.kind.is_some_and(|kind| kind != PhaseKind::Full)
                || stated.share.is_some()
                || stated.flag.is_some();
            if has_method && !splits {
                layout.join_parts(id);
            }
            if layout.index_of(id).is_some() {
                continue;
            }
            if layout.is_placeholder(id, stated) {
                layout.dropped.push(id);
            } else {
                layout.keep(id, stated, place);
            }
        }
        layout.name_phases();
        layout
    }

    fn index_of(&self, id: Id) -> Option<usize> {
        self.phases.iter().position(|phase| phase.stated == Some(id))
    }

    /// The indices of the phases that do the work of one of the author.
    pub fn parts_of(&self, id: Id) -> Vec<usize> {
        (0..self.phases.len()).filter(|&index| self.phases[index].origin == Some(id)).collect_vec()
    }

    /// Whether it is the only phase, and only there because `added`, `removed` and `set` need one.
    fn is_placeholder(&self, id: Id, stated: &Phase) -> bool {
        let is_bare = *stated == Phase { order: stated.order, set: stated.set.clone(), ..Phase::default() };
        self.timeline.phases.len() == 1
            && is_bare
            && !self.parts_of(id).is_empty()
            && without(self.timeline.file, &format!("phase.{id}")).iter().all(super::edits::is_of_lifetime)
    }

    fn join_parts(&mut self, id: Id) {
        // A proposed step of a move needs a phase to itself, because a phase has one kind.
        let can_join =
            |phase: &Proposed<'_>| phase.origin == Some(id) && (phase.kind.is_none() || phase.stated.is_some());
        self.phases.dedup_by(|next, joined| {
            if !can_join(joined) || !can_join(next) {
                return false;
            }
            let units = [&joined.units[..], &next.units].concat();
            // The gate and the rollback are those of the step of a move, or else of the last part.
            if joined.stated.is_none() {
                std::mem::swap(joined, next);
            }
            joined.units = units;
            true
        });
    }

    /// Lets one of its parts continue a phase, or else adds it as a phase that alters nothing.
    fn keep(&mut self, id: Id, stated: &Phase, place: usize) {
        let parts = self.parts_of(id);
        // A bake time and a gate protect only while the old parts are still there.
        let is_final = stated.rollback.as_ref().is_some_and(|rollback| rollback.point_of_no_return == Some(true));
        let before_removals =
            parts.iter().rfind(|&&index| is_final || self.phases[index].units.iter().all(|unit| !unit.removes()));
        let (index, place) = match before_removals.or(parts.last()) {
            Some(&main) if stated.kind.is_none() || self.phases[main].kind.is_none() => {
                self.phases[main].stated = Some(id);
                return;
            }
            Some(&main) => (main + 1, self.phases[main].place),
            None => (self.phases.partition_point(|phase| phase.place <= place), place),
        };
        self.phases.insert(index, Proposed { stated: Some(id), origin: Some(id), place, ..Proposed::default() });
    }

    fn name_phases(&mut self) {
        let mut taken: HashSet<String> = self.timeline.phases.iter().map(ToString::to_string).collect();
        for phase in &mut self.phases {
            if let Some(id) = phase.stated {
                phase.name = id.to_string();
                continue;
            }
            let stem = head(&phase.name, LONGEST_NAME).trim_end_matches('-').to_owned();
            phase.name.clone_from(&stem);
            let mut number = 1;
            while !taken.insert(phase.name.clone()) {
                number += 1;
                phase.name = format!("{stem}-{number}");
            }
        }
    }

    /// The step of a move that takes the place of a dropped phase.
    pub fn successor(&self, id: Id) -> Option<&str> {
        let place = self.timeline.place(id)?;
        let next = self.phases.iter().find(|phase| phase.place >= place && phase.kind.is_some());
        Some(&next.or(self.phases.last())?.name)
    }

    /// A sentence for each phase of the author that now ends behind a later one.
    pub fn postponements(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        for (place, &id) in self.timeline.phases.iter().enumerate() {
            let Some(&last) = self.parts_of(id).last() else { continue };
            let mut earlier =
                self.phases[..last].iter().filter_map(|phase| phase.origin).collect::<indexmap::IndexSet<_>>();
            earlier.retain(|other| self.timeline.place(*other) > Some(place));
            if !earlier.is_empty() {
                sentences.push(format!("{} now comes after {}.", self.phases[last].name, join(earlier, "and")));
            }
        }
        sentences
    }

    /// A sentence for a move whose steps all follow phases of the author that may be meant to follow its switch.
    pub fn late_move(&self, plan: &MovePlan) -> Option<String> {
        if plan.steps.iter().any(|step| step.stated.is_some()) {
            return None;
        }
        let start = place_of_target(self.timeline, plan.id)? + 1;
        let last = self.timeline.phases.get(start..plan.place)?.last()?;
        let mut sentence = format!("No phase has a step of the move {}, so all its steps come after {last}.", plan.id);
        sentence += " To switch earlier, state kind = \"switch_writes\" on the phase that does it.";
        Some(sentence)
    }

    /// The index of the first phase that does the work of one of the author, or takes its place.
    pub fn start_of(&self, id: Id) -> Option<usize> {
        let successor = self.successor(id).filter(|_| self.dropped.contains(&id));
        self.phases.iter().position(|phase| phase.origin == Some(id) || Some(phase.name.as_str()) == successor)
    }

    /// A sentence for each phase of the author that has become several.
    pub fn splits(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        for &id in &self.timeline.phases {
            let (parts, Some(main)) = (self.parts_of(id), self.index_of(id)) else { continue };
            let [first, .., last] = parts[..] else { continue };
            let numbers = if parts.len() > 2 && last - first + 1 == parts.len() {
                format!("{} to {}", first + 1, last + 1)
            } else {
                join(parts.iter().map(|index| index + 1), "and")
            };
            let states = |field: &str| self.timeline.file.has(&format!("phase.{id}.{field}"));
            let fields = [("bake", "bake time"), ("exit_gate", "exit gate"), ("rollback", "rollback")];
            let mut kept = vec!["name"];
            kept.extend(fields.iter().filter(|(field, _)| states(field)).map(|(_, words)| words));
            let mut sentence =
                format!("{id} is split into phases {numbers}. Phase {} keeps its {}.", main + 1, join(kept, "and"));
            if states("entry_gate") {
                sentence += &format!(" Its entry gate is on phase {}.", first + 1);
            }
            sentences.push(sentence);
        }
        sentences
    }
}
