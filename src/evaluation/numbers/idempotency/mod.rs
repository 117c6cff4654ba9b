//! Idempotency: the keys that detect repeated requests.

mod dedup_window;
mod id_collision;

use super::Number;

/// The heading of these numbers in lists.
const GROUP: &str = "Idempotency";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] = &[&dedup_window::NUMBER, &id_collision::NUMBER];
