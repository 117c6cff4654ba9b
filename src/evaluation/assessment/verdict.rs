//! The calculated verdict on a design: whether it can be approved, and the limit that decides.

use super::ranking::Entry;
use super::tables::capacity::AllLimits;
use super::tables::limits::Limit;
use crate::evaluation::promises::{Promises, State};
use crate::evaluation::rules::PromiseKind;
use crate::model::brief::Brief;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Readiness {
    /// Risks wait for a decision of the author.
    Undecided {
        risks: usize,
        has_error: bool,
    },
    Decided,
    NotDescribed,
    /// No risk was found, but the stated values do not show that the design works.
    NoRiskFound,
    Sound,
}

pub(crate) fn readiness(brief: &Brief, entries: &[Entry<'_>], limits: &AllLimits, promises: &Promises) -> Readiness {
    let risks = entries.iter().filter(|entry| entry.needs_decision()).count();
    if risks > 0 {
        let has_error = entries.iter().any(|entry| entry.needs_decision() && entry.is_error());
        return Readiness::Undecided { risks, has_error };
    }
    if entries.iter().any(|entry| entry.calculated.is_some() || entry.is_error()) {
        return Readiness::Decided;
    }
    let has_parts =
        !(brief.service.is_empty() && brief.dataset.is_empty() && brief.flow.is_empty() && brief.lock.is_empty());
    if !has_parts && brief.check.is_empty() && entries.is_empty() {
        Readiness::NotDescribed
    } else if is_sound(limits, promises) {
        Readiness::Sound
    } else {
        Readiness::NoRiskFound
    }
}

/// Silence approves nothing: some limit has to hold, the peak load has to be calculated, no goal may be broken, and most
/// may not be open.
fn is_sound(limits: &AllLimits, promises: &Promises) -> bool {
    let has_checks = limits.main.iter().any(|limit| limit.row.is_none());
    for promise in promises.all() {
        let is_unknown_load = promise.kind == PromiseKind::Load && promise.state != State::Kept && !has_checks;
        if promise.state == State::Broken || is_unknown_load {
            return false;
        }
    }
    let open = promises.all().iter().filter(|promise| promise.state == State::Open).count();
    if 2 * open > promises.all().len() {
        return false;
    }
    limits.every().iter().any(|limit| limit.holds())
        && limits.main.iter().all(|limit| !limit.is_exceeded() && !limit.is_open)
}

/// The limit with the highest use, among those that stated values show to hold or to be exceeded.
pub(crate) fn tightest(limits: &AllLimits) -> Option<&Limit> {
    limits.main.iter().find(|limit| limit.usage.is_some() && !limit.is_open && (limit.is_exceeded() || limit.holds()))
}
