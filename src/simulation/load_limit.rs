//! The highest load at which the system recovers from a fault.

use super::build::Design;
use super::experiment::Experiment;
use super::options::{Control, Error, Options};
use super::scenario::Scenario;
use super::{amount, percent};
use crate::system::System;

/// The search covers loads from a 32nd of the present one to eight times as much.
const RANGE: (f64, f64) = (1.0 / 32.0, 8.0);
/// It ends when the load that recovers is this close to one that does not.
const ACCURACY: f64 = 1.03;
const STEPS: usize = 10;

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
            (Some(load), _) => {
                let margin = percent(load / self.present - 1.0);
                format!("It recovers up to {} requests/s, {margin} above this load.", amount(load))
            }
        }
    }
}

/// Doubles or halves the load until the verdict changes, then bisects. Each load is run with every seed.
pub fn highest_load(
    w: &System<'_>,
    scenario: &Scenario,
    options: &Options,
    control: &Control<'_>,
) -> Result<LoadLimit, Error> {
    let (design, present, fails) = (Design::new(w)?, scenario.load, scenario.verdict.fails());
    let mut limit = LoadLimit { present, recovers: (!fails).then_some(present), fails: fails.then_some(present) };
    for step in 0..STEPS {
        let load = match (limit.recovers, limit.fails) {
            (Some(low), Some(high)) if high > low * ACCURACY => (low * high).sqrt(),
            (Some(low), None) if low < present * RANGE.1 => low * 2.0,
            (None, Some(high)) if high > present * RANGE.0 => high / 2.0,
            _ => break,
        };
        let options = Options { load: Some(crate::brief::units::significant(load)), ..options.clone() };
        // A load that is too small or too large to simulate ends the search.
        let Ok(experiment) = Experiment::new(w, &design, &scenario.fault, &options) else { break };
        let recovers = experiment.if_all_recover(&options, &control.quiet())?.is_some();
        *(if recovers { &mut limit.recovers } else { &mut limit.fails }) = options.load;
        (control.progress)(step + 1, STEPS);
    }
    Ok(limit)
}
