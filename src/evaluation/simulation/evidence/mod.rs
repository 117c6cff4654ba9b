//! The simulation as a part of every verdict: short, scaled, seeded runs within a fixed number of events, so that the result
//! is the same on every machine.

mod plan;
mod runs;

use crate::text::Phrase;
use std::sync::Arc;

use super::build::Design;
use super::cause::Culprit;
use super::changes::ladders;
use super::fault::{Fault, Kind};
use super::timeline::Timeline;
use super::wording::in_words;
use crate::model::brief::Edit;
use crate::model::system::{FieldRef, System};
pub(crate) use runs::rehearse;

/// The reason why a run fails.
#[derive(Debug, Clone)]
pub(crate) struct Collapse {
    /// The parts that stay overloaded, or the call whose setting does harm; the first matters most.
    pub parts: Vec<FieldRef>,
    pub cause: Phrase,
    /// Whether it ends by itself, only after more than some minutes.
    pub is_passing: bool,
    pub timeline: Timeline,
    culprit: Culprit,
}

#[derive(Debug, Clone)]
pub(crate) enum Outcome {
    Fails(Collapse),
    /// It fails in some runs, or at a tenth more load.
    Near(Collapse),
    /// A run at up to a tenth more load fails, and the bound leaves no room to confirm that.
    Unconfirmed(Collapse),
    /// It depends on these answers.
    Open(Vec<FieldRef>),
    /// For this reason.
    NotChecked(String),
    /// In this time, ms; and the one protection without which it would not.
    Recovers(f64, Option<String>),
    /// No run is needed: retries and misses raise the utilisation to at most this.
    Fits(f64),
}

/// A fault with its result.
#[derive(Debug, Clone)]
pub(crate) struct Tried {
    pub fault: Fault,
    /// The failures of the brief that it stands for.
    pub failures: Vec<FieldRef>,
    pub outcome: Outcome,
    /// The capacities that it would have to respect and that are not stated.
    pub lacks: Vec<FieldRef>,
}

/// The results for a brief. It has none without a load.
#[derive(Debug, Default)]
pub(crate) struct Evidence {
    /// The peak load without a fault.
    pub at_peak: Option<Outcome>,
    pub faults: Vec<Tried>,
    /// Whether its runs were deferred.
    pub is_pending: bool,
    /// Whether the brief has too many services.
    pub is_too_large: bool,
    /// The events of its runs.
    pub events: u64,
}

pub(crate) fn evidence<'a>(w: &'a System<'_>) -> &'a Arc<Evidence> {
    w.searches.simulated.get_or_init(|| Arc::new(plan::gather(w).unwrap_or_default()))
}

impl Collapse {
    /// Changes that may end it, each with its weight and its words. They are not verified.
    pub fn changes(&self, w: &System<'_>, fault: &Fault) -> Vec<(u8, Phrase, Vec<Edit>)> {
        let Ok(design) = Design::new(w) else { return Vec::new() };
        let mut all = Vec::new();
        for ladder in ladders(w, &design, fault, &self.culprit) {
            // One step from the middle of a long ladder stands for it, because each is tried on the whole brief.
            let step = if ladder.weight == 0 && ladder.steps.len() <= 2 { 0 } else { ladder.steps.len() / 2 };
            all.extend(ladder.steps.into_iter().nth(step).map(|edits| (ladder.weight, in_words(w, &edits), edits)));
        }
        all
    }
}

impl Evidence {
    pub fn has_failed_run(&self) -> bool {
        let mut all = self.at_peak.iter().chain(self.faults.iter().map(|tried| &tried.outcome));
        all.any(|outcome| matches!(outcome, Outcome::Fails(_) | Outcome::Near(_) | Outcome::Unconfirmed(_)))
    }

    /// The first fault without recovery.
    pub fn collapse(&self) -> Option<(&Fault, &Collapse)> {
        self.collapses().next()
    }

    pub fn collapses(&self) -> impl Iterator<Item = (&Fault, &Collapse)> {
        self.faults.iter().filter_map(|tried| match &tried.outcome {
            Outcome::Fails(collapse) if !collapse.is_passing => Some((&tried.fault, collapse)),
            _ => None,
        })
    }

    /// The result of an outage of a service, or of emptying a cache.
    pub fn of_outage(&self, kind: Kind, name: &str) -> Option<&Outcome> {
        let mut all = self.faults.iter().filter(|tried| tried.fault.kind == kind && tried.fault.part().0 == name);
        all.next().map(|tried| &tried.outcome)
    }
}
