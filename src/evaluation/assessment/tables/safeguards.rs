//! The guardrail and the rollback to suggest with the fix of a risk.

use super::Cell;
use crate::evaluation::assessment::risks::{Risk, is_unsafe_repeat};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::rules::{Effort, Topic, Touches};
use crate::model::brief::Edit;

pub(crate) struct Safeguards {
    /// The measurement that the fix must not worsen.
    pub guardrail: Cell,
    pub rollback: Cell,
}

/// `None` for a new target, which changes nothing in the running system.
pub(crate) fn of(w: &System<'_>, risk: &Risk) -> Option<Safeguards> {
    let is_target = |edits: &[Edit]| matches!(edits, [only] if matches!(split(only), Some((.., "rto" | "rpo"))));
    let fix = risk.fix.as_ref().filter(|fix| fix.touches != Touches::Promise && !is_target(&fix.edits))?;
    let edits = fix.plain_edits(w.written());
    Some(Safeguards {
        guardrail: Cell::stated(guardrail(w, risk, &edits)),
        rollback: Cell::stated(rollback(w, risk, &edits, fix.effort() >= Some(Effort::MostlyCode))),
    })
}

/// The kind of entity that an edit changes, its name and the field.
fn split(edit: &Edit) -> Option<(&str, &str, &str)> {
    let mut steps = edit.path().splitn(3, '.');
    Some((steps.next()?, steps.next()?, steps.next().unwrap_or_default()))
}

fn guardrail(w: &System<'_>, risk: &Risk, edits: &[Edit]) -> Option<Phrase> {
    let at = risk.lead().at.first()?;
    let (kind, id, field) = edits.first().and_then(split).unwrap_or((at.kind, at.name(), ""));
    let name = Named(id);
    Some(match kind {
        "call" if field == "timeout" => phrase!("timeouts of this call"),
        "call" if field.starts_with("idempotency") => phrase!("errors of this call"),
        "call" => phrase!("error rate of {}", w.call(id)?.caller()?.id),
        "workload" if field == "pinned" => phrase!("load of each region"),
        "queue" if is_unsafe_repeat(risk.lead()) => phrase!("each message has exactly one effect"),
        "queue" => phrase!("age of the oldest message in {name}"),
        "transaction" => phrase!("age of the oldest unfinished change"),
        "dataset" if risk.lead().rule.topic == Topic::Partitioning => phrase!("load of each partition"),
        "dataset" if field.starts_with("backup") => phrase!("age of the latest backup"),
        "dataset" if field.contains("read") => phrase!("read latency and load of {name}"),
        "dataset" if risk.lead().at[0].sub.is_some() => phrase!("errors and latency of {name}"),
        "dataset" => phrase!("errors and latency of writes to {name}"),
        "cache" => phrase!("load of the store behind {name}"),
        "lock" => phrase!("rejected writes of its holders"),
        "flow" | "invariant" => phrase!("no violation of the invariant in the data"),
        "move" if field == "log_retention" => phrase!("free space for the log"),
        "service" | "shed" => phrase!("errors and latency of {name}"),
        _ => return None,
    })
}

fn rollback(w: &System<'_>, risk: &Risk, edits: &[Edit], is_code: bool) -> Option<Phrase> {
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
        _ if kind == "transaction" => phrase!("drain the outbox, then revert the code"),
        _ if field.starts_with("idempotency") || matches!(kind, "flow" | "invariant" | "lock") => {
            phrase!("revert the code")
        }
        _ if kind == "phase" || edits.iter().any(|edit| moves_data(w, edit)) => return None,
        [] => return None,
        _ if is_code => phrase!("revert the code"),
        _ if edits.iter().any(|edit| adds_replicas(w, edit)) => {
            phrase!("restore the present settings, then remove the new replicas")
        }
        [only] if old(only).is_some() => phrase!("restore {}", old(only)?),
        _ => phrase!("restore the present settings"),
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
