//! The walk through a world. Load flows from callers to callees, and responses flow back.
//!
//! Times and retries raise the load, and the load raises them, so both passes repeat until nothing grows.

mod blame;
mod demand;
mod responses;

pub(crate) use demand::Demand;
pub(super) use demand::{Rates, demand, shortfalls, usual_waits};

use super::Served;
use super::gate::{FarCalls, Gate, GateKind, Passage, Traffic, Unit};
use super::limit::{Cause, Limit};
use super::model::Model;
use super::reply::{Reply, Stall};
use super::state::{State, Stop};
use super::world::Slowdown;
use crate::collect::CollectVec;
use crate::model::system::callees::EdgeKind;
use crate::model::system::load::{self, Limits, Use, exceeds};

/// Retries close to a limit grow slowly; the share that they cost is then a little too low.
const MOST_PASSES: usize = 24;
/// Smaller shares are not reported.
const NEGLIGIBLE: f64 = 1e-4;

/// One part in the latest pass.
#[derive(Debug, Clone, Copy, Default)]
struct Station {
    /// The share of its most instances that run.
    running: f64,
    /// The shares that pass its gates, and that it then processes.
    admitted: f64,
    processed: f64,
    /// The wait before its work, and the part of that which varies.
    wait_ms: f64,
    spread: f64,
    is_collapsed: bool,
    /// Whether its callers give up on it.
    is_missed: bool,
    /// The longest mean time in flight so far, and the stall behind it.
    held_ms: f64,
    stall: Stall,
    /// The wait before its work that this time includes.
    queued_ms: f64,
    /// The longest mean wait for its calls so far.
    calls_ms: f64,
    /// The share of its admitted requests that succeed.
    good: f64,
}

/// The fate of the requests that an overloaded part cannot process.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Overload {
    /// They fill its queue. Without a bound on that, it answers nothing in time.
    Collapses,
    /// They fill a queue that has a bound, and fail at once otherwise.
    Queues,
    /// They fail at once, and no request waits in any queue.
    Rejects,
}

struct Walk<'a> {
    model: &'a Model,
    state: &'a State,
    load: f64,
    healthy: Option<&'a Served>,
    overload: Overload,
    /// Whether a request that finds no free thread by chance waits for one, where the brief leaves that open.
    waits_for_slots: bool,
    /// The rates of a walk in which only limiters hold requests back.
    unlimited: Option<Rates>,
    stations: Vec<Station>,
    /// By edge, in the latest pass.
    traffic: Vec<Traffic>,
    rates: load::Rates,
    /// By source, and within that by part or by edge.
    replies: Vec<Vec<Reply>>,
    attempts: Vec<Vec<f64>>,
    /// By source, the mean attempts of its clients.
    client_attempts: Vec<f64>,
    /// By source and part, in the one walk that measures them for all others.
    shortfalls_ms: Option<Vec<Vec<f64>>>,
    /// The first pool that was too small; callees come before their callers.
    first_full: Option<Limit>,
    out: Served,
}

pub(super) fn walk(model: &Model, state: State, load: f64, healthy: Option<&Served>) -> Served {
    let (mut out, has_collapsed) = Walk::new(model, &state, load, healthy, Overload::Collapses).run();
    let is_overloaded = out.limits.iter().any(Limit::is_overload);
    // The queue of an overloaded part fills the threads in front of it, which then keep that queue short.
    let has_threads = is_overloaded && model.parts.iter().flat_map(|part| &part.gates).any(Gate::counts_time);
    let is_saturated = out.limits.iter().any(Limit::is_saturation);
    let may_wait = out.deciding().into_iter().any(Limit::may_only_delay);
    if has_collapsed || has_threads || is_saturated || may_wait {
        let overload = if has_threads || is_saturated { Overload::Rejects } else { Overload::Queues };
        let (mild, _) = Walk { waits_for_slots: may_wait, ..Walk::new(model, &state, load, healthy, overload) }.run();
        for (own, mild) in out.requests.iter_mut().zip(mild.requests) {
            own.good = own.good.max(mild.good);
        }
    }
    Served { state, ..out }
}

/// The same with one reading of an overload. The result lacks its state.
pub(super) fn walk_once(
    model: &Model,
    state: &State,
    load: f64,
    healthy: Option<&Served>,
    overload: Overload,
) -> Served {
    Walk::new(model, state, load, healthy, overload).run().0
}

impl<'a> Walk<'a> {
    fn new(model: &'a Model, state: &'a State, load: f64, healthy: Option<&'a Served>, overload: Overload) -> Self {
        let (parts, edges, sources) = (model.parts.len(), model.links.len(), model.sources.len());
        Self {
            model,
            state,
            load,
            healthy,
            overload,
            waits_for_slots: false,
            unlimited: None,
            stations: vec![Station { good: 1.0, running: 1.0, ..Station::default() }; parts],
            traffic: vec![Traffic::default(); edges],
            rates: load::Rates::default(),
            replies: vec![vec![Reply::default(); parts]; sources],
            attempts: vec![vec![1.0; edges]; sources],
            client_attempts: vec![1.0; sources],
            shortfalls_ms: None,
            first_full: None,
            out: Served::default(),
        }
    }

    fn run(mut self) -> (Served, bool) {
        let (parts, mut causes) = (self.model.parts.len(), None);
        let mut first_attempts = None;
        let mut first_utilisation = None;
        for _ in 0..MOST_PASSES {
            self.out = Served {
                admitted: vec![0.0; parts],
                utilisation: vec![None; parts],
                good: vec![1.0; parts],
                ..Served::default()
            };
            self.send_load();
            first_attempts.get_or_insert_with(|| self.out.admitted.clone());
            first_utilisation.get_or_insert_with(|| self.out.utilisation.clone());
            causes.get_or_insert_with(|| self.out.limits.iter().copied().filter(Limit::is_of_rate).collect_vec());
            if !self.return_responses() {
                break;
            }
        }
        let causes: Vec<Limit> = causes.unwrap_or_default();
        if causes.is_empty() {
            self.blame_pool();
        }
        self.blame_shared_pool();
        self.blame_callees(&causes);
        self.drop_symptoms(causes);
        let first_attempts = first_attempts.unwrap_or_default();
        self.blame_full_parts(&first_attempts, &first_utilisation.unwrap_or_default());
        self.mark_retries(&first_attempts);
        self.deepen_stalls(&first_attempts);
        self.rewind_stalls(&first_attempts);
        self.note_backlogs();
        (self.out, self.stations.iter().any(|station| station.is_collapsed))
    }

    fn note(&mut self, part: usize, edge: Option<usize>, lost: f64, is_chance: bool, cause: &Cause) {
        if lost >= NEGLIGIBLE || !is_chance {
            let link = edge.map(|edge| &self.model.links[edge]);
            let is_needed = self.model.is_needed[part]
                && link.is_none_or(|link| link.edge.kind == EdgeKind::Waits && !link.policy.is_optional);
            let calls = edge
                .iter()
                .flat_map(|edge| self.model.sources.iter().map(|own| own.uses[*edge].warm))
                .fold(1.0, f64::max);
            self.out.limits.push(Limit { part, edge, cause: *cause, lost, calls, is_chance, is_needed, behind: None });
        }
    }

    fn used(&self, source: usize, edge: usize) -> Use {
        let own = self.model.sources[source].uses[edge];
        if self.is_cold(edge) { own.without_caches() } else { own }
    }

    /// The load of a part as a multiple of that at the peak.
    fn growth(&self, part: usize, per_s: f64) -> f64 {
        self.healthy
            .map(|healthy| healthy.admitted[part])
            .filter(|peak| *peak > 0.0)
            .map_or(self.load, |peak| per_s / peak)
    }

    fn send_load(&mut self) {
        let mut rates = std::mem::take(&mut self.rates);
        load::walk(&self.model.routes, self, &mut rates);
        self.rates = rates;
    }

    /// After the loss of a region, only the mean of the round trips is known.
    fn far_calls(&self, edge: usize, mean_ms: f64) -> Option<FarCalls> {
        self.model.links[edge].policy.far_calls(mean_ms).filter(|_| self.state.trips_ms.is_empty())
    }

    /// Passes a rate through a gate, and notes what that rejects.
    fn pass(&mut self, gate: &Gate, part: usize, edge: Option<usize>, per_s: f64, ms: f64) -> Passage {
        let station = self.stations[part];
        let left = if gate.is_measured() { self.state.conditions[part].left } else { station.running };
        let left = left / self.model.imbalance(part);
        let mut passage = match edge.and_then(|edge| self.far_calls(edge, ms)) {
            Some(far) if gate.unit == Unit::Pool && gate.kind != GateKind::SharedPool => {
                gate.pass_calls(per_s, ms, left, Some(far))
            }
            _ => gate.pass(per_s, ms, left, self.growth(part, per_s)),
        };
        if self.waits_for_slots && gate.may_queue() && passage.need <= passage.supply {
            passage.share = 1.0;
        }
        self.out.doubts.extend(gate.doubt(&passage).map(|field| (part, field)));
        if let Some(unordered) = self.model.parts[part].unordered
            && edge.is_none()
            && gate.slots().is_some()
            && !exceeds(passage.need, passage.supply)
            && exceeds(per_s * (ms + unordered.more_ms) / 1000.0, passage.supply)
        {
            self.out.doubts.push((part, unordered.field));
        }
        let stall = Some(station.stall).filter(|stall| {
            edge.is_none() && gate.counts_time() && stall.share > 0.0 && 2.0 * stall.share * stall.ms >= ms
        });
        let cause = Cause::Gate { gate: *gate, passage, per_s, ms, stall, is_moot: station.good < 1e-3 };
        self.note(part, edge, 1.0 - passage.share, !exceeds(passage.need, passage.supply), &cause);
        passage
    }

    /// The attempts of the calls with which an edge shares a pool.
    fn beside(&self, edge: usize) -> Traffic {
        self.model.links[edge].sharers.iter().fold(Traffic::default(), |all, other| all.with(self.traffic[*other]))
    }

    /// The share of the attempts that find a place in a shared pool. The call that holds most of it notes the limit.
    fn pass_shared(&mut self, gate: &Gate, edge: usize, own: Traffic) -> f64 {
        let (link, all) = (&self.model.links[edge], own.with(self.beside(edge)));
        let holds_more = |other: &usize| (self.traffic[*other].busy(), edge) > (own.busy(), *other);
        if link.sharers.iter().any(holds_more) {
            let left = self.stations[link.edge.from].running / self.model.imbalance(link.edge.from);
            return gate.pass(all.per_s, all.attempt_ms, left, 1.0).share;
        }
        self.pass(gate, link.edge.from, Some(edge), all.per_s, all.attempt_ms).share
    }

    /// Admits as much as the gates and the capacity of a part allow.
    fn arrive(&mut self, i: usize, rates: &load::Rates) {
        let offered = rates.at(i);
        let (part, condition) = (&self.model.parts[i], self.state.conditions[i]);
        // An autoscaler comes too late for a failure.
        let usual = self.healthy.map_or(offered, |healthy| healthy.admitted[i]);
        let before = Station { running: condition.left_of(self.model.running(i, usual)), ..self.stations[i] };
        self.stations[i] =
            Station { admitted: 1.0, processed: 1.0, wait_ms: 0.0, spread: 0.0, is_collapsed: false, ..before };
        if let Some(stop) = condition.stop {
            self.stations[i].admitted = 0.0;
            if stop != Stop::Down {
                self.note(i, None, 1.0, false, &Cause::Stopped(stop));
            }
            return;
        }
        if self.unlimited.is_some() {
            return self.admit_all(i, rates);
        }
        let (mut share, mut wanted) = (1.0, offered);
        for gate in &part.gates {
            // One thread of a consumer handles a whole batch.
            let batch = if gate.counts_time() { part.batch.max(1.0) } else { 1.0 };
            // A request that waits for a thread does not hold one yet.
            let held_ms =
                if gate.unit == Unit::Pool { (before.held_ms - before.queued_ms).max(0.0) } else { before.held_ms };
            let passed = self.pass(gate, i, None, offered * share / batch, held_ms).share;
            (share, wanted) = (share * passed, if gate.counts_time() { wanted } else { wanted * passed });
        }
        (self.stations[i].admitted, self.out.admitted[i]) = (share, offered * share);
        if self.model.at[i].kind == "queue" {
            return self.consume(i, offered);
        }
        self.process(i, offered * share, offered * (1.0 - share));
        self.store(i, rates.operations[i]);
        let has_queue = self.overload != Overload::Rejects;
        if has_queue && before.stall.share == 0.0 && share > 0.0 && wanted > offered * share {
            self.blame_capacity(i, wanted, offered * share);
        }
    }

    /// Threads that are all busy because a part is overloaded are a symptom, and its capacity is the limit.
    fn blame_capacity(&mut self, i: usize, wanted: f64, admitted: f64) {
        let Some(utilisation) =
            self.out.utilisation[i].map(|used| used * wanted / admitted).filter(|used| exceeds(*used, 1.0))
        else {
            return;
        };
        let is_symptom = |limit: &Limit| match limit.cause {
            Cause::Gate { gate, .. } => gate.counts_time() && gate.unit != Unit::Fatal,
            cause => matches!(cause, Cause::Capacity { .. }),
        };
        self.out.limits.retain(|limit| limit.part != i || !is_symptom(limit));
        self.out.utilisation[i] = Some(utilisation);
        self.note(
            i,
            None,
            1.0 - utilisation.recip(),
            false,
            &Cause::Capacity { per_s: wanted, utilisation, is_bounded: true, has_retries: false },
        );
    }

    fn slowdown(&self, part: usize) -> f64 {
        if let Some(Slowdown::Factor(factor)) = self.state.conditions[part].slow { factor } else { 1.0 }
    }

    /// The consumers of a queue take what they can; the rest waits.
    fn consume(&mut self, i: usize, offered: f64) {
        let part = &self.model.parts[i];
        let consumer = self.model.links[part.edges.clone()].first().map(|link| link.edge.to);
        let speed = consumer.map_or(1.0, |consumer| self.state.conditions[consumer].left / self.slowdown(consumer));
        // A consumer that waits for a slow part takes no other message.
        let waiting = consumer.map(|consumer| (self.stations[consumer], self.state.conditions[consumer].left));
        let waiting = waiting
            .filter(|(station, _)| station.stall.share > 0.0 && !station.stall.is_random && self.healthy.is_some());
        let by_time = part.in_flight.zip(waiting).map(|(most, (station, left))| 1000.0 * most * left / station.held_ms);
        // Threads that cannot keep up with the mean are a limit of their own, which must not hide those behind it.
        let by_threads = consumer.and_then(|consumer| self.model.parts[consumer].by_threads);
        let levelling = by_threads.filter(|per_s| *per_s >= offered * part.mean_share && part.mean_share < 1.0);
        let rates = part.capacity.into_iter().chain(levelling).map(|per_s| per_s * speed);
        let capacity = rates.chain(by_time).reduce(f64::min);
        if let Some(capacity) = capacity.filter(|_| offered > 0.0) {
            self.stations[i].processed = (capacity / offered).min(1.0);
        }
    }

    /// The most requests that can wait at a part. Those that its callers have in flight do not shrink with its instances.
    fn most_waiting(&self, i: usize) -> f64 {
        let (part, conditions) = (&self.model.parts[i], &self.state.conditions);
        let own = part.room.requests * conditions[i].left;
        if part.callers.is_empty() {
            return own;
        }
        own.min(part.callers.iter().map(|(caller, in_flight)| in_flight * conditions[*caller].left).sum())
    }

    fn process(&mut self, i: usize, per_s: f64, rejected: f64) {
        let (part, left, slowdown) = (&self.model.parts[i], self.state.conditions[i].left, self.slowdown(i));
        let work = per_s + rejected * part.reject_cost;
        let by_rate = part.capacity.filter(|_| per_s > 0.0).map(|capacity| work * (1.0 + part.imbalance) / capacity);
        let by_peak = part.utilisation.map(|peak| peak * self.growth(i, per_s));
        let Some(utilisation) = by_rate.into_iter().chain(by_peak).reduce(f64::max).map(|own| own * slowdown / left)
        else {
            return;
        };
        self.out.utilisation[i] = Some(utilisation);
        let (room, work_ms, capacity) = (part.room, part.work_ms * slowdown, per_s / utilisation);
        let waiting = self.most_waiting(i);
        let longest = room.ms.min(if per_s > 0.0 { 1000.0 * waiting / capacity } else { waiting });
        // At exactly 100%, a queue grows slowly. A failure may end before that matters, but the peak returns every day.
        let is_just_full = !exceeds(1.0, utilisation) && !exceeds(utilisation, 1.0);
        let is_full_at_peak =
            is_just_full && self.healthy.is_none() && self.model.is_awaited(i) && !self.model.sheds(i);
        let station = &mut self.stations[i];
        if is_full_at_peak || exceeds(utilisation, 1.0 - part.reserve) {
            // Each request that is shed takes its part of the capacity too.
            let useful = ((1.0 - utilisation * part.reject_cost) / (1.0 - part.reject_cost).max(1e-9))
                .clamp(0.0, 1.0 - part.reserve);
            (station.processed, station.wait_ms) = (
                useful / utilisation,
                if longest.is_finite() && self.overload != Overload::Rejects { longest } else { 0.0 },
            );
            let is_bounded = longest.is_finite() && !is_full_at_peak;
            station.is_collapsed = self.overload == Overload::Collapses && !is_bounded;
            let (lost, cause) =
                (1.0 - station.processed, Cause::Capacity { per_s, utilisation, is_bounded, has_retries: false });
            self.note(i, None, lost, false, &cause);
        } else if work_ms > 0.0 && per_s > 0.0 && self.overload != Overload::Rejects {
            // The approximation of Sakasegawa for M/M/c.
            let servers = (capacity * work_ms / 1000.0 / (part.lanes * left).max(1.0)).max(1.0);
            let busy = work_ms / (servers * (1.0 - utilisation).max(1e-3));
            station.wait_ms = (busy * utilisation.powf((2.0 * (servers + 1.0)).sqrt() - 1.0)).min(longest);
            station.spread = busy.min(work_ms + station.wait_ms);
        }
    }

    /// The limits of the shards and nodes of a dataset.
    fn store(&mut self, i: usize, operations: [f64; 2]) {
        let (model, state) = (self.model, self.state);
        let ceilings = if model.parts[i].ceilings.is_empty() {
            None
        } else {
            state.datasets.iter().find(|struck| struck.part == i)
        };
        let unstated_mix = model.parts[i].unstated_mix;
        for ceiling in ceilings.map_or(&model.parts[i].ceilings, |struck| &struck.ceilings) {
            let per_s = ceiling.load(operations);
            if !exceeds(per_s * self.slowdown(i), ceiling.per_s) {
                let all = operations[0] + operations[1];
                let could =
                    ceiling.is_stated && exceeds(all * ceiling.weights[0].max(ceiling.weights[1]), ceiling.per_s);
                self.out.doubts.extend(unstated_mix.filter(|_| could).map(|mix| (i, mix)));
            } else if ceiling.is_stated {
                let lost = ceiling.lost(operations, self.slowdown(i));
                self.stations[i].processed *= 1.0 - lost;
                self.note(i, None, lost, false, &Cause::Ceiling { ceiling: *ceiling, per_s });
            } else if self.healthy.is_none() || exceeds(self.growth(i, self.out.admitted[i]), 1.001) {
                self.out.doubts.push((i, ceiling.at));
            }
        }
    }
}

impl Limits for Walk<'_> {
    fn rate_of(&self, number: usize) -> f64 {
        let source = &self.model.sources[number];
        match self.unlimited {
            Some(Rates::Mean) => source.mean_per_s.unwrap_or(source.per_s),
            Some(Rates::Burst(workload, ratio)) if workload == source.at => source.per_s * ratio,
            _ => source.per_s * self.load * self.client_attempts[number],
        }
    }

    fn admit(&mut self, part: usize, rates: &load::Rates) -> f64 {
        self.arrive(part, rates);
        self.stations[part].admitted * self.stations[part].processed
    }

    /// The limiters and the pool of an edge.
    fn leave(&mut self, edge: usize, per_s: f64) -> f64 {
        let link = &self.model.links[edge];
        let attempt_ms = self.traffic[edge].attempt_ms;
        let mut passed = 1.0;
        for gate in &link.policy.gates {
            if self.unlimited.is_none() && gate.kind == GateKind::SharedPool {
                passed *= self.pass_shared(gate, edge, Traffic { per_s: per_s * passed, attempt_ms });
            } else if self.unlimited.is_none() || gate.is_rate_limiter() {
                passed *= self.pass(gate, link.edge.from, Some(edge), per_s * passed, attempt_ms).share;
            }
        }
        self.traffic[edge] = Traffic { per_s, attempt_ms };
        passed
    }

    fn attempts(&self, source: usize, edge: usize) -> f64 {
        self.attempts[source][edge]
    }

    fn is_cold(&self, edge: usize) -> bool {
        self.model.caches_of_edge(edge).iter().any(|cache| {
            let condition = self.state.conditions[*cache];
            let holder = self.model.holder(*cache).unwrap_or(*cache);
            let is_missed = self.stations[*cache].is_missed || self.stations[holder].is_missed;
            is_missed || condition.stop.is_some() || condition.slow == Some(Slowdown::Hang)
        })
    }
}
