//! The calls of a brief with their timeouts, retries and guards.

use dsbench_simulation::model::{
    Backoff, Breaker, Budget, Call, Deadline, Dependency, Ejection, Failure, Gate, Guards, Hedge, Jitter, Limit, NEVER,
    Pool, RoundTrip, Station, Time, UNLIMITED, time,
};
use foldhash::HashMap;

use super::Design;
use super::stations::{gate_of, relative_work, resource_gate, small};
use crate::collect::CollectVec;
use crate::evaluation::numbers::distance::between;
use crate::evaluation::numbers::latency::calls::healthy_ms;
use crate::formulas::backoff;
use crate::model::brief::{
    BreakerKind, BreakerScope, CallClientAvailDependency, DeadlineSource, Id, LimitScope, NoneWord, Or,
    ResourceLimitKind, RetryBudgetKind, RetryOn, ShedKind, Span,
};
use crate::model::system::facts::{CallView, ServiceView};
use crate::model::system::wait::wait_of;
use crate::model::system::{Known, System};

/// Shorter round trips are those within a region, ms.
const NEARBY_MS: f64 = 5.0;

pub(super) fn span(known: &Known<Span>) -> Time {
    known.value.map_or(0, |span| time(span.get()))
}

fn count(known: &Known<u64>) -> u32 {
    small(known.value.unwrap_or(1))
}

/// No running system has a timeout that its healthy calls exceed, so the general default is dropped if it is too short.
pub(super) fn timeout_of(c: &CallView<'_>) -> Known<Or<Span, NoneWord>> {
    let timeout = c.timeout();
    let is_general = timeout.origin.assumed() && c.timeout_of_client().is_none();
    match timeout.value {
        Some(Or::A(span)) if is_general && span.get() < healthy_ms(c) => timeout.map(|_| Or::B(NoneWord::None)),
        _ => timeout,
    }
}

fn backoff_of(policy: backoff::Backoff) -> Backoff {
    let jitter = match policy.jitter {
        backoff::Jitter::None => Jitter::Between(1.0, 1.0),
        backoff::Jitter::Equal => Jitter::Between(0.5, 1.0),
        backoff::Jitter::Full => Jitter::Between(0.0, 1.0),
        backoff::Jitter::PlusMinus(percent) => {
            Jitter::Between(1.0 - f64::from(percent) / 100.0, 1.0 + f64::from(percent) / 100.0)
        }
        backoff::Jitter::Decorrelated => Jitter::Decorrelated,
    };
    Backoff { base: time(policy.base_ms), factor: policy.factor, cap: time(policy.cap_ms), jitter }
}

fn failure_of(condition: RetryOn) -> Option<Failure> {
    match condition {
        RetryOn::ConnectFail => Some(Failure::ConnectFail),
        RetryOn::Unavailable | RetryOn::UnavailableAfterSend => Some(Failure::Unavailable),
        RetryOn::Timeout => Some(Failure::Timeout),
        RetryOn::Throttled => Some(Failure::Throttled),
        RetryOn::Conflict | RetryOn::Permanent | RetryOn::Other => None,
    }
}

fn budget_of(c: &CallView<'_>) -> Option<Budget> {
    match c.retry_budget_kind().value? {
        RetryBudgetKind::None => None,
        RetryBudgetKind::Ratio => Some(Budget::Ratio {
            fraction: c.retry_budget_fraction().value?.get(),
            min_per_s: c.retry_budget_min_rate().value?.get(),
            ttl: span(&c.retry_budget_ttl()),
        }),
        RetryBudgetKind::TokenBucket => Some(Budget::Tokens {
            size: c.retry_budget_tokens().value? as f64,
            cost: c.retry_budget_cost().value? as f64,
        }),
    }
}

fn breaker_of(c: &CallView<'_>) -> Option<Breaker> {
    let (window, min_calls) = (count(&c.breaker_window()), count(&c.breaker_min_calls()));
    let (window, fail_rate) = match c.breaker_kind().value? {
        BreakerKind::Rate => (window, c.breaker_fail_rate().value?.get()),
        BreakerKind::Consecutive => (window.min(min_calls), 1.0),
        BreakerKind::None | BreakerKind::Concurrency => return None,
    };
    let per_host = c.breaker_scope().value != Some(BreakerScope::Service);
    let (open, probes) = (span(&c.breaker_open()), count(&c.breaker_half_open()));
    Some(Breaker { per_host, window, min_calls, fail_rate, open, probes })
}

/// The place in the file of the pool that it shares with other calls.
fn shared_pool(c: &CallView<'_>) -> Option<u32> {
    let w = c.system();
    let pool = w.limits_of(c.caller()?.id).find(|l| l.sharers().iter().any(|own| own.id == c.id))?;
    w.stated().limit().get_index_of(pool.id).map(|place| place as u32)
}

fn guards_of(c: &CallView<'_>, hosts: u32) -> Guards {
    let (w, stated) = (c.system(), c.stated());
    let ejection = stated.outlier_ejection().as_ref().map(|_| Ejection {
        consecutive: count(&c.outlier_ejection_consecutive()),
        length: span(&c.outlier_ejection_base()),
        most: (c.outlier_ejection_max().value.map_or(0.0, |share| share.get() * f64::from(hosts)) + 1e-9) as u32,
    });
    let places = std::iter::once(c.id).chain(c.callee().map(|s| s.id));
    let mut sheds = places.filter_map(|place| w.shed_on(place));
    let pending = stated.max_pending().map_or(UNLIMITED, small);
    let limits = || c.caller().into_iter().flat_map(|s| w.limits_of(s.id)).filter(|l| l.is_used_by(c));
    let of_limit = || {
        let pool = limits().find(|l| l.kind().value == Some(ResourceLimitKind::Pool))?;
        let Or::A(size) = pool.limit().value? else { return None };
        let is_for_fleet = pool.scope().value == Some(LimitScope::Fleet);
        let size = small(if is_for_fleet { size.div_ceil(count(&c.clients()).into()) } else { size });
        Some(Pool { size, pending })
    };
    let own = stated.max_concurrency().map(|size| Pool { size: small(size), pending });
    let mut gates =
        c.limiters().filter_map(|l| gate_of(&l)).chain(limits().filter_map(|l| resource_gate(&l))).collect_vec();
    let pool = match (own, of_limit()) {
        (Some(own), Some(pool)) if shared_pool(c).is_some() => {
            // A call has one pool here, so its own limit within a shared one rejects the calls above it.
            if own.size < pool.size {
                gates.push(Gate { limit: Limit::InFlight(own.size), shared: false, failure: Failure::Throttled });
            }
            Some(pool)
        }
        (own, pool) => own.or(pool),
    };
    Guards {
        budget: budget_of(c),
        max_retries: stated.max_retries().map(small),
        breaker: breaker_of(c),
        ejection,
        pool,
        gates,
        throttle: sheds.find(|s| s.kind().value == Some(ShedKind::AdaptiveThrottle)).and_then(|s| s.k().value),
    }
}

/// A delay given as a percentile is that of the callee's service time. Without a delay it is p95.
fn hedge_of(c: &CallView<'_>, callee: &Station) -> Option<Hedge> {
    let percentile = |p: f64| {
        let exponential = -(1.0 - p / 100.0).max(1e-9).ln();
        (callee.service_time as f64 * (1.0 - callee.spread + callee.spread * exponential)) as Time
    };
    let after = match &c.stated().hedge().as_ref()?.after {
        Some(Or::A(delay)) => time(delay.get()),
        Some(Or::B(p)) => percentile(p.0),
        None => percentile(95.0),
    };
    let budget = if let Some(Or::A(share)) = c.hedge_budget().value { Some(share.get()) } else { None };
    Some(Hedge { after: after.min(NEVER), max: count(&c.hedge_max()), budget })
}

/// The round trip from each zone of the caller to the nearest instance; none if it is too short to matter.
fn network_of(c: &CallView<'_>, timeout: Time) -> Vec<RoundTrip> {
    let w = c.system();
    // The latency of a provider is that which its callers see.
    let zones = |s: Option<ServiceView<'_>>| {
        let is_placed = |s: &ServiceView<'_>| s.stated().placement().is_some() || w.stated().region().len() < 2;
        s.filter(|s| !s.is_external() && is_placed(s))
            .and_then(|s| if s.stated().sites().is_some() { s.serving_zones(&[]) } else { s.zones(&mut w.trace()) })
            .unwrap_or_default()
    };
    let (from, to) = (zones(c.caller()), zones(c.callee()));
    let nearest = |a: &Id| to.iter().map(|b| between(w, a, b, &mut w.trace())).min_by(|a, b| a.p50.total_cmp(&b.p50));
    let trips = from.iter().filter_map(nearest).collect_vec();
    let matters = trips.iter().any(|trip| trip.p50 >= NEARBY_MS || time(trip.p99) > timeout / 20);
    // 2.326 is the 99th percentile of the standard normal.
    let sigma = |p50: f64, p99: f64| (p99 / p50.max(1e-9)).max(1.0).ln() / 2.326;
    trips
        .iter()
        .filter(|_| matters)
        .map(|trip| RoundTrip { median: time(trip.p50), sigma: sigma(trip.p50, trip.p99) })
        .collect_vec()
}

impl Design {
    fn call_of(&self, c: &CallView<'_>, callee: usize) -> Call {
        let w = c.system();
        let inbox = match c.broker() {
            Some(q) => self.stations.iter().position(|part| {
                part.is_broker && part.queue == Some(*q.id) && part.service == self.stations[callee].service
            }),
            None if !c.is_awaited() => self.inbox(w, callee),
            None => None,
        };
        if let Some(inbox) = inbox {
            return Call { dependency: Dependency::Message, has_outbox: c.is_relayed(), ..Call::to(inbox) };
        }
        let (plain, station) = (Call::to(callee), &self.model.stations[callee]);
        let (retry, wait) = (c.retry(), wait_of(c, &mut w.trace()));
        let inherits = c.deadline_source().value == Some(DeadlineSource::Inherit);
        let timeout = timeout_of(c).value.and_then(|own| own.value().copied());
        let timeout = timeout.map_or(NEVER, |span| time(span.get()).max(1));
        let cancels = c.cancel_propagation();
        Call {
            dependency: match c.client_avail_dependency().value {
                _ if !c.is_awaited() => Dependency::Async,
                Some(CallClientAvailDependency::Soft) => Dependency::Soft,
                _ => Dependency::Hard,
            },
            in_turn: c.is_awaited() && c.is_in_turn(),
            work: relative_work(c),
            timeout,
            network: network_of(c, timeout),
            attempts: c.attempts_made().saturating_mul(retry.behind),
            retry_on: c.retry_on().value.into_iter().flatten().filter_map(failure_of).collect_vec(),
            backoff: wait.map_or(plain.backoff, |wait| backoff_of(wait.backoff)),
            deadline: Deadline {
                own: wait.and_then(|wait| wait.deadline).map_or(NEVER, time),
                reserve: inherits.then(|| span(&c.deadline_reserve())),
                min_remaining: c
                    .stated()
                    .deadline()
                    .as_ref()
                    .and_then(|d| d.min_remaining)
                    .map_or(0, |x| time(x.get())),
                propagates: c.deadline_propagate().value == Some(true),
            },
            cancels: cancels.value == Some(true) && !cancels.origin.assumed(),
            hedge: hedge_of(c, station),
            clients: count(&c.clients()),
            guards: guards_of(c, station.replicas),
            shared_pool: shared_pool(c),
            ..plain
        }
    }

    /// Adds the calls in the order of the links of the call graph.
    pub(super) fn add_calls(&mut self, w: &System<'_>) {
        let mut selectors: HashMap<Vec<&str>, u32> = HashMap::default();
        for (index, link) in w.graph.links.iter().enumerate() {
            let Some(c) = w.call_at(link.call) else { continue };
            // Calls that carry the same operations are made by the same requests.
            let selector = match c.stated().operations().as_ref().filter(|named| !named.is_empty()) {
                Some(named) => {
                    *selectors.entry(named.iter().map(|o| o.id.text()).collect_vec()).or_insert(index as u32)
                }
                None => index as u32,
            };
            self.model.calls.push(Call { selector, ..self.call_of(&c, link.to) });
            self.calls.push(*c.id);
            self.model.stations[link.from].calls.push(index);
        }
        for (i, part) in self.stations.iter().enumerate().filter(|(_, part)| part.is_broker) {
            if let Some(consumer) = part.service.and_then(|id| w.graph.index.get(&id)) {
                let calls = self.model.stations[*consumer].calls.clone();
                self.model.stations[i].calls = calls;
            }
        }
    }
}
