//! SLO-02: an objective exceeds the availability that its dependencies provide together.

use super::{availability, figures, soften, spares};
use crate::evaluation::numbers::copies::all_copies;
use crate::evaluation::rules::prelude::*;
use crate::formulas::availability::Availability;
use crate::text::number::percent;

rule!(
    "SLO-02" "objective-above-dependencies" Error Justified Outage,
    "an objective exceeds what its dependencies provide", reads ["D04"], topic MissedObjective, breaks [Objective],
    headline "the objective `{part}` exceeds what its dependencies provide",
    asks "How available is each part that the objective `{part}` needs? It is missed if {condition}"
);

/// The unavailability of a workload that does not need one of its services.
fn down_without(w: &System<'_>, x: &WorkloadView<'_>, service: &ServiceView<'_>) -> Option<f64> {
    let mut parts = stated_factors(w, x, &mut Provenance::new())?.parts;
    parts.retain(|p| p.name != &**service.id);
    composite(&parts).ok().map(Availability::down)
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let (whole, known) = (figures(rule, out, "D04", ""), figures(rule, out, "D04", "known"));
    for (s, x) in availability(w) {
        let (Some(objective), Some(window)) = (s.objective().value, s.window().value) else { continue };
        let (objective, window) = (objective.get(), window.get());
        // If some dependencies are unknown, the known ones can prove that an objective is missed, but not that it is
        // met.
        let partial = known.get(&**x.id);
        let figure = partial.or(whole.get(&**x.id));
        let Some(Amount::Availability { down, .. }) = figure.map(|f| &f.amount) else {
            let mut t = out.trace();
            t.take(x.entry_service());
            out.unjudged(rule, std::slice::from_ref(&s.at), &t);
            continue;
        };
        let allowed = 1.0 - objective;
        if *down <= allowed * (1.0 + 1e-9) {
            if partial.is_some() {
                let mut t = out.trace();
                let found = factors(w, &x, all_copies(w), &mut Provenance::new());
                t.missing.extend(found.into_iter().flat_map(|f| f.without).map(|u| u.at));
                out.unjudged(rule, std::slice::from_ref(&s.at), &t);
            }
            continue;
        }
        // An availability that is not stated is a requirement on its service, and misses no objective.
        let mut t = out.trace();
        let Some(stated) = stated_factors(w, &x, &mut t) else { continue };
        let Ok((up, down)) = composite(&stated.parts).map(|a| (a.up(), a.down())) else { continue };
        if down <= allowed * (1.0 + 1e-9) {
            let unstated = stated.unstated.iter().filter_map(|(name, _)| w.service(name));
            t.missing.extend(unstated.map(|s| s.at.field("availability")));
            out.unjudged(rule, std::slice::from_ref(&s.at), &t);
            continue;
        }
        let Some(needs) = dependencies(w, &x) else { continue };
        // Where the stated services alone miss it, no default has a part in that.
        let mut services = stated.parts.clone();
        services.retain(|p| p.is_service() && (p.share >= 1.0 || needs.shares.is_proven()));
        let proven = composite(&services).is_ok_and(|a| a.down() > allowed * (1.0 + 1e-9));
        if proven {
            t = out.trace();
            for need in needs.services.iter().filter(|n| n.service.availability().stated()) {
                t.take(need.service.availability());
                if need.share < 1.0 {
                    t.mention_all(needs.shares);
                }
                if let Some(call) = &need.call {
                    t.take(call.client_avail_dependency());
                }
            }
        }
        t.take(s.objective());
        t.take(s.window());
        out.report(rule, &[&s.at], t, |finding| {
            let entry = x.stated().entry_service().as_ref().map_or_else(|| "the entry service".into(), Phrase::of);
            let parts = match needs.services.len() - 1 + needs.datasets.len() {
                0 => phrase!("{entry} provides"),
                1 => phrase!("{entry} and its hard dependency provide"),
                n => phrase!("{entry} and its {n} hard dependencies provide"),
            };
            let text = phrase!(
                "{}: the objective is {}, but {parts} {} {}: {} min too much downtime per {}",
                s.id,
                show_availability(objective, allowed),
                if partial.is_some() || !stated.unstated.is_empty() { "at most" } else { "only" },
                objective_text(down).unwrap_or_else(|| show_availability(up, down)),
                show_short((down - allowed) * window / 60_000.0),
                show_ms(window)
            );
            let too_weak = needs.services[1..].iter().find_map(|n| {
                let promised = n.service.stated().availability().map(Fraction::get)?;
                let share = n.share.min(1.0);
                (proven && share * (1.0 - promised) > allowed * (1.0 + 1e-9)).then_some((n.service.id, promised, share))
            });
            let text = too_weak.map_or(text, |(provider, up, share)| {
                let who = if share < 1.0 {
                    format!("{} of the requests need", percent(share))
                } else {
                    "every request needs".to_owned()
                };
                phrase!(
                    "{}: the objective is {}, but {who} {provider}, which promises only {}: {} min too much \
                     downtime per {} from {provider} alone",
                    s.id,
                    show_availability(objective, allowed),
                    show_availability(up, 1.0 - up),
                    show_short((share * (1.0 - up) - allowed) * window / 60_000.0),
                    show_ms(window)
                )
            });
            let mut finding = finding
                .says(text)
                .fields(["objective"])
                .condition("the parts without a stated availability fail as often as their defaults say");
            // The dependency with the largest share of the downtime.
            let weakest = needs.services[1..]
                .iter()
                .filter(|n| n.service.availability().stated())
                .filter_map(|n| Some((n, n.share * (1.0 - n.service.availability().value?.get()))))
                .min_by(|a, b| b.1.total_cmp(&a.1));
            if let Some((need, _)) = weakest {
                let service = &need.service;
                finding = finding.because(service.at.field("availability"));
                if let Some(call) = need.call.as_ref().filter(|_| need.share < 1.0) {
                    finding = finding.because(call.at.field("per_request"));
                }
                let leaf = w.calls_from(service.id).next().is_none()
                    && service.stated().datasets().as_ref().is_none_or(Vec::is_empty);
                if service.is_external() {
                    let others = services.iter().filter(|p| p.name != &**service.id).copied().collect_vec();
                    let enough = others.is_empty() || composite(&others).is_ok_and(|a| a.down() <= allowed);
                    finding = replace_provider(w, service, enough, finding);
                }
                if leaf && spares(w, service) && down_without(w, &x, service).is_some_and(|left| left <= allowed) {
                    finding = finding.fix(
                        2,
                        phrase!("make {} a soft dependency: respond without it when it is down", service.id),
                        soften(w, service),
                    );
                }
            }
            if let Some(text) = objective_text(down) {
                let rest = if stated.unstated.is_empty() { "" } else { " at most: some availabilities are not stated" };
                finding = finding.set(0, format!("lower the objective to {text}{rest}"), "objective", text);
            }
            finding.advise("remove dependencies, or make them ten times more reliable than the objective")
        });
    }
}

/// The fixes for a provider that is too weak: a queue in front of it if that is `enough`, and a second provider.
fn replace_provider(w: &System<'_>, provider: &ServiceView<'_>, enough: bool, mut finding: Finding) -> Finding {
    let queue = format!("{}-queue", provider.id);
    if enough && is_id(&queue) && w.queue(&queue).is_none() {
        let mut edits = vec![
            Edit::set(format!("queue.{queue}.on"), &**provider.id),
            Edit::set(format!("queue.{queue}.kind"), "db_outbox"),
            Edit::set(format!("queue.{queue}.idempotency.mode"), "keyed"),
        ];
        for c in w.calls_to(provider.id).filter(CallView::is_awaited) {
            edits.extend([
                set(&c.at, "async", true),
                set(&c.at, "queue", queue.as_str()),
                set(&c.at, "idempotency.mode", "keyed"),
            ]);
        }
        let words = phrase!("queue the call to {}, with an idempotency key: confirm the request first", provider.id);
        finding = finding
            .fix(3, words, edits)
            .at_price("this works only if the response does not depend on that call")
            .weakening();
    }
    finding.advise(phrase!("agree on a higher SLA with {}", provider.id)).advise("add a second provider")
}
