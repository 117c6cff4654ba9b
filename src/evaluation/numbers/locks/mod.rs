//! Locks and leases.

mod handover;
mod lease_margin;

use super::Number;

/// The heading of these numbers in lists.
const GROUP: &str = "Locks";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] = &[&lease_margin::NUMBER, &handover::NUMBER];
