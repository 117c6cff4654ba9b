//! The most amplified path to a service, with its inputs. D20 and D23 read it.

use foldhash::HashMap;

use crate::evaluation::numbers::prelude::*;
use crate::model::system::flow::Path;

/// The most amplified paths to all services.
pub(super) struct Paths {
    /// For each flow, the path to each service.
    of: Vec<Vec<Path>>,
    /// For each service, the flow with the most amplified path.
    worst: Vec<usize>,
}

impl Paths {
    /// None where the calls form a cycle, or where nothing calls anything.
    pub fn new(w: &System<'_>) -> Option<Self> {
        let of: Vec<Vec<Path>> = w.graph.flows.iter().map(|f| f.paths(&w.graph)).collect_vec();
        let factor = |flow: usize, service: usize| of[flow][service].factor;
        let worst = |v: usize| (0..of.len()).rev().max_by(|a, b| factor(*a, v).total_cmp(&factor(*b, v)));
        let worst = (0..w.graph.services.len()).map(worst).collect::<Option<_>>()?;
        Some(Self { of, worst })
    }

    pub fn to(&self, service: usize) -> &Path {
        &self.of[self.worst[service]][service]
    }

    /// The calls of the most amplified path, from the entry service down, as places in the file.
    pub fn calls(&self, w: &System<'_>, service: usize) -> Vec<usize> {
        let paths = &self.of[self.worst[service]];
        w.graph.path_to(service, |at| paths[at].last)
    }
}

/// The inputs of the load that calls make. Paths share those of their common beginning.
pub(super) struct PathInputs<'w> {
    system: &'w System<'w>,
    budgets: bool,
    /// For a flow and a call, those of the path down to this call.
    begun: HashMap<(usize, usize), Provenance>,
}

impl<'w> PathInputs<'w> {
    pub fn new(system: &'w System<'w>, budgets: bool) -> Self {
        Self { system, budgets, begun: HashMap::default() }
    }

    fn look_up(&self, number: usize) -> Provenance {
        let mut t = self.system.trace();
        if let Some(c) = self.system.call_at(number) {
            c.take_retry(&mut t);
            c.take_share(&mut t);
            if self.budgets {
                c.take_budget(&mut t);
            }
        }
        // A missing input of one call does not make the path unknown.
        t.missing.clear();
        t
    }

    /// The inputs of the path to a service, and of one other call above the service with default attempts.
    pub fn to(&mut self, service: usize, paths: &Paths, calls: &[usize]) -> Provenance {
        let flow = paths.worst[service];
        let known = calls.iter().rposition(|call| self.begun.contains_key(&(flow, *call)));
        let mut t = known.map_or_else(|| self.system.trace(), |at| self.begun[&(flow, calls[at])].clone());
        for call in &calls[known.map_or(0, |at| at + 1)..] {
            t.extend(&self.look_up(*call));
            self.begun.insert((flow, *call), t.clone());
        }
        if let Some(other) = paths.to(service).default.filter(|d| !calls.contains(d)) {
            t.extend(&self.look_up(other));
        }
        t
    }
}
