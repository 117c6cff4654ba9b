//! Failover: how long a leader is missing, and what that costs.

mod failover_time;
mod false_suspicion;
mod lag;
mod lost_writes;
mod manual;
mod takeover;
mod yearly_cost;

use super::Number;
pub(crate) use lag::lag_of;
pub(crate) use manual::manual_failover_ms;
pub(crate) use takeover::{Takeover, leader_search_ms, takeover, takeover_after, unplaced_takeover_ms};
pub(super) use yearly_cost::NUMBER as YEARLY_COST;

/// The heading of these numbers in lists.
const GROUP: &str = "Failover";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] =
    &[&yearly_cost::NUMBER, &failover_time::NUMBER, &false_suspicion::NUMBER, &lost_writes::NUMBER];
