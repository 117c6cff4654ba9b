//! CON-19: a cache answers reads that are promised to be fresher than its entries.

use crate::evaluation::rules::prelude::*;

rule!(
    "CON-19" "cache-before-fresh-reads" Error Justified Data, "a cache returns older data than its reads allow", topic Consistency, breaks [Consistency, Staleness],
    headline "a cache serves stale data",
    asks "Is {part} fresh enough? It serves older data than allowed if {condition}"
);

/// A stated limit on staleness.
struct Promise {
    /// The claim in words: "orders.get claims read-your-writes".
    words: Phrase,
    /// The greatest age that it allows, ms.
    allows: f64,
    /// An invalidation that races with a fill breaks it, too.
    strict: bool,
    at: FieldRef,
    trace: Provenance,
}

fn of_dataset(d: &DatasetView<'_>) -> Option<Promise> {
    let Or::A(bound) = (*d.stated().staleness_bound())? else { return None };
    let mut trace = Provenance::new();
    trace.take(d.staleness_bound());
    let words = phrase!("reads of {} may be at most {bound} stale", d.id);
    Some(Promise { words, allows: bound.get(), strict: false, at: d.at.field("staleness_bound"), trace })
}

fn of_read(o: &OperationView<'_>) -> Option<Promise> {
    let mut trace = Provenance::new();
    let claim = o.stated().consistency().as_ref();
    let allows = match claim {
        Some(Consistency::Bounded(bound)) => bound.get(),
        Some(claim) if own_writes(claim) => 0.0,
        _ => return of_dataset(&o.dataset),
    };
    let claim = trace.take(o.claimed())?;
    let words = phrase!("{} claims {}", named(o), claim.as_noun());
    Some(Promise { words, allows, strict: claim.linearizable(), at: o.at.field("consistency"), trace })
}

/// The freshness objectives of the workloads that reach the service of a cache.
fn of_objectives(c: &CacheView<'_>) -> Option<Vec<Promise>> {
    let (w, host) = (c.system(), c.system().service_behind(c.stated().on().as_ref()?)?);
    let fresh = w.slos().filter(|s| *s.stated().sli() == Some(Sli::Freshness)).filter_map(|s| {
        let place = w.stated().workload().get_index_of(&s.stated().workload().as_ref()?.id)?;
        let (threshold, mut trace) =
            (s.stated().threshold().filter(|_| w.graph.reaches(place, host.id))?, Provenance::new());
        trace.take(s.threshold());
        // Other workloads may still read the data of this one from the cache.
        if !c.operations().1 && !c.serves(s.stated().workload().as_ref()?.id) {
            trace.wait_for(c.at.field("operations"));
        }
        let words = phrase!("the objective `{}` allows {threshold} of staleness", s.id);
        Some(Promise { words, allows: threshold.get(), strict: false, at: s.at.field("threshold"), trace })
    });
    Some(fresh.collect_vec())
}

/// One that certainly applies comes before any that only may.
fn tightest(all: impl Iterator<Item = Promise>) -> Option<Promise> {
    all.min_by(|a, b| b.trace.is_proven().cmp(&a.trace.is_proven()).then(a.allows.total_cmp(&b.allows)))
}

fn check(rule: &'static Rule, c: &CacheView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let invalidation = t.take(c.invalidation());
    let jitter = c.stated().ttl_jitter().map_or(0.0, Fraction::get);
    let age = if let Some(Or::A(ttl)) = *c.stated().ttl() { ttl.get() } else { f64::INFINITY };
    let broken = |p: &Promise| match invalidation {
        Some(CacheInvalidation::None) => age > p.allows,
        Some(CacheInvalidation::OnWrite) => p.strict && age > 0.0,
        _ => false,
    };
    let (all, named_here) = c.operations();
    let reads = all.iter().filter(|o| looks(o) && !o.writes()).map(|o| of_read(o).filter(broken)).collect_vec();
    let undivided = c.backing().and_then(|b| b.dataset).filter(|d| d.operations().next().is_none());
    let objective = tightest(of_objectives(c).into_iter().flatten().filter(broken));
    let whole = undivided.and_then(|d| of_dataset(&d)).filter(broken).or(objective);
    // If some reads tolerate the cache, the others may bypass it.
    let may_bypass = whole.is_none() && !named_here && reads.iter().any(Option::is_none);
    let promises = reads.into_iter().flatten().chain(whole);
    let Some(promise) = tightest(promises) else { return };
    t.extend(&promise.trace);
    _ = if promise.allows > 0.0 { t.take(c.ttl()) } else { t.mention(c.ttl()) };
    if may_bypass {
        t.wait_for(c.at.field("operations"));
    }
    // Nothing is known about the entries of a cache that is only named.
    let only_named = c.stated().ttl().is_none() && c.stated().invalidation().is_none();
    if only_named {
        t.wait_for(c.at.field("invalidation"));
    }
    let races = invalidation == Some(CacheInvalidation::OnWrite);
    out.report_at(if races { Severity::Warn } else { Severity::Error }, rule, &[&c.at], t, |finding| {
        let stale = match *c.stated().ttl() {
            _ if races => phrase!("old entries between a write and its invalidation"),
            Some(Or::A(ttl)) => phrase!("entries that are up to {ttl} old"),
            _ if only_named => phrase!("old entries"),
            _ => phrase!("entries that no write replaces"),
        };
        let mut finding = finding
            .says(phrase!("{}, but the cache {} returns {stale}", promise.words, c.id))
            .fields(["ttl", "invalidation"])
            .because(promise.at)
            .condition(if may_bypass {
                phrase!("the cache answers this read")
            } else if promise.at.kind == "slo" && !promise.trace.is_proven() {
                phrase!("it holds the data of the objective `{}`", promise.at.name())
            } else if only_named {
                phrase!("writes do not invalidate its entries")
            } else {
                phrase!("the TTL is above {}", show_ms(promise.allows))
            });
        if promise.allows >= 2.0 {
            let ttl = round_span(promise.allows / (1.0 + jitter), false);
            finding = finding.set(0, phrase!("use a TTL of {ttl}"), "ttl", ttl);
        }
        let strict = all.iter().filter_map(of_read).any(|p| p.strict);
        let (words, value) = if strict {
            ("check the version of an entry on each read", "versioned")
        } else {
            ("replace the entry on each write", "on_write")
        };
        finding
            .set(2, words, "invalidation", value)
            .advise("send this read to the store, and use the cache only for the others")
    });
}
