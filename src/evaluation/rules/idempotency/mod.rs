//! Idempotency keys and duplicate deliveries (IDM).

mod expired_keys;
mod external_effect;
mod fragile_keys;
mod key_per_attempt;
mod not_atomic;
mod redelivered;
mod without_hash;
mod without_key;

use super::Rule;
use crate::evaluation::rules::prelude::*;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] = &[
    &expired_keys::RULE,
    &not_atomic::RULE,
    &key_per_attempt::RULE,
    &without_hash::RULE,
    &redelivered::RULE,
    &fragile_keys::RULE,
    &without_key::RULE,
    &external_effect::RULE,
];

/// Whether a call relies on idempotency keys: by its stated mode, or because it retries operations that use them.
fn relies_on_keys(w: &System<'_>, c: &CallView<'_>, t: &mut Provenance) -> bool {
    match c.stated().idempotency().as_ref().and_then(|i| i.mode) {
        Some(IdempotencyMode::Keyed) => {}
        Some(_) => return false,
        None => {
            // Checked first because it is cheap and rules out most calls.
            let declared = match c.stated().operations() {
                Some(list) => list
                    .iter()
                    .filter_map(|o| w.operation(o))
                    .any(|o| *o.stated().idempotent() == Some(Idempotent::Keyed)),
                None => c.callee().is_some_and(|s| {
                    let sets = s.stated().datasets().elements().filter_map(|d| w.stated().dataset().get(&d.id));
                    sets.flat_map(|d| d.operation.values()).any(|o| o.idempotent == Some(Idempotent::Keyed))
                }),
            };
            if !declared || !c.repeats_requests() {
                return false;
            }
        }
    }
    t.take(c.idempotency_mode()) == Some(IdempotencyMode::Keyed)
}
