//! Quorums: overlap, fault tolerance, staleness and load.

mod counted;
mod in_sync;
mod k_staleness;
mod load;
mod overlap;
mod target;

use super::Number;
pub(super) use counted::counted;
pub(super) use k_staleness::{FRESH, FRESH_BOUND, FRESH_IN_ORDER, READ_P99, T999, WRITE_P99};
pub(super) use target::losses_assumed;

/// The heading of these numbers in lists.
const GROUP: &str = "Quorums";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] = &[&overlap::NUMBER, &k_staleness::NUMBER, &in_sync::NUMBER, &load::NUMBER];
