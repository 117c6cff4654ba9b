//! The faults that a verdict runs, their order, and the bound on all runs.

use dsbench_simulation::model::Disturbance;

use super::runs::{EVENTS_OF_A_FAULT, Subject};
use super::{Evidence, Outcome, Tried};
use crate::collect::CollectVec;
use crate::evaluation::simulation::build::{Design, UnstatedKind, bottlenecks, guessed};
use crate::evaluation::simulation::catalogue::{Listed, listed};
use crate::evaluation::simulation::effects::disturbances;
use crate::evaluation::simulation::experiment::struck;
use crate::evaluation::simulation::fault::{Fault, Kind};
use crate::evaluation::simulation::risk::{drains, involved, strained, worst_utilisation};
use crate::model::brief::states::Stage;
use crate::model::system::{FieldRef, System};
use crate::order::Order;

/// No further fault is begun after so many events.
const EVENTS: u64 = 2 * EVENTS_OF_A_FAULT;
/// The most services of a brief that is simulated for a verdict.
const SERVICES: usize = 60;

/// The target of a change gets half of the events, and its phases share the other half.
fn budget(w: &System<'_>) -> u64 {
    if w.written().stage() == Some(Stage::Target) && w.sharing == 1 { EVENTS / 2 } else { EVENTS / w.sharing }
}

/// A fault before its runs.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Planned {
    pub fault: Fault,
    pub disturbances: Vec<Disturbance>,
    /// For each station, whether the fault can change its load.
    pub involved: Vec<bool>,
    /// The stations that arithmetic cannot clear.
    pub at_risk: Vec<usize>,
}

/// The worst utilisation of each station.
fn worst_utilisations(design: &Design) -> Vec<f64> {
    (0..design.stations.len()).map(|station| worst_utilisation(design, station)).collect_vec()
}

/// `worst` has the worst utilisations of the harshest design.
fn planned(w: &System<'_>, subject: &Subject, worst: &[f64], fault: Fault) -> Option<Planned> {
    let disturbances = disturbances(w, &subject.design, &fault).ok()?;
    let involved = involved(&subject.design, &disturbances);
    let is_at_risk = |i: &usize| involved[*i] && !drains(subject.harshest(), *i, worst[*i], &disturbances);
    let at_risk = subject.design.reached().filter(is_at_risk);
    Some(Planned { at_risk: at_risk.collect_vec(), fault, disturbances, involved })
}

/// The outages of the parts that retries endanger most come first.
fn in_order(w: &System<'_>, subject: &Subject, worst: &[f64]) -> Vec<(Planned, Vec<FieldRef>)> {
    let one = |Listed { fault, failures }| {
        let plan = planned(w, subject, worst, fault)?;
        let struck = struck(&subject.design, &plan.disturbances);
        let worst = struck.iter().map(|i| worst[*i]).fold(0.0, f64::max);
        Some((!matches!(plan.fault.kind, Kind::Capacity | Kind::Cold | Kind::Load), worst, (plan, failures)))
    };
    let mut all = listed(w, &subject.design).into_iter().filter_map(one).collect_vec();
    all.order_by(|a, b| a.0.cmp(&b.0).then(b.1.total_cmp(&a.1)));
    all.into_iter().map(|(.., one)| one).collect_vec()
}

struct Judge<'a> {
    w: &'a System<'a>,
    subject: &'a Subject,
    left_out: Vec<FieldRef>,
    /// The worst utilisation of each station of its design.
    worst: Vec<f64>,
    events: u64,
}

impl Judge<'_> {
    /// None if it needs runs that may not be made now.
    fn outcome(&mut self, plan: &Planned) -> Option<Outcome> {
        let design = &self.subject.design;
        if plan.at_risk.is_empty() {
            let stations = design.reached().filter(|i| plan.involved[*i]);
            return Some(Outcome::Fits(stations.map(|i| self.worst[i]).fold(0.0, f64::max)));
        }
        let guessed = guessed(self.w, design, &plan.involved);
        if !guessed.is_empty() {
            return Some(Outcome::Open(guessed));
        }
        let (outcome, events) =
            if self.events < budget(self.w) { self.subject.simulated(self.w, plan)? } else { (None, 0) };
        self.events += events;
        Some(match (outcome, self.left_out.first()) {
            (None, _) => Outcome::NotChecked("it needs a longer simulation; run `dsbench simulate`".to_owned()),
            (Some(Outcome::Recovers(..)), Some(at)) => Outcome::NotChecked(format!("the simulation leaves out {at}")),
            (Some(outcome), _) => outcome,
        })
    }

    fn all(&mut self) -> Option<Evidence> {
        let (w, design) = (self.w, &self.subject.design);
        let harshest = worst_utilisations(self.subject.harshest());
        let mut none = planned(w, self.subject, &harshest, Fault::none())?;
        let strained = strained(self.subject.harshest());
        none.at_risk = design.reached().filter(|i| strained[*i] || design.utilisation(*i) > 0.9).collect_vec();
        let mut found = Evidence { at_peak: Some(self.outcome(&none)?), ..Evidence::default() };
        if matches!(found.at_peak, Some(Outcome::Fails(_))) {
            return Some(found);
        }
        for (plan, failures) in in_order(w, self.subject, &harshest) {
            // Another way to overload the same parts adds nothing, unless a failure of the brief strikes them itself.
            let is_stuck =
                |i: &usize| found.collapses().any(|(_, known)| known.parts.contains(&design.stations[*i].at()));
            let struck = struck(design, &plan.disturbances);
            let is_aimed =
                !failures.is_empty() && (struck.is_empty() || struck.iter().any(|i| plan.at_risk.contains(i)));
            let outcome = if !plan.at_risk.is_empty() && plan.at_risk.iter().all(is_stuck) && !is_aimed {
                Outcome::NotChecked("the system does not recover from another fault".to_owned())
            } else {
                self.outcome(&plan)?
            };
            let lacks = design.unstated.iter().filter(|x| x.kind == UnstatedKind::Capacity && plan.involved[x.station]);
            found.faults.push(Tried { lacks: lacks.map(|x| x.at).collect_vec(), fault: plan.fault, failures, outcome });
        }
        Some(found)
    }
}

/// None for a brief without a load.
pub(super) fn gather(w: &System<'_>) -> Option<Evidence> {
    if w.stated().service().len() > SERVICES {
        return Some(Evidence { is_too_large: true, ..Evidence::default() });
    }
    let subject = Subject::new(w, Design::new(w).ok()?);
    let worst = worst_utilisations(&subject.design);
    let mut judge = Judge { w, left_out: bottlenecks(w, &subject.design), worst, subject: &subject, events: 0 };
    let found = judge.all().unwrap_or(Evidence { is_pending: true, ..Evidence::default() });
    Some(Evidence { events: judge.events, ..found })
}
