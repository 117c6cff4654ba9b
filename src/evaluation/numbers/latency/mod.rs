//! Latency of commits, of the network, and of whole requests.

pub(crate) mod access;
pub(crate) mod budget;
pub(crate) mod calls;
mod commit;
mod estimate;
pub(crate) mod objective;
mod quorum_commit;
mod request;
mod round_trip_floor;
pub(crate) mod waterfall;

use super::Number;
pub(crate) use quorum_commit::{commit_from, commit_of};

/// The heading of these numbers in lists.
const GROUP: &str = "Latency";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] =
    &[&commit::NUMBER, &round_trip_floor::NUMBER, &request::NUMBER, &estimate::NUMBER];
