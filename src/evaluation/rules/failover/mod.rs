//! Failover and leader election (FLV).

mod budget_use;
mod dirty_reads;
mod election;
mod heartbeat;
mod lost_writes;
mod managed;
mod no_failover;
mod partial_partition;
mod short_timeout;
mod single_replica;
mod slow;
mod stale_leader;
mod unfenced;
mod visible;
mod vote_rule;

use super::Rule;
use super::claims::set;
use crate::evaluation::rules::prelude::*;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] = &[
    &unfenced::RULE,
    &lost_writes::RULE,
    &short_timeout::RULE,
    &heartbeat::RULE,
    &dirty_reads::RULE,
    &slow::RULE,
    &stale_leader::RULE,
    &partial_partition::RULE,
    &single_replica::RULE,
    &vote_rule::RULE,
    &no_failover::RULE,
    &managed::RULE,
    &visible::RULE,
    &budget_use::RULE,
];

/// Edits that fence the old leader and then promote the most up-to-date replica.
fn safe_promotion(d: &DatasetView<'_>) -> Vec<Edit> {
    vec![
        set(&d.at, "replication.failover.promote_rule", "most_advanced_after_fence"),
        set(&d.at, "replication.failover.fence_old", true),
    ]
}
