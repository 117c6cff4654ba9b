//! The smallest changes of a brief with which the system recovers, each verified by simulation.

use super::build::Design;
use super::changes::{combined, ladders};
use super::experiment::{Experiment, Size};
use super::fault::Fault;
use super::options::{Control, Error, Options};
use super::scenario::{Scenario, median, recovery_words};
use super::wording::in_words;
use crate::collect::CollectVec;
use crate::model::brief::{self, Edit, entry};
use crate::model::system::System;
use crate::order::Order;

const MOST_FIXES: usize = 4;

#[derive(Debug, Clone, PartialEq)]
pub struct Fix {
    pub edits: Vec<Edit>,
    /// The edits as `path = value`.
    pub text: String,
    /// "recovers within 2s".
    pub outcome: String,
    pub recovery_ms: f64,
    /// Other faults of a study from which the system does not recover with this change either.
    pub still_fails: Vec<Fault>,
}

impl Fix {
    /// Each edit as `path = value`.
    pub fn lines(&self) -> Vec<String> {
        self.edits.iter().map(line).collect_vec()
    }

    /// The change for people: "at most 600 waiting requests at payments".
    pub(crate) fn words(&self, w: &System<'_>) -> String {
        in_words(w, &self.edits).into_string()
    }
}

pub(super) fn line(edit: &Edit) -> String {
    match edit {
        Edit::Set { path, value } if value.is_table() => format!("{path} = {}", entry::shown(value)),
        edit => edit.to_string(),
    }
}

/// The median recovery time after a fault, if every run of the changed brief recovers.
fn recovery_with(
    w: &System<'_>,
    edits: &[Edit],
    fault: &Fault,
    options: &Options,
    control: &Control<'_>,
) -> Result<Option<f64>, Error> {
    let Some(changed) = brief::with_edits(w.written(), edits).ok().filter(|changed| changed != w.written()) else {
        return Ok(None);
    };
    let spread = |w: &System<'_>| fault.reconnecting().map(|call| Fault::reconnect(w, call).length_ms);
    let (before, w) = (spread(w), System::new(&changed));
    // The spread of a herd is the length of its fault.
    let length_ms = spread(&w).filter(|ms| Some(*ms) != before).unwrap_or(fault.length_ms);
    let fault = &Fault { length_ms, ..fault.clone() };
    let Ok(experiment) = Experiment::sized(&w, &Design::cautious(&w)?, fault, options, Size::Smallest) else {
        return Ok(None);
    };
    Ok(experiment.if_all_recover(options, &control.quiet())?.map(|logs| median(&experiment, &logs).1))
}

/// The first of some changes with which every run recovers.
fn first_that_works(
    w: &System<'_>,
    steps: &[Vec<Edit>],
    fault: &Fault,
    options: &Options,
    control: &Control<'_>,
) -> Result<Option<Fix>, Error> {
    for edits in steps {
        if let Some(recovery_ms) = recovery_with(w, edits, fault, options, control)? {
            let text = edits.iter().map(line).collect_vec().join(" and ");
            let (edits, outcome) = (edits.clone(), recovery_words(recovery_ms));
            return Ok(Some(Fix { edits, text, outcome, recovery_ms, still_fails: Vec::new() }));
        }
    }
    Ok(None)
}

/// Runs other faults with each fix, and puts the fixes first that hold for most of them.
pub(super) fn try_against(
    w: &System<'_>,
    fixes: &mut [Fix],
    faults: &[&Fault],
    options: &Options,
    control: &Control<'_>,
) -> Result<(), Error> {
    let total = fixes.len();
    for (i, fix) in fixes.iter_mut().enumerate() {
        for fault in faults {
            if recovery_with(w, &fix.edits, fault, options, control)?.is_none() {
                fix.still_fails.push((*fault).clone());
            }
        }
        (control.progress)(i + 1, total);
    }
    fixes.order_by_key(|fix| fix.still_fails.len());
    Ok(())
}

/// Changes with which every run recovers, the smallest first; none if the scenario recovers already.
pub fn fixes(w: &System<'_>, scenario: &Scenario, options: &Options, control: &Control<'_>) -> Result<Vec<Fix>, Error> {
    if !scenario.verdict.fails() {
        return Ok(Vec::new());
    }
    let design = Design::new(w)?;
    let ladders = ladders(w, &design, &scenario.fault, &scenario.culprit);
    let mut found = Vec::new();
    for (i, ladder) in ladders.iter().enumerate() {
        // More machines are worth a trial only as long as the list has room.
        if ladder.weight < 2 || found.len() < MOST_FIXES {
            let fix = first_that_works(w, &ladder.steps, &scenario.fault, options, control)?;
            found.extend(fix.map(|fix| (ladder.weight, fix)));
        }
        (control.progress)(i + 1, ladders.len());
    }
    if found.iter().all(|(weight, _)| *weight == 2) {
        let steps = combined(w, &design, &scenario.culprit);
        found.extend(first_that_works(w, &steps, &scenario.fault, options, control)?.map(|fix| (1, fix)));
    }
    found.order_by_key(|(weight, fix)| (*weight, fix.edits.len(), fix.recovery_ms as u64));
    Ok(found.into_iter().map(|(_, fix)| fix).take(MOST_FIXES).collect_vec())
}
