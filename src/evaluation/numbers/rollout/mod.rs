//! Rollout of new versions.

mod canary;

use super::Number;

/// The heading of these numbers in lists.
const GROUP: &str = "Rollout";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] = &[&canary::NUMBER];
