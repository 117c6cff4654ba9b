//! Assigns rows to the slots of each column, so that many lines are straight.

use super::layers::Layers;
use crate::collect::CollectVec;

/// The vertical measures of a box.
#[derive(Debug, Clone, Copy)]
pub(super) struct Measures {
    pub height: usize,
    /// The row of a box at which lines start and end.
    pub port: usize,
    /// Free rows between two boxes.
    pub gap: usize,
}

/// The distance of each port of a column from its top when nothing is spread, and the height of that column.
fn packed(layers: &Layers, column: &[usize], m: Measures) -> (Vec<usize>, usize) {
    let (mut ports, mut y, mut after_box) = (Vec::new(), 0, false);
    for is_box in column.iter().map(|slot| *slot < layers.parts) {
        y += if is_box && after_box { m.gap } else { 0 };
        ports.push(y + if is_box { m.port } else { 0 });
        y += if is_box { m.height } else { 1 };
        after_box = is_box;
    }
    (ports, y)
}

/// The height of the fullest column.
pub(super) fn least_height(layers: &Layers, m: Measures) -> usize {
    layers.columns.iter().map(|column| packed(layers, column, m).1).max().unwrap_or(0)
}

/// The row of the port of each slot. Columns are spread over at most `room` rows.
pub(super) fn ports(layers: &Layers, m: Measures, room: usize) -> Vec<usize> {
    let least = least_height(layers, m);
    let height = room.clamp(least, least * 2);
    let packed = layers.columns.iter().map(|column| packed(layers, column, m)).collect_vec();
    let mut rows = vec![0; layers.column_of.len()];
    for (column, (ports, used)) in layers.columns.iter().zip(&packed) {
        column.iter().zip(ports).for_each(|(slot, port)| rows[*slot] = port + (height - used) / 2);
    }
    let count = layers.columns.len();
    for (sweep, sides) in [&[0][..], &[1], &[0], &[1], &[0], &[0, 1], &[0, 1]].into_iter().enumerate() {
        for at in (0..count).map(|i| if sweep % 2 == 0 { i } else { count - 1 - i }) {
            let (column, (ports, used)) = (&layers.columns[at], &packed[at]);
            let wishes = column.iter().zip(ports).map(|(slot, port)| {
                let mut others: Vec<usize> = sides.iter().flat_map(|s| &layers.sides[*s][*slot]).copied().collect_vec();
                if others.is_empty() {
                    others = layers.sides.iter().flat_map(|side| &side[*slot]).copied().collect_vec();
                }
                // A bend in a long line is worse than one next to a box.
                let weight = |other: usize| if other.min(*slot) >= layers.parts { 3 } else { 1 };
                let wish = |other: usize| std::iter::repeat_n(rows[other] as isize - *port as isize, weight(other));
                others.into_iter().flat_map(wish).collect_vec()
            });
            let shifts = ascending(wishes.collect_vec());
            for ((slot, port), shift) in column.iter().zip(ports).zip(shifts) {
                rows[*slot] = port + shift.clamp(0, (height - used) as isize) as usize;
            }
        }
    }
    let mut rows: Vec<isize> = rows.into_iter().map(|row| row as isize).collect_vec();
    let frame = Frame::new(layers, &packed, m);
    frame.straighten(&mut rows, height);
    frame.aligned(&rows)
}

/// The rows with one slot a row higher or lower, if the slots in its way can move within `room` rows.
pub(super) fn nudged(
    layers: &Layers,
    m: Measures,
    room: usize,
    rows: &[usize],
    (slot, by): (usize, isize),
) -> Option<Vec<usize>> {
    let frame = Frame::new(layers, &layers.columns.iter().map(|column| packed(layers, column, m)).collect_vec(), m);
    let mut rows: Vec<isize> = rows.iter().map(|row| *row as isize).collect_vec();
    frame.push(slot, rows[slot] + by, &mut rows, |_, _| false);
    let (top, bottom) = frame.extent(&rows);
    (bottom - top <= room as isize).then(|| frame.aligned(&rows))
}

/// The constraints on the rows of slots.
struct Frame<'a> {
    layers: &'a Layers,
    m: Measures,
    /// The slot above and the one below each slot, with the least distance to it.
    next: Vec<[Option<(usize, isize)>; 2]>,
    joins: Vec<(usize, usize)>,
}

/// A bend is as bad as a vertical line of this many rows.
const BEND: isize = 6;

impl<'a> Frame<'a> {
    fn new(layers: &'a Layers, packed: &[(Vec<usize>, usize)], m: Measures) -> Self {
        let mut next = vec![[None; 2]; layers.column_of.len()];
        for (column, (ports, _)) in layers.columns.iter().zip(packed) {
            for (slots, ports) in column.windows(2).zip(ports.windows(2)) {
                let least = (ports[1] - ports[0]) as isize;
                (next[slots[0]][1], next[slots[1]][0]) = (Some((slots[1], least)), Some((slots[0], least)));
            }
        }
        let joins = |left: &usize| layers.sides[1][*left].iter().map(|right| (*left, *right)).collect_vec();
        Self { layers, m, next, joins: layers.columns.iter().flatten().flat_map(joins).collect_vec() }
    }

    /// The first row in use, and the one after the last.
    fn extent(&self, rows: &[isize]) -> (isize, isize) {
        let (port, height) = (self.m.port as isize, self.m.height as isize);
        let own = |slot: &usize| match rows[*slot] {
            row if *slot < self.layers.parts => (row - port, row - port + height),
            row => (row, row + 1),
        };
        self.layers.columns.iter().flatten().map(own).reduce(|a, b| (a.0.min(b.0), a.1.max(b.1))).unwrap_or_default()
    }

    fn aligned(&self, rows: &[isize]) -> Vec<usize> {
        let top = self.extent(rows).0;
        rows.iter().map(|row| (row - top).max(0) as usize).collect_vec()
    }

    fn cost(&self, rows: &[isize]) -> isize {
        let (top, bottom) = self.extent(rows);
        let lengths = self.joins.iter().map(|(a, b)| (rows[*a] - rows[*b]).abs());
        lengths.map(|length| length + if length > 0 { BEND } else { 0 }).sum::<isize>() + bottom - top
    }

    /// Removes bends where that pays: one end of a line moves to the row of the other end.
    fn straighten(&self, rows: &mut Vec<isize>, height: usize) {
        let (mut cost, mut moved) = (self.cost(rows), rows.clone());
        for _ in 0..2 {
            let before = cost;
            for (slot, other) in self.joins.iter().flat_map(|(a, b)| [(*b, *a), (*a, *b)]) {
                // Far jumps disturb more than they gain.
                if !(1..=BEND).contains(&(rows[slot] - rows[other]).abs()) {
                    continue;
                }
                moved.clone_from(rows);
                self.push(slot, rows[other], &mut moved, |a, b| rows[a] == rows[b]);
                let ((top, bottom), after) = (self.extent(&moved), self.cost(&moved));
                if after < cost && bottom - top <= height as isize {
                    std::mem::swap(rows, &mut moved);
                    cost = after;
                }
            }
            if cost == before {
                return;
            }
        }
    }

    /// Moves a slot to a row, together with the slots in its way and the neighbours that follow them.
    fn push(&self, slot: usize, row: isize, rows: &mut [isize], follows: impl Fn(usize, usize) -> bool) {
        let down = row > rows[slot];
        let mut waiting = vec![(slot, row)];
        while let Some((slot, row)) = waiting.pop() {
            if row == rows[slot] || (row > rows[slot]) != down {
                continue;
            }
            rows[slot] = row;
            let neighbours = self.layers.sides.iter().flat_map(|side| &side[slot]);
            waiting.extend(neighbours.filter(|other| follows(**other, slot)).map(|other| (*other, row)));
            let next = self.next[slot][usize::from(down)];
            waiting.extend(next.map(|(other, least)| (other, if down { row + least } else { row - least })));
        }
    }
}

/// The non-decreasing shifts that are closest to the wished ones: isotonic regression by pooling adjacent violators.
/// Medians, unlike means, meet one of the wishes exactly. A slot without a wish follows the one above it.
fn ascending(wishes: Vec<Vec<isize>>) -> Vec<isize> {
    let median = |sorted: &[isize]| sorted.get(sorted.len().saturating_sub(1) / 2).copied();
    let mut pools: Vec<(usize, Vec<isize>)> = Vec::new();
    for mut pool in wishes {
        let mut slots = 1;
        pool.sort_unstable();
        while let Some((more, above)) = pools.pop_if(|(_, above)| above.is_empty() || median(above) > median(&pool)) {
            slots += more;
            pool.extend(above);
            pool.sort_unstable();
        }
        pools.push((slots, pool));
    }
    pools.iter().flat_map(|(slots, pool)| std::iter::repeat_n(median(pool).unwrap_or(0), *slots)).collect_vec()
}
