//! Searches for an order of the differences in which no state has a new error.

use std::collections::HashSet;

use super::units::Unit;
use crate::collect::CollectVec;
use crate::evaluation::rules::course::{Problems, problems_of};
use crate::evaluation::rules::{FindingSummary, Grade, Listed};
use crate::model::brief::Brief;
use crate::model::brief::states::{Alteration, Timeline, members};
use crate::model::system::resolved::Simulates;
use crate::order::Order;

/// The states that the search may judge beyond one for each difference.
const DETOURS: usize = 200;

/// A depth-first search that tries the units in their given order.
struct Search<'a> {
    timeline: &'a Timeline<'a>,
    units: &'a [Unit],
    /// Whether a unit may wait for one of a later phase.
    postpones: bool,
    simulates: Simulates,
    of_target: Vec<FindingSummary>,
    dead_ends: HashSet<Vec<usize>>,
    tries_left: usize,
    longest: Vec<usize>,
}

impl Search<'_> {
    fn must_wait(&self, unit: usize, other: usize) -> bool {
        let (unit, other) = (&self.units[unit], &self.units[other]);
        if self.postpones || unit.place == other.place { unit.follows(other) } else { other.place < unit.place }
    }

    fn extend(&mut self, order: &[usize], before: &Brief, known: &[FindingSummary]) {
        if order.len() > self.longest.len() {
            self.longest = order.to_vec();
        }
        let left: Vec<usize> = (0..self.units.len()).filter(|unit| !order.contains(unit)).collect_vec();
        for &next in &left {
            if left.iter().any(|&other| self.must_wait(next, other)) {
                continue;
            }
            let longer = [order, &[next]].concat();
            let mut done = longer.clone();
            done.sort_unstable();
            if self.longest.len() == self.units.len() || self.tries_left == 0 || self.dead_ends.contains(&done) {
                continue;
            }
            self.tries_left -= 1;
            let (after, orphans) = self
                .timeline
                .state(&longer.iter().flat_map(|&unit| &self.units[unit].alterations).collect::<Vec<&Alteration>>());
            let found = problems_of(&after, self.simulates);
            let accepted = Problems::new(known.iter().chain(&self.of_target));
            let is_safe =
                |all: &[FindingSummary]| all.iter().all(|key| key.grade() != Grade::Error || accepted.covers(key));
            if orphans.is_empty()
                && is_safe(&found)
                && members(before, &after).iter().all(|half| is_safe(&problems_of(&half.brief, self.simulates)))
            {
                self.extend(&longer, &after, &found);
                self.dead_ends.insert(done);
            }
        }
    }
}

/// Without a safe order, each unit stays in its phase, which starts with the longest safe beginning.
pub(super) fn ordered<'a>(
    timeline: &Timeline<'_>,
    units: &'a [Unit],
    postpones: bool,
    simulates: Simulates,
) -> Vec<&'a Unit> {
    let [today, target] = [Vec::new(), timeline.within(..)].map(|done| timeline.state(&done).0);
    let of_target = problems_of(&target, simulates);
    let mut search = Search {
        timeline,
        units,
        postpones,
        simulates,
        of_target,
        dead_ends: HashSet::new(),
        tries_left: units.len() + DETOURS,
        longest: Vec::new(),
    };
    search.extend(&[], &today, &problems_of(&today, simulates));
    let mut order = search.longest;
    if order.len() < units.len() {
        order.retain(|&unit| !units[unit].removes());
        let rest: Vec<usize> = (0..units.len()).filter(|unit| !order.contains(unit)).collect_vec();
        order.extend(rest);
        order.order_by_key(|&unit| units[unit].place);
    }
    order.into_iter().map(|unit| &units[unit]).collect_vec()
}
