//! Everything that the command does: its scenarios, and for the worst one the highest load, the fixes and the map.

use super::build::Design;
use super::catalogue::default_faults;
use super::fault::Fault;
use super::fixes::{Fix, fixes, try_against};
use super::load_limit::{LoadLimit, highest_load, lowest_limit};
use super::options::{Control, Error, Options};
use super::scenario::{Scenario, Verdict, simulate};
use super::stability::StabilityMap;
use crate::order::Order;
use crate::system::System;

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

/// Runs a stage of the work, and reports its progress as a part of the whole in per cent.
fn stage<T>(control: &Control<'_>, (index, stages): (usize, usize), work: impl FnOnce(&Control<'_>) -> T) -> T {
    let progress =
        |done: usize, total: usize| (control.progress)((100 * index + 100 * done / total.max(1)) / stages, 100);
    work(&Control { cancelled: control.cancelled, progress: &progress })
}

pub fn study(w: &System<'_>, request: &Request, control: &Control<'_>) -> Result<Study, Error> {
    Design::new(w)?;
    let is_given = !request.faults.is_empty();
    let (faults, mut skipped) = if is_given { (request.faults.clone(), Vec::new()) } else { default_faults(w) };
    let budget = request.options.budget * (FULL_SCENARIOS / faults.len() as f64).clamp(0.1, 1.0);
    let options = &Options { budget, ..request.options.clone() };
    let stages = faults.len() + 3 + usize::from(request.map);
    let (mut scenarios, mut refusal) = (Vec::new(), None);
    for (i, fault) in faults.iter().enumerate() {
        match stage(control, (i, stages), |control| simulate(w, fault, options, control)) {
            Ok(scenario) => scenarios.push(scenario),
            Err(error @ Error::TooLarge { .. }) if !is_given => {
                skipped.push(format!("{fault} is not simulated: {error}."));
                refusal = Some(error);
            }
            Err(error) => return Err(error),
        }
    }
    // A part without a limit decides nothing, so a scenario with a result leads.
    let is_open = |s: &Scenario| s.verdict == Verdict::Undecided;
    let failed = |s: &Scenario| s.runs.iter().map(|run| run.failed).sum::<f64>() as u64;
    let badness = |s: &Scenario| (std::cmp::Reverse(s.recovery_ms.map(|ms| ms as u64)), std::cmp::Reverse(failed(s)));
    scenarios.order_by_cached_key(|s| (is_open(s), s.verdict, badness(s)));
    let Some(worst) = scenarios.first() else {
        let hint = "state a service that a workload reaches, with its capacity and service_time";
        return Err(refusal.unwrap_or_else(|| Error::input("the brief has no part that a fault could strike", hint)));
    };
    let at = |later: usize| (faults.len() + later, stages);
    let limit = || stage(control, at(0), |control| highest_load(w, worst, options, control));
    let mut load_limit = (!is_open(worst)).then(limit).transpose()?;
    let mut fixes = stage(control, at(1), |control| fixes(w, worst, options, control))?;
    let failing: Vec<&Fault> = scenarios[1..].iter().filter(|s| s.verdict.fails()).map(|s| &s.fault).collect();
    stage(control, at(2), |control| try_against(w, &mut fixes, &failing, options, control))?;
    let (decided, mut limiting_fault): (Vec<&Scenario>, _) = (scenarios.iter().filter(|s| !is_open(s)).collect(), None);
    if let Some(limit) = load_limit.filter(|_| !worst.verdict.fails() && decided.len() > 1) {
        let (lowest, fault) = stage(control, at(2), |control| lowest_limit(w, limit, &decided, options, control))?;
        (load_limit, limiting_fault) = (Some(lowest), fault.cloned());
    }
    let mut map = request.map.then(|| StabilityMap::new(w, &worst.fault, options)).transpose()?;
    if let Some(map) = &mut map {
        stage(control, at(3), |control| map.fill(w, options, control, &|_, _, _| {}))?;
    }
    let notes = worst.notes.iter().cloned().chain(skipped).collect();
    Ok(Study { scenarios, load_limit, limiting_fault, fixes, map, notes })
}
