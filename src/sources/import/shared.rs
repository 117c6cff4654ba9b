//! Values that every format of workloads gives: replicas, stores, calls, entries, the time to detect a pause.

use std::collections::BTreeMap;

use super::join::{Service, System};
use super::resources::{About, Fact, Own, Rank, Resources, Workload};
use super::source::{Place, Source};
use super::units::whole;
use super::{Scope, stores};
use crate::collect::CollectVec;
use crate::model::brief::{Confidence, StoreProduct, Value};
use crate::sources::secrets::Masked;

pub fn values(system: &System, found: &Resources, out: &mut Vec<Fact>) {
    let mut add = |entity: String, field: &'static str, value: Value, source: Source, confidence: Confidence| {
        let rank = if matches!(source, Source::Default { .. }) { Rank::Default } else { Rank::Service };
        out.push(Fact { about: About::Entity(entity), field: field.into(), value, source, confidence, rank });
    };
    for (i, (entry, place, confidence)) in system.entries.iter().enumerate() {
        let id = &system.services[*entry].id;
        let name = match id.as_str() {
            _ if i == 0 => "main",
            "main" => "to-main",
            id => id,
        };
        add(format!("workload.{name}"), "entry_service", id.clone().into(), Source::at(place.clone()), *confidence);
    }
    let monitored = stores::has_monitor(&found.workloads);
    for service in &system.services {
        let at = || format!("service.{}", service.id);
        let all: Vec<&Workload> = service.workloads.iter().map(|w| &found.workloads[*w]).collect_vec();
        // Clients write to the primary, so its read replicas are no further instances of the service.
        let leading = Some(all.iter().take_while(|w| !stores::follows(w)).count()).filter(|n| *n > 0);
        let serving = &all[..leading.unwrap_or(all.len())];
        let replicas = sum(serving, |w| w.replicas.as_ref());
        if let Some((n, source)) = &replicas {
            add(at(), "replicas", whole(*n), source.clone(), Confidence::High);
        }
        if replicas.is_none() {
            // Others may name it.
            add(at(), "", Value::Table(toml::Table::new()), Source::at(service.place.clone()), Confidence::High);
        }
        if serving.iter().any(|w| w.max_replicas.is_some())
            && let Some((n, source)) = sum(serving, |w| w.max_replicas.as_ref().or(w.replicas.as_ref()))
        {
            add(at(), "max_replicas", whole(n), source, Confidence::High);
        }
        let several = replicas.as_ref().is_some_and(|(n, _)| *n > 1);
        for Own { field, value, source, confidence } in agreed(serving) {
            // The defaults of a pod are left out where they cannot matter.
            if *field != "spread" || several || !matches!(source, Source::Default { .. }) {
                add(at(), field, value.clone(), source.clone(), *confidence);
            }
        }
        if all.iter().all(|w| w.outside) {
            add(at(), "external", true.into(), Source::at(service.place.clone()), Confidence::Med);
        }
        let startup = service.workloads.iter().find_map(|w| found.workloads[*w].startup.as_ref());
        if let Some((time, source)) = startup {
            add(at(), "startup", time.clone().into(), source.clone(), Confidence::High);
        }
        if let Some(product) = service.store {
            let copies = sum(&all, |w| w.replicas.as_ref());
            if let (Some((1, primary)), Some((2.., _)), false) = (&replicas, &copies, monitored) {
                let dataset = || format!("dataset.{}", service.id);
                let source = Source::Files(primary.place().into_iter().cloned().collect_vec());
                add(dataset(), "replication.scheme", "single_leader_async".into(), source.clone(), Confidence::Med);
                add(dataset(), "replication.failover.mode", "none".into(), source, Confidence::Med);
            }
            store(service, product, copies, found, &mut add);
        }
    }
    for call in &system.calls {
        let at = format!("call.{}", call.id);
        let source = Source::Files(call.places.clone());
        add(at.clone(), "from", system.services[call.from].id.clone().into(), source.clone(), call.confidence);
        add(at, "to", system.services[call.to].id.clone().into(), source, call.confidence);
    }
    // One failure for all services that are detected in the same time.
    let mut paused: BTreeMap<String, (Vec<Value>, Vec<Place>)> = BTreeMap::new();
    for service in &system.services {
        let first = service.workloads.iter().find_map(|w| found.workloads[*w].unready.as_ref());
        if let Some((time, source)) = first {
            let (scope, places) = paused.entry(time.clone()).or_default();
            scope.push(format!("service.{}", service.id).into());
            places.extend(source.place().cloned());
        }
    }
    for (time, (scope, places)) in paused {
        let (at, source) = (format!("failure.unready-{time}"), Source::Files(places));
        add(at.clone(), "mode", "process_pause".into(), source.clone(), Confidence::High);
        add(at.clone(), "scope", Value::Array(scope), source.clone(), Confidence::High);
        add(at, "detect", time.into(), source, Confidence::High);
    }
}

/// Notes how each service runs, for the words of a report.
pub(super) fn platforms(system: &System, found: &Resources, scope: &mut Scope) {
    scope.unproven.clone_from(&system.unproven);
    scope.absent = system.absent.iter().map(|host| Masked::text(host)).collect_vec();
    for service in &system.services {
        let first = &found.workloads[service.workloads[0]];
        if first.layered {
            scope.on_one_host.push((service.id.clone(), service.place.clone()));
        } else if !first.outside && !first.labels.iter().any(|(key, _)| key.starts_with("dsbench/")) {
            scope.pods.insert(service.id.clone());
        }
    }
    // Only a swarm reads these keys, and it has several hosts.
    if found.workloads.iter().any(|w| w.keys.iter().any(|key| key == super::formats::compose::OF_SWARM)) {
        scope.on_one_host.clear();
    }
}

/// The values that all workloads of a service have. Those that count pods hold only for a single workload.
fn agreed<'w>(workloads: &[&'w Workload]) -> Vec<&'w Own> {
    let counts_pods =
        |own: &Own| ["update.", "disruption.", "exclusive_"].iter().any(|start| own.field.starts_with(start));
    let same = |own: &Own, w: &Workload| w.own.iter().any(|other| other.field == own.field && other.value == own.value);
    let holds = |own: &&Own| workloads[1..].iter().all(|w| !counts_pods(own) && same(own, w));
    workloads[0].own.iter().filter(holds).collect_vec()
}

/// Stores whose pods hold different shares of the data, so that their number is not that of the replicas.
const SHARDED: [StoreProduct; 14] = [
    StoreProduct::Kafka,
    StoreProduct::Redpanda,
    StoreProduct::Pulsar,
    StoreProduct::Cassandra,
    StoreProduct::Scylladb,
    StoreProduct::Cockroachdb,
    StoreProduct::Yugabytedb,
    StoreProduct::Tidb,
    StoreProduct::Elasticsearch,
    StoreProduct::Opensearch,
    StoreProduct::Memcached,
    StoreProduct::Rabbitmq,
    StoreProduct::Couchbase,
    StoreProduct::Minio,
];

/// The data of a service that only stores data.
fn store(
    service: &Service,
    product: StoreProduct,
    replicas: Option<(u64, Source)>,
    found: &Resources,
    add: &mut impl FnMut(String, &'static str, Value, Source, Confidence),
) {
    let here = || Source::at(service.place.clone());
    let dataset = || format!("dataset.{}", service.id);
    add(
        format!("service.{}", service.id),
        "datasets",
        Value::Array(vec![service.id.clone().into()]),
        here(),
        Confidence::High,
    );
    add(dataset(), "product", product.word().into(), here(), Confidence::High);
    if product == StoreProduct::Memcached {
        add(dataset(), "system_of_record", false.into(), here(), Confidence::High);
    }
    match replicas {
        // The replicas of a log depend on its topics, but a single broker can keep only one.
        Some((1, source)) if matches!(product, StoreProduct::Kafka | StoreProduct::Redpanda) => {
            add(dataset(), "replication.n", whole(1), source, Confidence::High);
        }
        Some((2.., _)) if SHARDED.contains(&product) => {}
        Some((1, source)) => add(dataset(), "replication.scheme", "none".into(), source, Confidence::High),
        Some((n, source)) => add(dataset(), "replication.n", whole(n), source, Confidence::Med),
        None => {}
    }
    // A volume says little about the size of the data in it.
    if let Some((size, place)) = service.workloads.iter().find_map(|w| found.workloads[*w].volume.clone()) {
        add(dataset(), "size", size.into(), Source::at(place), Confidence::Low);
    }
    let outside = service.workloads.iter().all(|w| found.workloads[*w].outside);
    if outside {
        return;
    }
    let default = || Source::Default { product: product.title(), because: service.place.clone() };
    // The acknowledgement level depends on the number of replicas, which is not known here.
    if let Some(level) = product.default_of("replication.ack_level").filter(|level| level.starts_with("leader")) {
        add(dataset(), "replication.ack_level", level.into(), default(), Confidence::Med);
    }
}

/// The pods of some workloads together; none where one of them has no known number.
fn sum(workloads: &[&Workload], of: impl Fn(&Workload) -> Option<&(u64, Source)>) -> Option<(u64, Source)> {
    let mut sum = 0_u64;
    let mut sources = Vec::new();
    for w in workloads {
        let (n, source) = of(w)?;
        sum = sum.saturating_add(*n);
        sources.push(source.clone());
    }
    let stated: Vec<Place> = sources
        .iter()
        .flat_map(|s| if let Source::Files(places) = s { places.clone() } else { Vec::new() })
        .collect_vec();
    if sum == 0 {
        return None;
    }
    let source = if stated.is_empty() { sources.swap_remove(0) } else { Source::Files(stated) };
    Some((sum, source))
}
