//! Flows and their invariants (FLW).

mod concurrent_ending;
mod contradicted_label;
mod deadlock;
mod mistake;
mod violated;

pub(crate) use violated::{RULE as VIOLATED, fixes_of_repairs, violations};

use super::Rule;
use crate::evaluation::flows::{Judged, bounded};
use crate::model::system::{FieldRef, Provenance, System};

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] =
    &[&mistake::RULE, &violated::RULE, &contradicted_label::RULE, &concurrent_ending::RULE, &deadlock::RULE];

/// Whether a finding would only guess at a protection of a part whose steps have been searched.
pub(crate) fn is_left_to_steps(system: &System<'_>, part: &FieldRef, inputs: &Provenance) -> bool {
    let decides = |own: &Judged| own.reservation().is_none() && own.parts.contains(part);
    !inputs.is_proven() && bounded(system).invariants.iter().any(decides)
}
