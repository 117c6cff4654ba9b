//! Assigns the parts to columns, so that lines run from left to right.

use super::graph::Graph;
use crate::collect::CollectVec;
use crate::order::Order;

/// A depth-first search from the entries. It does not follow folded links.
pub(super) struct Walk {
    /// The links that leave each part.
    leaving: Vec<Vec<usize>>,
    /// The parts in the order in which they were found, and in which they were finished.
    pub found: Vec<usize>,
    finished: Vec<usize>,
    seen: Vec<bool>,
    open: Vec<bool>,
    /// The links that close a cycle or are folded, and so do not decide a column.
    free: Vec<bool>,
}

impl Walk {
    pub(super) fn new(graph: &Graph, folded: &[usize]) -> Self {
        let count = graph.parts.len();
        let (mut leaving, mut reached) = (vec![Vec::new(); count], vec![false; count]);
        for (i, link) in graph.links.iter().enumerate() {
            leaving[link.from].push(i);
            reached[link.to] = true;
        }
        let (seen, open) = (vec![false; count], vec![false; count]);
        let free = (0..graph.links.len()).map(|link| folded.contains(&link)).collect_vec();
        let mut walk = Self { leaving, found: Vec::new(), finished: Vec::new(), seen, open, free };
        let mut roots: Vec<usize> = (0..count).collect_vec();
        roots.order_by_key(|part| (!graph.parts[*part].entry, reached[*part]));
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
        for i in 0..self.leaving[part].len() {
            let link = self.leaving[part][i];
            self.free[link] |= self.open[graph.links[link].to];
            if !self.free[link] {
                self.visit(graph, graph.links[link].to);
            }
        }
        self.open[part] = false;
        self.finished.push(part);
    }

    /// The column of each part: behind all its callers, and a part without callers next to its callees.
    pub(super) fn columns(&self, graph: &Graph) -> Vec<usize> {
        let callees = |part: usize| self.leaving[part].iter().filter(|i| !self.free[**i]).map(|i| graph.links[*i].to);
        let (mut column, mut callers) = (vec![0; graph.parts.len()], vec![0; graph.parts.len()]);
        for &part in self.finished.iter().rev() {
            for callee in callees(part) {
                column[callee] = column[callee].max(column[part] + 1);
                callers[callee] += 1;
            }
        }
        for &part in self.finished.iter().filter(|part| callers[**part] == 0 && !graph.parts[**part].entry) {
            column[part] = callees(part).map(|callee| column[callee] - 1).min().unwrap_or(0);
        }
        column
    }

    /// Moves parts without callees from each column that has more than `most` parts to the next one.
    pub(super) fn wrap(&self, column: &mut [usize], linked: &[bool], most: usize) {
        let is_leaf = |part: &usize| self.leaving[*part].is_empty();
        for at in 0..column.len() {
            let here: Vec<usize> = self.found.iter().copied().filter(|v| linked[*v] && column[*v] == at).collect_vec();
            let excess = here.len().saturating_sub(most);
            here.into_iter().rev().filter(is_leaf).take(excess).for_each(|part| column[part] += 1);
        }
    }
}

/// A graph with fewer columns is never folded.
const DEEP: usize = 7;

/// The links that run back to the left if a deep graph is folded, as a long line of text is; none if it is not deep.
///
/// A fold moves one part next to its first caller, or to the first column. It must save more than its lines cost.
pub(super) fn folds(graph: &Graph) -> Vec<usize> {
    let count = |column: &[usize]| column.iter().max().map_or(0, |last| last + 1);
    let mut folded = Vec::new();
    loop {
        let column = Walk::new(graph, &folded).columns(graph);
        if count(&column) < DEEP {
            return folded;
        }
        let mut best: Option<(usize, Vec<usize>)> = None;
        for part in 0..graph.parts.len() {
            let from = |link: &usize| column[graph.links[*link].from];
            let own = (0..graph.links.len()).filter(|i| graph.links[*i].to == part && from(i) < column[part]);
            let first = own.clone().map(|link| from(&link)).min();
            let later: Vec<usize> = own.clone().filter(|link| Some(from(link)) > first).collect_vec();
            for (links, toll) in [(later, 0), (own.collect_vec(), 2)].into_iter().filter(|(links, _)| !links.is_empty())
            {
                let all = [folded.as_slice(), &links].concat();
                let cost = 2 * count(&Walk::new(graph, &all).columns(graph)) + links.len() + toll;
                if cost < best.as_ref().map_or(2 * count(&column), |(cost, _)| *cost) {
                    best = Some((cost, all));
                }
            }
        }
        match best {
            Some((_, all)) => folded = all,
            None => return folded,
        }
    }
}
