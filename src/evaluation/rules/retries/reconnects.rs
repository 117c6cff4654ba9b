//! RTY-11: many clients reconnect at the same time.

use std::cell::LazyCell;
use std::collections::BTreeMap;

use crate::evaluation::numbers::sizing::{Row, sizing};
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

/// A part that each new connection loads too.
struct Behind<'a> {
    /// The connections a second that it can take beside its peak.
    spare: f64,
    row: &'a Row,
}

fn tightest_behind<'a>(w: &'a System<'_>, callee: &ServiceView<'_>, peak: &served::Demand) -> Option<Behind<'a>> {
    let network = w.network();
    let first = network.part(&callee.at)?;
    let mut calls = vec![0.0; network.parts.len()];
    calls[first] = 1.0;
    for number in network.order.iter().flat_map(|from| network.leaving(*from)) {
        let edge = network.edges[number];
        // A queue holds a wave back.
        if network.parts[edge.from].kind != "queue" && peak.parts[edge.from].admitted > 0.0 {
            calls[edge.to] += calls[edge.from] * peak.edges[number].0 / peak.parts[edge.from].admitted;
        }
    }
    let mut all = Vec::new();
    for (part, each) in calls.into_iter().enumerate().filter(|(part, each)| *part != first && *each > 0.0) {
        if let Some((used, row)) = sizing(w).fullest(&network.parts[part]).filter(|(used, _)| *used < 1.0) {
            all.push(Behind { spare: peak.parts[part].admitted * (1.0 / used - 1.0) / each, row });
        }
    }
    all.into_iter().min_by(|a, b| a.spare.total_cmp(&b.spare))
}

fn report_behind(
    rule: &'static Rule,
    c: &CallView<'_>,
    (clients, spread): (f64, f64),
    behind: &Behind<'_>,
    mut t: Provenance,
    out: &mut Out<'_>,
) {
    let at_once = clients / (spread / 1000.0).max(1.0);
    if at_once <= behind.spare {
        return;
    }
    t.extend(&behind.row.trace);
    // A connection may make fewer calls than a request does.
    out.report_at(Severity::Warn, rule, &[&c.at], t, |finding| {
        let need = rounded_up(clients / behind.spare * 1000.0);
        let text = phrase!(
            "{} clients connect at {}, but {} has room for {} if each makes the calls of a request",
            Amount::Count(clients),
            Amount::PerSecond(at_once),
            behind.row.name(),
            Amount::PerSecond(behind.spare)
        );
        finding.about(text).fields(["reconnect_spread"]).because(behind.row.field).set(
            0,
            format!("spread connections over {need}"),
            "reconnect_spread",
            need.to_string(),
        )
    });
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let guards = guards(w);
    let demand = LazyCell::new(|| served::demand(w, &served::World::default()));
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
        let described = c.stated().herd_causes().is_some() || c.stated().reconnect_spread().is_some();
        if described
            && let Some(behind) = tightest_behind(w, &callee, &demand)
            && behind.spare < spare
        {
            report_behind(rule, &c, (clients, spread), &behind, t, out);
            continue;
        }
        if clients <= spare.max(0.0) || (spare > 0.0 && spread >= clients / spare * 1000.0) {
            continue;
        }
        t.note(callee.at.field("capacity"), Origin::Stated, Shown::PerSecond(capacity));
        // This rate of reconnects can be too high even for an idle service.
        let at_once = clients / (spread / 1000.0).max(1.0);
        t.include(&load, at_once <= capacity);
        let severity = if described && at_once > capacity { Severity::Error } else { Severity::Warn };
        out.report_at(severity, rule, &[&c.at], t, |finding| {
            let finding =
                finding.condition(phrase!("{} has less than {} to spare", callee.id, Amount::PerSecond(at_once)));
            let within = if spread > 0.0 { format!("within {}", show_ms(spread)) } else { "at once".to_owned() };
            let start =
                phrase!("{}: {} clients can connect {within}, but {}", c.at.named(), Amount::Count(clients), callee.id);
            let finding = finding.fields(["reconnect_spread"]).because(callee.at.field("capacity"));
            if spare <= 0.0 {
                return finding
                    .says(phrase!("{start} has no spare capacity at the peak"))
                    .advise(phrase!("add capacity to {} first: no jitter window is long enough", callee.id));
            }
            let need: Span = rounded_up(clients / spare * 1000.0);
            finding
                .says(phrase!("{start} has only {} to spare", Amount::PerSecond(spare)))
                .set(0, format!("spread connections over {need}"), "reconnect_spread", need.to_string())
                .advise("limit new connections to a rate that the server can handle")
        });
    }
}
