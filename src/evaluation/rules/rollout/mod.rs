//! Rollout: phases, changes of membership and change paths (ROL).

mod all_domains;
mod costly_rollback;
mod first_phase;
mod irreversible;
mod out_of_order;
mod several_voters;
mod without_rollback;

use super::Rule;
use crate::evaluation::rules::prelude::*;
use crate::order::Order;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] = &[
    &without_rollback::RULE,
    &irreversible::RULE,
    &first_phase::RULE,
    &several_voters::RULE,
    &costly_rollback::RULE,
    &all_domains::RULE,
    &out_of_order::RULE,
];

/// Returns the phases in the order in which they run.
fn in_order<'a>(w: &'a System<'a>) -> Vec<PhaseView<'a>> {
    let mut phases: Vec<_> = w.phases().collect();
    phases.order_by_key(|p| p.order().value.unwrap_or(u64::MAX));
    phases
}

/// Returns the availability objective with the smallest error budget, and that budget in ms.
fn tightest<'a>(w: &'a System<'a>) -> Option<(SloView<'a>, f64)> {
    let slos = w.slos().filter(|s| matches!(*s.stated().sli(), None | Some(Sli::Availability)));
    let budgets = slos.filter_map(|s| {
        let budget = (1.0 - s.objective().value?.get()) * s.window().value?.get();
        (budget > 0.0).then_some((s, budget))
    });
    budgets.min_by(|a, b| a.1.total_cmp(&b.1))
}
