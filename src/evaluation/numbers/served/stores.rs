//! The limits of a dataset: those of its shards, of its nodes and of its product.

use crate::evaluation::numbers::partitioning::hottest_share;
use crate::evaluation::numbers::prelude::*;
use crate::model::brief::catalogue::Kind as ProductKind;
use crate::model::system::loss::Part;
use crate::model::system::timing::write_route;

/// Any store is taken to handle so many writes a second, and any provider so many calls.
pub(crate) const MODEST_RATE: f64 = 500.0;

/// A limit on a weighted sum of the reads and the writes of a dataset.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Ceiling {
    /// The field that states it, or that would.
    pub at: FieldRef,
    /// The load that a read and a write of the dataset add to the limited unit.
    pub weights: [f64; 2],
    pub per_s: f64,
    pub unit: LimitedUnit,
    /// The kind of request that it counts, unless it counts all.
    pub counts: &'static str,
    /// Whether a stated value sets it. A documented or plausible one only says up to which load no answer is needed.
    pub is_stated: bool,
    /// Whether all such units have the same load, and so reach it together.
    pub is_even: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LimitedUnit {
    Dataset,
    Node,
    Shard,
    Item,
}

impl Ceiling {
    pub fn load(&self, [reads, writes]: [f64; 2]) -> f64 {
        reads * self.weights[0] + writes * self.weights[1]
    }

    /// The least share of the requests of the dataset that fail while it is exceeded.
    pub fn lost(&self, operations: [f64; 2], slowdown: f64) -> f64 {
        let (load, all) = (self.load(operations), operations[0] + operations[1]);
        let counted: f64 =
            operations.iter().zip(self.weights).filter(|(_, weight)| *weight > 0.0).map(|(per_s, _)| per_s).sum();
        let exposed = if self.is_even { counted } else { load.min(all) };
        (1.0 - self.per_s / slowdown / load) * exposed / all
    }
}

/// The share of the requests that are for the most popular key. Only a stated skew counts.
pub(crate) fn hot_share<'a>(workloads: impl Iterator<Item = WorkloadView<'a>>) -> f64 {
    hot_share_of(workloads, |_| 1.0).unwrap_or(0.0)
}

/// The same among a share of the requests of each workload; `None` if there are none.
fn hot_share_of<'a>(
    workloads: impl Iterator<Item = WorkloadView<'a>>,
    counted: impl Fn(&WorkloadView<'a>) -> f64,
) -> Option<f64> {
    let (mut hottest, mut all) = (0.0_f64, 0.0);
    for x in workloads {
        let per_s = x.rate_peak().value.map_or(0.0, Rate::get) * counted(&x);
        let share = x.stated().skew().as_ref().and_then(|_| hottest_share(&x, &mut Provenance::new())?.ok());
        (hottest, all) = (hottest.max(per_s * share.unwrap_or(0.0)), all + per_s);
    }
    (all > 0.0).then(|| hottest / all)
}

/// The share of the reads, or of the writes, that lack a column of the shard key and so ask every shard.
fn scattered(d: &DatasetView<'_>, writes: bool) -> f64 {
    use PartitioningSecondaryIndex::{GlobalAsync, GlobalSync};
    let p = d.partitioning().stated();
    let Some(key) = p.shard_key().as_ref().filter(|_| !matches!(p.secondary_index(), Some(GlobalAsync | GlobalSync)))
    else {
        return 0.0;
    };
    let (mut lacking, mut all) = (0.0, 0.0);
    for o in d.operations().filter(|o| o.stated().kind().is_some() && o.writes() == writes) {
        let weight = o.stated().share().map_or(1.0, Fraction::get);
        let lacks_key =
            o.stated().keys().as_ref().is_some_and(|known| key.iter().any(|column| !known.contains(column)));
        (lacking, all) = (lacking + if lacks_key { weight } else { 0.0 }, all + weight);
    }
    if all > 0.0 { lacking / all } else { 0.0 }
}

/// The stated round trips between regions that a read and a write wait for, unless a stated latency has them already.
pub(super) fn quorum_ms(d: &DatasetView<'_>, lost: &[Part]) -> [f64; 2] {
    let (w, r) = (d.system(), d.replication());
    let is_placed = r.stated().placement().is_some() && r.spans_regions() && w.topology().stated().rtt().is_some();
    let route = (is_placed && d.stated().latency().is_none())
        .then(|| write_route(w, d, None, (None, lost), &mut Provenance::new()));
    let Some(Some(Ok(route))) = route else { return [0.0; 2] };
    let is_global =
        r.scheme().value == Some(Scheme::LeaderlessQuorum) && *r.stated().quorum_scope() != Some(QuorumScope::Local);
    // The coordinator is one of the replicas that answer.
    let last = r.r().value.filter(|_| is_global && r.r().stated()).and_then(|asked| asked.checked_sub(2));
    let read = last.and_then(|last| route.others.get(last as usize).copied());
    [read.unwrap_or(0.0), (route.commit.ms - route.to_first - route.flush).max(0.0)]
}

/// The replicas that an item has lost at most.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub(crate) struct LostReplicas {
    pub count: u64,
    /// Whether only machines are lost. A lost place takes replicas from all items alike.
    pub by_machines: bool,
}

/// How the reads and the writes of a dataset spread over its shards and nodes.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Division {
    pub shards: f64,
    /// The shares of the reads and of the writes that the most popular key gets, and those of the busiest shard.
    pub hot: [f64; 2],
    pub busiest: [f64; 2],
    pub node: Option<NodeShare>,
}

/// The busiest node of a dataset.
#[derive(Debug, Clone, Copy)]
pub(crate) struct NodeShare {
    /// The load that a read and a write of the dataset add to it.
    pub weights: [f64; 2],
    /// The copies of a write that it sends, at least one.
    pub sent: f64,
    /// The sets of nodes that each hold their part of the data, and the replicas that are left in one.
    pub groups: f64,
    pub left: f64,
    /// Whether each of those sets has the same load.
    pub is_even: bool,
}

/// The workloads that use a dataset, also through the queues that it holds.
fn users<'a>(d: &'a DatasetView<'a>) -> impl Iterator<Item = WorkloadView<'a>> {
    let w = d.system();
    let consumer = w.queue(d.id).and_then(|q| q.consumer());
    let reaches = move |place: usize| consumer.as_ref().is_some_and(|s| w.graph.reaches(place, s.id));
    w.workloads()
        .enumerate()
        .filter(move |(place, _)| w.graph.reach[*place].datasets.contains(d.id) || reaches(*place))
        .map(|(_, x)| x)
}

/// The division of a dataset that has lost so many replicas.
pub(crate) fn division(d: &DatasetView<'_>, lost: LostReplicas) -> Division {
    let p = d.partitioning();
    let shards = p.shards().value.unwrap_or(1) as f64;
    // The hot key of a workload that only reads gets no writes. A broker gets messages of any request.
    let of_kind = |writes: bool| {
        let counted = |x: &WorkloadView<'_>| match x
            .mix_writes()
            .value
            .filter(|_| x.stated().mix().is_some() && !d.is_broker())
        {
            Some(share) if writes => share.get(),
            Some(share) => 1.0 - share.get(),
            None => 1.0,
        };
        hot_share_of(users(d), counted).unwrap_or_else(|| hot_share(users(d)))
    };
    // Without a routing key, a search index places each document by its id.
    let is_by_id =
        d.stated().product().is_some_and(|own| own.kind() == ProductKind::Search) && p.stated().shard_key().is_none();
    let hot = if is_by_id { [0.0; 2] } else { [of_kind(false), of_kind(true)] };
    let hot_of = |writes: bool| {
        let hot = hot[usize::from(writes)];
        match p.stated().hot_key() {
            Some(HotKey::Salt) if writes => hot / p.salts().value.unwrap_or(1).max(1) as f64,
            Some(HotKey::Cache) if !writes => 0.0,
            _ => hot,
        }
    };
    // An operation on several keys asks at least two shards.
    let touched = 1.0 + p.cross_shard_ops().value.map_or(0.0, Fraction::get);
    let shares = |writes: bool| {
        let (everywhere, hot) = (scattered(d, writes), hot_of(writes));
        let other = everywhere + (1.0 - everywhere) * (1.0 - hot) * touched / shards;
        [other + (1.0 - everywhere) * hot, other].map(|share| share.min(1.0))
    };
    let shares = [shares(false), shares(true)];
    let busiest = shares.map(|[busiest, _]| busiest);
    Division { shards, hot: [hot_of(false), hot_of(true)], busiest, node: node_share(d, lost, shares, shards) }
}

/// The limits of a dataset that has lost so many replicas.
pub(super) fn ceilings(d: &DatasetView<'_>, lost: LostReplicas) -> Vec<Ceiling> {
    let (p, documented) = (d.partitioning(), d.replication().fact(|fact| fact.limit));
    let Division { shards, hot, busiest: shares, node } = division(d, lost);
    let mut all: Vec<Ceiling> = node.iter().flat_map(|node| of_nodes(d, node)).flatten().collect_vec();
    let has_other_limit = d.stated().capacity().is_some() || d.stated().util_peak().is_some() || !all.is_empty();
    // The limits of databases are for items of 1 KiB.
    let size = d
        .stated()
        .item_bytes()
        .as_ref()
        .and_then(|size| size.p50)
        .filter(|_| !d.stated().product().is_some_and(StoreProduct::stores_objects));
    let units = size.map_or(1.0, |size| (size.get() / 1024.0).ceil().max(1.0));
    let kinds = [("reads", p.shard_cap_rps_r(), 3.0 * MODEST_RATE), ("writes", p.shard_cap_rps_w(), MODEST_RATE)];
    for (kind, (counts, each, modest)) in kinds.into_iter().enumerate() {
        let only = |weight: f64| if kind == 0 { [weight, 0.0] } else { [0.0, weight] };
        let unit = if shards > 1.0 { LimitedUnit::Shard } else { LimitedUnit::Dataset };
        let own = Ceiling {
            at: each.at,
            weights: only(shares[kind]),
            per_s: each.value.map_or(modest, Rate::get),
            unit,
            counts,
            is_stated: true,
            is_even: hot[kind] == 0.0,
        };
        all.extend(match documented {
            _ if each.origin == Origin::Stated => Some(own),
            _ if has_other_limit => None,
            Some(limit) => {
                let [reads, writes] = [limit.reads.0.get(), limit.writes.0.get()];
                let weights = if limit.is_shared { [writes / reads, 1.0] } else { only(1.0) };
                let per_s = if kind == 0 && !limit.is_shared { reads } else { writes } / units;
                let at = if each.stated() && p.stated().shards().is_none() { p.shards().at } else { each.at };
                Some(Ceiling { at, weights, per_s, is_stated: false, ..own })
            }
            None => Some(Ceiling { weights: only(1.0 / shards), is_stated: false, ..own }),
        });
    }
    all.extend(item_ceiling(d, hot[1]));
    all
}

/// The documented limit on the writes to one item, which gets a share of all writes.
pub(crate) fn item_ceiling(d: &DatasetView<'_>, share: f64) -> Option<Ceiling> {
    let per_s = d.replication().fact(|fact| fact.limit)?.writes_per_key?.0.get();
    let (at, weights) = (d.at.field("partitioning.hot_key"), [0.0, share]);
    Some(Ceiling { at, weights, per_s, unit: LimitedUnit::Item, counts: "writes", is_stated: true, is_even: false })
}

/// The share of the reads that any replica answers.
pub(crate) fn spread_reads(d: &DatasetView<'_>) -> f64 {
    let is_near = |path: Known<ReadPath>| {
        matches!(path.value, Some(ReadPath::Follower | ReadPath::FollowerSession | ReadPath::Nearest))
    };
    if d.replication().scheme().value.is_some_and(Scheme::is_multi_writer) {
        return 1.0;
    }
    if let Some(share) = d.replication().stated().replica_reads() {
        return share.get();
    }
    let reads = || d.operations().filter(|o| !o.writes());
    let shares: Option<Vec<(f64, bool)>> =
        reads().map(|o| Some((o.stated().share().as_ref()?.get(), is_near(o.read_path())))).collect();
    let (near, all) = shares
        .elements()
        .fold((0.0, 0.0), |(near, all), (share, is)| (near + if *is { *share } else { 0.0 }, all + share));
    let is_any = d.operations().map(|o| o.read_path()).chain([d.replication().read_path()]).any(is_near);
    if all > 0.0 { near / all } else { f64::from(u8::from(is_any)) }
}

/// The shards of which the fullest node has a replica, where both are counted. A ring without a leader is split by tokens.
pub(crate) fn shards_of_a_node(d: &DatasetView<'_>, copies: u64) -> Option<f64> {
    let (p, is_ring) = (d.partitioning().stated(), d.replication().scheme().value == Some(Scheme::LeaderlessQuorum));
    let (shards, nodes) = p.shards().zip(*p.nodes()).filter(|_| !is_ring)?;
    Some((shards as f64 * copies.min(nodes) as f64 / nodes as f64).ceil())
}

/// `shares` are those of the reads and of the writes that the busiest shard gets, each with that of any other shard.
fn node_share(d: &DatasetView<'_>, lost: LostReplicas, shares: [[f64; 2]; 2], shards: f64) -> Option<NodeShare> {
    let r = d.replication();
    let copies = match r.data_copies().value {
        // The customers of a provider see one node, whatever stands by.
        _ if d.is_opaque() => d.stated().node_capacity().map(|_| r.stated().n().unwrap_or(1))?,
        copies => copies?,
    };
    let left = copies.saturating_sub(lost.count).max(1) as f64;
    let held = shards_of_a_node(d, copies);
    // A cluster of an unknown size has at least one node for each replica.
    let least = if d.uncounted_nodes().is_some() { 1.0 } else { shards };
    let by_nodes = || d.partitioning().stated().nodes().map_or(least, |nodes| (nodes as f64 / copies as f64).max(1.0));
    let groups = held.map_or_else(by_nodes, |held| shards / held);
    // The partitions of a queue spread the leaders of its broker too.
    let partitions =
        d.system().queue(d.id).and_then(|q| *q.stated().partitions()).map_or(shards, |count| shards.max(count as f64));
    // So do the ranges that a distributed SQL database splits by itself.
    let splits = d.stated().product().is_some_and(|product| product.kind() == ProductKind::DistributedSql)
        && d.partitioning().stated().shards().is_none()
        && r.stated().leader_home().is_none();
    let (spread, leaders) = (spread_reads(d), if splits { left } else { (partitions / groups).clamp(1.0, left) });
    let names_replicas = r.stated().replica_reads().is_some()
        || matches!(r.stated().read_path(), Some(ReadPath::Follower | ReadPath::FollowerSession));
    let avoids_leader = names_replicas
        && r.scheme().value.is_some_and(|scheme| scheme.has_leader() || scheme == Scheme::ExternalManaged);
    let readers = (left - r.idle_standbys() as f64).max(1.0);
    let of_replica = if avoids_leader && leaders == 1.0 && readers > 1.0 {
        f64::max(spread / (readers - 1.0), 1.0 - spread)
    } else {
        spread * r.r().value.unwrap_or(1) as f64 / readers + (1.0 - spread) / leaders
    };
    // Every replica applies every write. A node holds the busiest shard and its part of the others.
    let of_group = |[busiest, other]: [f64; 2]| match shards / groups {
        held if held >= 1.0 => busiest + (held - 1.0) * other,
        // The ranges of a cluster split, but its hottest key does not.
        part => busiest - other + other * part,
    };
    // One key has one leader, however many its node shares with others.
    let of_hot_key = (shares[0][0] - shares[0][1]) * (1.0 - spread) * (1.0 - leaders.recip());
    let mut weights = [of_group(shares[0]) * of_replica + of_hot_key, of_group(shares[1])];
    let (is_partial, has_hot_key) =
        (lost.by_machines && lost.count > 0, shares.iter().any(|[busiest, other]| busiest != other));
    // With many small ranges, a node shares only a part of its own with a lost one.
    let is_ring =
        r.scheme().value == Some(Scheme::LeaderlessQuorum) && *d.partitioning().stated().vnodes_per_node() != Some(1);
    if is_partial && !has_hot_key && d.is_cluster() && (splits || is_ring || held >= Some(groups * groups)) {
        let usual = node_share(d, LostReplicas::default(), shares, shards)?.weights[0];
        weights[0] = usual + (weights[0] - usual) / groups;
    }
    // A leader sends each write to its followers. The leaders of many shards are on different nodes.
    let sent = if r.scheme().value.is_some_and(Scheme::has_leader) { (left - 1.0) / leaders } else { 1.0 };
    let is_even = groups.fract() == 0.0 && (groups == 1.0 || !is_partial && !has_hot_key);
    Some(NodeShare { weights, sent: sent.max(1.0), groups, left, is_even })
}

/// The stated rate and bandwidth of a node.
fn of_nodes(d: &DatasetView<'_>, node: &NodeShare) -> [Option<Ceiling>; 2] {
    let (weights, rate, nic) = (node.weights, d.node_rate(), d.system().topology().node_capacity_nic());
    let ceiling = |at, per_s| Ceiling {
        at,
        weights,
        per_s,
        unit: LimitedUnit::Node,
        counts: "",
        is_stated: true,
        is_even: node.is_even,
    };
    let size = d.stated().item_bytes().as_ref().and_then(|size| size.p50).map(Size::get).filter(|bytes| *bytes > 0.0);
    [
        rate.value.map(|each| ceiling(rate.at, each.get())),
        nic.value.zip(size).filter(|_| !d.is_opaque()).map(|(each, bytes)| Ceiling {
            weights: [weights[0], weights[1] * node.sent],
            counts: "items to send",
            ..ceiling(nic.at, each.get() / bytes)
        }),
    ]
}

/// The writes per second of a dataset at the peak.
pub(crate) fn peak_writes(d: &DatasetView<'_>, t: &mut Provenance) -> f64 {
    let w = d.system();
    let called = |x: &WorkloadView<'_>| super::Model::of(w).writes_of(&x.at, w.network().part(&d.at)?);
    let of_workload = |x: WorkloadView<'_>| {
        let (peak, share) = t.num(x.rate_peak()).zip(t.num(x.mix_writes()))?;
        Some(peak * called(&x).unwrap_or(share))
    };
    d.workloads().filter_map(of_workload).sum()
}

/// The workloads whose requests reach a dataset, also as messages of the queue of that name.
pub(crate) fn workloads_of<'a>(d: &'a DatasetView<'a>) -> impl Iterator<Item = WorkloadView<'a>> {
    let w = d.system();
    let queue = w.queue(d.id).and_then(|q| w.network().part(&q.at));
    let is_direct = |x: &WorkloadView<'_>| d.workloads().any(|own| own.at == x.at);
    w.workloads().filter(move |x| is_direct(x) || queue.is_some_and(|part| super::Model::of(w).reaches(&x.at, part)))
}
