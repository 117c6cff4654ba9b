//! Rollout: phases, changes of membership and change paths (ROL).

mod all_domains;
mod cold_target;
mod costly_rollback;
mod empty_members;
mod first_phase;
mod incomplete_move;
mod irreversible;
mod late_move;
mod missing_part;
mod new_partitions;
mod out_of_order;
mod several_voters;
mod unsafe_rollback;
mod without_move;
mod without_rollback;

pub(crate) use incomplete_move::RULE as INCOMPLETE_MOVE;
pub(crate) use late_move::RULE as LATE_MOVE;
pub(crate) use unsafe_rollback::RULE as UNSAFE_ROLLBACK;

use super::{Finding, Rule};
use crate::evaluation::flows::moves::Failure;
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
    &missing_part::RULE,
    &incomplete_move::RULE,
    &late_move::RULE,
    &unsafe_rollback::RULE,
    &cold_target::RULE,
    &without_move::RULE,
    &empty_members::RULE,
    &new_partitions::RULE,
];

fn of_failure(finding: Finding, failure: &Failure) -> Finding {
    let mut finding = finding.says(failure.text.clone()).in_phase(failure.phase);
    if let Some(story) = &failure.story {
        finding.trace.attach(std::sync::Arc::clone(story));
    }
    finding.because(FieldRef::entity("phase", &failure.phase).field("kind")).advise(failure.repair.clone())
}

/// Whether a phase releases something to a share of the users, and is not a step of a change or a move.
fn is_release(p: &PhaseView<'_>) -> bool {
    !p.system().written().is_of_change() || p.stated().share().is_some()
}

/// Returns the phases in the order in which they run.
fn in_order<'a>(w: &'a System<'a>) -> Vec<PhaseView<'a>> {
    let mut phases = w.phases().collect_vec();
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
