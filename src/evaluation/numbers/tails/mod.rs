//! Tail latency: fan-out and hedging.

mod fan_out;
mod hedging;

use super::Number;

/// The heading of these numbers in lists.
const GROUP: &str = "Tails";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] = &[&fan_out::NUMBER, &hedging::NUMBER];
