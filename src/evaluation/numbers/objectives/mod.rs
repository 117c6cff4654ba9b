//! Objectives: error budgets and the alerts on them.

mod burn_rate;
mod error_budget;

use super::Number;

/// The heading of these numbers in lists.
const GROUP: &str = "SLO";

/// In the order of their ids.
pub(super) const NUMBERS: &[&Number] = &[&error_budget::NUMBER, &burn_rate::NUMBER];
