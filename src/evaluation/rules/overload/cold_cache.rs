//! OVL-05: the backing store cannot handle a cold cache.

use super::error_if;
use crate::evaluation::rules::prelude::*;
use crate::evaluation::rules::retries::storm::is_protected;
use crate::evaluation::simulation::Kind;
use crate::evaluation::simulation::evidence::{Outcome, evidence};

rule!("OVL-05" "load-bearing-cache" Error Justified Overload, "the backing store cannot handle a cold cache", topic ColdCache,
    headline "the store behind {part} cannot handle a cold cache",
    asks "Can the store behind {part} carry a cold cache? It is overloaded if {condition}");

/// Whether stated keys show that coalescing cannot help: misses for different keys all reach the store.
fn many_keys(w: &System<'_>, capacity: f64) -> bool {
    w.workloads().any(|x| {
        let even = x.stated().skew().as_ref().is_some_and(|skew| skew.kind == Some(SkewKind::Uniform));
        x.stated().key_count().map_or(even, |keys| keys as f64 > 10.0 * capacity)
    })
}

fn check(rule: &'static Rule, c: &CacheView<'_>, out: &mut Out<'_>) {
    let backing = c.backing();
    // A cache that no workload reaches is not on the request path.
    let Some(cold) = c.cold_load().filter(|_| !c.survives_cold_start()) else { return };
    let found = backing.as_ref().map_or(Err(c.at.field("store")), |b| b.capacity().map(|capacity| (b, capacity)));
    let (backing, capacity) = match found {
        Ok(found) => found,
        Err(field) if backing.is_some() => return unknown_capacity(rule, c, cold.peak, field, out),
        Err(field) => return out.unjudged(rule, &[c.at], &Provenance { missing: vec![field], ..Provenance::new() }),
    };
    let mut t = capacity.trace.clone();
    let Some(load) = cold.beyond(capacity.per_s, &mut t) else { return };
    let hits = t.mention(c.hit_ratio()).filter(|_| c.hit_ratio().stated());
    // If nearly all requests bypass the cache, an overloaded store has another problem, and its own finding.
    let store = backing.service.as_ref().filter(|store| store.at.kind == "dataset");
    if let Some((warm, hits)) = store.and_then(ServiceView::load_peak).zip(hits)
        && warm > capacity.per_s
        && (load - warm).abs() < 0.05 * load * hits.get()
    {
        return;
    }
    let guarded = t.take(c.stampede_guard()).is_some_and(|guard| guard != StampedeGuard::None);
    let tested = t.take(c.cold_tested()) == Some(true);
    // The cache fills again if misses are limited, and may do so if they are coalesced.
    let recovers =
        tested || c.is_throttled(backing, capacity.per_s) || guarded && !many_keys(c.system(), capacity.per_s);
    let recovers = match evidence(c.system()).of_outage(Kind::Cold, c.id) {
        Some(Outcome::Fails(collapse)) if !collapse.is_passing => tested,
        // Without a timeout, every late answer fills the cache in the model; without the keys, it fills sooner than it may.
        Some(Outcome::Recovers(..) | Outcome::Near(_) | Outcome::Fails(_)) if !backing.calls.is_empty() => {
            let has_keys = c.system().workloads().any(|x| x.stated().key_count().is_some());
            recovers || has_keys || backing.service.as_ref().is_some_and(|s| is_protected(c.system(), s))
        }
        _ => recovers,
    };
    out.report_at(error_if(!recovers), rule, &[&c.at], t, |finding| {
        let mut edits = vec![set(&c.at, "cold_tested", true)];
        if !guarded {
            edits.push(set(&c.at, "stampede_guard", "single_flight"));
        }
        // Writes pass the cache, so the load that the store has is more than the misses.
        let served = backing.service.as_ref().and_then(ServiceView::load_peak).filter(|warm| *warm < load);
        let warm = hits.map(|_| instead_of(load, served.unwrap_or_else(|| load * c.passing_share())));
        let at_best = if capacity.at.field == "node_capacity" { " on the nodes that can serve reads" } else { "" };
        let (store, most) = (capacity.of, per_s(capacity.per_s));
        let finding = finding
            .says(phrase!(
                "while {} is cold, {store} receives {}{}, but can handle only {most}{at_best}",
                c.id,
                per_s(load),
                warm.unwrap_or_default()
            ))
            .fields(["cold_tested", "stampede_guard"])
            .because(capacity.at)
            .condition(phrase!("the cold load is above the capacity of {store}, {most}"))
            .fix(2, "coalesce and limit cache misses, and test a cold start", edits);
        if capacity.at.field != "capacity" {
            return finding;
        }
        finding.fix(
            3,
            phrase!("scale {store} to {} or more", per_s_at_least(load)),
            vec![set(&capacity.at, "capacity", per_s_at_least(load))],
        )
    });
}

/// " instead of 90/s (33 times as much)".
fn instead_of(cold: f64, warm: f64) -> String {
    if warm <= 0.0 {
        return " instead of nothing".to_owned();
    }
    // Where nearly all requests are writes, the cache changes nothing.
    if cold < warm * 1.05 {
        return String::new();
    }
    format!(" instead of {} ({} times as much)", per_s(warm), show_short(cold / warm))
}

/// The open point of a store whose capacity is not stated.
fn unknown_capacity(rule: &'static Rule, c: &CacheView<'_>, cold: f64, capacity: FieldRef, out: &mut Out<'_>) {
    let Some(store) = capacity.id.filter(|_| *c.stated().cold_tested() != Some(true)) else { return };
    // A store that gets nearly all requests anyway does not depend on its cache.
    if c.hit_ratio().stated() && c.passing_share() > 0.95 {
        return;
    }
    let mut t = out.trace();
    let hits = t.mention(c.hit_ratio()).filter(|_| c.hit_ratio().stated());
    t.take(c.on());
    t.wait_for(capacity);
    let rated = c.system().workloads().all(|x| x.stated().rate_peak().is_some());
    out.report(rule, &[&c.at], t, |finding| {
        let (load, condition) = if rated {
            let warm = hits.map(|_| instead_of(cold, cold * c.passing_share())).unwrap_or_default();
            (format!("{}{warm}", per_s(cold)), format!("it can handle less than {}", per_s(cold)))
        } else {
            ("every request".to_owned(), "it is sized for the misses only".to_owned())
        };
        let edits = vec![set(&c.at, "cold_tested", true), set(&c.at, "stampede_guard", "single_flight")];
        finding
            .says(phrase!("while {} is cold, {store} receives {load}", c.id))
            .fields(["cold_tested", "stampede_guard"])
            .condition(condition)
            .fix(2, "coalesce and limit cache misses, and test a cold start", edits)
    });
}
