//! The placeholders that stand for a place in the call graph, such as the callee of a call or the store of a cache.

use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::{Brief, Id, OptionVerdict, QueueKind, StoreProduct};
use crate::model::system::hazards;
use crate::text::{join, listed};

use super::names::{Names, entry_service};
use crate::model::system::clients::likely_regions;

/// The ids or the text for such a placeholder; `None` for any other name.
pub(super) fn lookup(names: &Names, brief: &Brief, name: &str) -> Option<Vec<String>> {
    let call = || brief.call.get(names.call.as_str());
    let cache = || brief.cache.get(names.entity.strip_prefix("cache.")?);
    let publisher = || hazards::publishers(brief).into_iter().find(|found| *found.service == *names.service);
    let fork = || hazards::forks(brief).into_iter().next();
    let own = || brief.service.iter().filter(|(_, s)| !s.is_external() && s.role.is_none_or(|r| r.word() != "client"));
    Some(match name {
        "caller" => texts(call().and_then(|call| call.from.as_ref())),
        "callee" => texts(call().and_then(|call| call.to.as_ref())),
        "awaited_calls" => texts(brief.call.iter().filter(|(_, call)| hazards::is_awaited(call)).map(|(id, _)| id)),
        "own_services" => texts(own().map(|(id, _)| id)),
        "fork" => texts(fork().map(|(service, _)| service)),
        "fork_or_service" => vec![fork().map_or_else(|| names.service.clone(), |(service, _)| service.to_string())],
        "branches" => texts(hazards::forks(brief).into_iter().flat_map(|(_, calls)| calls)),
        "fork_callees" => texts(fork().map(|(_, calls)| listed(callees(brief, &calls), 4))),
        "first_branch" => texts(fork().and_then(|(_, calls)| callees(brief, &calls).first().copied())),
        "second_branch" => texts(fork().and_then(|(_, calls)| callees(brief, &calls).get(1).copied())),
        "published_store" => texts(publisher().map(|found| found.store)),
        "published_queues" => texts(publisher().into_iter().flat_map(|found| found.queues)),
        "published_to" => texts(publisher().map(|found| join(&found.queues, "and"))),
        "charged_store" => texts(hazards::store_beside_provider(brief, &names.call, |id| **id != *names.call)),
        "writers" => {
            let shared = hazards::shared_datasets(brief).into_iter().find(|(dataset, _)| **dataset == *names.dataset);
            texts(shared.map(|(_, writers)| listed(&writers, 4)))
        }
        "repeated_dataset" => texts(Some(&names.dataset).filter(|dataset| is_written_again(brief, dataset))),
        "store" => texts(cache().and_then(|cache| cache.store.as_ref())),
        "store_capacity" => texts(cache().and_then(|cache| cache.store.as_ref()).map(|store| {
            // An unsharded store is its only shard.
            let sharded = format!("dataset.{store}.partitioning.shard_cap.rps_r");
            if brief.service.contains_key(&store.id) { format!("service.{store}.capacity") } else { sharded }
        })),
        "lock_part" => texts(lock_holders(brief)),
        "coordinator" => texts(brief.dataset.keys().find(|id| is_coordinator(brief, id))),
        "spread_zones" => spread_zones(brief),
        "broker_ids" => texts(brokers(brief)),
        "own_brokers" => texts(own_brokers(brief)),
        "brokers" => {
            let named = [own_brokers(brief), brokers(brief)].into_iter().find(|all| !all.is_empty());
            vec![named.map_or_else(|| "the queues".to_owned(), |all| listed(all, 4))]
        }
        "only_region" => vec![region(brief, 0, "home")],
        "region_1" => vec![region(brief, 0, "primary")],
        "region_2" => vec![region(brief, 1, "second")],
        "region_3" => vec![region(brief, 2, "third")],
        "designed" => texts(Some(&names.dataset).filter(|dataset| is_designed(brief, dataset))),
        "protected" => vec![protected(brief)],
        "participants" => vec![participants(brief).join(" ")],
        _ => return None,
    })
}

/// The first zone of each region, or all zones of the only region that has some.
pub(super) fn spread_zones(brief: &Brief) -> Vec<String> {
    let first = brief.region.iter().filter_map(|(id, region)| Some(format!("{id}/{}", region.zone.keys().next()?)));
    Some(first.collect_vec()).filter(|zones| zones.len() > 1).unwrap_or_else(|| vec!["*/*".to_owned()])
}

/// The services that are named after a lock, or that likely hold one.
pub(super) fn lock_holders(brief: &Brief) -> impl Iterator<Item = &Id> {
    let is_named = |id: &str| id.split('-').any(|word| ["lock", "lease"].contains(&word));
    // Beside another store, a coordination service usually holds a lock.
    let coordinates =
        |used: &Vec<crate::model::brief::refs::Ref<_>>| used.len() > 1 && used.iter().any(|d| is_coordinator(brief, d));
    brief
        .service
        .iter()
        .filter(move |(id, s)| is_named(id) || s.datasets.as_ref().is_some_and(coordinates))
        .map(|(id, _)| id)
}

/// The queues that a broker keeps.
pub(super) fn brokers(brief: &Brief) -> Vec<Id> {
    let kept = |kind| matches!(kind, Some(QueueKind::BrokerLog | QueueKind::BrokerQueue));
    brief.queue.iter().filter(|(_, queue)| kept(queue.kind)).map(|(id, _)| *id).collect_vec()
}

/// Those whose replicas are not the business of a provider anyway.
fn own_brokers(brief: &Brief) -> Vec<Id> {
    brokers(brief).into_iter().filter(|id| !id.parse().is_ok_and(StoreProduct::is_only_managed)).collect_vec()
}

/// Whether a dataset is a coordination service.
pub(super) fn is_coordinator(brief: &Brief, dataset: &str) -> bool {
    let product = brief.dataset.get(dataset).and_then(|d| d.product);
    product.is_some_and(StoreProduct::coordinates)
}

fn texts(items: impl IntoIterator<Item = impl ToString>) -> Vec<String> {
    items.into_iter().map(|item| item.to_string()).collect_vec()
}

/// The likely region at a position, or else a name that says nothing about its place.
fn region(brief: &Brief, position: usize, unnamed: &str) -> String {
    likely_regions(brief).into_iter().nth(position).unwrap_or_else(|| unnamed.to_owned())
}

/// Whether the replicas of a dataset are placed in several regions, or where a chosen option says.
pub(crate) fn is_designed(brief: &Brief, dataset: &str) -> bool {
    let replication = brief.dataset.get(dataset).and_then(|d| d.replication.as_ref());
    let zones = replication.and_then(|r| r.placement.as_deref()).unwrap_or_default();
    let mut regions = zones.iter().filter_map(|zone| zone.split('/').next());
    // A pattern fills the zones of the first region before it reaches another.
    let replicas = replication.and_then(|r| r.n.or(r.voters)).unwrap_or(0) as usize;
    let overflows = brief.region.values().next().is_some_and(|first| replicas > first.zone.len());
    let spans = regions.next().is_some_and(|first| first == "*" && overflows || regions.any(|other| other != first));
    spans || !zones.is_empty() && brief.option.iter().any(|option| option.verdict == Some(OptionVerdict::Chosen))
}

fn callees(brief: &Brief, calls: &[Id]) -> Vec<Id> {
    calls.iter().filter_map(|id| Some(brief.call.get(id)?.to.as_ref()?.id)).collect_vec()
}

/// Whether a queue or a retried call carries writes to a system of record.
fn is_written_again(brief: &Brief, dataset: &str) -> bool {
    let of = |name: &str| name.split_once('.').is_some_and(|(of, _)| of == dataset);
    // A request that was never sent can be sent again.
    let unsent = |call: &crate::model::brief::Call| {
        call.retry_on.as_ref().is_some_and(|on| on.iter().all(|on| on.word() == "connect_fail"))
    };
    let retried = brief.call.values().filter(|call| call.attempts.is_some_and(|n| n > 1) && !unsent(call));
    let mut carried =
        retried.flat_map(|call| &call.operations).chain(brief.queue.values().flat_map(|queue| &queue.operations));
    brief.dataset.get(dataset).is_some_and(hazards::is_record) && carried.any(|all| all.iter().any(|name| of(name)))
}

/// The resource that a lock most likely protects: a system of record that its holder uses, else any, else the entry.
fn protected(brief: &Brief) -> String {
    let records = || brief.dataset.iter().filter(|(id, d)| hazards::is_record(d) && !is_coordinator(brief, id));
    let used = || brief.service.values().filter_map(|s| s.datasets.as_ref());
    let is_beside_lock =
        |id: &str| used().any(|all| all.iter().any(|d| **d == *id) && all.iter().any(|d| is_coordinator(brief, d)));
    let record = records().find(|(id, _)| is_beside_lock(id)).or_else(|| records().next());
    record.map_or_else(|| entry_service(brief), |(id, _)| id.to_string())
}

/// The likely participants of a distributed transaction: the services that hold data, else the stores, else a fork.
fn participants(brief: &Brief) -> Vec<String> {
    let holders = texts(brief.service.iter().filter(|(_, s)| s.datasets.elements().next().is_some()).map(|(id, _)| id));
    let stores = texts(brief.dataset.iter().filter(|(_, d)| hazards::is_record(d)).map(|(id, _)| id));
    let branches = hazards::forks(brief).first().map(|(_, calls)| texts(callees(brief, calls))).unwrap_or_default();
    [holders, stores, branches].into_iter().find(|parts| parts.len() > 1).unwrap_or_else(|| texts(brief.service.keys()))
}
