//! Caches in front of calls: their keys, and the share of the lookups that they can answer.

use dsbench_simulation::model::{Cache, NEVER, time};

use super::stations::small;
use super::{Assumed, Design, Flow, Unstated, UnstatedKind};
use crate::collect::CollectVec;
use crate::model::brief::{Fraction, Or, SkewKind, StampedeGuard};
use crate::model::system::System;
use crate::model::system::facts::{CacheView, OperationView};

/// Without a number of keys or a TTL, a cache holds as many keys as it is asked for in this many seconds.
const WORKING_SET: f64 = 10.0;

/// The best case for a hit ratio that is not stated.
const USUAL_HITS: f64 = 0.9;

/// The cache, and the share of its lookups that are for keys that it can hold, unless its keys and its TTL decide that.
fn cache_of(c: &CacheView<'_>, hit_ratio: f64, lookups: f64, keys: Option<(u64, SkewKind)>) -> (Cache, Option<f64>) {
    let ttl_ms = if let Some(Or::A(ttl)) = c.ttl().value { Some(ttl.get()) } else { None };
    // A key is missed once for each TTL plus the time until it is next asked for.
    let per_ttl = ttl_ms.map(|ms| lookups * ms / 1000.0);
    let natural = |keys: f64| per_ttl.map_or(1.0, |asked| asked / (asked + keys));
    let fitted = per_ttl.map_or(f64::INFINITY, |asked| asked * (1.0 - hit_ratio) / hit_ratio.max(1e-9));
    let count = match keys {
        Some((count, SkewKind::Uniform)) => count as f64,
        Some((_, SkewKind::SingleKey)) => 1.0,
        // With a skew, only the popular keys count; they are as many as give the hit ratio.
        _ => keys.map_or(f64::INFINITY, |(count, _)| count as f64).min(fitted).min(lookups * WORKING_SET),
    };
    let keys_are_stated = keys.is_some_and(|(_, skew)| skew == SkewKind::Uniform);
    let (keys, warm) = (small(count.round().max(1.0) as u64), natural(count.max(1.0)));
    // Stated keys and a TTL decide the hit ratio, unless the stated one is clearly lower, as in a cache that is too small.
    let follows = keys_are_stated && ttl_ms.is_some() && (!c.hit_ratio().stated() || hit_ratio > warm - 0.02);
    let cache = Cache {
        keys,
        ttl: ttl_ms.map_or(NEVER, time),
        ttl_jitter: c.stated().ttl_jitter().map_or(0.0, Fraction::get),
        warm,
        coalesces: matches!(c.stampede_guard().value, Some(StampedeGuard::SingleFlight | StampedeGuard::Lease)),
    };
    (cache, if follows { None } else { Some((hit_ratio / warm.max(1e-9)).min(1.0)) })
}

impl Design {
    pub(super) fn add_caches(&mut self, w: &System<'_>, assumed: Assumed) {
        let lookups = Flow::new(&self.model).lookups;
        for c in w.caches() {
            // Fewer calls than one for a request are an average that includes the hits.
            let (backing, dataset) = c.backing().map(|found| (found.calls, found.dataset)).unwrap_or_default();
            let reading = backing.iter().filter(|call| {
                let carried = call.carried();
                let only_writes = !carried.is_empty() && carried.iter().all(OperationView::writes);
                call.stated().per_request().is_none_or(|each| each >= 1.0) && !only_writes
            });
            let calls = reading.filter_map(|call| self.calls.iter().position(|id| id == call.id));
            // A cache in a service answers the reads of its dataset.
            let dataset = dataset.filter(|_| backing.is_empty());
            let is_read = |part: &super::StationPart| {
                dataset.as_ref().is_some_and(|d| part.dataset == Some((*d.id, "reads")) || part.store == Some(d.at))
            };
            let own = (self.calls.len()..lookups.len()).filter(|i| is_read(&self.stations[self.model.calls[*i].to]));
            let host = c.stated().on().as_ref().map(|on| on.id);
            let is_of_host = |call: &usize| {
                self.stations
                    .iter()
                    .zip(&self.model.stations)
                    .any(|(part, station)| part.service == host && station.calls.contains(call))
            };
            let calls = calls.chain(own.filter(is_of_host));
            let calls: Vec<usize> =
                calls.filter(|i| self.model.calls[*i].cache.is_none() && lookups[*i] > 0.0).collect_vec();
            let Some(&first) = calls.first() else { continue };
            let asking =
                self.workloads.iter().zip(&self.model.workloads).filter(|(_, x)| x.uses[first].per_request > 0.0);
            let keys = asking
                .filter_map(|(id, _)| w.workload(id))
                .find_map(|x| Some((x.key_count().value?, x.skew_kind().value?)));
            let hit_ratio = c.hits();
            let is_open = c.stated().hit_ratio().is_none();
            let tried = if is_open { USUAL_HITS * (1.0 - assumed.of(UnstatedKind::HitRatio)) } else { hit_ratio };
            let (cache, holds) = cache_of(&c, tried, calls.iter().map(|i| lookups[*i]).sum(), keys);
            if is_open && holds.is_some() {
                let (at, station) = (c.hit_ratio().at, self.model.calls[first].to);
                self.unstated.push(Unstated { at, kind: UnstatedKind::HitRatio, station, value: Some(tried) });
            }
            for &call in &calls {
                self.model.calls[call].cache = Some(self.caches.len());
                let in_file = w.graph.links.get(call).map(|link| link.call);
                for (id, workload) in self.workloads.iter().zip(&mut self.model.workloads) {
                    // The call graph knows the share of reads, as the part of the load that a stated hit ratio removes.
                    let flow = w.stated().workload().get_index_of(id).and_then(|place| w.graph.flow_of(place));
                    let removed =
                        flow.zip(in_file).map_or(0.0, |(flow, i)| 1.0 - flow.calls.made[i] / flow.calls.cold[i]);
                    let reads = if removed > 0.0 && hit_ratio > 0.0 { (removed / hit_ratio).min(1.0) } else { 1.0 };
                    let only_writes = w.workload(id).is_some_and(|x| {
                        x.stated().mix().is_some() && x.mix_writes().value.is_some_and(|share| share.get() >= 1.0)
                    });
                    let bypasses = !c.serves(*id) || only_writes && removed == 0.0;
                    workload.uses[call].cacheable = if bypasses { 0.0 } else { reads * holds.unwrap_or(1.0) };
                }
            }
            self.model.caches.push(cache);
            self.caches.push(*c.id);
        }
    }
}
