//! One run as time series for charts.

use serde::Serialize;

use dsbench_simulation::{Counts, Log};

use super::build::Design;
use super::fault::Fault;
use crate::collect::CollectVec;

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
    /// The instances in service, as a share of the stated ones; empty where none leaves or joins by itself.
    #[serde(skip)]
    pub serving: Vec<f64>,
}

impl Timeline {
    pub(super) fn new(design: &Design, fault: &Fault, log: &Log) -> Self {
        let series = |part: String, capacity, seconds: &[Counts], failures: fn(&Counts) -> u32| {
            let of =
                |count: fn(&Counts) -> u32| seconds.iter().map(|c| f64::from(count(c)) * design.scale).collect_vec();
            let (load, attempts, queue) = (of(|c| c.first), of(|c| c.attempts), of(|c| c.waiting));
            PartSeries { part, capacity, load, attempts, failures: of(failures), queue, serving: Vec::new() }
        };
        let stations = design.reached().map(|i| {
            let (model, seconds) = (&design.model.stations[i], &log.stations[i].seconds);
            let shares = seconds.iter().filter(|_| model.instances.is_some());
            let serving = shares.map(|c| f64::from(c.serving) / f64::from(model.replicas)).collect_vec();
            PartSeries { serving, ..series(design.stations[i].path(), design.capacity(i), seconds, |c| c.failed) }
        });
        let calls = (0..design.calls.len()).filter(|i| design.flow.lookups[*i] > 0.0).map(|i| {
            series(format!("call.{}", design.calls[i]), None, &log.calls[i], |c| c.failed + c.stopped + c.rejected)
        });
        Self {
            fault_ms: (fault.from_ms, fault.end_ms()),
            requests: log.seconds.iter().map(|tally| tally.requests as f64 * design.scale).collect_vec(),
            good: log.seconds.iter().map(|tally| tally.good as f64 * design.scale).collect_vec(),
            parts: stations.chain(calls).collect_vec(),
        }
    }

    /// The share of the instances of a part that are in service, if it ever changes.
    pub(crate) fn serving(&self, part: &str) -> Option<&[f64]> {
        Some(&self.part(part)?.serving[..]).filter(|shares| shares.iter().any(|share| *share != 1.0))
    }

    pub fn part(&self, part: &str) -> Option<&PartSeries> {
        self.parts.iter().find(|series| series.part == part)
    }
}
