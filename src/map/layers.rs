//! Assigns the parts to columns, and orders each column so that few lines cross.

use foldhash::HashMap;

use super::graph::Graph;

/// Parts and lanes in columns. A lane is a row that is kept free for a line that passes a column.
#[derive(Debug, Clone)]
pub(super) struct Layers {
    /// The slots of each column from top to bottom. The first slots are the parts, all others are lanes.
    pub columns: Vec<Vec<usize>>,
    pub column_of: Vec<usize>,
    pub parts: usize,
    /// The slots that each link passes, with both ends.
    pub chains: Vec<Vec<usize>>,
    /// Whether each link closes a cycle, and so runs from right to left.
    pub back: Vec<bool>,
    /// The neighbours of each slot in the column to its left, and in the column to its right.
    pub sides: [Vec<Vec<usize>>; 2],
}

/// Further sweeps rarely remove a crossing.
const SWEEPS: usize = 6;

impl Layers {
    /// A column holds `rows` parts. With `wrap`, parts without callees move from a fuller column to the next one.
    pub(super) fn new(graph: &Graph, rows: usize, wrap: bool) -> Self {
        let parts = graph.parts.len();
        let mut linked = vec![false; parts];
        for link in &graph.links {
            (linked[link.from], linked[link.to]) = (true, true);
        }
        let walk = Walk::new(graph);
        let column_of = columns(graph, &walk, &linked, if wrap { rows.max(1) } else { usize::MAX });
        let count = (0..parts).filter(|v| linked[*v]).map(|v| column_of[v] + 1).max().unwrap_or(0);
        let mut layers = Self {
            columns: vec![Vec::new(); count],
            column_of,
            parts,
            chains: vec![Vec::new(); graph.links.len()],
            back: walk.back,
            sides: [vec![Vec::new(); parts], vec![Vec::new(); parts]],
        };
        layers.add_lanes(graph);
        let mut seen = vec![false; layers.column_of.len()];
        for part in walk.found.into_iter().filter(|part| linked[*part]) {
            layers.list(part, &mut seen);
        }
        layers.untangle();
        layers.add_return_lanes(graph);
        for part in (0..parts).filter(|part| !linked[*part]) {
            layers.add_unlinked(part, rows.max(1));
        }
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
    fn add_lanes(&mut self, graph: &Graph) {
        let (mut leaving, mut arriving) = (vec![0; self.parts], vec![0; self.parts]);
        for link in graph.links.iter().filter(|link| self.column_of[link.to] > self.column_of[link.from] + 1) {
            leaving[link.from] += 1;
            arriving[link.to] += 1;
        }
        let mut lanes: HashMap<(bool, usize, usize), usize> = HashMap::default();
        for (i, link) in graph.links.iter().enumerate() {
            if self.back[i] {
                continue;
            }
            let by_target = arriving[link.to] > leaving[link.from];
            let mut chain = vec![link.from];
            for column in self.column_of[link.from] + 1..self.column_of[link.to] {
                let key = (by_target, if by_target { link.to } else { link.from }, column);
                chain.push(*lanes.entry(key).or_insert_with(|| self.lane(column)));
            }
            chain.push(link.to);
            chain.windows(2).for_each(|pair| self.join(pair[0], pair[1]));
            self.chains[i] = chain;
        }
    }

    /// A link that closes a cycle returns below the columns that it spans, the shortest one innermost.
    fn add_return_lanes(&mut self, graph: &Graph) {
        let mut links: Vec<_> = graph.links.iter().enumerate().filter(|(i, _)| self.back[*i]).collect();
        links.sort_by_key(|(_, link)| self.column_of[link.from].saturating_sub(self.column_of[link.to]));
        for (i, link) in links {
            let mut lanes = Vec::new();
            for column in (self.column_of[link.to]..=self.column_of[link.from]).rev() {
                lanes.push(self.lane(column));
                self.columns[column].extend(lanes.last());
            }
            lanes.windows(2).for_each(|pair| self.join(pair[1], pair[0]));
            self.chains[i] = [vec![link.from], lanes, vec![link.to]].concat();
        }
    }

    fn add_unlinked(&mut self, part: usize, rows: usize) {
        let boxes = |column: &usize| self.columns[*column].iter().filter(|slot| **slot < self.parts).count();
        let emptiest = (0..self.columns.len()).min_by_key(boxes).filter(|column| boxes(column) < rows);
        let column = emptiest.unwrap_or(self.columns.len());
        self.columns.resize(self.columns.len().max(column + 1), Vec::new());
        self.columns[column].push(part);
        self.column_of[part] = column;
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

    /// Sorts by barycentres and swaps neighbours. An order is replaced only by one with fewer crossings.
    fn untangle(&mut self) {
        let mut rank = vec![0; self.column_of.len()];
        self.columns.iter().for_each(|column| number(column, &mut rank));
        let mut best = (self.crossings(&rank), self.columns.clone());
        for sweep in 0..SWEEPS {
            if best.0 == 0 {
                break;
            }
            let (side, count) = (sweep % 2, self.columns.len());
            for column in (0..count).map(|i| if side == 0 { i } else { count - 1 - i }) {
                let centre = |slot: usize| match self.sides[side][slot].as_slice() {
                    [] => rank[slot] as f64,
                    others => others.iter().map(|other| rank[*other]).sum::<usize>() as f64 / others.len() as f64,
                };
                self.columns[column].sort_by(|a, b| centre(*a).total_cmp(&centre(*b)));
                number(&self.columns[column], &mut rank);
            }
            while self.swap_neighbours(&mut rank) {}
            let crossings = self.crossings(&rank);
            if crossings < best.0 {
                best = (crossings, self.columns.clone());
            }
        }
        self.columns = best.1;
    }

    /// Returns whether a swap removed a crossing.
    fn swap_neighbours(&mut self, rank: &mut [usize]) -> bool {
        let mut swapped = false;
        for column in &mut self.columns {
            for i in 1..column.len() {
                let (a, b) = (column[i - 1], column[i]);
                let both = |a, b| self.sides.iter().map(|side| crossed(side, a, b, rank)).sum::<usize>();
                if both(b, a) < both(a, b) {
                    column.swap(i - 1, i);
                    rank.swap(a, b);
                    swapped = true;
                }
            }
        }
        swapped
    }

    fn crossings(&self, rank: &[usize]) -> usize {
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

/// A depth-first search from the entries.
struct Walk {
    /// The links that leave each part.
    leaving: Vec<Vec<usize>>,
    /// The parts in the order in which they were found, and in which they were finished.
    found: Vec<usize>,
    finished: Vec<usize>,
    seen: Vec<bool>,
    open: Vec<bool>,
    back: Vec<bool>,
}

impl Walk {
    fn new(graph: &Graph) -> Self {
        let count = graph.parts.len();
        let (mut leaving, mut reached) = (vec![Vec::new(); count], vec![false; count]);
        for (i, link) in graph.links.iter().enumerate() {
            leaving[link.from].push(i);
            reached[link.to] = true;
        }
        let (seen, open, back) = (vec![false; count], vec![false; count], vec![false; graph.links.len()]);
        let mut walk = Self { leaving, found: Vec::new(), finished: Vec::new(), seen, open, back };
        let mut roots: Vec<usize> = (0..count).collect();
        roots.sort_by_key(|part| (!graph.parts[*part].entry, reached[*part]));
        for root in roots {
            walk.visit(graph, root);
        }
        walk
    }

    fn visit(&mut self, graph: &Graph, part: usize) {
        if std::mem::replace(&mut self.seen[part], true) {
            return;
        }
        self.found.push(part);
        self.open[part] = true;
        for link in self.leaving[part].clone() {
            self.back[link] = self.open[graph.links[link].to];
            self.visit(graph, graph.links[link].to);
        }
        self.open[part] = false;
        self.finished.push(part);
    }
}

/// The column of each part: behind all its callers, and next to its callees where that shortens more lines.
fn columns(graph: &Graph, walk: &Walk, linked: &[bool], most: usize) -> Vec<usize> {
    let callees = |part: usize| walk.leaving[part].iter().filter(|i| !walk.back[**i]).map(|i| graph.links[*i].to);
    let (mut column, mut callers) = (vec![0; graph.parts.len()], vec![0; graph.parts.len()]);
    for &part in walk.finished.iter().rev() {
        for callee in callees(part) {
            column[callee] = column[callee].max(column[part] + 1);
            callers[callee] += 1;
        }
    }
    for &part in walk.finished.iter().filter(|part| callers[**part] == 0 && !graph.parts[**part].entry) {
        column[part] = callees(part).map(|callee| column[callee] - 1).min().unwrap_or(0);
    }
    let is_leaf = |part: &usize| walk.leaving[*part].is_empty();
    for at in 0..graph.parts.len() {
        let here: Vec<usize> = walk.found.iter().copied().filter(|v| linked[*v] && column[*v] == at).collect();
        let excess = here.len().saturating_sub(most);
        here.into_iter().rev().filter(is_leaf).take(excess).for_each(|part| column[part] += 1);
    }
    column
}
