//! D48: the load behind an empty cache.

use crate::evaluation::numbers::partitioning::hottest_share;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::cache;

number! {
    "D48" "cold-cache-load" "cold cache load", compute;
    formula "cold over warm = 1 / (1 - h); stampede = rate of the key x time to recompute";
    assumes "h is measured per request, not per key; the cache is empty";
    Estimate "FBMEMCACHE";
    FACTOR = "factor" "cold/warm load ratio" Lower "Load on the backing store with an empty cache, relative to a warm one.";
    LOAD = "load" "cold-start load" Lower "Requests per second that reach the backing store when the cache is empty.";
    STAMPEDE = "stampede" "hot-key stampede size" Lower "Requests that recompute the same entry at the same time after it expires.";
}

fn compute(c: &CacheView<'_>, out: &mut Figures) {
    let w = c.system();
    let mut t = w.trace();
    let Some(hits) = t.num(c.hit_ratio()) else { return };
    let backing = c.backing();
    let cold = c.cold_load();
    if let Some(load) = &cold {
        t.extend(&load.trace);
    }
    let load = cold.as_ref().map(|load| load.peak);
    let found = cache::cold_load(load.unwrap_or(1.0), hits, 0.0);
    let factor = match &found {
        Ok(x) => match x.factor {
            Some(f) => Amount::Factor(f),
            None => Amount::Undefined("unbounded: the warm cache answers every request".to_owned()),
        },
        Err(why) => Amount::Undefined(why.to_string()),
    };
    out.push(&FACTOR, &c.at, factor, &t);
    if let (Some(_), Ok(x)) = (load, found) {
        let f = out.push(&LOAD, &c.at, Amount::PerSecond(x.cold_per_s), &t);
        let store = backing.filter(|_| !c.survives_cold_start() && cold.is_some_and(|load| load.proven > 0.0));
        let store = store.and_then(|b| b.capacity().ok()).map(|capacity| Amount::PerSecond(capacity.per_s));
        f.aim(store).tell(|| format!("{} with a warm cache", Amount::PerSecond(x.warm_per_s)));
    }
    let (Some(load), true) = (load, c.stated().recompute().is_some()) else { return };
    if matches!(*c.stated().stampede_guard(), Some(StampedeGuard::SingleFlight | StampedeGuard::Lease)) {
        return;
    }
    let hottest = w.workloads().find_map(|x| hottest_share(&x, &mut t)).and_then(Result::ok);
    let (Some(p1), Some(recompute)) = (hottest, t.num(c.recompute())) else { return };
    let crowd = or_undefined(cache::stampede(load * p1, recompute).map(Amount::Count));
    out.push(&STAMPEDE, &c.at, crowd, &t);
}
