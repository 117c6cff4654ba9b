//! A quick search for an outage from which a design does not recover, small enough to run for every document.

use super::build::{Design, guessed};
use super::cause::{Culprit, cause};
use super::experiment::Experiment;
use super::fault::{Fault, Kind};
use super::measured::recovers;
use super::options::{Control, Options};
use super::timeline::Timeline;
use crate::brief::Id;
use crate::order::Order;
use crate::system::System;

/// The services that are tried.
const SUSPECTS: usize = 2;
const FROM_MS: f64 = 6000.0;
const OPTIONS: Options =
    Options { load: None, duration_ms: Some(60_000.0), seeds: 2, seed: 1, watch: None, threads: 1, budget: 30_000.0 };

/// An overload that outlasts its fault in every run, while the system works without the fault.
#[derive(Debug)]
pub(crate) struct Collapse {
    /// An outage of ten seconds, or an emptied cache.
    pub fault: Fault,
    /// The service that stays overloaded.
    pub service: Id,
    /// The first minute.
    pub timeline: Timeline,
}

/// The faults that can leave a service with more load than capacity, the largest excess first.
fn suspects(w: &System<'_>, design: &Design) -> Vec<Fault> {
    let excess = |i: usize| design.capacity(i).map_or(0.0, |capacity| design.flow.worst[i] / capacity);
    let mut stations: Vec<usize> =
        design.reached().filter(|i| excess(*i) > 1.0 && design.utilisation(*i) < 1.0).collect();
    stations.retain(|i| !design.stations[*i].is_broker);
    stations.order_by(|a, b| {
        excess(*b).total_cmp(&excess(*a)).then_with(|| design.stations[*a].name().cmp(&design.stations[*b].name()))
    });
    let fault = |station: usize| {
        let fault = match design.calls_to(station).find_map(|call| design.model.calls[call].cache) {
            Some(cache) => Fault::new(w, Kind::Cold, Some(&design.caches[cache])),
            None => Fault::new(w, Kind::Capacity, Some(&design.stations[station].name())),
        };
        Fault { from_ms: FROM_MS, ..fault }
    };
    stations.into_iter().take(SUSPECTS).map(fault).collect()
}

impl Collapse {
    /// None also where a load, a timeout or a number of attempts is not stated, and for a system that is too large.
    pub fn find(w: &System<'_>) -> Option<Self> {
        let design = Design::new(w).ok()?;
        let suspects = suspects(w, &design);
        if suspects.is_empty() || guessed(w, &design) {
            return None;
        }
        suspects.into_iter().find_map(|fault| Self::after(w, &design, fault))
    }

    fn after(w: &System<'_>, design: &Design, fault: Fault) -> Option<Self> {
        let experiment = Experiment::new(w, design, &fault, &OPTIONS).ok()?;
        let design = &experiment.design;
        let stuck = |seed| {
            let log = experiment.run(seed, &Control::NONE).ok().filter(|log| !recovers(design, log))?;
            let Culprit::Overloaded(stations) = cause(design, &experiment.plan, &log).culprit else { return None };
            Some((design.stations[*stations.first()?].service?, log))
        };
        let (service, log) = stuck(OPTIONS.seed)?;
        stuck(OPTIONS.seed + 1)?;
        let undisturbed = experiment.undisturbed().run(OPTIONS.seed, &Control::NONE).ok()?;
        recovers(design, &undisturbed).then(|| Self { timeline: Timeline::new(design, &fault, &log), fault, service })
    }

    /// The first minute of a changed design, and whether it recovers from the same fault within some minutes.
    pub fn with_change(&self, changed: &System<'_>) -> Option<(Timeline, bool)> {
        let design = Design::new(changed).ok()?;
        let recovered = |options: &Options| {
            let experiment = Experiment::new(changed, &design, &self.fault, options).ok()?;
            let log = experiment.run(options.seed, &Control::NONE).ok()?;
            Some((Timeline::new(&experiment.design, &self.fault, &log), recovers(&experiment.design, &log)))
        };
        let (timeline, at_once) = recovered(&OPTIONS)?;
        Some((timeline, at_once || recovered(&Options { duration_ms: None, ..OPTIONS })?.1))
    }
}
