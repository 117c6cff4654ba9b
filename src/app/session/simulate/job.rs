//! The runs behind the Simulate screen, in the order in which the screen needs their results.

use std::sync::Arc;

use crate::collect::CollectVec;
use crate::evaluation::simulation::{self, Control, Error, Fault, Fix, Options, Request, Scenario, StabilityMap};
use crate::model::brief::{Brief, Edit};
use crate::model::system::System;

/// Work for a worker.
#[derive(Debug, Clone, PartialEq)]
pub struct Job {
    pub(super) brief: Arc<Brief>,
    /// None for the worst of the faults of the brief.
    pub(super) fault: Option<Fault>,
    /// The run of the brief, if an earlier job has made it.
    pub(super) known: Option<Scenario>,
    /// The trial values, which get a second run.
    pub(super) trial: Vec<Edit>,
    pub(super) needs_stability: bool,
    pub(super) needs_fixes: bool,
}

/// One result of a job.
#[derive(Debug, Clone, PartialEq)]
pub enum Step {
    Run(Scenario),
    /// The run with the trial values.
    Tried(Scenario),
    /// The empty stability map, and the runs that recover in one of its cells.
    Stability(StabilityMap),
    Cell {
        row: usize,
        column: usize,
        recovered: u32,
    },
    /// The changes that recover, and the highest load that does, as a sentence.
    Fixes(Vec<Fix>),
    Limit(String),
    Failed(String),
}

impl Job {
    /// Sends each result as soon as it is known.
    pub fn run(&self, cancelled: &(dyn Fn() -> bool + Sync), send: &(dyn Fn(Step) + Sync)) {
        match self.steps(&Control { cancelled, ..Control::NONE }, send) {
            Ok(()) | Err(Error::Cancelled) => {}
            Err(why) => send(Step::Failed(format!("{why}. {}", why.hint()))),
        }
    }

    fn steps(&self, control: &Control<'_>, send: &(dyn Fn(Step) + Sync)) -> Result<(), Error> {
        let (w, options) = (System::new(&self.brief), Options::interactive());
        let scenario = if let Some(known) = &self.known {
            known.clone()
        } else {
            let request =
                Request { faults: self.fault.iter().cloned().collect_vec(), options: options.clone(), map: false };
            let scenario = simulation::worst_scenario(&w, &request, control)?;
            send(Step::Run(scenario.clone()));
            scenario
        };
        let changed = crate::model::brief::with_edits(&self.brief, &self.trial).ok().filter(|_| !self.trial.is_empty());
        let changed = changed.as_ref().map(System::new);
        if let Some(changed) = &changed {
            let tried = simulation::simulate(changed, &scenario.fault, &options, control)?;
            send(Step::Tried(tried.sharpened(changed, &options, control)?));
        }
        if self.needs_stability {
            let shown = changed.as_ref().unwrap_or(&w);
            let mut map = StabilityMap::new(shown, &scenario.fault, &options)?;
            send(Step::Stability(map.clone()));
            map.fill(shown, &options, control, &|row, column, recovered| send(Step::Cell { row, column, recovered }))?;
        }
        if self.needs_fixes {
            send(Step::Fixes(simulation::fixes(&w, &scenario, &options, control)?));
            let limit = scenario.has_limit().then(|| simulation::highest_load(&w, &scenario, &options, control));
            send(Step::Limit(limit.transpose()?.map(|limit| limit.sentence()).unwrap_or_default()));
        }
        Ok(())
    }
}
