//! The path from the first twelve answers to a review. It asks only what a required section, an open promise or a part
//! of this system waits for, so it ends.

use super::{
    facts::{Known, Missing, entity_of},
    fields,
    flow::{Walk, steps_of},
    record::Group,
    step::{State, Step, covers},
    writes::holds,
};
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::{Brief, Id};
use crate::model::system::hazards::{is_awaited, is_record};
use crate::order::Order;

/// From this peak in requests per second on, one primary is not taken for granted.
const MAY_NEED_SHARDS: f64 = 2_000.0;

const SEVERAL_REGIONS: &str = "count(region.*) > 1";
const SHARDED: &str = "stated(dataset.{dataset}.partitioning.shards) and dataset.{dataset}.partitioning.shards > 1";

/// The guided questions, each with a condition in addition to its own.
pub(super) const GUIDED: [(&str, &str); 42] = [
    ("Q50", "true"),
    ("Q05", "true"),
    ("Q52", "true"),
    ("Q09", r#"not any(slo.*; workload = "{workload}")"#),
    ("Q02", "true"),
    ("Q53", "true"),
    ("Q14", "not exists(change.*)"),
    ("Q13", "true"),
    ("Q51", "true"),
    ("Q66", SEVERAL_REGIONS),
    ("Q68", "true"),
    ("Q67", r#"count(region.*) > 1 and not (dataset.{dataset}.product is_in ["@coordination"])"#),
    ("Q21", r#"dataset.{dataset}.class is_in ["money", "inventory"]"#),
    ("Q61", "true"),
    ("Q22", "true"),
    (
        "Q25",
        r#"dataset.{dataset}.replication.scheme is_in ["single_leader_async", "single_leader_semisync", "single_leader_syncall"]"#,
    ),
    ("Q18", "not exists(queue.{dataset})"),
    (
        "Q19",
        r#"dataset.{dataset}.replication.scheme is_in ["leaderless_quorum", "multi_leader_lww", "multi_leader_vc"]"#,
    ),
    ("Q71", "exists(failure.*)"),
    ("Q29", "true"),
    ("Q60", "true"),
    ("Q62", "true"),
    ("Q63", "true"),
    ("Q38", SHARDED),
    ("Q07", SHARDED),
    ("Q39", SHARDED),
    ("Q37", "true"),
    ("Q55", "true"),
    ("Q56", "true"),
    ("Q57", "true"),
    ("Q59", "true"),
    ("Q72", "true"),
    ("Q64", "true"),
    ("Q65", "true"),
    ("Q70", "true"),
    ("Q43", "not exists(phase.*) or exists(phase.canary)"),
    ("Q44", "true"),
    ("Q69", "true"),
    ("Q47", "true"),
    ("Q73", "true"),
    ("Q74", "true"),
    ("Q75", "true"),
];

/// The steps, by topic.
pub(super) fn steps(known: &Known, walk: &Walk) -> Vec<Step> {
    let mut all = Vec::new();
    for (question, when) in GUIDED.iter().filter_map(|(id, when)| Some((super::find(id)?, when))) {
        let applies = |step: &Step| holds(known, &step.names, None, when, false);
        all.extend(steps_of(known, walk, question, "quick").into_iter().filter(applies));
    }
    let open = all.iter().filter(|step| step.state == State::Open).flat_map(Step::members);
    let written = |step: Step| step.options().flat_map(|option| step.plan(known, option)).collect_vec();
    let written: Vec<String> = open.flat_map(written).map(|planned| planned.path).collect_vec();

    let mut wanted = known.missing.map(Missing::missing).unwrap_or_default();
    for fields in known.missing.map(Missing::for_promises).unwrap_or_default() {
        // Answers that cannot settle a promise are not worth asking for, except those that any review asks about.
        let settles = fields.iter().all(|path| fields::is_worded(path));
        wanted.extend(fields.into_iter().filter(|path| settles || path.starts_with("service.")));
    }
    wanted.extend(of_parts(known.brief));
    // An idempotency key settles whether the operations behind it are safe to repeat.
    if wanted.iter().any(|path| path.ends_with(".idempotency") && known.brief.get(path).is_none()) {
        wanted.retain(|path| !path.ends_with(".idempotent"));
    }
    // Only its provider knows the timers of a managed store.
    let is_managed = |path: &str| {
        let scheme = path.strip_suffix(".failover.detect").and_then(|at| known.brief.get(&format!("{at}.scheme")));
        scheme.is_some_and(|scheme| scheme.as_str() == Some("external_managed"))
    };
    wanted.retain(|path| !is_managed(path));
    // A promise names the list of invariants without the row.
    wanted.retain(|path| !path.ends_with(".invariants.guard"));
    let mut seen = foldhash::HashSet::default();
    wanted.retain(|path| {
        let is_there = entity_of(path).is_none_or(|entity| known.brief.has(entity));
        let is_covered = written.iter().any(|other| covers(path, other) || covers(other, path));
        is_there && !is_covered && known.brief.get(path).is_none() && seen.insert(path.clone())
    });
    for step in fields::worded(known, wanted) {
        match all.iter_mut().find(|other| other.key() == step.key()) {
            Some(other) if other.state == State::Open => {}
            Some(other) => *other = step,
            None => all.push(step),
        }
    }
    all.order_by_key(topic);
    all
}

/// The fields without which the document would leave out the subject of a queue, a busy store or a payment.
fn of_parts(brief: &Brief) -> Vec<String> {
    let of_queue =
        |id| ["idempotency", "rate_out", "ordering", "max_receives"].map(|field| format!("queue.{id}.{field}"));
    let brokers = brief.queue.iter().filter(|(id, _)| brief.call.values().any(|c| c.queue.as_deref() == Some(id)));
    let peak = |id: &str| -> f64 {
        let users =
            brief.workload.values().filter(|w| w.datasets.as_ref().is_none_or(|all| all.iter().any(|d| **d == *id)));
        users.filter_map(|w| w.rate_peak).map(crate::model::brief::Rate::get).sum()
    };
    let busy = brief.dataset.iter().filter(|(id, dataset)| {
        peak(id) >= MAY_NEED_SHARDS && is_record(dataset) && !brief.queue.contains_key(id.text())
    });
    let shards = busy
        .filter(|(_, dataset)| !dataset.product.is_some_and(|p| p.coordinates() || p.stores_objects()))
        .map(|(id, _)| format!("dataset.{id}.partitioning.shards"));
    // A client that tries again repeats a charge, even if no service retries.
    let has_money = brief.dataset.values().any(|dataset| dataset.class == Some(crate::model::brief::DataClass::Money));
    let providers = crate::model::system::hazards::provider_calls(brief).into_iter().filter(|_| has_money);
    let charges = leading_to(brief, providers.collect()).into_iter().map(|id| format!("call.{id}.idempotency"));
    // The share of writes decides the load of each store, and how many messages announce a payment.
    let has_data = !brief.dataset.is_empty() && (brief.workload.len() > 1 || has_money && !brief.queue.is_empty());
    let mixes = brief.workload.keys().filter(|_| has_data).map(|id| format!("workload.{id}.mix"));
    let guards = brief.dataset.iter().flat_map(|(id, dataset)| {
        let rules = dataset
            .invariants
            .elements()
            .enumerate()
            .filter(|(_, rule)| rule.kind != Some(crate::model::brief::InvariantKind::None));
        rules.map(move |(i, _)| format!("dataset.{id}.invariants[{i}].guard"))
    });
    brokers.flat_map(|(id, _)| of_queue(id)).chain(shards).chain(charges).chain(mixes).chain(guards).collect_vec()
}

/// Some calls, and the awaited calls through which a request reaches them.
fn leading_to(brief: &Brief, mut calls: indexmap::IndexSet<Id>) -> indexmap::IndexSet<Id> {
    let mut next = 0;
    while let Some(id) = calls.get_index(next) {
        let caller = brief.call.get(id).and_then(|call| call.from.as_deref());
        let before = brief.call.iter().filter(|(_, call)| is_awaited(call) && call.to.as_deref() == caller);
        calls.extend(before.map(|(id, _)| *id));
        next += 1;
    }
    calls
}

/// The topic of a step: its place in the order of asking, and its name.
pub(super) fn topic(step: &Step) -> (Group, &'static str) {
    match step.question.group {
        // The failures to tolerate depend on the regions, and the options for a partition on the replication.
        _ if step.question.id == "Q14" => (Group::Baseline, "objectives"),
        _ if step.question.takes_markdown() => (Group::Changes, "your words"),
        Group::Baseline => (Group::Baseline, "objectives"),
        Group::Consistency | Group::Replication => (Group::Replication, "data"),
        group @ Group::Calls => (group, "calls and messages"),
        group @ Group::Overload => (group, "capacity"),
        group @ Group::Partitioning => (group, "shards"),
        group @ Group::Locks => (group, "coordination"),
        group @ Group::Validation => (group, "validation"),
        group @ Group::Rollout => (group, "rollout"),
        group @ Group::Changes => (group, "change list"),
    }
}
