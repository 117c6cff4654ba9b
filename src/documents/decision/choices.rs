//! The decisions of a design for its decision records, each with the weaker variants that show its reason.

use super::design::Design;
use super::prose::{self, count};
use super::sides::{allowed, needs_quorum, session_limit};
use super::typeset::typeset;
use super::variants::other_system;
use crate::collect::{CollectVec, OptionalList};
use crate::evaluation::rules::Judged;
use crate::evaluation::rules::{CONTRADICTED, Finding, FindingSummary, Topic};
use crate::model::brief::escape::code;
use crate::model::brief::{
    AckLevel, CapStance, Edit, FailureMode, IdempotencyMode, RetryOn, Scheme, Stance, TxnProtocol, UnderPartition,
    Value,
};
use crate::model::system::facts::{CallView, DatasetView, OperationView, region_of};
use crate::model::system::{FieldRef, Provenance, System};

#[derive(Debug, Default)]
pub struct Choice {
    /// The decision in one or two sentences.
    pub text: String,
    /// The reason that the brief states.
    pub(crate) stated: Option<String>,
    /// Ways to weaken it by one step.
    pub(crate) weaker: Vec<Vec<Edit>>,
    /// Path prefixes of the fields that state it.
    pub(crate) fields: Vec<String>,
    /// Whether the recommended change replaces it.
    pub(crate) changes: bool,
    /// The fallback reason, used if weakening it violates no requirement.
    pub(crate) otherwise: String,
}

/// The decisions about all datasets, retries, transactions and locks.
pub(crate) fn every_choice(design: &Design<'_>) -> Vec<Choice> {
    let data = design.system().datasets().flat_map(|d| replicas(&d).into_iter().chain(partition(&d)));
    let all = data.chain(retries(design)).chain(transactions(design.system()));
    all.map(|choice| Choice { changes: to_change(design, &choice), ..choice }).collect_vec()
}

/// Whether the recommended change sets one of the fields of a decision.
fn to_change(design: &Design<'_>, choice: &Choice) -> bool {
    let Some((risk, fix)) = design.risks().first().zip(design.recommended()) else { return false };
    let holds = |path: &str| choice.fields.iter().any(|field| path.starts_with(field.as_str()));
    if fix.edits.is_empty() {
        return risk.lead().paths.first().is_some_and(|at| holds(&at.to_string()));
    }
    fix.edits.iter().any(|edit| holds(edit.path()))
}

/// Where the replicas are: "three zones", "two regions".
fn placement_text(d: &DatasetView<'_>) -> Option<String> {
    let Some(Ok(zones)) = d.replication().zones(&mut Provenance::new()) else { return None };
    let distinct = |names: Vec<&str>| names.into_iter().collect::<std::collections::BTreeSet<_>>().len() as u64;
    let (regions, places) = (
        distinct(zones.iter().map(|z| region_of(z)).collect_vec()),
        distinct(zones.iter().map(AsRef::as_ref).collect_vec()),
    );
    Some(if regions > 1 { prose::counted(regions, "region") } else { prose::counted(places, "zone") })
}

/// Whether the brief says how many replicas a dataset has.
pub(super) fn is_counted(d: &DatasetView<'_>) -> bool {
    let listed = |r: &crate::model::brief::Replication| r.placement.elements().any(|zone| !zone.ends_with('*'));
    d.stated().replication().as_ref().is_some_and(|r| r.n.or(r.voters).is_some() || listed(r))
}

/// "`orders` has three replicas in three zones. A write is acknowledged after two of them have it on disk."
fn replicas(d: &DatasetView<'_>) -> Option<Choice> {
    let (r, name) = (d.replication(), code(d.id));
    let (scheme, n, w) = (r.scheme().value?, r.n().value?, r.w().value?);
    if matches!(scheme, Scheme::ExternalManaged | Scheme::Custom) {
        let text = format!(
            "{name} is replicated by {}.",
            if scheme == Scheme::Custom { "a custom protocol" } else { "its provider" }
        );
        return Some(Choice { text, stated: r.stated().custom_reason().clone(), ..Choice::default() });
    }
    let fields = vec![d.at.field("replication.").to_string()];
    let places =
        placement_text(d).filter(|_| r.stated().placement().is_some()).map_or(String::new(), |p| format!(" in {p}"));
    let default = if is_counted(d) || n == 1 { "" } else { ", unless another number is stated" };
    let mut text = format!("{name} has {}{places}{default}.", prose::counted(n, "replica"));
    let memory = matches!(
        r.ack_level().value,
        Some(AckLevel::LeaderMem | AckLevel::KMem | AckLevel::LeaderReceived | AckLevel::KReceived)
    );
    let kept = if memory { "in memory" } else { "on disk" };
    text += &match scheme {
        _ if n == 1 => String::new(),
        Scheme::LeaderlessQuorum if r.counts_in_region() => {
            let near = d.counted_copies().value.unwrap_or(n);
            format!(" A write is acknowledged by {} of the {} replicas in the client's region.", count(w), count(near))
        }
        Scheme::LeaderlessQuorum => format!(" Any {} of them acknowledge a write.", count(w)),
        Scheme::MultiLeaderLww | Scheme::MultiLeaderVc | Scheme::Crdt => {
            let to = if n == 2 { "to the other" } else { "to the others" };
            let site = if r.spans_regions() { "region" } else { "replica" };
            format!(" Each {site} accepts writes and sends them {to} later.")
        }
        Scheme::SingleLeaderSyncall if w < n => {
            format!(" A write is acknowledged after all in-sync replicas, at least {}, have it {kept}.", count(w))
        }
        _ if w == 1 => format!(" A write is acknowledged as soon as the leader has it {kept}."),
        _ if w == n => format!(" A write is acknowledged after all of them have it {kept}."),
        _ => format!(" A write is acknowledged after {} of them have it {kept}.", count(w)),
    };
    text.extend(super::placement::price(d).map(|price| format!(" {price}")));
    let stated = r.stated().custom_reason().clone();
    Some(Choice {
        text,
        stated,
        weaker: weaker_replication(d),
        fields,
        otherwise: tolerated_loss(d, n),
        ..Choice::default()
    })
}

/// The failure for which a dataset has several replicas: "the loss of a region must be tolerated".
fn tolerated_loss(d: &DatasetView<'_>, n: u64) -> String {
    let places =
        [(FailureMode::RegionLoss, "region"), (FailureMode::ZoneLoss, "zone"), (FailureMode::NodeLoss, "machine")];
    let tolerated = |mode: FailureMode| {
        let stance = d.system().stance_on(mode, &d.at).value;
        let stated = d.system().failures().any(|f| *f.stated().mode() == Some(mode));
        stance.filter(|s| stated && matches!(s, Stance::TolerateTransparent | Stance::TolerateDegraded))
    };
    let found = places.into_iter().find_map(|(mode, name)| Some((name, tolerated(mode)?)));
    found.filter(|_| n > 1).map_or_else(String::new, |(name, stance)| {
        format!(
            "the loss of a {name} must be {}",
            if stance == Stance::TolerateTransparent { "invisible apart from a failover" } else { "tolerated" }
        )
    })
}

/// The design with weaker acknowledgements, and with fewer replicas.
fn weaker_replication(d: &DatasetView<'_>) -> Vec<Vec<Edit>> {
    let r = d.replication();
    let set = |field: &str, value: Value| Edit::set(format!("dataset.{}.replication.{field}", d.id), value);
    let (Some(scheme), Some(n)) = (r.scheme().value, r.n().value) else { return Vec::new() };
    let mut all = Vec::new();
    if scheme.is_consensus() || scheme == Scheme::SingleLeaderSemisync || scheme == Scheme::SingleLeaderSyncall {
        let fewer = Value::from(i64::try_from(n).unwrap_or(3));
        let fenced = set("failover.fence_old", Value::from(true));
        let mut edits = vec![set("scheme", Value::from("single_leader_async")), set("n", fewer), fenced];
        edits.extend(other_system(d).filter(|_| scheme.is_consensus()));
        all.push(edits);
    } else if scheme == Scheme::LeaderlessQuorum {
        all.push(vec![set("w", Value::from(1)), set("r", Value::from(1))]);
    }
    let count = if scheme.is_consensus() { "voters" } else { "n" };
    let left = if n >= 5 { n - 2 } else { 1 };
    if n > 1 {
        let mut edits = vec![set(count, Value::from(i64::try_from(left).unwrap_or(1)))];
        if let Some(places) = r.stated().placement() {
            let kept =
                places.iter().take(usize::try_from(left).unwrap_or(1)).map(|z| Value::from(z.id.text())).collect_vec();
            edits.push(set("placement", Value::Array(kept)));
        }
        all.push(edits);
    }
    all
}

/// The behaviour of both sides of a network partition, from the operations.
fn partition(d: &DatasetView<'_>) -> Option<Choice> {
    // The sides of a managed store are its provider's business.
    if d.is_managed() && !d.replication().spans_regions() {
        return None;
    }
    let (side, both) = ("minority side", "both sides");
    let several = d.system().datasets().count() > 1;
    let of = if several { format!(" of {}", code(d.id)) } else { String::new() };
    let mut groups: Vec<(UnderPartition, Vec<&'static str>)> = Vec::new();
    // An operation without a stated behaviour follows the CAP stance of its dataset.
    let both_accept = d.cap_stance() == Some(CapStance::Ap);
    for o in d.operations() {
        let open = !o.under_partition().stated() && both_accept;
        let by_stance = if o.writes() { UnderPartition::AcceptDiverge } else { UnderPartition::StaleRead };
        let does = allowed(&o, if open { by_stance } else { o.under_partition().value? });
        match groups.iter_mut().find(|(known, _)| *known == does) {
            Some((_, names)) => names.push(o.id.text()),
            None => groups.push((does, vec![o.id.text()])),
        }
    }
    let diverges = groups.iter().any(|(does, _)| *does == UnderPartition::AcceptDiverge);
    let mut told = Vec::new();
    for (does, names) in &groups {
        let names = prose::names(names, 3);
        told.push(match does {
            UnderPartition::Fail => format!("rejects {names}"),
            UnderPartition::StaleRead => format!("may return old data for {names}{}", session_limit(d)),
            UnderPartition::QueueWrite => format!("queues {names}"),
            UnderPartition::AcceptDiverge => format!("accepts {names}"),
        });
    }
    let text = match groups.as_slice() {
        [] => return None,
        [(UnderPartition::Fail, _)] => format!("During a network partition, the {side}{of} rejects reads and writes."),
        _ if diverges => {
            let other = groups.iter().any(|(does, _)| *does == UnderPartition::StaleRead);
            let old =
                if other { format!(", and reads may return old data{}", session_limit(d)) } else { String::new() };
            let to = if several { format!(" to {}", code(d.id)) } else { String::new() };
            format!("During a network partition, {both} accept writes{to}{old}.")
        }
        _ => format!("During a network partition, the {side}{of} {}.", told.join(" and ")),
    };
    let mut weaker = vec![Edit::set(d.at.field("cap_on_partition").to_string(), "AP")];
    for o in d.operations() {
        let what = if o.writes() { "accept_diverge" } else { "stale_read" };
        weaker.push(Edit::set(o.at.field("under_partition").to_string(), what));
    }
    let (weaker, otherwise) = if diverges { (Vec::new(), String::new()) } else { (vec![weaker], quorum_reason(d)) };
    let mut fields = vec![d.at.field("cap_on_partition").to_string()];
    fields.extend(d.operations().map(|o| o.at.field("under_partition").to_string()));
    Some(Choice { text, weaker, fields, otherwise, ..Choice::default() })
}

/// Why the minority side rejects writes, where a quorum decides: "a write needs two of the three replicas".
fn quorum_reason(d: &DatasetView<'_>) -> String {
    let r = d.replication();
    let by_quorum = r.scheme().value.is_some_and(|s| s.is_consensus() || s == Scheme::LeaderlessQuorum);
    match (r.w().value, d.counted_copies().value) {
        (Some(w), Some(n)) if by_quorum && w > 1 => {
            let reads = d.operations().any(|o| o.reads() && needs_quorum(&o));
            let who = if reads { "reads and writes need" } else { "a write needs" };
            format!("{who} {} of the {} replicas", count(w), count(n))
        }
        _ => String::new(),
    }
}

/// The retry policy. `None` if a retry can have a second effect, which is listed as a risk instead.
fn retries(design: &Design<'_>) -> Option<Choice> {
    let system = design.system();
    let unsafe_rule = |f: &&Finding| f.rule.topic == Topic::RetriedWrite || f.rule.id.starts_with("IDM-");
    let at_risk = |c: &CallView<'_>| design.report.open.iter().filter(unsafe_rule).any(|f| f.at.contains(&c.at));
    // A repeated read does no harm.
    let writes = |c: &CallView<'_>| c.stated().operations().is_none() || c.carried().iter().any(OperationView::writes);
    let has_key =
        |c: &CallView<'_>| c.stated().idempotency().as_ref().and_then(|i| i.mode) == Some(IdempotencyMode::Keyed);
    // A client can repeat a request even if the call has no retries of its own.
    let repeats = |c: &CallView<'_>| c.retries() || has_key(c) && c.is_awaited();
    let repeated: Vec<CallView<'_>> = system.calls().filter(|c| repeats(c) && writes(c)).collect_vec();
    if repeated.iter().any(at_risk) {
        return None;
    }
    let certain = |c: &CallView<'_>| {
        let of = c.retry_on().value.unwrap_or_default();
        of.iter()
            .all(|r| matches!(r, RetryOn::ConnectFail | RetryOn::Unavailable | RetryOn::Throttled | RetryOn::Conflict))
    };
    let with_keys: Vec<&CallView<'_>> = repeated.iter().filter(|c| has_key(c)).collect_vec();
    if repeated.is_empty() {
        return None;
    }
    let more = |c: &CallView<'_>| {
        let mut of: Vec<Value> =
            c.retry_on().value.unwrap_or_default().iter().map(|r| Value::from(r.word())).collect_vec();
        of.push(Value::from("timeout"));
        Edit::set(c.at.field("retry_on").to_string(), Value::Array(of))
    };
    let text = if !with_keys.is_empty() {
        let to: Vec<&str> = with_keys.iter().filter_map(|c| Some(c.callee()?.id.text())).collect_vec();
        format!("Calls to {} carry an idempotency key, so that a repeated call is recognised.", prose::names(&to, 3))
    } else if repeated.iter().all(|c| c.retry_on().stated() && certain(c)) {
        "A call is retried only if the first attempt was certainly not executed.".to_owned()
    } else {
        return None;
    };
    let changed: Vec<&CallView<'_>> =
        if with_keys.is_empty() { repeated.iter().collect_vec() } else { with_keys.clone() };
    let mut weaker: Vec<Edit> = changed.iter().map(|c| more(c)).collect_vec();
    weaker.extend(with_keys.iter().map(|c| {
        Edit::set(
            c.at.field("idempotency").to_string(),
            toml::Table::from_iter([("mode".to_owned(), Value::from("none"))]),
        )
    }));
    let held = if with_keys.is_empty() { "retry_on" } else { "idempotency" };
    let fields = changed.iter().map(|c| c.at.field(held).to_string()).collect_vec();
    Some(Choice { text, weaker: vec![weaker], fields, ..Choice::default() })
}

/// Transactions across services, sagas first, and locks.
fn transactions(system: &System<'_>) -> Vec<Choice> {
    let name = |id: &str| code(id.rsplit_once('.').map_or(id, |(_, id)| id));
    let mut all: Vec<Choice> = Vec::new();
    let (sagas, others): (Vec<_>, Vec<_>) = system.transactions().partition(crate::evaluation::rules::saga::is_saga);
    for x in sagas.into_iter().chain(others) {
        let who: Vec<String> = x.stated().participants().elements().map(|p| name(p.id.text())).collect_vec();
        let Some(protocol) = x.stated().protocol().filter(|_| who.len() > 1) else { continue };
        let how = match protocol {
            TxnProtocol::SagaOrchestrated | TxnProtocol::Outbox => format!("an {}", protocol.in_prose()),
            TxnProtocol::SagaChoreo => format!("a {}", protocol.in_prose()),
            _ => protocol.in_prose(),
        };
        let text = format!("{} uses {how} across {}.", code(x.id), prose::list(&who));
        let weaker = vec![vec![Edit::set(x.at.field("protocol").to_string(), "none")]];
        let fields = vec![x.at.field("protocol").to_string()];
        all.push(Choice { text, weaker, stated: justification(system, &x.at), fields, ..Choice::default() });
    }
    for l in system.locks() {
        let Some(token) = l.stated().fencing().as_ref().and_then(|f| f.token) else { continue };
        if token.word() == "none" {
            continue;
        }
        let text = format!("A fencing token stops former holders of the lock {}.", code(l.id));
        let weaker = vec![vec![Edit::set(l.at.field("fencing.token").to_string(), "none")]];
        let fields = vec![l.at.field("fencing").to_string()];
        all.push(Choice { text, weaker, stated: justification(system, &l.at), fields, ..Choice::default() });
    }
    all
}

/// The justification of a waiver about an entity.
fn justification(system: &System<'_>, at: &FieldRef) -> Option<String> {
    let name = at.to_string();
    let about = |finding: &str| finding.split_once('/').is_some_and(|(_, at)| at.split('+').any(|at| at == name));
    let row = system.stated().waiver().iter().find(|w| w.finding.as_ref().is_some_and(|f| about(&f.id)))?;
    row.justification.clone()
}

/// The promises of a design that the new findings of a changed brief break, each in quotation marks.
pub(crate) fn violated(design: &Design<'_>, tried: &Judged<'_>, edits: &[Edit]) -> Vec<String> {
    // Values that the change itself sets are not requirements of the brief.
    let is_set = |at: &FieldRef| edits.iter().any(|edit| edit.path() == at.field("under_partition").to_string());
    let is_own = |key: &FindingSummary| key.rule.topic == Topic::NeedsQuorum && key.at.iter().any(is_set);
    let new: Vec<&FindingSummary> =
        tried.new_problems(design.findings()).filter(|key| !key.guessed && !is_own(key)).collect_vec();
    let broken = design.promises().all().iter().filter(|promise| {
        let is_entity = |at: &FieldRef| (at.kind, at.id) == (promise.at.kind, promise.at.id);
        new.iter().any(|key| match key.rule {
            rule if rule == &CONTRADICTED => key.at.contains(&promise.at),
            rule => rule.breaks.contains(&promise.kind) && key.at.iter().any(is_entity),
        })
    });
    broken.map(|promise| format!("\"{}\"", typeset(design.system(), &promise.text))).collect_vec()
}
