//! The table of stores: how each one runs, what a write waits for, and what follows the loss of a machine.

use super::{Cell, replicas_by_region};
use crate::evaluation::numbers::outcome::{Event, Lost, Outcome, Writes};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::rules::dismissed::dismissed;
use crate::evaluation::rules::{Finding, Topic};
use crate::model::brief::catalogue::{Ability, Kind};
use crate::text::count;

#[derive(Debug)]
pub(crate) struct Store {
    pub at: FieldRef,
    pub runs_as: Cell,
    pub write_waits_for: Cell,
    pub machine_loss: Cell,
    /// Empty if none is stated.
    pub backup: Phrase,
    /// Whether the brief or its product says how it is replicated.
    pub is_described: bool,
    pub is_sharded: bool,
    /// Whether its row would only repeat that its provider hides the loss of a machine.
    pub is_routine: bool,
}

impl Store {
    /// The id of its calculated cells as a statement.
    pub fn id(&self) -> String {
        format!("replication/{}", self.at)
    }

    pub fn statement(&self) -> Phrase {
        let loss =
            self.machine_loss.known().map(|effect| phrase!("; if a machine fails: {effect}")).unwrap_or_default();
        phrase!("a write to {} waits for {}{loss}", self.at.name(), self.write_waits_for)
    }
}

/// The datasets, then the caches that are no dataset. Cells that are dismissed are empty.
pub(crate) fn stores(w: &System<'_>) -> Vec<Store> {
    let mut all = all_stores(w);
    if !w.has_dismissals() {
        return all;
    }
    for store in &mut all {
        let is_of_machine = |finding: &Finding| {
            finding.at.contains(&store.at) && matches!(finding.rule.topic, Topic::LostMachine | Topic::SlowFailover)
        };
        if w.dismisses_words(&store.id(), &store.statement()) {
            store.write_waits_for = Cell::Irrelevant;
            store.machine_loss = Cell::Irrelevant;
        } else if dismissed(w).iter().any(is_of_machine) {
            store.machine_loss = Cell::Irrelevant;
        }
    }
    all
}

pub(crate) fn all_stores(w: &System<'_>) -> Vec<Store> {
    let caches = w.caches().filter(|cache| w.dataset(cache.id).is_none()).map(|cache| Store {
        at: cache.at,
        runs_as: Cell::Known(as_cache(&cache)),
        write_waits_for: Cell::Irrelevant,
        machine_loss: Cell::Irrelevant,
        backup: Phrase::new(),
        is_described: false,
        is_sharded: false,
        is_routine: false,
    });
    w.datasets().map(|d| store(&d)).chain(caches).collect_vec()
}

fn store(d: &DatasetView<'_>) -> Store {
    let is_described = d.replication().is_described();
    // A cache promises nothing about its writes.
    let unknown = || if d.is_cache() { Cell::Irrelevant } else { Cell::NotStated };
    Store {
        at: d.at,
        runs_as: runs_as(d),
        write_waits_for: write_waits_for(d)
            .filter(|_| is_described)
            .or_else(|| write_level(d))
            .map_or_else(unknown, Cell::Known),
        machine_loss: machine_loss(d).filter(|_| is_described).map_or_else(unknown, Cell::Known),
        backup: backup(d).unwrap_or_default(),
        is_described,
        is_sharded: shards(d).is_some(),
        is_routine: is_routine(d),
    }
}

fn is_routine(d: &DatasetView<'_>) -> bool {
    let stated = d.stated();
    let replication = d.replication();
    let has_own_values = stated.size().is_some()
        || stated.retention().is_some()
        || stated.backup().is_some()
        || replication.n().stated()
        || replication.spans_regions()
        || !d.settings().is_empty()
        || shards(d).is_some();
    d.is_opaque() && !d.is_cache() && !has_own_values && Outcome::of(d, &Event::Machines(1)).writes == Writes::Continue
}

fn as_cache(cache: &CacheView<'_>) -> Phrase {
    let mut parts = vec![phrase!("a cache")];
    parts.extend(cache.stated().hit_ratio().map(|hits| phrase!("{} hits", crate::text::number::percent(hits.get()))));
    parts.extend(cache.stated().ttl().as_ref().and_then(Or::value).map(|ttl| phrase!("TTL {ttl}")));
    if *cache.stated().invalidation() == Some(CacheInvalidation::Versioned) {
        parts.push(phrase!("versions checked on each read"));
    }
    if matches!(cache.stated().stampede_guard(), Some(StampedeGuard::SingleFlight | StampedeGuard::Lease)) {
        parts.push(phrase!("misses coalesced"));
    }
    parts.joined(", ")
}

fn runs_as(d: &DatasetView<'_>) -> Cell {
    let (stated, r) = (d.stated(), d.replication());
    let product = stated.product().filter(|product| *product != StoreProduct::Other);
    let engine = stated.engine().filter(|engine| !d.product_title().contains(engine.title()));
    let engine = engine.map_or_else(Phrase::new, |engine| phrase!("{} on ", engine.title()));
    let mut replication: Vec<Phrase> =
        product.iter().map(|product| phrase!("{engine}{}", product.title())).collect_vec();
    replication.extend(replicas(d));
    if r.is_described() {
        let has_scheme = r.scheme().origin == Origin::Stated && !d.is_opaque() && r.n().value > Some(1);
        let has_shards = *d.partitioning().stated().shards() > Some(1);
        replication
            .extend(r.scheme().value.filter(|_| has_scheme).map(|scheme| scheme_name(scheme, has_shards).into()));
        replication.extend(
            d.settings()
                .iter()
                .filter(|words| !d.product_title().ends_with(*words))
                .map(|words| if words.contains('=') { phrase!("`{words}`") } else { words.as_str().into() }),
        );
        replication.extend(reads(d).map(Phrase::from));
    }
    let item = stated
        .item_bytes()
        .as_ref()
        .and_then(|size| size.p50)
        .map_or_else(Phrase::new, |size| phrase!(" in items of {size}"));
    let parts = [
        Some(replication.joined(", ")).filter(|text| !text.is_empty()),
        shards(d),
        stated.size().map(|size| phrase!("{size}{item}")),
        stated.retention().as_ref().and_then(Or::value).map(|kept| phrase!("keeps {kept}")),
        d.system().cache(d.id).map(|cache| as_cache(&cache)),
    ];
    let parts: Vec<Phrase> = parts.into_iter().flatten().collect_vec();
    if parts.is_empty() { Cell::NotStated } else { Cell::Known(parts.joined("; ")) }
}

fn scheme_name(scheme: Scheme, has_shards: bool) -> String {
    match scheme {
        Scheme::SingleLeaderAsync | Scheme::SingleLeaderSemisync | Scheme::SingleLeaderSyncall => {
            if has_shards { "one leader for each shard" } else { "one leader" }.to_owned()
        }
        Scheme::LeaderlessQuorum => "leaderless".to_owned(),
        other => other.in_prose(),
    }
}

/// "3 replicas in east and 3 in west", "3 replicas in 2 zones".
fn replicas(d: &DatasetView<'_>) -> Option<Phrase> {
    let r = d.replication();
    let regions = replicas_by_region(d);
    if d.is_opaque() && !r.n().stated() {
        return (regions.len() > 1).then(|| phrase!("in {}", Phrase::join(regions.keys().map(Named), "and")));
    }
    let n = r.n().value.filter(|_| r.n().stated())?;
    // A search engine does not count its primary among the replicas.
    let noun =
        if d.stated().product().is_some_and(|product| product.kind() == Kind::Search) { "copy" } else { "replica" };
    let witnesses = r.stated().witnesses().filter(|witnesses| *witnesses > 0);
    let bare = match witnesses {
        Some(witnesses) => phrase!("{n} voters, {witnesses} without data"),
        None if n == 1 => phrase!("a single copy"),
        None => count(n, noun).into(),
    };
    let all = if witnesses.is_some() { phrase!("{bare},") } else { bare.clone() };
    if regions.len() > 1 {
        return Some(phrase!(
            "{all} ({})",
            Phrase::join(regions.iter().map(|(region, n)| phrase!("{n} in {}", Named(region))), "and")
        ));
    }
    let zones =
        r.zones(&mut Provenance::new()).and_then(Result::ok).filter(|_| !regions.is_empty()).unwrap_or_default();
    let zones: indexmap::IndexSet<Id> = zones.into_iter().collect();
    Some(match zones.len() {
        0 => bare,
        1 => phrase!("{all} in {}", zones[0]),
        // The cluster as a whole can be in more zones.
        several if *d.partitioning().stated().nodes() > Some(n) => phrase!("{all} of each item in {several} zones"),
        several => phrase!("{all} in {several} zones"),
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
fn shards(d: &DatasetView<'_>) -> Option<Phrase> {
    let p = d.partitioning().stated();
    let noun = if d.stated().product().is_some_and(StoreProduct::carries_messages) { "partition" } else { "shard" };
    let key = p
        .shard_key()
        .as_ref()
        .filter(|columns| !columns.is_empty())
        .map(|columns| phrase!(" by `{}`", Named(columns.join(", "))));
    let split = match (p.shards().filter(|shards| *shards > 1), key) {
        (Some(shards), key) => Some(phrase!("{}{}", count(shards, noun), key.unwrap_or_default())),
        (None, key) => key.filter(|_| p.shards().is_none()).map(|key| phrase!("split{key}")),
    };
    match (split, p.nodes().map(|nodes| Phrase::from(count(nodes, "node")))) {
        (Some(split), Some(nodes)) => Some(phrase!("{split} on {nodes}")),
        (split, nodes) => split.or(nodes),
    }
}

/// Without the number of replicas, only the name of the level is known.
fn write_level(d: &DatasetView<'_>) -> Option<Phrase> {
    let level = d.replication().stated().quorum().as_ref()?.writes.as_ref()?;
    Some(phrase!("the level `{level}`"))
}

fn write_waits_for(d: &DatasetView<'_>) -> Option<Phrase> {
    let r = d.replication();
    let (scheme, n) = (r.scheme().value?, r.n().value.filter(|_| r.n().stated()));
    if d.is_opaque() {
        let places = [(Ability::WritesInRegions, "several regions"), (Ability::WritesInZones, "several zones")];
        return places.iter().find(|(ability, _)| r.can(*ability)).map(|(_, places)| Phrase::from(*places));
    }
    if n == Some(1) || scheme == Scheme::None {
        return Some(if d.medium() == "memory" { "its memory" } else { "its only replica" }.into());
    }
    let w = r.w().value?;
    Some(match (scheme, n) {
        (Scheme::SingleLeaderAsync, _) => phrase!("the leader only"),
        (Scheme::SingleLeaderSyncall, _) if r.in_sync_set().value == Some(InSyncSet::Dynamic) => match r.acks().value {
            Some(Or::A(acks)) => count(acks, "replica").into(),
            _ => phrase!("all in-sync replicas, at least {}", r.in_sync_min().value?),
        },
        (Scheme::SingleLeaderSyncall | Scheme::Chain, None) => phrase!("all replicas"),
        (Scheme::SingleLeaderSemisync, None) => phrase!("the leader and {}", count(w - 1, "replica")),
        (Scheme::MultiLeaderLww | Scheme::MultiLeaderVc | Scheme::Crdt, _) => phrase!("the replica that takes it"),
        (Scheme::LeaderlessQuorum, Some(_)) if r.stated().quorum().is_none() && r.w().stated() => {
            match d.counted_copies().value {
                Some(near) if r.counts_in_region() && w <= near => phrase!("{w} of {near} replicas in its region"),
                _ => phrase!("{w} of {} replicas", n?),
            }
        }
        (_, None) if scheme.is_consensus() => phrase!("a majority"),
        (_, Some(n)) if scheme.is_consensus() => {
            let votes = r.election_quorum().value?;
            let overlap = (w + votes) as i64 - n as i64;
            if w == 1 {
                return Some(phrase!("the leader only"));
            }
            phrase!("{w} of {n}; overlap with an election: {w} + {votes} - {n} = {overlap}")
        }
        (Scheme::SingleLeaderSemisync | Scheme::SingleLeaderSyncall | Scheme::Chain, Some(n)) => {
            phrase!("{w} of {n} replicas")
        }
        _ => return None,
    })
}

fn machine_loss(d: &DatasetView<'_>) -> Option<Phrase> {
    let outcome = Outcome::of(d, &Event::Machines(1));
    let words = outcome.writes_in_words(d);
    let text = match &outcome.writes {
        Writes::Unknown | Writes::Uncovered(_) => return None,
        _ if !outcome.inputs.is_proven() && outcome.writes != Writes::AfterFailover => return None,
        Writes::Stop { .. } if outcome.lost == Lost::All => return Some(phrase!("no replica takes over")),
        Writes::Stop { .. } => return Some(phrase!("writes stop")),
        Writes::ByHand => return Some(phrase!("writes {words}")),
        Writes::AfterFailover if outcome.inputs.is_proven() || d.replication().failover_mode().stated() => {
            phrase!("writes {words}")
        }
        Writes::AfterFailover => return None,
        Writes::Continue => phrase!("writes continue"),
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

fn backup(d: &DatasetView<'_>) -> Option<Phrase> {
    let backup = d.stated().backup().as_ref()?;
    let kind = match backup.kind {
        Some(BackupKind::None) => return Some(phrase!("none")),
        Some(BackupKind::Snapshot) => "snapshot",
        Some(BackupKind::Incremental) => "incremental",
        Some(BackupKind::Pitr) => "point-in-time recovery",
        None => "taken",
    };
    let mut text = Phrase::from(kind);
    text.extend(backup.interval.map(|interval| phrase!(" every {interval}")));
    text.extend(backup.restore_time.map(|time| phrase!("; a restore takes {time}")));
    text += &match backup.restore_tested {
        Some(Or::A(date)) => phrase!("; restore tested on {date}"),
        Some(Or::B(is_tested)) => phrase!("; restore {}", if is_tested { "tested" } else { "not tested" }),
        None => Phrase::new(),
    };
    Some(text)
}
