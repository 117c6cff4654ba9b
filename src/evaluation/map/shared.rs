//! Parts that much of a system depends on, such as a flag service. Lines to them would cross all others, so they are
//! drawn as connectors: the part and each of its callers carry the same sign.

use super::columns::Walk;
use super::graph::Graph;
use crate::collect::CollectVec;
use crate::order::Order;

/// The sign of each shared part.
const SIGNS: [char; 3] = ['*', '^', '&'];

/// Fewer callers, or callers in fewer columns, are joined by lines that are easy to follow.
const CALLERS: usize = 7;
const COLUMNS: usize = 3;

/// The shared parts with their signs, the most called first.
pub(super) fn find(graph: &Graph) -> Vec<(usize, char)> {
    let callers = |part: usize| graph.links.iter().filter(move |link| link.to == part).map(|link| link.from);
    let is_leaf = |part: &usize| !graph.parts[*part].entry && graph.links.iter().all(|link| link.from != *part);
    let mut found: Vec<usize> =
        (0..graph.parts.len()).filter(|part| callers(*part).count() >= CALLERS).filter(is_leaf).collect_vec();
    if !found.is_empty() {
        let depth = Walk::new(graph, &[]).columns(graph);
        let columns = |part: usize| callers(part).map(|from| depth[from]).collect::<foldhash::HashSet<_>>().len();
        found.retain(|part| columns(*part) >= COLUMNS);
        found.order_by_key(|part| std::cmp::Reverse(callers(*part).count()));
    }
    found.into_iter().zip(SIGNS).collect_vec()
}
