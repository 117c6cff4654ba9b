//! The use of a limited resource that follows from load, latency, pools and instances.

use super::backing::only;
use super::fact::{FieldRef, Known, Origin, Shown};
use super::facts::{CallView, LimitView, ServiceView};
use super::gates::Copies;
use super::held::Held;
use super::load::{Load, exceeds};
use super::provenance::Provenance;
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::{LimitScope, Or, ResourceLimitKind as Kind, ServiceState};
use crate::order::Order;

/// Connections that the instances of one caller can open.
pub(crate) struct Pool {
    /// The field that states its size.
    pub at: FieldRef,
    pub size: f64,
    pub instances: Copies,
    /// The instances that run before any autoscaling.
    pub running: f64,
    /// Whether the most instances are stated.
    pub is_capped: bool,
    /// The instances that a rollout adds, and the inputs of that number.
    pub surge: (f64, Provenance),
    /// The field for that number, unless it is stated.
    pub unstated_surge: Option<FieldRef>,
}

/// The instances that share a resource.
pub(crate) struct Peers {
    pub now: Option<f64>,
    pub most: Option<f64>,
    pub trace: Provenance,
}

fn is_store(s: &ServiceView<'_>) -> bool {
    s.raw.state == Some(ServiceState::Stateful) || s.raw.datasets.as_ref().is_some_and(|all| !all.is_empty())
}

fn is_leaf(s: &ServiceView<'_>) -> bool {
    s.system().calls_from(s.id).next().is_none()
}

impl<'a> LimitView<'a> {
    /// Whether a request waits for a free thread: as stated, else as the server of its service does.
    pub(crate) fn queues(&self) -> Option<bool> {
        let field = self.at.field("waits");
        match *self.stated().waits() {
            None if self.system().presumed().iter().any(|own| own.at == field) => Some(true),
            stated => stated,
        }
    }

    fn holder(&self) -> Option<ServiceView<'a>> {
        self.system().service(self.raw.service.as_ref()?)
    }

    /// The calls of a day, for a quota that is stated by the day or the year. It limits their total, and not the peak.
    pub(crate) fn daily_quota(&self) -> Option<f64> {
        let (Some(Kind::Quota), Some(Or::B(rate))) = (self.raw.kind, self.raw.limit) else { return None };
        let per_day = 86_400.0 * rate.get();
        (per_day > 0.0 && !exceeds(per_day, rate.number())).then_some(per_day)
    }

    /// Whether each request in flight takes one unit.
    pub(crate) fn is_held_by_requests(&self) -> bool {
        matches!(self.raw.kind, Some(Kind::Threads | Kind::Pool | Kind::Connections | Kind::Descriptors | Kind::Quota))
    }

    /// How many times the limit exists; None if it counts for each client.
    pub(crate) fn copies(&self, t: &mut Provenance) -> Option<Copies> {
        let s = self.holder()?;
        if self.raw.scope.is_some() {
            t.take(self.scope());
        }
        match (self.raw.scope, self.raw.kind) {
            (Some(LimitScope::Client), _) => None,
            (None, _) if !self.sharers().is_empty() => Some(Copies::each_of(&s, t)),
            (Some(LimitScope::Instance), _) => Some(Copies::each_of(&s, t)),
            // The callers of a store connect to its leader, however many replicas it has.
            (None, Some(Kind::Connections)) if is_leaf(&s) || is_store(&s) => Some(Copies::ONE),
            (None, Some(Kind::Threads | Kind::Pool | Kind::Descriptors | Kind::Connections)) => {
                Some(Copies::either(&s, self.at.field("scope"), t))
            }
            _ => Some(Copies::ONE),
        }
    }

    /// The call that uses the resource, where a service states the quota of its provider or its pool for a store.
    pub(crate) fn used_by(&self) -> Option<CallView<'a>> {
        if self.raw.kind == Some(Kind::Pool) && self.raw.calls.is_some() {
            return only(self.named_calls().into_iter());
        }
        let s = self.holder().filter(|s| !s.is_external())?;
        let to = |wanted: fn(&ServiceView<'a>) -> bool| {
            only(self.system().calls_from(s.id).filter(move |c| c.callee().as_ref().is_some_and(wanted)))
        };
        match self.raw.kind? {
            Kind::Quota => to(ServiceView::is_external),
            Kind::Pool => to(is_store).or_else(|| to(|_| true)),
            _ => None,
        }
    }

    /// The calls of its service that it names.
    fn named_calls(&self) -> Vec<CallView<'a>> {
        let named = |call: &CallView<'_>| self.raw.calls.elements().any(|own| own.id == *call.id);
        self.holder().into_iter().flat_map(|s| self.system().calls_from(s.id)).filter(named).collect_vec()
    }

    /// The calls that share it, if it is a pool for several.
    pub(crate) fn sharers(&self) -> Vec<CallView<'a>> {
        if self.raw.kind != Some(Kind::Pool) || self.raw.calls.is_none() {
            return Vec::new();
        }
        let calls = self.named_calls();
        if calls.len() > 1 { calls } else { Vec::new() }
    }

    /// Whether it holds back calls of its service, and not the requests that arrive there.
    pub(crate) fn is_of_calls(&self) -> bool {
        self.used_by().is_some() || !self.sharers().is_empty()
    }

    pub(crate) fn is_used_by(&self, call: &CallView<'_>) -> bool {
        self.used_by().into_iter().chain(self.sharers()).any(|own| own.id == call.id)
    }

    /// The requests that use it, and their stated time.
    pub(crate) fn requests(&self) -> Option<(&'a Load, Option<Held>)> {
        let s = self.holder().filter(|_| self.raw.kind != Some(Kind::Partition))?;
        match self.used_by() {
            Some(call) => Some((call.admitted()?, call.held())),
            // A pool of a service with several callees belongs to an unknown one of them.
            None if self.raw.kind == Some(Kind::Pool) && !is_leaf(&s) => None,
            None => Some((s.admitted()?, s.held())),
        }
    }

    /// The calls that count against it.
    pub(crate) fn calls(&self) -> Vec<CallView<'a>> {
        let incoming = || self.raw.service.iter().flat_map(|s| self.system().calls_to(s)).collect_vec();
        self.used_by().map_or_else(incoming, |call| vec![call])
    }

    /// The stated pools that count against a limit on connections.
    pub(crate) fn pools(&self, t: &mut Provenance) -> Vec<Pool> {
        // Each connection takes a descriptor too.
        let (Some(s), Some(Kind::Connections | Kind::Descriptors)) = (self.holder(), self.raw.kind) else {
            return Vec::new();
        };
        let pooled = |c: &CallView<'a>| c.pool_size().is_some();
        let mut calls = self.system().calls_to(s.id).filter(pooled).collect_vec();
        if calls.is_empty() && self.raw.kind == Some(Kind::Connections) {
            // A caller may state the limit of its database as its own.
            let to_store = |c: &CallView<'_>| {
                let unlimited = |db: &ServiceView<'_>| self.system().limits_of(db.id).next().is_none();
                c.callee().is_some_and(|db| (is_store(&db) || self.raw.grows_with.is_some()) && unlimited(&db))
            };
            calls.extend(only(self.system().calls_from(s.id).filter(pooled).filter(to_store)));
        }
        calls.iter().filter_map(|c| c.connections(t)).collect_vec()
    }

    /// The instances of its service, or those of the callers of a store or provider if they are more.
    pub(crate) fn peers(&self) -> Peers {
        let count = |services: &[ServiceView<'_>]| {
            let sum = |of: fn(&ServiceView<'_>) -> Option<u64>| {
                services.iter().filter_map(of).map(|n| n as f64).reduce(|a, b| a + b)
            };
            let mut trace = Provenance::new();
            for s in services {
                trace.mention(s.max_replicas());
            }
            Peers { now: sum(|s| s.raw.replicas), most: sum(|s| s.max_replicas().value), trace }
        };
        let holder = self.holder();
        let own = count(holder.as_slice());
        let shared = matches!(self.raw.kind, Some(Kind::Connections | Kind::Quota | Kind::Pool));
        let called = holder.filter(|s| shared && is_leaf(s));
        let mut callers =
            called.iter().flat_map(|s| self.system().calls_to(s.id)).filter_map(|c| c.caller()).collect_vec();
        callers.order_by_key(|s| s.id.text());
        callers.dedup_by_key(|s| *s.id);
        let callers = count(&callers);
        let mut peers = if callers.most > own.most { callers } else { own };
        if let Some(planned) = self.raw.planned_fleet {
            peers.trace.note(self.at.field("planned_fleet"), Origin::Stated, Shown::Count(planned));
            peers.most = Some(planned as f64);
        }
        peers
    }
}

impl CallView<'_> {
    fn pool_size(&self) -> Option<Known<u64>> {
        // The connections of a shared pool count once for each callee.
        let own = |l: &LimitView<'_>| {
            let first = l.used_by().or_else(|| l.sharers().into_iter().find(|call| call.raw.to == self.raw.to));
            l.raw.kind == Some(Kind::Pool) && first.is_some_and(|call| call.id == self.id)
        };
        let of_limit = || {
            let pool = self.system().limits_of(&self.raw.from.as_ref()?.id).find(own)?;
            let (Or::A(size), None | Some(LimitScope::Instance)) = (pool.raw.limit?, pool.raw.scope) else {
                return None;
            };
            Some(pool.limit().map(|_| size))
        };
        self.raw.max_concurrency.map(|_| self.max_concurrency()).or_else(of_limit)
    }

    /// The connections that its caller can open, if the size of its pool is stated.
    pub(crate) fn connections(&self, t: &mut Provenance) -> Option<Pool> {
        let size = self.pool_size()?;
        let (at, size, instances) = (size.at, t.take(size)? as f64, Copies::of_callers(self, t)?);
        let mut inputs = Provenance::new();
        let stated_surge = self.caller()?.surge(instances.least as u64, &mut inputs);
        let surge = stated_surge.unwrap_or(0);
        let unstated_surge = if stated_surge.is_none() { Some(self.caller()?.update_surge().at) } else { None };
        let running = self.caller()?.raw.replicas.map_or(instances.least, |now| now as f64);
        let is_capped = self.caller()?.raw.max_replicas.is_some();
        Some(Pool { at, size, instances, running, is_capped, surge: (surge as f64, inputs), unstated_surge })
    }
}
