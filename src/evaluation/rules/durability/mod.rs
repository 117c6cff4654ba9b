//! Flushing, backups and data loss (DUR).

mod above_target;
mod beyond_rpo;
mod in_memory;
mod lost_messages;
mod lost_with_place;
pub(crate) mod messages;
mod no_backup;
pub(crate) mod one_region;
mod power_failure;
mod reappearing;
mod shrinking_set;

pub(crate) use beyond_rpo::RULE as BEYOND_RPO;
pub(crate) use lost_with_place::RULE as LOST_WITH_PLACE;

use super::Rule;
use crate::evaluation::rules::prelude::*;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] = &[
    &power_failure::RULE,
    &above_target::RULE,
    &no_backup::RULE,
    &shrinking_set::RULE,
    &reappearing::RULE,
    &in_memory::RULE,
    &one_region::RULE,
    &lost_with_place::RULE,
    &lost_messages::RULE,
    &beyond_rpo::RULE,
];

/// The first level that acknowledges writes before they are on disk: that of the dataset, else that of an operation.
pub(super) fn volatile_ack(d: &DatasetView<'_>) -> Option<Known<AckLevel>> {
    let volatile = |k: &Known<AckLevel>| {
        matches!(k.value, Some(AckLevel::LeaderMem | AckLevel::LeaderReceived | AckLevel::KMem | AckLevel::KReceived))
    };
    let whole = d.replication().ack_level();
    if volatile(&whole) {
        return Some(whole);
    }
    d.operations().filter(OperationView::writes).map(|o| o.ack_level()).find(volatile)
}

/// The level that waits for the disks of the same replicas.
fn flushed(level: AckLevel) -> &'static str {
    match level {
        AckLevel::LeaderMem | AckLevel::LeaderReceived => "leader_fsync",
        _ => "k_fsync",
    }
}
