//! The change list that follows from the decisions of a brief: one row for each store, queue and service.

use crate::collect::CollectVec;
use crate::model::brief::{Brief, Edit, FailoverMode, IdempotencyMode, Sli, TxnProtocol};
use crate::model::system::System;
use crate::model::system::facts::{DatasetView, ServiceView};
use crate::text::{clip::clip, count, join};

/// With more parts of one kind, they share a row.
const MOST_ROWS: usize = 4;
/// The longest text of a change.
const LONGEST: usize = 200;

/// One row for each difference between today and the target, with the gate and the rollback of its phase.
fn of_difference(brief: &Brief) -> Vec<Edit> {
    let mut out = Vec::new();
    for (number, row) in (1..).zip(crate::model::brief::states::Timeline::new(brief).rows()) {
        let of_phase = |field: &str| brief.get(&format!("phase.{}.{field}", row.phase?));
        let fields = [
            ("target", Some([vec![row.name().to_owned()], row.files.clone()].concat().into())),
            ("phase", row.phase.map(|id| id.text().into())),
            ("guardrail", of_phase("exit_gate")),
            ("rollback", of_phase("rollback.how")),
        ];
        out.extend(
            fields
                .into_iter()
                .filter_map(|(field, value)| Some(Edit::set(format!("change.step-{number}.{field}"), value?))),
        );
    }
    out
}

pub(super) fn edits(brief: &Brief) -> Vec<Edit> {
    if brief.is_of_change() {
        return of_difference(brief);
    }
    let system = System::new(brief);
    let objective = system.slos().find(|slo| *slo.stated().sli() == Some(Sli::Availability));
    let available = match objective.and_then(|slo| *slo.stated().objective()) {
        Some(objective) => format!("{objective} of the requests succeed"),
        None => "no more requests fail than before".to_owned(),
    };
    let stores = system.datasets().filter(|d| system.queue(d.id).is_none());
    let (managed, own): (Vec<_>, Vec<_>) = stores.partition(crate::model::system::facts::DatasetView::is_managed);
    let [managed, stores] = [managed, own].map(|all| all.iter().map(|d| (d.id.to_string(), store(d))).collect_vec());
    let queues = system.queues().map(|q| {
        let limit = q.stated().max_receives().and_then(|most| most.value().copied());
        let replicas = system.dataset(q.id).map(|d| store(&d)).unwrap_or_default();
        (
            q.id.to_string(),
            replicas.into_iter().chain(limit.map(|most| format!("at most {most} deliveries"))).collect_vec(),
        )
    });
    let services = system.services().filter(|s| !s.is_external()).map(|s| (s.id.to_string(), service(&system, &s)));
    let mut out = Vec::new();
    rows("set-up", "stores", stores, "infra", "a failover drill succeeds before it gets traffic", &mut out);
    rows("provision", "stores", managed, "infra", "a load test at the peak rate stays within its quotas", &mut out);
    rows("create", "queues", queues.collect_vec(), "infra", "the age of the oldest message does not grow", &mut out);
    let others = out.len();
    rows("release", "services", services.collect_vec(), "code", &available, &mut out);
    // A release is rolled back as its phases are.
    if let Some(how) = brief.phase.values().find_map(|phase| phase.rollback.as_ref()?.how.as_deref()) {
        let releases = out[others..].iter().filter_map(|edit| edit.path().strip_suffix(".target"));
        let rollbacks: Vec<Edit> = releases.map(|change| Edit::set(format!("{change}.rollback"), how)).collect_vec();
        out.extend(rollbacks);
    }
    out
}

/// Each part comes with the decisions about it.
fn rows(verb: &str, many: &str, parts: Vec<(String, Vec<String>)>, kind: &str, guardrail: &str, out: &mut Vec<Edit>) {
    let mut row = |id: String, target: Vec<String>, decisions: &[String]| {
        let at = |field: &str| format!("change.{}.{field}", id.trim_end_matches('-'));
        out.extend([
            Edit::set(at("target"), target),
            Edit::set(at("kind"), kind),
            Edit::set(at("guardrail"), guardrail),
        ]);
        let with = if decisions.is_empty() { String::new() } else { format!(" with {}", decisions.join("; ")) };
        out.push(Edit::set(at("after"), clip(&format!("{}{with}", verb.replace('-', " ")), LONGEST - 1)));
    };
    let id = |name: &str| format!("{verb}-{name}").chars().take(60).collect();
    if parts.len() > MOST_ROWS {
        return row(id(many), parts.into_iter().map(|(name, _)| name).take(50).collect_vec(), &[]);
    }
    for (name, decisions) in parts {
        row(id(&name), vec![name], &decisions);
    }
}

fn store(d: &DatasetView<'_>) -> Vec<String> {
    let Some(r) = d.stated().replication().as_ref() else { return Vec::new() };
    let shards = d.stated().partitioning().as_ref().and_then(|p| p.shards).filter(|shards| *shards > 1);
    let fails_over = r.failover.as_ref().is_some_and(|failover| failover.mode == Some(FailoverMode::Auto));
    let replicas = r.n.or(r.voters).map(|n| count(n as usize, "replica"));
    let shards = shards.map(|n| count(n as usize, "shard"));
    [replicas, shards, fails_over.then(|| "automatic failover".to_owned())].into_iter().flatten().collect_vec()
}

fn service(system: &System<'_>, s: &ServiceView<'_>) -> Vec<String> {
    let own = system
        .calls()
        .filter(|c| c.stated().from().as_ref().is_some_and(|from| from.id == *s.id))
        .filter(|c| c.stated().queue().is_none())
        .collect_vec();
    let callees = |has: &dyn Fn(&crate::model::system::facts::CallView<'_>) -> bool, what: &str| {
        let names = own.iter().filter(|c| has(c)).filter_map(|c| Some(c.stated().to().as_ref()?.id)).collect_vec();
        (!names.is_empty()).then(|| format!("{what} {}", join(&names, "and")))
    };
    let is_keyed = |mode: Option<IdempotencyMode>| mode == Some(IdempotencyMode::Keyed);
    let brief = system.written();
    let has_outbox = brief.transaction.get(s.id).is_some_and(|t| t.protocol == Some(TxnProtocol::Outbox));
    let mut read = brief.queue.values().filter(|q| q.on.as_deref() == Some(s.id));
    let detects = read.any(|q| is_keyed(q.idempotency.as_ref().and_then(|i| i.mode)));
    let zones = s.stated().placement().as_ref().map_or(0, |placement| system.zones_of(placement).len());
    [
        (zones > 1).then(|| format!("instances in {zones} zones")),
        callees(&|c| c.stated().timeout().is_some(), "a timeout for"),
        callees(&|c| is_keyed(c.stated().idempotency().as_ref().and_then(|i| i.mode)), "idempotency keys for"),
        has_outbox.then(|| "an outbox".to_owned()),
        detects.then(|| "detection of duplicate messages".to_owned()),
    ]
    .into_iter()
    .flatten()
    .collect_vec()
}
