//! The slots of each column: its parts, and lanes for the lines that pass it.

use foldhash::HashMap;

use super::columns::Walk;
use super::graph::Graph;
use crate::collect::CollectVec;

/// Parts and lanes in columns. A lane is a row that is kept free for a line that passes a column.
#[derive(Debug, Clone)]
pub(super) struct Layers {
    /// The slots of each column from top to bottom. The first slots are the parts, all others are lanes.
    pub columns: Vec<Vec<usize>>,
    pub column_of: Vec<usize>,
    pub parts: usize,
    /// The slots that each link passes, with both ends.
    pub chains: Vec<Vec<usize>>,
    /// Whether each link runs from right to left, because it closes a cycle or is folded.
    pub back: Vec<bool>,
    /// The neighbours of each slot in the column to its left, and in the column to its right.
    pub sides: [Vec<Vec<usize>>; 2],
    /// The pairs of lines that cross, if no trunks are shared.
    pub crossings: usize,
    /// The parts without links, until they get a place.
    unlinked: Vec<usize>,
}

/// The choices in arranging a graph.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Choices {
    /// Parts without callees move from a column with more parts than this to the next one.
    pub wrap: Option<usize>,
    /// Long links share lanes only if they span the same columns, which takes more rows and can save crossings.
    pub apart: bool,
}

impl Layers {
    /// `before` has the rows that parts had in an earlier layout, whose order is kept if that is not much worse.
    pub(super) fn new(graph: &Graph, folded: &[usize], choices: Choices, before: &[Option<usize>]) -> Self {
        let Choices { wrap, apart } = choices;
        let parts = graph.parts.len();
        let mut linked = vec![false; parts];
        for link in &graph.links {
            (linked[link.from], linked[link.to]) = (true, true);
        }
        let walk = Walk::new(graph, folded);
        let mut column_of = walk.columns(graph);
        if let Some(rows) = wrap {
            walk.wrap(&mut column_of, &linked, rows.max(1));
        }
        let count = (0..parts).filter(|v| linked[*v]).map(|v| column_of[v] + 1).max().unwrap_or(0);
        let mut layers = Self {
            columns: vec![Vec::new(); count],
            back: graph.links.iter().map(|link| column_of[link.from] >= column_of[link.to]).collect_vec(),
            column_of,
            parts,
            crossings: 0,
            unlinked: (0..parts).filter(|part| !linked[*part]).collect_vec(),
            chains: vec![Vec::new(); graph.links.len()],
            sides: [vec![Vec::new(); parts], vec![Vec::new(); parts]],
        };
        layers.add_lanes(graph, apart);
        let (returns, turns) = layers.add_return_lanes(graph);
        let mut seen = vec![false; layers.column_of.len()];
        for part in walk.found.into_iter().filter(|part| linked[*part]) {
            // A folded line comes from above, and one that closes a cycle from below.
            let folded = returns.iter().filter(|(to, _)| *to == part && !seen[part]).map(|(_, lane)| *lane);
            folded.collect_vec().into_iter().chain([part]).for_each(|slot| layers.list(slot, &mut seen));
        }
        (0..seen.len()).skip(parts).for_each(|lane| layers.list(lane, &mut seen));
        layers.untangle(before.is_empty());
        layers.keep_order(before);
        layers.remove(&turns);
        layers
    }

    fn lane(&mut self, column: usize) -> usize {
        self.column_of.push(column);
        self.sides.iter_mut().for_each(|side| side.push(Vec::new()));
        self.column_of.len() - 1
    }

    fn join(&mut self, left: usize, right: usize) {
        if !self.sides[1][left].contains(&right) {
            self.sides[1][left].push(right);
            self.sides[0][right].push(left);
        }
    }

    /// Long links share their lanes if they have the same source or the same target, whichever saves more.
    fn add_lanes(&mut self, graph: &Graph, apart: bool) {
        let (mut leaving, mut arriving) = (vec![0; self.parts], vec![0; self.parts]);
        for link in graph.links.iter().filter(|link| self.column_of[link.to] > self.column_of[link.from] + 1) {
            leaving[link.from] += 1;
            arriving[link.to] += 1;
        }
        let mut lanes: HashMap<(bool, usize, Option<usize>, usize), usize> = HashMap::default();
        for (i, link) in graph.links.iter().enumerate() {
            if self.back[i] {
                continue;
            }
            let by_target = arriving[link.to] > leaving[link.from];
            let mut chain = vec![link.from];
            for column in self.column_of[link.from] + 1..self.column_of[link.to] {
                let (own, other) = if by_target { (link.to, link.from) } else { (link.from, link.to) };
                let key = (by_target, own, apart.then(|| self.column_of[other]), column);
                chain.push(*lanes.entry(key).or_insert_with(|| self.lane(column)));
            }
            chain.push(link.to);
            chain.windows(2).for_each(|pair| self.join(pair[0], pair[1]));
            self.chains[i] = chain;
        }
    }

    /// Links that run to the left share their lanes if they have the same target. Returns each target with its
    /// last lane, and the turns: temporary slots beside both ends of a line, which keep each end close to its lane.
    fn add_return_lanes(&mut self, graph: &Graph) -> (Vec<(usize, usize)>, Vec<usize>) {
        let (mut returns, mut turns) = (Vec::new(), Vec::new());
        let mut known: HashMap<(usize, usize), usize> = HashMap::default();
        for (i, link) in graph.links.iter().enumerate() {
            if !self.back[i] {
                continue;
            }
            let (left, right) = (self.column_of[link.to], self.column_of[link.from]);
            let lane = |column| *known.entry((link.to, column)).or_insert_with(|| self.lane(column));
            let lanes: Vec<usize> = (left..=right).rev().map(lane).collect_vec();
            lanes.windows(2).for_each(|pair| self.join(pair[1], pair[0]));
            let (first, last) = (lanes[0], lanes[right - left]);
            if right + 1 < self.columns.len() {
                let turn = self.lane(right + 1);
                self.join(link.from, turn);
                self.join(first, turn);
                turns.push(turn);
            }
            if left > 0 && !returns.contains(&(link.to, last)) {
                let turn = self.lane(left - 1);
                self.join(turn, link.to);
                self.join(turn, last);
                turns.push(turn);
            }
            returns.push((link.to, last));
            self.chains[i] = [vec![link.from], lanes, vec![link.to]].concat();
        }
        (returns, turns)
    }

    fn remove(&mut self, slots: &[usize]) {
        for others in self.columns.iter_mut().chain(self.sides.iter_mut().flatten()) {
            others.retain(|slot| !slots.contains(slot));
        }
    }

    /// The layers with each part without links in the emptiest column that has fewer than `rows` parts, or in a new one.
    pub(super) fn completed(&self, rows: usize) -> Self {
        let mut all = self.clone();
        for part in std::mem::take(&mut all.unlinked) {
            let boxes = |column: &usize| all.columns[*column].iter().filter(|slot| **slot < all.parts).count();
            let emptiest = (0..all.columns.len()).min_by_key(boxes).filter(|column| boxes(column) < rows.max(1));
            let column = emptiest.unwrap_or(all.columns.len());
            all.columns.resize(all.columns.len().max(column + 1), Vec::new());
            all.columns[column].push(part);
            all.column_of[part] = column;
        }
        all
    }

    /// The first order is depth first, which follows the file and draws a tree without crossings.
    fn list(&mut self, slot: usize, seen: &mut [bool]) {
        if !std::mem::replace(&mut seen[slot], true) {
            self.columns[self.column_of[slot]].push(slot);
            for next in self.sides[1][slot].clone() {
                self.list(next, seen);
            }
        }
    }
}
