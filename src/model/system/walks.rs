//! Walks over the call graph: reachability, topological order and paths.
//!
//! Services and calls are identified by their position in the file.

use crate::text::{Joined, Phrase};
use foldhash::HashSet;

use super::flow::Link;
use super::graph::CallGraph;
use crate::collect::CollectVec;
use crate::order::Order;

/// A service that a search has reached.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Visit {
    pub service: usize,
    /// The call that reached it first; None for the start.
    pub call: Option<usize>,
}

impl CallGraph {
    /// The services reachable from `start`, breadth first and with `start` as the first.
    ///
    /// `follow` gets each call of each reached service once, with its caller and callee, and decides whether it counts.
    pub(crate) fn reachable(&self, start: usize, follow: impl FnMut(usize, (usize, usize)) -> bool) -> Vec<Visit> {
        self.newly_reachable(start, &mut vec![false; self.services.len()], follow)
    }

    /// Like [`Self::reachable`], but skips and extends `visited`, so that many searches take linear time together.
    pub(crate) fn newly_reachable(
        &self,
        start: usize,
        visited: &mut [bool],
        mut follow: impl FnMut(usize, (usize, usize)) -> bool,
    ) -> Vec<Visit> {
        if std::mem::replace(&mut visited[start], true) {
            return Vec::new();
        }
        let mut visits = vec![Visit { service: start, call: None }];
        let mut next = 0;
        while let Some(&Visit { service, .. }) = visits.get(next) {
            next += 1;
            for &call in &self.outgoing[service] {
                let Some((from, to)) = self.ends[call] else { continue };
                if follow(call, (from, to)) && !std::mem::replace(&mut visited[to], true) {
                    visits.push(Visit { service: to, call: Some(call) });
                }
            }
        }
        visits
    }

    /// The calls in topological order: all calls to a service precede those that it makes. File order if there is a cycle.
    pub(crate) fn callers_first(&self) -> std::slice::Iter<'_, Link> {
        self.links.iter()
    }

    /// The reverse of [`Self::callers_first`], for values that propagate from a callee to its callers.
    pub(crate) fn callees_first(&self) -> impl Iterator<Item = &Link> {
        self.links.iter().rev()
    }

    /// The calls from an entry to a service, given the last call of the path to each service.
    pub(crate) fn path_to(&self, mut service: usize, last_call: impl Fn(usize) -> Option<usize>) -> Vec<usize> {
        let mut calls = Vec::new();
        while let Some(call) = last_call(service) {
            calls.push(call);
            match self.ends[call] {
                Some((from, _)) if calls.len() <= self.services.len() => service = from,
                _ => break,
            }
        }
        calls.reverse();
        calls
    }

    /// The worst paths over all entries: the calls of each path in order, and its product of attempts.
    pub fn worst_paths(&self, count: usize) -> Vec<(Vec<usize>, f64)> {
        let mut listed = HashSet::default();
        let paths = self.flows.iter().flat_map(|flow| flow.worst_paths(count));
        let mut paths = paths.filter(|(calls, _)| listed.insert(calls.clone())).collect_vec();
        paths.order_by(|a, b| b.1.total_cmp(&a.1));
        paths.truncate(count);
        paths
    }

    /// The services along a path: "gateway > orders > payments".
    pub(crate) fn path_text(&self, calls: &[usize]) -> Phrase {
        let ends = || calls.iter().filter_map(|call| self.ends[*call]);
        self.chain_text(ends().take(1).map(|(from, _)| from).chain(ends().map(|(_, to)| to)))
    }

    /// The first call from each service of the cycle to the next; empty without a cycle.
    pub(crate) fn cycle_calls(&self) -> impl Iterator<Item = usize> {
        let callees = self.cycle.iter().skip(1).chain(self.cycle.first());
        self.cycle.iter().zip(callees).filter_map(|(from, to)| {
            self.outgoing[*from].iter().copied().find(|call| self.ends[*call] == Some((*from, *to)))
        })
    }

    /// The services of the cycle, back to the first: "orders > payments > orders".
    pub(crate) fn cycle_text(&self) -> Phrase {
        self.chain_text(self.cycle.iter().chain(self.cycle.first()).copied())
    }

    fn chain_text(&self, services: impl Iterator<Item = usize>) -> Phrase {
        services.map(|service| self.services[service]).joined(" > ")
    }
}
