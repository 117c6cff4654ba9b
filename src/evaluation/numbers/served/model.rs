//! The network of a system as plain numbers, which all of its worlds share.

use std::sync::Arc;

use super::gate::{Gate, GateKind, Unit};
use super::policy::Policy;
use super::scaling::Autoscaler;
use super::source::Source;
use super::stores::{Ceiling, LostReplicas, ceilings, hot_share, quorum_ms};
use crate::collect::Opaque;
use crate::evaluation::numbers::prelude::*;
use crate::model::system::callees::EdgeKind;
use crate::model::system::load::Routes;
use crate::model::system::network::{Edge, Network};
use crate::model::system::percentiles::Percentiles;
use crate::model::system::unordered::Unordered;

/// The bound on the requests that wait at a part. Without one, an overload makes every request time out.
#[derive(Debug, Clone, Copy)]
pub(super) struct Room {
    pub requests: f64,
    pub ms: f64,
}

impl Default for Room {
    fn default() -> Self {
        Self { requests: f64::INFINITY, ms: f64::INFINITY }
    }
}

#[derive(Debug, Default)]
pub(super) struct Part {
    pub capacity: Option<f64>,
    /// Its stated utilisation at the peak.
    pub utilisation: Option<f64>,
    pub autoscaler: Option<Autoscaler>,
    /// The load of its busiest instance over the mean, less one.
    pub imbalance: f64,
    /// The share of its capacity that load shedding keeps free, and the work of a rejection.
    pub reserve: f64,
    pub reject_cost: f64,
    /// The separate queues of its servers.
    pub lanes: f64,
    pub work_ms: f64,
    /// The part of that time in which it usually waits for its calls.
    pub blocked_ms: f64,
    /// Its stated latencies, each with the share of the requests that take longer.
    pub percentiles: Vec<(f64, f64)>,
    /// The mean time of the calls to it, where some of them state their own latency.
    pub called_ms: Option<f64>,
    pub time_limit: Option<f64>,
    pub unordered: Option<Unordered>,
    /// The multiple of its capacity that works under a backlog: more with autoscaling, less with idle instances.
    pub under_backlog: Option<f64>,
    /// The share of its instances that get requests and do not listen.
    pub deaf: f64,
    pub gates: Vec<Gate>,
    pub room: Room,
    /// Each caller that waits for it, with the calls that it can have in flight. Empty if any caller has no such limit.
    pub callers: Vec<(usize, f64)>,
    pub ceilings: Vec<Ceiling>,
    /// The parts without which its probes fail.
    pub probed: Vec<usize>,
    /// For a dataset, whether it has the contents of a queue or a cache.
    pub holds_others: bool,
    /// For a dataset, the one at which its leader renews its lease.
    pub coordinator: Option<usize>,
    /// For a dataset, the times that a read and a write wait for replicas in other regions.
    pub quorum_ms: [f64; 2],
    /// For a dataset, the mix of a workload that does not state how many of its requests write.
    pub unstated_mix: Option<FieldRef>,
    /// The most messages that a consumer handles together, and that all fail with one call.
    pub batch: f64,
    /// For a queue, the most messages that its consumers handle at once.
    pub in_flight: Option<f64>,
    /// For a consumer, the messages a second that its threads allow.
    pub by_threads: Option<f64>,
    /// For a queue, its mean arrivals over those at the peak.
    pub mean_share: f64,
    pub edges: std::ops::Range<usize>,
}

impl Part {
    pub fn is_timed(&self) -> bool {
        self.work_ms > 0.0 || !self.percentiles.is_empty() || self.called_ms.is_some()
    }
}

#[derive(Debug)]
pub(super) struct Link {
    pub edge: Edge,
    pub policy: Policy,
    /// The items that one call carries.
    pub batch: f64,
    /// The latencies that its call states itself, as those of a part.
    pub percentiles: Vec<(f64, f64)>,
    /// The other edges with which it shares a pool.
    pub sharers: Vec<usize>,
}

#[derive(Debug)]
pub(crate) struct Model {
    pub(super) at: Vec<FieldRef>,
    pub(super) parts: Vec<Part>,
    pub(super) links: Vec<Link>,
    pub(super) routes: Arc<Routes>,
    pub(super) sources: Vec<Source>,
    /// By part: whether requests of users fail without it. Where no workload has an entry, that holds for every service.
    pub is_needed: Vec<bool>,
}

impl Model {
    pub fn of<'a>(w: &'a System<'_>) -> &'a Self {
        w.memo.served.get_or_init(|| Self::new(w))
    }

    fn new(w: &System<'_>) -> Self {
        let network = w.network();
        let mut parts: Vec<Part> = network
            .parts
            .iter()
            .enumerate()
            .map(|(i, at)| Part { edges: network.leaving(i), ..part(w, at) })
            .collect_vec();
        let mut links: Vec<Link> = network.edges.iter().map(|edge| link(w, network, *edge)).collect_vec();
        find_sharers(&mut links, network);
        let routes = Arc::clone(w.routes());
        let sources = routes.sources.iter().map(|route| Source::new(w, &routes, route, &links)).collect_vec();
        for holder in routes.parts.iter().filter_map(|part| part.held_by) {
            // The modest rate of a database says nothing about a broker or a cache.
            let is_only_holder = links.iter().all(|link| link.edge.to != holder);
            parts[holder].ceilings.retain(|ceiling| ceiling.is_stated || !is_only_holder);
            parts[holder].holds_others = true;
        }
        bound_by_callers(&mut parts, &links, &sources);
        hold_back_messages(&mut parts, network, &sources);
        for edge in network.edges.iter().filter(|edge| network.parts[edge.from].kind == "queue") {
            let batch = network.parts[edge.from].id.and_then(|id| *w.queue(&id)?.stated().batch());
            parts[edge.to].batch = parts[edge.to].batch.max(batch.unwrap_or(1) as f64);
        }
        let workloads: Vec<&Source> = sources.iter().filter(|source| source.is_workload()).collect_vec();
        let is_needed = |(i, at): (usize, &FieldRef)| {
            workloads.iter().any(|x| x.needs[i]) || workloads.is_empty() && at.kind == "service"
        };
        let is_needed = network.parts.iter().enumerate().map(is_needed).collect_vec();
        Self { at: network.parts.clone(), parts, links, routes, sources, is_needed }
            .with_path_times()
            .with_usual_waits()
            .with_thread_rates()
    }

    fn with_path_times(mut self) -> Self {
        if self.sources.iter().any(|source| source.path.has_waits()) {
            let all = super::walk::shortfalls(&self);
            for (source, shortfalls_ms) in self.sources.iter_mut().zip(all) {
                source.path.shortfalls_ms = shortfalls_ms;
            }
        }
        self
    }

    /// The service time of a consumer includes its calls as a walk times them, with their tails and round trips.
    fn with_usual_waits(mut self) -> Self {
        if self.parts.iter().any(|part| part.blocked_ms > 0.0) {
            let waits = super::walk::usual_waits(&self);
            for (part, ms) in self.parts.iter_mut().zip(waits).filter(|(part, _)| part.blocked_ms > 0.0) {
                part.blocked_ms = part.blocked_ms.max(ms);
            }
        }
        self
    }

    fn with_thread_rates(mut self) -> Self {
        let threads = |part: &Part| {
            let is_consumer = part.batch > 0.0;
            if is_consumer { part.gates.iter().filter_map(Gate::slots).reduce(f64::min) } else { None }
        };
        if self.parts.iter().any(|part| threads(part).is_some()) {
            let waits = super::walk::usual_waits(&self);
            for (part, ms) in self.parts.iter_mut().zip(waits) {
                part.by_threads = threads(part)
                    .map(|all| 1000.0 * all * part.batch / part.work_ms.max(ms))
                    .filter(|per_s| per_s.is_finite());
            }
        }
        self
    }

    /// Whether the requests of a workload arrive at a part.
    pub fn reaches(&self, workload: &FieldRef, part: usize) -> bool {
        self.sources.iter().any(|source| source.at == *workload && source.reaches[part])
    }

    /// Whether the requests of a workload fail without a part.
    pub fn needs(&self, workload: &FieldRef, part: usize) -> bool {
        self.sources.iter().any(|source| source.at == *workload && source.needs[part])
    }

    /// The parts that a service needs without a call to them: the brokers that it waits for, and those behind its probes.
    /// Each comes with the share of its requests that need it.
    pub fn needed_beside(&self, workload: &FieldRef, service: usize) -> Vec<(usize, f64)> {
        let Some(source) = self.sources.iter().find(|source| source.at == *workload) else { return Vec::new() };
        let sent = self.parts[service].edges.clone().filter(|edge| !self.is_optional(*edge)).filter_map(|edge| {
            let queue = Some(self.links[edge].edge.to).filter(|to| self.at[*to].kind == "queue")?;
            Some((self.holder(queue)?, source.uses[edge].warm.min(1.0))).filter(|(_, share)| *share > 0.0)
        });
        sent.chain(self.parts[service].probed.iter().map(|part| (self.holder(*part).unwrap_or(*part), 1.0)))
            .collect_vec()
    }

    pub fn at(&self, part: usize) -> FieldRef {
        self.at[part]
    }

    /// All parts, callers first.
    pub fn in_order(&self) -> impl Iterator<Item = (usize, FieldRef)> {
        self.routes.order.iter().map(|part| (*part, self.at[*part]))
    }

    /// The limiters, threads and quotas of a part.
    pub fn gates(&self, part: usize) -> &[Gate] {
        &self.parts[part].gates
    }

    /// The smallest number of requests that any part which users need can have in flight.
    pub fn fewest_slots(&self) -> Option<f64> {
        let needed = self.parts.iter().zip(&self.is_needed).filter(|(_, is_needed)| **is_needed);
        let gates = needed.flat_map(|(part, _)| &part.gates).filter(|gate| gate.counts_time());
        gates.map(|gate| gate.size * gate.copies.least.max(1.0)).reduce(f64::min)
    }

    /// The limiters and the pool of an edge.
    pub fn gates_of_edge(&self, edge: usize) -> &[Gate] {
        &self.links[edge].policy.gates
    }

    /// The other edges with which an edge shares a pool.
    pub fn sharers(&self, edge: usize) -> &[usize] {
        &self.links[edge].sharers
    }

    /// The caches that answer a part of the calls of an edge.
    pub fn caches_of_edge(&self, edge: usize) -> &[usize] {
        &self.routes.caches[edge]
    }

    /// The workloads and queues whose requests arrive at a part.
    pub fn sources_of(&self, part: usize) -> impl Iterator<Item = FieldRef> {
        Opaque(self.sources.iter().filter(move |source| source.reaches[part]).map(|source| source.at))
    }

    /// The requests that arrive at a part for one request of a workload.
    pub fn share_of(&self, workload: &FieldRef, part: usize) -> f64 {
        let Some(source) = self.sources.iter().find(|source| source.at == *workload) else { return 0.0 };
        self.shares(source)[part]
    }

    /// Whether only consumers use a part, so that no request waits for it.
    pub fn is_behind_queue(&self, at: &FieldRef) -> bool {
        let Some(part) = self.at.iter().position(|own| own == at) else { return false };
        !self.is_needed[part]
            && self.links.iter().any(|link| link.edge.to == part)
            && self.links.iter().filter(|link| link.edge.to == part).all(|link| self.parts[link.edge.from].batch > 0.0)
    }

    /// The items that one request of a workload writes to a dataset, if calls name that dataset.
    pub fn writes_of(&self, workload: &FieldRef, part: usize) -> Option<f64> {
        let incoming = || self.links.iter().enumerate().filter(|(_, link)| link.edge.to == part);
        incoming().find(|(_, link)| link.edge.call.is_some())?;
        let source = self.sources.iter().find(|source| source.at == *workload)?;
        let shares = self.shares(source);
        Some(incoming().map(|(edge, link)| shares[link.edge.from] * source.uses[edge].writes * link.batch).sum())
    }

    fn shares(&self, source: &Source) -> Vec<f64> {
        let mut shares = vec![0.0; self.parts.len()];
        shares[source.entry] = 1.0;
        for edge in self.routes.order.iter().flat_map(|from| self.parts[*from].edges.clone()) {
            shares[self.links[edge].edge.to] += shares[self.links[edge].edge.from] * source.uses[edge].warm;
        }
        shares
    }

    /// Whether a part rejects requests by design when it is overloaded.
    pub fn sheds(&self, part: usize) -> bool {
        self.parts[part].room.ms.is_finite()
    }

    /// The share of the most instances of a part that run at a steady rate; all, unless its capacity says otherwise.
    pub fn running(&self, part: usize, per_s: f64) -> f64 {
        self.parts[part].autoscaler.map_or(1.0, |autoscaler| autoscaler.running(per_s))
    }

    /// Whether an autoscaler has added instances to a part by the time that it gets a rate.
    pub fn scales_before(&self, part: usize, per_s: f64) -> bool {
        self.parts[part].autoscaler.is_none_or(|own| own.running(per_s * (1.0 + 1e-6)) > own.running(0.0))
    }

    /// The load of the busiest instance of a part over the mean.
    pub fn imbalance(&self, part: usize) -> f64 {
        1.0 + self.parts[part].imbalance
    }

    /// Whether a part that users need waits for the calls to another.
    pub fn is_waited_for(&self, part: usize) -> bool {
        self.links
            .iter()
            .any(|link| link.edge.to == part && link.edge.kind == EdgeKind::Waits && self.is_needed[link.edge.from])
    }

    /// Whether a caller waits for a part.
    pub fn is_awaited(&self, part: usize) -> bool {
        self.parts[part].room.requests > 0.0
    }

    /// The dataset that holds the contents of a queue or a cache.
    pub fn holder(&self, part: usize) -> Option<usize> {
        self.routes.parts[part].held_by
    }

    /// The dataset at which the leader of a dataset renews its lease.
    pub fn coordinator(&self, part: usize) -> Option<usize> {
        self.parts[part].coordinator
    }

    /// Whether a queue is a further consumer group, whose messages its dataset has already.
    pub fn is_further_group(&self, queue: usize) -> bool {
        self.routes.parts[queue].is_further_group
    }

    /// Whether the caller responds without the callee of an edge.
    pub fn is_optional(&self, edge: usize) -> bool {
        self.links[edge].policy.is_optional
    }

    pub fn repeats_after_timeout(&self, edge: usize) -> bool {
        self.links[edge].policy.repeats_after_timeout()
    }

    /// Whether some calls of an edge write.
    pub fn writes(&self, edge: usize) -> bool {
        self.sources.iter().any(|source| source.reaches[self.links[edge].edge.from] && source.uses[edge].writes > 0.0)
    }
}

fn part(w: &System<'_>, at: &FieldRef) -> Part {
    let (network, id) = (w.network(), at.name());
    let found = match at.kind {
        "service" => w.service(id).map(|s| of_service(&s)),
        "dataset" => w.dataset(id).map(|d| {
            let own =
                w.nodes().skip(w.stated().service().len()).find(|node| node.at == *at).map(|node| of_service(&node));
            let room = if d.throttles() { Room { ms: 0.0, ..Room::default() } } else { Room::default() };
            let unmixed = d.workloads().find(|x| x.stated().mix().is_none()).filter(|_| super::needs_mix(w, at));
            let unstated_mix = unmixed.map(|x| x.at.field("mix"));
            Part {
                ceilings: ceilings(&d, LostReplicas::default()),
                room,
                quorum_ms: quorum_ms(&d, &[]),
                unstated_mix,
                coordinator: coordinator_of(&d).and_then(|other| network.part(&other.at)),
                ..own.unwrap_or_default()
            }
        }),
        "cache" => w
            .cache(id)
            .map(|c| Part { percentiles: Percentiles::of(c.stated().latency().as_ref()).points(), ..Part::default() }),
        _ => w.queue(id).map(|q| Part {
            capacity: q.throughput().map(|found| found.per_s),
            in_flight: (q.parallelism().into_iter().filter_map(|(_, count)| count.value).min())
                .map(|consumers| consumers as f64 * q.stated().batch().unwrap_or(1) as f64),
            mean_share: q.arrivals().filter(|load| load.peak > 0.0).map_or(1.0, |load| load.average / load.peak),
            ..Part::default()
        }),
    };
    found.unwrap_or_default()
}

/// No field names the coordinator of a store, so it is known only where the brief has a single one. The leaders of a
/// broker hold no lease there, and go on without it.
fn coordinator_of<'a>(d: &DatasetView<'a>) -> Option<DatasetView<'a>> {
    let is_broker = d.is_broker() || d.stated().product().is_some_and(StoreProduct::carries_messages);
    if is_broker || d.is_opaque() || d.replication().failover_arbiter().value != Some(Arbiter::Coordinator) {
        return None;
    }
    let is_coordinator = |other: &DatasetView<'_>| {
        other.at != d.at && other.stated().product().is_some_and(|own| own.kind() == catalogue::Kind::Coordination)
    };
    let mut all = d.system().datasets().filter(is_coordinator).collect_vec();
    if all.len() == 1 { all.pop() } else { None }
}

fn of_service(s: &ServiceView<'_>) -> Part {
    let (w, stated) = (s.system(), s.stated());
    let replicas = s.active_instances().unwrap_or(1) as f64;
    let limits = w.limits_of(s.id).filter(|l| !l.is_of_calls()).filter_map(|l| Gate::of_limit(&l));
    let reaching = w.workloads().enumerate().filter(|(place, _)| w.graph.reaches(*place, s.id)).map(|(_, x)| x);
    let readiness =
        stated.readiness().iter().filter(|probe| probe.enabled != Some(false)).map(|probe| &probe.depends_on);
    let probed = readiness.chain(stated.liveness().iter().map(|probe| &probe.depends_on)).flatten().flatten();
    let named = |name: &Id| {
        ["service", "dataset", "queue"].into_iter().find_map(|table| w.network().part(&FieldRef::entity(table, name)))
    };
    let mut own = Part {
        capacity: stated.capacity().map(Rate::get).filter(|per_s| *per_s > 0.0),
        utilisation: stated.util_peak().map(Fraction::get),
        autoscaler: Autoscaler::of(s),
        under_backlog: Some(s.scale_out(&mut Provenance::new()).map_or(s.working_share(), |(factor, _)| factor)),
        imbalance: if *stated.balancing() == Some(Balancing::Hash) {
            hot_share(reaching) * (replicas - 1.0)
        } else {
            0.0
        },
        reject_cost: stated.reject_cost().map_or(0.0, Fraction::get),
        lanes: if matches!(stated.balancing(), None | Some(Balancing::Random | Balancing::Hash)) {
            replicas
        } else {
            1.0
        },
        work_ms: s.busy_time().map_or(0.0, |time| time.ms),
        blocked_ms: s.blocked_ms(),
        percentiles: s.latency().points(),
        called_ms: s.time_of_calls().map(|held| held.ms),
        time_limit: stated.time_limit().map(Span::get),
        unordered: s.unordered(),
        deaf: stated.not_listening().map_or(0.0, |deaf| (deaf as f64 / replicas).min(1.0)),
        gates: w
            .limiters_on(s.id)
            .filter_map(|l| Gate::of_limiter(&l))
            .chain(limits)
            .chain(Gate::of_crashes(s))
            .collect_vec(),
        probed: probed.filter_map(|name| named(&name.id)).collect_vec(),
        ..Part::default()
    };
    own.room.requests = own.gates.iter().filter_map(Gate::slots).fold(f64::INFINITY, f64::min);
    add_protections(s, &mut own);
    own
}

/// Adds the load shedding and the queue of requests of a service.
fn add_protections(s: &ServiceView<'_>, own: &mut Part) {
    let w = s.system();
    // A provider answers an overload with errors.
    own.room.ms = if s.is_external() { 0.0 } else { f64::INFINITY };
    for place in
        std::iter::once(s.id).chain(w.calls_to(s.id).filter(|call| call.broker().is_none()).map(|call| call.id))
    {
        if let Some(shed) = w.shed_on(place) {
            own.room.ms = 0.0;
            own.reserve = own.reserve.max(shed.stated().threshold().map_or(0.0, |share| 1.0 - share.get()));
        }
        if w.limiters_on(place).any(|l| *l.stated().kind() == Some(LimiterKind::AdaptiveGradient)) {
            own.room.ms = 0.0;
        }
        for q in w.queues_on(place).filter(|q| q.is_awaited() && q.senders().iter().all(|call| call.broker().is_none()))
        {
            match q.stated().bound() {
                Some(Or::A(time)) => own.room.ms = own.room.ms.min(time.get()),
                Some(Or::B(Or::A(items))) => {
                    own.room.requests = own.room.requests.min(*items as f64 * q.copies(&mut Provenance::new()));
                }
                _ => {}
            }
            let is_fifo =
                matches!(q.stated().discipline(), None | Some(QueueDiscipline::Fifo | QueueDiscipline::Priority));
            own.room.ms = own.room.ms.min(if is_fifo {
                q.retention().and_then(|age| age.value).map_or(f64::INFINITY, Span::get)
            } else {
                0.0
            });
            // A queue that is stated to get only a part of the requests does not limit the others.
            let takes_all = q.stated().rate_in().zip(s.load().admitted).is_none_or(|(own, all)| own.get() >= 0.9 * all);
            let throughput = q.throughput().map(|found| found.per_s).filter(|per_s| takes_all && *per_s > 0.0);
            own.capacity = own.capacity.into_iter().chain(throughput).reduce(f64::min);
        }
    }
}

/// A message that finds no free thread stays in its queue, so the threads of a consumer reject nothing.
fn hold_back_messages(parts: &mut [Part], network: &Network, sources: &[Source]) {
    let mut only_consumes = vec![None; parts.len()];
    for edge in &network.edges {
        *only_consumes[edge.to].get_or_insert(true) &= network.parts[edge.from].kind == "queue";
    }
    for source in sources {
        only_consumes[source.entry] = Some(false);
    }
    let consumers = parts.iter_mut().zip(only_consumes).filter(|(_, only)| *only == Some(true));
    for gate in consumers.flat_map(|(part, _)| &mut part.gates).filter(|gate| gate.unit == Unit::InFlight) {
        gate.unit = Unit::Pool;
    }
}

/// No more requests can wait at a part than its callers have in flight.
fn bound_by_callers(parts: &mut [Part], links: &[Link], sources: &[Source]) {
    let mut callers = vec![Vec::new(); parts.len()];
    for source in sources {
        callers[source.entry].push((source.entry, f64::INFINITY));
    }
    for Link { edge, policy, .. } in links.iter().filter(|link| link.edge.kind == EdgeKind::Waits) {
        let gates = policy.gates.iter().chain(&parts[edge.from].gates);
        callers[edge.to].push((edge.from, gates.filter_map(Gate::slots).fold(f64::INFINITY, f64::min)));
    }
    for (part, callers) in parts.iter_mut().zip(callers) {
        if callers.is_empty() {
            part.room.requests = 0.0;
        } else if callers.iter().all(|(_, in_flight)| in_flight.is_finite()) {
            part.callers = callers;
        }
    }
}

fn link(w: &System<'_>, network: &Network, edge: Edge) -> Link {
    let mut policy =
        edge.call.and_then(|number| w.call_at(number)).map_or_else(Policy::default, |call| Policy::of(&call));
    let (to, id) = (network.parts[edge.to], network.parts[edge.to].name());
    policy.is_optional |= match to.kind {
        "dataset" => edge.call.is_none() && w.dataset(id).is_some_and(|d| d.is_cache()),
        // These take a message within the process or the transaction of the sender.
        "queue" => {
            edge.kind == EdgeKind::Message
                || w.queue(id)
                    .is_some_and(|q| matches!(q.stated().kind(), Some(QueueKind::InMemory | QueueKind::DbOutbox)))
        }
        _ => false,
    };
    let batch = edge.call.and_then(|number| *w.call_at(number)?.stated().batch()).unwrap_or(1) as f64;
    let timed = edge.call.and_then(|number| w.call_at(number)).filter(CallView::has_own_latency);
    let percentiles = timed.map(|call| call.latency().points()).unwrap_or_default();
    Link { edge, policy, batch, percentiles, sharers: Vec::new() }
}

fn find_sharers(links: &mut [Link], network: &Network) {
    let pool =
        |link: &Link| link.policy.gates.iter().find(|gate| gate.kind == GateKind::SharedPool).map(|gate| gate.at);
    for edge in 0..links.len() {
        if let Some(own) = pool(&links[edge]) {
            let others = network.leaving(links[edge].edge.from).filter(|other| *other != edge);
            links[edge].sharers = others.filter(|other| pool(&links[*other]) == Some(own)).collect_vec();
        }
    }
}
