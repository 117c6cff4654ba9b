//! The store behind a cache: its capacity, its load while the cache is empty, and the reads that the cache answers.

use super::fact::FieldRef;
use super::facts::{CacheView, CallView, DatasetView, OperationView, ServiceView};
use super::provenance::Provenance;
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::refs::{Ref, ToResource};
use crate::model::brief::{Id, LimiterKind, Or, Rate, StampedeGuard};

/// The store that handles the misses of a cache.
pub(crate) struct Backing<'a> {
    pub service: Option<ServiceView<'a>>,
    pub dataset: Option<DatasetView<'a>>,
    /// The calls that carry the misses.
    pub calls: Vec<CallView<'a>>,
    capacity_at: FieldRef,
}

/// Requests per second that a store can handle.
pub(crate) struct Capacity {
    pub of: Id,
    pub per_s: f64,
    /// The field that states it.
    pub at: FieldRef,
    pub trace: Provenance,
}

pub(super) fn only<T>(mut all: impl Iterator<Item = T>) -> Option<T> {
    all.next().filter(|_| all.next().is_none())
}

impl Backing<'_> {
    /// The lowest stated capacity, or else the field that would state one.
    pub fn capacity(&self) -> Result<Capacity, FieldRef> {
        let of_dataset = self.dataset.as_ref().and_then(dataset_capacity);
        // A proxy in front of a dataset does not raise its capacity.
        let store = self.dataset.as_ref().and_then(|d| d.system().nodes().find(|node| node.at == d.at));
        let all = self.service.iter().chain(&store).flat_map(service_capacities).chain(of_dataset);
        all.min_by(|a, b| a.per_s.total_cmp(&b.per_s)).ok_or(self.capacity_at)
    }
}

fn service_capacities(s: &ServiceView<'_>) -> Vec<Capacity> {
    let found = |per_s, at, trace| Capacity { of: *s.id, per_s, at, trace };
    let mut t = Provenance::new();
    let own = match (s.raw.capacity, s.raw.util_peak) {
        (Some(_), _) => t.num(s.capacity()).map(|per_s| found(per_s, s.at.field("capacity"), t)),
        (None, Some(_)) => s.load().capacity.map(|per_s| {
            t.take(s.util_peak());
            found(per_s, s.at.field("util_peak"), t)
        }),
        _ => None,
    };
    let limits =
        s.system().limits_of(s.id).filter(|l| l.raw.peak_use.is_none() && l.daily_quota().is_none()).filter_map(|l| {
            let mut t = Provenance::new();
            let per_s = match t.take(l.limit())? {
                Or::B(rate) => rate.get(),
                Or::A(count) => {
                    let held = s.held().filter(|_| l.is_held_by_requests())?;
                    t.extend(&held.trace);
                    count as f64 * 1000.0 / held.ms
                }
            };
            let copies = l.copies(&mut t).filter(|copies| copies.most.is_finite())?;
            Some(found(per_s * copies.most, l.at.field("limit"), t))
        });
    own.into_iter().chain(limits).collect_vec()
}

impl DatasetView<'_> {
    /// Its own value for a node, else that of all nodes.
    fn of_node<T>(&self, field: &'static str, own: Option<T>, shared: super::Known<T>) -> super::Known<T> {
        match own {
            None if shared.stated() && !self.is_opaque() => shared,
            _ => super::facts::resolve(self.system(), self.at.field(field), own, || None),
        }
    }

    /// The reads and writes that one of its nodes handles.
    pub(crate) fn node_rate(&self) -> super::Known<Rate> {
        self.of_node("node_capacity", self.raw.node_capacity, self.system().topology().node_capacity_rps())
    }

    pub(crate) fn node_disk(&self) -> super::Known<crate::model::brief::Size> {
        self.of_node("disk", self.raw.disk, self.system().topology().node_capacity_bytes())
    }
}

/// The reads that a dataset can handle.
pub(crate) fn dataset_capacity(d: &DatasetView<'_>) -> Option<Capacity> {
    let (p, mut t) = (d.partitioning(), Provenance::new());
    let per_shard = p.shard_cap_rps_r();
    if per_shard.stated() {
        // A dataset without stated shards has one shard.
        let (at, each, shards) = (per_shard.at, t.num(per_shard)?, t.mention(p.shards())?);
        return Some(Capacity { of: *d.id, per_s: each * shards as f64, at, trace: t });
    }
    let per_node = Some(d.node_rate()).filter(super::Known::stated)?;
    let (at, each) = (per_node.at, t.num(per_node)?);
    let nodes = match p.raw.nodes {
        Some(_) => t.take(p.nodes())? as f64,
        None => readers(d, t.take(d.replication().data_copies())?) * t.mention(p.shards())? as f64,
    };
    Some(Capacity { of: *d.id, per_s: each * nodes, at, trace: t })
}

/// The reads of a shard as a multiple of those of its busiest replica. All replicas answer, unless a stated share or one
/// stated path leaves out the leader or its followers.
fn readers(d: &DatasetView<'_>, copies: u64) -> f64 {
    use crate::model::brief::ReadPath::{Follower, FollowerSession, LeaderLocal};
    let r = d.replication();
    if d.is_cluster() || r.scheme().value.is_none_or(crate::model::brief::Scheme::is_multi_writer) {
        return copies as f64;
    }
    let followers = copies.saturating_sub(1).max(1) as f64;
    if let Some(share) = r.stated().replica_reads().filter(|_| copies > 1) {
        return (share.get() / followers).max(1.0 - share.get()).recip();
    }
    match r.stated().read_path().filter(|path| d.operations().all(|o| o.read_path().value == Some(*path))) {
        Some(Follower | FollowerSession) => followers,
        Some(LeaderLocal) => 1.0,
        _ => copies as f64,
    }
}

impl<'a> CacheView<'a> {
    /// Its stated store. Another cache that its call does not lead to cannot get its misses, so that is where it runs.
    pub(crate) fn named_store(&self) -> Option<&'a Ref<ToResource>> {
        let w = self.system();
        let callee = self.raw.on.as_ref().and_then(|on| w.call(on)?.callee());
        let is_host = |store: &Ref<ToResource>| {
            w.dataset(store).is_some_and(|d| d.is_cache() && callee.as_ref().is_some_and(|callee| callee.id != d.id))
        };
        self.raw.store.as_ref().filter(|store| !is_host(store))
    }

    /// Its store: stated, else the callee, else the only dataset or callee of its service.
    pub(crate) fn backing(&self) -> Option<Backing<'a>> {
        let w = self.system();
        let on = self.raw.on.as_ref()?;
        let call = self.own_call().and_then(|_| w.call(on));
        let host = w.service(on);
        let made = call
            .clone()
            .into_iter()
            .chain(w.calls_from(on).filter(|made| {
                made.is_awaited() && made.callee().is_none_or(|to| to.at.kind != "cache" && to.id != self.id)
            }))
            .collect_vec();
        let named = self.named_store();
        // A dataset with its own name describes its machines.
        let own = || only(host.as_ref()?.raw.datasets.elements().filter(|held| held.id != *self.id));
        let dataset = named.map_or_else(|| w.dataset(own()?), |store| w.dataset(store));
        let holds = |s: &ServiceView<'_>| {
            dataset.as_ref().is_some_and(|d| s.raw.datasets.elements().any(|held| held.id == *d.id))
        };
        // A service often has the name of its dataset, and is not the store behind its own cache.
        let is_host = |s: &ServiceView<'_>| *s.id == on.id && dataset.is_some();
        let service = match (named.and_then(|store| w.service(store)).filter(|s| !is_host(s)), &dataset) {
            (Some(s), _) => Some(s),
            (None, Some(_)) => made.iter().filter_map(CallView::callee).find(holds),
            (None, None) => only(made.iter())?.callee(),
        };
        let dataset = dataset.or_else(|| w.dataset(only(service.as_ref()?.raw.datasets.elements())?));
        let reaches = |c: &CallView<'_>| c.callee().zip(service.as_ref()).is_some_and(|(a, b)| a.id == b.id);
        let calls = made.into_iter().filter(|c| call.is_some() || reaches(c)).collect_vec();
        let of_shard = || Some(dataset.as_ref()?.at.field("partitioning.shard_cap.rps_r"));
        let capacity_at = service.as_ref().map(|s| s.at.field("capacity")).or_else(of_shard)?;
        Some(Backing { service, dataset, calls, capacity_at })
    }

    /// The service that asks it.
    pub(crate) fn host(&self) -> Option<ServiceView<'a>> {
        let w = self.system();
        let on = self.raw.on.as_ref()?;
        w.service(on).or_else(|| w.call(on)?.caller())
    }

    /// Whether a cold start was tested and concurrent misses are coalesced.
    pub(crate) fn survives_cold_start(&self) -> bool {
        self.raw.cold_tested == Some(true) && self.raw.stampede_guard.is_some_and(|guard| guard != StampedeGuard::None)
    }

    /// Whether a limiter or load shedding keeps the misses within a capacity.
    pub(crate) fn is_throttled(&self, backing: &Backing<'_>, capacity: f64) -> bool {
        let w = self.system();
        let own = backing.service.iter().flat_map(|s| w.limiters_on(s.id)).filter_map(|l| l.gate());
        let mut gates = backing.calls.iter().flat_map(CallView::gates).chain(own);
        let places = || backing.calls.iter().map(|c| c.id).chain(backing.service.iter().map(|s| s.id));
        let adaptive = |id: &Id| w.limiters_on(id).any(|l| l.raw.kind == Some(LimiterKind::AdaptiveGradient));
        gates.any(|gate| !super::load::exceeds(gate.each_per_s() * gate.copies.least, capacity))
            || places().any(|id| w.shed_on(id).is_some() || adaptive(id))
    }

    /// The operations behind it, and whether the brief names them for this cache or its call.
    pub(crate) fn operations(&self) -> (Vec<OperationView<'a>>, bool) {
        let w = self.system();
        if let Some(named) = &self.raw.operations {
            return (named.iter().filter_map(|o| w.operation(o)).collect_vec(), true);
        }
        let Some(backing) = self.backing() else { return (Vec::new(), false) };
        let store = self.named_store().and_then(|store| w.dataset(store));
        let named = !backing.calls.is_empty() && backing.calls.iter().all(|c| c.raw.operations.is_some());
        let mut all = backing.calls.iter().flat_map(CallView::carried).collect_vec();
        all.retain(|o| store.as_ref().is_none_or(|d| d.id == o.dataset.id));
        if all.is_empty() && !named {
            all.extend(backing.dataset.iter().flat_map(DatasetView::operations));
        }
        (all, named && self.own_call().is_some())
    }
}

impl CallView<'_> {
    /// The missing field without which the hits of a cache cannot be subtracted from its load.
    pub(crate) fn uncounted_cache(&self) -> Option<FieldRef> {
        let w = self.system();
        let at_caller = self.raw.from.iter().flat_map(|from| w.caches_on(&from.id));
        let before = |c: &CacheView<'_>| c.backing().is_some_and(|b| b.calls.iter().any(|call| call.id == self.id));
        let mut caches = w.caches_on(self.id).chain(at_caller).filter(before);
        caches.find_map(|c| match (c.raw.hit_ratio, &c.raw.store) {
            (None, _) => Some(c.at.field("hit_ratio")),
            (_, None) if c.raw.on.as_ref().is_some_and(|on| on.id != *self.id) => Some(c.at.field("store")),
            _ => None,
        })
    }
}

impl<'a> ServiceView<'a> {
    /// The lowest of its stated capacity and its quotas on the rate.
    pub(crate) fn rate_limit(&self) -> Option<f64> {
        let quota = |l: super::facts::LimitView<'a>| if let Or::B(rate) = l.raw.limit? { Some(rate) } else { None };
        self.system()
            .limits_of(self.id)
            .filter(|l| l.daily_quota().is_none())
            .filter_map(quota)
            .chain(self.raw.capacity)
            .map(Rate::get)
            .min_by(f64::total_cmp)
    }
}
