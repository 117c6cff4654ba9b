//! Deadlines: how long calls can take, and how much time they have.

mod call_time;
mod deadline_budget;
mod fitting_attempts;

use super::Number;

/// The heading of these numbers in lists.
const GROUP: &str = "Deadlines";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] = &[&call_time::NUMBER, &deadline_budget::NUMBER, &fitting_attempts::NUMBER];
