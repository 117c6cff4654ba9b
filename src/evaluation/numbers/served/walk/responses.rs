//! The way back: the responses of each part through the calls of its callers, and the messages that are left over.

use super::{NEGLIGIBLE, Walk};
use crate::evaluation::numbers::served::gate::{Gate, Traffic};
use crate::evaluation::numbers::served::model::Part;
use crate::evaluation::numbers::served::policy::{Called, Policy};
use crate::evaluation::numbers::served::reply::{Reply, Stall, beyond_percentiles, either};
use crate::evaluation::numbers::served::{BY_CHANCE, Backlog, Cause, FailingCall, Limit, Requests, Slowdown};
use crate::model::system::callees::EdgeKind;
use crate::model::system::load::{Use, exceeds};
use crate::model::system::percentiles::least_mean;

impl Walk<'_> {
    /// Returns whether a time or a number of attempts that raises the load has grown.
    pub(super) fn return_responses(&mut self) -> bool {
        let (model, mut has_grown) = (self.model, false);
        for &i in model.routes.order.iter().rev() {
            let (mut weights, mut held_ms, mut good, mut answered, mut stall) = (0.0, 0.0, 0.0, 0.0, Stall::default());
            let least_ms = least_mean(&model.parts[i].percentiles, f64::INFINITY);
            for source in (0..model.sources.len()).filter(|source| model.sources[*source].reaches[i]) {
                let (inner, grown) = self.respond(source, i);
                let reply = self.seen_by_callers(i, inner);
                let weight = self.rates.by_source[source][i].max(1e-9);
                weights += weight;
                held_ms += weight * self.time_in_flight(i, &inner, least_ms);
                good += weight * inner.good();
                answered += weight * reply.good();
                if inner.stall.share > 0.0 && inner.stall.ms >= stall.ms {
                    let earlier = if inner.stall.edge == stall.edge { stall.share } else { 0.0 };
                    stall = Stall { share: earlier + weight * inner.stall.share, ..inner.stall };
                }
                (self.replies[source][i], has_grown) = (reply, has_grown || grown);
            }
            let station = &mut self.stations[i];
            if weights > 0.0 && held_ms / weights >= station.held_ms {
                let is_consumer = model.parts[i].batch > 0.0 && stall.share > 0.0;
                has_grown |= held_ms / weights > 1.001 * station.held_ms
                    && (is_consumer || model.parts[i].gates.iter().any(Gate::counts_time));
                station.queued_ms = station.wait_ms;
                (station.held_ms, station.stall, station.good) =
                    (held_ms / weights, Stall { share: stall.share / weights, ..stall }, good / weights);
            }
            self.out.good[i] = if weights > 0.0 {
                answered / weights
            } else {
                f64::from(u8::from(self.state.conditions[i].stop.is_none()))
            };
        }
        for (place, source) in model.sources.iter().enumerate().filter(|(_, source)| source.is_workload()) {
            let called = self.call(&source.policy, source.entry, self.replies[place][source.entry], source.per_s);
            self.note_timeouts(source.entry, None, &source.policy, &called, self.replies[place][source.entry]);
            if called.attempts > self.client_attempts[place] + NEGLIGIBLE {
                self.client_attempts[place] = called.attempts;
                has_grown = true;
            }
            let (good, stall) = (called.reply.good(), called.reply.stall);
            self.out.requests.push(Requests {
                workload: source.at,
                good,
                least_good: good,
                stalled: (stall.share, stall.ms + called.reply.ms),
                stall_ms: stall.ms,
                stalled_good: stall.good,
            });
        }
        has_grown
    }

    /// The usual time of a part by its own fields, in its present condition.
    fn usual_ms(&self, i: usize) -> f64 {
        let part = &self.model.parts[i];
        let median = part.percentiles.first().filter(|(_, share)| *share == 0.5).map_or(0.0, |(ms, _)| *ms);
        median.max(part.work_ms) * self.slowdown(i)
    }

    /// `least_ms` is the mean that the percentiles of the part prove.
    fn time_in_flight(&self, i: usize, reply: &Reply, least_ms: f64) -> f64 {
        match self.model.parts[i].called_ms {
            Some(ms) => (reply.held_ms() - self.usual_ms(i)).max(0.0) + ms * self.slowdown(i),
            None => reply.held_ms().max(least_ms),
        }
    }

    /// The responses of a part to the requests that it admits.
    fn respond(&mut self, source: usize, i: usize) -> (Reply, bool) {
        let (part, station, condition): (&Part, _, _) =
            (&self.model.parts[i], self.stations[i], self.state.conditions[i]);
        let (mut reply, mut has_grown, mut parallel) = (Reply::default(), false, (0.0, None));
        let (path, mut stretch) = (&self.model.sources[source].path, 1.0_f64);
        for edge in part.edges.clone().filter(|_| condition.stop.is_none()) {
            let (link, used) = (&self.model.links[edge], self.used(source, edge));
            if used.warm > 0.0 {
                let (called, grown) = self.attempt(source, edge, used);
                has_grown |= grown;
                if link.edge.kind == EdgeKind::Waits {
                    let made = used.warm.max((used.warm * part.batch.max(link.batch)).min(1.0));
                    let limit_ms = link.policy.timeout * if link.policy.in_turn { made.max(1.0) } else { 1.0 };
                    stretch += path.change(edge, i, called.failed, self.slowdown(link.edge.to), limit_ms);
                    let is_given_up = called.stall.good <= 0.0;
                    let called = if made < 1.0 || is_given_up { called.stalled_throughout() } else { called };
                    reply.add_call(
                        &called,
                        edge,
                        (made, made.max(used.cold)),
                        link.policy.is_optional,
                        link.policy.in_turn,
                    );
                    let own_ms = if made < 1.0 && called.stall.share <= 0.0 { 0.0 } else { called.ms * made.min(1.0) };
                    let own_ms = Some(own_ms).filter(|_| !link.policy.in_turn);
                    parallel = (
                        own_ms.unwrap_or(0.0).max(parallel.0),
                        if reply.stall.edge == edge { own_ms } else { parallel.1 },
                    );
                }
            }
        }
        // A stall covers the time of the calls that run beside it.
        if let (longest, Some(stalling)) = parallel {
            reply.ms -= reply.stall.share * f64::min(longest - stalling, reply.stall.ms);
        }
        let shortfall_ms = match &mut self.shortfalls_ms {
            Some(found) => {
                found[source][i] = path.shortfall_ms(i, reply.held_ms());
                found[source][i]
            }
            None => path.shortfalls_ms[i],
        };
        reply.ms += shortfall_ms * stretch.max(0.0) * (1.0 - reply.failed);
        let own_ms = self.model.sources[source].work_ms.filter(|_| self.model.sources[source].entry == i);
        let (slowdown, work_ms) = (self.slowdown(i), own_ms.unwrap_or(part.work_ms) * self.slowdown(i));
        self.stations[i].calls_ms = station.calls_ms.max(reply.held_ms());
        reply.ms += work_ms - part.blocked_ms.min(work_ms).min(reply.held_ms()) + station.wait_ms;
        reply.spread =
            reply.spread.max(station.spread).max(work_ms * self.model.sources[source].variation).min(reply.ms);
        // A stated latency includes the calls of a part, and has its own tail.
        if let Some((ms, share)) = part.percentiles.first() {
            (reply.ms, reply.spread) = (reply.ms.max(if *share == 0.5 { ms * slowdown } else { 0.0 }), 0.0);
        }
        let delay = match condition.slow {
            Some(Slowdown::Delay(ms)) => ms,
            Some(Slowdown::Hang) => f64::INFINITY,
            Some(Slowdown::Factor(_)) if !part.is_timed() => f64::INFINITY,
            _ if station.is_collapsed => f64::INFINITY,
            _ => 0.0,
        };
        reply.add_stall(
            Stall { share: 1.0, ms: delay, good: 1.0, retried: (0.0, 0.0), is_random: false, edge: usize::MAX },
            true,
        );
        if delay.is_infinite() {
            reply = Reply { stall: Stall { good: 0.0, ..reply.stall }, failed: 1.0, ms: 0.0, spread: 0.0, ..reply };
        }
        if let Some(limit) = part.time_limit {
            let policy = Policy::waiting_for(Some(crate::model::brief::Span::base(limit)));
            let called = self.call(&policy, i, reply, 0.0);
            self.note_timeouts(i, None, &policy, &called, reply);
            reply = called.reply;
        }
        (reply, has_grown)
    }

    /// Adds the requests that a part rejects or cannot process.
    fn seen_by_callers(&self, i: usize, reply: Reply) -> Reply {
        if self.state.conditions[i].stop.is_some() {
            return Reply::FAILED;
        }
        let station = self.stations[i];
        let held = self.model.holder(i).map(|holder| self.stations[holder]).filter(|own| own.admitted > 0.0);
        let passed = station.admitted
            * if self.model.at[i].kind == "queue" { 1.0 } else { station.processed }
            * held.map_or(1.0, |holder| holder.processed);
        // Requests that find every thread taken for good wait as long as those threads do.
        let share = if station.admitted > 0.0 {
            reply.stall.share * station.admitted
        } else {
            f64::from(u8::from(reply.stall.share > 0.0))
        };
        Reply {
            flaky: either(reply.flaky, 1.0 - passed * (1.0 - self.model.parts[i].deaf)),
            stall: Stall { share, ..reply.stall },
            ..reply
        }
    }

    fn call(&self, policy: &Policy, to: usize, callee: Reply, per_s: f64) -> Called {
        self.call_with(&self.model.parts[to].percentiles, policy, to, callee, per_s)
    }

    /// The call of an edge, which can state its own latency.
    fn call_on(&self, edge: usize, callee: Reply) -> Called {
        let link = &self.model.links[edge];
        let stated =
            if link.percentiles.is_empty() { &self.model.parts[link.edge.to].percentiles } else { &link.percentiles };
        self.call_with(stated, &link.policy, link.edge.to, callee, self.traffic[edge].per_s)
    }

    fn call_with(&self, percentiles: &[(f64, f64)], policy: &Policy, to: usize, callee: Reply, per_s: f64) -> Called {
        let slow =
            beyond_percentiles(percentiles, (policy.timeout - self.stations[to].wait_ms).max(0.0) / self.slowdown(to));
        let mut called = policy.call(&callee, slow, per_s);
        let hangs = callee.stall.share >= 1.0 && callee.stall.ms.is_infinite();
        if !hangs && (called.attempt_ms > 0.0 || callee.failed < 1.0) {
            let tail = (least_mean(percentiles, policy.timeout) - called.reply.ms).max(0.0);
            (called.attempt_ms, called.reply.ms) = (called.attempt_ms + tail, called.reply.ms + tail);
        }
        called
    }

    /// The result of an edge with all its attempts, and whether it raises the load.
    fn attempt(&mut self, source: usize, edge: usize, used: Use) -> (Reply, bool) {
        let (link, traffic) = (&self.model.links[edge], self.traffic[edge]);
        let (from, to) = (link.edge.from, link.edge.to);
        let mut callee = self.replies[source][to];
        if let Some((median, 0.5)) = link.percentiles.first()
            && callee.failed < 1.0
        {
            // The stated time replaces the usual one of the callee, and includes its calls.
            let own = median * self.slowdown(to) + self.stations[to].wait_ms;
            (callee.ms, callee.spread) = (own.max(callee.ms - self.usual_ms(to)), 0.0);
        }
        // The callers in a near region do not wait for it, so its mean alone times out no call.
        let [read_ms, write_ms] =
            [0, 1].map(|kind| self.model.parts[to].quorum_ms[kind].max(self.state.conditions[to].quorum_ms[kind]));
        let quorum_ms = read_ms + (write_ms - read_ms) * used.writes / used.warm;
        let trip_ms = self.state.trips_ms.get(edge).copied().unwrap_or(link.policy.trip_ms);
        callee.ms += (trip_ms + quorum_ms).min((0.9 * link.policy.timeout - callee.ms).max(0.0));
        if self.state.conditions[to].only_reads {
            callee.failed = either(callee.failed, used.writes / used.warm);
        }
        if self.state.conditions[to].is_silent && link.policy.timeout.is_finite() {
            callee.stall = Stall { share: 1.0, ms: f64::INFINITY, edge, ..Stall::default() };
        }
        let attempt_ms = if link.policy.gates.is_empty() { 0.0 } else { self.call_on(edge, callee).attempt_ms };
        let held_ms = attempt_ms.max(traffic.attempt_ms);
        let (passed, queued) = link.policy.admits(
            Traffic { attempt_ms: held_ms, ..traffic },
            self.beside(edge),
            self.stations[from].running / (1.0 + self.model.parts[from].imbalance),
            self.far_calls(edge, held_ms),
        );
        // The calls that share a pool get their times one after the other, so the last of them has the whole need.
        let is_of_same_pool =
            |first: Limit| first.edge.is_some_and(|other| link.sharers.contains(&other) && other < edge);
        if passed < 1.0 && self.first_full.is_none_or(is_of_same_pool) {
            self.first_full = self.full_pool(edge, attempt_ms).or(self.first_full);
        }
        // A bulkhead keeps threads free while its callee stalls, however large the parts are.
        if passed < 1.0 && (self.unlimited.is_none() || callee.stall.share > 0.0) {
            callee.flaky = either(callee.flaky, 1.0 - passed);
            callee.stall.share *= passed;
            if callee.stall.share > 0.0 && callee.stall.ms.is_infinite() {
                // A call waits either for the pool or for the callee, so the shares are not independent.
                callee.stall.share += queued;
            } else {
                callee.add_stall(Stall { share: queued, ms: f64::INFINITY, edge, ..Stall::default() }, false);
            }
        }
        let called = self.call_on(edge, callee);
        self.note_timeouts(from, Some(edge), &link.policy, &called, callee);
        if called.reply.good() < 1.0 - BY_CHANCE && self.out.failing_calls.last().is_none_or(|last| last.edge != edge) {
            let times_out = called.gives_up || called.timed_out > BY_CHANCE;
            self.out.failing_calls.push(FailingCall { edge, times_out, opens_after: called.opens_after });
        }
        let is_cache = self.model.at[to].kind == "cache" || self.model.parts[to].holds_others;
        let is_missed =
            is_cache && called.reply.good() < 0.5 && !std::mem::replace(&mut self.stations[to].is_missed, true);
        let attempts = &mut self.attempts[source][edge];
        let has_grown =
            is_missed || called.attempts > *attempts + NEGLIGIBLE || attempt_ms > 1.001 * traffic.attempt_ms;
        (*attempts, self.traffic[edge].attempt_ms) =
            (attempts.max(called.attempts), traffic.attempt_ms.max(attempt_ms));
        (called.reply, has_grown)
    }

    fn note_timeouts(&mut self, part: usize, edge: Option<usize>, policy: &Policy, called: &Called, callee: Reply) {
        let timeout = policy.timeout;
        if called.too_late >= NEGLIGIBLE {
            self.note(
                part,
                edge,
                called.too_late,
                callee.stall.is_random,
                &Cause::TooLate {
                    stall: callee.stall,
                    ms: callee.stall.ms + callee.stall.retried.1 + callee.ms,
                    timeout,
                },
            );
        }
        if called.timed_out >= NEGLIGIBLE && callee.failed < 1.0 {
            self.note(part, edge, called.timed_out, callee.ms < timeout, &Cause::Timeouts { ms: callee.ms, timeout });
        }
    }

    pub(super) fn note_backlogs(&mut self) {
        let model = self.model;
        for link in model.links.iter().filter(|link| model.at[link.edge.from].kind == "queue") {
            let (queue, consumer) = (link.edge.from, link.edge.to);
            let (station, runs) = (self.stations[consumer], self.state.conditions[consumer].stop.is_none());
            let working = if runs { station.good } else { 0.0 };
            // A queue evens out the peak, while an overload lasts.
            let mean_share = if self.load > 1.0 { 1.0 } else { model.parts[queue].mean_share.max(1e-9) };
            let fitting = self.stations[queue].processed * station.admitted * station.processed / mean_share;
            let condition = self.state.conditions[queue];
            let share = 1.0 - working * fitting.min(1.0);
            // However few messages need a failed callee, they do not fail by chance.
            let lacks_callee = self.out.failing_calls.iter().map(|call| &model.links[call.edge]).any(|own| {
                own.edge.from == consumer && !own.policy.is_optional && !self.state.conditions[own.edge.to].is_working()
            });
            let ignored = if lacks_callee { NEGLIGIBLE } else { BY_CHANCE };
            if condition.stop.is_none()
                && condition.slow != Some(Slowdown::Hang)
                && (exceeds(station.admitted, fitting) || share > ignored)
            {
                let is_redelivered = runs && working < 1.0 - ignored && station.held_ms.is_finite();
                self.out.backlogs.push(Backlog {
                    queue: model.at[queue],
                    consumer: model.at[consumer],
                    share,
                    per_s: share * mean_share * self.out.admitted[queue],
                    is_redelivered,
                });
            }
        }
    }
}
