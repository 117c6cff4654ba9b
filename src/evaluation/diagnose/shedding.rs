//! The rate to shed to in a retry storm. While requests fail, each one makes all of its attempts, so the service recovers
//! only if first attempts stay below its capacity divided by these attempts.

use super::incident::incident;
use crate::collect::CollectVec;
use crate::evaluation::numbers::Amount;
use crate::model::brief::{Brief, Edit, Rate};
use crate::model::system::System;
use crate::text::number::{rounded, show_number, show_short};

/// The fields that give the rate, in the order in which they are asked.
pub(crate) const INPUTS: [&str; 3] = ["brief.incident.rate", "brief.incident.usual_rate", "brief.incident.capacity"];

/// The tree whose incidents end by shedding.
pub(crate) const TREE: &str = "5.3";

/// The share of the limit to shed to; the rest drains the queues.
const MARGIN: f64 = 0.9;

/// The measurements of an overloaded service; rates are per second.
#[derive(Debug, Clone, Copy, Default, PartialEq, serde::Serialize)]
pub(crate) struct Load {
    pub rate: Option<f64>,
    pub usual: Option<f64>,
    pub completes: Option<f64>,
    /// For each request of a user.
    pub attempts: Option<f64>,
}

impl Load {
    pub fn of(brief: &Brief) -> Self {
        let rate = |rate: Option<Rate>| rate.map(Rate::get);
        let stated = |i: &crate::model::brief::Incident| Self {
            rate: rate(i.rate),
            usual: rate(i.usual_rate),
            completes: rate(i.capacity),
            attempts: i.attempts,
        };
        incident(brief).map(stated).unwrap_or_default()
    }

    /// Each of its values, or else that of the other.
    pub fn or(self, other: Self) -> Self {
        Self {
            rate: self.rate.or(other.rate),
            usual: self.usual.or(other.usual),
            completes: self.completes.or(other.completes),
            attempts: self.attempts.or(other.attempts),
        }
    }

    /// The edits that keep it in a brief.
    pub fn edits(&self) -> Vec<Edit> {
        let rates = INPUTS.into_iter().zip([self.rate, self.usual, self.completes]);
        let rates = rates.filter_map(|(path, rate)| Some(Edit::set(path, format!("{}/s", show_number(rate?)))));
        rates.chain(self.attempts.map(|n| Edit::set("brief.incident.attempts", n))).collect_vec()
    }

    /// Unless users are known to send more, all that exceeds the usual rate counts as retries.
    fn amplification(&self, has_more_users: bool) -> Option<f64> {
        let ratio = || if has_more_users { Some(1.0) } else { Some((self.rate? / self.usual?).max(1.0)) };
        self.attempts.or_else(ratio)
    }

    fn is_overload(&self) -> bool {
        self.rate.zip(self.completes).is_none_or(|(rate, completes)| rate > completes)
    }

    /// The questions that it answers.
    pub(super) fn answers(&self, has_more_users: bool) -> Vec<(&'static str, bool)> {
        let Some(many) = self.amplification(has_more_users).filter(|_| *self != Self::default()) else {
            return Vec::new();
        };
        let exceeds = self.rate.zip(self.completes).map(|(rate, completes)| rate / many > completes);
        let retries = (!has_more_users || self.attempts.is_some()).then_some(("5.3.q2", many > 1.5));
        let demand = exceeds.into_iter().flat_map(|exceeds| [("5.3.q6", exceeds), ("5.3.h5", exceeds)]);
        retries.into_iter().chain(demand).collect_vec()
    }

    /// "The service gets 4200/s, 7 times the usual 600/s, and completes 1000/s."
    pub fn sentence(&self) -> Option<String> {
        let per_s = Amount::PerSecond;
        let gets = self.rate.map(|rate| match self.usual {
            Some(usual) => format!(
                "gets {}, {} times the usual {}",
                per_s(rate),
                show_number(rounded(rate / usual, 2)),
                per_s(usual)
            ),
            None => format!("gets {}", per_s(rate)),
        })?;
        let completes = self.completes.map(|rate| format!(" It completes {}.", per_s(rate))).unwrap_or_default();
        Some(format!("The service {gets}.{completes}"))
    }
}

/// The load below which an overloaded service recovers.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Shedding {
    /// The service, if the numbers are those of the design.
    service: Option<String>,
    capacity: f64,
    attempts: f64,
}

impl Shedding {
    pub(super) fn measured(load: Load, has_more_users: bool) -> Option<Self> {
        let (capacity, attempts) = (load.completes?, load.amplification(has_more_users)?);
        load.is_overload().then_some(Self { service: None, capacity, attempts })
    }

    /// For the service of the design that is furthest from recovering.
    pub(super) fn designed(brief: &Brief) -> Option<Self> {
        let system = System::new(brief);
        let stated = |s: crate::model::system::facts::ServiceView<'_>| {
            let (capacity, attempts) = (s.stated().capacity().as_ref()?.get(), system.graph.budgeted_at(s.id)?);
            let overload = s.load().admitted? * attempts / capacity;
            (attempts > 1.0 && overload >= 1.0)
                .then(|| (overload, Self { service: Some(s.id.to_string()), capacity, attempts }))
        };
        system.services().filter_map(stated).max_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, found)| found)
    }

    /// Requests of users per second to admit.
    pub(crate) fn rate(&self) -> f64 {
        rounded(MARGIN * self.capacity / self.attempts, 3)
    }

    /// "Shed load to 300/s: 90% of 1000/s divided by 3 attempts."
    pub(crate) fn sentence(&self) -> String {
        let at = self.service.as_ref().map(|service| format!(" at {service}")).unwrap_or_default();
        let attempts = crate::text::count(show_short(self.attempts), "attempt");
        let divided = if self.attempts > 1.0 { format!(", divided by {attempts} per request") } else { String::new() };
        let (rate, capacity) = (Amount::PerSecond(self.rate()), Amount::PerSecond(self.capacity));
        format!(
            "Shed load{at} to {rate}. That is {}% of the capacity of {capacity}{divided}.",
            show_short(MARGIN * 100.0)
        )
    }
}
