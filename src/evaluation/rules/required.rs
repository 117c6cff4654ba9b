//! The answers that a brief is asked for: every field of need H of every entity, where its condition holds. Required
//! are the essential ones, and those that an open point waits for; the rest is optional.

use std::cell::{LazyCell, OnceCell};
use std::sync::LazyLock;

use foldhash::HashSet;

use super::essential::is_essential;
use crate::collect::{CollectVec, OptionalList};
#[allow(clippy::wildcard_imports)]
use crate::model::brief::model::*;
use crate::model::brief::record::{Field, Need, Record, Slot, Ty};
use crate::model::brief::{Brief, Id, Or};
use crate::model::system::{FieldRef, Origin, System};

/// A field that the brief needs, and whether it is there.
#[derive(Debug, Clone, PartialEq)]
pub struct Required {
    /// The field.
    pub path: String,
    /// Stated, or skipped as not applicable.
    pub met: bool,
    /// The typical value, with its source; empty if there is none.
    pub usual: &'static str,
}

/// A required field as the walk finds it, before its path is formatted.
#[derive(Debug, Clone)]
pub(super) struct RequestedField {
    /// The field.
    pub at: FieldRef,
    /// Stated, or skipped as not applicable.
    pub met: bool,
    /// The typical value.
    pub usual: &'static str,
}

/// The fields that open points wait for, and the tables that hold them.
#[derive(Debug, Default)]
pub(crate) struct Awaited(HashSet<FieldRef>);

impl FromIterator<FieldRef> for Awaited {
    fn from_iter<I: IntoIterator<Item = FieldRef>>(fields: I) -> Self {
        let with_tables =
            |at: FieldRef| at.field.match_indices('.').map(move |(end, _)| at.field(&at.field[..end])).chain([at]);
        Self(fields.into_iter().flat_map(with_tables).collect())
    }
}

impl RequestedField {
    pub fn is_required(&self, w: &System<'_>, awaited: &Awaited) -> bool {
        is_essential(&self.at) && !moot(w, &self.at) || awaited.0.contains(&self.at)
    }
}

/// Whether an essential field does not apply to this entity.
fn moot(w: &System<'_>, at: &FieldRef) -> bool {
    let id = at.id.as_deref().unwrap_or_default();
    match (at.kind, at.field) {
        ("call", "timeout" | "attempts") => w.call(id).is_some_and(|c| *c.stated().r#async() == Some(true)),
        // The queue states what its consumer does with a repetition.
        ("call", "idempotency") => w.call(id).is_some_and(|c| c.stated().queue().is_some()),
        ("dataset", "idempotent") => !w
            .calls()
            .any(|c| c.stated().queue().is_none() && c.stated().idempotency().is_none() && c.retry().attempts > 1),
        // A plain write has the guarantee that its readers ask for.
        ("dataset", "consistency") => w.dataset(id).is_some_and(|d| {
            let is_write = at.sub.and_then(|own| d.operation(&own)).is_some_and(|o| !o.reads());
            is_write && d.operations().any(|o| o.reads() && o.stated().consistency().is_some())
        }),
        ("dataset", "rpo" | "rto") => w.cache(id).is_some() && w.dataset(id).is_some_and(|d| d.is_cache()),
        ("risk", "text") => w
            .stated()
            .risk()
            .get(id)
            .is_some_and(|own| own.headline.is_some() || own.findings.is_some() || own.checks.is_some()),
        // The checks of a risk show whether it needs a decision.
        ("risk", "mitigation") => {
            at.id.is_some_and(|id| w.written().has_decided(id))
                || w.stated().risk().get(id).is_some_and(|own| own.checks.is_some())
        }
        // Objectives are goals that can be measured.
        ("goal", "") => !w.stated().slo().is_empty(),
        ("dataset", "partitioning.shard_key")
            if w.dataset(id)
                .is_some_and(|d| d.partitioning().shards().value == Some(1) && d.partitioning().shards().stated()) =>
        {
            true
        }
        // The product splits the data over its nodes by itself.
        ("dataset", "partitioning.shards") if w.dataset(id).is_some_and(|d| d.splits_itself()) => true,
        // The capacity of an unsharded store is stated as that of its only shard.
        ("dataset", "partitioning.shard_key" | "partitioning.shards") => w.dataset(id).is_some_and(|d| {
            let bare = |p: &Partitioning| Partitioning { shard_cap: None, ..p.clone() } == Partitioning::default();
            d.stated().partitioning().as_ref().is_some_and(|p| p.shard_cap.is_some() && bare(p))
        }),
        ("dataset", "invariants") => w.dataset(id).is_some_and(|d| d.has_flow_invariants()),
        ("dataset", "replication.n") => w.dataset(id).is_some_and(|d| d.is_managed()),
        // The acknowledgements of a broker decide these, and one replica leaves no choice.
        ("dataset", "cap_on_partition" | "pacelc_else" | "degraded_mode") => w.dataset(id).is_some_and(|d| {
            d.is_broker()
                || w.queue(id).is_some()
                || w.cache(id).is_some() && d.is_cache()
                || d.replication().scheme().value == Some(Scheme::None)
                || d.replication().n().value == Some(1)
        }),
        _ => false,
    }
}

fn listed(w: &System<'_>, wanted: impl Fn(&RequestedField) -> bool) -> Vec<Required> {
    let mut out = Vec::new();
    each(w, true, &mut |a| {
        out.extend(wanted(&a).then(|| Required { path: a.at.to_string(), met: a.met, usual: a.usual }));
    });
    out
}

/// Every field that a brief is asked for, required or not, in the order of the format.
pub(crate) fn asked(w: &System<'_>) -> Vec<Required> {
    listed(w, |_| true)
}

/// The fields that the document cannot do without, in the order of the format.
pub fn required(w: &System<'_>) -> Vec<Required> {
    required_for(w, &Awaited::default())
}

/// The same with the fields that open points wait for.
pub(crate) fn required_for(w: &System<'_>, awaited: &Awaited) -> Vec<Required> {
    listed(w, |a| a.is_required(w, awaited))
}

/// The paths of the essential fields that are neither stated nor skipped.
pub fn unmet(w: &System<'_>) -> Vec<String> {
    unanswered(w, &Awaited::default()).0
}

/// The paths of the fields that are neither stated nor skipped: the required ones, and the optional ones.
pub(crate) fn unanswered(w: &System<'_>, awaited: &Awaited) -> (Vec<String>, Vec<String>) {
    let (mut required, mut optional) = (Vec::new(), Vec::new());
    each(w, false, &mut |a| {
        if a.is_required(w, awaited) { &mut required } else { &mut optional }.push(a.at.to_string());
    });
    (required, optional)
}

/// Visits every field that a brief is asked for, in the order of the format; with `all` those that are met as well.
pub(super) fn each(w: &System<'_>, all: bool, found: &mut dyn FnMut(RequestedField)) {
    for kind in ["goal", "workload", "slo", "failure", "dataset", "service"] {
        if !w.written().has(kind) {
            let at = FieldRef::single(kind, "");
            let met = skipped(w, &at);
            if all || !met {
                found(RequestedField { at, met, usual: "" });
            }
        }
    }
    let mut walk = Walk { w, all, retried: OnceCell::new(), found };
    walk.record(&PLAN, &FieldRef::single("", ""), w.used());
    let measured = w.stated().goal().values().any(|g| g.checks.is_some() || g.measure.is_some() && g.target.is_some());
    if !measured && let Some((id, goal)) = w.stated().goal().iter().next() {
        let field = if goal.measure.is_some() { "target" } else { "measure" };
        found(RequestedField { at: FieldRef::entity("goal", id).field(field), met: false, usual: "" });
    }
}

/// The state of a brief: "draft" while it has errors or missing answers, else "honest" or "approved".
pub fn state(w: &System<'_>, open_errors: usize) -> &'static str {
    if open_errors > 0 || !unmet(w).is_empty() {
        return "draft";
    }
    let approval = w.stated().brief().as_ref().and_then(|b| b.approval.as_ref());
    if approval.is_some_and(|a| a.by.is_some() && a.on.is_some()) { "approved" } else { "honest" }
}

/// Whether a field is marked as not applicable.
pub(super) fn skipped(w: &System<'_>, at: &FieldRef) -> bool {
    let path = LazyCell::new(|| at.to_string());
    let skips = w.stated().skipped().iter().filter(|s| s.reason == Some(SkippedReason::NotApplicable));
    let mut skips = skips.filter_map(|s| Some(s.path.as_ref()?.id.text())).filter(|p| p.starts_with(at.kind));
    skips.any(|p| path.strip_prefix(p).is_some_and(|rest| rest.is_empty() || rest.starts_with('.')))
}

/// The requested fields of a record, computed once from the field tables. Most fields are never requested.
struct Node {
    /// The place of the field in its table.
    place: usize,
    field: &'static Field,
    /// The field below its entity: `replication.w`.
    path: &'static str,
    what: NodeKind,
}

enum NodeKind {
    /// A field that must be stated when its condition holds.
    Field,
    /// Entities, each with its requested fields.
    Entities(Vec<Node>),
    /// A table and its requested fields. If the table is absent, its main field, if any, represents it.
    Table { inner: Vec<Node>, main: Option<(&'static str, &'static str)> },
}

static PLAN: LazyLock<Vec<Node>> = LazyLock::new(|| plan(Brief::fields(), "", 0));

/// Tables that are asked for field by field; others are one answer.
const TABLES: [&str; 6] = ["brief", "clock", "topology", "validation", "replication", "partitioning"];

/// `depth` counts the entities around a record: 0 for the file, 1 for a dataset, 2 for its operation.
fn plan(fields: &'static [Field], above: &str, depth: u8) -> Vec<Node> {
    let node = |(place, field): (usize, &'static Field)| {
        let path = LazyCell::new(|| {
            if above.is_empty() { field.name } else { Id::from(format!("{above}.{}", field.name)).text() }
        });
        let what = match (field.ty)() {
            Ty::Map(_) if field.name == "notes" => return None,
            Ty::Map(inner) => NodeKind::Entities(plan(inner, "", depth + 1)),
            // Overrides of one operation are optional.
            Ty::Record(_) if depth > 1 && TABLES.contains(&field.name) => return None,
            Ty::Record(inner) if TABLES.contains(&field.name) => {
                let main = match field.name {
                    "replication" => Some("scheme"),
                    "partitioning" => Some("shards"),
                    _ => None,
                };
                let usual = |main: &str| inner.iter().find(|f| f.name == main).map_or("", |f| f.suggested);
                let main = main.map(|m| (Id::from(format!("{}.{m}", *path)).text(), usual(m)));
                // A table of the file is an entity itself.
                NodeKind::Table { inner: plan(inner, if depth == 0 { "" } else { *path }, depth.max(1)), main }
            }
            _ if field.need == Need::H && field.name != "schema" && field.name != "notes" => NodeKind::Field,
            _ => return None,
        };
        if matches!(&what, NodeKind::Entities(inner) if inner.is_empty()) {
            return None;
        }
        Some(Node { place, field, path: *path, what })
    };
    // Types take time to build, and most fields are optional values.
    let matters = |(_, f): &(usize, &Field)| f.need == Need::H || f.repeated || TABLES.contains(&f.name);
    fields.iter().enumerate().filter(matters).filter_map(node).collect_vec()
}

struct Walk<'a, 'w, 'f> {
    w: &'a System<'w>,
    /// Whether to visit fields that are met as well.
    all: bool,
    /// The operations that retried calls carry, computed on first use.
    retried: OnceCell<HashSet<(usize, usize)>>,
    found: &'f mut dyn FnMut(RequestedField),
}

impl Walk<'_, '_, '_> {
    /// `entity` is what the record belongs to; nothing has a kind at the top of the file.
    fn record(&mut self, nodes: &'static [Node], entity: &FieldRef, slot: &dyn Slot) {
        for node in nodes {
            let Some(child) = slot.at(node.place) else { continue };
            match &node.what {
                NodeKind::Entities(inner) => {
                    for (id, one) in child.entities() {
                        let at = match &entity.id {
                            None => FieldRef::entity(node.field.name, id),
                            Some(_) => entity.sub(id),
                        };
                        self.record(inner, &at, one);
                    }
                }
                NodeKind::Table { inner, main } => {
                    let inside = if entity.kind.is_empty() { FieldRef::single(node.field.name, "") } else { *entity };
                    match main {
                        _ if child.is_set() => self.record(inner, &inside, child),
                        // The main field represents an absent table.
                        Some((path, usual)) => {
                            if self.needed(entity, node) {
                                let met = skipped(self.w, &entity.field(node.path));
                                if self.all || !met {
                                    (self.found)(RequestedField { at: entity.field(path), met, usual });
                                }
                            }
                        }
                        None => inner.iter().for_each(|n| self.field(&inside, n, false)),
                    }
                }
                NodeKind::Field => self.field(entity, node, child.is_set()),
            }
        }
    }

    fn field(&mut self, entity: &FieldRef, node: &'static Node, set: bool) {
        if (set && !self.all) || !self.needed(entity, node) {
            return;
        }
        let at = if entity.kind.is_empty() { FieldRef::single(node.path, "") } else { entity.field(node.path) };
        let met = set || skipped(self.w, &at);
        if self.all || !met {
            (self.found)(RequestedField { at, met, usual: node.field.suggested });
        }
    }

    /// Whether the condition under which a field is needed holds. Conditions that only a person can know (such as "if a
    /// driver retries") and inputs of single rules ("for capacity rules") do not make a field required.
    fn needed(&self, entity: &FieldRef, node: &Node) -> bool {
        let (w, field) = (self.w, node.field);
        if entity.kind == "service" && field.name != "availability" && external(w, entity) {
            return false;
        }
        let id: &str = entity.id.as_deref().unwrap_or_default();
        // Values that follow from other answers are not asked for.
        let follows = match (entity.kind, field.name) {
            ("dataset", "rejoin" | "in_sync" | "sync_degrade" | "failover") => w
                .dataset(id)
                .and_then(|d| *d.stated().product())
                .is_some_and(crate::model::brief::StoreProduct::is_hosted),
            ("service", "util_peak") => w.service(id).is_some_and(|s| s.util_from_load().is_some()),
            ("call", "client_avail_dependency" | "critical") => {
                w.call(id).is_some_and(|c| c.dependency_from_fallback().is_some())
            }
            _ => false,
        };
        if follows {
            return false;
        }
        if field.when.is_empty() {
            return true;
        }
        let many_regions = w.stated().region().len() > 1;
        match (entity.kind, field.name) {
            ("call", name) => w.call(id).is_some_and(|c| match name {
                "retry_budget" | "backoff" => c.retry().attempts > 1,
                "idempotency" => {
                    c.retry().attempts > 1 && c.carried().iter().any(crate::model::system::facts::OperationView::writes)
                }
                "queue" => c.kind() == crate::model::system::callees::EdgeKind::Message,
                _ => false,
            }),
            ("slo", _) => w.slo(id).is_some_and(|s| *s.stated().sli() == Some(Sli::Latency)),
            ("clock", "max_pause") => leases(w),
            ("clock", "skew_bound") => {
                leases(w)
                    || w.datasets()
                        .any(|d| clocked(d.replication().version_source().value, *d.stated().conflict_policy()))
            }
            ("region", _) => many_regions && w.stated().topology().as_ref().is_none_or(|t| t.rtt.is_none()),
            ("topology", "rtt") => {
                many_regions && w.stated().region().values().any(|r| r.lat.is_none() || r.lon.is_none())
            }
            ("dataset", "idempotent") => self.repeats(entity),
            ("dataset", name) => w.dataset(id).is_some_and(|d| dataset(w, &d, node.path, name)),
            ("service", "placement") => {
                w.tolerates(FailureMode::ZoneLoss, entity) || w.tolerates(FailureMode::RegionLoss, entity)
            }
            ("service", "availability") => {
                w.calls_to(id).any(|c| *c.stated().critical() != Some(false) && *c.stated().r#async() != Some(true))
            }
            ("service", "local_copy") => w.service(id).is_some_and(|s| {
                !matches!(*s.stated().role(), None | Some(ServiceRole::Request | ServiceRole::Client))
            }),
            ("queue", _) => w.queue(id).is_some_and(|q| q.delivery().value == Some(Delivery::AtLeastOnce)),
            ("cache", _) => true,
            ("shed", _) => matches!(w.head().criticality().value, Some(Tier::Tier0 | Tier::Tier1)),
            ("lock", _) => w.lock(id).is_some_and(|l| l.purpose().value == Some(LockPurpose::Correctness)),
            ("transaction", "steps") => matches!(
                w.transaction(id).and_then(|t| *t.stated().protocol()),
                Some(TxnProtocol::SagaOrchestrated | TxnProtocol::SagaChoreo | TxnProtocol::Tcc)
            ),
            ("alert", "runbook") => w.alert(id).is_some_and(|a| *a.stated().severity() == Some(AlertSeverity::Page)),
            ("change", _) => {
                w.change(id).is_some_and(|c| c.touches().value.is_some_and(|t| t.contains(&Touches::Quorum)))
            }
            ("experiment" | "metric", _) => field.name == "failure",
            _ => false,
        }
    }

    /// Whether an operation writes and a retried call carries it.
    fn repeats(&self, operation: &FieldRef) -> bool {
        let (Some(dataset), Some(id)) = (&operation.id, &operation.sub) else { return false };
        let written = self.w.dataset(dataset).and_then(|d| d.operation(id)).is_some_and(|o| o.writes());
        written && self.retried.get_or_init(|| retried(self.w)).contains(&(dataset.address(), id.address()))
    }
}

/// The operations that retried calls carry: stated, else those of the datasets of the callee.
fn retried(w: &System<'_>) -> HashSet<(usize, usize)> {
    let mut found = HashSet::default();
    let mut callees = vec![false; w.graph.services.len()];
    for c in w.calls().filter(|c| c.retry().attempts > 1) {
        match c.stated().operations() {
            Some(named) => {
                let all = named.iter().filter_map(|o| w.operation(o));
                found.extend(all.map(|o| (o.dataset.id.address(), o.id.address())));
            }
            None if w.set_aside(&c.at.field("operations")) == Some(Origin::NotApplicable) => {}
            None => {
                if let Some(place) = c.stated().to().as_ref().and_then(|to| w.graph.index.get(&to.id)) {
                    callees[*place] = true;
                }
            }
        }
    }
    for (service, _) in w.used().service.values().zip(callees).filter(|(_, carried)| *carried) {
        for d in service.datasets.elements().filter_map(|d| w.dataset(d)) {
            found.extend(d.operations().map(|o| (d.id.address(), o.id.address())));
        }
    }
    found
}

/// Whether another company runs what a field belongs to.
pub(super) fn external(w: &System<'_>, at: &FieldRef) -> bool {
    let service = at.id.as_ref().filter(|_| at.kind == "service").and_then(|id| w.service(id));
    service.is_some_and(|s| s.is_external())
}

fn leases(w: &System<'_>) -> bool {
    !w.stated().lock().is_empty()
        || w.datasets().any(|d| d.replication().read_path().value == Some(ReadPath::LeaderLease))
}

fn clocked(source: Option<VersionSource>, policy: Option<ConflictPolicy>) -> bool {
    policy == Some(ConflictPolicy::Lww)
        || matches!(
            source,
            Some(
                VersionSource::ClientClock
                    | VersionSource::ServerClock
                    | VersionSource::Hlc
                    | VersionSource::Tso
                    | VersionSource::Truetime
            )
        )
}

fn dataset(w: &System<'_>, d: &crate::model::system::facts::DatasetView<'_>, path: &str, name: &str) -> bool {
    let r = d.replication();
    let scheme = r.scheme();
    let known = scheme.origin == Origin::Stated;
    let s = scheme.value.unwrap_or(Scheme::ConsensusRaft);
    let leaderless = s == Scheme::LeaderlessQuorum;
    let ap = *d.stated().cap_on_partition() == Some(CapStance::Ap);
    let replicated = path.starts_with("replication.");
    match name {
        "staleness_bound" => d.operations().any(|o| {
            matches!(o.claimed().value, Some(Consistency::Session(_) | Consistency::Bounded(_)))
                || o.claimed().value.is_some_and(|c| c.is(Level::Eventual))
        }),
        "reconcile" | "concurrent_writers" => ap,
        "conflict_policy" => d.concurrent_writers().value == Some(ConcurrentWriters::Many),
        "backup" => d.system_of_record().value == Some(true) && !d.is_broker(),
        "partitioning" => false,
        "scheme" => d.partitioning().shards().value.is_some_and(|n| n > 1),
        _ if !replicated || !known => false,
        "voters" => s.is_consensus(),
        "n" => !s.is_consensus() && s != Scheme::None,
        "r" | "w" => leaderless && d.replication().stated().quorum().is_none(),
        "sloppy_quorum" | "read_repair" => leaderless,
        "quorum_scope" => leaderless && w.stated().region().len() > 1,
        "failover" => s.is_single_leader(),
        "version_source" => s.is_multi_writer() && s != Scheme::Crdt,
        "k" | "sync_degrade" => s == Scheme::SingleLeaderSemisync,
        "in_sync" => matches!(s, Scheme::SingleLeaderSemisync | Scheme::SingleLeaderSyncall),
        "acks" => {
            d.stated().replication().as_ref().and_then(|r| r.in_sync.as_ref()).and_then(|i| i.set)
                == Some(InSyncSet::Dynamic)
        }
        "session_token" => r.read_path().value == Some(ReadPath::FollowerSession),
        "async_lag" => {
            s == Scheme::SingleLeaderAsync || matches!(s, Scheme::MultiLeaderLww | Scheme::MultiLeaderVc | Scheme::Crdt)
        }
        "rejoin" => s.is_consensus() || leaderless,
        "custom_reason" => matches!(s, Scheme::Custom | Scheme::ConsensusCustom),
        _ => false,
    }
}

/// The experiment, or list of them, behind an `Or` field.
pub fn tests_of(
    field: &Or<
        crate::model::brief::refs::Ref<crate::model::brief::refs::ToFailure>,
        Vec<crate::model::brief::refs::Ref<crate::model::brief::refs::ToFailure>>,
    >,
) -> Vec<String> {
    match field {
        Or::A(one) => vec![one.to_string()],
        Or::B(many) => many.iter().map(ToString::to_string).collect_vec(),
    }
}
