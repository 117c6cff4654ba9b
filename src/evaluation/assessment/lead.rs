//! The problem to fix first, with a fix that works and its effect.

use super::Assessment;
use super::difference::{Delta, Difference, deltas};
use super::rows::{Fix, Found, found, named};
use crate::collect::CollectVec;
use crate::evaluation::numbers::Figure;
use crate::evaluation::rules::{FindingSummary, Listed};
use crate::model::system::{Certainty, System};

impl Assessment {
    /// The most harmful problem, unless only the default of a product causes it.
    pub(crate) fn worst_problem(&self) -> Option<&FindingSummary> {
        self.keys.open.first().filter(|k| k.grade().is_problem() && k.certainty != Certainty::Product)
    }

    /// That problem with its first fix, and the two most relevant changes that the fix causes, bad news first.
    pub(crate) fn lead(&self, system: &System<'_>) -> Option<(Found, Vec<Delta>)> {
        let key = self.worst_problem()?;
        let Some(finding) = self.in_full_of(system, &[key]).pop() else { return Some((named(key, false), Vec::new())) };
        let (fix, effect) = self
            .first_fix(&finding)
            .map(|(fix, after)| {
                let difference =
                    Difference { numbers: deltas(&self.figures, &after, matters), ..Difference::default() };
                let effect = difference.ranked().into_iter().take(2).cloned().collect_vec();
                (Fix { text: fix.text.clone(), edits: fix.edits.clone(), touches: fix.touches }, effect)
            })
            .unzip();
        Some((Found { fix, ..found(&finding, false) }, effect.unwrap_or_default()))
    }
}

/// Whether a number gets worse, or misses its target before or after a fix.
fn matters(change: &crate::evaluation::numbers::Change<'_>) -> bool {
    let missed = |f: &Figure| f.distance().is_some_and(|d| d > 0.0);
    change.improved() == Some(false) || change.before.into_iter().chain(change.after).any(missed)
}
