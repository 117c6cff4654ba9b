//! Experiments, load tests and model checks (CHA).

mod injection;
mod no_abort;
mod outdated;
mod recovery;
mod remedy;
mod tolerated;
mod violation;
mod without_faults;

use super::Rule;
use crate::evaluation::rules::prelude::*;
pub use injection::injection;
pub use remedy::remedies;
pub use violation::{RULE as CONTRADICTED, counterexamples};

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] =
    &[&tolerated::RULE, &no_abort::RULE, &without_faults::RULE, &recovery::RULE, &outdated::RULE, &violation::RULE];

/// The steady state that a new experiment starts with: the first objective is met.
fn steady_state(w: &System<'_>) -> String {
    w.slos().next().map_or_else(
        || "the request success rate is unchanged for 5 minutes".to_owned(),
        |s| format!("{} is met for 5 minutes", s.id),
    )
}

/// The abort condition that a new experiment starts with.
const ABORT: &str = "burn rate above 14.4 for 5 minutes";
