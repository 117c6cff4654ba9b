//! Queues: waiting times and backlogs.

mod bound;
mod burst;
mod drain_time;
mod pool;
mod wait;

pub(crate) use pool::{one_queue, separate_queues};

use super::Number;
pub(super) use pool::pool;

/// The heading of these numbers in lists.
const GROUP: &str = "Queues";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] = &[&wait::NUMBER, &drain_time::NUMBER, &bound::NUMBER, &burst::NUMBER];
