//! The usual times of the path of one source, as the walk needs them.
//!
//! The walk combines mean times, so that it can add queues, retries and stalls. That misses how tails add up, so each service
//! is raised to the time of its path without a failure, and keeps that difference as far as its calls are answered.

use super::model::Link;
use crate::evaluation::numbers::prelude::*;

/// A difference below this share of the time of a service is left out.
const NEGLIGIBLE: f64 = 0.02;

/// In ms.
#[derive(Debug, Clone, Copy, Default)]
struct PartTimes {
    whole: f64,
    waits: f64,
    /// The sum of the waits for its single edges.
    edges: f64,
}

#[derive(Debug)]
pub(super) struct PathTimes {
    parts: Vec<PartTimes>,
    /// By edge: the wait of a request for it, ms.
    edges_ms: Vec<f64>,
    /// By part: the time by which the walk falls short of the path without a failure, ms.
    pub shortfalls_ms: Vec<f64>,
}

impl PathTimes {
    pub fn new(w: &System<'_>, source: FieldRef, links: &[Link]) -> Self {
        let network = w.network();
        let mut own = Self {
            parts: vec![PartTimes::default(); network.parts.len()],
            edges_ms: vec![0.0; links.len()],
            shortfalls_ms: vec![0.0; network.parts.len()],
        };
        let Some(times) = w.usual_times(w.workloads().position(|x| x.at == source)) else { return own };
        // Stores are left out, because the walk counts the way to a leader on the call.
        for (service, s) in w.services().enumerate() {
            if times.waits[service] > 0.0
                && let Some(part) = network.part(&s.at)
            {
                own.parts[part].whole = times.whole[service];
                own.parts[part].waits = times.waits[service];
            }
        }
        for (edge, link) in links.iter().enumerate() {
            own.edges_ms[edge] = link.edge.call.map_or(0.0, |call| times.calls[call]);
            own.parts[link.edge.from].edges += own.edges_ms[edge];
        }
        own
    }

    pub fn has_waits(&self) -> bool {
        self.parts.iter().any(|part| part.waits > 0.0)
    }

    /// The difference to the wait that the walk has found for a healthy part, ms.
    pub fn shortfall_ms(&self, part: usize, walked_ms: f64) -> f64 {
        let PartTimes { whole, waits, .. } = self.parts[part];
        if waits - walked_ms > NEGLIGIBLE * whole { waits - walked_ms } else { 0.0 }
    }

    /// The share by which an edge changes that difference, if some of its calls fail and the others are so many times
    /// slower. `limit_ms` is the time after which all its calls have timed out.
    pub fn change(&self, edge: usize, from: usize, failed: f64, slowdown: f64, limit_ms: f64) -> f64 {
        let ms = self.edges_ms[edge];
        if ms <= 0.0 {
            return 0.0;
        }
        let factor = (1.0 - failed) * slowdown.min((limit_ms / ms).max(1.0));
        (factor - 1.0) * ms / self.parts[from].edges
    }
}
