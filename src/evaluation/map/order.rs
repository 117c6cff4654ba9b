//! Orders the slots of each column so that few lines cross.

use super::layers::Layers;
use crate::order::Order;

/// Further sweeps rarely remove a crossing.
const SWEEPS: usize = 6;

/// The limit for starting orders, and for their number times the square of the slots.
const STARTS: usize = 8;
const EFFORT: usize = 16_000;

/// The further crossings that an earlier order is worth.
const TOLERATED: usize = 3;

impl Layers {
    /// Improves the first order, and if `thorough` some others. An order is replaced only by one with fewer crossings.
    pub(super) fn untangle(&mut self, thorough: bool) {
        let mut rank = vec![0; self.column_of.len()];
        self.columns.iter().for_each(|column| number(column, &mut rank));
        let (first, mut best) = (self.columns.clone(), (self.count_crossings(&rank), self.columns.clone()));
        let fork = first.iter().position(|column| column.len() > 2).unwrap_or(0);
        let starts = (EFFORT / rank.len().max(1).pow(2)).min(first.get(fork).map_or(0, Vec::len)).clamp(1, STARTS);
        for start in 0..if thorough { starts } else { 1 } {
            if best.0 == 0 {
                break;
            }
            // Each start rotates the first wide column, which the others then follow.
            self.columns.clone_from(&first);
            self.columns[fork].rotate_left(start * first[fork].len() / starts);
            self.columns.iter().for_each(|column| number(column, &mut rank));
            let mut own = usize::MAX;
            for sweep in 0..SWEEPS {
                self.sweep(sweep % 2, if sweep == 0 && start > 0 { fork + 1 } else { 0 }, &mut rank);
                while self.sift(&mut rank, |_| true) {}
                let crossings = self.count_crossings(&rank);
                if crossings < best.0 {
                    best = (crossings, self.columns.clone());
                }
                if crossings == 0 || crossings >= own && sweep > 1 {
                    break;
                }
                own = own.min(crossings);
            }
        }
        (self.crossings, self.columns) = best;
    }

    /// Puts the parts back into the order of their earlier rows, unless that adds many crossings.
    pub(super) fn keep_order(&mut self, before: &[Option<usize>]) {
        let known = |slot: usize| before.get(slot).copied().flatten();
        if self.columns.iter().all(|column| column.iter().filter_map(|slot| known(*slot)).is_sorted()) {
            return;
        }
        let (fresh, mut rank) = (self.columns.clone(), vec![0; self.column_of.len()]);
        let mut row = vec![0.0; rank.len()];
        for column in &mut self.columns {
            for slot in column.iter().copied() {
                let left = &self.sides[0][slot];
                let mean = left.iter().map(|other| row[*other]).sum::<f64>() / left.len().max(1) as f64;
                row[slot] = known(slot).map_or(mean, |own| own as f64);
            }
            column.order_by(|a, b| row[*a].total_cmp(&row[*b]));
            number(column, &mut rank);
        }
        while self.sift(&mut rank, |slot| known(slot).is_none()) {}
        match self.count_crossings(&rank) {
            crossings if crossings <= 2 * self.crossings + TOLERATED => self.crossings = crossings,
            _ => self.columns = fresh,
        }
    }

    /// Sorts each column by the barycentres of its neighbours on one side, except for the first `kept` columns.
    fn sweep(&mut self, side: usize, kept: usize, rank: &mut [usize]) {
        let count = self.columns.len();
        for column in (kept..count).map(|i| if side == 0 { i } else { count - 1 - i }) {
            let centre = |slot: usize| match self.sides[side][slot].as_slice() {
                [] => rank[slot] as f64,
                others => others.iter().map(|other| rank[*other]).sum::<usize>() as f64 / others.len() as f64,
            };
            self.columns[column].order_by(|a, b| centre(*a).total_cmp(&centre(*b)));
            number(&self.columns[column], rank);
        }
    }

    /// Moves each free slot to the place in its column with the fewest crossings. Returns whether that removed one.
    fn sift(&mut self, rank: &mut [usize], is_free: impl Fn(usize) -> bool) -> bool {
        let mut moved = false;
        for column in &mut self.columns {
            for slot in column.clone().into_iter().filter(|slot| is_free(*slot)) {
                let both = |a, b| self.sides.iter().map(|side| crossed(side, a, b, rank)).sum::<usize>() as isize;
                let (from, mut best) = (rank[slot], (0, rank[slot]));
                let mut change = 0;
                for at in (0..from).rev() {
                    change += both(slot, column[at]) - both(column[at], slot);
                    best = if change < best.0 { (change, at) } else { best };
                }
                change = 0;
                for (at, other) in column.iter().enumerate().skip(from + 1) {
                    change += both(*other, slot) - both(slot, *other);
                    best = if change < best.0 { (change, at) } else { best };
                }
                if best.0 < 0 {
                    column.remove(from);
                    column.insert(best.1, slot);
                    number(column, rank);
                    moved = true;
                }
            }
        }
        moved
    }

    fn count_crossings(&self, rank: &[usize]) -> usize {
        let within = |column: &Vec<usize>| -> usize {
            let above = |(i, b): (usize, &usize)| -> usize {
                column[..i].iter().map(|a| crossed(&self.sides[1], *a, *b, rank)).sum()
            };
            column.iter().enumerate().map(above).sum()
        };
        self.columns.iter().map(within).sum()
    }
}

fn number(column: &[usize], rank: &mut [usize]) {
    column.iter().enumerate().for_each(|(i, slot)| rank[*slot] = i);
}

/// The crossings on one side if `above` is above `below`.
fn crossed(side: &[Vec<usize>], above: usize, below: usize, rank: &[usize]) -> usize {
    side[above].iter().map(|a| side[below].iter().filter(|b| rank[**b] < rank[*a]).count()).sum()
}
