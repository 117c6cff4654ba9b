//! The flow of requests through the call graph: the load on each service and the most amplified paths.

use super::graph::CallGraph;
use super::retry::Retry;
use crate::collect::CollectVec;
use crate::formulas::retry::{Edge, Graph, GraphError, Loads, Rank};

/// Calls for one request of the caller, by the place of the call in the file; 0 where it is not made.
#[derive(Debug, Clone, PartialEq)]
pub struct Calls {
    pub made: Vec<f64>,
    /// The same with empty caches before the callee.
    pub cold: Vec<f64>,
}

/// The requests of the workloads that make the same calls.
#[derive(Debug, Clone)]
pub struct Flow {
    /// The workloads, by place in the file; none where one request a second enters at services that no workload reaches.
    pub workloads: Vec<usize>,
    pub calls: Calls,
    /// Requests per second at the peak, for each service.
    pub loads: Loads,
    graph: Graph,
    /// The call of each edge of the graph.
    edges: Vec<usize>,
    entries: Vec<usize>,
    /// Requests per second that enter at each service.
    demand: Vec<f64>,
}

/// The most amplified path to a service.
#[derive(Debug, Clone, Copy, Default)]
pub struct Path {
    /// Product of attempts and calls per request along the path; 0 if the service is unreachable.
    pub factor: f64,
    /// Last call of the path.
    pub last: Option<usize>,
    /// First call on any path to the service with default attempts.
    pub default: Option<usize>,
}

/// A call between two services that exist.
#[derive(Debug, Clone, Copy)]
pub struct Link {
    /// The position of the call in the file.
    pub call: usize,
    pub from: usize,
    pub to: usize,
    pub retry: Retry,
    /// The probability that an attempt fails: the unavailability of the callee.
    pub failure: f64,
    /// Whether its attempts are stated.
    pub stated: bool,
}

impl Flow {
    /// Sends requests from the entries, each with its rate, through the calls.
    pub(super) fn new(
        workloads: Vec<usize>,
        calls: Calls,
        services: usize,
        links: &[Link],
        entering: &[(usize, f64)],
    ) -> Result<Self, GraphError> {
        let made = || links.iter().filter(|l| calls.made[l.call] > 0.0);
        let edge = |l: &Link| Edge {
            calls_per_request: calls.made[l.call],
            budget: l.retry.is_limited().then(|| l.retry.within_budget() - 1.0),
            failure: l.failure,
            ..Edge::new(l.from, l.to, l.retry.requests)
        };
        let graph = Graph::new(services, made().map(edge).collect_vec())?;
        let mut demand = vec![0.0; services];
        for (entry, rate) in entering {
            demand[*entry] += rate;
        }
        let mut entries: Vec<usize> = entering.iter().map(|(entry, _)| *entry).collect_vec();
        entries.sort_unstable();
        entries.dedup();
        let loads = graph.loads(&demand)?;
        Ok(Self { workloads, edges: made().map(|l| l.call).collect_vec(), calls, loads, graph, entries, demand })
    }

    /// The same where clients retry. `entering` has the rate at each entry if all their attempts fail.
    pub(super) fn with_client_retries(mut self, entering: &[(usize, f64)]) -> Result<Self, GraphError> {
        let mut demand = vec![0.0; self.demand.len()];
        for (entry, rate) in entering {
            demand[*entry] += rate;
        }
        let retried = self.graph.loads(&demand)?;
        self.loads.worst = retried.worst;
        self.loads.budgeted = retried.budgeted;
        Ok(self)
    }

    /// Requests per second at a service when a share of the attempts to call it fails; with `budgets`, as far as retry budgets
    /// allow.
    pub fn load_if(&self, service: usize, failing: f64, budgets: bool) -> f64 {
        self.graph.load_if(&self.demand, service, failing, budgets)
    }

    /// Whether any of its requests arrive at a service.
    pub(crate) fn reaches(&self, service: usize) -> bool {
        self.loads.base[service] > 0.0
    }

    /// Requests that each service receives for one that enters, first attempts only.
    pub fn for_one(&self, entry: usize) -> Vec<f64> {
        self.graph.for_one(entry, |_| true)
    }

    /// Beyond this number, a path is listed only for a call that no worse path has.
    const RANKED: usize = 16;

    /// The paths with the highest products of attempts: their calls in order, by place in the file.
    pub fn worst_paths(&self, count: usize) -> impl Iterator<Item = (Vec<usize>, f64)> {
        let mut paths = self.graph.worst_paths(&self.entries, count.min(Self::RANKED), Rank::Attempts);
        if count > Self::RANKED {
            paths.extend(self.graph.distinct_paths(&self.entries, count));
        }
        paths.into_iter().map(|p| (p.edges.iter().map(|e| self.edges[*e]).collect_vec(), p.attempts))
    }

    /// The most amplified path to each service.
    pub fn paths(&self, g: &CallGraph) -> Vec<Path> {
        let mut paths = vec![Path::default(); g.services.len()];
        self.entries.iter().for_each(|entry| paths[*entry].factor = 1.0);
        for link in g.callers_first().filter(|l| self.calls.made[l.call] > 0.0) {
            let here = paths[link.from];
            if here.factor <= 0.0 {
                continue;
            }
            let factor = here.factor * f64::from(link.retry.requests) * self.calls.made[link.call];
            let next = &mut paths[link.to];
            if factor > next.factor {
                (next.factor, next.last) = (factor.min(1e300), Some(link.call));
            }
            next.default = next.default.or(here.default).or((!link.stated).then_some(link.call));
        }
        paths
    }
}
