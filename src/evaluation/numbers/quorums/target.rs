//! The failures that a quorum has to tolerate.

use crate::evaluation::numbers::prelude::*;

/// The target fault tolerance: the number of simultaneous node failures that the design claims to tolerate.
pub(in crate::evaluation::numbers) fn losses_assumed(w: &System<'_>, d: &DatasetView<'_>) -> Option<Amount> {
    use crate::model::brief::{FailureMode, Stance};
    let name = d.at.to_string();
    w.failures()
        .filter(|f| *f.stated().mode() == Some(FailureMode::NodeLoss))
        .filter(|f| f.stated().scope().as_ref().is_none_or(|s| s.iter().any(|x| **x == *name)))
        .filter(|f| matches!(*f.stated().stance(), Some(Stance::TolerateTransparent | Stance::TolerateDegraded)))
        .filter_map(|f| *f.stated().concurrent_max())
        .max()
        .map(|n| Amount::Count(n as f64))
}
