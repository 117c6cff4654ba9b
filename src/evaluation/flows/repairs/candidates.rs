//! The edits that are worth a try: of steps, of tables, and of the settings of stores and queues.

use dsbench_flows::design::{Delivery, Ordering};
use dsbench_flows::rewrites::{Cost, rewrites};
use dsbench_flows::{Design, Source};

use super::Repair;
use crate::collect::CollectVec;
use crate::model::brief::{Brief, Edit, with_edits};
use crate::model::system::System;
use crate::order::Order;

/// The least costly first.
pub(super) fn single(brief: &Brief, flows: &[usize]) -> Vec<Repair> {
    let system = System::new(brief);
    let Some(design) = system.flow_design() else { return Vec::new() };
    let of_texts = flows.iter().flat_map(|&flow| rewrites(&design, flow)).map(|one| Repair {
        edits: vec![Edit::set(System::field_of(&design, one.source).to_string(), one.text)],
        flow: if let Source::Steps(flow) = one.source { Some(design.flows[flow].name.clone()) } else { None },
        actions: one.words,
        cost: one.cost,
    });
    let mut all: Vec<Repair> = of_texts.chain(settings(&system, &design)).filter(is_new()).collect_vec();
    all.order_by_key(|repair| repair.cost);
    all
}

pub(super) fn pairs<'a>(
    brief: &'a Brief,
    flows: &'a [usize],
    singles: &'a [Repair],
) -> impl Iterator<Item = Repair> + 'a {
    let all = singles.iter().flat_map(move |first| {
        let seconds = with_edits(brief, &first.edits).map(|changed| single(&changed, flows)).unwrap_or_default();
        seconds.into_iter().map(move |second| {
            let words = if second.flow == first.flow { second.actions.clone() } else { second.words() };
            let Repair { mut edits, cost, .. } = second;
            let kept: Vec<Edit> = first
                .edits
                .iter()
                .filter(|old| edits.iter().all(|new| new.path() != old.path()))
                .cloned()
                .collect_vec();
            edits.extend(kept);
            edits.order_by_key(|edit| edit.path().to_owned());
            let actions = format!("{}, and {words}", first.actions);
            Repair { flow: first.flow.clone(), actions, edits, cost: cost.max(first.cost) }
        })
    });
    all.filter(is_new())
}

fn is_new() -> impl FnMut(&Repair) -> bool {
    let mut seen = std::collections::HashSet::new();
    move |repair| seen.insert(format!("{:?}", repair.edits))
}

fn settings(system: &System<'_>, design: &Design) -> Vec<Repair> {
    let is_used = |part: &str| system.uses().iter().any(|step| step.part.reads(part));
    let of_stores = design.stores.iter().filter(|store| store.is_asynchronous).filter_map(|store| {
        let d = system.dataset(&store.name).filter(|d| is_used(&d.at.to_string()))?;
        if store.restarts {
            let flush = Edit::set(format!("{}.replication.ack_level", d.at), "leader_fsync");
            return Some((format!("let {} flush each write to disk before it confirms it", d.id), vec![flush]));
        }
        let always = if d.replication().sync_degrade().value == Some(true) { ", without a fallback" } else { "" };
        Some((format!("let {} wait for a replica before it confirms a write{always}", d.id), d.synchronous_writes(1)))
    });
    let of_queues = design.queues.iter().flat_map(|queue| {
        let (name, channel) = (&queue.name, queue.channel);
        let all = [
            (
                channel.delivery == Delivery::AtMostOnce,
                "delivery",
                "at_least_once",
                format!("acknowledge a message of {name} only after its work"),
            ),
            (
                channel.ordering == Ordering::None,
                "ordering",
                "per_key",
                format!("keep the messages of {name} in order for each key"),
            ),
            (channel.is_volatile, "kind", "broker_queue", format!("keep {name} in a durable broker")),
        ];
        all.into_iter()
            .filter(move |(applies, ..)| *applies && is_used(&format!("queue.{name}")))
            .map(move |(_, field, value, words)| (words, vec![Edit::set(format!("queue.{name}.{field}"), value)]))
    });
    of_stores
        .chain(of_queues)
        .filter(|(_, edits)| edits.first().is_some_and(|edit| system.unavailable(edit).is_none()))
        .map(|(actions, edits)| Repair { flow: None, actions, edits, cost: Cost::Setting })
        .collect_vec()
}
