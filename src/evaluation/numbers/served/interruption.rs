//! The time until requests find their way around a loss, and how much of it users notice.

use super::model::Link;
use super::state::losses;
use super::{Model, State, World};
use crate::evaluation::numbers::prelude::*;
use crate::model::system::callees::EdgeKind;
use crate::model::system::loss::is_zone_up;

/// Clients hide a shorter interruption by retrying.
pub(super) const NOTICED_MS: f64 = 10_000.0;

/// The longest interruption of a part that counts as invisible, ms. The most impatient workload that needs it decides.
pub(crate) fn unnoticed_ms(w: &System<'_>, at: &FieldRef) -> f64 {
    let (model, part) = (Model::of(w), w.network().part(at));
    let deadline = |x: WorkloadView<'_>| x.stated().deadline().map_or(0.0, Span::get);
    let needing = w.workloads().filter(|x| part.is_some_and(|part| model.needs(&x.at, part)));
    let least = needing.map(deadline).reduce(f64::min);
    least.unwrap_or_else(|| w.workloads().map(deadline).fold(0.0, f64::max)).max(NOTICED_MS)
}

/// How long clients take to find a new leader or region, ms; 0 if traffic steering is not stated: drivers know the members.
pub(crate) fn rediscovery(w: &System<'_>, t: &mut Provenance) -> f64 {
    let Some(steering) = w.stated().topology().as_ref().and_then(|x| x.traffic_steering.as_ref()) else { return 0.0 };
    let topology = w.topology();
    match t.take(topology.traffic_steering_kind()) {
        Some(TrafficSteeringKind::Client) => 0.0,
        kind if kind == Some(TrafficSteeringKind::Dns) || steering.ttl.is_some() => {
            t.num(topology.traffic_steering_ttl()).unwrap_or(0.0)
        }
        _ => 0.0,
    }
}

/// The time for which users are still sent to a region that a world loses or cuts off, ms.
pub(crate) fn steering_ms(w: &System<'_>, world: &World, t: &mut Provenance) -> f64 {
    if world.events.iter().any(|(event, _)| event.is_of_region()) { rediscovery(w, t) } else { 0.0 }
}

/// The largest share of a workload that enters at the lost instances of a service. Clients use their own region.
pub(crate) fn misdirected(w: &System<'_>, world: &World, state: &State, entry: usize) -> f64 {
    if state.conditions[entry].changes_over {
        return 1.0;
    }
    let lost = 1.0 - state.conditions[entry].left;
    if let Some(s) = w.service_at(entry).filter(|s| s.stated().sites().is_some()) {
        let gone = [&losses(world, &s.at).0[..], &state.abandoned].concat();
        if s.runs_on_standby(&gone) {
            return 1.0;
        }
    }
    let Some(s) = w.service_at(entry).filter(|s| lost > 0.0 && s.stated().placement().is_some()) else { return lost };
    let (places, machines, _) = losses(world, &s.at);
    let (gone, zones) = ([&places[..], &state.abandoned].concat(), s.zones(&mut Provenance::new()).unwrap_or_default());
    let of_region = |region: &str| {
        let near = || zones.iter().filter(|zone| region_of(zone) == region);
        match near().count() {
            all if all == 0 || all == zones.len() || machines > 0 => lost,
            all => near().filter(|zone| !is_zone_up(zone, &gone)).count() as f64 / all as f64,
        }
    };
    let of_workload = |x: WorkloadView<'_>| match x.stated().client_regions() {
        Some(shares) => shares.0.iter().map(|(region, share)| share.get() * of_region(region)).sum(),
        None => lost,
    };
    let entering = w.workloads().zip(&w.graph.reach).filter(|(_, reach)| reach.entry == Some(entry));
    entering.map(|(x, _)| of_workload(x)).reduce(f64::max).unwrap_or(lost)
}

/// The share of the requests at an entry that fail further down, because a call with a single attempt goes to a lost instance.
/// A call that is repeated hides such failures of everything below it.
pub(crate) fn misdirected_below(w: &System<'_>, state: &State, entry: usize) -> f64 {
    let model = Model::of(w);
    let is_single = |link: &Link| {
        let is_made_once = link.edge.call.and_then(|call| w.call_at(call)).is_some_and(|call| !call.retries());
        link.edge.kind == EdgeKind::Waits && !link.policy.is_optional && is_made_once
    };
    let mut worst = 0.0_f64;
    for source in model.sources.iter().filter(|source| source.is_workload() && source.entry == entry) {
        let mut succeeds = vec![1.0_f64; model.parts.len()];
        for &caller in model.routes.order.iter().rev() {
            for edge in model.parts[caller].edges.clone() {
                let (link, calls) = (&model.links[edge], source.uses[edge].warm);
                let callee = link.edge.to;
                let left = state.conditions[callee].left;
                // No other instance answers a retry before a standby has taken over.
                if state.conditions[callee].changes_over
                    && link.edge.kind == EdgeKind::Waits
                    && !link.policy.is_optional
                {
                    succeeds[caller] *= 1.0 - calls.min(1.0);
                    continue;
                }
                // A service without any instance is down, whatever the routing.
                if model.at[callee].kind != "service" || left <= 0.0 || !is_single(link) {
                    continue;
                }
                let one = left.min(1.0) * succeeds[callee];
                if !link.policy.avoids(1.0 - one) {
                    succeeds[caller] *= if calls < 1.0 { 1.0 - calls * (1.0 - one) } else { one.powf(calls) };
                }
            }
        }
        worst = worst.max(1.0 - succeeds[entry]);
    }
    worst
}
