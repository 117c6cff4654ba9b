//! The threads, pools, limiters and quotas of a service and of its calls.

use super::Subject;
use super::cases::{Case, Cases, Kind};
use super::measure::{Measure, number, rate};
use super::row::{Occupancy, Relief, Resource, Row, Weight};
use crate::evaluation::numbers::distance::Farthest;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::tolerance::tolerance;
use crate::evaluation::numbers::served::{BY_CHANCE, Gate, GateKind, Traffic, Unit, busy_for, losses, slots_for};
use crate::model::system::consumers::Bottleneck;
use crate::model::system::gates::Copies;
use crate::text::count;
use crate::text::number::whole_percent;

/// Whether the brief says how long a request of a service takes.
pub(super) fn is_timed(s: &ServiceView<'_>) -> bool {
    s.busy_time().is_some() || s.stated().latency().is_some()
}

/// One gate with the place that it guards.
struct Guard<'a> {
    s: &'a ServiceView<'a>,
    part: usize,
    edge: Option<usize>,
    gate: Gate,
    is_stated: bool,
    /// The messages that one thread handles together.
    batch: f64,
}

pub(super) fn of_service(cases: &Cases<'_>, part: usize, s: &ServiceView<'_>) -> Vec<Row> {
    let inbox = cases.only_inbox(part);
    let batch = inbox.as_ref().and_then(|q| *q.stated().batch()).unwrap_or(1) as f64;
    let guard = |edge, gate: Gate, is_stated| Guard { s, part, edge, gate, is_stated, batch };
    let mut all = cases.model.gates(part).iter().map(|gate| guard(None, *gate, true)).collect_vec();
    // A consumer whose rate is measured may work on several messages at once.
    let is_measured = inbox.as_ref().is_some_and(|q| q.stated().rate_out().is_some() || s.load().is_known);
    if is_timed(s)
        && !is_measured
        && !s.is_external()
        && all.iter().all(|own| !own.gate.counts_time() || own.gate.unit == Unit::Fatal)
    {
        let instances = s.active_instances().unwrap_or(1) as f64;
        let counted = inbox.iter().filter(|q| q.stated().consumers().is_some()).flat_map(QueueView::parallelism);
        let workers = counted
            .filter_map(|(by, count)| Some((count.at, count.value? as f64, by)))
            .min_by(|a, b| a.1.total_cmp(&b.1));
        let (at, size, by) =
            workers.unwrap_or((FieldRef::entity("limit", s.id).field("limit"), instances, Bottleneck::Consumers));
        let (unit, noun) = match by {
            _ if cases.inboxes(part).is_empty() => (Unit::InFlight, "threads"),
            Bottleneck::Partitions => (Unit::Pool, "partitions"),
            _ => (Unit::Pool, "workers"),
        };
        // Partitions move to the instances that are left, while workers are lost with theirs.
        let copies = if by == Bottleneck::Consumers && size >= instances { instances } else { 1.0 };
        let gate = Gate {
            kind: GateKind::Resource { rejects: false },
            at,
            size: size / copies,
            unit,
            copies: Copies { least: copies, most: copies, open: None },
            noun,
        };
        all.push(guard(None, gate, workers.is_some()));
    }
    for edge in cases.w.network().leaving(part) {
        for gate in cases.model.gates_of_edge(edge) {
            // The first of the calls that share a pool has its row.
            if gate.kind != GateKind::SharedPool || cases.model.sharers(edge).iter().all(|other| *other > edge) {
                all.push(guard(Some(edge), *gate, true));
            }
        }
    }
    all.iter()
        .filter(|own| own.gate.unit != Unit::Fatal && own.gate.size > 0.0)
        .filter_map(|own| own.row(cases))
        .collect_vec()
}

/// The quotas that limit the calls of a whole day.
pub(super) fn daily_quotas(cases: &Cases<'_>, part: usize, s: &ServiceView<'_>) -> Vec<Row> {
    let network = cases.w.network();
    let of_limit = |l: LimitView<'_>| {
        let (quota, (mut trace, _)) =
            (l.daily_quota().filter(|_| l.stated().peak_use().is_none())?, cases.inputs(part));
        let callee = l.used_by().and_then(|call| call.callee());
        let edge = match &callee {
            Some(to) => Some(network.leaving(part).find(|edge| network.parts[network.edges[*edge].to] == to.at)?),
            None => None,
        };
        let [per_s, peak] = [&cases.mean, cases.peak()]
            .map(|demand| edge.map_or(demand.parts[part].offered, |edge| demand.edges[edge].0));
        let (need, has) = (Some(86_400.0 * per_s).filter(|need| *need > 0.0)?, quota * l.copies(&mut trace)?.least);
        let bulk = super::drain::bulk_seconds(cases, part).map(|(seconds, queue)| (seconds * peak, queue));
        let (more, named) = bulk.map_or((0.0, Phrase::new()), |(calls, queue)| {
            (calls, phrase!(" + {} for the bulk of {queue}", number(calls)))
        });
        trace.take(l.limit());
        let unstated = cases.unstated_mean(part);
        if let Some(mean) = unstated {
            trace.wait_for(mean);
        }
        let which = if unstated.is_some() { "peak" } else { "mean" };
        let subject = Subject::Gate { noun: "daily quota", callee: callee.map(|callee| *callee.id), is_each: false };
        Some(Row {
            need: Some(need + more),
            has: Some(has),
            because: phrase!("{} x 1d at the {which} rate{named}", rate(per_s)),
            by_failure: vec![(None, need + more)],
            runs_out_at: trace.is_proven().then_some((has - more).max(0.0) / need),
            runs_out_in: bulk.map(|(_, queue)| phrase!("on a day with the bulk of {queue}")),
            trace,
            ..Row::new(s.at, Resource::RateLimit, subject, Measure::Count, l.at.field("limit"))
        })
    };
    cases.w.limits_of(s.id).filter_map(of_limit).collect_vec()
}

impl Guard<'_> {
    /// The rate that it gets and the time of one request, in a case that it has to withstand.
    fn load(&self, cases: &Cases<'_>, case: &Case) -> Option<(f64, f64)> {
        let (own, is_stalled) =
            (case.demand.parts[self.part], !case.world.slow.is_empty() || !case.world.down.is_empty());
        let is_consumer = !cases.inboxes(self.part).is_empty();
        // A degraded service may reject an overload and the requests that wait for a failed part, but not its usual load.
        let may_fail = is_stalled || case.world.load > 1.0 || cases.model.sheds(self.part);
        let is_deliberate =
            case.kind == Kind::Degraded && may_fail || case.allows_rejection() && self.gate.kind == GateKind::Limiter;
        // A queue holds back the messages that its consumers cannot take.
        if is_deliberate && !is_consumer
            || is_consumer && (case.world.load > 1.0 || is_stalled && case.kind != Kind::Cold)
        {
            return None;
        }
        match self.edge {
            Some(edge) if self.gate.kind == GateKind::SharedPool => {
                let mut all = Traffic::default();
                for (per_s, attempt_ms) in
                    cases.model.sharers(edge).iter().chain([&edge]).map(|own| case.demand.edges[*own])
                {
                    all = all.with(Traffic { per_s, attempt_ms });
                }
                Some((all.per_s, all.attempt_ms))
            }
            // A bulkhead is meant to be full while its callee stalls.
            Some(edge) if is_stalled && case.kind != Kind::Cold && cases.model.is_optional(edge) => None,
            Some(edge) => {
                let (per_s, ms) = case.demand.edges[edge];
                Some((per_s, self.farthest_ms(cases, case).unwrap_or(ms)))
            }
            None if self.gate.is_rate_limiter() => Some((own.offered, 0.0)),
            None => Some((own.admitted / if self.gate.counts_time() { self.batch } else { 1.0 }, own.held_ms)),
        }
    }

    /// The time of a call from the region that is farthest from the callee, if that is longer than the mean. Instances do
    /// not share their pools.
    fn farthest_ms(&self, cases: &Cases<'_>, case: &Case) -> Option<f64> {
        let edge = self.own_edge().filter(|_| self.gate.unit == Unit::Pool && self.is_each())?;
        let (call, mean) = (cases.w.call_at(cases.w.network().edges[edge].call?)?, case.demand.edges[edge].1);
        // As in the walk, only the loss of a region changes the round trips.
        let loses_region = case.world.events.iter().any(|(event, _)| event.has_region());
        let lost = if loses_region { losses(&case.world, &self.s.at).0 } else { Vec::new() };
        let timeout = call.stated_timeout_ms().unwrap_or(f64::INFINITY);
        Farthest::of(&call, &lost)?.time(mean, timeout)
    }

    /// Its edge, unless it is the pool of several.
    fn own_edge(&self) -> Option<usize> {
        if self.gate.kind == GateKind::SharedPool { None } else { self.edge }
    }

    /// Whether it has a copy on each instance that an autoscaler can start.
    fn is_scaled(&self) -> bool {
        let most = self.s.stated().max_replicas().map(|most| most as f64);
        self.is_each() && !self.gate.is_measured() && most == Some(self.gate.copies.most)
    }

    /// The share of its copies that an autoscaler runs at a multiple of the peak.
    fn running(&self, cases: &Cases<'_>, times: f64) -> f64 {
        if self.is_scaled() {
            cases.model.running(self.part, times * cases.peak().parts[self.part].admitted)
        } else {
            1.0
        }
    }

    /// The mean use of one of its copies in a case, and of all; with an unknown number of copies, all count as one.
    fn used(&self, cases: &Cases<'_>, case: &Case) -> Option<(f64, f64)> {
        let (per_s, ms) = self.load(cases, case)?;
        let (left, condition) = (case.left(self.part)?, case.demand.state.conditions[self.part]);
        let left = if self.is_scaled() { condition.left_of(self.running(cases, 1.0)) } else { left };
        let growth = case.demand.parts[self.part].admitted / cases.peak().parts[self.part].admitted;
        let passage = self.gate.pass(per_s, ms, left / cases.model.imbalance(self.part), growth);
        let each =
            if passage.supply.is_finite() { self.gate.size * passage.need / passage.supply } else { passage.need };
        Some((each, passage.need))
    }

    fn row(&self, cases: &Cases<'_>) -> Option<Row> {
        let (gate, s) = (self.gate, self.s);
        let least = |each: f64| {
            if gate.unit == Unit::InFlight && each > 0.0 && each.is_finite() { slots_for(each) } else { each }
        };
        let mut worst = cases.worst(|case| Some(self.used(cases, case)?.0))?;
        let (case, each) = (worst.case, worst.need);
        worst.need = least(each);
        worst.by_failure.iter_mut().for_each(|(_, need)| *need = least(*need));
        let total = self.used(cases, case)?.1;
        let has = (self.is_stated && gate.copies.most.is_finite()).then_some(gate.size);
        let (mut trace, doubt) = cases.inputs(self.part);
        if self.is_stated {
            trace.note(gate.at, Origin::Stated, Shown::Number(gate.size));
        }
        let untimed = (gate.counts_time() && self.edge.is_none() && !is_timed(s)).then(|| s.at.field("service_time"));
        // The time of its calls is only a part of that of a request, so it is no need without a limit to compare it with.
        if untimed.is_some() && has.is_none() {
            return None;
        }
        let arithmetic = self.arithmetic(cases, case, has)?;
        let (resource, measure) = if gate.unit == Unit::PerSecond {
            (Resource::RateLimit, Measure::Rate)
        } else {
            (Resource::Threads, Measure::Count)
        };
        let doubt = doubt.or(gate.copies.open.filter(|_| total > gate.size * gate.copies.least)).or(untimed);
        let is_raised = worst.need > Measure::Count.at_least(each);
        let occupancy = self.occupancy(cases);
        let row = Row { doubt, occupancy, trace, ..Row::new(s.at, resource, self.subject(cases), measure, gate.at) };
        let mut row = row.needing(worst, has, &arithmetic);
        // Its need is a whole number of slots, which does not grow in step with the load.
        if gate.unit == Unit::InFlight {
            row.runs_out_at = row.runs_out_at.map(|_| busy_for(gate.size) / each);
        }
        row.remarks.extend(is_raised.then(|| {
            phrase!(
                "the need adds a margin, so that under {} of random arrivals are rejected",
                whole_percent(BY_CHANCE)
            )
        }));
        row.remarks.extend(untimed.map(|_| phrase!("that is only the time of its calls")));
        row.remarks.extend(self.edge.and_then(|edge| cases.uncounted_cache(edge)));
        // More instances also open more connections, so a pool is raised instead.
        if gate.unit == Unit::Pool && self.edge.is_none() && self.is_each() && untimed.is_none() {
            row.count_instances(total / each);
        }
        self.add_calls_in_turn(cases, case, &mut row);
        self.autoscale(cases, &mut row);
        self.add_waits_for_lost_parts(cases, &mut row);
        if self.own_edge().is_some_and(|edge| cases.model.is_optional(edge)) {
            (row.relief, row.weight, row.runs_out_at) = (Some(Relief::Fallback), Weight::Advice, None);
        } else if row.is_exceeded() && !cases.inboxes(self.part).is_empty() {
            super::services::level(cases, self.part, &mut row);
        }
        Some(row)
    }

    /// Threads that suffice only for parallel calls are not known to be enough.
    fn add_calls_in_turn(&self, cases: &Cases<'_>, case: &Case, row: &mut Row) {
        let (Some(unordered), Some(has)) = (self.s.unordered(), row.has) else { return };
        if self.edge.is_some() || self.gate.slots().is_none() || row.is_exceeded() {
            return;
        }
        let (Some((_, ms)), Some((each, total))) = (self.load(cases, case), self.used(cases, case)) else { return };
        let times = (ms + unordered.more_ms) / ms;
        if times.is_finite() && each * times > has {
            let (time, busy) = (show_ms(ms * times), number(total * times));
            row.remarks.push(phrase!("if its calls run in turn, a request takes {time} and {busy} are busy"));
            row.doubt = row.doubt.or(Some(unordered.field));
        }
    }

    fn occupancy(&self, cases: &Cases<'_>) -> Vec<Occupancy> {
        let mut all = Vec::new();
        for case in &cases.all {
            let is_slowdown = case.kind == Kind::Transparent && !case.world.slow.is_empty();
            if (case.kind == Kind::Peak || is_slowdown)
                && let Some((_, ms)) = self.load(cases, case)
                && 0.0 < ms
                && ms.is_finite()
            {
                let batch = if self.edge.is_none() { self.batch } else { 1.0 };
                all.push(Occupancy { failure: case.failure, ms: ms / batch });
            }
        }
        all
    }

    /// The demand of a case takes lost parts to answer. Calls that wait for them can fill a gate that is large enough
    /// for that, which the goal of the failure has found.
    fn add_waits_for_lost_parts(&self, cases: &Cases<'_>, row: &mut Row) {
        if row.is_exceeded() || row.has.is_none() || !self.gate.counts_time() {
            return;
        }
        for failure in cases.w.failures() {
            for harm in tolerance(&failure).iter().flat_map(|found| &found.harms) {
                let Some(need) = harm.overuse.map(|times| times * self.gate.size) else { continue };
                if harm.field == self.gate.at && harm.trace.is_proven() && need.is_finite() && Some(need) > row.need {
                    row.need = Some(need);
                    row.because = harm.text.clone();
                    row.failure = Some(failure.at);
                    row.by_failure.retain(|(known, _)| *known != Some(failure.at));
                    row.by_failure.push((Some(failure.at), need));
                    row.remarks.clear();
                }
            }
        }
    }

    /// Adds the effect of the instances that an autoscaler can start.
    fn autoscale(&self, cases: &Cases<'_>, row: &mut Row) {
        let (stated, running) = (self.s.stated(), self.running(cases, 1.0));
        let Some(most) = stated.max_replicas().filter(|most| Some(*most) > *stated.replicas()) else { return };
        if !self.is_stated && stated.replicas().is_none() {
            let (each, most) = (number((row.need.unwrap_or(0.0) / most as f64).ceil()), number(most as f64));
            row.remarks.push(phrase!("that is {each} on each of at most {}", count(most, "instance")));
        } else if running < 1.0 {
            // It adds instances only if their utilisation reaches its target first.
            let is_relieved = |times: &f64| *times >= 1.0 && self.running(cases, *times) > running;
            row.runs_out_at = row.runs_out_at.map(|times| if is_relieved(&times) { times / running } else { times });
        } else if self.gate.copies.most == most as f64 && self.is_stated && !self.gate.is_measured() {
            row.remarks.push(phrase!("that counts `max_replicas`"));
        }
    }

    /// Whether each of a known number of instances has its own.
    fn is_each(&self) -> bool {
        self.gate.copies.most > 1.0 && self.gate.copies.most.is_finite()
    }

    fn arithmetic(&self, cases: &Cases<'_>, case: &Case, has: Option<f64>) -> Option<String> {
        let ((per_s, ms), (each, total)) = (self.load(cases, case)?, self.used(cases, case)?);
        let copies = Some((total / each * 100.0).round() / 100.0).filter(|copies| self.is_each() && copies.is_finite());
        let instances = |copies| count(number(copies), "instance");
        let shared = copies.map_or_else(String::new, |copies| format!(", on {}", instances(copies)));
        Some(match self.gate.unit {
            Unit::PerSecond => format!("{} arrive{shared}", rate(per_s)),
            Unit::Measured(_) => format!("{} are in use{shared}", number(total)),
            _ if each.is_infinite() => format!("{} wait {}", rate(per_s), cases.w.without_timeout()),
            _ if self.farthest_ms(cases, case).is_some() => {
                let own = rate(per_s * each / total);
                format!("{own} x {} = {} busy on an instance in the farthest region", show_ms(ms), number(each))
            }
            _ => {
                let all = has
                    .zip(copies)
                    .map_or(shared, |(has, copies)| format!(", of {} on {}", number(has * copies), instances(copies)));
                format!("{} x {} = {} busy{all}", rate(per_s), show_ms(ms), number(total))
            }
        })
    }

    fn subject(&self, cases: &Cases<'_>) -> Subject {
        let network = cases.w.network();
        let callee = self.own_edge().and_then(|edge| network.parts[network.edges[edge].to].id);
        let noun = match self.gate.unit {
            _ if self.gate.kind == GateKind::Limiter => "limiter",
            _ if self.gate.kind == GateKind::SharedPool => "shared pool",
            Unit::PerSecond => "quota",
            Unit::Pool if callee.is_some() => "pool",
            _ => self.gate.noun,
        };
        Subject::Gate { noun, callee, is_each: self.is_each() }
    }
}
