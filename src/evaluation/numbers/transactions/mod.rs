//! Transactions across several stores.

mod saga;
mod two_phase_commit;

use super::Number;

/// The heading of these numbers in lists.
const GROUP: &str = "Transactions";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] = &[&two_phase_commit::NUMBER, &saga::NUMBER];
