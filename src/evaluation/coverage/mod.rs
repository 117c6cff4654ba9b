//! The safeguards of each promise in operation: failure modes, tests, metrics, alerts and owners. A gap is reported, never
//! guessed.

mod evidence;
mod kinds;

pub use evidence::Row;
pub(crate) use evidence::{coverage, row};
pub use kinds::{Claim, KINDS, Kind};
