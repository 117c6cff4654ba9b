//! Overload: herds, cold caches, throttling, circuit breakers and ejection.

mod breaker;
mod client_throttling;
mod cold_cache;
mod ejection;
mod herd;

use super::Number;

/// The heading of these numbers in lists.
const GROUP: &str = "Overload";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] =
    &[&herd::NUMBER, &client_throttling::NUMBER, &cold_cache::NUMBER, &breaker::NUMBER, &ejection::NUMBER];
