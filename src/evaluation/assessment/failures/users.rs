//! The effect of a world on the requests of users, in words.

use super::{locks, messages};
use crate::evaluation::numbers::outcome::{Event, Lack, Lost, Outcome, Writes};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::tolerance::demotion;
use crate::evaluation::numbers::served::{
    Cause, Culprit, FailingCall, Lacking, Limit, Model, Requests, SATURATED, Served, Slowdown, Stop, Struck, Unit,
    World, demand, healthy, hot_share, instance_inputs, misdirected, misdirected_below, steering_ms, still_reads,
    workloads_of,
};
use crate::model::system::callees::EdgeKind;
use crate::model::system::load::exceeds;
use crate::model::system::loss::Part;
use crate::model::system::network::Edge;
use crate::model::system::wait::wait_of;
use crate::text::number::{per_s, roughly, significant, whole_percent};

/// Smaller changes of a share are not reported.
pub(super) const NOTICEABLE: f64 = 1e-3;

#[derive(Debug, Default)]
pub(in crate::evaluation::assessment) struct Seen {
    pub text: Phrase,
    pub because: Option<Phrase>,
    pub culprit: Option<Culprit>,
    /// The other causes that its words name.
    pub further: Vec<Culprit>,
    pub is_harmful: bool,
    /// Whether the brief states too little for any result.
    pub is_unknown: bool,
    /// Whether only the keys on the lost machines are struck, whose share is not known.
    is_partial: bool,
    /// The stores that requests need, and whose replicas are not stated.
    undescribed: Vec<Id>,
    /// Those whose leader may be in the lost place.
    unplaced: Vec<Id>,
    pub good: Option<[f64; 2]>,
    /// The part that `because` is about, if it stops or reaches a limit.
    pub blamed: Option<FieldRef>,
    pub pause_ms: Option<f64>,
    pub waits_for: Vec<FieldRef>,
}

impl Seen {
    fn pause(&mut self, d: &DatasetView<'_>, outcome: &Outcome) {
        let longest = outcome.shown_pause(d).map(|time| time.longest);
        self.pause_ms = self.pause_ms.into_iter().chain(longest).reduce(f64::max);
    }
}

/// In per cent, with two digits.
fn share(part: f64) -> String {
    let steps = if part < 0.01 {
        100.0
    } else if part < 0.0995 {
        10.0
    } else {
        1.0
    };
    format!("{}%", show_short((100.0 * part * steps).round() / steps))
}

pub(super) fn seen(w: &System<'_>, world: &World, result: &Served) -> Seen {
    let mut own = Seen::default();
    let network = w.network();
    let mut causes = result.causes(w, world);
    causes.retain(|limit| !is_usual_chance(w, result, limit));
    // Beside a lost part that fails every request, another cause changes nothing that users see.
    let are_doomed = result.are_all_doomed(w);
    let limit = causes.iter().find(|limit| !are_doomed || limit.lacks() == Lacking::Availability);
    let mut parts = failing(w, world, result);
    // Without a workload, a stated utilisation or placement can still show that a service fails.
    parts.extend(
        limit
            .filter(|_| result.requests.is_empty())
            .map(|limit| phrase!("requests to {} fail", network.parts[limit.part].name())),
    );
    let keep_failing = !parts.is_empty();
    own.is_harmful = keep_failing;
    if keep_failing {
        let further = if are_doomed { Vec::new() } else { result.further_causes(w, world, &causes) };
        own.because = limit.map(|limit| reason(w, result, limit, &further));
        own.blamed = limit.map(|limit| network.parts[limit.part]);
        for limit in causes.iter().filter(|limit| !are_doomed && limit.is_of_load()).chain(&further) {
            own.further.push(Culprit { part: network.parts[limit.part], lacks: limit.lacks() });
        }
        parts.extend(later(w, world, result));
    }
    parts.extend(datasets(w, result, &mut own));
    for part in &result.state.demoted {
        let is_needed = result.requests.is_empty() || Model::of(w).is_needed[*part];
        own.is_harmful |= is_needed;
        (own.because, own.blamed) = (Some(demotion(w, *part)), Some(network.parts[*part]));
        parts.extend((!keep_failing).then(|| phrase!("writes to {} stop", network.parts[*part].name())));
    }
    parts.extend(locks::lost(w, result));
    if own.is_partial {
        (parts, own.because) = (vec![phrase!("errors for the keys that lose their quorum")], None);
    }
    if let Some(moving) = rerouted(w, world, result) {
        own.because = own.because.or_else(|| one_sided(w, result));
        // The other places are overloaded only once they get that traffic.
        match parts.first_mut().filter(|_| keep_failing && limit.is_some_and(Limit::is_of_load)) {
            Some(lasting) => *lasting = phrase!("{moving}; after that, {lasting}"),
            None => parts.push(moving),
        }
    }
    if parts.is_empty() {
        parts.extend(cache_failover(w, result));
    }
    let opening = if parts.is_empty() { "no errors: " } else { "" };
    parts.extend(degraded(w, result).filter(|_| !own.is_harmful).map(|text| phrase!("{opening}{text}")));
    let is_known = own.waits_for.is_empty() && !result.requests.is_empty();
    let is_placed = open_answers(w, world, result, &mut own.waits_for);
    if parts.is_empty() {
        own.is_unknown = !is_known || !is_placed;
        let is_exposed = most_misdirected(w, world, result).is_some_and(|(_, lost)| lost >= NOTICEABLE);
        let errors = if is_exposed { "errors only until traffic moves" } else { "no errors" };
        parts.push(match () {
            () if result.requests.is_empty() => phrase!("not known without a workload"),
            () if !is_known || !is_placed => phrase!("not known"),
            () if !own.waits_for.is_empty() => phrase!("{errors}, if the capacity is enough"),
            () => errors.into(),
        });
    } else if !own.is_harmful && !own.unplaced.is_empty() && own.undescribed.is_empty() {
        parts.push(phrase!("{} may stop too, depending on where it runs", Phrase::join(&own.unplaced, "or")));
    } else if !own.is_harmful && !own.undescribed.is_empty() {
        parts.push(phrase!(
            "{} may stop, as the brief does not describe the replication",
            Phrase::listed(own.undescribed.clone(), 3)
        ));
    }
    if own.is_harmful {
        own.waits_for.retain(|field| {
            matches!(field.field, "placement" | "replication.placement" | "replicas" | "replication.n")
        });
    }
    parts.extend(messages::delayed(w, result));
    parts.extend(locks::orphaned(w, result));
    if own.is_harmful {
        own.culprit = result.culprit(w, &causes);
    }
    own.because = own.because.or_else(|| misses(w, world, result));
    let worst = result.requests.iter().min_by(|a, b| a.least_good.total_cmp(&b.least_good));
    let good = worst.filter(|_| own.is_harmful || is_known && is_placed).map(|worst| {
        // While a hang lasts, the queue for the threads can grow until no request is served in time.
        let may_all_fail = !world.slow.is_empty() && all_wait_after(worst, &result.deciding()).is_some();
        [if may_all_fail { 0.0 } else { worst.least_good }, if own.is_partial { 1.0 } else { worst.good }]
    });
    Seen { text: parts.joined("; "), good, ..own }
}

/// Whether a limit rejects about as many requests by chance without the failure.
fn is_usual_chance(w: &System<'_>, result: &Served, limit: &Limit) -> bool {
    let is_same =
        |usual: &Limit| (usual.part, usual.edge) == (limit.part, limit.edge) && usual.lost >= 0.9 * limit.lost;
    limit.is_chance && !std::ptr::eq(result, healthy(w)) && healthy(w).limits.iter().any(is_same)
}

/// The arithmetic of a limit, or the size of several. That of a partition holds only once all traffic has left the side
/// that lacks a part.
fn reason(w: &System<'_>, result: &Served, limit: &Limit, further: &[Limit]) -> Phrase {
    let mut text = limit.text(w);
    if !further.is_empty() {
        let all = std::iter::once(limit).chain(further.iter().take(2));
        text = all.map(|limit| limit.in_brief(w)).joined("; also, ");
    }
    match one_sided(w, result) {
        Some(lacking) if limit.is_of_load() => phrase!("{lacking}; if all its traffic moves, {text}"),
        _ => text,
    }
}

/// The part that one side of a partition lacks. Between zones, a store that works on one side only is the rule.
fn one_sided(w: &System<'_>, result: &Served) -> Option<Phrase> {
    let part = result.state.one_sided.filter(|_| w.stated().region().len() > 1)?;
    let id = w.network().parts[part].name();
    let struck = result.state.datasets.iter().find(|struck| struck.part == part);
    let reads = w
        .dataset(id)
        .zip(struck)
        .is_some_and(|(d, struck)| d.replication().spans_regions() && still_reads(&d, &struck.outcome));
    Some(phrase!("one side cannot {} {id}", if reads { "write to" } else { "use" }))
}

/// The requests that keep failing, a clause for the workloads that fare alike.
pub(in crate::evaluation::assessment) fn failing(w: &System<'_>, world: &World, result: &Served) -> Vec<Phrase> {
    let deciding = result.deciding();
    let is_peak = std::ptr::eq(result, healthy(w));
    let mut by_effect: indexmap::IndexMap<(Phrase, Phrase), Vec<&Name>> = indexmap::IndexMap::new();
    for own in &result.requests {
        let before = healthy(w)
            .of(&own.workload)
            .filter(|_| !is_peak && world.load > 0.0)
            .map_or(1.0, |before| before.least_good);
        let limits: Vec<&Limit> =
            deciding.iter().copied().filter(|limit| Model::of(w).needs(&own.workload, limit.part)).collect_vec();
        let is_needed = |call: &FailingCall| Model::of(w).needs(&own.workload, w.network().edges[call.edge].to);
        let is_chance = limits.is_empty() && !result.failing_calls.iter().any(is_needed) && own.least_good > 0.9;
        if before - own.least_good >= NOTICEABLE && !is_chance {
            let limits = if result.is_doomed(w, own) { &[] } else { &limits[..] };
            by_effect.entry(of_workload(w, result, own, limits)).or_default().push(own.workload.name());
        }
    }
    let clause = |((amount, verb), names): ((Phrase, Phrase), Vec<&Name>)| {
        let of = if names.len() == result.requests.len() {
            Phrase::new()
        } else {
            phrase!(" of {}", Phrase::listed(names, 3))
        };
        phrase!("{amount}{of} {verb}")
    };
    by_effect.into_iter().map(clause).collect_vec()
}

/// A queue for threads grows however small the shortage is, and every request that needs the service joins it.
fn is_queue(own: &Requests, limit: &Limit) -> bool {
    limit.edge.is_none()
        && matches!(limit.cause, Cause::Gate { gate, .. } if gate.unit == Unit::Pool)
        && 1.0 - own.least_good >= 0.99 * limit.lost
}

/// The time after which all requests of a workload wait for a thread, ms.
fn all_wait_after(own: &Requests, limits: &[&Limit]) -> Option<f64> {
    let mut times = Vec::new();
    for limit in limits {
        let holds_up_all =
            own.least_good < 0.5 || is_queue(own, limit) || limit.is_shared_resource() && limit.has_bystanders();
        if holds_up_all && !limit.rejects() {
            times.extend(limit.exhausted_after());
        }
    }
    times.into_iter().reduce(f64::min)
}

/// The subject and the verb for one workload.
fn of_workload(w: &System<'_>, result: &Served, own: &Requests, limits: &[&Limit]) -> (Phrase, Phrase) {
    let (least, most) = (1.0 - own.good, 1.0 - own.least_good);
    let least = if least < NOTICEABLE && most - least > 0.01 { 0.0 } else { least };
    if let Some(ms) = all_wait_after(own, limits) {
        return (phrase!("at the peak, all requests"), phrase!("wait for a thread after {}", show_ms(ms)));
    }
    if limits.iter().any(|limit| is_queue(own, limit) && !limit.is_chance) {
        return (phrase!("all requests"), phrase!("wait longer and longer for a thread"));
    }
    let amount = match (least > 0.995, most > 0.995) {
        (true, _) => phrase!("all requests"),
        (false, true) => phrase!("{} to 100% of the requests", share(least)),
        (false, false) if most - least > 0.01 => phrase!("{} to {} of the requests", share(least), share(most)),
        (false, false) => phrase!("{} of the requests", share(most)),
    };
    let verb = match own.stalled {
        // Those that wait for a slow provider are not the ones that fail for another part.
        _ if own.stalled_good > 0.999 => phrase!("fail"),
        (stalled, ms) if stalled < 0.5 * most || least < most || ms < 100.0 => phrase!("fail"),
        (_, f64::INFINITY)
            if w.calls().next().is_some()
                && w.calls().all(|call| matches!(call.stated().timeout(), Some(Or::A(_)))) =>
        {
            phrase!("fail")
        }
        (_, f64::INFINITY) if result.is_doomed(w, own) => phrase!("fail"),
        (_, f64::INFINITY) => phrase!("wait {}", w.without_timeout()),
        // A balancer without instances rejects at once, while a lost address stays silent until the timeout.
        _ if result.fatal_parts(w).iter().any(|part| result.state.conditions[*part].stop == Some(Stop::NoInstance)) => {
            phrase!("fail")
        }
        // The time would be that of a queue, which requests that all fail anyway need not build.
        _ if own.good < NOTICEABLE && result.limits.iter().any(Limit::is_overload) => phrase!("fail"),
        // The queue of a part that is just full has no mean length.
        _ if is_just_full(result) => phrase!("fail"),
        // A provider rejects its excess at once, which the time of its calls does not reflect.
        _ if result.limits.iter().any(|limit| limit.is_overload() && is_provider(w, limit.part)) => phrase!("fail"),
        _ if lacks_backoff(w, result) || lacks_quorum(result) => phrase!("fail"),
        (_, ms) => phrase!("fail after {}", show_ms(ms)),
    };
    (amount, verb)
}

fn is_provider(w: &System<'_>, part: usize) -> bool {
    let at = w.network().parts[part];
    w.service(at.name()).is_some_and(|s| s.at == at && s.is_external())
}

fn is_just_full(result: &Served) -> bool {
    result.utilisation.iter().flatten().any(|used| *used >= SATURATED && !exceeds(*used, 1.0))
}

/// Some products then reject a request at once, and others let it wait.
fn lacks_quorum(result: &Served) -> bool {
    result.state.datasets.iter().any(|struck| matches!(struck.outcome.writes, Writes::Stop { lack: Lack::Quorum, .. }))
}

/// Whether calls are refused and retried without a stated backoff, which would be most of their time.
fn lacks_backoff(w: &System<'_>, result: &Served) -> bool {
    let mut calls = result.failing_calls.iter().filter_map(|own| w.call_at(w.network().edges[own.edge].call?));
    result.failing_calls.iter().all(|own| !own.times_out)
        && calls.any(|call| call.retries() && call.stated().backoff().is_none())
}

/// The changes after the first moments: a probe that times out, a breaker that opens, and a cache whose entries expire.
fn later(w: &System<'_>, world: &World, result: &Served) -> impl Iterator<Item = Phrase> {
    let (model, network) = (Model::of(w), w.network());
    let breaker = result.failing_calls.iter().filter(|call| call.times_out).find_map(|call| {
        let edge = Some(network.edges[call.edge]).filter(|edge| model.is_needed[edge.from])?;
        let (ms, to) = (call.opens_after.filter(|ms| ms.is_finite())?, network.parts[edge.to].name());
        world
            .names(&network.parts[edge.to])
            .then(|| phrase!("after {}, a breaker fails calls to {to} at once", roughly(ms)))
    });
    let are_some_served = result.requests.iter().any(|own| own.good > NOTICEABLE && own.good < 1.0 - NOTICEABLE);
    let are_all_waiting = result.requests.iter().all(|own| all_wait_after(own, &result.deciding()).is_some());
    let expiry = w.caches().filter(|_| are_some_served && !are_all_waiting).find_map(|cache| {
        let backing = cache.backing()?;
        let within = match cache.stated().ttl() {
            Some(Or::A(ttl)) => phrase!("expire within {ttl}"),
            Some(Or::B(_)) => return None,
            None => phrase!("expire"),
        };
        let store = network.part(&backing.service.map(|s| s.at).or(backing.dataset.map(|d| d.at))?)?;
        let hangs = world.slow.iter().any(|(part, by)| *part == network.parts[store] && matches!(by, Slowdown::Hang));
        let is_down = (hangs || result.state.conditions[store].stop.is_some()) && model.is_needed[store];
        is_down.then(|| phrase!("more fail as the entries of {} {within}", cache.id))
    });
    let mut unready = None;
    for limit in result.deciding().into_iter().filter(|limit| limit.exhausted_after().is_some()) {
        let Some(s) = w.service_at(limit.part) else { continue };
        if s.stated().readiness().as_ref().is_some_and(|probe| probe.timeout.is_some() && probe.enabled != Some(false))
        {
            unready = Some(phrase!("{} then fails its readiness probe, if that needs a thread too", s.id));
        }
    }
    unready.into_iter().chain(breaker).chain(expiry)
}

/// The failovers and the stopped writes of the datasets that requests need.
fn datasets(w: &System<'_>, result: &Served, own: &mut Seen) -> Vec<Phrase> {
    let (model, parts, mut all) = (Model::of(w), &w.network().parts, Vec::new());
    let is_needed = |part: usize| {
        (0..parts.len()).any(|other| model.is_needed[other] && (other == part || model.holder(other) == Some(part)))
    };
    for struck in result.state.datasets.iter().filter(|struck| result.requests.is_empty() || is_needed(struck.part)) {
        let (Some(d), outcome) = (w.dataset(parts[struck.part].name()), &struck.outcome) else { continue };
        let shards = if d.is_broker() { "partitions" } else { "shards" };
        if let Some(outcome) = without_leader(&d, struck) {
            let (requests, resume) = (interrupted(&d, &outcome).0, outcome.writes_in_words(&d));
            own.pause(&d, &outcome);
            all.push(if *d.partitioning().stated().shards() > Some(1) {
                phrase!("for the {shards} of {} whose leader is there, {requests} {resume}", d.id)
            } else {
                phrase!("if {} has a leader there, {requests} {resume}", d.id)
            });
            continue;
        }
        let is_cut = matches!(struck.event, Event::Partition(..)) && result.state.one_sided.is_none();
        match &outcome.writes {
            Writes::Continue
                if is_cut
                    && d.replication().scheme().value.is_some_and(Scheme::is_multi_writer)
                    && d.write_majority(&mut Provenance::new()).is_none() =>
            {
                all.push(phrase!("both sides go on, with stale reads of {}", d.id));
            }
            Writes::Continue => {}
            Writes::Unknown | Writes::Uncovered(_) => {
                if d.replication().is_described() {
                    own.unplaced.extend(matches!(struck.event, Event::Places(_)).then_some(*d.id));
                } else {
                    own.undescribed.push(*d.id);
                }
                own.waits_for.extend(
                    outcome.inputs.deciding().first().map_or(Some(d.at.field("replication")), |input| Some(input.at)),
                );
            }
            Writes::Stop { text, .. } => {
                let is_split = *d.partitioning().stated().nodes() > d.replication().n().value;
                let is_local = d.replication().spans_regions()
                    && *d.replication().stated().quorum_scope() == Some(QuorumScope::Local);
                own.is_partial |= matches!(struck.event, Event::Machines(_)) && (is_split || is_local);
                all.extend((!own.is_harmful).then(|| phrase!("writes to {} stop", d.id)));
                own.is_harmful = true;
                (own.because, own.blamed) = (Some(text.clone()), Some(d.at));
                own.further.retain(|cause| cause.lacks != Lacking::Throughput);
            }
            Writes::AfterFailover | Writes::ByHand => {
                if outcome.writes == Writes::ByHand {
                    own.is_harmful = true;
                    own.further.push(Culprit { part: d.at, lacks: Lacking::Availability });
                }
                own.pause(&d, outcome);
                let (requests, of) = interrupted(&d, outcome);
                let is_machine = struck.event == Event::Machines(1);
                let words = phrase!("{requests} {of} {} {}", d.id, outcome.writes_in_words(&d));
                all.push(match led_by_one_machine(&d).filter(|_| is_machine) {
                    Some((part, arithmetic)) => phrase!("up to {} of the {words} ({arithmetic})", share(part)),
                    None if is_machine && *d.partitioning().stated().shards() > Some(1) => {
                        phrase!("for the {shards} that it leads, {words}")
                    }
                    None => words,
                });
            }
        }
    }
    all
}

/// The failover of a cache. Requests go on without it, and its misses are those of its outage.
fn cache_failover(w: &System<'_>, result: &Served) -> Option<Phrase> {
    let fails_over = |struck: &&Struck| struck.outcome.writes == Writes::AfterFailover;
    let struck = result.state.datasets.iter().filter(fails_over);
    let cache =
        struck.filter_map(|struck| w.dataset(w.network().parts[struck.part].name())).find(DatasetView::is_cache)?;
    Some(phrase!("the same as when {} is down, until its failover ends", cache.id))
}

/// The largest share of the requests whose leader is on one machine, with its arithmetic, where shards spread the leaders.
/// A batch has items of nearly every shard.
fn led_by_one_machine(d: &DatasetView<'_>) -> Option<(f64, Phrase)> {
    let (p, is_batched) =
        (d.partitioning().stated(), d.system().calls_to(d.id).any(|call| *call.stated().batch() > Some(1)));
    let (shards, nodes) = p.shards().zip(*p.nodes()).filter(|(shards, nodes)| *shards > 1 && *nodes > 1)?;
    let (hot, led) = (hot_share(workloads_of(d)), shards.div_ceil(nodes));
    let of_key = if hot >= 0.01 {
        phrase!("{} of one key + {} x ", whole_percent(hot), whole_percent(1.0 - hot))
    } else {
        Phrase::new()
    };
    (!is_batched).then(|| (hot + (1.0 - hot) * led as f64 / shards as f64, phrase!("{of_key}{led} / {shards} leaders")))
}

/// The requests that wait for a failover, and the word between them and their dataset.
fn interrupted(d: &DatasetView<'_>, outcome: &Outcome) -> (&'static str, &'static str) {
    // Any copy of a shard answers a search.
    let is_search = d.stated().product().is_some_and(|product| product.kind() == catalogue::Kind::Search);
    let are_writes = d.queue().is_some() || is_search || still_reads(d, outcome);
    if are_writes { ("writes", "to") } else { ("reads and writes", "of") }
}

/// The outcome if the leader is in the place that is lost or cut off, where the brief leaves that possible.
pub(super) fn without_leader(d: &DatasetView<'_>, struck: &Struck) -> Option<Outcome> {
    let (r, outcome) = (d.replication(), &struck.outcome);
    let has_replica = outcome.left.is_some_and(|(left, all)| left < all);
    let is_possible = match struck.event {
        Event::Places(_) | Event::Partition(..) if !r.spans_regions() => has_replica,
        Event::Places(_) => outcome.writes == Writes::Continue && outcome.lost == Lost::Recent,
        _ => false,
    };
    match outcome.writes {
        _ if !is_possible || r.stated().leader_home().is_some() => None,
        Writes::AfterFailover => Some(outcome.clone()),
        Writes::Continue if r.scheme().value.is_some_and(Scheme::has_leader) => {
            let is_cut = matches!(struck.event, Event::Partition(..));
            let alone = Outcome::of(d, &if is_cut { Event::Isolated } else { Event::Machines(1) });
            Some(Outcome { lost: alone.lost.max(outcome.lost), ..alone })
        }
        _ => None,
    }
}

/// The requests that go to a lost place until that is noticed, if some workload does better afterwards.
fn rerouted(w: &System<'_>, world: &World, result: &Served) -> Option<Phrase> {
    if !world.events.iter().any(|(event, _)| matches!(event, Event::Places(_) | Event::Partition(..))) {
        return None;
    }
    let failing = result.requests.iter().map(|own| 1.0 - own.least_good).reduce(f64::min).unwrap_or(0.0);
    let (entry, lost) = most_misdirected(w, world, result).filter(|(_, lost)| *lost > failing)?;
    // Each lost zone is taken to be the fullest.
    let is_zone = world.events.iter().all(|(event, _)| !event.is_of_region());
    let bound = if is_zone && w.service_at(entry).is_some_and(|s| s.is_spread_unevenly()) { "up to " } else { "" };
    let ms = steering_ms(w, world, &mut Provenance::new());
    let time = if ms > 0.0 { phrase!(" (TTL: {})", show_ms(ms)) } else { Phrase::new() };
    Some(phrase!("{bound}{} of the requests fail until traffic moves{time}", whole_percent(lost)))
}

/// The entry with the largest share of requests that reach a lost instance, there or further down.
fn most_misdirected(w: &System<'_>, world: &World, result: &Served) -> Option<(usize, f64)> {
    // Calls cross the zones of their region, and leave it only to reach instances where their entry has none.
    let crosses = world.events.iter().all(|(event, _)| !event.is_of_region());
    let lost = |entry: usize| {
        let at_entry = misdirected(w, world, &result.state, entry);
        let below = if crosses || at_entry <= 0.0 { misdirected_below(w, &result.state, entry) } else { 0.0 };
        (entry, at_entry + (1.0 - at_entry) * below)
    };
    let entries: indexmap::IndexSet<usize> = w.graph.reach.iter().filter_map(|reach| reach.entry).collect();
    entries.into_iter().map(lost).max_by(|a, b| a.1.total_cmp(&b.1))
}

/// The optional calls that fail.
pub(in crate::evaluation::assessment) fn degraded(w: &System<'_>, result: &Served) -> Option<Phrase> {
    let (model, network) = (Model::of(w), w.network());
    let optional =
        result.failing_calls.iter().filter(|call| model.is_optional(call.edge)).map(|call| network.edges[call.edge]);
    let missed = optional.filter(|edge| edge.kind == EdgeKind::Waits && model.is_needed[edge.from]).collect_vec();
    let names: indexmap::IndexSet<&Name> = missed.iter().map(|edge| network.parts[edge.to].name()).collect();
    let slowest = result.requests.iter().filter(|own| own.stalled.0 > 0.0).map(|own| own.stall_ms).reduce(f64::max);
    let is_slow = result.failing_calls.iter().any(|call| call.times_out) || slowest == Some(f64::INFINITY);
    let longest: f64 = missed.iter().map(|edge| longest_wait_ms(w, edge)).sum();
    let time = match slowest.filter(|_| is_slow) {
        // Some requests wait longer for another part, with or without this failure.
        Some(ms) if exceeds(ms, longest) => phrase!(", after waiting up to {} for it", show_ms(significant(longest))),
        Some(f64::INFINITY) => phrase!(", but wait for it {}", w.without_timeout()),
        Some(ms) => phrase!(", after waiting up to {} for it{}", show_ms(significant(ms)), too_slow(w, result)),
        None => Phrase::new(),
    };
    (!names.is_empty()).then(|| phrase!("callers respond without {}{time}", Phrase::listed(names, 3)))
}

/// The time after which a request has given up all its calls on an edge, ms.
fn longest_wait_ms(w: &System<'_>, edge: &Edge) -> f64 {
    let Some(call) = edge.call.and_then(|number| w.call_at(number)) else { return f64::INFINITY };
    let wait = call.stated_timeout_ms().and_then(|_| wait_of(&call, &mut Provenance::new())?.worst_ms()?.ok());
    let turns = if call.is_in_turn() { call.stated().per_request().unwrap_or(1.0).ceil() } else { 1.0 };
    wait.map_or(f64::INFINITY, |ms| ms * turns * f64::from(call.retry().behind))
}

/// The latency objective that the waiting requests miss, as the end of a clause.
fn too_slow(w: &System<'_>, result: &Served) -> Phrase {
    for slo in w.slos().filter(|slo| *slo.stated().sli() == Some(Sli::Latency)) {
        let stated = slo.stated();
        let (Some(workload), Some(threshold), Some(objective)) =
            (stated.workload(), stated.threshold(), stated.objective())
        else {
            continue;
        };
        let own = result.of(&FieldRef::entity("workload", &workload.id));
        if own.is_some_and(|own| own.stall_ms >= threshold.get() && own.stalled.0 > 1.0 - objective.get()) {
            return phrase!(", and so miss the objective of {}", show_ms(threshold.get()));
        }
    }
    Phrase::new()
}

/// The load on the store behind a cache that answers nothing.
fn misses(w: &System<'_>, world: &World, result: &Served) -> Option<Phrase> {
    let network = w.network();
    for cache in w.caches() {
        if network.part(&cache.at).is_none_or(|part| result.state.conditions[part].stop.is_none()) {
            continue;
        }
        let store = cache.backing().and_then(|own| own.service.map(|s| s.at).or(own.dataset.map(|d| d.at)));
        let Some(part) = store.and_then(|at| network.part(&at)) else { continue };
        // Requests that find no thread by chance may wait for one, so the table of capacity counts them too.
        let [now, usual] = if result.limits.iter().any(|limit| limit.is_chance) {
            [world, &World::default()].map(|own| demand(w, own).parts[part].admitted)
        } else {
            [result, healthy(w)].map(|own| own.admitted[part])
        };
        if now > 1.01 * usual {
            return Some(phrase!("{} gets {} instead of {}", network.parts[part].name(), per_s(now), per_s(usual)));
        }
    }
    None
}

/// Adds the fields that can make the result worse. Returns whether the instances that are left are known.
fn open_answers(w: &System<'_>, world: &World, result: &Served, fields: &mut Vec<FieldRef>) -> bool {
    let (model, mut is_placed) = (Model::of(w), true);
    // Only a zone places a part in a region.
    for (event, _) in &world.events {
        let (Event::Places(lost) | Event::Partition(lost, _)) = event else { continue };
        for (id, region) in w.stated().region() {
            if region.zone.is_empty() && lost.contains(&Part::Region(*id)) {
                fields.push(FieldRef::entity("region", id).field("zone"));
                is_placed = false;
            }
        }
    }
    for (part, s) in w.services().enumerate().filter(|(part, s)| model.is_needed[*part] && s.needs_capacity()) {
        let condition = result.state.conditions[part];
        if !world.events.is_empty() && condition.stop != Some(Stop::Down) {
            let unstated: Vec<FieldRef> =
                instance_inputs(&s, world).deciding().iter().map(|input| input.at).collect_vec();
            is_placed &= unstated.iter().all(|field| field.field != "replicas");
            fields.extend(unstated.into_iter().filter(|field| field.field == "replicas" || condition.left < 1.0));
        }
        let has_more_load = condition.left < 1.0 || result.admitted[part] > 1.01 * healthy(w).admitted[part];
        fields.extend(
            (has_more_load && result.admitted[part] > 0.0 && result.utilisation[part].is_none())
                .then(|| s.at.field("capacity")),
        );
    }
    fields.extend(result.doubts.iter().filter(|(part, _)| model.is_needed[*part]).map(|(_, field)| *field));
    is_placed
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_share_has_two_digits() {
        let shown = [0.00123, 0.0617, 0.0996, 0.1234, 0.996].map(super::share);
        assert_eq!(shown, ["0.12%", "6.2%", "10%", "12%", "100%"]);
    }
}
