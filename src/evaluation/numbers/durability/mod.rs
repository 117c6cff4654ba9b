//! Durability: how likely data is lost.

mod copyset_loss;
mod failures;
mod object_loss;

use super::Number;
pub(crate) use failures::copy_loss;

/// The heading of these numbers in lists.
const GROUP: &str = "Durability";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] = &[&object_loss::NUMBER, &copyset_loss::NUMBER];
