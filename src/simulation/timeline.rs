//! One run as time series for charts.

use serde::Serialize;

use super::build::Design;
use super::engine::{Counts, Log};
use super::fault::Fault;

/// One value for each second. A request counts at the time of its arrival.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Timeline {
    /// The start and the end of the fault.
    pub fault_ms: (f64, f64),
    pub requests: Vec<f64>,
    pub good: Vec<f64>,
    /// The services, queues and calls that receive requests.
    pub parts: Vec<PartSeries>,
}

#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct PartSeries {
    /// `service.ID`, `queue.ID` or `call.ID`.
    pub part: String,
    /// Requests per second; None for a call and for a service without a limit.
    pub capacity: Option<f64>,
    /// First attempts.
    pub load: Vec<f64>,
    pub attempts: Vec<f64>,
    /// Attempts that failed or timed out; for a call also those that its breaker or its limits stopped.
    pub failures: Vec<f64>,
    /// Waiting requests.
    pub queue: Vec<f64>,
}

impl Timeline {
    pub(super) fn new(design: &Design, fault: &Fault, log: &Log) -> Self {
        let series = |part: String, capacity, seconds: &[Counts], failures: fn(&Counts) -> u32| {
            let of = |count: fn(&Counts) -> u32| seconds.iter().map(|c| f64::from(count(c)) * design.scale).collect();
            let (load, attempts, queue) = (of(|c| c.first), of(|c| c.attempts), of(|c| c.waiting));
            PartSeries { part, capacity, load, attempts, failures: of(failures), queue }
        };
        let stations = design
            .reached()
            .map(|i| series(design.stations[i].path(), design.capacity(i), &log.stations[i].seconds, |c| c.failed));
        let calls = (0..design.calls.len()).filter(|i| design.flow.lookups[*i] > 0.0).map(|i| {
            series(format!("call.{}", design.calls[i]), None, &log.calls[i], |c| c.failed + c.stopped + c.rejected)
        });
        Self {
            fault_ms: (fault.from_ms, fault.end_ms()),
            requests: log.seconds.iter().map(|tally| tally.requests as f64 * design.scale).collect(),
            good: log.seconds.iter().map(|tally| tally.good as f64 * design.scale).collect(),
            parts: stations.chain(calls).collect(),
        }
    }

    pub fn part(&self, part: &str) -> Option<&PartSeries> {
        self.parts.iter().find(|series| series.part == part)
    }
}
