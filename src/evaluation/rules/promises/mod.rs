//! Promises that the evidence disproves, where no rule for a particular cause reports it (PRM).

mod missed_objective;
mod residency;
mod stopped;

use super::Rule;
pub(crate) use missed_objective::RULE as MISSED;
pub(crate) use stopped::RULE as STOPPED;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] = &[&stopped::RULE, &missed_objective::RULE, &residency::RULE];
