//! Transactions, sagas and contended locks (TXN).

mod blind_retry;
mod compensation;
mod cross_shard;
mod dual_write;
mod hot_key;
mod ignored_failure;
mod inside_store;
mod late_marker;
mod participants;
pub(crate) mod saga;
mod shared_database;
mod two_phase_commit;
mod unrecorded_effect;
mod visible_state;
mod write_and_publish;

use super::Rule;
use super::claims::set;
use crate::evaluation::rules::prelude::*;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] = &[
    &two_phase_commit::RULE,
    &dual_write::RULE,
    &compensation::RULE,
    &visible_state::RULE,
    &hot_key::RULE,
    &cross_shard::RULE,
    &inside_store::RULE,
    &blind_retry::RULE,
    &late_marker::RULE,
    &write_and_publish::RULE,
    &shared_database::RULE,
    &unrecorded_effect::RULE,
    &ignored_failure::RULE,
];

/// Edits that write the event in the same transaction as the change.
fn outbox(x: &TransactionView<'_>) -> Vec<Edit> {
    // In a transaction with the name of its sender, `via` would mean that the sender still calls the broker itself.
    let via = x.system().service(x.id).is_none().then(|| set(&x.at, "outbox.via", "cdc"));
    std::iter::once(set(&x.at, "protocol", "outbox")).chain(via).collect_vec()
}
