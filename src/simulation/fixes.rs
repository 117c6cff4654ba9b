//! The smallest changes of a brief with which the system recovers, each verified by simulation.

use super::build::Design;
use super::cause::Culprit;
use super::engine::model::{Budget, Dependency, NEVER, SECOND};
use super::experiment::Experiment;
use super::fault::Fault;
use super::options::{Control, Error, Options};
use super::scenario::{Scenario, median, recovery_words};
use crate::brief::units::show_ms;
use crate::brief::{self, Edit, Id, Value, entry};
use crate::order::Order;
use crate::system::System;
use crate::text::number::{show_number, significant};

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
        self.edits.iter().map(line).collect()
    }

    /// Like its text, but a new queue is described instead of printed as a table.
    pub(crate) fn words(&self) -> String {
        let of_queue = |edit: &Edit| {
            let Edit::Set { value: Value::Table(fields), .. } = edit else { return None };
            let (field, value) = fields.iter().find(|(field, _)| !["on", "kind"].contains(&field.as_str()))?;
            Some(format!("{field} = {} at the queue of {}", entry::shown(value), fields.get("on")?.as_str()?))
        };
        self.edits.iter().map(|edit| of_queue(edit).unwrap_or_else(|| line(edit))).collect::<Vec<_>>().join(" and ")
    }
}

fn line(edit: &Edit) -> String {
    match edit {
        Edit::Set { path, value } if value.is_table() => format!("{path} = {}", entry::shown(value)),
        edit => edit.to_string(),
    }
}

/// One kind of change in growing steps; the first step that works is the fix.
struct Ladder {
    /// 0 for a setting, 1 for a mechanism that has to be built, 2 for more machines.
    weight: u8,
    steps: Vec<Vec<Edit>>,
}

fn table<const N: usize>(fields: [(&str, Value); N]) -> Value {
    Value::Table(fields.into_iter().map(|(key, value)| (key.to_owned(), value)).collect())
}

fn whole(x: f64) -> Value {
    Value::Integer(significant(x).round().max(1.0) as i64)
}

fn per_s(x: f64) -> Value {
    format!("{}/s", show_number(significant(x))).into()
}

/// The changes that may relieve some stations.
struct Candidates<'a> {
    w: &'a System<'a>,
    design: &'a Design,
    stations: &'a [usize],
}

impl Candidates<'_> {
    fn set(&self, call: usize, field: &str, value: impl Into<Value>) -> Edit {
        Edit::set(format!("call.{}.{field}", self.design.calls[call]), value)
    }

    /// The calls to the stations, without messages.
    fn direct(&self) -> impl Iterator<Item = usize> {
        let calls = self.stations.iter().flat_map(|station| self.design.calls_to(*station));
        calls.filter(|call| self.design.model.calls[*call].dependency != Dependency::Message)
    }

    /// The calls that retry on any path to the stations, the nearest first.
    fn retrying(&self) -> Vec<usize> {
        let (model, mut calls, mut next) = (&self.design.model, self.direct().collect::<Vec<_>>(), 0);
        while let Some(&call) = calls.get(next) {
            for caller in self.design.reached().filter(|i| model.stations[*i].calls.contains(&call)) {
                let above: Vec<_> = self.design.calls_to(caller).filter(|above| !calls.contains(above)).collect();
                calls.extend(above);
            }
            next += 1;
        }
        calls.retain(|call| model.calls[*call].attempts > 1);
        calls
    }

    /// Sets a field of the queue of a service, and creates the queue if there is none.
    fn queue(&self, station: usize, field: &str, value: Value) -> Option<Edit> {
        let part = Some(&self.design.stations[station]).filter(|part| !part.is_broker)?;
        if let Some(queue) = part.queue {
            return Some(Edit::set(format!("queue.{queue}.{field}"), value));
        }
        let service = part.service?;
        let id =
            [service.to_string(), format!("{service}-requests")].into_iter().find(|id| self.w.queue(id).is_none())?;
        let fields = [("on", service.text().into()), ("kind", "in_memory".into()), (field, value)];
        Some(Edit::set(format!("queue.{id}"), table(fields)))
    }

    /// Bounds each queue so that a request waits for at most a share of the shortest timeout.
    fn bounds(&self, share: f64) -> Vec<Edit> {
        let bound = |&i: &usize| {
            let patience = Some(self.design.flow.patience[i]).filter(|time| *time < NEVER)? as f64 / SECOND as f64;
            let replicas = self.w.service(&self.design.stations[i].service?)?.replicas().value.unwrap_or(1);
            self.queue(i, "bound", whole(self.design.capacity(i)? / replicas as f64 * patience * share))
        };
        self.stations.iter().filter_map(bound).collect()
    }

    fn capacities(&self, factor: f64) -> Vec<Edit> {
        let mut edits = Vec::new();
        for &i in self.stations {
            let (part, Some(capacity)) = (&self.design.stations[i], self.design.capacity(i)) else { continue };
            let wanted = capacity * factor;
            if let Some(s) = part.service.and_then(|id| self.w.service(&id)) {
                let is_limit = s.capacity().value.map_or(!part.is_broker, |stated| stated.get() < wanted);
                edits.extend(is_limit.then(|| Edit::set(format!("service.{}.capacity", s.id), per_s(wanted))));
            }
            let Some(q) = part.queue.and_then(|id| self.w.queue(&id)) else { continue };
            if q.stated().rate_out().is_some_and(|stated| stated.get() < wanted) {
                edits.push(Edit::set(format!("queue.{}.rate_out", q.id), per_s(wanted)));
            }
            let needed =
                q.calculated().and_then(|found| found.active).map(|active| (wanted * active.ms / 1000.0 - 1e-6).ceil());
            for (_, limit) in q.parallelism() {
                let is_count = matches!(limit.at.field, "consumers" | "partitions" | "partitioning.shards");
                let raised = needed.filter(|needed| is_count && limit.value.is_some_and(|now| (now as f64) < *needed));
                edits.extend(raised.map(|needed| Edit::set(limit.at.to_string(), needed as i64)));
            }
        }
        edits
    }

    fn budget(&self, call: usize) -> Edit {
        let model = &self.design.model.calls[call];
        // The minimum counts for each client, and all of them together may add a fiftieth to the load.
        let least = per_s((self.design.flow.lookups[call] / 50.0 / f64::from(model.clients)).min(1.0));
        match model.guards.budget {
            Some(Budget::Ratio { fraction, .. }) if fraction <= 0.2 => self.set(call, "retry_budget.min_rate", least),
            _ => self.set(
                call,
                "retry_budget",
                table([("kind", "ratio".into()), ("fraction", 0.1.into()), ("min_rate", least)]),
            ),
        }
    }

    fn ladders(&self) -> Vec<Ladder> {
        let (model, retrying) = (&self.design.model, self.retrying());
        let ladder = |weight, steps: Vec<Vec<Edit>>| Ladder { weight, steps };
        let attempts =
            |calls: &[usize], n: u32| calls.iter().map(|call| self.set(*call, "attempts", n)).collect::<Vec<_>>();
        let budgets = |calls: &[usize]| calls.iter().map(|call| self.budget(*call)).collect::<Vec<_>>();
        let mut all = vec![ladder(0, vec![self.bounds(0.5), self.bounds(0.2)])];
        // Fewer attempts at one call; failing that, retries only at the nearest call, or nowhere.
        let mut steps = Vec::new();
        for call in retrying.iter().take(6).rev() {
            steps.extend((1..model.calls[*call].attempts.min(3)).rev().map(|n| attempts(&[*call], n)));
        }
        steps.extend([attempts(retrying.get(1..).unwrap_or_default(), 1), attempts(&retrying, 1)]);
        all.push(ladder(0, steps));
        all.push(ladder(0, vec![budgets(retrying.get(..1).unwrap_or_default()), budgets(&retrying)]));
        let cancels = self.direct().filter(|call| !model.calls[*call].cancels);
        let cancels: Vec<_> = cancels.map(|call| self.set(call, "cancel_propagation", true)).collect();
        let lifo = self.stations.iter().filter_map(|i| self.queue(*i, "discipline", "adaptive_lifo".into())).collect();
        let caches = self.direct().filter_map(|call| model.calls[call].cache).filter(|i| !model.caches[*i].coalesces);
        let guard = |i: usize| Edit::set(format!("cache.{}.stampede_guard", self.design.caches[i]), "single_flight");
        all.extend([cancels, lifo, caches.map(guard).collect()].map(|edits| ladder(1, vec![edits])));
        all.push(ladder(2, [1.25, 1.5, 2.0, 3.0, 4.0, 6.0, 10.0].map(|factor| self.capacities(factor)).to_vec()));
        all
    }
}

/// Values for a time of a call.
fn times(call: Id, field: &str, ms: &[f64]) -> Vec<Ladder> {
    vec![Ladder {
        weight: 0,
        steps: ms.iter().map(|ms| vec![Edit::set(format!("call.{call}.{field}"), show_ms(*ms))]).collect(),
    }]
}

/// The median recovery time after a fault, if every run of the changed brief recovers.
fn recovery_with(
    w: &System<'_>,
    edits: &[Edit],
    fault: &Fault,
    options: &Options,
    control: &Control<'_>,
) -> Result<Option<f64>, Error> {
    let mut changed = w.written().clone();
    if brief::apply(&mut changed, edits).is_err() || changed == *w.written() {
        return Ok(None);
    }
    let w = System::new(&changed);
    let Ok(experiment) = Experiment::new(&w, &Design::new(&w)?, fault, options) else { return Ok(None) };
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
            let text = edits.iter().map(line).collect::<Vec<_>>().join(" and ");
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
    let timeout = |id: &Id| design.calls.iter().position(|call| call == id).map(|i| design.model.calls[i].timeout);
    let candidates = Candidates { w, design: &design, stations: scenario.culprit.stations() };
    let mut ladders = match &scenario.culprit {
        Culprit::Breaker(call) => times(*call, "breaker.open", &[30_000.0, 5000.0]),
        Culprit::Timeout(call) => {
            let ms = timeout(call).filter(|time| *time < NEVER).map(|time| time as f64 / 1e6);
            ms.map(|ms| times(*call, "timeout", &[1.5, 2.0, 4.0, 10.0].map(|factor| ms * factor))).unwrap_or_default()
        }
        _ => candidates.ladders(),
    };
    for ladder in &mut ladders {
        ladder.steps.dedup();
    }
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
        // Relieving one service can move the overload to the next, so all queues are bounded together.
        let all: Vec<usize> = design.reached().collect();
        let everywhere = Candidates { stations: &all, ..candidates };
        let budgets = candidates.retrying().into_iter().map(|call| candidates.budget(call));
        let steps = [everywhere.bounds(0.5), candidates.bounds(0.5).into_iter().chain(budgets).collect()];
        found.extend(first_that_works(w, &steps, &scenario.fault, options, control)?.map(|fix| (1, fix)));
    }
    found.order_by_key(|(weight, fix)| (*weight, fix.edits.len(), fix.recovery_ms as u64));
    Ok(found.into_iter().map(|(_, fix)| fix).take(MOST_FIXES).collect())
}
