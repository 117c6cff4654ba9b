//! The reason why a run does not recover, or recovers slowly, read from its counts.

use crate::text::{NamedIn, Phrase, phrase};
use std::ops::Range;

use dsbench_simulation::model::{Budget, Effect, Harm, NEVER, Plan, Probe, SECOND, Time, UNLIMITED};
use dsbench_simulation::{Counts, LAST_SECONDS, Log, Tally};

use super::build::{Design, rate_limit};
use super::measured::{WORKING, has_backlog, recovers, recovery_ms, spare};
use crate::collect::CollectVec;
use crate::model::brief::Id;
use crate::model::brief::units::show_ms;
use crate::order::Order;
use crate::text::number::{about, amount, roughly, whole_percent};

/// The part that keeps the system from working, which decides the changes that are worth a trial.
#[derive(Debug, Clone, PartialEq)]
pub(super) enum Culprit {
    None,
    /// Stations that cannot keep up, the one with the most requests first.
    Overloaded(Vec<usize>),
    /// A backlog that shrinks.
    Draining(usize),
    Breaker(Id),
    /// A call whose timeout is too short even without a backlog.
    Timeout(Id),
    /// A call whose pool is too small.
    Pool(Id),
    /// A station whose replicas keep crashing or failing their probes.
    Instances(usize),
}

pub(super) struct Cause {
    pub culprit: Culprit,
    pub text: Phrase,
}

impl Culprit {
    /// Whether it ends by itself, only later than the run.
    pub fn is_passing(&self) -> bool {
        matches!(self, Self::Draining(_) | Self::Breaker(_))
    }

    pub fn stations(&self) -> &[usize] {
        match self {
            Self::Overloaded(stations) => stations,
            Self::Draining(station) | Self::Instances(station) => std::slice::from_ref(station),
            _ => &[],
        }
    }
}

/// Some seconds of a run.
struct Window<'a> {
    design: &'a Design,
    log: &'a Log,
    seconds: Range<usize>,
}

fn named(call: Id) -> NamedIn<'static, Id> {
    NamedIn("call", call)
}

fn shown(time: Time) -> String {
    show_ms(time as f64 / 1e6)
}

pub(super) fn cause(design: &Design, plan: &Plan, log: &Log) -> Cause {
    let end = log.seconds.len();
    let last = Window { design, log, seconds: end.saturating_sub(LAST_SECONDS)..end };
    if let Some(station) = design.overloaded() {
        return last.overload(station);
    }
    if !recovers(design, log) {
        // Replicas that start slowly may all have ended before the last seconds.
        let long = Window { design, log, seconds: ((plan.fault.1 / SECOND) as usize).min(end - 1)..end };
        let found = last.instances().and(long.instances()).or_else(|| last.backlog()).or_else(|| last.pool());
        return found.or_else(|| last.breaker()).or_else(|| last.limit()).unwrap_or_else(|| last.lateness());
    }
    if let Some(Cause { culprit, text }) = last.backlog() {
        return Cause { culprit, text: phrase!("Requests succeed again, but not every part has recovered. {text}") };
    }
    let from = ((plan.fault.1 / SECOND) as usize).clamp(1, end) - 1;
    let until = (from + 1 + (recovery_ms(plan, log) / 1000.0) as usize).min(end);
    let after = Window { design, log, seconds: from..until };
    let breaker = after.breaker().filter(|_| until > from + 3);
    let start = (plan.fault.0 / SECOND) as usize;
    let instances = Window { design, log, seconds: start.min(from)..until }.instances().filter(|_| until > from + 3);
    // Any pool is full while its callee stalls, so only the pools that a loss leaves are a cause.
    let has_lost = |call: usize| {
        plan.disturbances.iter().any(|d| {
            matches!(d.effect, Effect::Station(i, Harm::LostClients(_)) if design.model.stations[i].calls.contains(&call))
        })
    };
    let late = Window { design, log, seconds: start.min(from).midpoint(from)..from };
    instances
        .or(breaker)
        .or_else(|| after.drained(plan))
        .or_else(|| late.pools_left(has_lost))
        .unwrap_or(Cause { culprit: Culprit::None, text: Phrase::new() })
}

impl Window<'_> {
    /// The rate of a count in the real system.
    fn per_s(&self, series: &[Counts], count: fn(&Counts) -> u32) -> f64 {
        let sum: f64 = series[self.seconds.clone()].iter().map(|counts| f64::from(count(counts))).sum();
        sum * self.design.scale / self.seconds.len().max(1) as f64
    }

    fn at(&self, station: usize, count: fn(&Counts) -> u32) -> f64 {
        self.per_s(&self.log.stations[station].seconds, count)
    }

    fn on(&self, call: usize, count: fn(&Counts) -> u32) -> f64 {
        self.per_s(&self.log.calls[call], count)
    }

    /// The calls at which a count concerns more than one in twenty attempts, each with that share.
    fn affected(&self, count: fn(&Counts) -> u32) -> impl Iterator<Item = (usize, f64)> {
        let share = move |i| self.on(i, count) / self.on(i, |c| c.attempts + c.stopped + c.rejected).max(1e-9);
        (0..self.design.calls.len()).map(move |i| (i, share(i))).filter(|(_, share)| *share > 0.05)
    }

    fn call_with_most(&self, count: fn(&Counts) -> u32) -> Option<(usize, f64)> {
        self.affected(count).max_by(|a, b| self.on(a.0, count).total_cmp(&self.on(b.0, count)))
    }

    /// A station whose normal load exceeds its capacity.
    fn overload(&self, station: usize) -> Cause {
        let (design, model) = (self.design, &self.design.model.stations[station]);
        let part = &design.stations[station];
        let load = design.flow.admitted[station] * design.scale;
        let (name, capacity) = (part.name(), load / design.utilisation(station) * model.imbalance());
        let unit = part.dataset.map_or("requests", |(_, operations)| operations);
        let text = if model.imbalance() > 1.05 {
            let (n, piece) = (f64::from(model.replicas), if part.dataset.is_some() { "shard" } else { "instance" });
            let (load, capacity) = (about(load * model.imbalance() / n), about(capacity / n));
            phrase!("The {piece} of {name} with the hottest key receives {load} {unit}/s and can do {capacity}/s.")
        } else if part.is_broker {
            phrase!("{name} receives {} messages/s, and its consumers can do {}/s.", amount(load), amount(capacity))
        } else {
            let (load, capacity) = (amount(load), amount(capacity));
            let by_threads = model.threads.is_some() && model.thread_capacity() == model.capacity();
            let with = if by_threads { " with its threads" } else { "" };
            phrase!("{name} can do {capacity} {unit}/s{with}. Its load exceeds that even without retries: {load}/s.")
        };
        let others = design.reached().filter(|i| *i != station && design.utilisation(*i) > 1.0);
        Cause { culprit: Culprit::Overloaded(std::iter::once(station).chain(others).collect_vec()), text }
    }

    /// The station with the fewest replicas in service, if its own crashes or probes take them out.
    fn instances(&self) -> Option<Cause> {
        let design = self.design;
        let serving =
            |i: usize| self.at(i, |c| c.serving) / design.scale / f64::from(design.model.stations[i].replicas);
        let leaving = design.reached().filter_map(|i| Some((i, design.model.stations[i].instances.as_ref()?)));
        let is_hit = |i: usize| serving(i) < 0.9 || self.at(i, |c| c.restarts) > 0.0;
        let (station, all) =
            leaving.filter(|(i, _)| is_hit(*i)).min_by(|a, b| serving(a.0).total_cmp(&serving(b.0)))?;
        let (name, log) = (design.stations[station].name(), &self.log.stations[station]);
        let restarts = log.seconds.iter().any(|counts| counts.restarts > 0);
        let needs = |probe: Option<&Probe>| {
            let names = probe.into_iter().flat_map(|probe| &probe.needs).map(|i| design.stations[*i].name());
            Some(Phrase::some_of(names, 2))
                .filter(|names| !names.is_empty())
                .map(|names| phrase!(", which needs {names},"))
        };
        let start = shown(all.startup);
        let text = if !restarts {
            let needs = needs(all.readiness.as_ref()).unwrap_or_default();
            phrase!("Instances of {name} fail their readiness probe{needs} and leave their load to the others.")
        } else if all.crashes_at == UNLIMITED {
            let needs = needs(all.liveness.as_ref()).unwrap_or_default();
            phrase!("Instances of {name} fail their liveness probe{needs} and take {start} to start again.")
        } else {
            phrase!("Instances of {name} crash under their backlog and take {start} to start again.")
        };
        let text = phrase!("{text} On average {} of them are in service.", whole_percent(serving(station).min(1.0)));
        Some(Cause { culprit: Culprit::Instances(station), text })
    }

    fn pool(&self) -> Option<Cause> {
        let (call, _) = self.call_with_most(|c| c.pooled).filter(|(_, share)| *share > 0.5)?;
        let (id, model) = (self.design.calls[call], &self.design.model.calls[call]);
        let places = f64::from(model.guards.pool?.size) * f64::from(model.clients) * self.design.scale;
        let (places, done) = (about(places), about(self.at(model.to, |c| c.attempts)));
        let wanted = about(self.on(call, |c| c.first + c.rejected));
        let text = phrase!(
            "The pools of {} allow {places} calls at once. That is enough for {done}/s, and {wanted}/s arrive.",
            named(id)
        );
        Some(Cause { culprit: Culprit::Pool(id), text })
    }

    /// The pools of the instances that are left, if most attempts wait for them.
    fn pools_left(&self, has_lost: impl Fn(usize) -> bool) -> Option<Cause> {
        let (call, share) =
            self.call_with_most(|c| c.pooled).filter(|(call, share)| *share > 0.9 && has_lost(*call))?;
        let (id, share) = (self.design.calls[call], whole_percent(share));
        let text = phrase!(
            "The pools of {} that are left are full: {share} of the attempts wait for a connection.",
            named(id)
        );
        Some(Cause { culprit: Culprit::Pool(id), text })
    }

    fn backlog(&self) -> Option<Cause> {
        let design = self.design;
        let pressure = |i: usize| {
            let model = &design.model.stations[i];
            design.share_of_capacity(
                i,
                (self.at(i, |c| c.attempts) / design.scale).min(rate_limit(&model.gates, model.replicas)),
            )
        };
        let mut stuck: Vec<usize> = design.reached().collect_vec();
        stuck.retain(|i| !design.stations[*i].levels_peaks);
        stuck.retain(|i| pressure(*i) > 1.05 || has_backlog(design, *i, &self.log.stations[*i].seconds));
        // The overload that most requests meet comes first.
        let weight = |i: usize| (pressure(i) >= 0.99, self.at(i, |c| c.first) as u64);
        stuck.order_by_key(|i| std::cmp::Reverse(weight(*i)));
        let station = *stuck.first()?;
        let (name, capacity) = (design.stations[station].name(), design.most_capacity(station)?);
        let waiting = |second: usize| f64::from(self.log.stations[station].seconds[second].waiting) * design.scale;
        let left = waiting(self.seconds.end - 1);
        if pressure(station) < 0.99
            && left < waiting(self.seconds.start)
            && let Some(spare) = spare(design, station, &self.log.stations[station].seconds[self.seconds.clone()])
        {
            let (left, time, spare) = (about(left), roughly(left / spare * 1000.0), about(spare));
            let text =
                phrase!("{name} still has a backlog of {left}. At {spare}/s it needs about {time} more to drain.");
            return Some(Cause { culprit: Culprit::Draining(station), text });
        }
        let (attempts, capacity) = (about(self.at(station, |c| c.attempts)), amount(capacity));
        let feeds_it = |other: &usize| {
            let [first, last] =
                [self.seconds.start, self.seconds.end - 1].map(|at| self.log.stations[*other].seconds[at].waiting);
            *other != station && design.stations[*other].is_broker && last < first
        };
        if design.stations[station].is_broker
            && design.utilisation(station) < 1.0
            && let Some(earlier) = design.reached().find(feeds_it)
        {
            let earlier = design.stations[earlier].name();
            let text =
                phrase!("{name} receives {attempts} messages/s while {earlier} drains, and catches up afterwards.");
            return Some(Cause { culprit: Culprit::Draining(station), text });
        }
        let mut text = if design.stations[station].is_broker {
            phrase!(
                "{name} receives {attempts} messages/s, and its consumers can do {capacity}/s, so its backlog stays."
            )
        } else if pressure(station) < 0.99 && design.model.stations[station].replicas > 1 {
            phrase!(
                "Some instances of {name} keep their backlog, while the others have capacity to spare. {}",
                self.feedback(station)
            )
        } else {
            phrase!("{name} receives {attempts} attempts/s and can do {capacity}/s. {}", self.feedback(station))
        };
        let others =
            stuck[1..].iter().filter(|i| pressure(**i) >= 0.99).map(|i| design.stations[*i].name()).collect_vec();
        if !others.is_empty() {
            text += &phrase!(" Also overloaded: {}.", Phrase::some_of(others, 3));
        }
        Some(Cause { culprit: Culprit::Overloaded(stuck), text })
    }

    /// The loop that keeps a service overloaded.
    fn feedback(&self, station: usize) -> Phrase {
        let design = self.design;
        let (attempts, normal) = (self.at(station, |c| c.attempts), design.flow.admitted[station] * design.scale);
        let patience = design.flow.patience[station];
        let is_late = patience < NEVER && self.at(station, |c| c.timeouts.max(c.wasted)) > 0.25 * attempts;
        if self.log.herd.share() < WORKING {
            let left = about((self.log.herd.requests - self.log.herd.good) as f64 * design.scale);
            return phrase!("{left} clients get no answer in time, and keep calling.");
        }
        for call in (0..design.model.calls.len()).filter(|call| design.model.calls[*call].to == station) {
            let Some(cache) = design.model.calls[call].cache else { continue };
            let (hits, misses) = (self.on(call, |c| c.hits), self.on(call, |c| c.first));
            if misses > 1.5 * normal {
                let (cache, hits) = (design.caches[cache], whole_percent(hits / (hits + misses)));
                let late = phrase!("Answers after the timeout of {} fill no entry", shown(patience));
                let reason = if is_late { &late } else { "Too few answers fill its entries" };
                return phrase!("{reason}, so cache {cache} answers only {hits} of the lookups.");
            }
        }
        let is_draining = |i: &usize| {
            let sends_more =
                |call: &usize| design.model.calls[*call].to == station && self.on(*call, |c| c.first) > 1.5 * normal;
            design.stations[*i].is_broker && design.model.stations[*i].calls.iter().any(sends_more)
        };
        if let Some(broker) = design.reached().find(is_draining) {
            let name = design.stations[broker].name();
            return phrase!("The consumers of {name} send its backlog and its redeliveries at their own rate.");
        }
        // Attempts include those that a rate limit rejects.
        let sent: f64 = design.calls_to(station).map(|call| design.flow.sent[call] * design.scale).sum();
        let times = match attempts / sent.max(normal).max(1e-9) {
            x if x < 1.15 => return "It has no spare capacity to work off its backlog.".into(),
            x if (x - 2.0).abs() < 0.1 => "twice".into(),
            x if (x - x.round()).abs() < 0.05 * x => phrase!("{} times", x.round()),
            x => phrase!("{x:.1} times"),
        };
        let mut text = if is_late {
            phrase!("Requests wait longer than the timeout of {}, so each is sent {times}.", shown(patience))
        } else {
            phrase!("Failed requests are retried, so each is sent {times}.")
        };
        let model = &design.model.stations[station];
        let rejecting =
            design.share_of_capacity(station, model.reject_cost * self.at(station, |c| c.rejected) / design.scale);
        if rejecting > 0.25 {
            text += &phrase!(" Rejecting them takes {} of its capacity.", whole_percent(rejecting));
        }
        for call in design.calls_to(station).filter(|call| self.on(*call, |c| c.attempts - c.first) > 0.2 * normal) {
            let model = &design.model.calls[call];
            if let Some(Budget::Ratio { min_per_s, .. }) = model.guards.budget
                && min_per_s * f64::from(model.clients) * design.scale > 0.1 * normal
            {
                let (id, free) =
                    (named(design.calls[call]), amount(min_per_s * f64::from(model.clients) * design.scale));
                text +=
                    &phrase!(" The retry budget of {id} always allows {free}/s: its min_rate counts for each client.");
            }
        }
        text
    }

    fn breaker(&self) -> Option<Cause> {
        // A breaker that stays open longer keeps opening those above it.
        let open = |call: &usize| self.design.model.calls[*call].guards.breaker.map(|breaker| breaker.open);
        let (call, _) = self.affected(|c| c.stopped).max_by_key(|(call, _)| open(call))?;
        let (id, guards) = (self.design.calls[call], &self.design.model.calls[call].guards);
        Some(match (guards.breaker, guards.ejection) {
            (Some(breaker), _) => Cause {
                culprit: Culprit::Breaker(id),
                text: phrase!(
                    "The breaker of {} opens and then stops the calls for {}.",
                    named(id),
                    shown(breaker.open)
                ),
            },
            (None, ejection) => Cause {
                culprit: Culprit::None,
                text: phrase!("{} ejects all its hosts, each for {}.", named(id), shown(ejection?.length)),
            },
        })
    }

    fn limit(&self) -> Option<Cause> {
        let design = self.design;
        let share = |i: usize| self.at(i, |c| c.rejected) / self.at(i, |c| c.attempts).max(1e-9);
        let station = design.reached().filter(|i| share(*i) > 0.05).max_by(|a, b| share(*a).total_cmp(&share(*b)));
        let (name, share, culprit) = if let Some(i) = station {
            (design.stations[i].name(), share(i), Culprit::Overloaded(vec![i]))
        } else {
            let (call, share) = self.call_with_most(|c| c.rejected)?;
            let (id, has_pool) = (design.calls[call], design.model.calls[call].guards.pool.is_some());
            (Phrase::of(named(id)), share, if has_pool { Culprit::Pool(id) } else { Culprit::None })
        };
        Some(Cause { culprit, text: phrase!("A limit of {name} rejects {} of the attempts.", whole_percent(share)) })
    }

    fn lateness(&self) -> Cause {
        let Some((call, share)) = self.call_with_most(|c| c.timeouts) else {
            let late = whole_percent(1.0 - Tally::sum(&self.log.seconds[self.seconds.clone()]).share());
            return Cause { culprit: Culprit::None, text: phrase!("{late} of the requests get no answer in time.") };
        };
        let (id, model) = (self.design.calls[call], &self.design.model.calls[call]);
        let limit = shown(self.design.flow.patience[model.to]);
        let mut text =
            phrase!("{} of the attempts of {} get no answer within {limit}.", whole_percent(share), named(id));
        let trip = model.network.iter().map(|route| route.median).max();
        if let Some(trip) = trip.filter(|trip| *trip > self.design.flow.patience[model.to] / 4) {
            text += &phrase!(" The round trip alone takes {}.", shown(trip));
        }
        Cause { culprit: Culprit::Timeout(id), text }
    }

    /// The backlog of the fault that takes longest to drain.
    fn drained(&self, plan: &Plan) -> Option<Cause> {
        let seconds = |i: usize| {
            let series = &self.log.stations[i].seconds;
            (self.seconds.start..series.len()).take_while(|end| has_backlog(self.design, i, &series[..=*end])).count()
        };
        let station = self
            .design
            .reached()
            .filter(|i| !self.design.stations[*i].levels_peaks)
            .max_by_key(|i| seconds(*i))
            .filter(|i| seconds(*i) > 2)?;
        let log = &self.log.stations[station];
        let ms = log.drained.map_or(seconds(station) as f64 * 1000.0, |at| (at - plan.fault.1) as f64 / 1e6);
        let (name, peak) = (self.design.stations[station].name(), about(f64::from(log.peak_queue) * self.design.scale));
        let text = phrase!("{name} builds a backlog of {peak}, which drains in about {}.", roughly(ms));
        Some(Cause { culprit: Culprit::Draining(station), text })
    }
}
