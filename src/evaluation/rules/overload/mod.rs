//! Limits, queues, load shedding, caches and circuit breakers under overload (OVL).

mod breaker;
mod burst;
mod cold_cache;
mod dead_letters;
mod expiring_backlog;
mod expiring_together;
mod fails_at_peak;
mod hanging_provider;
mod hot_consumer;
mod idle_protection;
mod narrow_limit;
mod near_limit;
mod no_recovery;
mod outage;
mod over_capacity;
mod poison_message;
mod queueing_delay;
mod redelivered;
mod relief;
mod replica_load;
mod shared_breaker;
mod simulated;
mod slow_consumers;
mod stated_too_low;
mod throttled_consumer;
mod unbounded_queue;
mod unknown_capacity;
mod unnoticed_backlog;
mod without_shedding;

pub(super) use relief::more_instances;

pub(super) use redelivered::visibility_for;

use super::Rule;
use crate::evaluation::rules::prelude::*;
pub(crate) use hanging_provider::RULE as TAKES_ALL_THREADS;
pub(crate) use no_recovery::RULE as NO_RECOVERY;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] = &[
    &unbounded_queue::RULE,
    &over_capacity::RULE,
    &queueing_delay::RULE,
    &without_shedding::RULE,
    &cold_cache::RULE,
    &breaker::RULE,
    &shared_breaker::RULE,
    &expiring_backlog::RULE,
    &near_limit::RULE,
    &poison_message::RULE,
    &redelivered::RULE,
    &stated_too_low::RULE,
    &unknown_capacity::RULE,
    &narrow_limit::RULE,
    &dead_letters::RULE,
    &burst::RULE,
    &replica_load::RULE,
    &expiring_together::RULE,
    &idle_protection::RULE,
    &throttled_consumer::RULE,
    &unnoticed_backlog::RULE,
    &hot_consumer::RULE,
    &hanging_provider::RULE,
    &fails_at_peak::RULE,
    &no_recovery::RULE,
];

/// Highest utilisation at the peak that a fix plans for.
pub(crate) const PLANNED: f64 = 0.7;

/// Whether a call has a circuit breaker.
fn has_breaker(c: &CallView<'_>) -> bool {
    c.stated().breaker().as_ref().is_some_and(|b| b.kind.is_some_and(|kind| kind != BreakerKind::None))
}

/// A count with its noun: "1 instance", "4 instances".
fn counted(count: f64, noun: &str) -> String {
    format!("{} {}", Amount::Count(count), crate::text::noun(count, noun))
}

/// An error, or a warning where the harm is smaller.
fn error_if(harmful: bool) -> Severity {
    if harmful { Severity::Error } else { Severity::Warn }
}
