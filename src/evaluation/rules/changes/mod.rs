//! Change list (CHG).

mod custom_protocol;
mod mixed_phase;
mod without_change;
mod without_guardrail;
mod without_owner;

use super::Rule;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] = &[
    &without_owner::RULE,
    &without_guardrail::RULE,
    &mixed_phase::RULE,
    &custom_protocol::RULE,
    &without_change::RULE,
];
