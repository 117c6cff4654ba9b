//! Services and the consumers of brokers as stations.

use super::scale::resize;
use super::{Design, StationPart};
use crate::brief::{
    self, Delivery, LimitScope, LimiterKind, Or, QueueDiscipline, QueueKind, Rate, ResourceLimitKind, ServiceRole,
    ShedKind, Span,
};
use crate::order::Order;
use crate::simulation::engine::model::{
    Balancing, Broker, Discipline, Failure, Gate, Limit, NEVER, SECOND, Station, UNLIMITED, time,
};
use crate::system::System;
use crate::system::facts::{CallView, LimitView, LimiterView, QueueView, ServiceView};

pub(super) fn small(n: u64) -> u32 {
    u32::try_from(n).unwrap_or(UNLIMITED)
}

/// The broker's queue through which a call goes without a wait for its result.
pub(super) fn broker_of<'a>(c: &CallView<'a>) -> Option<QueueView<'a>> {
    c.buffer().filter(|q| !c.is_awaited() || !q.is_awaited())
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

/// Threads, which a request holds during its calls too, or the quota of a service that makes no calls.
pub(super) fn resource_gate(l: &LimitView<'_>) -> Option<Gate> {
    let (service, scope) = (l.service().value?, l.scope().value);
    let is_leaf = l.system().calls_from(&service).next().is_none();
    match (l.kind().value.filter(|_| scope != Some(LimitScope::Client))?, l.limit().value?) {
        (ResourceLimitKind::Threads, Or::A(count)) => Some(Gate {
            limit: Limit::InFlight(small(count)),
            shared: scope == Some(LimitScope::Fleet),
            failure: Failure::Unavailable,
        }),
        (ResourceLimitKind::Quota, Or::B(rate)) if is_leaf => Some(Gate {
            limit: Limit::PerSecond(rate.get()),
            shared: scope != Some(LimitScope::Instance),
            failure: Failure::Throttled,
        }),
        _ => None,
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

fn of_service(s: &ServiceView<'_>) -> (Station, StationPart) {
    let w = s.system();
    let direct = || w.calls_to(s.id).filter(|c| broker_of(c).is_none());
    let own = w.queues_on(s.id).find(|q| q.is_awaited() && q.senders().iter().all(|c| broker_of(c).is_none()));
    let queue = own.or_else(|| direct().find_map(|c| c.buffer()));
    let throughput = queue.as_ref().and_then(QueueView::throughput).map(|found| found.per_s).filter(|x| *x > 0.0);
    let capacity = s.load().capacity.into_iter().chain(throughput).min_by(f64::total_cmp);
    let mean_ms = s.service_time_mean().value.map(Span::get);
    let replicas = small(s.replicas().value.unwrap_or(1));
    let balancing = match s.balancing().value {
        Some(brief::Balancing::RoundRobin) => Balancing::RoundRobin,
        Some(brief::Balancing::TwoChoices) => Balancing::BestOf(2),
        // Comparing more replicas than this changes little and costs time.
        Some(brief::Balancing::LeastLoaded) => Balancing::BestOf(16),
        Some(brief::Balancing::Hash) => Balancing::Hash,
        _ => Balancing::Random,
    };
    let gates =
        w.limiters_on(s.id).filter_map(|l| gate_of(&l)).chain(w.limits_of(s.id).filter_map(|l| resource_gate(&l)));
    let mut station = Station { replicas, balancing, gates: gates.collect(), ..Station::default() };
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
    resize(&mut station, capacity.zip(mean_ms), 1.0);
    let missing = match (capacity, mean_ms) {
        _ if s.role().value == Some(ServiceRole::Client) => None,
        (None, _) => Some(s.at.field("capacity")),
        (_, None) => Some(s.at.field("service_time")),
        _ => None,
    };
    (station, StationPart { service: Some(*s.id), queue: queue.map(|q| *q.id), is_broker: false, missing, sheds })
}

fn of_broker(q: &QueueView<'_>, consumer: Option<&ServiceView<'_>>) -> (Station, StationPart) {
    let throughput = q.throughput().filter(|found| found.per_s > 0.0);
    let stated = consumer.and_then(|s| s.capacity().value).map(Rate::get).filter(|per_s| *per_s > 0.0);
    let capacity = throughput.as_ref().map(|found| found.per_s).into_iter().chain(stated).min_by(f64::total_cmp);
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
    let mut station = Station { broker: Some(Broker { deliveries, delay }), ..Station::default() };
    apply_queue(&mut station, q, capacity, mean_ms.unwrap_or(0.0));
    resize(&mut station, capacity.zip(mean_ms), 1.0);
    let (service, missing) = (consumer.map(|s| *s.id), capacity.is_none().then(|| q.at.field("rate_out")));
    (station, StationPart { service, queue: Some(*q.id), is_broker: true, missing, sheds: false })
}

impl Design {
    /// Adds the services in the order of the file, then each broker's queue once for each service that consumes it.
    pub(super) fn add_stations(&mut self, w: &System<'_>) {
        let mut all: Vec<_> = w.services().map(|s| of_service(&s)).collect();
        for q in w.queues() {
            let senders = q.senders();
            let mut consumers: Vec<_> =
                senders.iter().filter(|c| broker_of(c).is_some()).map(CallView::callee).collect();
            consumers.order_by_key(|s| s.as_ref().map(|s| s.id.text()));
            consumers.dedup_by_key(|s| s.as_ref().map(|s| *s.id));
            if senders.is_empty() && !q.is_awaited() {
                consumers.push(q.worker());
            }
            all.extend(consumers.iter().map(|consumer| of_broker(&q, consumer.as_ref())));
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

    /// Shedding and adaptive limiters are taken to work as intended: they reject before waiting requests time out.
    pub(super) fn keep_queues_short(&mut self) {
        for (i, station) in self.model.stations.iter_mut().enumerate().filter(|(i, _)| self.stations[*i].sheds) {
            let Some(capacity) = station.capacity() else { continue };
            let in_time = capacity / f64::from(station.replicas) * self.flow.patience[i] as f64 / SECOND as f64 / 2.0;
            station.shed_from = station.servers.saturating_mul(2).max(20).min(in_time as u32).max(1);
        }
    }
}
