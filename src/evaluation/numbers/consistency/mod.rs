//! Consistency: conflicts, clocks, deletes, partitions and stale reads.

mod commit_wait;
mod conflicts;
mod follower_staleness;
mod partition;
mod tombstones;

use super::Number;

/// The heading of these numbers in lists.
const GROUP: &str = "Consistency";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] =
    &[&conflicts::NUMBER, &commit_wait::NUMBER, &tombstones::NUMBER, &partition::NUMBER, &follower_staleness::NUMBER];
