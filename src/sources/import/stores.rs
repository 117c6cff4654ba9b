//! Stores that are more or less than one workload: a primary with its read replicas, and a database outside the files.

use std::collections::HashSet;

use super::address::addresses;
use super::address::public;
use super::products;
use super::resources::{Behind, Host, Name, Resources, Workload};
use super::variables::Sets;
use crate::collect::CollectVec;
use crate::model::brief::StoreProduct;
use crate::sources::secrets::{names_a_secret, without_users};

/// Names for the role of a server that only follows another.
const FOLLOWS: [&str; 8] = ["slave", "slaves", "replica", "replicas", "secondary", "follower", "standby", "read"];

/// The store that a workload runs.
pub(super) fn product(workload: &Workload) -> Option<StoreProduct> {
    workload.store.or_else(|| workload.images.iter().find_map(|image| products::store(image)))
}

/// Whether a workload is a read replica of a store.
pub(super) fn follows(workload: &Workload) -> bool {
    let by_label = workload
        .labels
        .iter()
        .any(|(key, value)| (key.ends_with("role") || key.ends_with("component")) && FOLLOWS.contains(&value.as_str()));
    let by_text = workload.texts.iter().any(|text| match text.name.as_str() {
        "" => text.text.contains("--replicaof") || text.text.contains("--slaveof"),
        name => name.ends_with("REPLICATION_MODE") && FOLLOWS.contains(&text.text.as_str()),
    });
    (by_label || by_text) && workload.store.is_none() && product(workload).is_some()
}

/// Each read replica with its primary: the one whose name starts most like its own.
pub(super) fn followers(workloads: &[Workload]) -> Vec<[usize; 2]> {
    let stores = workloads.iter().enumerate().filter(|(_, w)| !w.job && product(w).is_some());
    let (replicas, primaries): (Vec<_>, Vec<_>) = stores.partition(|(_, w)| follows(w));
    let pair = |(i, replica): (usize, &Workload)| {
        let fits = |(_, w): &&(usize, &Workload)| product(w) == product(replica) && w.name.near(&replica.name);
        let shared =
            |w: &Workload| w.name.name.bytes().zip(replica.name.name.bytes()).take_while(|(a, b)| a == b).count();
        Some([primaries.iter().filter(fits).max_by_key(|(_, w)| shared(w))?.0, i])
    };
    replicas.into_iter().filter_map(pair).collect_vec()
}

/// Whether a program among the workloads can promote a replica.
pub(super) fn has_monitor(workloads: &[Workload]) -> bool {
    let named = |text: &str| {
        let text = text.to_ascii_lowercase();
        ["sentinel", "repmgr", "patroni", "orchestrator", "maxscale", "pgpool"].iter().any(|word| text.contains(word))
    };
    let in_use = |w: &Workload| w.texts.iter().any(|text| text.name.is_empty() && named(&text.text));
    workloads.iter().any(|w| named(&w.name.name) || w.images.iter().any(|image| named(image)) || in_use(w))
}

/// Schemes of addresses, and words of the variables for a host, that name a store.
const SCHEMES: [(&str, StoreProduct); 11] = [
    ("postgres", StoreProduct::Postgresql),
    ("postgresql", StoreProduct::Postgresql),
    ("pghost", StoreProduct::Postgresql),
    ("mysql", StoreProduct::Mysql),
    ("mariadb", StoreProduct::Mariadb),
    ("sqlserver", StoreProduct::SqlServer),
    ("mongodb", StoreProduct::Mongodb),
    ("redis", StoreProduct::Redis),
    ("rediss", StoreProduct::Redis),
    ("amqp", StoreProduct::Rabbitmq),
    ("amqps", StoreProduct::Rabbitmq),
];

/// Adds a workload for each store whose address lies outside the cluster.
pub(super) fn add_outside(found: &mut Resources) {
    let mut known: HashSet<String> = found.workloads.iter().map(|w| w.name.name.to_ascii_lowercase()).collect();
    known.extend(found.hosts.iter().map(|host| host.name.name.to_ascii_lowercase()));
    let (sets, mut outside) = (Sets::new(found), Vec::new());
    let clients = found.workloads.iter().filter(|w| !w.job && product(w).is_none());
    for seen in clients.flat_map(|workload| sets.seen_by(workload)).filter(|seen| seen.text.text.contains('.')) {
        let text = without_users(&seen.text.text);
        addresses(&text, |address| {
            let host = address.host.to_ascii_lowercase();
            let Some((first, domain)) = host.split_once('.') else { return };
            let inside = known.contains(first) || !domain.contains('.') || domain.split('.').any(|part| part == "svc");
            if inside || known.contains(&host) || host.ends_with("docker.internal") {
                return;
            }
            let before = text.find(address.host).map_or("", |at| &text[..at]);
            let scheme = before.rsplit(char::is_whitespace).next().and_then(|word| Some(word.rsplit_once("://")?.0));
            let words = scheme.or_else(|| super::calls::names_a_host(seen.name).then_some(seen.name));
            let words = words.unwrap_or_default().to_ascii_lowercase();
            let by_word = words
                .split(|c: char| !c.is_ascii_alphabetic())
                .find_map(|word| SCHEMES.iter().find(|(one, _)| *one == word));
            let Some(store) = products::listening("", address.port).or(by_word.map(|(_, store)| *store)) else {
                return;
            };
            // The name of a host in a secret stays secret.
            let hidden = seen.secret || seen.name.split('_').any(names_a_secret);
            let line = seen.text.text.lines().find(|line| line.contains(address.host)).unwrap_or_default();
            let value = line.split_once(": ").map_or(line, |(_, value)| value);
            let shown = !hidden && (address.host == seen.text.text || public(value, address.host) || scheme.is_some());
            let base = if shown { first } else { store.word() };
            let name = super::ids::unused(&crate::model::brief::to_id(base), |name| known.insert(name.to_owned()));
            known.insert(host.clone());
            outside.push((name, host, store, seen.place_at(seen.text.text.find(address.host).unwrap_or(0))));
        });
    }
    for (name, host, store, place) in outside {
        let behind = Behind::Workload(name.clone());
        found.hosts.push(Host {
            name: Name::new("", &host),
            place: place.clone(),
            behind,
            ports: Vec::new(),
            layered: false,
        });
        found.workloads.push(Workload {
            store: Some(store),
            outside: true,
            ..Workload::new(Name::new("", &name), place)
        });
    }
}
