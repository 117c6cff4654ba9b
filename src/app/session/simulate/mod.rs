//! The Simulate screen: a fault, its run on the map, and a second run with trial values. All runs are made by a worker.

mod input;
mod job;
mod overlay;

pub use job::{Job, Step};

use super::{Effect, Screen, Session};
use crate::collect::CollectVec;
use crate::evaluation::simulation::{self, Fault, Fix, Scenario, StabilityMap};
use crate::model::brief::Edit;

/// A run of any length plays in about this many frames.
const FRAMES: usize = 50;

/// The most services for which the screen opens on the worst of all faults.
const ALL_FAULTS_UP_TO: usize = 30;

#[derive(Debug, Default)]
pub(crate) struct Simulation {
    pub fault: Option<Fault>,
    /// The version of the brief and the trial values of the last job.
    asked: Option<(u64, Vec<Edit>)>,
    /// A job is needed although these are unchanged.
    is_due: bool,
    ticket: u64,
    pub run: Option<Scenario>,
    pub tried: Option<Scenario>,
    pub fixes: Option<Vec<Fix>>,
    pub limit: Option<String>,
    /// Why there is no run.
    pub failure: Option<String>,
    pub shows_stability: bool,
    pub stability: Option<StabilityMap>,
    /// The second of the run that the map shows.
    pub second: usize,
    pub playing: bool,
    /// The shell was asked for a tick and has not sent it yet.
    ticking: bool,
}

impl Simulation {
    /// The run on the map: the one with the trial values, once it is known.
    pub(crate) fn shown(&self) -> Option<&Scenario> {
        self.tried.as_ref().or(self.run.as_ref())
    }

    /// The length of the longer run.
    pub(crate) fn seconds(&self) -> usize {
        self.run.iter().chain(&self.tried).map(|run| run.timeline.requests.len()).max().unwrap_or(0)
    }

    fn last_second(&self) -> usize {
        self.seconds().saturating_sub(1)
    }

    fn forget_runs(&mut self) {
        (self.run, self.fixes, self.limit, self.asked) = (None, None, None, None);
    }
}

impl Simulation {
    /// Accepts a result of the last job.
    pub(super) fn receive(&mut self, ticket: u64, step: Step) {
        if ticket != self.ticket {
            return;
        }
        match step {
            Step::Run(run) => {
                self.fault = Some(run.fault.clone());
                (self.run, self.second, self.playing) = (Some(run), 0, true);
            }
            Step::Tried(run) => (self.tried, self.second, self.playing) = (Some(run), 0, true),
            Step::Stability(map) => self.stability = Some(map),
            Step::Cell { row, column, recovered } => {
                let cell = self.stability.as_mut().and_then(|map| map.cells.get_mut(row)?.get_mut(column));
                if let Some(cell) = cell {
                    *cell = Some(recovered);
                }
            }
            Step::Fixes(fixes) => self.fixes = Some(fixes),
            Step::Limit(sentence) => self.limit = Some(sentence),
            Step::Failed(why) => self.failure = Some(why),
        }
    }

    /// Shows the next frame of the run; it stops at the end, where the outcome is visible.
    pub(super) fn next_frame(&mut self) {
        self.ticking = false;
        if self.playing {
            self.second = (self.second + self.seconds().div_ceil(FRAMES)).min(self.last_second());
            self.playing = self.second < self.last_second();
        }
    }
}

impl Session {
    /// Starts the runs that the screen lacks, and keeps a run playing.
    pub(super) fn simulate_if_due(&mut self) -> Vec<Effect> {
        if self.screen != Screen::Simulate {
            return Vec::new();
        }
        let mut effects: Vec<Effect> = self.due_job().into_iter().collect_vec();
        if self.simulation.playing && !std::mem::replace(&mut self.simulation.ticking, true) {
            effects.push(Effect::Tick);
        }
        effects
    }

    fn due_job(&mut self) -> Option<Effect> {
        let trial = self.map.trial.as_ref().map_or_else(Vec::new, |trial| trial.edits.clone());
        let version = self.doc.version();
        let is_due = std::mem::take(&mut self.simulation.is_due);
        match &self.simulation.asked {
            Some(asked) if asked.0 == version && asked.1 == trial && !is_due => return None,
            Some(asked) if asked.0 == version => {}
            _ => {
                self.simulation.forget_runs();
                self.simulation.fault = self.valid_fault();
            }
        }
        self.tickets += 1;
        let state = &mut self.simulation;
        (state.asked, state.ticket) = (Some((version, trial.clone())), self.tickets);
        (state.tried, state.stability, state.failure) = (None, None, None);
        let job = Job {
            brief: self.doc.shared(),
            fault: state.fault.clone(),
            known: state.run.clone(),
            trial,
            needs_stability: state.shows_stability,
            needs_fixes: state.limit.is_none(),
        };
        Some(Effect::Simulate { ticket: state.ticket, job: Box::new(job) })
    }

    /// The chosen fault while its part exists, else one of the selection. None leaves it to the worker to find the worst.
    fn valid_fault(&self) -> Option<Fault> {
        let w = crate::model::system::System::new(self.doc.brief());
        let chosen = self.simulation.fault.clone().filter(|fault| Fault::parse(&w, &fault.to_string()).is_ok());
        // Of a large system, the service that retries endanger most stands for all.
        let amplified = || self.facts.overview().amplified.map(|id| id.to_string());
        let first = || simulation::default_faults(&w).0.into_iter().next();
        let is_large = w.stated().service().len() > ALL_FAULTS_UP_TO;
        let part = self.selected().map(str::to_owned).or_else(|| amplified().filter(|_| is_large));
        chosen.or_else(|| simulation::faults_for(&w, &part?).into_iter().next()).or_else(|| is_large.then(first)?)
    }
}
