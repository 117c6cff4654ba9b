//! The rate to shed to in a retry storm. While requests fail, each one makes all of its attempts, so the service recovers
//! only if first attempts stay below its capacity divided by these attempts.

use super::incident::incident;
use crate::brief::Brief;
use crate::numbers::Amount;
use crate::system::System;
use crate::text::number::show_short;

/// The fields that give the rate, in the order in which they are asked.
pub(crate) const INPUTS: [&str; 2] = ["brief.incident.capacity", "brief.incident.attempts"];

/// The tree whose incidents end by shedding.
pub(crate) const TREE: &str = "5.3";

/// The share of the limit to shed to; the rest drains the queues.
const MARGIN: f64 = 0.9;

/// The load below which an overloaded service recovers.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Shedding {
    /// The service, if the numbers are those of the design.
    service: Option<String>,
    capacity: f64,
    attempts: f64,
}

impl Shedding {
    /// From the numbers of the incident, else from the service of the design that is furthest from recovering.
    pub(crate) fn of(brief: &Brief) -> Option<Self> {
        let measured = incident(brief).and_then(|i| Some((i.capacity?.get(), i.attempts?)));
        if let Some((capacity, attempts)) = measured {
            return Some(Self { service: None, capacity, attempts });
        }
        let system = System::new(brief);
        let stated = |s: crate::system::facts::ServiceView<'_>| {
            let (capacity, attempts) = (s.stated().capacity().as_ref()?.get(), system.graph.budgeted_at(s.id)?);
            let overload = s.load().admitted? * attempts / capacity;
            (attempts > 1.0 && overload >= 1.0)
                .then(|| (overload, Self { service: Some(s.id.to_string()), capacity, attempts }))
        };
        system.services().filter_map(stated).max_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, found)| found)
    }

    /// Requests per second to admit, rounded down to two digits.
    pub(crate) fn rate(&self) -> f64 {
        let limit = MARGIN * self.capacity / self.attempts;
        let unit = 10f64.powf(limit.log10().floor() - 1.0);
        (limit / unit + 1e-9).floor() * unit
    }

    /// "Shed load to 300/s: 90% of 1000/s divided by 3 attempts."
    pub(crate) fn sentence(&self) -> String {
        let at = self.service.as_ref().map(|service| format!(" at {service}")).unwrap_or_default();
        format!(
            "Shed load{at} to {}: {}% of the capacity of {}, divided by {} per request.",
            Amount::PerSecond(self.rate()),
            show_short(MARGIN * 100.0),
            Amount::PerSecond(self.capacity),
            crate::text::count(show_short(self.attempts), "attempt")
        )
    }
}
