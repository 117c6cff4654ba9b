//! Searches for counterexamples to the claims of a brief: a small one for every document, and a deep one on request.

use crate::evaluation::model_check::claims::{self, Checked, Claim};
use crate::evaluation::numbers::{Figure, derive_in};
use crate::model::brief::Brief;
use crate::model::system::System;

/// Runs the bounded model check on the claims of a brief.
pub fn searched(system: &System<'_>, figures: &[Figure]) -> Vec<Checked> {
    claims::bounded(system, figures).claims.clone()
}

/// The claims of a brief with the bounds of the deep search.
pub(crate) fn all(brief: &Brief) -> Vec<Claim> {
    let system = System::new(brief);
    claims::claims(&system, &derive_in(&system))
}

/// Searches up to `states` states for each claim, and then for the changes with which a violated one holds.
pub(crate) fn verified(
    brief: &Brief,
    wanted: Vec<Claim>,
    states: usize,
    cancelled: &dyn Fn() -> bool,
    progress: &mut dyn FnMut(usize, usize),
) -> Vec<Checked> {
    let mut checked = claims::check(wanted, states, cancelled, progress);
    crate::evaluation::rules::remedies(brief, &mut checked, cancelled);
    checked
}
