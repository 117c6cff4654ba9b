//! A change of a brief in the words of people.

use super::fixes::line;
use crate::model::brief::{Edit, Value, entry};
use crate::model::system::System;
use crate::text::{Named, NamedIn, Phrase, count, phrase};

/// One edit; None for a field that no change of a simulation sets.
fn one(w: &System<'_>, edit: &Edit) -> Option<Phrase> {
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
    let host = Named(w.queue(id).and_then(|q| q.consumer()).map_or(id, |s| s.id.text()));
    let id = NamedIn(table, id);
    let each =
        || if w.service(host.0).is_some_and(|s| s.replicas().value > Some(1)) { "each instance of " } else { "" };
    Some(match (table, field) {
        ("queue", "bound") => phrase!("at most {x} waiting requests at {}{}", each(), host),
        ("queue", "discipline") => phrase!("newest request first at {} while it has a backlog", host),
        ("queue", "rate_out") => phrase!("consumers for {x} at {id}"),
        ("queue", "consumers" | "partitions") => phrase!("{x} {field} for {id}"),
        ("call", "attempts") if value.as_integer() == Some(1) => phrase!("no retries by {id}"),
        ("call", "attempts") => phrase!("{} by {id}", count(usize::try_from(value.as_integer()?).ok()?, "attempt")),
        ("call", "retry_budget") => {
            phrase!("a retry budget of 10% plus {} for each client of {id}", value.get("min_rate")?.as_str()?)
        }
        ("call", "retry_budget.min_rate") => phrase!("a min_rate of {x} in the retry budget of {id}"),
        ("call", "cancel_propagation") => phrase!("cancel the requests that {id} has given up"),
        ("call", "timeout") => phrase!("a timeout of {x} for {id}"),
        ("call", "breaker.open") => phrase!("a breaker that stays open for {x} at {id}"),
        ("call", "max_concurrency") => phrase!("pools of {x} for {id}"),
        ("call", "reconnect_spread") => phrase!("spread the reconnects of {id} over {x}"),
        ("cache", "stampede_guard") => phrase!("one fetch for equal misses of {id}"),
        ("service", "capacity") => phrase!("a capacity of {x} for {id}"),
        ("service", _) => phrase!("a {} probe of {id} that needs no other part", field.strip_suffix(".depends_on")?),
        ("dataset", "partitioning.shards") => phrase!("{x} shards for {id}"),
        _ => return None,
    })
}

pub(super) fn in_words(w: &System<'_>, edits: &[Edit]) -> Phrase {
    Phrase::join(edits.iter().map(|edit| one(w, edit).unwrap_or_else(|| line(edit).into())), "and")
}
