//! The report of `explore`: every combination of a sweep, and the smallest changes that reach the goals.

use indexmap::IndexMap;
use serde::Serialize;

use super::difference::{Difference, FindingChanges, NumberChange};
use crate::collect::CollectVec;
use crate::evaluation::assessment;
use crate::evaluation::whatif::{self, Plan, Point, cost};
use crate::model::brief::{Brief, Date, with_edits};

/// A finished sweep of one brief.
pub(crate) struct Sweep<'a> {
    pub file: &'a str,
    pub brief: &'a Brief,
    pub plan: &'a Plan,
    pub outcome: &'a whatif::Outcome,
    pub today: Option<Date>,
}

impl Sweep<'_> {
    /// The effect of a combination on the brief, or `None` if the combination is invalid.
    pub fn difference(&self, point: &Point) -> Option<crate::evaluation::assessment::difference::Difference> {
        let changed = with_edits(self.brief, &point.edits(&self.plan.axes)).ok()?;
        Some(assessment::difference(&assessment::of(self.brief, self.today), &assessment::of(&changed, self.today)))
    }
}

#[derive(Serialize)]
pub(crate) struct ExploreReport<'a> {
    schema: &'static str,
    file: &'a str,
    axes: Vec<Axis<'a>>,
    goals: Vec<&'a str>,
    columns: Vec<Column<'a>>,
    reached: usize,
    refused: usize,
    points: Vec<Combination<'a>>,
    front: Vec<SmallestChange<'a>>,
}

#[derive(Serialize)]
struct Axis<'a> {
    path: &'a str,
    stated: bool,
    values: Vec<String>,
}

#[derive(Serialize)]
struct Column<'a> {
    key: &'a str,
    name: &'a str,
}

#[derive(Serialize)]
struct Combination<'a> {
    changes: IndexMap<&'a str, String>,
    cost: Cost,
    front: bool,
    #[serde(flatten)]
    evaluation: Evaluation<'a>,
}

#[derive(Serialize)]
#[serde(untagged)]
enum Evaluation<'a> {
    Invalid {
        refused: String,
    },
    Valid {
        errors: usize,
        warnings: usize,
        worse: usize,
        goals: Vec<GoalResult<'a>>,
        reached: bool,
        shown: &'a [String],
    },
}

#[derive(Serialize)]
struct GoalResult<'a> {
    goal: &'a str,
    met: bool,
    value: &'a str,
}

#[derive(Serialize)]
struct SmallestChange<'a> {
    changes: IndexMap<&'a str, String>,
    cost: Cost,
    numbers: Option<Vec<NumberChange>>,
    findings: Option<FindingChanges>,
}

#[derive(Serialize)]
struct Cost {
    fields: usize,
    weight: u8,
    reversibility: &'static str,
    distance: f64,
}

pub(crate) fn report<'a>(sweep: &Sweep<'a>) -> ExploreReport<'a> {
    let (plan, outcome) = (sweep.plan, sweep.outcome);
    let axes = plan.axes.iter().map(|axis| Axis {
        path: &axis.path,
        stated: axis.stated.is_some(),
        values: axis.values.iter().map(|value| axis.shown(value.as_ref())).collect_vec(),
    });
    ExploreReport {
        schema: "dsbench/explore/1",
        file: sweep.file,
        axes: axes.collect_vec(),
        goals: plan.goals.iter().map(|goal| goal.text.as_str()).collect_vec(),
        columns: outcome.columns.iter().map(|(key, name)| Column { key, name }).collect_vec(),
        reached: outcome.reached(),
        refused: outcome.refused(),
        points: outcome.points.iter().map(|point| combination(plan, point)).collect_vec(),
        front: outcome.front().into_iter().map(|point| smallest_change(sweep, point)).collect_vec(),
    }
}

fn combination<'a>(plan: &'a Plan, point: &'a Point) -> Combination<'a> {
    let evaluation = match &point.result {
        Err(error) => Evaluation::Invalid { refused: error.to_string() },
        Ok(result) => {
            let goals = plan.goals.iter().zip(&result.goals);
            Evaluation::Valid {
                errors: result.errors,
                warnings: result.warnings,
                worse: result.worse,
                goals: goals
                    .map(|(goal, m)| GoalResult { goal: &goal.text, met: m.met, value: &m.shown })
                    .collect_vec(),
                reached: result.reached(),
                shown: &result.shown,
            }
        }
    };
    Combination { changes: changes(plan, point), cost: Cost::new(point), front: point.front, evaluation }
}

fn smallest_change<'a>(sweep: &Sweep<'a>, point: &Point) -> SmallestChange<'a> {
    let difference = sweep.difference(point).as_ref().map(Difference::new);
    let (numbers, findings) = difference.map(|d| (d.numbers, d.findings)).unzip();
    SmallestChange { changes: changes(sweep.plan, point), cost: Cost::new(point), numbers, findings }
}

/// The new values by field.
fn changes<'a>(plan: &'a Plan, point: &Point) -> IndexMap<&'a str, String> {
    let changed = plan.axes.iter().zip(&point.values).filter(|(_, value)| value.is_some());
    changed.map(|(axis, value)| (axis.path.as_str(), axis.shown(value.as_ref()))).collect()
}

impl Cost {
    fn new(point: &Point) -> Self {
        Self {
            fields: point.cost.fields,
            weight: point.cost.weight,
            reversibility: cost::words(point.cost.weight),
            distance: (point.cost.distance * 1e4).round() / 1e4,
        }
    }
}
