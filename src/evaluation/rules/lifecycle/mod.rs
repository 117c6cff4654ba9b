//! The life of connections and instances: keep-alive, shutdown, probes, rollouts and evictions (LIF).

mod closed_connection;
mod connect_timeout;
mod disruption_budget;
mod killed_at_start;
mod killed_requests;
mod liveness_dependency;
mod not_listening;
mod outage;
mod restart_before_unready;
mod rollout_stops;
mod shared_volume;
mod stops_early;
mod without_readiness;
mod without_restart;

use super::Rule;
use crate::evaluation::rules::prelude::*;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] = &[
    &closed_connection::RULE,
    &stops_early::RULE,
    &killed_requests::RULE,
    &liveness_dependency::RULE,
    &restart_before_unready::RULE,
    &killed_at_start::RULE,
    &connect_timeout::RULE,
    &disruption_budget::RULE,
    &rollout_stops::RULE,
    &shared_volume::RULE,
    &without_readiness::RULE,
    &not_listening::RULE,
    &without_restart::RULE,
];

/// Time that a fix leaves between two limits, ms.
const MARGIN: f64 = 5000.0;

/// A duration as a fix writes it, with the margin added.
fn beyond(ms: f64) -> String {
    seconds(((ms + MARGIN) / 1000.0).ceil() * 1000.0)
}

/// A duration in seconds, the unit of these settings in every product.
fn seconds(ms: f64) -> String {
    if ms > 0.0 && ms < 1000.0 { show_ms(ms) } else { format!("{}s", (ms / 10.0).round() / 100.0) }
}

/// The failures of these modes that can strike an entity and are not out of scope.
fn expected<'a>(w: &'a System<'a>, modes: &'a [FailureMode], at: FieldRef) -> impl Iterator<Item = FailureView<'a>> {
    w.failures().filter(move |f| {
        f.stated().mode().is_some_and(|mode| modes.contains(&mode))
            && *f.stated().stance() != Some(Stance::OutOfScope)
            && f.strikes(&at)
    })
}
