//! Facts of services, calls, queues, caches, failures, changes and transactions whose default depends on other fields.

use crate::model::system::facts::prelude::*;

impl ServiceView<'_> {
    /// Its tier: stated, else that of the brief.
    pub fn tier(&self) -> Known<Tier> {
        let head = self.system().head().criticality();
        match self.raw.tier {
            Some(tier) => Known { value: Some(tier), at: self.at.field("tier"), origin: Origin::Stated },
            None => head,
        }
    }

    /// Requests per second that the workloads demand of it at the peak, without retries and without limits on the way.
    pub fn load_peak(&self) -> Option<f64> {
        let place = *self.system().graph.index.get(self.id)?;
        let load = self.system().graph.loads.as_ref()?.base.get(place).copied()?;
        (load > 0.0).then_some(load)
    }

    /// Peak utilisation: stated, else the load that reaches it over its capacity, else 0.6.
    pub fn util_peak(&self) -> Known<f64> {
        if let Some(known) = self.util_from_load() {
            return known;
        }
        resolve(self.system(), self.at.field("util_peak"), self.raw.util_peak.map(Fraction::get), || {
            match (self.raw.capacity, self.admitted_peak()) {
                (Some(capacity), Some(load)) if capacity.get() > 0.0 => Some(load / capacity.get()),
                _ => (!self.is_external()).then_some(0.6),
            }
        })
    }

    /// The peak utilisation that follows from stated values.
    pub fn util_from_load(&self) -> Option<Known<f64>> {
        let at = self.at.field("util_peak");
        let rates = self.system().brief.workload.values().all(|w| w.rate_peak.is_some());
        let open = self.raw.util_peak.is_none() && self.system().set_aside(&at).is_none();
        let capacity = self.raw.capacity.filter(|c| open && rates && c.get() > 0.0)?;
        Some(Known::derived(self.admitted_peak()? / capacity.get(), self.at.field("capacity")))
    }

    /// Whether another company runs it, in which case only its availability is required.
    pub fn is_external(&self) -> bool {
        self.raw.is_external()
    }

    /// Where its instances run: stated, else every zone of the first region.
    pub fn placement(&self) -> Known<Vec<Ref<ToZone>>> {
        let field = if self.at.kind == "dataset" { "replication.placement" } else { "placement" };
        resolve(self.system(), self.at.field(field), self.raw.placement.clone(), || {
            self.system().home_zones().filter(|_| !self.is_external())
        })
    }

    /// Mean service time: stated, else that of a workload that enters here.
    pub fn service_time_mean(&self) -> Known<Span> {
        let stated = self.raw.service_time.as_ref().and_then(super::load::mean_of);
        resolve(self.system(), self.at.field("service_time"), stated, || {
            self.system()
                .workloads()
                .find(|w| w.raw.entry_service.as_ref().is_some_and(|s| s.id == *self.id))
                .and_then(|w| w.service_time_mean().value)
        })
    }

    /// Recovery time: stated, else the median duration of a `dep_down` failure that covers it.
    pub fn recovery(&self) -> Known<Span> {
        resolve(self.system(), self.at.field("recovery"), self.raw.recovery, || {
            let me = format!("service.{}", self.id);
            self.system().failures().filter(|f| f.raw.mode == Some(FailureMode::DepDown)).find_map(|f| {
                let mine = f.raw.scope.as_ref().is_none_or(|s| s.iter().any(|r| **r == *me));
                if mine { f.duration_p50().value } else { None }
            })
        })
    }
}

impl<'a> CallView<'a> {
    /// The caller, when it exists.
    pub fn caller(&self) -> Option<ServiceView<'a>> {
        self.system().service(self.raw.from.as_ref()?)
    }

    /// The callee, when it exists. It can be a store.
    pub fn callee(&self) -> Option<ServiceView<'a>> {
        self.system().node(self.raw.to.as_ref()?)
    }

    /// The timeout of one attempt: stated, else the default of its library or proxy, else the general default.
    pub fn timeout(&self) -> Known<Or<Span, NoneWord>> {
        resolve(self.system(), self.at.field("timeout"), self.raw.timeout, || {
            self.timeout_of_client().or(*Defaults::<Call>::timeout())
        })
    }

    /// Its operations: stated, else those of the callee's datasets that the callee can use.
    pub fn operations(&self) -> Known<Vec<Ref<ToOperation>>> {
        resolve(self.system(), self.at.field("operations"), self.raw.operations.clone(), || {
            self.callee()?;
            Some(
                self.operations_of_callee()
                    .iter()
                    .map(|o| Ref::new(&format!("{}.{}", o.dataset.id, o.id)))
                    .collect_vec(),
            )
        })
    }

    /// All operations of its datasets, except where each of its calls to a dataset names some.
    fn operations_of_callee(&self) -> Vec<OperationView<'a>> {
        let (w, mut all) = (self.system(), Vec::new());
        let Some(callee) = self.callee() else { return all };
        for dataset in callee.raw.datasets.elements().filter_map(|id| w.dataset(id)) {
            let is_to_dataset = |call: &CallView<'_>| call.raw.to.as_ref().is_some_and(|to| to.id == *dataset.id);
            let named: Option<Vec<_>> =
                w.calls_from(callee.id).filter(is_to_dataset).map(|call| call.raw.operations.as_ref()).collect();
            match named.filter(|lists| !lists.is_empty()) {
                Some(lists) => {
                    let used = lists.into_iter().flatten().filter_map(|name| w.operation(name)).collect_vec();
                    all.extend(dataset.operations().filter(|own| used.iter().any(|other| other.at == own.at)));
                }
                None => all.extend(dataset.operations()),
            }
        }
        all
    }

    /// The views of [`CallView::operations`], without building the names of default operations.
    pub fn carried(&self) -> Vec<OperationView<'a>> {
        if let Some(stated) = &self.raw.operations {
            return stated.iter().filter_map(|o| self.system().operation(o)).collect_vec();
        }
        if self.system().set_aside(&self.at.field("operations")) == Some(Origin::NotApplicable) {
            return Vec::new();
        }
        self.operations_of_callee()
    }

    /// Whether it is made for requests of a workload.
    pub fn made_for(&self, workload: &Id) -> bool {
        crate::model::system::graph::made_for(self.raw, workload)
    }

    /// Concurrent clients: stated, else the instances of the caller.
    pub fn clients(&self) -> Known<u64> {
        resolve(self.system(), self.at.field("clients"), self.raw.clients, || self.caller()?.active_instances())
    }

    /// The least remaining time with which a call starts: stated, else one round trip.
    pub fn deadline_min_remaining(&self) -> Known<Span> {
        let stated = self.raw.deadline.as_ref().and_then(|d| d.min_remaining);
        resolve(self.system(), self.at.field("deadline.min_remaining"), stated, || Some(Span::base(1.0)))
    }

    /// Its idempotency: stated, else that of its operations, else none.
    pub fn idempotency_mode(&self) -> Known<IdempotencyMode> {
        let stated = self.raw.idempotency.as_ref().and_then(|i| i.mode);
        resolve(self.system(), self.at.field("idempotency.mode"), stated, || Some(mode_of(&self.carried())))
    }

    /// Whether it is a message whose queue states an idempotency key, so that the key is the queue's subject.
    pub(crate) fn is_deduplicated_by_queue(&self) -> bool {
        let queue = self.raw.queue.as_ref().and_then(|id| self.system().brief.queue.get(&id.id));
        queue.and_then(|queue| queue.idempotency.as_ref()?.mode) == Some(IdempotencyMode::Keyed)
    }

    /// Whether it propagates the trace context: stated, else the system's tracing setting.
    pub fn trace_context(&self) -> Known<bool> {
        resolve(self.system(), self.at.field("trace_context"), self.raw.trace_context, || {
            let propagation = self.system().validation().propagation().value;
            Some(!matches!(propagation, None | Some(ValidationPropagation::None)))
        })
    }
}

/// The weakest idempotency of some operations.
fn mode_of(operations: &[OperationView<'_>]) -> IdempotencyMode {
    let writes = operations.iter().filter(|o| o.writes() || o.raw.kind.is_none()).collect_vec();
    if writes.is_empty() && !operations.is_empty() {
        return IdempotencyMode::Natural;
    }
    let modes = writes.iter().map(|o| o.idempotent().value.unwrap_or(Idempotent::No));
    let mut weakest = if writes.is_empty() { IdempotencyMode::None } else { IdempotencyMode::Natural };
    for mode in modes {
        match mode {
            Idempotent::No => return IdempotencyMode::None,
            Idempotent::Keyed => weakest = IdempotencyMode::Keyed,
            Idempotent::Natural => {}
        }
    }
    weakest
}

/// Whether the brief states that the caller answers without the callee.
pub fn answers_without(call: &Call) -> bool {
    let instead = [Fallback::Cached, Fallback::Default, Fallback::Degrade, Fallback::Queue];
    call.critical == Some(false) || call.fallback.is_some_and(|fallback| instead.contains(&fallback))
}

impl CallView<'_> {
    /// The kind of dependency that follows from the stated response to a failure.
    pub fn dependency_from_fallback(&self) -> Option<Known<CallClientAvailDependency>> {
        let at = self.at.field("client_avail_dependency");
        let open = self.raw.client_avail_dependency.is_none() && self.system().set_aside(&at).is_none();
        self.raw.fallback.filter(|_| open)?;
        let soft = answers_without(self.raw);
        let dependency = if soft { CallClientAvailDependency::Soft } else { CallClientAvailDependency::Hard };
        Some(Known::derived(dependency, self.at.field("fallback")))
    }

    /// Hard or soft dependency: stated, else derived from its fallback, else soft if it is not critical.
    pub fn client_avail_dependency(&self) -> Known<CallClientAvailDependency> {
        if let Some(known) = self.dependency_from_fallback() {
            return known;
        }
        resolve(self.system(), self.at.field("client_avail_dependency"), self.raw.client_avail_dependency, || {
            let soft = answers_without(self.raw);
            Some(if soft { CallClientAvailDependency::Soft } else { CallClientAvailDependency::Hard })
        })
    }
}

impl<'a> QueueView<'a> {
    /// Peak arrival rate: stated, else the peak of the workloads that reach its service or call.
    pub fn rate_in(&self) -> Known<Rate> {
        resolve(self.system(), self.at.field("rate_in"), self.raw.rate_in, || {
            self.sent().map(|load| Rate::base(load.peak))
        })
    }

    /// Oldest message that may be replayed: stated, else none without a dead-letter queue, else 14 days.
    pub fn dlq_replay(&self) -> Known<Span> {
        resolve(self.system(), self.at.field("dlq_replay"), self.raw.dlq_replay, || {
            Some(if self.raw.dlq == Some(false) { Span::base(0.0) } else { Span::natural(14.0 * 86_400_000.0) })
        })
    }

    /// The operations of its consumers.
    pub fn carried(&self) -> Vec<OperationView<'a>> {
        self.raw.operations.elements().filter_map(|o| self.system().operation(o)).collect_vec()
    }

    /// The idempotency of a redelivery: stated, else that of its operations.
    pub fn idempotency_mode(&self) -> Known<IdempotencyMode> {
        let stated = self.raw.idempotency.as_ref().and_then(|i| i.mode);
        resolve(self.system(), self.at.field("idempotency.mode"), stated, || Some(mode_of(&self.carried())))
    }

    /// Whether it propagates the trace context.
    pub fn trace_context(&self) -> Known<bool> {
        resolve(self.system(), self.at.field("trace_context"), self.raw.trace_context, || {
            self.system().validation().span_links_async().value
        })
    }
}

impl FailureView<'_> {
    /// Whether it can affect an entity: its scope is not stated, or names the entity or a location.
    pub fn strikes(&self, entity: &FieldRef) -> bool {
        self.raw.scope.as_ref().is_none_or(|scope| {
            let name = entity.to_string();
            scope.iter().any(|r| **r == *name || r.contains('/'))
        })
    }

    /// The stance on this failure: stated, else tolerated for the modes that affect every system.
    pub fn stance(&self) -> Known<Stance> {
        resolve(self.system(), self.at.field("stance"), self.raw.stance, || {
            use FailureMode::{
                MsgDup, MsgLoss, MsgReorder, NodeLoss, PartitionFull, ProcessCrash, ProcessPause, ZoneLoss,
            };
            matches!(
                self.raw.mode,
                Some(ProcessCrash | NodeLoss | ZoneLoss | ProcessPause | PartitionFull | MsgLoss | MsgDup | MsgReorder)
            )
            .then_some(Stance::TolerateTransparent)
        })
    }

    /// Events per year and unit: stated, else as observed for its mode.
    pub fn rate(&self) -> Known<Rate> {
        resolve(self.system(), self.at.field("rate"), self.raw.rate, || self.observed(|o| o.1))
    }

    /// Usual duration: stated, else as observed for its mode.
    pub fn duration_p50(&self) -> Known<Span> {
        let stated = self.raw.duration.as_ref().and_then(|d| d.p50);
        resolve(self.system(), self.at.field("duration.p50"), stated, || self.observed(|o| o.2))
    }

    /// Long duration: stated, else as observed for its mode.
    pub fn duration_p99(&self) -> Known<Span> {
        let stated = self.raw.duration.as_ref().and_then(|d| d.p99);
        resolve(self.system(), self.at.field("duration.p99"), stated, || self.observed(|o| o.3))
    }

    fn observed<T: std::str::FromStr>(&self, column: fn(&Observed) -> &'static str) -> Option<T> {
        OBSERVED.iter().find(|o| Some(o.0) == self.raw.mode).and_then(|o| column(o).parse().ok())
    }
}

/// A failure mode, its events per year and unit, and its usual and its long duration; empty where nothing was observed.
type Observed = (FailureMode, &'static str, &'static str, &'static str);

const OBSERVED: [Observed; 6] = [
    (FailureMode::NodeLoss, "0.55/y", "15min", "4h"),
    (FailureMode::DiskLoss, "0.0157/y", "", ""),
    (FailureMode::ZoneLoss, "0.1/y", "60min", "8h"),
    (FailureMode::RegionLoss, "0.02/y", "", ""),
    (FailureMode::PartitionFull, "", "10min", "2h"),
    (FailureMode::PartitionPartial, "", "10min", "2h"),
];

impl<'a> System<'a> {
    /// The failure with one of these modes that can affect an entity: the first that names it, else the first of all.
    pub fn failure_of(&'a self, modes: &[FailureMode], entity: &FieldRef) -> Option<FailureView<'a>> {
        let striking =
            self.failures().filter(|f| f.raw.mode.is_some_and(|mode| modes.contains(&mode)) && f.strikes(entity));
        striking.min_by_key(|f| !f.raw.scope.elements().any(|name| entity.reads(name)))
    }

    /// The stance of the failure whose scope covers an entity (`dataset.orders`).
    /// A mode that is not listed has none, except those that affect every system, which are tolerated by default.
    pub fn stance_on(&'a self, mode: FailureMode, entity: &FieldRef) -> Known<Stance> {
        match self.failure_of(&[mode], entity) {
            Some(failure) => failure.stance(),
            None => Known { value: None, at: FieldRef::single("failure", mode.word()), origin: Origin::Missing },
        }
    }

    /// Whether [`Self::stance_on`] tolerates a failure mode for an entity.
    pub fn tolerates(&'a self, mode: FailureMode, entity: &FieldRef) -> bool {
        matches!(self.stance_on(mode, entity).value, Some(Stance::TolerateTransparent | Stance::TolerateDegraded))
    }
}

impl ChangeView<'_> {
    /// The parts that it changes: stated, else derived from its kind.
    pub fn touches(&self) -> Known<Vec<Touches>> {
        resolve(self.system(), self.at.field("touches"), self.raw.touches.clone(), || {
            Some(if self.raw.kind == Some(ChangeKind::Schema) { vec![Touches::Schema] } else { Vec::new() })
        })
    }

    /// Voters changed in one step: stated, else two where a quorum is touched.
    pub fn voters_at_once(&self) -> Known<u64> {
        resolve(self.system(), self.at.field("voters_at_once"), self.raw.voters_at_once, || {
            self.touches().value?.contains(&Touches::Quorum).then_some(2)
        })
    }
}

impl TransactionView<'_> {
    /// Transactions per second: stated, else the peak of the workloads that touch its datasets.
    pub fn rate(&self) -> Known<Rate> {
        resolve(self.system(), self.at.field("rate"), self.raw.rate, || {
            let operation = self.system().operation(self.raw.operations.as_ref()?.first()?)?;
            let share = operation.raw.share.map_or(1.0, Fraction::get);
            operation.dataset.rate_peak().value.map(|r| Rate::base(r.get() * share))
        })
    }

    /// The operations it groups, resolved.
    pub fn carried(&self) -> Vec<OperationView<'_>> {
        self.raw.operations.elements().filter_map(|o| self.system().operation(o)).collect_vec()
    }
}
