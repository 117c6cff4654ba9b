//! Evidence for the claims of a brief: failure modes, tests, metrics, alerts and owners. Missing evidence is reported,
//! never guessed.
//!
//! Each kind of claim is one record in [`KINDS`]; `evidence` matches claims with the rest of the brief.

mod evidence;
mod kinds;

pub use evidence::{Row, coverage};
pub use kinds::{Claim, KINDS, Kind};
