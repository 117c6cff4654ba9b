//! Evaluates every combination of the values and marks the Pareto front of those that meet the goals. The order is
//! deterministic: the last field varies fastest.

use std::ops::ControlFlow;

use super::steps::size;
use super::{Axis, Cost, Met, Plan, State, search};
use crate::collect::CollectVec;
use crate::evaluation::numbers::Figure;
use crate::evaluation::rules::{Judged, Method, Severity, for_variants, try_change};
use crate::model::brief::Values;
use crate::model::brief::{self, Brief, Date, Edit, Value};
use crate::model::system::resolved::Simulates;
use crate::order::Order;

/// The most numbers shown beside a sweep.
const MOST_SHOWN: usize = 3;

/// One combination.
#[derive(Debug, Clone, PartialEq)]
pub struct Point {
    /// A value for each axis; `None` leaves the field unchanged.
    pub values: Vec<Option<Value>>,
    pub cost: Cost,
    /// The result, or the reason why the combination is invalid.
    pub result: Result<Came, brief::Error>,
    /// Whether the point is on the Pareto front: no other point that meets the goals is cheaper and as good.
    pub front: bool,
}

/// The result at one point.
#[derive(Debug, Clone, PartialEq)]
pub struct Came {
    pub errors: usize,
    pub warnings: usize,
    /// The result of each goal.
    pub goals: Vec<Met>,
    /// How many numbers are worse than in the unchanged brief.
    pub worse: usize,
    /// The values of the numbers shown beside the sweep; empty where one does not exist.
    pub shown: Vec<String>,
}

impl Came {
    /// Whether every goal is met.
    pub fn reached(&self) -> bool {
        self.goals.iter().all(|g| g.met)
    }
}

/// A finished sweep.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Outcome {
    /// The first point is the unchanged brief.
    pub points: Vec<Point>,
    /// The numbers shown beside each point: key and name.
    pub columns: Vec<(String, String)>,
}

impl Outcome {
    /// The points of the front, cheapest first.
    pub fn front(&self) -> Vec<&Point> {
        let mut front: Vec<&Point> = self.points.iter().filter(|p| p.front).collect_vec();
        front.order_by(|a, b| {
            let key = |p: &Point| (p.cost.fields, p.cost.weight);
            key(a).cmp(&key(b)).then(a.cost.distance.total_cmp(&b.cost.distance))
        });
        front
    }

    /// The number of invalid combinations.
    pub fn refused(&self) -> usize {
        self.points.iter().filter(|p| p.result.is_err()).count()
    }

    /// The number of points that meet every goal.
    pub fn reached(&self) -> usize {
        self.points.iter().filter(|p| p.result.as_ref().is_ok_and(Came::reached)).count()
    }
}

impl Point {
    /// The edits that produce this point.
    pub fn edits(&self, axes: &[Axis]) -> Vec<Edit> {
        edits(axes, &self.values)
    }
}

/// Tries every combination. `progress` receives the completed and the total count; if it breaks, the result is `None`.
pub fn run(
    brief: &Brief,
    plan: &Plan,
    today: Option<Date>,
    progress: &mut dyn FnMut(usize, usize) -> ControlFlow<()>,
) -> Option<Outcome> {
    if plan.search {
        return search::run(brief, plan, today, progress);
    }
    let total = plan.points();
    let mut sweep = Sweep::new(brief, plan, today);
    for i in 0..total {
        if progress(i, total).is_break() {
            return None;
        }
        sweep.visit(combination(&plan.axes, i));
    }
    Some(sweep.finish())
}

/// A sweep in progress.
pub(super) struct Sweep<'a> {
    brief: &'a Brief,
    plan: &'a Plan,
    today: Option<Date>,
    now: State,
    simulates: Simulates,
    pub(super) outcome: Outcome,
}

impl<'a> Sweep<'a> {
    pub(super) fn new(brief: &'a Brief, plan: &'a Plan, today: Option<Date>) -> Sweep<'a> {
        let judged = Judged::new(brief, Method::new(today, Simulates::Fully).with_samples());
        let simulates = for_variants(&judged.system, judged.figures(), today);
        let now = State::of_variant(judged);
        let columns = if plan.search { Vec::new() } else { columns(brief, plan, &now, today) };
        Sweep { brief, plan, today, now, simulates, outcome: Outcome { points: Vec::new(), columns } }
    }

    /// Evaluates one combination and keeps only a summary, because a large brief has thousands of numbers per point.
    pub(super) fn visit(&mut self, values: Vec<Option<Value>>) {
        let state = try_out(self.brief, &self.plan.axes, &values, (self.today, self.simulates));
        let result = state.map(|s| result(self.plan, &self.now, &s, &self.outcome.columns));
        let cost = Cost::of(&self.plan.axes, &values);
        self.outcome.points.push(Point { values, cost, result, front: false });
    }

    pub(super) fn finish(mut self) -> Outcome {
        if !self.plan.goals.is_empty() {
            mark_front(&mut self.outcome.points);
        }
        self.outcome
    }
}

/// Combination number `i`, the last axis fastest.
fn combination(axes: &[Axis], mut i: usize) -> Vec<Option<Value>> {
    let mut out = vec![None; axes.len()];
    for (slot, axis) in out.iter_mut().zip(axes).rev() {
        let n = axis.values.len().max(1);
        *slot = axis.values.get(i % n).cloned().flatten();
        i /= n;
    }
    out
}

fn edits(axes: &[Axis], values: &[Option<Value>]) -> Vec<Edit> {
    axes.iter().zip(values).filter_map(|(a, v)| v.clone().map(|v| Edit::set(a.path.clone(), v))).collect_vec()
}

fn try_out(
    brief: &Brief,
    axes: &[Axis],
    values: &[Option<Value>],
    (today, simulates): (Option<Date>, Simulates),
) -> Result<State, brief::Error> {
    let edits = edits(axes, values);
    try_change(brief, &edits, Method::new(today, simulates).with_samples(), |changed| {
        let mut dangling = brief::unresolved(changed.system.written(), &edits);
        if edits.iter().any(|edit| Values::is_path(edit.path())) {
            dangling.extend(brief::misfits(changed.system.written(), &edits));
        }
        if dangling.is_empty() { Ok(State::of_variant(changed)) } else { Err(dangling.into()) }
    })?
}

fn result(plan: &Plan, now: &State, state: &State, columns: &[(String, String)]) -> Came {
    let worse = crate::evaluation::numbers::changes(&now.figures, &state.figures);
    let shown = |key: &String| state.figures.iter().find(|f| f.key() == *key).map(Figure::shown).unwrap_or_default();
    Came {
        errors: state.count(Severity::Error),
        warnings: state.count(Severity::Warn),
        goals: plan.goals.iter().map(|g| g.judge(state)).collect_vec(),
        worse: worse.iter().filter(|c| c.improved() == Some(false)).count(),
        shown: columns.iter().map(|(key, _)| shown(key)).collect_vec(),
    }
}

/// The numbers to show beside the points: those that have a target before others, and those that move most between the
/// ends of each axis.
fn columns(brief: &Brief, plan: &Plan, now: &State, today: Option<Date>) -> Vec<(String, String)> {
    let size = |f: &Figure| size(&f.amount);
    let mut ends: Vec<State> = Vec::new();
    for (n, axis) in plan.axes.iter().enumerate() {
        for value in [axis.values.get(1), axis.values.last()].into_iter().flatten() {
            let mut values = vec![None; plan.axes.len()];
            values[n].clone_from(value);
            ends.extend(try_out(brief, &plan.axes, &values, (today, Simulates::Never)));
        }
    }
    let mut moving: Vec<(bool, f64, &Figure)> = Vec::new();
    for f in now.figures.iter().filter(|f| !plan.goals.iter().any(|g| g.about(f))) {
        let Some(here) = size(f).filter(|x| *x != 0.0) else { continue };
        let same = |g: &&Figure| g.id == f.id && g.part == f.part && g.at == f.at;
        let there = ends.iter().filter_map(|s| s.figures.iter().find(same).and_then(size));
        let spread = there.map(|x| ((x - here) / here).abs()).fold(0.0, f64::max);
        if spread > 0.0 {
            moving.push((f.target.is_some(), spread, f));
        }
    }
    moving.order_by(|a, b| b.0.cmp(&a.0).then(b.1.total_cmp(&a.1)));
    // All checks have the same labels.
    let label =
        |f: &Figure| if f.at.kind == "check" { format!("{}: {}", f.at.name(), f.label) } else { f.label.to_owned() };
    moving.into_iter().take(MOST_SHOWN).map(|(_, _, f)| (f.key(), label(f))).collect_vec()
}

/// Marks the Pareto front among the points that meet the goals, by cost, errors and warnings. The first of equal points
/// wins.
fn mark_front(points: &mut [Point]) {
    let good: Vec<(usize, Cost, usize, usize)> = points
        .iter()
        .enumerate()
        .filter_map(|(i, p)| {
            let result = p.result.as_ref().ok().filter(|r| r.reached())?;
            Some((i, p.cost, result.errors, result.warnings))
        })
        .collect_vec();
    for (i, cost, errors, warnings) in &good {
        let undercut = good.iter().any(|(j, other, e, w)| {
            let no_worse = other.at_most(cost) && e <= errors && w <= warnings;
            let same = cost.at_most(other) && e == errors && w == warnings;
            no_worse && (!same || j < i)
        });
        points[*i].front = !undercut;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = include_str!("../../../tests/data/briefs/example.brief.toml");

    fn explored(vary: &[&str], goals: &[&str]) -> (Plan, Outcome) {
        let brief = crate::model::brief::read(TEXT).unwrap();
        let own = |list: &[&str]| list.iter().map(|s| (*s).to_owned()).collect::<Vec<_>>();
        let plan = Plan::read(&brief, &own(vary), &own(goals), super::super::LIMIT).unwrap();
        let outcome = run(&brief, &plan, None, &mut |_, _| ControlFlow::Continue(())).unwrap();
        (plan, outcome)
    }

    #[test]
    fn the_first_point_is_the_brief_as_it_stands_and_every_combination_is_tried_once() {
        let (plan, outcome) = explored(&["dataset.cart.replication.r=1..3", "dataset.cart.replication.w=1..3"], &[]);
        assert_eq!((plan.points(), outcome.points.len()), (9, 9));
        assert_eq!(outcome.points[0].values, [None, None]);
        assert_eq!(outcome.points[0].cost, Cost::default());
        assert_eq!(outcome.points[0].result.as_ref().unwrap().worse, 0);
        let mut seen: Vec<String> = outcome.points.iter().map(|p| format!("{:?}", p.values)).collect();
        seen.sort();
        seen.dedup();
        assert_eq!(seen.len(), 9);
    }

    #[test]
    fn the_front_is_what_no_cheaper_point_undercuts() {
        let (_, outcome) = explored(
            &["dataset.cart.replication.r=1..3", "dataset.cart.replication.w=1..3"],
            &["D10/dataset.cart#read-write >= 2"],
        );
        let front = outcome.front();
        assert!(!front.is_empty() && outcome.reached() > front.len(), "{outcome:#?}");
        for p in &front {
            assert!(p.result.as_ref().unwrap().reached());
            assert_eq!(p.cost.fields, 1, "one quorum more is enough: {p:?}");
        }
    }

    #[test]
    fn a_value_the_brief_refuses_is_said_and_stops_nothing() {
        let (_, outcome) = explored(&["call.gateway-orders.attempts=1,3,0"], &["no errors"]);
        assert_eq!(outcome.refused(), 1, "{outcome:#?}");
        let why = outcome.points.iter().find_map(|p| p.result.as_ref().err()).unwrap().to_string();
        assert!(why.contains("the number 0, expected 1 to"), "{why}");
    }

    #[test]
    fn it_can_be_stopped() {
        let brief = crate::model::brief::read(TEXT).unwrap();
        let plan = Plan::read(&brief, &["dataset.cart.replication.w=1..3".into()], &[], 10).unwrap();
        let mut seen = 0;
        let outcome = run(&brief, &plan, None, &mut |done, _| {
            seen = done;
            if done == 1 { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
        });
        assert!(outcome.is_none() && seen == 1);
    }

    #[test]
    fn too_many_combinations_are_refused_with_all_other_mistakes() {
        let brief = crate::model::brief::read(TEXT).unwrap();
        let vary = ["workload.place-order.fan_out=1..100".to_owned(), "nope=1".to_owned()];
        let problems = Plan::read(&brief, &vary, &["no nonsense".into()], 50).unwrap_err();
        assert_eq!(problems.len(), 3, "{problems:?}");
        assert!(problems.iter().any(|p| p.to_string().contains("exceed the limit of 50")));
    }
}
