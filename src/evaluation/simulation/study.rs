//! Everything that the command does: its scenarios, and for the worst one the highest load, the fixes and the map.

use std::sync::atomic::{AtomicUsize, Ordering};

use super::build::Design;
use super::catalogue::default_faults;
use super::fault::Fault;
use super::fixes::{Fix, fixes, try_against};
use super::load_limit::{LoadLimit, highest_load, lowest_limit};
use super::options::{Control, Error, Options};
use super::scenario::{Scenario, simulate};
use super::stability::StabilityMap;
use crate::collect::CollectVec;
use crate::model::system::System;
use crate::order::Order;
use crate::parallel;

/// More scenarios than this share their budget.
const FULL_SCENARIOS: f64 = 10.0;

#[derive(Debug, Clone, Default, PartialEq)]
pub struct Request {
    /// Without any: the failures of the brief and an outage of each part.
    pub faults: Vec<Fault>,
    pub options: Options,
    pub map: bool,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Study {
    /// The worst first; never empty.
    pub scenarios: Vec<Scenario>,
    /// The limit of the first scenario; if all recover, the lowest limit of any.
    pub load_limit: Option<LoadLimit>,
    /// Of several faults with recovery, the one that sets the limit.
    pub limiting_fault: Option<Fault>,
    /// The fixes and the map belong to the first scenario.
    pub fixes: Vec<Fix>,
    pub map: Option<StabilityMap>,
    /// The notes of the first scenario, and the faults that were not simulated.
    pub notes: Vec<String>,
}

impl Study {
    /// Whether the system does not recover from a fault.
    pub fn fails(&self) -> bool {
        self.scenarios.iter().any(|scenario| scenario.verdict.fails())
    }
}

/// The parts of a study, in the order in which they are known.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Stage {
    Verdict,
    Limit,
    Changes,
}

/// Runs a stage of the work, and reports its progress as a part of the whole in per cent.
fn stage<T>(control: &Control<'_>, (index, stages): (usize, usize), work: impl FnOnce(&Control<'_>) -> T) -> T {
    let progress =
        |done: usize, total: usize| (control.progress)((100 * index + 100 * done / total.max(1)) / stages, 100);
    work(&Control { cancelled: control.cancelled, progress: &progress })
}

/// The scenarios of a request, the worst first, and notes on the faults that are left out.
fn scenarios(w: &System<'_>, request: &Request, control: &Control<'_>) -> Result<(Vec<Scenario>, Vec<String>), Error> {
    Design::new(w)?;
    let is_given = !request.faults.is_empty();
    let (faults, mut skipped) = if is_given { (request.faults.clone(), Vec::new()) } else { default_faults(w) };
    let budget = request.options.budget * (FULL_SCENARIOS / faults.len() as f64).clamp(0.1, 1.0);
    // Most runs are too short to pay for a thread, so several faults take one each.
    let threads = request.options.threads;
    let options = Options { budget, threads: if faults.len() > 1 { 1 } else { threads }, ..request.options.clone() };
    let done = AtomicUsize::new(0);
    let results = parallel::try_map(faults.len(), threads, |i| {
        let result = simulate(w, &faults[i], &options, &if faults.len() > 1 { control.quiet() } else { *control });
        (control.progress)(done.fetch_add(1, Ordering::Relaxed) + 1, faults.len());
        match result {
            Err(error @ Error::TooLarge { .. }) if !is_given => Ok(Err(error)),
            result => result.map(Ok),
        }
    })?;
    let (mut scenarios, mut refusal) = (Vec::new(), None);
    for (fault, result) in faults.iter().zip(results) {
        match result {
            Ok(scenario) => scenarios.push(scenario),
            Err(error) => {
                skipped.push(format!("{fault} is {error}."));
                refusal = Some(error);
            }
        }
    }
    if scenarios.is_empty() {
        let hint = "state a service that a workload reaches, with its capacity";
        return Err(refusal.unwrap_or_else(|| Error::input("the brief has no part that a fault could strike", hint)));
    }
    scenarios.order_by_cached_key(Scenario::rank);
    let worst = scenarios.remove(0).sharpened(w, &options, control)?;
    scenarios.insert(0, worst);
    Ok((scenarios, skipped))
}

pub(crate) fn worst_scenario(w: &System<'_>, request: &Request, control: &Control<'_>) -> Result<Scenario, Error> {
    Ok(scenarios(w, request, control)?.0.swap_remove(0))
}

pub fn study(w: &System<'_>, request: &Request, control: &Control<'_>) -> Result<Study, Error> {
    study_in_stages(w, request, control, &mut |_, _| {})
}

/// Like [`study`], and passes the study so far to `on` after each stage but the last.
pub(crate) fn study_in_stages(
    w: &System<'_>,
    request: &Request,
    control: &Control<'_>,
    on: &mut dyn FnMut(Stage, &Study),
) -> Result<Study, Error> {
    let (options, stages) = (&request.options, 4 + usize::from(request.map));
    let (scenarios, skipped) = stage(control, (0, stages), |control| scenarios(w, request, control))?;
    let mut notes = scenarios[0].notes.iter().cloned().chain(skipped).collect_vec();
    if !w.written().check.is_empty() {
        notes.insert(0, "The brief's own limits are not simulated; `dsbench check` calculates them.".to_owned());
    }
    let mut study = Study { scenarios, load_limit: None, limiting_fault: None, fixes: Vec::new(), map: None, notes };
    on(Stage::Verdict, &study);
    let (all, worst) = (study.scenarios.iter().collect_vec(), &study.scenarios[0]);
    if worst.has_limit() {
        let limit = stage(control, (1, stages), |control| highest_load(w, worst, options, control))?;
        study.load_limit = Some(limit);
        if !worst.verdict.fails() && all.len() > 1 {
            let (lowest, fault) =
                stage(control, (2, stages), |control| lowest_limit(w, limit, &all, options, control))?;
            (study.load_limit, study.limiting_fault) = (Some(lowest), fault.cloned());
        }
    }
    on(Stage::Limit, &study);
    study.fixes = stage(control, (2, stages), |control| fixes(w, worst, options, control))?;
    let failing: Vec<&Fault> = all[1..].iter().filter(|s| s.verdict.fails()).map(|s| &s.fault).collect_vec();
    stage(control, (3, stages), |control| try_against(w, &mut study.fixes, &failing, options, control))?;
    study.map = request.map.then(|| StabilityMap::new(w, &worst.fault, options)).transpose()?;
    if let Some(map) = &mut study.map {
        stage(control, (4, stages), |control| map.fill(w, options, control, &|_, _, _| {}))?;
    }
    Ok(study)
}
