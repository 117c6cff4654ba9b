//! Short forms that relate several tables: regions for zones, the ends of a queue, and a store as the target of a call.

use super::{Expansion, Found, at};
use crate::collect::CollectVec;
use crate::model::brief::Value;

pub(super) fn find(found: &mut Found<'_>) {
    zones(found);
    if found.all.is_empty() {
        places(found);
        consistency(found);
        calls(found);
    }
    if found.all.is_empty() {
        producers(found);
    }
}

/// The entities of a kind, with their paths.
fn each<'v>(root: &'v Value, kind: &'static str) -> impl Iterator<Item = (String, &'v Value)> {
    let all = root.get(kind).and_then(Value::as_table).into_iter().flatten();
    all.filter(|(id, _)| crate::model::brief::is_id(id)).map(move |(id, entity)| (format!("{kind}.{id}"), entity))
}

fn id(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}

/// One text, or a list of texts.
fn texts(value: &Value) -> Option<Vec<&str>> {
    value.as_array().map_or_else(|| Some(vec![value.as_str()?]), |all| all.iter().map(Value::as_str).collect())
}

fn exists(root: &Value, kind: &str, id: &str) -> bool {
    root.get(kind).and_then(|all| all.get(id)).is_some()
}

fn empty() -> Value {
    toml::Table::new().into()
}

/// `zones = ["a", "b"]` and `zones = 2`.
fn zones(found: &mut Found<'_>) {
    for (path, region) in each(found.root, "region") {
        let Some(zones) = region.get("zones") else { continue };
        let names: Vec<String> = match zones.as_integer() {
            Some(count @ 1..=26) => ('a'..='z').take(count as usize).map(String::from).collect_vec(),
            _ => texts(zones).into_iter().flatten().map(String::from).collect_vec(),
        };
        if !names.is_empty() && names.iter().all(|name| crate::model::brief::is_id(name)) {
            let tables = names.iter().map(|name| (format!("{path}.zone.{name}"), empty()));
            found.add(Expansion::new(&format!("{path}.zones"), tables.collect_vec()));
        }
    }
}

/// The zones of a region of the brief, as a placement names them.
fn zones_of(root: &Value, region: &str) -> Vec<String> {
    let zones = root.get("region").and_then(|all| all.get(region)?.get("zone")?.as_table());
    zones.into_iter().flatten().map(|(zone, _)| format!("{region}/{zone}")).collect_vec()
}

/// The zone or zones that a name without a slash stands for.
fn place(root: &Value, name: &str) -> String {
    let regions = each(root, "region").flat_map(|(path, _)| zones_of(root, id(&path)));
    let of_zone: Vec<String> =
        regions.filter(|zone| zone.split_once('/').is_some_and(|(_, z)| z == name)).collect_vec();
    match &of_zone[..] {
        _ if name.contains('/') => name.to_owned(),
        [only] if !exists(root, "region", name) => only.clone(),
        _ => format!("{name}/*"),
    }
}

/// A zone for each replica, going round the regions; `None` if a region would get none.
fn spread(root: &Value, regions: &[&str], replicas: Option<i64>) -> Option<Vec<String>> {
    let count = usize::try_from(replicas.unwrap_or(regions.len() as i64))
        .ok()
        .filter(|n| (regions.len()..=1000).contains(n))?;
    let mut used = std::collections::BTreeMap::new();
    let mut zone = |region: &&str| {
        let (zones, next) = (zones_of(root, region), used.entry(region.to_string()).or_insert(0_usize));
        *next += 1;
        zones.get((*next - 1).checked_rem(zones.len())?).cloned()
    };
    regions.iter().cycle().take(count).map(&mut zone).collect()
}

/// Regions where zones are expected.
fn places(found: &mut Found<'_>) {
    let root = found.root;
    let is_short = |names: &Vec<&str>| names.iter().any(|name| !name.contains('/'));
    let rtts = at(root, "topology.rtt").and_then(Value::as_array).map_or(0, Vec::len);
    let lists = each(root, "service").map(|(path, _)| format!("{path}.placement"));
    for path in lists.chain((0..rtts).map(|i| format!("topology.rtt[{i}].between"))) {
        if let Some(names) = at(root, &path).and_then(texts).filter(is_short) {
            let zones: Vec<String> = names.iter().map(|name| place(root, name)).collect_vec();
            found.add(Expansion::in_place(&path, zones.into()));
        }
    }
    for (path, service) in each(root, "service") {
        for (i, site) in service.get("sites").and_then(Value::as_array).into_iter().flatten().enumerate() {
            if let Some(name) = site.get("place").and_then(Value::as_str).filter(|name| !name.contains('/')) {
                found.add(Expansion::in_place(&format!("{path}.sites[{i}].place"), place(root, name).into()));
            }
        }
    }
    for (path, dataset) in each(root, "dataset") {
        let Some(replication) = dataset.get("replication") else { continue };
        if let Some(names) = replication.get("placement").and_then(texts).filter(is_short) {
            let replicas = replication.get("n").or(replication.get("voters")).and_then(Value::as_integer);
            let witnesses = replication.get("witnesses").and_then(Value::as_integer).unwrap_or(0);
            let zones = match names.iter().filter(|name| exists(root, "region", name)).count() {
                1 if names.len() == 1 => Some(vec![place(root, names[0])]),
                0 => Some(names.iter().map(|name| place(root, name)).collect_vec()),
                _ => spread(root, &names, replicas.map(|n| n.saturating_add(witnesses))),
            };
            if let Some(zones) = zones {
                found.add(Expansion::in_place(&format!("{path}.replication.placement"), zones.into()));
            }
        }
        let home = replication.get("leader_home").and_then(Value::as_str).filter(|name| !name.contains('/'));
        if let Some(zone) = home.and_then(|region| zones_of(root, region).into_iter().next()) {
            found.add(Expansion::in_place(&format!("{path}.replication.leader_home"), zone.into()));
        }
    }
}

/// One consistency for all operations of a dataset, which has a read and a write unless it lists others.
fn consistency(found: &mut Found<'_>) {
    for (path, dataset) in each(found.root, "dataset") {
        let Some(level) = dataset.get("consistency") else { continue };
        let field = |operation: &str, field: &str| format!("{path}.operation.{operation}.{field}");
        let to = match dataset.get("operation").and_then(Value::as_table) {
            Some(all) => {
                let open = all.iter().filter(|(_, operation)| operation.get("consistency").is_none());
                open.map(|(name, _)| (field(name, "consistency"), level.clone())).collect_vec()
            }
            None => ["read", "write"]
                .into_iter()
                .flat_map(|kind| [(field(kind, "consistency"), level.clone()), (field(kind, "kind"), kind.into())])
                .collect_vec(),
        };
        if !to.is_empty() {
            found.add(Expansion::new(&format!("{path}.consistency"), to));
        }
    }
}

/// Calls from a queue, and in the older formats those to a dataset and to a queue.
fn calls(found: &mut Found<'_>) {
    let root = found.root;
    let is_older = root
        .get("schema")
        .and_then(Value::as_integer)
        .is_none_or(|schema| schema < crate::model::brief::callee::FORMAT as i64);
    for (path, call) in each(root, "call") {
        let end = |key: &str| call.get(key).and_then(Value::as_str);
        let (Some(from), Some(to)) = (end("from"), end("to")) else { continue };
        let is_arrow = call.as_table().is_some_and(|all| all.len() == 2);
        let is_only = |kind: &str, id: &str| exists(root, kind, id) && !exists(root, "service", id);
        if is_older && is_only("dataset", to) && is_arrow && exists(root, "service", from) {
            let list = format!("service.{from}.datasets");
            let mut used = at(root, &list).and_then(texts).unwrap_or_default();
            used.extend(Some(to).filter(|to| !used.contains(to)));
            found.replace(Expansion::new(&path, vec![(list, used.into())]));
        } else if is_older && is_only("dataset", to) {
            // In those formats, timeouts and retries belong to a call to a service, so the store gets a server.
            let server = (format!("service.{to}.datasets"), vec![to].into());
            found.replace(Expansion::new(&format!("{path}.to"), vec![server, (format!("{path}.to"), to.into())]));
        } else if is_only("queue", from) && is_arrow {
            let on = format!("queue.{from}.on");
            if at(root, &on).is_none_or(|on| on.as_str() == Some(to)) {
                found.replace(Expansion::new(&path, vec![(on, to.into())]));
            }
        } else if let Some(consumer) = at(root, &format!("queue.{to}.on")).filter(|_| is_older && is_only("queue", to))
        {
            let fields = [("to", consumer.clone()), ("async", true.into()), ("queue", to.into())];
            found
                .replace(Expansion::new(&format!("{path}.to"), fields.map(|(k, v)| (format!("{path}.{k}"), v)).into()));
        }
    }
}

/// The producers of a queue, each as an asynchronous call to its consumer.
fn producers(found: &mut Found<'_>) {
    let root = found.root;
    for (path, queue) in each(root, "queue") {
        let key = ["producer", "producers", "from"].into_iter().find(|key| queue.get(key).is_some());
        let (Some(key), Some(to)) = (key, queue.get("on").and_then(Value::as_str)) else { continue };
        let call = |from: &&str| {
            let names = [format!("{from}-{to}"), format!("{from}-{}", id(&path))];
            let name =
                names.into_iter().find(|name| !exists(root, "call", name) && crate::model::brief::is_id(name))?;
            let fields: [(&str, Value); 4] =
                [("from", (*from).into()), ("to", to.into()), ("async", true.into()), ("queue", id(&path).into())];
            Some((
                format!("call.{name}"),
                fields.into_iter().map(|(k, v)| (k.to_owned(), v)).collect::<toml::Table>().into(),
            ))
        };
        if let Some(calls) = queue.get(key).and_then(texts).and_then(|all| all.iter().map(call).collect()) {
            found.add(Expansion::new(&format!("{path}.{key}"), calls));
        }
    }
}
