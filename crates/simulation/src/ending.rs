//! The two reasons for which a run ends before its time: the system is healthy, or it can only get worse.

use super::log::{Counts, StationLog, Tally};
use super::model::Station;
use super::{Engine, LAST_SECONDS};

/// The time for which a backlog has to grow before a run counts as lost.
pub const GROWING_SECONDS: usize = 30;

/// Whether the backlog of a station has grown by a tenth of its capacity or more, without slowing down.
fn is_hopeless(model: &Station, seconds: &[Counts]) -> bool {
    let (Some(capacity), Some(from)) = (model.capacity(), seconds.len().checked_sub(GROWING_SECONDS + 1)) else {
        return false;
    };
    let [start, middle, end] = [0, GROWING_SECONDS / 2, GROWING_SECONDS].map(|i| f64::from(seconds[from + i].waiting));
    let least = 0.1 * capacity * (GROWING_SECONDS / 2) as f64;
    middle - start > least && end - middle > least.max(0.8 * (middle - start))
}

/// Whether the queues of a station have stayed full.
fn is_stuck(model: &Station, seconds: &[Counts]) -> bool {
    let places = f64::from(model.bound) * f64::from(model.replicas);
    let recent = seconds.len().checked_sub(GROWING_SECONDS).map(|from| &seconds[from..]);
    model.bound > 0 && recent.is_some_and(|all| all.iter().all(|counts| f64::from(counts.waiting) >= 0.9 * places))
}

/// Whether the cache of a call answers more and more of its lookups.
fn is_filling(seconds: &[Counts]) -> bool {
    let ratio = |part: &[Counts]| {
        let (hits, misses) = part.iter().fold((0.0, 0.0), |(a, b), c| (a + f64::from(c.hits), b + f64::from(c.first)));
        hits / f64::max(hits + misses, 1.0)
    };
    let (before, after) = seconds[seconds.len() - GROWING_SECONDS..].split_at(GROWING_SECONDS / 2);
    ratio(after) > ratio(before) + 0.005
}

impl Engine<'_> {
    pub(super) fn may_end(&mut self, second: usize) -> bool {
        let is_due = |from: Option<u32>| from.is_some_and(|from| second >= from as usize);
        let mut stations = self.model.stations.iter().zip(&self.log.stations);
        let is_down = || self.is_down(second);
        self.log.is_lost = is_due(self.plan.may_fail_from)
            && stations
                .any(|(model, log)| is_hopeless(model, &log.seconds) || is_stuck(model, &log.seconds) && is_down())
            && !self.log.calls.iter().any(|seconds| is_filling(seconds));
        self.log.is_lost || is_due(self.plan.may_end_from) && self.is_healthy(second)
    }

    fn is_down(&self, second: usize) -> bool {
        Tally::sum(&self.log.seconds[second.saturating_sub(GROWING_SECONDS)..second]).share() < 0.01
    }

    /// Whether the requests still fail at a time when a recovered run could have ended.
    pub(super) fn is_down_after_fault(&self) -> bool {
        let second = ((self.now / crate::SECOND) as usize).min(self.log.seconds.len());
        self.plan.may_end_from.is_some_and(|from| second >= from as usize) && self.is_down(second)
    }

    /// Whether nearly all recent requests were good, no station has a backlog, and no replica has restarted.
    fn is_healthy(&self, second: usize) -> bool {
        // The requests of the last two seconds may still be in flight.
        let recent = &self.log.seconds[second.saturating_sub(LAST_SECONDS + 10)..second.saturating_sub(2)];
        let is_calm = |(model, log): (&Station, &StationLog)| {
            log.seconds.last().is_none_or(|last| last.waiting <= 10 * model.replicas + last.first / 4)
                && log.seconds.iter().rev().take(LAST_SECONDS).all(|counts| counts.restarts == 0)
        };
        Tally::sum(recent).share() >= 0.95
            && recent.chunks(2).all(|pair| Tally::sum(pair).share() >= 0.9)
            && self.log.herd.share() >= 0.99
            && self.model.stations.iter().zip(&self.log.stations).all(is_calm)
    }
}
