//! The changes of a brief that may end an overload, each kind in growing steps.

use dsbench_simulation::model::{Budget, Dependency, NEVER, SECOND, UNLIMITED};

use super::build::Design;
use super::cause::Culprit;
use super::fault::Fault;
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::units::show_ms;
use crate::model::brief::{Edit, Id, Value};
use crate::model::system::System;
use crate::text::number::{show_number, significant};

/// One kind of change in growing steps; the first step that works is the fix.
pub(super) struct Ladder {
    /// 0 for a setting, 1 for a mechanism that has to be built, 2 for more machines.
    pub weight: u8,
    pub steps: Vec<Vec<Edit>>,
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
#[derive(Clone, Copy)]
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
        let (model, mut calls, mut next) = (&self.design.model, self.direct().collect_vec(), 0);
        while let Some(&call) = calls.get(next) {
            for caller in self.design.reached().filter(|i| model.stations[*i].calls.contains(&call)) {
                let above = self.design.calls_to(caller).filter(|above| !calls.contains(above)).collect_vec();
                calls.extend(above);
            }
            next += 1;
        }
        calls.retain(|call| model.calls[*call].attempts > 1);
        calls
    }

    /// Sets a field of the queue of a service, and creates the queue if there is none.
    fn queue(&self, station: usize, field: &str, value: Value) -> Option<Edit> {
        let part = Some(&self.design.stations[station]).filter(|part| !part.is_broker && !part.is_external)?;
        if let Some(queue) = part.queue {
            return Some(Edit::set(format!("queue.{queue}.{field}"), value));
        }
        let service = part.service?;
        let id =
            [service.to_string(), format!("{service}-requests")].into_iter().find(|id| self.w.queue(id).is_none())?;
        let fields = [("on", service.text().into()), ("kind", "in_memory".into()), (field, value)];
        Some(Edit::set(format!("queue.{id}"), table(fields)))
    }

    /// Bounds each queue so that a request waits for at most a share of the shortest timeout, and no instance crashes.
    fn bounds(&self, share: f64) -> Vec<Edit> {
        let bound = |&i: &usize| {
            let (s, instances) =
                (self.w.service(&self.design.stations[i].service?)?, &self.design.model.stations[i].instances);
            let probes = instances.iter().flat_map(|all| all.liveness.iter().chain(&all.readiness));
            let patience = probes.map(|probe| probe.timeout).fold(self.design.flow.patience[i], u64::min);
            let each = self.design.capacity(i)? / s.replicas().value.unwrap_or(1) as f64;
            let in_time = (patience < NEVER).then(|| each * patience as f64 / SECOND as f64);
            let most = in_time.into_iter().chain(s.stated().crashes_at().map(|n| n as f64)).reduce(f64::min)?;
            self.queue(i, "bound", whole(most * share))
        };
        self.stations.iter().filter_map(bound).collect_vec()
    }

    fn threads(&self, service: &str, factor: f64) -> Option<Edit> {
        let limit = self.w.threads_of(service)?;
        let count = *limit.stated().limit().as_ref()?.value()?;
        Some(Edit::set(limit.at.field("limit").to_string(), (count as f64 * factor).ceil() as i64))
    }

    fn capacities(&self, factor: f64) -> Vec<Edit> {
        let mut edits = Vec::new();
        for &i in self.stations {
            let (part, Some(capacity)) = (&self.design.stations[i], self.design.capacity(i)) else { continue };
            let wanted = capacity * factor;
            if let Some(d) = part.dataset.and_then(|(id, _)| self.w.dataset(&id)) {
                let shards = d.partitioning().stated().shards().unwrap_or(1) as f64;
                edits.push(Edit::set(format!("dataset.{}.partitioning.shards", d.id), whole((shards * factor).ceil())));
            }
            if let Some(s) = part.service.and_then(|id| self.w.service(&id)).filter(|_| !part.is_external) {
                let of_consumers = || Some(self.w.queue(&part.queue?)?.thread_rate()?.per_s);
                let of_requests =
                    self.design.model.stations[i].thread_capacity().map(|per_s| per_s * self.design.scale);
                let by_threads = of_requests.or_else(of_consumers);
                edits.extend(
                    by_threads.filter(|per_s| *per_s < wanted).and_then(|per_s| self.threads(s.id, wanted / per_s)),
                );
                let is_limit =
                    s.capacity().value.map_or(!part.is_broker && by_threads.is_none(), |stated| stated.get() < wanted);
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

    /// Probes that no longer need other parts.
    fn probes(&self) -> Option<Ladder> {
        let s = self.w.service(&self.design.stations[*self.stations.first()?].service?)?;
        let (liveness, readiness) = (s.stated().liveness().as_ref(), s.stated().readiness().as_ref());
        let needs = [("liveness", liveness.map(|p| &p.depends_on)), ("readiness", readiness.map(|p| &p.depends_on))];
        let stated = needs.into_iter().filter(|(_, needs)| needs.is_some_and(|needs| needs.elements().count() > 0));
        let edits = stated
            .map(|(probe, _)| Edit::set(format!("service.{}.{probe}.depends_on", s.id), Value::Array(Vec::new())));
        Some(Ladder { weight: 0, steps: vec![edits.collect_vec()] })
    }

    fn ladders(&self) -> Vec<Ladder> {
        let (model, retrying) = (&self.design.model, self.retrying());
        let ladder = |weight, steps: Vec<Vec<Edit>>| Ladder { weight, steps };
        let attempts = |calls: &[usize], n: u32| calls.iter().map(|call| self.set(*call, "attempts", n)).collect_vec();
        let budgets = |calls: &[usize]| calls.iter().map(|call| self.budget(*call)).collect_vec();
        let mut all = vec![ladder(0, vec![self.bounds(0.5), self.bounds(0.2)])];
        // Fewer attempts at one call; failing that, retries only at the nearest call, or nowhere.
        let mut steps = Vec::new();
        for call in retrying.iter().take(6).rev() {
            steps.extend((1..model.calls[*call].attempts.min(3)).rev().map(|n| attempts(&[*call], n)));
        }
        steps.extend([attempts(retrying.get(1..).unwrap_or_default(), 1), attempts(&retrying, 1)]);
        all.push(ladder(0, steps));
        all.push(ladder(0, vec![budgets(retrying.get(..1).unwrap_or_default()), budgets(&retrying)]));
        let cancels = self
            .direct()
            .filter(|call| !model.calls[*call].cancels && !self.design.stations[model.calls[*call].to].is_external);
        let cancels = cancels.map(|call| self.set(call, "cancel_propagation", true)).collect_vec();
        // The order of a queue does not shorten it.
        let crashes = |i: usize| model.stations[i].instances.as_ref().is_some_and(|all| all.crashes_at != UNLIMITED);
        let lifo = self
            .stations
            .iter()
            .filter(|i| !crashes(**i))
            .filter_map(|i| self.queue(*i, "discipline", "adaptive_lifo".into()))
            .collect_vec();
        let caches = self.direct().filter_map(|call| model.calls[call].cache).filter(|i| !model.caches[*i].coalesces);
        let guard = |i: usize| Edit::set(format!("cache.{}.stampede_guard", self.design.caches[i]), "single_flight");
        all.extend([cancels, lifo, caches.map(guard).collect_vec()].map(|edits| ladder(1, vec![edits])));
        all.push(ladder(2, [1.25, 1.5, 2.0, 3.0, 4.0, 6.0, 10.0].map(|factor| self.capacities(factor)).to_vec()));
        all
    }
}

/// Values for a time of a call.
fn times(call: Id, field: &str, ms: &[f64]) -> Vec<Ladder> {
    vec![Ladder {
        weight: 0,
        steps: ms.iter().map(|ms| vec![Edit::set(format!("call.{call}.{field}"), show_ms(*ms))]).collect_vec(),
    }]
}

/// The changes that suit a culprit. `design` has its real size.
pub(super) fn ladders(w: &System<'_>, design: &Design, fault: &Fault, culprit: &Culprit) -> Vec<Ladder> {
    let call = |id: &Id| design.calls.iter().position(|call| call == id).map(|i| &design.model.calls[i]);
    let candidates = Candidates { w, design, stations: culprit.stations() };
    let mut all = match culprit {
        Culprit::Breaker(id) => times(*id, "breaker.open", &[30_000.0, 5000.0]),
        Culprit::Timeout(id) => {
            let ms = call(id).map(|call| call.timeout).filter(|time| *time < NEVER).map(|time| time as f64 / 1e6);
            ms.map(|ms| times(*id, "timeout", &[1.5, 2.0, 4.0, 10.0].map(|factor| ms * factor))).unwrap_or_default()
        }
        Culprit::Pool(id) => {
            let size = call(id).and_then(|call| call.guards.pool).map_or(1.0, |pool| f64::from(pool.size));
            let larger = |factor: f64| vec![Edit::set(format!("call.{id}.max_concurrency"), whole(size * factor))];
            // A pool that is full on average works in a short run, but with long waits.
            let place = design.calls.iter().position(|other| other == id);
            let in_flight = place.zip(call(id)).map_or(0.0, |(i, call)| {
                let time = design.model.stations[call.to].service_time as f64 / SECOND as f64;
                design.flow.sent[i] * time / f64::from(call.clients)
            });
            let (factors, has_room) =
                ([2.0, 4.0, 8.0, 16.0, 64.0, 256.0], |factor: &f64| size * factor > 1.2 * in_flight);
            let callee: Vec<usize> = call(id).map(|call| call.to).into_iter().collect_vec();
            let mut all =
                vec![Ladder { weight: 0, steps: factors.into_iter().filter(has_room).map(larger).collect_vec() }];
            all.extend(Candidates { stations: &callee, ..candidates }.ladders());
            all
        }
        // No protection serves more than the capacity.
        _ if design.overloaded().is_some() => {
            let needed = culprit.stations().iter().map(|i| design.utilisation(*i)).fold(1.0, f64::max);
            let steps = [1.25, 1.5, 2.0, 3.0, 4.0].map(|factor| candidates.capacities(needed * factor));
            vec![Ladder { weight: 2, steps: steps.to_vec() }]
        }
        _ => candidates.probes().into_iter().chain(candidates.ladders()).collect_vec(),
    };
    if let Some(id) = fault.reconnecting() {
        let spare = |i: usize| Some(design.capacity(i)? * (1.0 - design.utilisation(i))).filter(|per_s| *per_s > 0.0);
        let ms = culprit.stations().first().and_then(|i| spare(*i)).map(|per_s| fault.amount / per_s * 1000.0);
        let spreads = ms.map(|ms| [1.2, 2.0, 4.0].map(|factor| significant(ms * factor / 1000.0).ceil() * 1000.0));
        all.splice(0..0, spreads.map(|ms| times(id.into(), "reconnect_spread", &ms)).unwrap_or_default());
    }
    for ladder in &mut all {
        ladder.steps.retain(|edits| !edits.is_empty());
        ladder.steps.dedup();
    }
    all
}

/// Larger changes for where no single one works: relieving one service can move the overload to the next.
pub(super) fn combined(w: &System<'_>, design: &Design, culprit: &Culprit) -> [Vec<Edit>; 2] {
    let (candidates, all) = (Candidates { w, design, stations: culprit.stations() }, design.reached().collect_vec());
    let budgets = candidates.retrying().into_iter().map(|call| candidates.budget(call));
    [
        Candidates { stations: &all, ..candidates }.bounds(0.5),
        candidates.bounds(0.5).into_iter().chain(budgets).collect_vec(),
    ]
}
