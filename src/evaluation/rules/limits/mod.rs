//! The worksheet of the author: checks, and built-in limits in the author's scenarios (LIM).

mod broken_check;
mod idle_load;
mod in_scenario;
mod unused_value;
mod with_changes;

use super::Rule;
pub(crate) use broken_check::RULE as BROKEN_CHECK;
pub(crate) use with_changes::RULE as BROKEN_WITH_CHANGES;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] =
    &[&broken_check::RULE, &in_scenario::RULE, &with_changes::RULE, &idle_load::RULE, &unused_value::RULE];
