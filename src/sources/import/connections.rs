//! The connections that a database accepts, and the pools that its clients open.

use std::collections::{HashMap, HashSet};

use super::File;
use super::address::addresses;
use super::doc::UNKNOWN;
use super::formats::{lookup::Open, open::Writer};
use super::join::{Service, System};
use super::resources::{About, Fact, Name, Rank, Resources, Text, Workload};
use super::source::{Place, Source};
use super::units::{count, letters, whole};
use super::variables::{Seen, Sets, numbers_after};
use crate::collect::CollectVec;
use crate::model::brief::{Confidence, StoreProduct, Value};
use crate::order::Order;
use crate::sources::secrets::without_users;

/// The default of `max_connections`.
const DEFAULTS: [(StoreProduct, u64); 5] = [
    (StoreProduct::Postgresql, 100),
    (StoreProduct::Patroni, 100),
    (StoreProduct::CloudnativePg, 100),
    (StoreProduct::Mysql, 151),
    (StoreProduct::Mariadb, 151),
];

/// Publishers whose images keep the default of the database.
const PUBLISHERS: [&str; 8] = ["", "library", "docker.io", "bitnami", "bitnamilegacy", "postgis", "pgvector", "mysql"];

const LIMIT: &str = "maxconnections";

/// Keys for the size of a pool in connection strings: ADO.NET, pgx, Prisma, Rails, Ecto, node-mysql and Hikari.
const IN_ADDRESS: [&str; 7] =
    ["maximumpoolsize", "maxpoolsize", "poolmaxconns", "connectionlimit", "pool", "poolsize", "maxconns"];

/// The same in the settings file of a program.
const IN_FILE: [&str; 5] = ["maximumpoolsize", "maxopenconns", "maxopenconnections", "maxopenconn", "maxconns"];

/// Endings of variables for the size of a pool, without separators.
const ENDINGS: [&str; 14] = [
    "pool",
    "poolsize",
    "poolmax",
    "poolmaxsize",
    "poolsizemax",
    "poollimit",
    "maxconn",
    "maxconns",
    "maxconnections",
    "maxopenconns",
    "maxopenconnections",
    "connectionlimit",
    "connectionsmax",
    "maxactive",
];

/// Words that tie a variable to a relational database.
const OF_DATABASE: [&str; 13] = [
    "db",
    "database",
    "datasource",
    "sql",
    "sqlalchemy",
    "pg",
    "postgres",
    "postgresql",
    "postgresdb",
    "mysql",
    "mariadb",
    "hikari",
    "jdbc",
];

/// Words that make it another setting, or the pool of something else.
const OTHER: [&str; 14] = [
    "min", "minimum", "idle", "initial", "init", "reserve", "thread", "redis", "cache", "mongo", "mongodb", "http",
    "replica", "read",
];

/// Keeps the lines of server settings that state a connection limit, because no format reads those files.
pub(super) fn in_files(files: &[File<'_>], found: &mut Resources) {
    let of_server = |file: &&File<'_>| matches!(file.name.rsplit('.').next(), Some("cnf" | "conf"));
    for file in files.iter().filter(of_server) {
        let place = Place { file: file.name.clone(), line: 1 };
        let text = if file.text.contains("connections") { file.text.to_owned() } else { String::new() };
        found.server_files.push(Text { name: String::new(), text, place, trust: Confidence::High });
    }
    // The settings of proxies have readers of their own.
    let is_other = |file: &&File<'_>| {
        super::text::is_conf(&file.name)
            && !["_pass", "upstream", "backend"].iter().any(|word| file.text.contains(word))
    };
    let is_mounted = |file: &&File<'_>| {
        found.workloads.iter().flat_map(|w| &w.mounts).any(|mount| file.name.starts_with(&mount.source))
    };
    for file in files.iter().filter(is_other).filter(is_mounted).collect_vec() {
        for (line, text) in (1..).zip(file.text.lines()).filter(|(_, text)| !text.trim_start().starts_with(['#', ';']))
        {
            let ends = text
                .split_whitespace()
                .filter_map(|word| word.rsplit_once(':'))
                .filter(|(_, port)| port.parse::<u16>().is_ok());
            let address = |(before, port): (&str, &str)| {
                let (text, place) = (
                    format!("{}:{port}", before.rsplit([':', '/', '=', '@']).next().unwrap_or(before)),
                    Place { file: file.name.clone(), line },
                );
                (
                    super::resources::Party::Owner(file.name.clone()),
                    Text { name: String::new(), text, place, trust: Confidence::Med },
                )
            };
            found.settings.extend(ends.map(address));
        }
    }
    found.server_files.order_by(|a, b| a.place.cmp(&b.place));
}

fn is_relational(service: &Service) -> bool {
    let managed = [StoreProduct::Rds, StoreProduct::RdsMultiAz, StoreProduct::Aurora, StoreProduct::SqlServer];
    service.store.is_some_and(|store| managed.contains(&store) || DEFAULTS.iter().any(|(product, _)| *product == store))
}

fn fact(entity: String, field: &'static str, value: Value, source: Source, confidence: Confidence) -> Fact {
    // A format that knows the setting itself has the last word.
    let rank = if matches!(source, Source::Default { .. }) { Rank::Program } else { Rank::Client };
    Fact { about: About::Entity(entity), field: field.into(), value, source, confidence, rank }
}

pub(super) fn values(system: &System, found: &Resources, out: &mut Vec<Fact>) {
    if !system.services.iter().any(is_relational) {
        return;
    }
    let sets = Sets::new(found);
    for service in &system.services {
        if let Some((limit, source, confidence)) = limit(service, found, &sets) {
            let values =
                [("service", service.id.clone().into()), ("kind", "connections".into()), ("limit", whole(limit))];
            let one = |(field, value)| fact(format!("limit.{}", service.id), field, value, source.clone(), confidence);
            out.extend(values.map(one));
        }
    }
    pools(system, found, &sets, out);
}

fn limit<'r>(service: &Service, found: &'r Resources, sets: &Sets<'r>) -> Option<(u64, Source, Confidence)> {
    let (product, usual) = DEFAULTS.iter().find(|(product, _)| Some(*product) == service.store)?;
    let server = &found.workloads[*service.workloads.first()?];
    let within = |file: &Text, path: &String| {
        file.place.file.strip_prefix(&**path).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    let mounted = found.server_files.iter().filter(|file| server.files.iter().any(|path| within(file, path)));
    let mut seen: Vec<Seen<'_>> = mounted
        .map(|text| Seen { name: "", text, trust: Confidence::High, secret: false, set: Some("") })
        .collect_vec();
    seen.extend(sets.seen_by(server));
    // An argument overrides a settings file.
    seen.order_by_key(|one| one.set.is_none());
    let stated = |one: &Seen<'_>| match count(&one.text.text) {
        Some(n) => letters(one.name).ends_with(LIMIT).then(|| (n, one.text.place.clone())),
        None => numbers_after(&one.text.text, &[LIMIT]).pop().map(|(n, at)| (n, one.place_at(at))),
    };
    if let Some((n, place)) = seen.iter().rev().find_map(stated) {
        return Some((n, Source::at(place), Confidence::High));
    }
    let mentions = |text: &str| letters(text).contains(LIMIT) || text == "-N" || text.contains(" -N ");
    let unclear = seen.iter().any(|one| {
        mentions(one.name) || one.text.text.lines().any(|l| !l.trim_start().starts_with('#') && mentions(l))
    });
    let publisher = |image: &String| image.rsplit('/').nth(1).unwrap_or_default().to_owned();
    let mut images = server.images.iter().filter(|image| super::products::store(image).is_some()).peekable();
    let official = images.peek().is_some()
        && images.all(|image| PUBLISHERS.contains(&publisher(image).as_str()) && !image.contains("timescale"));
    let by_operator = server.store.is_some() && !server.labels.iter().any(|(key, _)| key.starts_with("dsbench/"));
    let unread_set = server.uses.iter().any(|used| used.is_mounted() && !sets.has(server, used));
    let unread_file = server.mounts.iter().any(|mount| {
        let read = found.server_files.iter().any(|file| within(file, &mount.source));
        (mount.target.starts_with("/etc/") || mount.target.contains("conf")) && !mount.target.contains("time") && !read
    });
    // Spilo derives the limit from the memory.
    if unclear || unread_set || unread_file || *product == StoreProduct::Patroni || !official && !by_operator {
        return None;
    }
    // A script of the first start can change the setting.
    let scripted = server.mounts.iter().any(|mount| mount.target.contains("initdb"));
    let title = product.title();
    let source = Source::Default { product: title, because: service.place.clone() };
    Some((*usual, source, if scripted { Confidence::Med } else { Confidence::High }))
}

/// How sure it is that a variable holds the size of a pool for a relational database.
fn names_a_pool(name: &str) -> Option<Confidence> {
    let lower = name.to_ascii_lowercase();
    let words: Vec<&str> =
        lower.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty()).collect_vec();
    let joined = words.concat();
    if !ENDINGS.iter().any(|end| joined.ends_with(end)) || words.iter().any(|word| OTHER.contains(word)) {
        return None;
    }
    if words.iter().any(|word| OF_DATABASE.contains(word)) {
        return Some(Confidence::High);
    }
    matches!(joined.as_str(), "poolsize" | "maxpoolsize" | "defaultpoolsize").then_some(Confidence::Med)
}

/// A database that a text names.
struct Target<'r> {
    service: usize,
    /// Whether the connections end at the primary, and not at a pooler or a read replica.
    direct: bool,
    by: Seen<'r>,
}

fn targets<'r>(system: &System, workload: &Workload, seen: &[Seen<'r>]) -> Vec<Target<'r>> {
    let mut out = Vec::new();
    for by in seen {
        addresses(&without_users(&by.text.text), |address| {
            let service = system.find(&Name::new(&workload.name.space, address.host));
            let Some(service) = service.filter(|i| is_relational(&system.services[*i])) else { return };
            let host = address.host.split('.').next().unwrap_or_default();
            let id = &system.services[service].id;
            let beside = [
                "pooler",
                "pgbouncer",
                "proxysql",
                "ro",
                "r",
                "repl",
                "replica",
                "replicas",
                "read",
                "secondary",
                "standby",
            ];
            let indirect = host != id && host.split('-').skip(1).any(|word| beside.contains(&word));
            if address.sure || super::calls::names_a_host(by.name) {
                out.push(Target { service, direct: !indirect && address.port != Some(6432), by: *by });
            }
        });
    }
    out
}

fn pools<'r>(system: &System, found: &'r Resources, sets: &Sets<'r>, out: &mut Vec<Fact>) {
    let mut settings: HashMap<usize, Vec<Seen<'r>>> = HashMap::new();
    for (party, text) in &found.settings {
        let seen = Seen { name: &text.name, text, trust: text.trust, secret: false, set: None };
        settings.entry(system.party(party).unwrap_or(usize::MAX)).or_default().push(seen);
    }
    // A set that several programs get may be meant for only one of them.
    let mut programs: HashMap<&str, HashSet<Option<&String>>> = HashMap::new();
    for workload in
        found.workloads.iter().filter(|w| !w.job && w.images.iter().all(|i| super::products::store(i).is_none()))
    {
        for used in &workload.uses {
            programs.entry(&used.map).or_default().insert(workload.images.first());
        }
    }
    let pooler =
        |w: &usize| found.workloads[*w].images.iter().any(|i| i.contains("pgbouncer") || i.contains("proxysql"));
    let mut calls: HashMap<usize, Vec<&super::join::Call>> = HashMap::new();
    for call in system.calls.iter().filter(|call| is_relational(&system.services[call.to])) {
        calls.entry(call.from).or_default().push(call);
    }
    for (from, client) in system.services.iter().enumerate().filter(|(_, s)| s.store.is_none()) {
        let (Some(calls), Some(first)) = (calls.get(&from), client.workloads.first()) else { continue };
        let workload = &found.workloads[*first];
        let mut seen = sets.seen_by(workload);
        seen.extend(settings.remove(&from).unwrap_or_default());
        let targets = targets(system, workload, &seen);
        let sure = |one: &Seen<'_>| match one.set {
            Some(set) if programs.get(set).is_some_and(|all| all.len() > 1) => Confidence::Med,
            _ => Confidence::High,
        };
        for call in calls {
            let mut own = targets.iter().filter(|target| target.service == call.to).peekable();
            let named = own.peek().is_some();
            let direct: Vec<&Target<'_>> = own.filter(|target| target.direct).collect_vec();
            let sidecar = workload.images.len() > 1 && pooler(first);
            if named && direct.is_empty() || sidecar || system.services[call.to].workloads.iter().any(pooler) {
                continue;
            }
            let in_text = |target: &&Target<'_>| {
                let text = &target.by.text.text;
                let keys: &[&str] = if text.trim().contains('\n') { &IN_FILE } else { &IN_ADDRESS };
                let (n, at) = numbers_after(text, keys).into_iter().next()?;
                Some((n, target.by.place_at(at), sure(&target.by)))
            };
            // With several databases, the pool belongs to the one whose variable starts with the same word.
            let first_word = |name: &str| name.split(['_', '.']).next().map(str::to_ascii_lowercase);
            let belongs = |one: &&Seen<'_>| {
                let mut alike = targets.iter().filter(|t| first_word(t.by.name) == first_word(one.name)).peekable();
                calls.len() == 1 || alike.peek().is_some() && alike.all(|t| t.service == call.to)
            };
            let variable = |one: &Seen<'_>| {
                let confidence = names_a_pool(one.name)?.max(sure(one));
                Some((count(&one.text.text)?, one.text.place.clone(), confidence))
            };
            let pool = seen.iter().filter(belongs).find_map(variable).or_else(|| direct.iter().find_map(in_text));
            let is_unset = |one: &&Seen<'_>| {
                names_a_pool(one.name).is_some() && (one.text.text.is_empty() || one.text.text.contains(['$', UNKNOWN]))
            };
            if let Some(one) = seen.iter().filter(belongs).find(is_unset).filter(|_| pool.is_none()) {
                let (about, place) = (About::Entity(format!("call.{}", call.id)), &one.text.place);
                Writer::new(out, about, Rank::Service, "", place.clone())
                    .open("max_concurrency", Open::new(place.clone(), "no file gives the size of this pool a value"));
            }
            // Most clients take 0 as no limit.
            let Some((size, place, confidence)) = pool.filter(|(size, ..)| *size > 0) else { continue };
            let certain = client.workloads.len() == 1 && (named || call.confidence == Confidence::High);
            let confidence = if certain { confidence } else { Confidence::Med };
            out.push(fact(format!("call.{}", call.id), "max_concurrency", whole(size), Source::at(place), confidence));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_pool_of_a_relational_database_counts() {
        for name in ["DB_POOL", "DB_MAX_OPEN_CONNS", "spring.datasource.hikari.maximum-pool-size", "PG_POOL_MAX"] {
            assert_eq!(names_a_pool(name), Some(Confidence::High), "{name}");
        }
        assert_eq!(names_a_pool("POOL_SIZE"), Some(Confidence::Med));
        for name in ["DB_MIN_POOL_SIZE", "DB_MAX_IDLE_CONNS", "REDIS_POOL_SIZE", "DB_POOL_TIMEOUT", "MAX_CONNECTIONS"] {
            assert_eq!(names_a_pool(name), None, "{name}");
        }
    }
}
