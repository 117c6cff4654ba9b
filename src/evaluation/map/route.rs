//! Routes the lines through the channel between two columns.
//!
//! Lines share a vertical trunk only if they have the same source, or the same set of targets. So every way that the
//! eye can follow is a link.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

use crate::collect::CollectVec;

/// The directions in which a line leaves a cell.
pub(super) const UP: u8 = 1;
pub(super) const DOWN: u8 = 2;
pub(super) const LEFT: u8 = 4;
pub(super) const RIGHT: u8 = 8;

/// A row at the left or the right edge of a channel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Pin {
    pub right: bool,
    pub row: usize,
}

/// A vertical line with the rows at which it is joined from the left and from the right.
#[derive(Debug, Clone, Default)]
struct Trunk {
    left: BTreeSet<usize>,
    right: BTreeSet<usize>,
    /// The trunk that continues this one, and the row between them.
    continued: Option<(usize, usize)>,
    /// It leads to several targets.
    forks: bool,
    /// `None` for a straight line.
    track: Option<usize>,
}

impl Trunk {
    fn span(&self) -> (usize, usize) {
        let ends = [self.left.first(), self.left.last(), self.right.first(), self.right.last()].into_iter().flatten();
        (ends.clone().min().copied().unwrap_or(0), ends.max().copied().unwrap_or(0))
    }

    /// The crossings with another trunk on its right.
    fn crossings(&self, other: &Self) -> usize {
        let within = |rows: &BTreeSet<usize>, (top, bottom)| rows.range(top..=bottom).count();
        within(&self.right, other.span()) + within(&other.left, self.span())
    }
}

#[derive(Debug, Clone, Default)]
pub(super) struct Channel {
    trunks: Vec<Trunk>,
    /// The trunk of each source.
    sources: BTreeMap<Pin, usize>,
}

impl Channel {
    /// Routes the given pairs of source and target.
    pub(super) fn new(hops: &[(Pin, Pin)]) -> Self {
        let mut targets: BTreeMap<Pin, BTreeSet<Pin>> = BTreeMap::new();
        for (from, to) in hops {
            targets.entry(*from).or_default().insert(*to);
        }
        let (mut channel, mut shared) = (Self::default(), BTreeMap::new());
        for (from, to) in &targets {
            let at = *shared.entry(to).or_insert(channel.trunks.len());
            channel.trunks.resize(channel.trunks.len().max(at + 1), Trunk::default());
            let trunk = &mut channel.trunks[at];
            trunk.forks = to.len() > 1;
            for pin in to.iter().chain([from]) {
                if pin.right { &mut trunk.right } else { &mut trunk.left }.insert(pin.row);
            }
            channel.sources.insert(*from, at);
        }
        channel.assign_tracks();
        channel
    }

    /// Whether trunk `a` must be left of trunk `b`, because their lines would otherwise overlap in a row.
    fn precedes(&self, a: usize, b: usize) -> bool {
        let continues = |first: usize, second| self.trunks[first].continued.is_some_and(|(next, _)| next == second);
        a != b && (continues(a, b) || !continues(b, a) && !self.trunks[a].left.is_disjoint(&self.trunks[b].right))
    }

    fn assign_tracks(&mut self) {
        let is_bent = |trunk: &Trunk| trunk.span().0 < trunk.span().1;
        let mut waiting: Vec<usize> = (0..self.trunks.len()).filter(|i| is_bent(&self.trunks[*i])).collect_vec();
        while !waiting.is_empty() {
            let is_ready = |b: &usize| !waiting.iter().any(|a| self.precedes(*a, *b));
            let cost = |a: &usize| -> isize {
                let (own, others) = (&self.trunks[*a], waiting.iter().map(|b| &self.trunks[*b]));
                others.map(|other| own.crossings(other) as isize - other.crossings(own) as isize).sum()
            };
            let Some(next) = waiting.iter().copied().filter(is_ready).min_by_key(cost) else {
                // The left half of a trunk has no predecessor, so each split makes progress.
                let blocks = |a: &usize| waiting.iter().any(|b| self.precedes(*a, *b));
                let blocking = waiting.iter().copied().find(blocks).unwrap_or(waiting[0]);
                waiting.push(self.split(blocking));
                continue;
            };
            waiting.retain(|other| *other != next);
            let (top, bottom) = self.trunks[next].span();
            let overlaps = |other: &&Trunk| other.span().0 <= bottom && top <= other.span().1;
            let taken = self.trunks.iter().filter(overlaps).filter_map(|other| other.track).max();
            self.trunks[next].track = Some(taken.map_or(0, |track| track + 1));
        }
    }

    /// Splits a trunk into a left and a right half that meet in a free row, and returns the right half.
    fn split(&mut self, at: usize) -> usize {
        let (top, bottom) = self.trunks[at].span();
        let is_free = |row: &usize| self.trunks.iter().all(|t| !t.left.contains(row) && !t.right.contains(row));
        let below = (bottom..usize::MAX).find(is_free).unwrap_or(bottom);
        let above = (0..top).rev().find(is_free).filter(|row| top - row <= below - bottom);
        let row = (top..bottom).find(is_free).or(above).unwrap_or(below);
        let next = self.trunks.len();
        let left = &mut self.trunks[at];
        let right = std::mem::replace(&mut left.right, [row].into());
        left.continued = Some((next, row));
        let forks = left.forks;
        self.trunks.push(Trunk { left: [row].into(), right, forks, ..Trunk::default() });
        next
    }

    /// The rows on the left whose trunks block each other, so that one of them has a detour.
    pub(super) fn blocked(&self) -> Vec<usize> {
        let detours = || self.trunks.iter().filter_map(|trunk| Some((trunk, &self.trunks[trunk.continued?.0])));
        let rows = detours().flat_map(|(left, right)| {
            let others = self.trunks.iter().filter(|other| !other.right.is_disjoint(&left.left));
            left.left.iter().chain(others.flat_map(|other| other.left.intersection(&right.right)))
        });
        rows.copied().collect_vec()
    }

    /// How hard the lines are to follow: each end of a trunk counts, and crossings and detours count more.
    pub(super) fn clutter(&self) -> usize {
        let bent = || self.trunks.iter().filter(|trunk| trunk.track.is_some());
        let detour = |trunk: &Trunk| if trunk.continued.is_some() { 8 } else { 0 };
        let crossings = |own: &Trunk| -> usize {
            let (top, bottom) = own.span();
            let passing = |other: &Trunk| match other.track.map(|track| Some(track).cmp(&own.track)) {
                Some(Ordering::Equal) => 0,
                Some(Ordering::Greater) => other.left.range(top..=bottom).count(),
                Some(Ordering::Less) | None => other.right.range(top..=bottom).count(),
            };
            self.trunks.iter().map(passing).sum()
        };
        bent().map(|trunk| trunk.left.len() + trunk.right.len() + 3 * crossings(trunk) + detour(trunk)).sum()
    }

    /// The track of each trunk, with its first and its last row.
    pub(super) fn spans(&self) -> impl Iterator<Item = (usize, (usize, usize))> + '_ {
        self.trunks.iter().filter_map(|trunk| Some((trunk.track?, trunk.span())))
    }

    pub(super) fn tracks(&self) -> usize {
        self.trunks.iter().filter_map(|trunk| trunk.track).max().map_or(0, |track| track + 1)
    }

    /// The bends of the line between two pins, as pairs of track and row.
    pub(super) fn bends(&self, from: Pin, to: Pin) -> Vec<(usize, usize)> {
        let Some(trunk) = self.sources.get(&from).map(|at| &self.trunks[*at]) else { return Vec::new() };
        let Some(left) = trunk.track else { return Vec::new() };
        let (right, row) = trunk.continued.map_or((left, 0), |(at, row)| (self.trunks[at].track.unwrap_or(left), row));
        let track = |pin: Pin| if pin.right { right } else { left };
        match (track(from), track(to)) {
            (a, b) if a == b => vec![(a, from.row), (a, to.row)],
            (a, b) => vec![(a, from.row), (a, row), (b, row), (b, to.row)],
        }
    }

    /// Every cell of a trunk, as track, row and directions. A line that only crosses a trunk passes below it.
    pub(super) fn joints(&self) -> Vec<(usize, usize, u8)> {
        let mut out = Vec::new();
        for (trunk, track) in self.trunks.iter().filter_map(|trunk| Some((trunk, trunk.track?))) {
            let (top, bottom) = trunk.span();
            for row in top..=bottom {
                let arrives = |other: &Trunk| other.right.contains(&row) && other.track < Some(track);
                let merges = !trunk.forks && trunk.right.contains(&row) && self.trunks.iter().any(arrives);
                let ways = [
                    (row > top, UP),
                    (row < bottom, DOWN),
                    (trunk.left.contains(&row) || merges, LEFT),
                    (trunk.right.contains(&row), RIGHT),
                ];
                out.push((track, row, ways.iter().filter(|(on, _)| *on).map(|(_, way)| way).sum()));
            }
        }
        out
    }
}
