//! The caches on the path of a read, and the age that they add.

use super::judge::Evidence;
use crate::evaluation::numbers::prelude::*;

/// The caches that may answer a read, or without one any read of the dataset, with an old entry.
pub(super) fn before<'a>(d: &DatasetView<'a>, read: Option<&OperationView<'_>>) -> Vec<CacheView<'a>> {
    let serves = |cache: &CacheView<'_>| {
        let (all, _) = cache.operations();
        let is_own = |o: &OperationView<'_>| !o.writes() && read.map_or(o.dataset.at == d.at, |read| read.at == o.at);
        let reaches =
            || cache.backing().and_then(|store| store.dataset).map_or_else(|| is_above(cache, d), |own| own.at == d.at);
        all.iter().any(is_own) || all.is_empty() && read.is_none_or(|o| !o.writes()) && reaches()
    };
    d.system().caches().filter(|cache| !is_current(cache) && serves(cache)).collect_vec()
}

/// Whether the misses of a cache lead through other services to a dataset.
fn is_above(cache: &CacheView<'_>, d: &DatasetView<'_>) -> bool {
    let w = d.system();
    let first = cache.backing().and_then(|store| store.service).or_else(|| w.service(cache.stated().on().as_ref()?));
    let mut below: indexmap::IndexSet<Id> = first.iter().map(|s| *s.id).collect();
    let mut next = 0;
    while let Some(s) = below.get_index(next).and_then(|id| w.service(id)) {
        if s.stated().datasets().elements().any(|own| own.id == *d.id) {
            return true;
        }
        below.extend(w.calls_from(s.id).filter(CallView::is_awaited).filter_map(|call| Some(*call.callee()?.id)));
        next += 1;
    }
    false
}

/// A version or a lease orders a fill against a write; a plain invalidation does not.
fn is_current(cache: &CacheView<'_>) -> bool {
    match cache.stated().invalidation() {
        Some(CacheInvalidation::Versioned) => true,
        Some(CacheInvalidation::OnWrite) => *cache.stated().stampede_guard() == Some(StampedeGuard::Lease),
        _ => false,
    }
}

/// The gap that a cache leaves in a guarantee on the order of reads.
pub(super) fn old_entry(cache: &CacheView<'_>) -> Evidence {
    match cache.stated().invalidation() {
        Some(CacheInvalidation::OnWrite) => Evidence::Gap(phrase!(
            "a slow reader can refill {} with the old value after a write; a version or a lease prevents that",
            cache.id
        )),
        Some(_) => Evidence::Gap(phrase!("{} can return an old entry", cache.id)),
        None => Evidence::needs(cache.at.field("invalidation")),
    }
}

/// The lifetimes of entries on top of the lag of their source, against a bound; all in ms.
pub(super) fn age(caches: &[CacheView<'_>], lag: f64, bound: f64) -> Evidence {
    let mut total = lag;
    for cache in caches {
        total += match *cache.stated().ttl() {
            Some(Or::A(ttl)) => ttl.get() * (1.0 + cache.stated().ttl_jitter().map_or(0.0, Fraction::get)),
            Some(Or::B(_)) => return old_entry(cache),
            None => return Evidence::needs(cache.at.field("ttl")),
        };
    }
    let names = Phrase::join(caches.iter().map(|cache| cache.id), "and");
    let text = phrase!("with the TTL of {names}, a value can be {} old", show_ms(total));
    match caches {
        [] => Evidence::pending(Provenance::new()),
        _ if total > bound => Evidence::Gap(text),
        _ => Evidence::Shown(text, Provenance::new()),
    }
}
