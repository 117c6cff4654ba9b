//! Assigns rows to the slots of each column, so that many lines are straight.

use super::layers::Layers;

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
    let packed: Vec<_> = layers.columns.iter().map(|column| packed(layers, column, m)).collect();
    let mut rows = vec![0; layers.column_of.len()];
    for (column, (ports, used)) in layers.columns.iter().zip(&packed) {
        column.iter().zip(ports).for_each(|(slot, port)| rows[*slot] = port + (height - used) / 2);
    }
    let count = layers.columns.len();
    for (sweep, sides) in [&[0][..], &[1], &[0], &[1], &[0], &[0, 1], &[0, 1]].into_iter().enumerate() {
        for at in (0..count).map(|i| if sweep % 2 == 0 { i } else { count - 1 - i }) {
            let (column, (ports, used)) = (&layers.columns[at], &packed[at]);
            let wishes = column.iter().zip(ports).map(|(slot, port)| {
                let mut others: Vec<usize> = sides.iter().flat_map(|s| &layers.sides[*s][*slot]).copied().collect();
                if others.is_empty() {
                    others = layers.sides.iter().flat_map(|side| &side[*slot]).copied().collect();
                }
                // A bend in a long line is worse than one next to a box.
                let weight = |other: usize| if other.min(*slot) >= layers.parts { 3 } else { 1 };
                let wish = |other: usize| std::iter::repeat_n(rows[other] as isize - *port as isize, weight(other));
                others.into_iter().flat_map(wish).collect()
            });
            let shifts = ascending(wishes.collect());
            for ((slot, port), shift) in column.iter().zip(ports).zip(shifts) {
                rows[*slot] = port + shift.clamp(0, (height - used) as isize) as usize;
            }
        }
    }
    let top = |(slot, row): (usize, &usize)| row - if slot < layers.parts { m.port } else { 0 };
    let top = rows.iter().enumerate().map(top).min().unwrap_or(0);
    rows.into_iter().map(|row| row - top).collect()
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
    pools.iter().flat_map(|(slots, pool)| std::iter::repeat_n(median(pool).unwrap_or(0), *slots)).collect()
}
