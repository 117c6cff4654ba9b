//! Searches for counterexamples to the claims of a brief: a small one for every document, and a deep one on request.

use crate::brief::Brief;
use crate::model_check::claims::{self, Checked, Claim, Size};
use crate::numbers::{Figure, derive_in};
use crate::system::System;

/// Runs a small model check on the claims of a brief.
pub fn searched(system: &System<'_>, figures: &[Figure]) -> Vec<Checked> {
    /// A claim whose model has more states than this stays undecided.
    const STATES: usize = 200_000;
    claims::check(claims::sized(system, figures, Size::Small), STATES, &|| false, &mut |_, _| {})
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
    claims::remedies(brief, &mut checked, cancelled);
    checked
}
