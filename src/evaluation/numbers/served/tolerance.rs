//! Holds the worlds of each tolerated failure against its stance. The result is the evidence for that promise.

use super::causes::{Lacking, NONE};
use super::limit::{Cause, Harm, Limit};
use super::model::{Link, Model};
use super::state::{instance_inputs, is_own};
use super::stores::spread_reads;
use super::{
    Backlog, Served, Stop, World, behind_lost_caches, healthy, misdirected, served, steering_ms, unnoticed_ms, unread,
    writes,
};
use crate::evaluation::numbers::outcome::Event;
use crate::evaluation::numbers::prelude::*;
use crate::model::system::callees::EdgeKind;
use crate::model::system::load::exceeds;
use crate::order::Order;
use crate::text::count;
use crate::text::number::whole_percent;

/// The result of all worlds of one failure.
#[derive(Debug, Default)]
pub(crate) struct Tolerance {
    /// The proven ones first, and among those the deepest cause.
    pub harms: Vec<Harm>,
    /// Why a part could not be judged.
    pub uncovered: Option<Phrase>,
    /// The inputs of the parts that go on.
    pub trace: Provenance,
    /// The worlds, for a sentence: "without any one of 3 zones".
    worlds: Phrase,
    /// The dataset with the smallest share of its replicas left, with those left and their total.
    fewest: Option<(Id, u64, u64)>,
    /// A product that goes on by the guarantee of its provider.
    pub(super) hosted: Option<&'static str>,
    /// A dataset whose writes stop, which the stance allows, and whether its reads go on.
    pub(super) only_reads: Option<(Id, bool)>,
    /// The longest failover that users notice and that an RTO accepts, in words and in ms.
    pub(super) accepted_pause: Option<(Phrase, f64)>,
    /// The service with the highest utilisation afterwards.
    busiest: Option<(Id, f64)>,
    /// The lowest share of good requests, with its workload where there are several.
    least_good: Option<(f64, Option<Id>)>,
    /// The queues in which messages wait.
    backlogs: indexmap::IndexSet<Phrase>,
    /// The time within which lost instances have to be taken out, where the brief does not state it, ms.
    detection_ms: Option<f64>,
    /// Whether the brief has a part that the failure affects.
    pub has_parts: bool,
}

impl Tolerance {
    /// "without any one of 3 zones, orders keeps 2 of 3 replicas and gateway runs at 45%".
    pub fn evidence(&self) -> Phrase {
        let data = self.fewest.map(|(id, left, all)| phrase!("{id} keeps {left} of {}", count(all, "replica")));
        let hosted = self
            .hosted
            .filter(|_| self.only_reads.is_none())
            .map(|title| phrase!("{title} goes on as its provider documents"));
        let load = self.busiest.map(|(id, used)| phrase!("{id} runs at {}", whole_percent(used)));
        let degraded = self.least_good.filter(|(good, _)| *good < 1.0 - super::BY_CHANCE && self.only_reads.is_none());
        let failing = degraded.map(|(good, workload)| {
            let of = workload.map(|id| phrase!(" of {id}")).unwrap_or_default();
            phrase!("{} of the requests{of} fail", whole_percent(1.0 - good))
        });
        let waiting =
            (!self.backlogs.is_empty()).then(|| phrase!("messages wait in {}", Phrase::some_of(&self.backlogs, 3)));
        let facts: Vec<Phrase> = data.or(hosted).into_iter().chain(load).chain(failing).chain(waiting).collect_vec();
        let facts =
            if facts.is_empty() { phrase!("every request gets a response") } else { Phrase::join(facts, "and") };
        let reads = self.only_reads.map_or_else(Phrase::new, |(id, reads)| {
            phrase!(
                "; {} {id} can stop",
                if reads { "writes to" } else { "until a replica is promoted, all requests to" }
            )
        });
        let pause = self
            .accepted_pause
            .as_ref()
            .map_or_else(Phrase::new, |(words, _)| phrase!("; {words}, which its RTO allows"));
        let detection = match self.detection_ms {
            Some(ms) => phrase!("; traffic has to leave lost instances within {}", show_ms(ms)),
            None => Phrase::new(),
        };
        phrase!("{}, {facts}{detection}{reads}{pause}", self.worlds)
    }

    pub(super) fn keep_fewest(&mut self, id: Id, left: u64, all: u64) {
        if left < all && self.fewest.is_none_or(|(_, least, of)| left * of < least * all) {
            self.fewest = Some((id, left, all));
        }
    }
}

/// A degraded service answers at least this share of its peak.
const LEAST_GOODPUT: f64 = 0.05;

/// With more parts, the waits of all their lost instances count together.
const MOST_TRIED_ALONE: usize = 60;

/// The result of a tolerated failure; `None` for a mode that has no worlds.
pub(crate) fn tolerance<'a>(failure: &FailureView<'a>) -> Option<&'a Tolerance> {
    let w = failure.system();
    let all = w.memo.tolerance.get_or_init(|| w.failures().map(|f| judged(&f)).collect_vec());
    all[w.stated().failure().get_index_of(failure.id)?].as_ref()
}

/// Why a dataset takes no writes without its coordinator.
pub(crate) fn demotion(w: &System<'_>, part: usize) -> Phrase {
    let parts = &w.network().parts;
    let coordinator = Model::of(w).coordinator(part).map_or(Name::NONE, |other| parts[other].name());
    phrase!("the leader of {} cannot renew its lease at {coordinator}, and stops taking writes", parts[part].name())
}

/// One failure while its worlds are judged.
pub(super) struct Trial<'a> {
    pub failure: &'a FailureView<'a>,
    pub is_degraded: bool,
    /// The condition of the world at hand, if that is only one reading of the brief.
    reading: Option<&'static str>,
    pub out: Tolerance,
    /// The place of each part in the harms.
    harmed: foldhash::HashMap<FieldRef, usize>,
}

fn judged(failure: &FailureView<'_>) -> Option<Tolerance> {
    if !failure.is_tolerated() {
        return None;
    }
    let w = failure.system();
    let mut out = Tolerance::default();
    let (worlds, words) = World::of(failure, &mut out.trace)?;
    let is_degraded = *failure.stated().stance() == Some(Stance::TolerateDegraded);
    let mut trial = Trial {
        failure,
        is_degraded,
        reading: None,
        out: Tolerance { worlds: words, ..out },
        harmed: foldhash::HashMap::default(),
    };
    for world in &worlds {
        let result = served(w, world);
        trial.reading = world.is_one_reading.then_some("the machines that fail with it are elsewhere");
        trial.limits_by_part(world, &result);
        trial.services(world, &result);
        trial.dependencies(world, &result);
        trial.demoted(world, &result);
        result.backlogs.iter().for_each(|backlog| trial.backlog(world, backlog));
        for struck in &result.state.datasets {
            let Some(d) = w.network().parts[struck.part].id.and_then(|id| w.dataset(&id)) else { continue };
            if d.awaits_move() {
                continue;
            }
            trial.out.has_parts = true;
            // The stated capacity is that of all replicas, and says nothing about fewer.
            let used = result.utilisation[struck.part].filter(|_| spread_reads(&d) > 0.0 && !d.is_opaque());
            if let Some((used, (left, all))) =
                used.zip(struck.outcome.left).filter(|(used, (left, all))| used * *all as f64 > *left as f64)
            {
                let text = phrase!(
                    "{} runs at {} with {all} replicas, and its capacity with {left} is not known",
                    d.id,
                    whole_percent(used)
                );
                trial.out.uncovered.get_or_insert(text);
            }
            if !d.is_cache() || w.queue(d.id).is_some() {
                writes::judge(&d, world, &struck.outcome, &struck.event, &mut trial);
            }
        }
        let least =
            result.requests.iter().map(|own| (own.least_good, own.workload.id.filter(|_| result.requests.len() > 1)));
        trial.out.least_good =
            trial.out.least_good.into_iter().chain(least).min_by(|a, b| a.0.total_cmp(&b.0).then(a.1.cmp(&b.1)));
    }
    trial.reading = None;
    trial.brokers_and_locks(&worlds);
    let mut out = trial.out;
    out.harms.order_by_key(|harm| (!harm.trace.is_proven(), harm.is_hidden, harm.lacks));
    if let Some(field) = unread(w, &|part| Model::of(w).is_needed[part]) {
        out.uncovered.get_or_insert_with(|| phrase!("its calculation leaves out {field}"));
    }
    if !w.graph.cycle.is_empty() {
        out.uncovered.get_or_insert_with(|| phrase!("the calls form a cycle: {}", w.graph.cycle_text()));
    }
    Some(out)
}

/// The same limit without any failure, if the peak load alone exceeds it.
fn overload_at_peak<'a>(w: &'a System<'_>, limit: &Limit) -> Option<&'a Limit> {
    let is_same = |own: &&Limit| (own.part, own.edge) == (limit.part, limit.edge) && own.is_of_load() && !own.is_chance;
    healthy(w).deciding().into_iter().find(is_same)
}

impl Trial<'_> {
    fn mode(&self) -> Option<FailureMode> {
        *self.failure.stated().mode()
    }

    /// Keeps one harm for each part: the first that is proven, else the first.
    pub fn add(&mut self, mut harm: Harm) {
        if let Some(reading) = self.reading {
            let text = phrase!("if {reading}: {}", harm.text);
            self.out.uncovered.get_or_insert(text);
            return;
        }
        let stated = self.failure.stated();
        // A default placement says nothing about zones.
        let is_by_place = matches!(self.mode(), Some(FailureMode::ZoneLoss | FailureMode::PartitionFull));
        let is_unplaced = |input: &&Input| {
            input.at.field.ends_with("placement")
                && (input.at.kind == "service"
                    || input.at.id != harm.at.id
                    || self.mode() == Some(FailureMode::ZoneLoss))
        };
        if is_by_place && harm.trace.deciding().iter().any(is_unplaced) {
            return self.out.trace.extend(&harm.trace);
        }
        match self.mode() {
            // Without a scope, the failure does not say which dependency it means.
            Some(FailureMode::DepDown | FailureMode::DepSlow) if stated.scope().is_none() => {
                return self.out.trace.wait_for(self.failure.at.field("scope"));
            }
            Some(FailureMode::Overload) if stated.magnitude().is_none() => {
                harm.trace.wait_for(self.failure.at.field("magnitude"));
            }
            _ => {}
        }
        let rank = |harm: &Harm| (!harm.trace.is_proven(), !harm.is_outage, harm.is_hidden, harm.lacks);
        let place = *self.harmed.entry(harm.at).or_insert(self.out.harms.len());
        match self.out.harms.get_mut(place) {
            Some(known) if rank(&harm) < rank(known) => *known = harm,
            Some(_) => {}
            None => self.out.harms.push(harm),
        }
    }

    /// The brief does not say that one machine holds instances of several parts. Their losses add up only through waits
    /// and retries, so the limits of those are judged for each part alone, as in the table of failures.
    fn limits_by_part(&mut self, world: &World, result: &Served) {
        let w = self.failure.system();
        let parts = &w.network().parts;
        let mut alone = Vec::new();
        if parts.len() <= MOST_TRIED_ALONE && result.deciding().into_iter().any(Limit::can_follow) {
            alone.extend(parts.iter().filter_map(|part| world.machines_of(*part)));
        }
        if alone.len() < 2 {
            return self.limits(world, result);
        }
        for own in &alone {
            self.limits(own, &served(w, own));
        }
        let reading = self.reading.replace("services share machines");
        self.limits(world, result);
        self.reading = reading;
    }

    fn limits(&mut self, world: &World, result: &Served) {
        let w = self.failure.system();
        let (model, parts) = (Model::of(w), &w.network().parts);
        let is_usual = |limit: &Limit| {
            healthy(w)
                .deciding()
                .iter()
                .any(|own| (own.part, own.edge) == (limit.part, limit.edge) && !own.is_of_load())
        };
        // `dependencies` judges the worlds in which a part is down or slow.
        let serves_none = |part: usize| {
            let mut failing = result.requests.iter().filter(|own| own.least_good < NONE);
            world.down.is_empty() && world.slow.is_empty() && failing.any(|own| model.needs(&own.workload, part))
        };
        // A request of many calls fails with any of them, so rejecting some calls can fail nearly all requests.
        let starves = |limit: &Limit| {
            let mut failing = result.requests.iter().filter(|own| own.good * world.load.max(1.0) < LEAST_GOODPUT);
            limit.is_of_load()
                && failing.any(|own| model.needs(&own.workload, limit.part))
                && result
                    .state
                    .conditions
                    .iter()
                    .zip(&model.is_needed)
                    .all(|(own, is_needed)| own.is_working() || !is_needed)
        };
        let fatal = result.fatal_parts(w);
        let causes = result.causes(w, world);
        // A part rejects nothing in an orderly way while calls that wait hold its threads.
        let is_held_up = |part: usize| causes.iter().any(|other| other.part == part && other.has_bystanders());
        for limit in &causes {
            // Users see only the lost part; this limit is what they would meet next.
            let is_hidden = !fatal.is_empty() && limit.lacks() != Lacking::Availability && result.are_all_doomed(w);
            // A degraded service may fail the requests that need a failed part, and those that it rejects to serve others.
            let is_futile = limit.is_full_pool() && serves_none(limit.part)
                || limit.is_overload() && is_held_up(limit.part)
                || starves(limit);
            let helps = limit.is_controlled() && !is_futile;
            let is_expected = world.names(&parts[limit.part]) || limit.is_chance || helps;
            let is_known = || {
                let Some(place) = self.harmed.get(&parts[limit.part]) else { return false };
                let known = &self.out.harms[*place];
                known.is_outage && known.trace.is_proven() && (is_hidden || !known.is_hidden)
            };
            if !limit.is_of_load() && !matches!(limit.cause, Cause::Stopped(_)) && is_usual(limit) {
                self.out.uncovered.get_or_insert_with(|| phrase!("even without a failure, {}", limit.text(w)));
            } else if !(self.is_degraded && is_expected || is_known()) {
                let (mut harm, text) = (limit.harm(w, world), limit.text(w));
                if healthy(w).deciding().iter().any(|own| own.part == limit.part && own.text(w) == text) {
                    harm.text = phrase!("even without a failure, {text}");
                } else if is_hidden {
                    let lost = fatal.iter().map(|part| parts[*part].name()).collect::<indexmap::IndexSet<_>>();
                    harm.text = phrase!("even if {} went on {}, {text}", Phrase::listed(lost, 3), world.opening());
                } else if limit.is_of_load()
                    && let Some((_, cache)) =
                        behind_lost_caches(w, world, &result.state).iter().find(|(at, _)| *at == harm.at)
                {
                    harm.text += &phrase!(" (the cache {cache} is lost too)");
                }
                self.add(Harm { is_hidden, ..harm });
            } else if let Some(usual) = overload_at_peak(w, limit) {
                // The stance accepts the errors of this failure, and not those of every peak.
                self.out.uncovered.get_or_insert_with(|| phrase!("even without a failure, {}", usual.text(w)));
            }
        }
        for (_, field) in result.doubts.iter().filter(|(part, _)| model.is_needed[*part]) {
            self.out.trace.wait_for(*field);
        }
        // A lost machine does not refuse calls, so only their timeout ends the wait for an optional part.
        for failing in &result.failing_calls {
            let edge = w.network().edges[failing.edge];
            if let Some(call) = edge.call.and_then(|number| w.call_at(number))
                && model.is_needed[edge.from]
                && call.is_awaited()
                && result.state.conditions[edge.to].is_silent
                && call.timeout().absent()
            {
                self.out.trace.wait_for(call.at.field("timeout"));
            }
        }
    }

    /// Notes the inputs of the services that requests wait for, and the time for which lost instances still get requests.
    fn services(&mut self, world: &World, result: &Served) {
        let w = self.failure.system();
        let (model, before) = (Model::of(w), healthy(w));
        let mut has_more_load = false;
        for (part, s) in w.services().enumerate().filter(|(part, s)| model.is_needed[*part] && is_own(s)) {
            let left = result.state.conditions[part].left;
            let is_cut = world.events.iter().all(|(event, _)| matches!(event, Event::Partition(..) | Event::Isolated));
            if !is_cut && self.failure.strikes(&s.at) || left < 1.0 {
                self.out.has_parts = true;
                self.out.trace.extend(&instance_inputs(&s, world));
            }
            if left >= 1.0 && world.load <= 1.0 && !exceeds(result.admitted[part], 1.001 * before.admitted[part])
                || left <= 0.0
            {
                continue;
            }
            self.out.has_parts = true;
            match result.utilisation[part] {
                Some(used) if self.out.busiest.is_none_or(|(id, most)| (used, id.text()) > (most, s.id.text())) => {
                    self.out.busiest = Some((*s.id, used));
                }
                None if result.admitted[part] > 0.0 && s.needs_capacity() => {
                    self.out.trace.wait_for(s.at.field("capacity"));
                }
                _ => {}
            }
            has_more_load |= result.utilisation[part].is_some() && s.stated().util_peak().is_none();
            let lost = if self.is_degraded { 0.0 } else { misdirected(w, world, &result.state, part) };
            if lost > 0.0 {
                self.interruption(world, &s, part, lost);
            }
        }
        for x in w.workloads().filter(|x| has_more_load && x.stated().entry_service().is_some()) {
            self.out.trace.take(x.rate_peak());
        }
    }

    /// The time for which the lost share of the instances of a service still gets requests.
    fn interruption(&mut self, world: &World, s: &ServiceView<'_>, part: usize, lost: f64) {
        let (w, mut trace) = (s.system(), instance_inputs(s, world));
        let model = Model::of(w);
        let is_entry = model.sources.iter().any(|source| source.is_workload() && source.entry == part);
        let is_exposed = |link: &Link| {
            link.edge.to == part
                && link.edge.kind == EdgeKind::Waits
                && model.is_needed[link.edge.from]
                && !link.policy.is_optional
                && !link.policy.avoids(lost)
        };
        if !is_entry && !model.links.iter().any(is_exposed) {
            return;
        }
        let detect = self.failure.stated().detect().map_or(0.0, Span::get);
        let steering = if is_entry { steering_ms(w, world, &mut trace) } else { 0.0 };
        // An RTO states which interruption is accepted.
        let is_switched = steering_ms(w, world, &mut Provenance::new()) > 0.0;
        let accepted = w.datasets().filter(|_| is_switched).filter_map(|d| match (*d.stated().rto())? {
            Or::A(time) => Some(time.get()),
            Or::B(_) => Some(f64::INFINITY),
        });
        let allowed = accepted.reduce(f64::min).unwrap_or(0.0).max(unnoticed_ms(w, &s.at));
        if detect + steering <= allowed {
            if self.failure.stated().detect().is_none() && allowed.is_finite() {
                self.out.detection_ms = Some(self.out.detection_ms.map_or(allowed, |known| known.min(allowed)));
            }
            return;
        }
        let (share, time) = (whole_percent(lost), show_ms(detect + steering));
        let text = phrase!("{}, {share} of the requests go to lost instances of {} for {time}", world.opening(), s.id);
        let field = if steering > detect {
            FieldRef::single("topology", "traffic_steering.ttl")
        } else {
            self.failure.at.field("detect")
        };
        self.add(Harm {
            at: s.at,
            text,
            field,
            lacks: Lacking::Failover,
            overuse: None,
            is_outage: false,
            is_hidden: false,
            trace,
        });
    }

    /// The callers of the parts that are down or slow.
    fn dependencies(&mut self, world: &World, result: &Served) {
        let w = self.failure.system();
        let (model, network) = (Model::of(w), w.network());
        if world.down.is_empty() && world.slow.is_empty() {
            return;
        }
        let is_named = |part: usize| {
            world.names(&network.parts[part])
                || model.holder(part).is_some_and(|holder| world.names(&network.parts[holder]))
        };
        let serves_none = !result.requests.is_empty() && result.requests.iter().all(|own| own.good < NONE);
        for (number, edge) in network.edges.iter().enumerate().filter(|(_, edge)| is_named(edge.to)) {
            self.out.has_parts = true;
            let (to, is_hard) = (network.parts[edge.to], model.is_needed[edge.from] && !model.is_optional(number));
            let id = to.name();
            let Some(call) = edge.call.and_then(|number| w.call_at(number)).filter(|_| edge.kind == EdgeKind::Waits)
            else {
                if is_hard && edge.kind == EdgeKind::Waits {
                    self.out.uncovered.get_or_insert_with(|| phrase!("no call says how services go on without {id}"));
                }
                continue;
            };
            if !matches!(self.out.trace.take(call.timeout()), Some(Or::A(_))) {
                self.out.trace.wait_for(call.at.field("timeout"));
            }
            let fails = result.state.conditions[edge.to].stop == Some(Stop::Down)
                || result.failing_calls.iter().any(|own| own.edge == number);
            let is_unknown = result.requests.is_empty() && !world.slow.is_empty();
            let is_accepted = self.is_degraded && (!serves_none || self.failure.stated().scope().is_none());
            if is_hard && (fails || is_unknown) && !is_accepted {
                let mut trace = Provenance::new();
                trace.take(call.critical());
                let text = phrase!(
                    "while {id} fails, so does every request{}",
                    if serves_none { "" } else { " that needs it" }
                );
                self.add(Harm {
                    at: call.at,
                    text,
                    field: call.at.field("fallback"),
                    lacks: Lacking::Availability,
                    overuse: None,
                    is_outage: false,
                    is_hidden: false,
                    trace,
                });
            }
        }
    }

    /// The stores that lose their leader with their coordinator.
    fn demoted(&mut self, world: &World, result: &Served) {
        let w = self.failure.system();
        for part in &result.state.demoted {
            let at = w.network().parts[*part];
            self.out.has_parts = true;
            if self.is_degraded {
                self.out.only_reads = at.id.map(|id| (id, true));
                continue;
            }
            let text = phrase!("{}, {}", world.opening(), demotion(w, *part));
            let field = at.field("replication.failover.arbiter");
            self.add(Harm {
                at,
                text,
                field,
                lacks: Lacking::Availability,
                overuse: None,
                is_outage: true,
                is_hidden: false,
                trace: Provenance::new(),
            });
        }
    }

    /// Compares the length of the failure with the time for which a queue keeps and holds the messages that are left over.
    fn backlog(&mut self, world: &World, backlog: &Backlog) {
        let w = self.failure.system();
        let Some(q) = backlog.queue.id.and_then(|id| w.queue(&id)).filter(QueueView::is_durable) else { return };
        let (is_named, mut trace) = (world.names(&backlog.consumer), Provenance::new());
        self.out.has_parts = true;
        let recovery = backlog.consumer.id.and_then(|id| w.service(&id)).filter(|_| is_named).map(|s| s.recovery());
        let length = self.failure.length(recovery).map(|(ms, _, inputs)| (ms, inputs)).or_else(|| {
            let mut inputs = Provenance::new();
            Some((inputs.num(self.failure.duration_p99())?, inputs))
        });
        let lasts = backlog.lasts(&q, &mut trace);
        let is_first = |ms: f64| length.as_ref().is_some_and(|own| ms < own.0) && lasts.is_none_or(|own| ms < own.1);
        if backlog.is_redelivered && q.dead_letter_ms().is_some_and(is_first) {
            self.out.backlogs.insert(phrase!("the dead-letter queue of {}", q.id));
            // No field holds the retention of that queue, which is often the same.
            if let Some((outage, _)) = length.filter(|own| lasts.is_some_and(|(_, ms)| exceeds(own.0, ms))) {
                let text = phrase!("the dead-letter queue of {} has to hold the messages of {}", q.id, show_ms(outage));
                self.out.uncovered.get_or_insert(text);
            }
            return;
        }
        self.out.backlogs.insert(Phrase::of(q.id));
        let Some((field, bridged)) = lasts else {
            if is_named && q.stated().max_age().is_none() {
                self.out.trace.wait_for(q.at.field("max_age"));
            }
            return;
        };
        let Some((outage, inputs)) = length else {
            return self.out.trace.wait_for(self.failure.at.field("duration.p99"));
        };

        trace.include(&inputs, inputs.any_stated() || exceeds(outage, bridged));
        if !exceeds(outage, bridged) {
            return self.out.trace.extend(&trace);
        }
        let (end, after) = (if field.field == "bound" { "is full" } else { "drops messages" }, show_ms(bridged));
        let text =
            phrase!("{}, {} {end} after {after}, and the failure lasts {}", world.opening(), q.id, show_ms(outage));
        self.add(Harm {
            at: q.at,
            text,
            field,
            lacks: Lacking::Time,
            overuse: None,
            is_outage: true,
            is_hidden: false,
            trace,
        });
    }

    /// The replicas of brokers and locks are those of their datasets, which only a failure without a scope leaves open.
    fn brokers_and_locks(&mut self, worlds: &[World]) {
        let (w, events) = (self.failure.system(), || worlds.iter().flat_map(|world| &world.events));
        if events().next().is_none() || !self.failure.stated().scope().elements().all(|name| name.contains('/')) {
            return;
        }
        let brokers =
            w.queues().filter(|q| matches!(q.stated().kind(), Some(QueueKind::BrokerLog | QueueKind::BrokerQueue)));
        for queue in brokers.filter(|q| q.topic().is_none() && w.dataset(q.id).is_none()) {
            self.out.trace.wait_for(FieldRef::entity("dataset", queue.id).field("replication"));
        }
        let in_places = events().any(|(event, _)| matches!(event, Event::Places(_)));
        for lock in w.locks().filter(|l| l.stated().store().is_none()) {
            let is_replicated = matches!(
                lock.stated().provider(),
                Some(LockProvider::ConsensusKv | LockProvider::Zk | LockProvider::Cloud)
            );
            if in_places || !is_replicated {
                self.out.trace.wait_for(lock.at.field("store"));
            }
        }
    }
}
