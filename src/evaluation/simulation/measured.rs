//! The measured values of one run.

use serde::Serialize;

use dsbench_simulation::model::{Plan, Time};
use dsbench_simulation::{Counts, LAST_SECONDS, Log, Tally};

use super::build::{Design, rate_limit};

/// The share of good requests from which a system counts as working.
pub(super) const WORKING: f64 = 0.9;

/// Counts are those of the real system. Queues and attempts are those of the watched part.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Measured {
    pub seed: u64,
    pub recovers: bool,
    /// From the end of the fault to the end of the last interval of 2 s with too few good requests.
    pub recovery_ms: f64,
    /// From the end of the fault until no request waits.
    pub drain_ms: Option<f64>,
    pub peak_queue: f64,
    pub fault_success: f64,
    pub fault_attempts: f64,
    pub fault_amplification: f64,
    pub end_success: f64,
    pub end_amplification: f64,
    /// Requests since the start of the fault that are not good.
    pub failed: f64,
    pub requests: f64,
    /// The mean response time of the good requests.
    pub response_ms: Option<f64>,
    pub duration_ms: f64,
}

/// The last seconds of a series.
pub(super) fn last<T>(seconds: &[T]) -> &[T] {
    &seconds[seconds.len().saturating_sub(LAST_SECONDS)..]
}

/// Whether a station ends the seconds with far more waiting requests than chance explains.
pub(super) fn has_backlog(design: &Design, station: usize, seconds: &[Counts]) -> bool {
    let model = &design.model.stations[station];
    let usual = 10.0 * f64::from(model.replicas) + model.capacity().unwrap_or(f64::MAX) / 4.0;
    seconds.last().is_some_and(|end| f64::from(end.waiting) > usual)
}

/// The capacity of the real station that its attempts in some seconds leave. Near the capacity chance would decide that, so
/// attempts within three standard deviations of the usual load count as that load.
pub(super) fn spare(design: &Design, station: usize, seconds: &[Counts]) -> Option<f64> {
    let (model, length, usual) = (&design.model.stations[station], seconds.len() as f64, design.flow.admitted[station]);
    let attempts = seconds.iter().map(|counts| f64::from(counts.attempts)).sum::<f64>() / length;
    let attempts = attempts.min(rate_limit(&model.gates, model.replicas));
    let per_s = if (attempts - usual).abs() <= 3.0 * (usual / length).sqrt() { usual } else { attempts };
    Some(design.most_capacity(station)? * (1.0 - design.share_of_capacity(station, per_s))).filter(|spare| *spare > 0.0)
}

/// Whether a station ends with a backlog that is no smaller than in the middle of the run, and still grows.
fn falls_behind(design: &Design, station: usize, seconds: &[Counts]) -> bool {
    let waiting = |second: usize| seconds.get(second).map_or(0, |counts| counts.waiting);
    let end = waiting(seconds.len().saturating_sub(1));
    let is_large = f64::from(end) > 5.0 * design.flow.normal[station] && has_backlog(design, station, seconds);
    is_large && end >= waiting(seconds.len() * 3 / 4) && end >= waiting(seconds.len().saturating_sub(LAST_SECONDS))
}

/// Whether the last requests are good, the clients of a herd have succeeded, and every station keeps up.
pub(super) fn recovers(design: &Design, log: &Log) -> bool {
    !log.is_lost
        && Tally::sum(last(&log.seconds)).share().min(log.herd.share()) >= WORKING
        && !design
            .reached()
            .any(|i| !design.stations[i].levels_peaks && falls_behind(design, i, &log.stations[i].seconds))
}

fn ms(time: Time) -> f64 {
    time as f64 / 1e6
}

pub(super) fn recovery_ms(plan: &Plan, log: &Log) -> f64 {
    let last_bad = log.seconds.chunks(2).rposition(|pair| Tally::sum(pair).share() < WORKING);
    last_bad.map_or(0.0, |pair| ((2 * pair + 2).min(log.seconds.len()) as f64 * 1000.0 - ms(plan.fault.1)).max(0.0))
}

impl Measured {
    pub(super) fn new(design: &Design, plan: &Plan, log: &Log, watch: usize, seed: u64) -> Self {
        let (station, end, all) = (&log.stations[watch], Tally::sum(last(&log.seconds)), Tally::sum(&log.seconds));
        let end_attempts: u64 = last(&station.seconds).iter().map(|counts| u64::from(counts.attempts)).sum();
        let real = |count: u64| count as f64 * design.scale;
        Self {
            seed,
            recovers: recovers(design, log),
            recovery_ms: recovery_ms(plan, log),
            drain_ms: station.drained.map(|at| ms(at - plan.fault.1).round()),
            peak_queue: real(station.peak_queue.into()),
            fault_success: log.during_fault.share(),
            fault_attempts: real(station.fault_attempts),
            fault_amplification: station.fault_attempts as f64 / log.during_fault.requests.max(1) as f64,
            end_success: end.share(),
            end_amplification: end_attempts as f64 / end.requests.max(1) as f64,
            failed: real(log.since_fault.requests - log.since_fault.good),
            requests: real(all.requests),
            response_ms: (all.good > 0).then(|| log.response_time * 1000.0 / all.good as f64),
            duration_ms: log.seconds.len() as f64 * 1000.0,
        }
    }
}
