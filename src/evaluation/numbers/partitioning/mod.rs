//! Partitioning: hot keys, uneven nodes and moving data.

mod fullest_node;
mod hot_key;
mod hottest_keys;
mod hottest_shard;
mod rebalance;
mod ring_imbalance;

use super::Number;
pub(crate) use hot_key::hottest_share;
pub(super) use hot_key::hottest_writes;

/// The heading of these numbers in lists.
const GROUP: &str = "Partitioning";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] = &[
    &hottest_keys::NUMBER,
    &hottest_shard::NUMBER,
    &fullest_node::NUMBER,
    &ring_imbalance::NUMBER,
    &rebalance::NUMBER,
];
