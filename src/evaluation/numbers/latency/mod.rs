//! Latency of commits, of the network, and of whole requests.

pub(crate) mod access;
pub(crate) mod budget;
pub(crate) mod calls;
mod commit;
mod estimate;
mod legs;
pub(crate) mod objective;
mod path;
mod quorum_commit;
pub(crate) mod reading;
mod request;
mod round_trip_floor;

use super::Number;
pub(crate) use quorum_commit::{Route, commit_from, commit_of, write_route};

/// The heading of these numbers in lists.
const GROUP: &str = "Latency";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] =
    &[&commit::NUMBER, &round_trip_floor::NUMBER, &request::NUMBER, &estimate::NUMBER];
