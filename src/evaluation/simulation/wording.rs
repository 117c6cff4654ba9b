//! A change of a brief in the words of people.

use super::fixes::line;
use crate::model::brief::{Edit, Value, entry};
use crate::model::system::System;
use crate::text::count;

/// One edit; None for a field that no change of a simulation sets.
fn one(w: &System<'_>, edit: &Edit) -> Option<String> {
    let Edit::Set { path, value } = edit else { return None };
    let (table, rest) = path.split_once('.')?;
    let (id, field, value) = match (rest.split_once('.'), value) {
        (Some((id, field)), _) => (id, field, value),
        // A new queue has one field besides its place and its kind.
        (None, Value::Table(fields)) => {
            let (field, value) = fields.iter().find(|(field, _)| !["on", "kind"].contains(&field.as_str()))?;
            (fields.get("on")?.as_str()?, field.as_str(), value)
        }
        _ => return None,
    };
    let x = value.as_str().map_or_else(|| entry::shown(value), str::to_owned);
    let host = || w.queue(id).and_then(|q| q.consumer()).map_or(id, |s| s.id.text());
    let each =
        || if w.service(host()).is_some_and(|s| s.replicas().value > Some(1)) { "each instance of " } else { "" };
    Some(match (table, field) {
        ("queue", "bound") => format!("at most {x} waiting requests at {}{}", each(), host()),
        ("queue", "discipline") => format!("newest request first at {} while it has a backlog", host()),
        ("queue", "rate_out") => format!("consumers for {x} at {id}"),
        ("queue", "consumers" | "partitions") => format!("{x} {field} for {id}"),
        ("call", "attempts") if value.as_integer() == Some(1) => format!("no retries by {id}"),
        ("call", "attempts") => format!("{} by {id}", count(usize::try_from(value.as_integer()?).ok()?, "attempt")),
        ("call", "retry_budget") => {
            format!("a retry budget of 10% plus {} for each client of {id}", value.get("min_rate")?.as_str()?)
        }
        ("call", "retry_budget.min_rate") => format!("a min_rate of {x} in the retry budget of {id}"),
        ("call", "cancel_propagation") => format!("cancel the requests that {id} has given up"),
        ("call", "timeout") => format!("a timeout of {x} for {id}"),
        ("call", "breaker.open") => format!("a breaker that stays open for {x} at {id}"),
        ("call", "max_concurrency") => format!("pools of {x} for {id}"),
        ("call", "reconnect_spread") => format!("spread the reconnects of {id} over {x}"),
        ("cache", "stampede_guard") => format!("one fetch for equal misses of {id}"),
        ("service", "capacity") => format!("a capacity of {x} for {id}"),
        ("service", _) => format!("a {} probe of {id} that needs no other part", field.strip_suffix(".depends_on")?),
        ("dataset", "partitioning.shards") => format!("{x} shards for {id}"),
        _ => return None,
    })
}

pub(super) fn in_words(w: &System<'_>, edits: &[Edit]) -> String {
    crate::text::join(edits.iter().map(|edit| one(w, edit).unwrap_or_else(|| line(edit))), "and")
}
