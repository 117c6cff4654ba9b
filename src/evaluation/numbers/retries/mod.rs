//! Retries: the load that they add.

mod amplification;
mod budgeted_attempts;
mod expected_attempts;
mod metastable_threshold;
mod path;
mod timeline;

use super::Number;

/// The heading of these numbers in lists.
const GROUP: &str = "Retries";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] =
    &[&amplification::NUMBER, &expected_attempts::NUMBER, &budgeted_attempts::NUMBER, &metastable_threshold::NUMBER];
