//! Capacity: utilisation and concurrency.

mod concurrency;
mod utilisation;
mod zone_failure;

use super::Number;
pub(crate) use utilisation::{UtilisationCheck, beside, busiest_first};

/// Highest utilisation after a tolerated failure.
pub(crate) const MAX_AFTER_FAILURE: f64 = 0.9;

/// The heading of these numbers in lists.
const GROUP: &str = "Capacity";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] = &[&zone_failure::NUMBER, &concurrency::NUMBER];
