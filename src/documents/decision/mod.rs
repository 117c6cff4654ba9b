//! A brief with its results, as documents read it, and the comparisons that only documents need: options, uncertain inputs
//! and the decisions of a design.

mod choices;
mod design;
pub(crate) mod inputs;
mod missing;
pub(crate) mod options;
mod placement;
mod places;
pub mod prose;
mod readiness;
mod rollout_budget;
mod sides;
pub(crate) mod typeset;
mod variants;

pub(crate) use choices::{Choice, every_choice, violated};
pub use design::Design;
pub use missing::{Wanted, most_important};
pub(crate) use placement::price;
pub use places::lost_at_once;
pub(crate) use readiness::left_for_review;
pub use rollout_budget::{PhaseCost, alerts, of_phase};
pub use sides::in_partition;
