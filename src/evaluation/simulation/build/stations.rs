//! Services and the consumers of brokers as stations.

use dsbench_simulation::model::{
    Balancing, Broker, Discipline, Failure, Gate, Limit, NEVER, SECOND, Station, Threads, UNLIMITED, time,
};

use super::assumed::Size;
use super::datasets::hot_share;
use super::instances::{consumer_scaling, instances_of};
use super::scale::{all_replicas, resize};
use super::{Design, StationPart};
use crate::collect::CollectVec;
use crate::model::brief::{
    self, Delivery, LimitScope, LimiterKind, Or, QueueDiscipline, QueueKind, ResourceLimitKind, ServiceRole, ShedKind,
    Span,
};
use crate::model::system::System;
use crate::model::system::facts::{CallView, LimitView, LimiterView, QueueView, ServiceView};
use crate::model::system::percentiles::Percentiles;
use crate::order::Order;

pub(super) fn small(n: u64) -> u32 {
    u32::try_from(n).unwrap_or(UNLIMITED)
}

/// A limiter with a stated limit.
pub(super) fn gate_of(l: &LimiterView<'_>) -> Option<Gate> {
    let (kind, scope) = (*l.stated().kind(), l.scope().value);
    let limit =
        match l.limit().value.filter(|_| kind != Some(LimiterKind::None) && scope != Some(LimitScope::Client))? {
            Or::B(rate) => Limit::PerSecond(rate.get()),
            // The size of a bucket limits bursts, not requests in flight.
            Or::A(_) if kind == Some(LimiterKind::TokenBucket) => return None,
            Or::A(count) => Limit::InFlight(small(count)),
        };
    Some(Gate { limit, shared: scope == Some(LimitScope::Fleet), failure: Failure::Throttled })
}

/// A limit on a resource that requests use, at its service or at the call that uses it. A request holds threads and
/// connections during its calls too. None where requests wait instead, as in a pool of the caller.
pub(super) fn resource_gate(l: &LimitView<'_>) -> Option<Gate> {
    use ResourceLimitKind as K;
    let (kind, scope) = (l.kind().value?, l.scope().value);
    let is_leaf = l.system().calls_from(&l.service().value?).next().is_none();
    let is_one = l.copies(&mut l.system().trace())?.most <= 1.0;
    let (limit, failure) = match (kind, l.limit().value?) {
        (K::Quota, Or::B(rate)) if l.daily_quota().is_none() => (Limit::PerSecond(rate.get()), Failure::Throttled),
        (K::Quota, Or::A(count)) => (Limit::InFlight(small(count)), Failure::Throttled),
        (K::Threads, _) if awaited_threads(l).is_some() => return None,
        (K::Threads, Or::A(count)) => (Limit::InFlight(small(count)), Failure::Unavailable),
        (K::Pool, Or::A(count)) if is_leaf => (Limit::InFlight(small(count)), Failure::Unavailable),
        (K::Connections | K::Descriptors, Or::A(count)) => (Limit::InFlight(small(count)), Failure::ConnectFail),
        _ => return None,
    };
    Some(Gate { limit, shared: scope.map_or(is_one, |scope| scope == LimitScope::Fleet), failure })
}

/// The threads of each instance, if requests wait for them. Those of a fleet are divided evenly.
pub(super) fn awaited_threads(l: &LimitView<'_>) -> Option<u32> {
    let own = l.stated();
    let (Some(ResourceLimitKind::Threads), Some(true), Some(Or::A(count))) = (*own.kind(), l.queues(), *own.limit())
    else {
        return None;
    };
    let instances = l.system().service(own.service().as_ref()?)?.active_instances().unwrap_or(1);
    Some(small(if *own.scope() == Some(LimitScope::Fleet) { count.div_ceil(instances.max(1)) } else { count }))
}

/// The mean service time: stated, else the median latency of a service that calls no other, as in the tables.
fn own_ms(s: &ServiceView<'_>) -> Option<f64> {
    let is_last = s.system().calls_from(s.id).next().is_none();
    s.busy_time().map(|time| time.ms).or_else(|| if is_last { s.latency().p50 } else { None })
}

/// The mean service time of a call to a service that calls no other.
fn call_ms(c: &CallView<'_>, callee: &ServiceView<'_>) -> Option<f64> {
    if c.own_median().is_some() { c.latency().p50 } else { own_ms(callee) }
}

/// The share of a time that can be exponential without exceeding its stated p99.
fn spread_of(latency: Percentiles) -> f64 {
    let Some((p50, p99)) = latency.p50.zip(latency.p99) else { return 1.0 };
    // The p99 of an exponential time is ln(100) times its mean.
    ((p99 / p50 - 1.0) / (100_f64.ln() - 1.0)).clamp(0.0, 1.0)
}

/// The same for a service whose time comes from latencies: its own, or those of the calls to it.
fn spread(s: &ServiceView<'_>) -> f64 {
    let w = s.system();
    if w.calls_from(s.id).next().is_some() {
        return 1.0;
    }
    let mut least = if s.busy_time().is_none() { spread_of(s.latency()) } else { 1.0 };
    for c in w.calls_to(s.id).filter(CallView::has_own_latency) {
        least = least.min(spread_of(c.latency()));
    }
    least
}

/// The same for all calls to it, by their loads, where some state their own latency.
fn mean_of_calls(s: &ServiceView<'_>) -> Option<f64> {
    s.time_of_calls()?;
    let (mut work, mut loads) = (0.0, 0.0);
    for c in s.system().calls_to(s.id) {
        let Some(ms) = call_ms(&c, s) else { continue };
        let load = c.load().unwrap_or(0.0).max(1e-9);
        work += ms * load;
        loads += load;
    }
    Some(work / loads)
}

/// The service time of a call over the mean of its callee.
pub(super) fn relative_work(c: &CallView<'_>) -> f64 {
    let ratio = c.callee().and_then(|callee| Some(call_ms(c, &callee)? / mean_of_calls(&callee)?));
    ratio.unwrap_or(1.0)
}

fn stated_ms(s: &ServiceView<'_>) -> Option<f64> {
    mean_of_calls(s).or_else(|| own_ms(s))
}

/// Gives a station its servers. Without a capacity it has as many as it needs.
fn apply_size(station: &mut Station, size: Size) {
    resize(station, size.per_s.zip(size.ms), 1.0, all_replicas(station));
    if size.per_s.is_none() {
        station.service_time = size.ms.map_or(0, time);
    }
}

/// Applies the bound, the order and the maximum age of a queue. `per_s` is the rate of one replica.
fn apply_queue(station: &mut Station, q: &QueueView<'_>, per_s: Option<f64>, mean_ms: f64) {
    station.max_age = q.retention().and_then(|age| age.value).map_or(NEVER, |age| time(age.get()));
    station.bound = match (q.bound().value, per_s) {
        (Some(Or::B(Or::A(items))), _) => small(items),
        // A time as the bound of a log is its retention.
        (Some(Or::A(wait)), Some(per_s)) if q.kind().value != Some(QueueKind::BrokerLog) => {
            (wait.get() / 1000.0 * per_s).round() as u32
        }
        _ => UNLIMITED,
    };
    // Facebook's values are 5ms and 100ms ("Fail at Scale"); slower services need longer ones.
    let target = time(mean_ms.max(5.0));
    station.discipline = match q.discipline().value {
        Some(QueueDiscipline::Lifo) => Discipline::Lifo,
        Some(QueueDiscipline::AdaptiveLifo) => Discipline::AdaptiveLifo(target),
        Some(QueueDiscipline::Codel) => Discipline::Codel { target, interval: target.saturating_mul(20) },
        _ => Discipline::Fifo,
    };
}

fn of_service(s: &ServiceView<'_>, assumed: Option<Size>) -> (Station, StationPart) {
    let w = s.system();
    let direct = || w.calls_to(s.id).filter(|c| c.broker().is_none());
    let own = w.queues_on(s.id).find(|q| q.is_awaited() && q.senders().iter().all(|c| c.broker().is_none()));
    let queue = own.or_else(|| direct().find_map(|c| c.buffer()));
    // A queue that is stated to get only a part of the requests does not limit the others.
    let takes_all = |q: &&QueueView<'_>| {
        q.stated().rate_in().zip(s.load().admitted).is_none_or(|(own, all)| own.get() >= 0.9 * all)
    };
    let throughput =
        queue.as_ref().filter(takes_all).and_then(QueueView::throughput).map(|found| found.per_s).filter(|x| *x > 0.0);
    let capacity = s.load().capacity.into_iter().chain(throughput).min_by(f64::total_cmp);
    let is_client = s.role().value == Some(ServiceRole::Client);
    let stated = Size { per_s: capacity, ms: stated_ms(s).filter(|_| !is_client || capacity.is_some()) };
    let size = assumed.unwrap_or(stated);
    let (capacity, mean_ms) = (size.per_s, size.ms);
    let replicas = small(s.active_instances().unwrap_or(1));
    let balancing = match s.balancing().value {
        Some(brief::Balancing::RoundRobin) => Balancing::RoundRobin,
        Some(brief::Balancing::TwoChoices) => Balancing::BestOf(2),
        // Comparing more replicas than this changes little and costs time.
        Some(brief::Balancing::LeastLoaded) => Balancing::BestOf(16),
        Some(brief::Balancing::Hash) => Balancing::Hash,
        _ => Balancing::Random,
    };
    let resources = w.limits_of(s.id).filter(|l| !l.is_of_calls()).filter_map(|l| resource_gate(&l));
    let reaching = w.workloads().zip(&w.graph.reach).filter(|(_, reach)| reach.services[w.graph.index[s.id]]);
    let mut station = Station {
        replicas,
        spread: spread(s),
        balancing,
        hot: if balancing == Balancing::Hash { hot_share(w, reaching.map(|(x, reach)| (x, reach.rate))) } else { 0.0 },
        gates: w.limiters_on(s.id).filter_map(|l| gate_of(&l)).chain(resources).collect_vec(),
        threads: w.limits_of(s.id).filter_map(|l| awaited_threads(&l)).min().map(|each| Threads { each, call_time: 0 }),
        reject_cost: s.stated().reject_cost().map_or(0.0, brief::Fraction::get),
        instances: instances_of(s),
        ..Station::default()
    };
    if let Some(q) = &queue {
        apply_queue(&mut station, q, capacity.map(|all| all / f64::from(replicas)), mean_ms.unwrap_or(0.0));
    }
    let mut sheds = false;
    for place in std::iter::once(s.id).chain(direct().map(|c| c.id)) {
        sheds |= w.limiters_on(place).any(|l| l.kind().value == Some(LimiterKind::AdaptiveGradient));
        let Some(shed) = w.shed_on(place) else { continue };
        match shed.kind().value {
            Some(ShedKind::ExpiredFirst) => station.drops_abandoned = true,
            Some(ShedKind::Priority | ShedKind::Random | ShedKind::ClientQuota) => {
                sheds = true;
                let admitted = capacity.zip(shed.threshold().value).map(|(all, share)| all * share.get());
                let gate = |per_s| Gate { limit: Limit::PerSecond(per_s), shared: true, failure: Failure::Throttled };
                station.gates.extend(admitted.map(gate));
            }
            _ => {}
        }
    }
    apply_size(&mut station, size);
    // The limits of a store without a capacity are those of its shards.
    let has_size = !is_client && (!s.is_store() || capacity.is_some());
    let (service, queue, size) = (Some(*s.id), queue.map(|q| *q.id), has_size.then_some(stated));
    let store = s.is_store().then_some(s.at);
    let (is_external, throttles) = (s.is_external(), s.throttles());
    (station, StationPart { service, store, queue, is_external, throttles, size, sheds, ..StationPart::default() })
}

fn of_broker(q: &QueueView<'_>, consumer: Option<&ServiceView<'_>>, assumed: Option<Size>) -> (Station, StationPart) {
    let by_threads = q.thread_rate().filter(|_| q.worker().map(|s| s.at) == consumer.map(|s| s.at));
    let rates = q.throughput().into_iter().chain(by_threads).filter(|found| found.per_s > 0.0);
    let throughput = rates.min_by(|a, b| a.per_s.total_cmp(&b.per_s));
    let stated =
        consumer.and_then(|s| Some(s.capacity().value?.get() * s.working_share())).filter(|per_s| *per_s > 0.0);
    let capacity = throughput.as_ref().map(|found| found.per_s).into_iter().chain(stated).min_by(f64::total_cmp);
    let (known, capacity) = (capacity, assumed.and_then(|size| size.per_s).or(capacity));
    let is_counted = known.is_some() && q.calculated().is_some()
        || throughput.as_ref().is_some_and(|found| found.active.is_some() && Some(found.per_s) == known);
    let of_consumer = || consumer?.service_time_mean().value.map(Span::get);
    // Without a service time, the consumers share the rate.
    let shared = capacity.map(|per_s| q.consumers().value.unwrap_or(1) as f64 * 1000.0 / per_s);
    let mean_ms = throughput.and_then(|found| found.active).map(|active| active.ms).or_else(of_consumer).or(shared);
    let deliveries = match q.max_receives().value {
        _ if q.delivery().value == Some(Delivery::AtMostOnce) => 1,
        Some(Or::A(most)) => small(most),
        _ => UNLIMITED,
    };
    let delay = q.visibility().value.map_or(0, |span| time(span.get()));
    let mut station = Station {
        broker: Some(Broker { deliveries, delay }),
        blocks: is_counted,
        consumer_scaling: consumer.and_then(|s| consumer_scaling(q, s)),
        ..Station::default()
    };
    apply_queue(&mut station, q, capacity, mean_ms.unwrap_or(0.0));
    resize(&mut station, capacity.zip(mean_ms), 1.0, (1.0, 1.0));
    let (service, size) = (consumer.map(|s| *s.id), Some(Size { per_s: known, ms: None }));
    let most = known.map(|per_s| per_s * station.growth());
    let levels_peaks = q.arrivals().zip(most).is_some_and(|(load, per_s)| load.average < per_s && per_s <= load.peak);
    (
        station,
        StationPart { service, queue: Some(*q.id), is_broker: true, levels_peaks, size, ..StationPart::default() },
    )
}

impl Design {
    /// Adds the services in the order of the file, then each broker's queue once for each service that consumes it.
    pub(super) fn add_stations(&mut self, w: &System<'_>, sizes: &[Option<Size>]) {
        let size = |station: usize| sizes.get(station).copied().flatten();
        let mut all = w.nodes().enumerate().map(|(i, s)| of_service(&s, size(i))).collect_vec();
        for q in w.queues() {
            let senders = q.senders();
            let mut consumers = senders.iter().filter(|c| c.broker().is_some()).map(CallView::callee).collect_vec();
            consumers.order_by_key(|s| s.as_ref().map(|s| s.id.text()));
            consumers.dedup_by_key(|s| s.as_ref().map(|s| *s.id));
            if senders.is_empty() && !q.is_awaited() {
                consumers.push(q.worker());
            }
            for consumer in consumers {
                all.push(of_broker(&q, consumer.as_ref(), size(all.len())));
            }
        }
        (self.model.stations, self.stations) = all.into_iter().unzip();
    }

    /// The broker's queue that belongs to a service, by its position, and receives the messages for it.
    pub(super) fn inbox(&self, w: &System<'_>, service: usize) -> Option<usize> {
        let is_own =
            |part: &StationPart| part.queue.and_then(|id| w.queue(&id)).is_some_and(|q| q.senders().is_empty());
        let id = self.stations[service].service;
        self.stations.iter().position(|part| part.is_broker && part.service == id && is_own(part))
    }

    /// Notes the time for which threads and consumers wait for calls. That of one message includes it already.
    pub(super) fn add_call_times(&mut self) {
        let waits = self.flow.waits(&self.model);
        for (i, wait) in waits.into_iter().enumerate() {
            let calls = &self.model.calls;
            let station = &mut self.model.stations[i];
            if let Some(threads) = &mut station.threads {
                threads.call_time = wait as u64;
            }
            // Consumers that are stated to be faster than their calls have several in flight.
            station.blocks &= wait <= 1.25 * station.service_time as f64;
            station.blocks &= station.calls.iter().any(|call| super::is_awaited(&calls[*call]));
            if station.blocks {
                station.blocked = (wait as u64).min(station.service_time / 100 * 99);
            }
        }
    }

    /// Shedding, adaptive limiters and throttling are taken to work as intended: they reject before waiting requests
    /// time out.
    pub(super) fn keep_queues_short(&mut self) {
        for (i, (station, part)) in self.model.stations.iter_mut().zip(&self.stations).enumerate() {
            let Some(capacity) = station.capacity().filter(|_| part.sheds || part.throttles) else { continue };
            let in_time = capacity / f64::from(station.replicas) * self.flow.patience[i] as f64 / SECOND as f64 / 2.0;
            station.shed_from = station.servers.saturating_mul(2).max(20).min(in_time as u32).max(1);
        }
    }
}
