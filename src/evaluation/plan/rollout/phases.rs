//! Turns an order of differences into phases, each with its gate and its rollback.

use super::moves::{MovePlan, Step, place_of_new_layout, place_of_target};
use super::units::{Rank, Unit};
use crate::model::brief::states::Timeline;
use crate::model::brief::{Brief, Id, PhaseKind, Sli, catalogue};
use crate::order::Order;

#[derive(Default)]
pub(super) struct Proposed<'a> {
    pub name: String,
    /// The phase of the author that it continues, with all its fields.
    pub stated: Option<Id>,
    /// The phase of the author whose work it does, or a part of that work.
    pub origin: Option<Id>,
    /// The place among the author's phases at which it happens.
    pub place: usize,
    pub precedes_a_pause: bool,
    pub kind: Option<PhaseKind>,
    pub of_move: Option<Id>,
    pub units: Vec<&'a Unit>,
    /// `None` for a phase of the author that alters nothing.
    pub safeguards: Option<Safeguards>,
}

pub(super) struct Safeguards {
    pub gate: String,
    /// `None` for a point of no return.
    pub rollback: Option<String>,
}

/// The phases in their order. They do not yet include those of the author that alter nothing.
pub(super) fn phases<'a>(timeline: &Timeline<'_>, moves: &[MovePlan], order: &[&'a Unit]) -> Vec<Proposed<'a>> {
    let (mut all, mut reached) = (Vec::new(), 0);
    for unit in order {
        // A unit waits for those that it needs. None comes earlier than stated, where it would pass a gate.
        reached = unit.place.max(reached);
        let Some(plan) = moves.iter().find(|plan| unit.rank == Rank::Move && unit.of_move == Some(plan.id)) else {
            all.push(Proposed { place: reached, ..of_unit(timeline, unit) });
            continue;
        };
        let mut switch = Some(*unit);
        for step in &plan.steps {
            let place = if reached > unit.place { reached.max(step.place) } else { step.place };
            let units = Vec::from_iter(switch.take_if(|_| step.template.kind == PhaseKind::SwitchWrites));
            let precedes_a_pause = step.precedes_a_pause && place == step.place;
            all.push(Proposed { place, precedes_a_pause, units, ..of_step(timeline, plan, step) });
        }
    }
    all.order_by_key(|phase| (phase.place, !phase.precedes_a_pause));
    all
}

fn healthy(file: &Brief) -> String {
    let objective =
        file.slo.values().filter(|slo| matches!(slo.sli, None | Some(Sli::Availability))).find_map(|slo| slo.objective);
    objective.map_or_else(
        || "no more requests fail than before, through one peak".to_owned(),
        |share| format!("{share} of the requests succeed, through one peak"),
    )
}

pub(super) fn of_step<'a>(timeline: &Timeline<'_>, plan: &MovePlan, step: &Step) -> Proposed<'a> {
    let [from, to] = timeline.names_of(plan.id);
    let of = timeline
        .movers(plan.id)
        .map(|all| format!(" of {}", crate::text::join(all.iter().map(crate::model::brief::names::Id::text), "and")));
    // A row that is copied with its id may not advance the sequence.
    let product = timeline.ends_of(plan.id).and_then(|(_, to)| timeline.file.dataset.get(&to)?.product);
    let is_relational = product.is_some_and(|own| own.kind() == catalogue::Kind::Relational);
    let sequences = if is_relational { ", and its sequences are above all ids" } else { "" };
    let filled = |text: &str| {
        text.replace("{of}", of.as_deref().unwrap_or_default())
            .replace("{from}", &from)
            .replace("{to}", &to)
            .replace("{sequences}", sequences)
            .replace("{healthy}", &healthy(timeline.file))
    };
    // A phase that both brings the target and ends the move describes all of it.
    let start = place_of_new_layout(timeline, plan.id).or(place_of_target(timeline, plan.id));
    let whole = start.filter(|start| *start == plan.place && *start == step.place).map(|place| timeline.phases[place]);
    Proposed {
        name: step.template.name_in(timeline, plan.id),
        stated: step.stated,
        origin: step.stated.or(whole).or(plan.gated_phase(timeline, step)),
        place: step.place,
        precedes_a_pause: false,
        kind: Some(step.template.kind),
        of_move: Some(plan.id),
        units: Vec::new(),
        safeguards: Some(Safeguards {
            gate: filled(step.template.gate),
            rollback: Some(filled(step.template.rollback)),
        }),
    }
}

fn of_unit<'a>(timeline: &Timeline<'_>, unit: &'a Unit) -> Proposed<'a> {
    let file = timeline.file;
    let (kind, name) = unit.kind_and_name();
    let sets = |field: &str| unit.fields().any(|path| path.contains(field));
    let (verb, gate, rollback) = match unit.rank {
        Rank::AddIdle => ("add", format!("{name} passes its checks, without traffic"), Some(format!("remove {name}"))),
        Rank::ChangeStore if sets(".replication") => (
            "change",
            "each new replica has caught up before it counts, and a failover drill succeeds".to_owned(),
            Some("restore the old members, one at a time".to_owned()),
        ),
        Rank::Change if kind == "call" && sets(".queue") => (
            "switch",
            "the old queue is empty, while the consumers read both".to_owned(),
            Some("publish to the old queue again".to_owned()),
        ),
        Rank::AddUse
            if unit.alterations.iter().any(|one| matches!(one, crate::model::brief::states::Alteration::Remove(_))) =>
        {
            (
                "switch",
                format!("{}, and each message takes effect once", healthy(file)),
                Some("call directly again, and let the queue drain".to_owned()),
            )
        }
        Rank::RemoveUse if kind == "call" && file.has(&format!("{}.queue", unit.part)) => {
            ("stop", "its queue is empty".to_owned(), Some("publish again".to_owned()))
        }
        Rank::RemoveUse => ("stop", healthy(file), Some("deploy the previous version".to_owned())),
        Rank::RemoveIdle => ("remove", healthy(file), Some(format!("deploy {name} again"))),
        Rank::RemoveData => (
            "remove",
            "no client has used it since the switch, and its last backup restores".to_owned(),
            (kind == "region").then(|| format!("set {name} up again")),
        ),
        _ if sets("") => ("change", healthy(file), Some("restore the previous values".to_owned())),
        _ => ("start", healthy(file), Some("deploy the previous version".to_owned())),
    };
    let name = if unit.of_move.is_some() && file.r#move.len() == 1 {
        "cleanup".to_owned()
    } else {
        format!("{verb}-{}", name.replace('_', "-"))
    };
    let origin = timeline.phases.get(unit.place).copied();
    let is_stated = unit.of_move.is_some_and(|id| timeline.steps_of(id).contains(&(unit.place, PhaseKind::Cleanup)));
    Proposed {
        name,
        stated: origin.filter(|_| is_stated),
        origin,
        place: unit.place,
        precedes_a_pause: false,
        kind: unit.of_move.map(|_| PhaseKind::Cleanup),
        of_move: unit.of_move,
        units: vec![unit],
        safeguards: Some(Safeguards { gate, rollback }),
    }
}
