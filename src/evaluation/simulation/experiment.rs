//! One fault on one design at one load: sized to a budget, planned, and run for several seeds.

use std::ops::Range;
use std::sync::atomic::{AtomicUsize, Ordering};

use dsbench_simulation::model::{Budget, Call, Disturbance, Effect, NEVER, Plan, SECOND, UNLIMITED, time};
use dsbench_simulation::{GROWING_SECONDS, LAST_SECONDS, Log, Stop};

use super::build::Design;
use super::effects::disturbances;
use super::fault::{Fault, Kind};
use super::measured::recovers;
use super::options::{Control, Error, LONGEST_RUN, Options};
use crate::collect::CollectVec;
use crate::model::brief::units::show_ms;
use crate::model::system::System;
use crate::parallel;
use crate::text::number::amount;

/// The seconds after a fault for which a run without a given length lasts at least and at most.
const AFTER_FAULT: (f64, f64) = (32.0, 270.0);
/// A run may need this many times its budget where the system cannot be scaled further.
const OVERRUN: f64 = 8.0;
/// Waiting requests that a run is sized for; it stops at twice as many in flight, about 300 MB.
const BACKLOG: f64 = 1.5e6;
/// With fewer requests per second, the last seconds of a run may have none.
const LEAST_LOAD: f64 = 0.5;

/// The requests per second of a run whose counts are shown.
const SHOWN_LOAD: f64 = 300.0;
/// A smaller system fluctuates more, so within this factor of its limit a larger one decides.
pub(super) const MARGIN: f64 = 1.1;

/// The size of a model.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Size {
    /// The smallest that behaves like the system.
    Smallest,
    /// Large enough for a smooth chart.
    Shown,
    /// The largest within the budget.
    Largest,
}

pub(super) struct Experiment {
    pub design: Design,
    pub plan: Plan,
}

/// The stations that disturbances strike.
pub(super) fn struck(design: &Design, disturbances: &[Disturbance]) -> Vec<usize> {
    let calls = &design.model.calls;
    let of = |d: &Disturbance| match d.effect {
        Effect::Station(station, _) => vec![station],
        Effect::Herd { call, .. } => vec![calls[call].to],
        Effect::Cold(cache, _) => {
            calls.iter().filter(|call| call.cache == Some(cache)).map(|call| call.to).collect_vec()
        }
        Effect::Load(..) => Vec::new(),
    };
    disturbances.iter().flat_map(of).collect_vec()
}

/// The seconds after which all timeouts and budgets act on a backlog; None if something slower can still end it.
fn settling(design: &Design) -> Option<f64> {
    let model = &design.model;
    // Redeliveries keep a backlog growing long after the fault, although it drains in the end.
    if design.stations.iter().any(|part| part.levels_peaks)
        || model.stations.iter().any(|station| station.broker.is_some())
        || model.calls.iter().any(|call| call.guards.throttle.is_some())
        || model.stations.iter().any(|s| s.instances.is_some())
    {
        return None;
    }
    let lasts = |(call, sent): (&Call, &f64)| {
        // A bucket of tokens limits retries only once it is empty; in a collapse, at least half of the calls take one.
        let retries = match call.guards.budget {
            Some(Budget::Tokens { size, cost }) if *sent > 0.0 => size / cost * f64::from(call.clients),
            _ => 0.0,
        };
        let wait = if call.timeout < NEVER { call.timeout + call.backoff.cap.min(NEVER) } else { 0 };
        wait as f64 * f64::from(call.attempts) / SECOND as f64 + retries / (0.5 * sent).max(1e-6)
    };
    Some(model.calls.iter().zip(&design.flow.sent).map(lasts).fold(0.0, f64::max))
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
    // An open breaker and a slow start delay the recovery without preventing it.
    let open = design.model.calls.iter().filter_map(|call| call.guards.breaker).map(|breaker| breaker.open).max();
    let instances = design.model.stations.iter().filter_map(|station| station.instances.as_ref());
    let consumers = design.model.stations.iter().filter_map(|station| Some(station.consumer_scaling?.delay));
    let start =
        instances.map(|all| all.startup + all.scaling.map_or(0, |scaling| scaling.delay)).chain(consumers).max();
    let after = AFTER_FAULT.1.max(2.0 * open.max(start).unwrap_or(0) as f64 / SECOND as f64 + 60.0);
    Ok(((end + after).ceil().min(longest / 1000.0), Some((end + AFTER_FAULT.0).ceil() as u32)))
}

impl Experiment {
    /// `design` has its real size and the load of the brief. A run of a given length is for measurements, and so is large.
    pub fn new(w: &System<'_>, design: &Design, fault: &Fault, options: &Options) -> Result<Self, Error> {
        let size = if options.duration_ms.is_some() { Size::Largest } else { Size::Smallest };
        Self::sized(w, design, fault, options, size)
    }

    pub fn sized(w: &System<'_>, design: &Design, fault: &Fault, options: &Options, size: Size) -> Result<Self, Error> {
        let mut design = design.at_load(options.load.unwrap_or_else(|| design.load()));
        if design.load() < LEAST_LOAD {
            let message = format!("{} requests/s are too few to simulate", amount(design.load()));
            return Err(Error::input(message, format!("give a load of at least {LEAST_LOAD}/s")));
        }
        let (seconds, may_end_from) = length(&design, fault, options)?;
        let surge = match fault.kind {
            // A herd that does not get through calls about once a second.
            Kind::Load if fault.reconnecting().is_some() => fault.amount / design.load() * AFTER_FAULT.0,
            Kind::Load => (fault.amount - 1.0) * fault.length_ms / 1000.0,
            _ => 0.0,
        };
        let struck = struck(&design, &disturbances(w, &design, fault)?);
        if fault.part().1 < 1.0 {
            design.partly_struck.clone_from(&struck);
        }
        let (flow, stations) = (&design.flow, &design.model.stations);
        let unbounded = design.reached().filter(|i| stations[*i].bound.min(stations[*i].shed_from) == UNLIMITED);
        let backlog = unbounded.map(|i| {
            let served = design.capacity(i).unwrap_or(f64::MAX) * (seconds - fault.length_ms / 1000.0);
            (flow.worst[i] * (seconds + surge) - served).max(flow.normal[i] * fault.length_ms / 1000.0)
        });
        let attempts = flow.worst.iter().sum::<f64>() * (seconds + surge);
        let wanted = (attempts / options.budget).max(backlog.sum::<f64>() / BACKLOG).ceil();
        let largest = design.largest_scale(&struck);
        let scale = match size {
            Size::Smallest => largest,
            Size::Shown => (design.load() / SHOWN_LOAD).floor().max(wanted).clamp(1.0, largest),
            Size::Largest => wanted.clamp(1.0, largest),
        };
        let least = flow.normal.iter().sum::<f64>() * (may_end_from.map_or(seconds, f64::from) + surge) / scale;
        let limit = options.budget * OVERRUN;
        if least > limit {
            let (least, limit) = (amount(least), amount(limit));
            return Err(Error::TooLarge {
                message: format!(
                    "not checked: one run needs {least} attempts at the smallest faithful scale; the limit is {limit}"
                ),
                hint: "lower the load, or shorten the fault and the duration".to_owned(),
            });
        }
        let design = design.scaled(scale);
        let plan = Plan {
            disturbances: disturbances(w, &design, fault)?,
            fault: (time(fault.from_ms), time(fault.end_ms())),
            seconds: seconds as u32,
            may_end_from,
            may_fail_from: may_end_from
                .and(settling(&design))
                .map(|wait| (fault.end_ms() / 1000.0 + wait).ceil() as u32)
                .map(|from| from.saturating_add(GROWING_SECONDS as u32)),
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
            message: format!("not checked: a run exceeds the limit of {limit}"),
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
        dsbench_simulation::run(&self.design.model, &self.plan, seed, control.cancelled).map_err(stopped)
    }

    /// One run for each of some seeds, counted from the first seed of the options.
    pub fn runs(&self, seeds: Range<u32>, options: &Options, control: &Control<'_>) -> Result<Vec<Log>, Error> {
        let done = AtomicUsize::new(0);
        parallel::try_map(seeds.len(), options.threads, |i| {
            let log = self.run(options.seed.wrapping_add(u64::from(seeds.start) + i as u64), control)?;
            (control.progress)(done.fetch_add(1, Ordering::Relaxed) + 1, seeds.len());
            Ok(log)
        })
    }

    /// The runs that decide a fault. They are small, and are repeated at a larger size near the limit of the design.
    pub fn decide(
        w: &System<'_>,
        design: &Design,
        fault: &Fault,
        options: &Options,
        control: &Control<'_>,
    ) -> Result<(Self, Vec<Log>), Error> {
        let first = 0..options.first_seeds();
        let mut experiment = Self::new(w, design, fault, options)?;
        let mut logs = experiment.runs(first.clone(), options, control)?;
        let differ = |e: &Self, logs: &[Log]| logs.iter().any(|log| e.recovers(log) != e.recovers(&logs[0]));
        let larger = Self::sized(w, design, fault, options, Size::Largest)?;
        if larger.design.scale < experiment.design.scale {
            let recovers = experiment.recovers(&logs[0]);
            let load = experiment.design.load() * if recovers { MARGIN } else { 1.0 / MARGIN };
            let beside = Self::new(w, design, fault, &Options { load: Some(load), ..options.clone() })?;
            if differ(&experiment, &logs) || beside.recovering_run(options.seed, control)?.is_some() != recovers {
                logs = larger.runs(first.clone(), options, control)?;
                experiment = larger;
            }
        }
        if differ(&experiment, &logs) {
            logs.extend(experiment.runs(first.end..options.most_seeds(), options, control)?);
        }
        Ok((experiment, logs))
    }

    pub fn recovers(&self, log: &Log) -> bool {
        recovers(&self.design, log)
    }

    /// The run of a seed, if it recovers. One that outgrows the limits does not.
    pub fn recovering_run(&self, seed: u64, control: &Control<'_>) -> Result<Option<Log>, Error> {
        match self.run(seed, control) {
            Ok(log) => Ok(self.recovers(&log).then_some(log)),
            Err(Error::TooLarge { .. }) => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// The runs if every one recovers. It stops at the first that does not.
    pub fn if_all_recover(&self, options: &Options, control: &Control<'_>) -> Result<Option<Vec<Log>>, Error> {
        if self.design.overloaded().is_some() {
            return Ok(None);
        }
        let runs = parallel::try_map(options.first_seeds() as usize, options.threads, |i| {
            self.recovering_run(options.seed.wrapping_add(i as u64), control).map_err(Some)?.ok_or(None)
        });
        runs.map(Some).or_else(|error| error.map_or(Ok(None), Err))
    }
}
