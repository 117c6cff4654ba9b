//! `System`: the view of a brief that numbers and rules read. It is rebuilt after each change.

use std::sync::Arc;

use super::fact::{FieldRef, Origin};
#[allow(clippy::wildcard_imports)]
use super::facts::*;
use super::graph::CallGraph;
use super::memo::{Memo, Searches};
use super::product_defaults::Running;
use super::provenance::Provenance;
use super::unanswered::Unanswered;
use crate::collect::Opaque;
use crate::model::brief::record::Stated;
use crate::model::brief::{self, Brief, Id};

/// A brief with its defaults, its call graph and shared intermediate results.
#[derive(Debug)]
pub struct System<'a> {
    /// The brief as stated.
    pub(super) brief: &'a Brief,
    /// The calls between services and their load.
    pub graph: CallGraph,
    /// The brief with the defaults of the products that it names; none where it names none.
    pub(crate) running: Option<Arc<Running>>,
    /// Fields with an open question or a skip.
    pub(super) unanswered: Unanswered,
    /// Whether to calculate on one thread, because the other core is busy.
    pub alone: bool,
    /// Whether to do without model checks whose results are not cached, because a key press waits.
    pub(crate) defers_searches: bool,
    pub(crate) simulates: Simulates,
    /// The number of verdicts that share one budget of simulation with this one, itself included.
    pub(crate) sharing: u64,
    /// Whether it is a trial of a change. A dismissal then holds, although its inputs differ.
    pub(crate) is_variant: bool,
    pub(crate) memo: Arc<Memo>,
    pub(crate) searches: Searches,
}

/// The runs that a verdict may make. Each trial of a fix is a verdict too, and most need less than all.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Simulates {
    Fully,
    /// Without the runs that find the protection to which a recovery is owed.
    WithoutReasons,
    IfCached,
    Never,
}

static EMPTY_REPLICATION: std::sync::LazyLock<brief::Replication> = std::sync::LazyLock::new(Default::default);
static EMPTY_PARTITIONING: std::sync::LazyLock<brief::Partitioning> = std::sync::LazyLock::new(Default::default);
static EMPTY_CLOCK: std::sync::LazyLock<brief::Clock> = std::sync::LazyLock::new(Default::default);
static EMPTY_VALIDATION: std::sync::LazyLock<brief::Validation> = std::sync::LazyLock::new(Default::default);
static EMPTY_HEAD: std::sync::LazyLock<brief::Head> = std::sync::LazyLock::new(Default::default);
static EMPTY_TOPOLOGY: std::sync::LazyLock<brief::Topology> = std::sync::LazyLock::new(Default::default);

impl System<'_> {
    pub(crate) fn simulating(self, simulates: Simulates) -> Self {
        Self { simulates, ..self }
    }
}

/// Subject of a rule or a number: the whole brief, or the entities of one kind, one after the other.
pub trait Each<'a>: Sized {
    /// Visits each entity in file order.
    fn each(w: &'a System<'a>, visit: impl FnMut(&Self));
}

impl<'a> Each<'a> for System<'a> {
    fn each(w: &'a System<'a>, mut visit: impl FnMut(&Self)) {
        visit(w);
    }
}

impl<'a> Each<'a> for ServiceView<'a> {
    fn each(w: &'a System<'a>, mut visit: impl FnMut(&Self)) {
        w.services().for_each(|s| visit(&s));
    }
}

impl<'a> Each<'a> for OperationView<'a> {
    fn each(w: &'a System<'a>, mut visit: impl FnMut(&Self)) {
        w.datasets().flat_map(|d| d.operations()).for_each(|o| visit(&o));
    }
}

macro_rules! entities {
    ($( $all:ident, $one:ident, $View:ident, $field:ident, $kind:literal ; )+) => {
        impl<'a> System<'a> { $(
            #[doc = concat!("Every `", $kind, "`, in file order.")]
            pub fn $all(&'a self) -> impl Iterator<Item = $View<'a>> + 'a {
                Opaque(self.used().$field.iter().map(move |(id, raw)| $View { world: self, id, raw, at: FieldRef::entity($kind, id) }))
            }
            #[doc = concat!("One `", $kind, "` by id.")]
            pub fn $one(&'a self, id: &str) -> Option<$View<'a>> {
                let (_, id, raw) = self.used().$field.get_full(id)?;
                Some($View { world: self, id, raw, at: FieldRef::entity($kind, id) })
            }
        )+ }
        $(
            impl<'a> Each<'a> for $View<'a> {
                fn each(w: &'a System<'a>, mut visit: impl FnMut(&Self)) {
                    w.$all().for_each(|x| visit(&x));
                }
            }
        )+
    };
}

entities! {
    workloads, workload, WorkloadView, workload, "workload";
    slos, slo, SloView, slo, "slo";
    failures, failure, FailureView, failure, "failure";
    datasets, dataset, DatasetView, dataset, "dataset";
    calls, call, CallView, call, "call";
    queues, queue, QueueView, queue, "queue";
    caches, cache, CacheView, cache, "cache";
    sheds, shed, ShedView, shed, "shed";
    limiters, limiter, LimiterView, limiter, "limiter";
    limits, limit, LimitView, limit, "limit";
    locks, lock, LockView, lock, "lock";
    transactions, transaction, TransactionView, transaction, "transaction";
    experiments, experiment, ExperimentView, experiment, "experiment";
    load_tests, load_test, LoadTestView, load_test, "load_test";
    metrics, metric, MetricView, metric, "metric";
    alerts, alert, AlertView, alert, "alert";
    phases, phase, PhaseView, phase, "phase";
    changes, change, ChangeView, change, "change";
    change_paths, change_path, ChangePathView, change_path, "change_path";
}

impl<'a> System<'a> {
    /// Applies product defaults and builds the call graph.
    pub fn new(brief: &'a Brief) -> Self {
        let (running, unanswered) = (Running::new(brief).map(Arc::new), Unanswered::new(brief));
        let graph = CallGraph::new(brief, running.as_deref(), &unanswered);
        Self {
            brief,
            graph,
            running,
            unanswered,
            alone: false,
            defers_searches: false,
            simulates: Simulates::Fully,
            sharing: 1,
            is_variant: false,
            memo: Arc::default(),
            searches: Searches::default(),
        }
    }

    /// Like [`Self::new`], reusing the product defaults and the call graph of another `System` of the same brief.
    pub(crate) fn with_graph(brief: &'a Brief, running: Option<Arc<Running>>, graph: CallGraph) -> Self {
        Self {
            brief,
            graph,
            running,
            unanswered: Unanswered::new(brief),
            alone: false,
            defers_searches: false,
            simulates: Simulates::Fully,
            sharing: 1,
            is_variant: false,
            memo: Arc::default(),
            searches: Searches::default(),
        }
    }

    /// The brief as stated, for printing, waivers and edits.
    pub fn written(&self) -> &'a Brief {
        self.brief
    }

    /// The stated values, without defaults.
    pub fn stated(&self) -> Stated<'a, Brief> {
        Stated(self.brief)
    }

    /// The brief with the defaults of the products that it names.
    pub fn used(&self) -> &Brief {
        self.running.as_ref().map_or(self.brief, |r| &r.brief)
    }

    /// An empty list of inputs.
    pub fn trace(&self) -> Provenance {
        Provenance::new()
    }

    /// A call by its number in the file.
    pub fn call_at(&'a self, number: usize) -> Option<CallView<'a>> {
        let (id, raw) = self.used().call.get_index(number)?;
        Some(CallView { world: self, id, raw, at: FieldRef::entity("call", id) })
    }

    /// Every `service`, in file order.
    pub fn services(&'a self) -> impl Iterator<Item = ServiceView<'a>> + 'a {
        Opaque(self.nodes().take(self.brief.service.len()))
    }

    /// One `service` by id.
    pub fn service(&'a self, id: &str) -> Option<ServiceView<'a>> {
        self.node(id).filter(|node| !node.is_store())
    }

    /// The nodes of the call graph: the services, then the stores that calls name.
    pub(crate) fn nodes(&'a self) -> impl Iterator<Item = ServiceView<'a>> + 'a {
        Opaque((0..self.used().service.len()).filter_map(|number| self.service_at(number)))
    }

    pub(crate) fn node(&'a self, id: &str) -> Option<ServiceView<'a>> {
        self.service_at(self.used().service.get_index_of(id)?)
    }

    pub(crate) fn has_store_nodes(&self) -> bool {
        self.used().service.len() > self.brief.service.len()
    }

    /// A node of the call graph by its number, which for a service is that in the file.
    pub fn service_at(&'a self, number: usize) -> Option<ServiceView<'a>> {
        let (id, raw) = self.used().service.get_index(number)?;
        let at = match number.checked_sub(self.brief.service.len()) {
            Some(store) => *self.running.as_ref()?.stores.get(store)?,
            None => FieldRef::entity("service", id),
        };
        Some(ServiceView { world: self, id, raw, at })
    }

    /// The origin that an open question or a skip gives to a field or to a table above it.
    pub fn set_aside(&self, at: &FieldRef) -> Option<Origin> {
        if self.has_store_nodes() && is_only_of_services(at) {
            return Some(Origin::NotApplicable);
        }
        self.unanswered.origin(at)
    }

    /// The clock assumptions.
    pub fn clock(&'a self) -> ClockView<'a> {
        ClockView {
            world: self,
            raw: self.brief.clock.as_ref().unwrap_or(&EMPTY_CLOCK),
            at: FieldRef::single("clock", ""),
        }
    }

    /// The tracing settings.
    pub fn validation(&'a self) -> ValidationView<'a> {
        ValidationView {
            world: self,
            raw: self.brief.validation.as_ref().unwrap_or(&EMPTY_VALIDATION),
            at: FieldRef::single("validation", ""),
        }
    }

    /// The `[brief]` table.
    pub fn head(&'a self) -> HeadView<'a> {
        HeadView {
            world: self,
            raw: self.brief.brief.as_ref().unwrap_or(&EMPTY_HEAD),
            at: FieldRef::single("brief", ""),
        }
    }

    /// Zones and distances.
    pub fn topology(&'a self) -> TopologyView<'a> {
        TopologyView {
            world: self,
            raw: self.brief.topology.as_ref().unwrap_or(&EMPTY_TOPOLOGY),
            at: FieldRef::single("topology", ""),
        }
    }

    /// Every call that a service makes.
    pub fn calls_from(&'a self, service: &str) -> impl Iterator<Item = CallView<'a>> + use<'a> {
        self.calls_at(service, &self.graph.outgoing)
    }

    /// Every call to a service.
    pub fn calls_to(&'a self, service: &str) -> impl Iterator<Item = CallView<'a>> + use<'a> {
        self.calls_at(service, &self.graph.incoming)
    }

    fn calls_at(&'a self, service: &str, lists: &'a [Vec<usize>]) -> impl Iterator<Item = CallView<'a>> + use<'a> {
        let place = self.graph.index.get(service).copied();
        let numbers: &'a [usize] = place.map_or(&[], |p| lists[p].as_slice());
        Opaque(numbers.iter().filter_map(|n| self.used().call.get_index(*n)).map(|(id, raw)| CallView {
            world: self,
            id,
            raw,
            at: FieldRef::entity("call", id),
        }))
    }

    /// The operation named DATASET.OPERATION.
    pub fn operation(&'a self, name: &str) -> Option<OperationView<'a>> {
        let (dataset, operation) = name.split_once('.')?;
        self.dataset(dataset)?.operation(operation)
    }
}

impl<'a> DatasetView<'a> {
    /// Its operations, in file order.
    pub fn operations(&self) -> impl Iterator<Item = OperationView<'a>> + use<'a> {
        let dataset = self.clone();
        Opaque(self.raw.operation.iter().map(move |(id, raw)| OperationView {
            world: dataset.system(),
            id,
            raw,
            at: dataset.at.sub(id),
            dataset: dataset.clone(),
        }))
    }

    pub fn operation(&self, id: &str) -> Option<OperationView<'a>> {
        let (_, id, raw) = self.raw.operation.get_full(id)?;
        Some(OperationView { world: self.system(), id, raw, at: self.at.sub(id), dataset: self.clone() })
    }

    pub fn replication(&self) -> ReplicationView<'a> {
        let raw = self.raw.replication.as_ref().unwrap_or(&EMPTY_REPLICATION);
        ReplicationView { world: self.system(), id: self.id, raw, at: self.at }
    }

    pub fn partitioning(&self) -> PartitioningView<'a> {
        let raw = self.raw.partitioning.as_ref().unwrap_or(&EMPTY_PARTITIONING);
        PartitioningView { world: self.system(), id: self.id, raw, at: self.at }
    }
}

impl<'a> ReplicationView<'a> {
    /// The dataset it belongs to.
    pub fn dataset(&self) -> Option<DatasetView<'a>> {
        self.system().dataset(self.id)
    }
}

/// Whether a field of a service is read from a store whose table lacks it.
fn is_only_of_services(at: &FieldRef) -> bool {
    use brief::record::{Fields, Record};
    let own: &dyn Fields = match at.kind {
        "dataset" if at.sub.is_none() => brief::Dataset::defaults(),
        "cache" => brief::Cache::defaults(),
        "queue" => brief::Queue::defaults(),
        _ => return false,
    };
    // Most fields that are read are those of the replication.
    if at.field.starts_with("replication.") {
        return false;
    }
    let name = at.field.split('.').next().unwrap_or_default();
    brief::Service::defaults().index_of(name).is_some() && own.index_of(name).is_none()
}

/// Names the entity of a finding key: `dataset.orders`.
pub fn entity(kind: &'static str, id: &Id) -> FieldRef {
    FieldRef::entity(kind, id)
}

// The name of earlier releases.
#[doc(hidden)]
pub use self::System as World;
