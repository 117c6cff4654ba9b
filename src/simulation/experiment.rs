//! One fault on one design at one load: sized to a budget, planned, and run for several seeds.

use std::sync::atomic::{AtomicUsize, Ordering};

use super::build::Design;
use super::effects::disturbances;
use super::engine::model::{Disturbance, Effect, Plan, SECOND, UNLIMITED, time};
use super::engine::{self, LAST_SECONDS, Log, Stop};
use super::fault::{Fault, Kind};
use super::measured::recovers;
use super::options::{Control, Error, LONGEST_RUN, Options};
use crate::brief::units::show_ms;
use crate::parallel;
use crate::system::System;
use crate::text::number::amount;

/// The seconds after a fault for which a run without a given length lasts at least and at most.
const AFTER_FAULT: (f64, f64) = (32.0, 270.0);
/// A run may need this many times its budget where the system cannot be scaled further.
const OVERRUN: f64 = 8.0;
/// Waiting requests that a run is sized for; it stops at twice as many in flight, about 300 MB.
const BACKLOG: f64 = 1.5e6;
/// With fewer requests per second, the last seconds of a run may have none.
const LEAST_LOAD: f64 = 0.5;

pub(super) struct Experiment {
    pub design: Design,
    pub plan: Plan,
}

/// The stations that disturbances strike.
pub(super) fn struck(disturbances: &[Disturbance]) -> Vec<usize> {
    disturbances.iter().filter_map(|d| if let Effect::Station(i, _) = d.effect { Some(i) } else { None }).collect()
}

/// The longest length of a run in seconds, and the second from which it may end early.
fn length(design: &Design, fault: &Fault, options: &Options) -> Result<(f64, Option<u32>), Error> {
    let end = fault.end_ms() / 1000.0;
    let needed = (end + LAST_SECONDS as f64).ceil();
    let longest = options.duration_ms.unwrap_or(LONGEST_RUN).min(LONGEST_RUN);
    if (longest / 1000.0).ceil() < needed {
        let (end, longest) = (show_ms(fault.end_ms()), show_ms(longest));
        let message =
            format!("the fault ends at {end}, and a run of {longest} leaves less than {LAST_SECONDS}s after it");
        let longer = format!("set the duration to at least {needed}s");
        return Err(Error::input(message, if needed * 1000.0 > LONGEST_RUN { "shorten the fault" } else { &longer }));
    }
    if options.duration_ms.is_some() {
        return Ok(((longest / 1000.0).ceil(), None));
    }
    // An open breaker delays the recovery without preventing it.
    let open = design.model.calls.iter().filter_map(|call| call.guards.breaker).map(|breaker| breaker.open).max();
    let after = AFTER_FAULT.1.max(2.0 * open.unwrap_or(0) as f64 / SECOND as f64 + 60.0);
    Ok(((end + after).ceil().min(longest / 1000.0), Some((end + AFTER_FAULT.0).ceil() as u32)))
}

impl Experiment {
    /// `design` has its real size and the load of the brief.
    pub fn new(w: &System<'_>, design: &Design, fault: &Fault, options: &Options) -> Result<Self, Error> {
        let design = design.at_load(options.load.unwrap_or_else(|| design.load()));
        if design.load() < LEAST_LOAD {
            let message = format!("{} requests/s are too few to simulate", amount(design.load()));
            return Err(Error::input(message, format!("give a load of at least {LEAST_LOAD}/s")));
        }
        let (seconds, may_end_from) = length(&design, fault, options)?;
        let surge = if fault.kind == Kind::Load { (fault.amount - 1.0) * fault.length_ms / 1000.0 } else { 0.0 };
        let (flow, stations) = (&design.flow, &design.model.stations);
        let unbounded = design.reached().filter(|i| stations[*i].bound.min(stations[*i].shed_from) == UNLIMITED);
        let backlog = unbounded.map(|i| {
            let served = design.capacity(i).unwrap_or(f64::MAX) * (seconds - fault.length_ms / 1000.0);
            (flow.worst[i] * (seconds + surge) - served).max(flow.normal[i] * fault.length_ms / 1000.0)
        });
        let attempts = flow.worst.iter().sum::<f64>() * (seconds + surge);
        let wanted = (attempts / options.budget).max(backlog.sum::<f64>() / BACKLOG).ceil();
        let scale = wanted.clamp(1.0, design.largest_scale(&struck(&disturbances(w, &design, fault)?)));
        let least = flow.normal.iter().sum::<f64>() * (may_end_from.map_or(seconds, f64::from) + surge) / scale;
        let limit = options.budget * OVERRUN;
        if least > limit {
            let (least, limit) = (amount(least), amount(limit));
            return Err(Error::TooLarge {
                message: format!("one run needs {least} attempts at the smallest faithful scale; the limit is {limit}"),
                hint: "lower the load, or shorten the fault and the duration".to_owned(),
            });
        }
        let design = design.scaled(scale);
        let plan = Plan {
            disturbances: disturbances(w, &design, fault)?,
            fault: (time(fault.from_ms), time(fault.end_ms())),
            seconds: seconds as u32,
            may_end_from,
            max_events: (limit * 3.0) as u64,
            max_in_flight: 2 * BACKLOG as usize,
        };
        Ok(Self { design, plan })
    }

    /// The same without the fault.
    pub fn undisturbed(&self) -> Self {
        Self { design: self.design.clone(), plan: Plan { disturbances: Vec::new(), ..self.plan.clone() } }
    }

    pub fn run(&self, seed: u64, control: &Control<'_>) -> Result<Log, Error> {
        let too_large = |limit: String| Error::TooLarge {
            message: format!("a run exceeds the limit of {limit}"),
            hint: "lower the load or the attempts of the calls, or shorten the duration".to_owned(),
        };
        let stopped = |stop| match stop {
            Stop::Cancelled => Error::Cancelled,
            Stop::TooManyEvents => too_large(format!("{} events", self.plan.max_events)),
            Stop::TooManyInFlight => too_large(format!("{} requests in flight", self.plan.max_in_flight)),
        };
        if (control.cancelled)() {
            return Err(Error::Cancelled);
        }
        engine::run(&self.design.model, &self.plan, seed, control.cancelled).map_err(stopped)
    }

    /// One result for each seed of the options, in their order.
    pub fn runs<T: Send>(
        &self,
        options: &Options,
        control: &Control<'_>,
        keep: impl Fn(Log) -> Result<T, Error> + Sync,
    ) -> Result<Vec<T>, Error> {
        let (seeds, done) = (options.seeds.max(1) as usize, AtomicUsize::new(0));
        parallel::try_map(seeds, options.threads, |i| {
            let log = self.run(options.seed.wrapping_add(i as u64), control)?;
            (control.progress)(done.fetch_add(1, Ordering::Relaxed) + 1, seeds);
            keep(log)
        })
    }

    /// The runs if every one recovers. It stops at the first that does not, or that outgrows the limits.
    pub fn if_all_recover(&self, options: &Options, control: &Control<'_>) -> Result<Option<Vec<Log>>, Error> {
        let runs = parallel::try_map(options.seeds.max(1) as usize, options.threads, |i| {
            match self.run(options.seed.wrapping_add(i as u64), control) {
                Ok(log) if recovers(&self.design, &log) => Ok(log),
                Ok(_) | Err(Error::TooLarge { .. }) => Err(None),
                Err(error) => Err(Some(error)),
            }
        });
        runs.map(Some).or_else(|error| error.map_or(Ok(None), Err))
    }
}
