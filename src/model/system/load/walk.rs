//! Carries the requests of all sources from callers to callees.

use super::routes::Routes;
use super::uses::Use;

/// The circumstances that hold requests back on their way, or add to them.
pub(crate) trait Limits {
    /// The requests per second of a source.
    fn rate_of(&self, source: usize) -> f64;

    /// The share of the requests at a part that go on to make its calls. All its callers are in `rates` by then.
    fn admit(&mut self, part: usize, rates: &Rates) -> f64;

    /// The share of the attempts on an edge that arrive.
    fn leave(&mut self, edge: usize, per_s: f64) -> f64;

    /// The attempts of each call.
    fn attempts(&self, source: usize, edge: usize) -> f64;

    /// Whether no cache answers calls of an edge.
    fn is_cold(&self, edge: usize) -> bool;
}

/// Requests per second that arrive at each part, before its own limits.
#[derive(Debug, Clone, Default)]
pub(crate) struct Rates {
    /// By source, and within that by part.
    pub by_source: Vec<Vec<f64>>,
    /// The reads and the writes, for a dataset.
    pub operations: Vec<[f64; 2]>,
    /// The reads that caches further up have answered, and that the mix of a workload still counts.
    hits: Vec<Vec<f64>>,
}

impl Rates {
    pub fn at(&self, part: usize) -> f64 {
        self.by_source.iter().map(|rates| rates[part]).sum()
    }

    fn clear(&mut self, sources: usize, parts: usize) {
        for table in [&mut self.by_source, &mut self.hits] {
            table.resize(sources, Vec::new());
            for row in table {
                row.clear();
                row.resize(parts, 0.0);
            }
        }
        self.operations.clear();
        self.operations.resize(parts, [0.0; 2]);
    }

    /// Adds the calls that so many requests of a source make from one part to another.
    fn send(&mut self, source: usize, [from, to]: [usize; 2], requests: f64, used: Use) {
        let rates = &mut self.by_source[source];
        // Retries on a deep path would overflow.
        rates[to] = (rates[to] + requests * used.warm).min(1e100);
        let hits = self.hits[source][from];
        let uncached = if hits > 0.0 { 1.0 + hits / rates[from] } else { 1.0 };
        let writes = (used.writes * uncached).min(used.warm);
        if 0.0 < used.writes && used.writes < used.cold {
            self.hits[source][to] += requests * (uncached * used.cold - used.warm);
        }
        self.operations[to][0] += requests * (used.warm - writes);
        self.operations[to][1] += requests * writes;
    }
}

/// Replaces `rates`, whose memory serves all passes of a caller.
pub(crate) fn walk(routes: &Routes, limits: &mut impl Limits, rates: &mut Rates) {
    rates.clear(routes.sources.len(), routes.parts.len());
    for (number, source) in routes.sources.iter().enumerate() {
        rates.by_source[number][source.entry] = limits.rate_of(number);
    }
    let mut sending = vec![(0.0, Use::default()); routes.sources.len()];
    for &from in &routes.order {
        let part = &routes.parts[from];
        let share = limits.admit(from, rates);
        if let Some(holder) = part.loaded_holder() {
            for own in &mut rates.by_source {
                own[holder] += own[from];
                // A message is written, and a cache is read.
                rates.operations[holder][usize::from(part.is_queue)] += own[from];
            }
        }
        for edge in part.edges.clone() {
            let is_cold = limits.is_cold(edge);
            let mut per_s = 0.0;
            for (source, own) in routes.sources.iter().enumerate() {
                let requests = rates.by_source[source][from] * share * limits.attempts(source, edge);
                let used = if is_cold { own.uses[edge].without_caches() } else { own.uses[edge] };
                per_s += requests * used.warm;
                sending[source] = (requests, used);
            }
            let passed = limits.leave(edge, per_s);
            for (source, (requests, used)) in sending.iter().enumerate() {
                rates.send(source, [from, routes.edges[edge].to], requests * passed, *used);
            }
        }
    }
}
