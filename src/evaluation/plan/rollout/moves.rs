//! The steps of a move of data: those of the author, and the missing ones between them.

use crate::model::brief::Id;
use crate::model::brief::PhaseKind::{
    self, Backfill, CatchUp, Compare, DualWrite, PauseWrites, Replicate, ReplicateBack, SwitchReads, SwitchWrites,
};
use crate::model::brief::states::{Alteration, Timeline};
use crate::order::Order;
use Method::{DualWrites, Log, Offline};

use crate::collect::CollectVec;

/// How the target gets the writes that arrive during the backfill.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Method {
    Log,
    DualWrites,
    /// Writes are paused throughout. This is never proposed, but an author may choose it.
    Offline,
}

/// Which steps of the author take their usual order. Unless it is none, an offline move becomes an online one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Reordering {
    None,
    BeforeCutover,
    All,
}

/// A step with the texts that are proposed for it.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Template {
    pub name: &'static str,
    pub kind: PhaseKind,
    pub gate: &'static str,
    pub rollback: &'static str,
    /// The methods that need it.
    methods: &'static [Method],
}

const ONLINE: &[Method] = &[Log, DualWrites];
const ALL: &[Method] = &[Log, DualWrites, Offline];

/// In their usual order.
static TEMPLATES: [Template; 10] = [
    Template {
        name: "replicate",
        kind: Replicate,
        gate: "a test write appears in the log",
        rollback: "stop the log",
        methods: &[Log],
    },
    Template {
        name: "dual-write",
        kind: DualWrite,
        gate: "every instance writes to both",
        rollback: "write only to {from}",
        methods: &[DualWrites],
    },
    Template { name: "backfill", kind: Backfill, gate: "all rows are copied", rollback: "stop the copy", methods: ALL },
    Template {
        name: "catch-up",
        kind: CatchUp,
        gate: "{to} lags by less than a second",
        rollback: "stop applying",
        methods: &[Log],
    },
    Template {
        name: "compare",
        kind: Compare,
        gate: "row counts and checksums agree, and so do replayed reads",
        rollback: "stop comparing",
        methods: ONLINE,
    },
    Template {
        name: "pause-writes",
        kind: PauseWrites,
        gate: "{from} refuses writes{of} and has no open transaction{of}",
        rollback: "resume the writes",
        methods: &[Log, Offline],
    },
    Template {
        name: "drain",
        kind: CatchUp,
        gate: "{to} has the last write of {from}{sequences}",
        rollback: "resume the writes",
        methods: &[Log],
    },
    Template {
        name: "switch-reads",
        kind: SwitchReads,
        gate: "no instance{of} reads from {from}",
        rollback: "read from {from} again",
        methods: ALL,
    },
    Template {
        name: "replicate-back",
        kind: ReplicateBack,
        gate: "a test write to {to} reaches {from}, and does not come back",
        rollback: "stop that replication",
        methods: ALL,
    },
    Template {
        name: "switch-writes",
        kind: SwitchWrites,
        gate: "{healthy}",
        rollback: "pause the writes, let {from} catch up, and switch back",
        methods: ALL,
    },
];

impl Template {
    fn rank(&self) -> Option<usize> {
        TEMPLATES.iter().position(|template| template == self)
    }

    /// Whether it usually lies between the pause and the switch of the writes.
    fn is_of_cutover(&self) -> bool {
        self.rank() >= TEMPLATES.iter().position(|template| template.kind == PauseWrites)
    }

    fn is_named(&self, timeline: &Timeline<'_>, id: Id, phase: Id) -> bool {
        let is_cutover = matches!(phase.text(), "cutover" | "cut-over") && timeline.file.r#move.len() == 1;
        self.name_in(timeline, id) == phase.text() || is_cutover && self.kind == SwitchWrites
    }

    pub fn name_in(&self, timeline: &Timeline<'_>, id: Id) -> String {
        if timeline.file.r#move.len() > 1 { format!("{}-{id}", self.name) } else { self.name.to_owned() }
    }
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Step {
    pub template: &'static Template,
    /// The phase of the author that is this step.
    pub stated: Option<Id>,
    /// The place of that phase, or else of the phase that it precedes.
    pub place: usize,
    /// Whether it comes before all else at its place, where another move pauses the writes.
    pub precedes_a_pause: bool,
}

#[derive(Debug)]
pub(super) struct MovePlan {
    pub id: Id,
    pub steps: Vec<Step>,
    /// The steps of the author that belong to another method.
    pub replaced: Vec<Step>,
    /// The place at which the writes switch.
    pub place: usize,
    /// Whether the usual order has put a bake time of the author into the pause.
    pub prolongs_pause: bool,
}

impl MovePlan {
    pub fn new(timeline: &Timeline<'_>, id: Id, reordering: Reordering) -> Self {
        let reorders = reordering != Reordering::None;
        let stated = stated_steps(timeline, id);
        let method = method(timeline, id, &stated, reorders);
        let has_dual_writes = first(&stated, DualWrite).is_some();
        let (steps, replaced) = stated.iter().partition(|step| match method {
            Log => step.template.kind != DualWrite,
            DualWrites if reorders || !has_dual_writes => step.template.methods.contains(&DualWrites),
            DualWrites | Offline => true,
        });
        let mut plan =
            Self { id, steps, replaced, place: place_of_switch(timeline, id, &stated), prolongs_pause: false };
        for template in TEMPLATES.iter().filter(|template| template.methods.contains(&method)) {
            if plan.steps.iter().all(|step| step.template != template) {
                plan.insert(timeline, template);
            }
        }
        if reorders {
            let before = plan.bakes_in_pause(timeline);
            plan.reorder(place_of_target(timeline, id).unwrap_or(0), reordering);
            plan.prolongs_pause = plan.bakes_in_pause(timeline).iter().any(|phase| !before.contains(phase));
        }
        plan
    }

    /// The phases with a bake time between the pause and the switch of the writes.
    fn bakes_in_pause(&self, timeline: &Timeline<'_>) -> Vec<Id> {
        let Some(pause) = first(&self.steps, PauseWrites) else { return Vec::new() };
        let paused = self.steps[pause + 1..].iter().take_while(|step| step.template.kind != SwitchWrites);
        paused.filter_map(|step| step.stated).filter(|phase| bakes(timeline, *phase)).collect_vec()
    }

    /// Adds a missing step as late as possible, so that it passes no gate of the author.
    fn insert(&mut self, timeline: &Timeline<'_>, template: &'static Template) {
        let earliest = match first(&self.steps, PauseWrites) {
            Some(pause) if template.is_of_cutover() => pause + 1,
            None if template.kind == PauseWrites => self.end_of_last_wait(timeline),
            _ => 0,
        };
        // A comparison within the pause is only exact once the log is drained.
        let is_drain = template.kind == CatchUp && template.is_of_cutover();
        let follows = |index: &usize| {
            let later = self.steps[*index].template;
            later.rank() > template.rank()
                || is_drain && later.kind == Compare && first(&self.steps, Backfill) < Some(*index)
        };
        let next = (earliest..self.steps.len()).find(follows);
        let place = next.map_or(self.place, |index| self.steps[index].place);
        let index = next.unwrap_or(self.steps.len());
        // Copying takes long, so it ends before another move pauses the writes, if its target is there by then.
        let previous = self.steps[..index].last();
        let is_ready_at = |pause: &usize| {
            place_of_target(timeline, self.id) < Some(*pause)
                && previous.is_none_or(|step| step.place < *pause || step.precedes_a_pause)
        };
        let pause = other_pause_at(timeline, self.id, place).filter(|_| !template.is_of_cutover()).filter(is_ready_at);
        let step = Step { template, stated: None, place: pause.unwrap_or(place), precedes_a_pause: pause.is_some() };
        self.steps.insert(index, step);
    }

    /// The index from which the steps lead to the switch without a bake time, an entry gate or another phase, each of
    /// which would prolong a pause.
    fn end_of_last_wait(&self, timeline: &Timeline<'_>) -> usize {
        let mut next_place = self.place;
        for index in (0..first(&self.steps, SwitchWrites).unwrap_or(self.steps.len())).rev() {
            let step = self.steps[index];
            let meets_a_gate = step.place < next_place && has_entry_gate(timeline, next_place);
            if step.stated.is_some_and(|phase| bakes(timeline, phase)) || meets_a_gate || step.place + 1 < next_place {
                return index + 1;
            }
            next_place = step.place;
        }
        0
    }

    /// Postpones each step until those that usually precede it are done. A reordered cutover stays together.
    fn reorder(&mut self, earliest: usize, reordering: Reordering) {
        let is_whole = reordering == Reordering::All;
        self.steps.order_by_key(|step| {
            let is_of_cutover = step.template.is_of_cutover();
            (is_of_cutover, step.template.rank().filter(|_| is_whole || !is_of_cutover))
        });
        let last = self.steps.iter().map(|step| step.place).fold(earliest, usize::max);
        let mut reached = earliest;
        for step in &mut self.steps {
            reached = if is_whole && step.template.is_of_cutover() { last } else { reached.max(step.place) };
            step.precedes_a_pause &= step.place == reached;
            step.place = reached;
            if step.template.kind == SwitchWrites {
                self.place = reached;
            }
        }
    }

    /// The phase of the author that a step prepares within a proposed pause, if its entry gate must precede that pause.
    pub fn gated_phase(&self, timeline: &Timeline<'_>, step: &Step) -> Option<Id> {
        let cutover = &self.steps[first(&self.steps, PauseWrites)?..];
        let phase = cutover.iter().find_map(|later| later.stated)?;
        let is_within = step.template.is_of_cutover() && timeline.place(phase) == Some(step.place);
        (is_within && cutover[0].stated.is_none() && has_entry_gate(timeline, step.place)).then_some(phase)
    }
}

fn first(steps: &[Step], kind: PhaseKind) -> Option<usize> {
    steps.iter().position(|step| step.template.kind == kind)
}

fn bakes(timeline: &Timeline<'_>, phase: Id) -> bool {
    timeline.file.has(&format!("phase.{phase}.bake"))
}

fn has_entry_gate(timeline: &Timeline<'_>, place: usize) -> bool {
    timeline.phases.get(place).is_some_and(|phase| timeline.file.has(&format!("phase.{phase}.entry_gate")))
}

/// The start of the earliest stated pause of another move that is still under way at a place.
fn other_pause_at(timeline: &Timeline<'_>, id: Id, place: usize) -> Option<usize> {
    let start_of_pause = |other: &Id| {
        let steps = stated_steps(timeline, *other);
        let start = steps[first(&steps, PauseWrites)?].place;
        (start < place && place <= place_of_switch(timeline, *other, &steps)).then_some(start)
    };
    timeline.file.r#move.keys().filter(|other| **other != id).filter_map(start_of_pause).min()
}

/// The phases that have the kind of a step, or its name and no kind.
fn stated_steps(timeline: &Timeline<'_>, id: Id) -> Vec<Step> {
    let (kinds, mut steps) = (timeline.steps_of(id), Vec::new());
    for (place, &phase) in timeline.phases.iter().enumerate() {
        let has_kind = timeline.file.has(&format!("phase.{phase}.kind"));
        let mut matching = TEMPLATES.iter().filter(|template| {
            let is_stated_elsewhere = kinds.iter().any(|(_, kind)| *kind == template.kind);
            kinds.contains(&(place, template.kind))
                || !has_kind && !is_stated_elsewhere && template.is_named(timeline, id, phase)
        });
        // A move catches up twice: before its pause, and within it.
        let template = if first(&steps, PauseWrites).is_some() { matching.next_back() } else { matching.next() };
        let Some(template) = template else { continue };
        // Behind the switch, these only watch it. The move still needs its own ones before the switch.
        if matches!(template.kind, Compare | ReplicateBack) && first(&steps, SwitchWrites).is_some() {
            continue;
        }
        steps.push(Step { template, stated: Some(phase), place, precedes_a_pause: false });
    }
    steps
}

fn method(timeline: &Timeline<'_>, id: Id, stated: &[Step], reorders: bool) -> Method {
    let copies_in_pause =
        first(stated, PauseWrites).zip(first(stated, Backfill)).is_some_and(|(pause, copy)| pause < copy);
    let protections = timeline.file.r#move.get(&id).map(|data| [data.versions, data.tombstones, data.repair]);
    if copies_in_pause && !reorders && first(stated, Replicate).is_none() {
        Offline
    } else if protections == Some([Some(true); 3]) {
        DualWrites
    } else {
        Log
    }
}

/// The place of the phase that adds the target of a move.
pub(super) fn place_of_target(timeline: &Timeline<'_>, id: Id) -> Option<usize> {
    timeline.place(timeline.file.dataset.get(&timeline.ends_of(id)?.1)?.added.as_ref()?.id)
}

/// For a move within a store, the place of the first phase that changes its shards or product, or else any of its values.
pub(super) fn place_of_new_layout(timeline: &Timeline<'_>, id: Id) -> Option<usize> {
    let (store, _) = timeline.ends_of(id).filter(|(from, to)| from == to)?;
    let place_of = |field: &str| {
        let start = format!("dataset.{store}.{field}");
        let mut all = timeline.alterations.iter();
        all.find(|(_, alteration)| matches!(alteration, Alteration::Set(path, _) if path.starts_with(&start)))
    };
    ["partitioning", "product", ""].into_iter().find_map(place_of).map(|(place, _)| *place)
}

fn place_of_switch(timeline: &Timeline<'_>, id: Id, stated: &[Step]) -> usize {
    if let Some(switch) = first(stated, SwitchWrites) {
        return stated[switch].place;
    }
    let last_step = stated.last().map_or(0, |step| step.place);
    if first(stated, PauseWrites).is_some() {
        return last_step;
    }
    // As in `check`, a move without phases ends with its source, or else behind all phases.
    let end = timeline.phases.len();
    let in_last_phase = place_of_target(timeline, id).filter(|place| place + 1 == end);
    let repointed = timeline.switches_of(id).first().map(|(place, _)| *place);
    place_of_new_layout(timeline, id)
        .or(repointed)
        .or(timeline.end_of_source(id))
        .or(in_last_phase)
        .unwrap_or(end)
        .max(last_step)
}
