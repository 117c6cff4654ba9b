//! RTY-11: many clients reconnect at the same time.

use std::collections::BTreeMap;

use crate::evaluation::rules::prelude::*;

rule!("RTY-11" "fleet-returns-at-once" Error Justified Overload, "many clients reconnect at the same time", topic Retries);

/// The stampede guards of caches, by the service or call of the cache.
fn guards(w: &System<'_>) -> BTreeMap<String, StampedeGuard> {
    let mut found = BTreeMap::new();
    for cache in w.caches() {
        if let (Some(on), Some(guard)) = (cache.stated().on().as_ref(), cache.stampede_guard().value) {
            found.insert(on.id.to_string(), guard);
        }
    }
    found
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let guards = guards(w);
    // The senders of messages connect to their broker, and not to its consumers.
    for c in w.calls().filter(|c| c.broker().is_none()) {
        let Some(callee) = c.callee() else { continue };
        if c.clients().value.is_none() && callee.stated().capacity().is_none() {
            continue;
        }
        let causes = c.herd_causes().value.unwrap_or_default();
        let guarded = |g: &str| guards.get(g).is_some_and(|g| *g != StampedeGuard::None);
        let coalesced = guarded(c.id) || guarded(callee.id);
        if causes.iter().all(|cause| *cause == HerdCause::Waiters && coalesced) {
            continue;
        }
        let mut t = out.trace();
        t.mention(c.herd_causes());
        let (clients, capacity) = (t.take(c.clients()), t.num(callee.capacity()));
        let Some((clients, capacity)) = out.needed(clients.zip(capacity), rule, &c.at, &t) else { continue };
        let mut load = out.trace();
        let Some((peak, _)) = callee.take_utilisation(&mut load) else { continue };
        let (Some(spread), clients) = (t.num(c.reconnect_spread()), clients as f64) else { continue };
        let spare = capacity * (1.0 - peak);
        if clients <= spare.max(0.0) || (spare > 0.0 && spread >= clients / spare * 1000.0) {
            continue;
        }
        t.note(callee.at.field("capacity"), Origin::Stated, Shown::PerSecond(capacity));
        // This rate of reconnects can be too high even for an idle service.
        let at_once = clients / (spread / 1000.0).max(1.0);
        t.include(&load, at_once <= capacity);
        let described = c.stated().herd_causes().is_some() || c.stated().reconnect_spread().is_some();
        let severity = if described && at_once > capacity { Severity::Error } else { Severity::Warn };
        out.report_at(severity, rule, &[&c.at], t, |finding| {
            let finding =
                finding.condition(format!("{} has less than {} to spare", callee.id, Amount::PerSecond(at_once)));
            let within = if spread > 0.0 { format!("within {}", show_ms(spread)) } else { "at once".to_owned() };
            let start = format!("{}: {} clients can connect {within}, but {}", c.id, Amount::Count(clients), callee.id);
            let finding = finding.fields(["reconnect_spread"]).because(callee.at.field("capacity"));
            if spare <= 0.0 {
                return finding
                    .says(format!("{start} has no spare capacity at the peak"))
                    .advise(format!("add capacity to {} first: no jitter window is long enough", callee.id));
            }
            let need: Span = rounded_up(clients / spare * 1000.0);
            finding
                .says(format!("{start} has only {} to spare", Amount::PerSecond(spare)))
                .set(0, format!("spread connections over {need}"), "reconnect_spread", need.to_string())
                .advise("limit new connections to a rate that the server can handle")
        });
    }
}
