//! Quorums: overlap, size, placement and membership (QUO).

mod arbiter;
mod data_loss;
mod disjoint;
mod even;
mod local;
mod maintenance;
mod many_voters;
mod membership;
pub(super) mod place;
mod region_lost;
mod shared_zone;
mod sloppy;
mod stops;
mod unplaced;
mod unreachable;
mod witness;
mod zone_lost;

use super::Rule;
use crate::evaluation::rules::prelude::*;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] = &[
    &disjoint::RULE,
    &even::RULE,
    &region_lost::RULE,
    &zone_lost::RULE,
    &shared_zone::RULE,
    &sloppy::RULE,
    &stops::RULE,
    &many_voters::RULE,
    &data_loss::RULE,
    &local::RULE,
    &witness::RULE,
    &maintenance::RULE,
    &membership::RULE,
    &unreachable::RULE,
    &arbiter::RULE,
];

/// Removes the stated write and election quorums, so that majorities apply.
fn majorities(d: &DatasetView<'_>) -> Vec<Edit> {
    let r = d.replication();
    [
        (r.stated().w().is_some(), "replication.w"),
        (r.stated().election_quorum().is_some(), "replication.election_quorum"),
    ]
    .into_iter()
    .filter(|(stated, _)| *stated)
    .map(|(_, field)| Edit::unset(d.at.field(field).to_string()))
    .collect_vec()
}

/// The failure of this mode that affects a dataset and is tolerated.
fn tolerated<'a>(w: &'a System<'a>, mode: FailureMode, at: &FieldRef, t: &mut Provenance) -> Option<FailureView<'a>> {
    let found = w.failure_of(&[mode], at)?;
    let stance = found.stance();
    let tolerant = matches!(stance.value, Some(Stance::TolerateTransparent | Stance::TolerateDegraded));
    tolerant.then(|| {
        t.take(stance);
        found
    })
}
