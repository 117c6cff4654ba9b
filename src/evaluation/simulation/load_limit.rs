//! The highest load at which the system recovers from a fault.

use super::build::Design;
use super::experiment::{Experiment, Size};
use super::fault::Fault;
use super::options::{Control, Error, Options};
use super::scenario::Scenario;
use crate::model::system::System;
use crate::text::number::{about, amount, whole_percent};

/// The search covers loads from a 32nd of the present one to eight times as much.
const RANGE: (f64, f64) = (1.0 / 32.0, 8.0);
/// It ends when the load that recovers is this close to one that does not.
const ACCURACY: f64 = 1.03;
const STEPS: usize = 12;

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct LoadLimit {
    /// The load of the scenario.
    pub present: f64,
    /// The highest load tried at which every run recovers.
    pub recovers: Option<f64>,
    /// The lowest load tried at which a run does not.
    pub fails: Option<f64>,
}

impl LoadLimit {
    pub fn per_s(&self) -> Option<f64> {
        self.recovers
    }

    pub fn sentence(&self) -> String {
        match (self.recovers, self.fails) {
            (None, lowest) => {
                format!("It does not recover at {} requests/s either.", amount(lowest.unwrap_or(self.present)))
            }
            (Some(load), None) => format!("It still recovers at {} requests/s, the highest load tried.", amount(load)),
            (Some(load), _) if load < self.present => format!("It recovers up to {} requests/s.", amount(load)),
            (Some(load), _) if load < 1.005 * self.present => {
                "This is about the highest load at which it recovers.".to_owned()
            }
            (Some(load), _) if load >= 2.0 * self.present => {
                format!(
                    "It recovers up to {} requests/s, {} times this load.",
                    amount(load),
                    about(load / self.present)
                )
            }
            (Some(load), _) => {
                let margin = whole_percent(load / self.present - 1.0);
                format!("It recovers up to {} requests/s, {margin} above this load.", amount(load))
            }
        }
    }
}

/// The highest load at which every run of a scenario recovers, to 3%.
pub fn highest_load(
    w: &System<'_>,
    scenario: &Scenario,
    options: &Options,
    control: &Control<'_>,
) -> Result<LoadLimit, Error> {
    let (present, fails) = (scenario.load, scenario.verdict.fails());
    let known = LoadLimit { present, recovers: (!fails).then_some(present), fails: fails.then_some(present) };
    narrowed(w, known, &scenario.fault, options, control)
}

/// Descends from the capacity in growing steps until a load recovers, then bisects. Each load is run with every seed.
fn narrowed(
    w: &System<'_>,
    mut limit: LoadLimit,
    fault: &Fault,
    options: &Options,
    control: &Control<'_>,
) -> Result<LoadLimit, Error> {
    let (design, present) = (Design::cautious(w)?, limit.present);
    // A queue that levels its peaks has to keep up with the mean.
    let mean_share = |i: usize| {
        let part = &design.stations[i];
        let load = w.queue(&part.queue.filter(|_| part.levels_peaks)?)?.arrivals()?;
        Some(load.average / load.peak)
    };
    let busiest = design.reached().map(|i| design.utilisation(i) * mean_share(i).unwrap_or(1.0)).fold(0.0, f64::max);
    let capacity = Some(design.load() / busiest).filter(|load| *load <= present * RANGE.1);
    limit.fails = limit.fails.into_iter().chain(capacity).reduce(f64::min);
    let mut stride = ACCURACY * ACCURACY;
    for step in 0..STEPS {
        let load = match (limit.recovers, limit.fails) {
            (Some(low), Some(high)) if high > low * ACCURACY => (low * high).sqrt().max(high / stride),
            (Some(low), None) if low < present * RANGE.1 => present * RANGE.1,
            (None, Some(high)) if high > present * RANGE.0 => high / stride,
            _ => break,
        };
        stride = (stride * stride * stride).min(2.0);
        let options = Options { load: Some(crate::text::number::significant(load)), ..options.clone() };
        // A load that is too small or too large to simulate ends the search.
        let Ok(experiment) = Experiment::sized(w, &design, fault, &options, Size::Smallest) else { break };
        let recovers = experiment.if_all_recover(&options, &control.quiet())?.is_some();
        *(if recovers { &mut limit.recovers } else { &mut limit.fails }) = options.load;
        (control.progress)(step + 1, STEPS);
    }
    Ok(limit)
}

/// The limit over scenarios that all recover, and the fault that decides it. `limit` is that of the first scenario.
pub(super) fn lowest_limit<'a>(
    w: &System<'_>,
    mut limit: LoadLimit,
    scenarios: &[&'a Scenario],
    options: &Options,
    control: &Control<'_>,
) -> Result<(LoadLimit, Option<&'a Fault>), Error> {
    let (design, mut deciding) = (Design::cautious(w)?, scenarios.first().map(|s| &s.fault));
    for (i, scenario) in scenarios.iter().enumerate().skip(1) {
        let at_limit = Options { load: limit.recovers, ..options.clone() };
        let experiment = Experiment::sized(w, &design, &scenario.fault, &at_limit, Size::Smallest).ok();
        if experiment.map(|e| e.if_all_recover(&at_limit, control)).transpose()?.flatten().is_none() {
            let known = LoadLimit { recovers: Some(limit.present), fails: limit.recovers, ..limit };
            (limit, deciding) =
                (narrowed(w, known, &scenario.fault, options, &control.quiet())?, Some(&scenario.fault));
        }
        (control.progress)(i + 1, scenarios.len());
    }
    Ok((limit, deciding.filter(|_| limit.fails.is_some())))
}
