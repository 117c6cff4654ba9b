//! The messages that a fault leaves in a queue. Their senders have succeeded, so no count of requests shows them.

use dsbench_simulation::Log;

use super::experiment::Experiment;
use super::fault::{Fault, Kind};
use super::measured::{has_backlog, last, spare};
use crate::evaluation::numbers::sizing::{Subject, sizing};
use crate::model::brief::Id;
use crate::model::brief::units::show_ms;
use crate::model::system::System;

/// A backlog that ends sooner is within the resolution of a recovery time.
const LEAST_MS: f64 = 2000.0;

#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Backlog {
    pub queue: Id,
    /// From the end of the fault.
    pub drain_ms: f64,
}

impl Backlog {
    /// The one that lasts longest. One that outlasts the run drains with the capacity that is spare at its end.
    pub fn longest(Experiment { design, plan }: &Experiment, log: &Log) -> Option<Self> {
        let of_station = |i: usize| {
            let (part, own) = (&design.stations[i], &log.stations[i]);
            let queue = part.queue.filter(|_| part.is_broker && !part.levels_peaks)?;
            let second = (0..own.seconds.len()).rfind(|end| has_backlog(design, i, &own.seconds[..=*end]))?;
            let end_ms = if second + 1 < own.seconds.len() {
                own.drained.map_or(1000.0 * (second + 1) as f64, |at| at as f64 / 1e6)
            } else {
                let spare = spare(design, i, last(&own.seconds))?;
                1000.0 * (own.seconds.len() as f64 + f64::from(own.seconds[second].waiting) * design.scale / spare)
            };
            Some(Self { queue, drain_ms: end_ms - plan.fault.1 as f64 / 1e6 })
        };
        let all = design.reached().filter_map(of_station).filter(|own| own.drain_ms > LEAST_MS);
        all.max_by(|a, b| a.drain_ms.total_cmp(&b.drain_ms))
    }

    /// The calculated wait, if the fault is only the beginning of a stated burst.
    pub fn whole_burst(self, w: &System<'_>, fault: &Fault) -> Option<String> {
        let workload = w.workload(fault.part().0).filter(|_| fault.kind == Kind::Load)?;
        let burst = workload.stated().burst().as_ref().filter(|burst| burst.ratio == Some(fault.amount))?;
        let length = show_ms(Some(burst.length?.get()).filter(|ms| *ms > fault.length_ms)?);
        let mut waits = sizing(w).rows.iter().filter(|row| row.subject == Subject::BurstWait && row.need.is_some());
        let wait = waits.find(|row| row.at.id == Some(self.queue))?.headline();
        Some(format!("The stated burst lasts {length}. Calculated {wait}."))
    }
}
