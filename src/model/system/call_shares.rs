//! The share of a caller's requests that makes each call. Only stated values make a load smaller: the operations that a call
//! carries with their shares, the mix of a workload, the hit ratio of a cache, calls per request.

use foldhash::HashMap;

use super::fact::{Origin, Shown};
use super::facts::{CacheView, CallView};
use super::flow::Calls;
use super::graph::made_for;
use super::provenance::Provenance;
use crate::collect::CollectVec;
use crate::model::brief::units::Quantity;
use crate::model::brief::{Brief, Cache, Call, Fraction, Id, OperationKind, Workload};

/// An operation with a stated share that some call names.
struct TrackedOperation {
    share: f64,
    /// Its dataset, by place in the file.
    dataset: usize,
    /// Whether the shares of its dataset's operations add up to at most one, so that a request performs only one.
    exclusive: bool,
}

/// The stated properties of a call that decide which requests make it.
struct CallTraffic<'a> {
    call: &'a Call,
    /// Its operations among the tracked ones; None unless each of them has a share.
    operations: Option<Vec<usize>>,
    /// Whether it carries only writes.
    writes: bool,
    /// Whether it carries only reads.
    reads: bool,
    /// The caches in front of it, each with the share of its reads that it answers.
    hits: Vec<(Id, f64)>,
}

/// The division of requests among the calls of a brief.
pub(super) struct CallShares<'a> {
    brief: &'a Brief,
    tracked: Vec<TrackedOperation>,
    /// By the place of the call in the file.
    made: Vec<CallTraffic<'a>>,
    plain: bool,
}

/// Requests at a service for one request of a workload.
#[derive(Clone)]
struct Arriving {
    all: f64,
    /// Those that may write.
    writes: f64,
    /// Those that may read.
    reads: f64,
    /// Those that do each tracked operation.
    of: Vec<f64>,
}

impl<'a> CallShares<'a> {
    pub fn new(brief: &'a Brief) -> Self {
        let mut shares = Self { brief, tracked: Vec::new(), made: Vec::new(), plain: true };
        let mut known: HashMap<&Id, Option<usize>> = HashMap::default();
        let caches = caches(brief);
        for (id, call) in &brief.call {
            let hits = hits(brief, &caches, *id, call);
            let mut made = CallTraffic { call, operations: None, writes: false, reads: false, hits };
            if let Some(named) = call.operations.as_ref().filter(|named| !named.is_empty()) {
                let kinds = named.iter().map(|o| operation(brief, &o.id).and_then(|(_, o)| o.kind)).collect_vec();
                made.writes = kinds.iter().all(|kind| kind.is_some_and(writes));
                made.reads = kinds.iter().all(|kind| kind.is_some_and(|kind| !writes(kind)));
                let places = named.iter().map(|o| *known.entry(&o.id).or_insert_with(|| shares.track(&o.id)));
                made.operations = places.collect();
            }
            let mixed = made.writes || made.reads;
            shares.plain &= call.workloads.is_none()
                && made.operations.is_none()
                && !mixed
                && made.hits.iter().all(|(_, share)| *share <= 0.0);
            shares.made.push(made);
        }
        shares
    }

    fn track(&mut self, name: &str) -> Option<usize> {
        let (dataset, operation) = operation(self.brief, name)?;
        let share = operation.share?.get();
        let all = self.brief.dataset.get_index(dataset)?.1.operation.values();
        let sum: f64 = all.map(|o| o.share.map_or(1.0, Quantity::get)).sum();
        self.tracked.push(TrackedOperation { share, dataset, exclusive: sum <= 1.0 + 1e-9 });
        Some(self.tracked.len() - 1)
    }

    /// Whether each request of a caller makes all of its calls, as far as is stated.
    pub fn is_plain(&self) -> bool {
        self.plain
    }

    /// Calls for one request of the caller where nothing else divides them.
    pub fn undivided(&self) -> Calls {
        let made: Vec<f64> = self.made.iter().map(|m| m.call.per_request.unwrap_or(1.0)).collect_vec();
        Calls { cold: made.clone(), made }
    }

    /// For each call, how many are made for one request of its caller that belongs to a workload, and how many there would be
    /// if the caches before the callee were empty. `ordered` are the calls with their ends, callers first.
    pub fn calls(&self, id: Id, workload: &Workload, entry: usize, ordered: &[(usize, (usize, usize))]) -> Calls {
        let Calls { made: mut calls, mut cold } = self.undivided();
        let services = self.brief.service.len();
        let nothing = Arriving { all: 0.0, writes: 0.0, reads: 0.0, of: vec![0.0; self.tracked.len()] };
        let mut at = vec![nothing; services];
        at[entry] = self.entering(workload);
        let mixed = workload.mix.is_some();
        for (call, (from, to)) in ordered {
            let made = &self.made[*call];
            if !made_for(made.call, &id) {
                (calls[*call], cold[*call]) = (0.0, 0.0);
                continue;
            }
            if at[*from].all <= 0.0 {
                continue;
            }
            let here = at[*from].clone();
            let doing = made.operations.as_ref().map(|of| of.iter().map(|o| here.of[*o]).sum::<f64>());
            // A stated number of calls holds where the mix has no request of their kind: a write can read too.
            let is_beside_mix = (made.writes || made.reads) && made.call.per_request.is_some() && !self.has_kind(made);
            let kind = match () {
                () if is_beside_mix => f64::MAX,
                () if made.writes => here.writes,
                () if made.reads => here.reads,
                () => f64::MAX,
            };
            let making = here.all.min(doing.unwrap_or(f64::MAX)).min(kind);
            let (load, unaided) = match made.call.per_request {
                // Fewer than one is an average over all requests of the caller, so nothing else divides it.
                Some(each) if each < 1.0 => (here.all * each, here.all * each),
                each => {
                    let writing = match () {
                        () if made.writes => making,
                        () if made.reads || !mixed => 0.0,
                        () => here.writes.min(making),
                    };
                    let each = each.unwrap_or(1.0);
                    let asked = made.hits.iter().filter(|(cache, _)| serves(self.brief, *cache, id));
                    let hits = 1.0 - asked.map(|(_, share)| 1.0 - share).product::<f64>();
                    ((making - (making - writing) * hits) * each, making * each)
                }
            };
            (calls[*call], cold[*call]) = (load / here.all, unaided / here.all);
            self.pass_on(&here, &mut at[*to], made, load);
        }
        Calls { made: calls, cold }
    }

    /// Whether some workload has requests of the kind that a call carries.
    fn has_kind(&self, made: &CallTraffic<'_>) -> bool {
        let mut entering = self.brief.workload.values().map(|workload| self.entering(workload));
        entering.any(|own| if made.writes { own.writes > 0.0 } else { own.reads > 0.0 })
    }

    fn entering(&self, workload: &Workload) -> Arriving {
        let sum = |shares: &[Option<Fraction>]| shares.iter().flatten().map(|f| f.get()).sum();
        let (writes, reads) = workload
            .mix
            .as_ref()
            .map_or((1.0, 1.0), |m| (sum(&[m.write, m.cas, m.delete]), sum(&[m.read, m.scan, m.cas])));
        let uses = |dataset: usize| {
            let (id, _) = self.brief.dataset.get_index(dataset).unzip();
            workload.datasets.as_ref().is_none_or(|list| list.iter().any(|d| Some(&d.id) == id))
        };
        let of = self.tracked.iter().map(|o| if uses(o.dataset) { o.share } else { 1.0 }).collect_vec();
        Arriving { all: 1.0, writes, reads, of }
    }

    /// Adds the requests of a call to those of its callee.
    fn pass_on(&self, from: &Arriving, to: &mut Arriving, made: &CallTraffic<'_>, load: f64) {
        let each = made.call.per_request.unwrap_or(1.0).max(1.0);
        to.all += load;
        to.writes += if made.writes { load } else { load.min(from.writes * each) };
        to.reads += if made.reads { load } else { load.min(from.reads * each) };
        let carried = made.operations.as_deref().unwrap_or_default();
        let sum: f64 = carried.iter().map(|o| from.of[*o]).sum();
        for (o, tracked) in self.tracked.iter().enumerate() {
            let of_others = || carried.iter().all(|c| self.tracked[*c].dataset == tracked.dataset) && tracked.exclusive;
            to.of[o] += if carried.contains(&o) {
                if sum > 0.0 { load * from.of[o] / sum } else { load }
            } else if !carried.is_empty() && of_others() {
                0.0
            } else {
                load.min(from.of[o] * each)
            };
        }
    }
}

fn writes(kind: OperationKind) -> bool {
    use OperationKind::{Cas, Delete, MultiWrite, Rmw, Write};
    matches!(kind, Write | Cas | Rmw | MultiWrite | Delete)
}

/// The operation named DATASET.OPERATION, with the place of its dataset.
fn operation<'a>(brief: &'a Brief, name: &str) -> Option<(usize, &'a crate::model::brief::Operation)> {
    let (dataset, operation) = name.split_once('.')?;
    let (place, _, dataset) = brief.dataset.get_full(dataset)?;
    Some((place, dataset.operation.get(operation)?))
}

/// The location, store and name of each cache that states a hit ratio.
type Caches<'a> = Vec<(&'a Id, Option<&'a Id>, Id, &'a Cache)>;

fn caches(brief: &Brief) -> Caches<'_> {
    let all = brief.cache.iter().filter(|(_, c)| c.hit_ratio.is_some());
    all.filter_map(|(id, c)| Some((&c.on.as_ref()?.id, c.store.as_ref().map(|s| &s.id), *id, c))).collect_vec()
}

/// The call that a cache belongs to. A call often has the name of its callee; the cache then belongs to that service, if
/// the service makes calls and the store is another part.
fn call_of<'a>(brief: &'a Brief, cache: &Cache) -> Option<&'a Call> {
    let on = &cache.on.as_ref()?.id;
    let call = brief.call.get(on)?;
    let has_other_store = cache.store.as_ref().is_some_and(|store| store.id != *on);
    let is_own = |made: &Call| made.from.as_ref().is_some_and(|from| from.id == *on);
    if has_other_store && brief.service.contains_key(on) && brief.call.values().any(is_own) {
        return None;
    }
    Some(call)
}

/// The share of the reads of a call, or else of its dataset, that a cache answers. Where the shares of the operations are
/// missing, its hit ratio is taken to hold for all reads.
fn answered(brief: &Brief, cache: &Cache, call: Option<&Call>) -> f64 {
    cache.hit_ratio.map_or(0.0, Fraction::get) * covered(brief, cache, call).unwrap_or(1.0)
}

/// The share of those reads that the cache is asked for; `None` if it names only some, and their shares are not stated.
fn covered(brief: &Brief, cache: &Cache, call: Option<&Call>) -> Option<f64> {
    let named = cache.operations.as_deref().unwrap_or_default();
    let Some((_, id, dataset)) = named.first().and_then(|name| brief.dataset.get_full(name.split_once('.')?.0)) else {
        return Some(1.0);
    };
    let carried = call.and_then(|call| call.operations.as_ref());
    let (mut cached, mut others) = (Vec::new(), Vec::new());
    for (operation, o) in dataset.operation.iter().filter(|(_, o)| !o.kind.is_some_and(writes)) {
        let name = format!("{id}.{operation}");
        if carried.is_none_or(|own| own.iter().any(|own| **own == *name)) {
            if named.iter().any(|own| **own == *name) { &mut cached } else { &mut others }.push(o.share);
        }
    }
    if others.is_empty() || cached.is_empty() {
        return Some(if others.is_empty() { 1.0 } else { 0.0 });
    }
    let sum = |shares: &[Option<Fraction>]| shares.iter().map(|share| share.map(Fraction::get)).sum::<Option<f64>>();
    let (cached, others) = (sum(&cached)?, sum(&others)?);
    Some(if cached + others > 0.0 { cached / (cached + others) } else { 1.0 })
}

/// The share of a call's reads that caches answer: those at the call, and those at the caller that are backed by the callee.
fn hits(brief: &Brief, caches: &Caches<'_>, id: Id, call: &Call) -> Vec<(Id, f64)> {
    let (Some(from), Some(to)) = (&call.from, &call.to) else { return Vec::new() };
    let holds = |store: &Id| {
        let datasets = brief.service.get(&to.id).and_then(|s| s.datasets.as_ref());
        // A message is sent whatever its consumer reads later.
        let is_message = call.queue.is_some() || call.r#async == Some(true);
        *store == to.id || !is_message && datasets.is_some_and(|all| all.iter().any(|d| d.id == *store))
    };
    let before = |(on, store, _, cache): &&(&Id, Option<&Id>, Id, &Cache)| {
        **on == id && call_of(brief, cache).is_some() || **on == from.id && store.is_some_and(&holds)
    };
    caches.iter().filter(before).map(|(.., id, cache)| (*id, answered(brief, cache, Some(call)))).collect_vec()
}

/// Whether the requests of a workload ask a cache. All do, unless each call to it is for other workloads.
fn serves(brief: &Brief, cache: Id, workload: Id) -> bool {
    let mut lookups = brief.call.values().filter(|call| call.to.as_ref().is_some_and(|to| to.id == cache)).peekable();
    lookups.peek().is_none() || lookups.any(|call| made_for(call, &workload))
}

impl CallView<'_> {
    /// Requests per second that it carries at the peak, first attempts only; None where the calls form a cycle.
    pub fn load(&self) -> Option<f64> {
        self.system().graph.load_of(self.system().brief.call.get_index_of(self.id)?)
    }

    /// Notes the inputs that decide how many of its caller's requests make it.
    pub fn take_share(&self, t: &mut Provenance) {
        if let Some(each) = self.raw.per_request {
            t.take(self.per_request());
            if each < 1.0 {
                return;
            }
        }
        let named = self.raw.operations.as_deref().unwrap_or_default();
        let carried = named.iter().filter_map(|o| self.system().operation(o)).collect_vec();
        let shared = !carried.is_empty() && carried.iter().all(|o| o.raw.share.is_some());
        for o in carried.iter().filter(|_| shared) {
            let share = o.raw.share.map_or(Shown::None, |s| Shown::Share(s.get()));
            t.note(o.at.field("share"), Origin::Stated, share);
        }
        let writing = carried.iter().filter(|o| o.writes()).count();
        if !carried.is_empty() && !shared && (writing == 0 || writing == carried.len()) {
            for x in self.system().workloads().filter(|x| x.raw.mix.is_some()) {
                t.take(x.mix_writes());
            }
        }
        let at = |on: &Id| *on == *self.id || self.raw.from.as_ref().is_some_and(|from| from.id == *on);
        for c in self.system().caches().filter(|c| c.raw.hit_ratio.is_some()) {
            if c.raw.on.as_ref().is_some_and(|on| at(&on.id)) {
                t.take(c.hit_ratio());
            }
        }
    }
}

impl CacheView<'_> {
    pub(crate) fn serves(&self, workload: Id) -> bool {
        serves(self.system().brief, *self.id, workload)
    }

    /// The share of the reads of its store that it answers.
    pub(crate) fn answered(&self) -> f64 {
        answered(self.system().brief, self.raw, self.own_call())
    }

    /// Whether its hit ratio is applied to reads that it does not name, because the shares of the operations are missing.
    pub(crate) fn lacks_shares(&self) -> bool {
        self.raw.hit_ratio.is_some() && covered(self.system().brief, self.raw, self.own_call()).is_none()
    }

    pub(super) fn own_call(&self) -> Option<&Call> {
        call_of(self.system().brief, self.raw)
    }

    /// The share of its requests that reach the store while it is warm: the misses, the stated writes, and other workloads.
    pub(crate) fn passing_share(&self) -> f64 {
        let (w, hits) = (self.system(), self.answered());
        let host = self.raw.on.as_ref().and_then(|on| w.service(on).or_else(|| w.call(on)?.caller()));
        let host = host.and_then(|host| w.graph.index.get(host.id).copied());
        let load = |(i, x): (usize, super::facts::WorkloadView<'_>)| {
            let reach = &w.graph.reach[i];
            let load = w.graph.flow_of(i)?.for_one(reach.entry?).get(host?)? * reach.rate;
            let writes =
                x.mix_writes().value.filter(|_| x.raw.mix.is_some()).map_or(0.0, crate::model::brief::Fraction::get);
            Some((load, if self.serves(*x.id) { load * writes } else { load }))
        };
        let (all, writes) = w.workloads().enumerate().filter_map(load).fold((0.0, 0.0), |a, b| (a.0 + b.0, a.1 + b.1));
        1.0 - hits * (1.0 - if all > 0.0 { writes / all } else { 0.0 })
    }

    /// Lookups per second at the peak: the load of its service, or that of its call without the cache.
    pub fn asked(&self) -> Option<f64> {
        let on = self.raw.on.as_ref()?;
        if let Some(service) = self.system().service(on) {
            return service.load_peak();
        }
        let call = self.system().brief.call.get_index_of(on.id.as_ref())?;
        self.system().graph.cold_load_of(call).filter(|load| *load > 0.0)
    }
}
