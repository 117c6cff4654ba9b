//! The table of stores: how each one runs, what a write waits for, and what follows the loss of a machine.

use super::{NOT_STATED, replicas_by_region};
use crate::evaluation::numbers::outcome::{Event, Lost, Outcome, Writes};
use crate::evaluation::numbers::prelude::*;
use crate::model::brief::catalogue::{Ability, Kind};
use crate::text::{count, join};

#[derive(Debug)]
pub(crate) struct Store {
    pub at: FieldRef,
    pub runs_as: String,
    pub write_waits_for: String,
    pub machine_loss: String,
    /// Empty if none is stated.
    pub backup: String,
    /// Whether the brief or its product says how it is replicated.
    pub is_described: bool,
    pub is_sharded: bool,
}

/// The datasets, then the caches that are no dataset.
pub(crate) fn stores(w: &System<'_>) -> Vec<Store> {
    let caches = w.caches().filter(|cache| w.dataset(cache.id).is_none()).map(|cache| Store {
        at: cache.at,
        runs_as: as_cache(&cache),
        write_waits_for: String::new(),
        machine_loss: String::new(),
        backup: String::new(),
        is_described: false,
        is_sharded: false,
    });
    w.datasets().map(|d| store(&d)).chain(caches).collect_vec()
}

fn store(d: &DatasetView<'_>) -> Store {
    let is_described = d.replication().is_described();
    // A cache promises nothing about its writes.
    let unknown = || if d.is_cache() { String::new() } else { NOT_STATED.to_owned() };
    Store {
        at: d.at,
        runs_as: runs_as(d),
        write_waits_for: write_waits_for(d).filter(|_| is_described).unwrap_or_else(unknown),
        machine_loss: machine_loss(d).filter(|_| is_described).unwrap_or_else(unknown),
        backup: backup(d).unwrap_or_default(),
        is_described,
        is_sharded: shards(d).is_some(),
    }
}

fn as_cache(cache: &CacheView<'_>) -> String {
    let mut parts = vec!["a cache".to_owned()];
    parts.extend(cache.stated().hit_ratio().map(|hits| format!("{} hits", crate::text::number::percent(hits.get()))));
    parts.extend(cache.stated().ttl().as_ref().and_then(Or::value).map(|ttl| format!("TTL {ttl}")));
    if *cache.stated().invalidation() == Some(CacheInvalidation::Versioned) {
        parts.push("versions checked on each read".to_owned());
    }
    if matches!(cache.stated().stampede_guard(), Some(StampedeGuard::SingleFlight | StampedeGuard::Lease)) {
        parts.push("misses coalesced".to_owned());
    }
    parts.join(", ")
}

fn runs_as(d: &DatasetView<'_>) -> String {
    let (stated, r) = (d.stated(), d.replication());
    let product = stated.product().filter(|product| *product != StoreProduct::Other);
    let engine = stated.engine().filter(|engine| !d.product_title().contains(engine.title()));
    let engine = engine.map_or_else(String::new, |engine| format!("{} on ", engine.title()));
    let mut replication: Vec<String> =
        product.iter().map(|product| format!("{engine}{}", product.title())).collect_vec();
    replication.extend(replicas(d));
    if r.is_described() {
        let has_scheme = r.scheme().origin == Origin::Stated && !d.is_opaque() && r.n().value > Some(1);
        let each = |name: String| {
            if name == "one leader" && *d.partitioning().stated().shards() > Some(1) {
                name + " for each shard"
            } else {
                name
            }
        };
        replication.extend(r.scheme().value.filter(|_| has_scheme).map(scheme_name).map(each));
        replication.extend(
            d.settings()
                .iter()
                .filter(|words| !d.product_title().ends_with(*words))
                .map(|words| if words.contains('=') { format!("`{words}`") } else { words.clone() }),
        );
        replication.extend(reads(d).map(str::to_owned));
    }
    let item = stated
        .item_bytes()
        .as_ref()
        .and_then(|size| size.p50)
        .map_or_else(String::new, |size| format!(" in items of {size}"));
    let parts = [
        Some(replication.join(", ")).filter(|text| !text.is_empty()),
        shards(d),
        stated.size().map(|size| format!("{size}{item}")),
        stated.retention().as_ref().and_then(Or::value).map(|kept| format!("keeps {kept}")),
        d.system().cache(d.id).map(|cache| as_cache(&cache)),
    ];
    let parts: Vec<String> = parts.into_iter().flatten().collect_vec();
    if parts.is_empty() { NOT_STATED.to_owned() } else { parts.join("; ") }
}

fn scheme_name(scheme: Scheme) -> String {
    match scheme {
        Scheme::SingleLeaderAsync | Scheme::SingleLeaderSemisync | Scheme::SingleLeaderSyncall => {
            "one leader".to_owned()
        }
        Scheme::LeaderlessQuorum => "leaderless".to_owned(),
        other => other.in_prose(),
    }
}

/// "3 replicas in east and 3 in west", "3 replicas in 2 zones".
fn replicas(d: &DatasetView<'_>) -> Option<String> {
    let r = d.replication();
    let regions = replicas_by_region(d);
    if d.is_opaque() && !r.n().stated() {
        return (regions.len() > 1).then(|| format!("in {}", join(regions.keys(), "and")));
    }
    let n = r.n().value.filter(|_| r.n().stated())?;
    // A search engine does not count its primary among the replicas.
    let noun =
        if d.stated().product().is_some_and(|product| product.kind() == Kind::Search) { "copy" } else { "replica" };
    let witnesses = r.stated().witnesses().filter(|witnesses| *witnesses > 0);
    let all = witnesses.map_or_else(
        || if n == 1 { "a single copy".to_owned() } else { count(n, noun) },
        |witnesses| format!("{n} voters, {witnesses} without data,"),
    );
    if regions.len() > 1 {
        return Some(format!("{all} ({})", join(regions.iter().map(|(region, n)| format!("{n} in {region}")), "and")));
    }
    let zones =
        r.zones(&mut Provenance::new()).and_then(Result::ok).filter(|_| !regions.is_empty()).unwrap_or_default();
    let zones: indexmap::IndexSet<Id> = zones.into_iter().collect();
    Some(match zones.len() {
        0 => all.trim_end_matches(',').to_owned(),
        1 => format!("{all} in {}", zones[0]),
        // The cluster as a whole can be in more zones.
        several if *d.partitioning().stated().nodes() > Some(n) => format!("{all} of each item in {several} zones"),
        several => format!("{all} in {several} zones"),
    })
}

fn reads(d: &DatasetView<'_>) -> Option<&'static str> {
    let r = d.replication();
    let has_replicas = r.n().value > Some(1) && r.scheme().value.is_some_and(|scheme| !scheme.is_multi_writer());
    let general = d.operations().all(|o| !o.reads() || o.writes()).then(|| r.read_path());
    let paths = d.operations().filter(OperationView::reads).map(|o| o.read_path()).chain(general);
    let paths: Vec<ReadPath> =
        paths.filter(|path| has_replicas && path.origin == Origin::Stated).filter_map(|path| path.value).collect_vec();
    let is_from_replica =
        |path: &ReadPath| matches!(path, ReadPath::Follower | ReadPath::FollowerSession | ReadPath::Nearest);
    match paths.iter().filter(|path| is_from_replica(path)).count() {
        0 if paths.is_empty() => None,
        0 => Some("reads from the leader"),
        some if some < paths.len() => Some("some reads from replicas"),
        _ => Some("reads from replicas"),
    }
}

/// "24 partitions by `tenant_id` on 3 nodes".
fn shards(d: &DatasetView<'_>) -> Option<String> {
    let p = d.partitioning().stated();
    let noun = if d.stated().product().is_some_and(StoreProduct::carries_messages) { "partition" } else { "shard" };
    let key = p
        .shard_key()
        .as_ref()
        .filter(|columns| !columns.is_empty())
        .map(|columns| format!(" by `{}`", columns.join(", ")));
    let split = match (p.shards().filter(|shards| *shards > 1), key) {
        (Some(shards), key) => Some(count(shards, noun) + &key.unwrap_or_default()),
        (None, key) => key.filter(|_| p.shards().is_none()).map(|key| format!("split{key}")),
    };
    match (split, p.nodes().map(|nodes| count(nodes, "node"))) {
        (Some(split), Some(nodes)) => Some(format!("{split} on {nodes}")),
        (split, nodes) => split.or(nodes),
    }
}

fn write_waits_for(d: &DatasetView<'_>) -> Option<String> {
    let r = d.replication();
    let (scheme, n) = (r.scheme().value?, r.n().value.filter(|_| r.n().stated()));
    if d.is_opaque() {
        let places = [(Ability::WritesInRegions, "several regions"), (Ability::WritesInZones, "several zones")];
        return places.iter().find(|(ability, _)| r.can(*ability)).map(|(_, places)| (*places).to_owned());
    }
    if n == Some(1) || scheme == Scheme::None {
        return Some(if d.medium() == "memory" { "its memory" } else { "its only replica" }.to_owned());
    }
    let w = r.w().value?;
    Some(match (scheme, n) {
        (Scheme::SingleLeaderAsync, _) => "the leader only".to_owned(),
        (Scheme::SingleLeaderSyncall, _) if r.in_sync_set().value == Some(InSyncSet::Dynamic) => match r.acks().value {
            Some(Or::A(acks)) => count(acks, "replica"),
            _ => format!("all in-sync replicas, at least {}", r.in_sync_min().value?),
        },
        (Scheme::SingleLeaderSyncall | Scheme::Chain, None) => "all replicas".to_owned(),
        (Scheme::SingleLeaderSemisync, None) => format!("the leader and {}", count(w - 1, "replica")),
        (Scheme::MultiLeaderLww | Scheme::MultiLeaderVc | Scheme::Crdt, _) => "the replica that takes it".to_owned(),
        (Scheme::LeaderlessQuorum, Some(_)) if r.stated().quorum().is_none() && r.w().stated() => {
            match d.counted_copies().value {
                Some(near) if r.counts_in_region() && w <= near => format!("{w} of {near} replicas in its region"),
                _ => format!("{w} of {} replicas", n?),
            }
        }
        (_, None) if scheme.is_consensus() => "a majority".to_owned(),
        (_, Some(n)) if scheme.is_consensus() => {
            let votes = r.election_quorum().value?;
            let overlap = (w + votes) as i64 - n as i64;
            if w == 1 {
                return Some("the leader only".to_owned());
            }
            format!("{w} of {n}; overlap with an election: {w} + {votes} - {n} = {overlap}")
        }
        (Scheme::SingleLeaderSemisync | Scheme::SingleLeaderSyncall | Scheme::Chain, Some(n)) => {
            format!("{w} of {n} replicas")
        }
        _ => return None,
    })
}

fn machine_loss(d: &DatasetView<'_>) -> Option<String> {
    let outcome = Outcome::of(d, &Event::Machines(1));
    let words = outcome.writes_in_words(d);
    let text = match &outcome.writes {
        Writes::Unknown | Writes::Uncovered(_) => return None,
        _ if !outcome.inputs.is_proven() && outcome.writes != Writes::AfterFailover => return None,
        Writes::Stop { .. } if outcome.lost == Lost::All => return Some("no replica takes over".to_owned()),
        Writes::Stop { .. } => return Some("writes stop".to_owned()),
        Writes::ByHand => return Some(format!("writes {words}")),
        Writes::AfterFailover if outcome.inputs.is_proven() || d.replication().failover_mode().stated() => {
            format!("writes {words}")
        }
        Writes::AfterFailover => return None,
        Writes::Continue => "writes continue".to_owned(),
    };
    Some(text + &tolerance(d).unwrap_or_default())
}

/// "; 3 - 2 = 1 replica may be down".
fn tolerance(d: &DatasetView<'_>) -> Option<String> {
    let (r, mut t) = (d.replication(), Provenance::new());
    let quorums = d.quorums(&mut t).filter(|_| t.is_proven() && !d.is_opaque() && r.n().stated())?;
    // With a leader that waits for no other replica, the count says nothing about a failover.
    let needed = quorums.most().filter(|needed| *needed > 1 || r.scheme().value == Some(Scheme::LeaderlessQuorum))?;
    let spare = quorums.count.checked_sub(needed).filter(|spare| *spare > 0)?;
    Some(format!("; {} - {needed} = {} may be down", quorums.count, count(spare, "replica")))
}

fn backup(d: &DatasetView<'_>) -> Option<String> {
    let backup = d.stated().backup().as_ref()?;
    let kind = match backup.kind {
        Some(BackupKind::None) => return Some("none".to_owned()),
        Some(BackupKind::Snapshot) => "snapshot",
        Some(BackupKind::Incremental) => "incremental",
        Some(BackupKind::Pitr) => "point-in-time recovery",
        None => "taken",
    };
    let mut text = kind.to_owned();
    text.extend(backup.interval.map(|interval| format!(" every {interval}")));
    text.extend(backup.restore_time.map(|time| format!("; a restore takes {time}")));
    text += &match backup.restore_tested {
        Some(Or::A(date)) => format!("; restore tested on {date}"),
        Some(Or::B(is_tested)) => format!("; restore {}", if is_tested { "tested" } else { "not tested" }),
        None => String::new(),
    };
    Some(text)
}
