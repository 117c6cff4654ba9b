//! Sweeps over the values of a few fields, and the search for the smallest changes that meet a goal. Each point is
//! evaluated on a copy of the brief. This module uses no files, terminal or clock; a progress callback can stop a long
//! run.

pub mod axis;
pub mod cost;
mod error;
pub(crate) mod fields;
pub mod goal;
pub mod nudge;
pub mod search;
pub mod steps;
pub mod sweep;

pub use axis::Axis;
pub use cost::Cost;
pub use error::Error;
pub use goal::{Goal, Met};
pub use sweep::{Outcome, Point, run};

use crate::evaluation::numbers::{self, Figure};
use crate::evaluation::rules::{self, Judged, Method, Report};
use crate::model::brief::{Brief, Date};
use crate::model::system::resolved::Simulates;

/// The default limit on combinations.
pub const LIMIT: usize = 2_000;

/// The numbers and findings of one brief.
#[derive(Debug, Clone, Default)]
pub struct State {
    pub figures: Vec<Figure>,
    pub report: Report,
}

impl State {
    /// Calculates the numbers and checks the rules.
    pub fn of(brief: &Brief, today: Option<Date>) -> State {
        State::of_variant(Judged::new(brief, Method::new(today, Simulates::Fully).with_samples()))
    }

    fn of_variant(judged: Judged<'_>) -> State {
        State { report: judged.report(), figures: judged.into_figures() }
    }

    /// Counts the open findings of a severity, except the gaps of the review, which a sweep cannot fill.
    pub fn count(&self, severity: rules::Severity) -> usize {
        self.report.open.iter().filter(|f| f.severity == severity && !f.rule.reports_missing()).count()
    }
}

/// The values to try and the goals to meet.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Plan {
    pub axes: Vec<Axis>,
    pub goals: Vec<Goal>,
    /// One field at a time, then pairs of those that help, instead of every combination.
    pub search: bool,
}

impl Plan {
    /// Parses the arguments of the command line and reports all errors together.
    pub fn read(brief: &Brief, vary: &[String], goals: &[String], limit: usize) -> Result<Plan, Vec<Error>> {
        let mut problems = Vec::new();
        let mut plan = Plan::default();
        for text in vary {
            match axis::read(brief, text) {
                Ok(axis) if plan.axes.iter().any(|a| a.path == axis.path) => {
                    problems.push(Error::Twice(axis.path));
                }
                Ok(axis) => plan.axes.push(axis),
                Err(why) => problems.push(why),
            }
        }
        if vary.is_empty() && goals.is_empty() {
            problems.push(Error::Nothing);
        }
        let figures = if goals.is_empty() { Vec::new() } else { numbers::derive(brief) };
        for text in goals {
            match goal::read(&figures, text) {
                Ok(found) => plan.goals.extend(found),
                Err(why) => problems.push(why),
            }
        }
        if vary.is_empty() && problems.is_empty() {
            plan = search::plan(brief, plan.goals);
        }
        let points = plan.points();
        if points > limit {
            let how = if plan.search { "name the fields to vary" } else { "take larger steps or fewer fields" };
            problems.push(Error::TooMany { points, limit, how });
        }
        if problems.is_empty() { Ok(plan) } else { Err(problems) }
    }

    /// How many combinations there are.
    pub fn points(&self) -> usize {
        if self.search {
            return search::points(&self.axes);
        }
        self.axes.iter().fold(1, |n, axis| n.saturating_mul(axis.values.len().max(1)))
    }
}
