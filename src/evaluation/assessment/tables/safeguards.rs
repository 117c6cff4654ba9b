//! The guardrail and the rollback to suggest with the fix of a risk.

use super::NOT_STATED;
use crate::evaluation::assessment::risks::{Risk, is_unsafe_repeat};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::rules::{Topic, Touches};
use crate::model::brief::Edit;

/// The measurement that the fix must not worsen, and the way back.
pub(crate) fn of(w: &System<'_>, risk: &Risk) -> (String, String) {
    // A target changes nothing in the running system.
    let is_target = |edits: &[Edit]| matches!(edits, [only] if matches!(split(only), Some((.., "rto" | "rpo"))));
    let fix = risk.fix.as_ref().filter(|fix| fix.touches != Touches::Promise && !is_target(&fix.edits));
    let Some(fix) = fix else { return Default::default() };
    let unknown = || NOT_STATED.to_owned();
    let edits = fix.plain_edits(w.written());
    (guardrail(w, risk, &edits).unwrap_or_else(unknown), rollback(w, risk, &edits).unwrap_or_else(unknown))
}

/// The kind of entity that an edit changes, its name and the field.
fn split(edit: &Edit) -> Option<(&str, &str, &str)> {
    let mut steps = edit.path().splitn(3, '.');
    Some((steps.next()?, steps.next()?, steps.next().unwrap_or_default()))
}

fn guardrail(w: &System<'_>, risk: &Risk, edits: &[Edit]) -> Option<String> {
    let at = risk.lead().at.first()?;
    let (kind, id, field) = edits.first().and_then(split).unwrap_or((at.kind, at.name(), ""));
    Some(match kind {
        "call" if field == "timeout" => "timeouts of this call".to_owned(),
        "call" if field.starts_with("idempotency") => "errors of this call".to_owned(),
        "call" => format!("error rate of {}", w.call(id)?.caller()?.id),
        "workload" if field == "pinned" => "load of each region".to_owned(),
        "queue" if is_unsafe_repeat(risk.lead()) => "each message has exactly one effect".to_owned(),
        "queue" => format!("age of the oldest message in {id}"),
        "transaction" => "age of the oldest unfinished change".to_owned(),
        "dataset" if risk.lead().rule.topic == Topic::Partitioning => "load of each partition".to_owned(),
        "dataset" if field.starts_with("backup") => "age of the latest backup".to_owned(),
        "dataset" if field.contains("read") => format!("read latency and load of {id}"),
        "dataset" if risk.lead().at[0].sub.is_some() => format!("errors and latency of {id}"),
        "dataset" => format!("errors and latency of writes to {id}"),
        "cache" => format!("load of the store behind {id}"),
        "lock" => "rejected writes of its holders".to_owned(),
        "flow" | "invariant" => "no violation of the invariant in the data".to_owned(),
        "move" if field == "log_retention" => "free space for the log".to_owned(),
        "service" | "shed" => format!("errors and latency of {id}"),
        _ => return None,
    })
}

fn rollback(w: &System<'_>, risk: &Risk, edits: &[Edit]) -> Option<String> {
    let (kind, _, field) = edits.first().and_then(split).unwrap_or((risk.lead().at.first()?.kind, "", ""));
    let old = |edit: &Edit| {
        let old = w.written().get(edit.path())?;
        // A number without a unit does not say what it is.
        let number = old.as_integer().zip(split(edit)).map(|(number, (.., field))| match field {
            "replicas" => crate::text::count(number, "instance"),
            "attempts" | "consumers" | "partitions" => crate::text::count(number, field.trim_end_matches('s')),
            _ => format!("the present value, {number}"),
        });
        number.or_else(|| old.as_str().filter(|text| text.starts_with(char::is_numeric)).map(str::to_owned))
    };
    Some(match edits {
        _ if kind == "transaction" => "drain the outbox, then revert the code".to_owned(),
        _ if field.starts_with("idempotency") || matches!(kind, "flow" | "invariant" | "lock") => {
            "revert the code".to_owned()
        }
        _ if kind == "phase" || edits.iter().any(|edit| moves_data(w, edit)) => return None,
        [] => return None,
        _ if edits.iter().any(|edit| adds_replicas(w, edit)) => {
            "restore the present settings, then remove the new replicas".to_owned()
        }
        [only] if old(only).is_some() => format!("restore {}", old(only)?),
        _ => "restore the present settings".to_owned(),
    })
}

/// A new key or another store moves data, which has no general way back. One leader can change how long it waits.
fn moves_data(w: &System<'_>, edit: &Edit) -> bool {
    let Some((_, id, field)) = split(edit) else { return false };
    if field != "replication.scheme" {
        return ["product", "scheme", "shard_key", "shards"].iter().any(|end| field.ends_with(end));
    }
    let old = w.dataset(id).and_then(|d| d.replication().scheme().value);
    let has_leader =
        matches!(edit, Edit::Set { value, .. } if value.as_str().is_some_and(|new| new.starts_with("single_leader")));
    !(has_leader && old.is_some_and(|old| old.is_single_leader() || old == Scheme::None))
}

fn adds_replicas(w: &System<'_>, edit: &Edit) -> bool {
    let (Some((_, id, "replication.n")), Edit::Set { value, .. }) = (split(edit), edit) else { return false };
    let old = w.dataset(id).and_then(|d| d.replication().n().value);
    value.as_integer().and_then(|n| u64::try_from(n).ok()) > old
}
