//! Section 2, queues: who reads each, in which order, and whether its consumers keep up.

use super::Page;
use crate::documents::decision::prose::{
    Paragraph, codes, counted, list, not_stated, rate, stated_rate, stated_time, time,
};
use crate::documents::export::escape::code;
use crate::model::brief::{IdempotencyMode, Or, QueueOrdering};
use crate::model::system::facts::QueueView;

/// The most queues that are described.
const MOST: usize = 3;

pub(super) fn queues(p: &Page<'_>, out: &mut Paragraph) {
    let all: Vec<QueueView<'_>> = p.system().queues().take(MOST).collect();
    let mut before = String::new();
    for q in &all {
        out.say(flow(p, q));
        let handling = handling(q);
        if handling == before && !handling.is_empty() {
            out.say("Its messages are handled in the same way.");
        } else {
            out.say(&handling);
        }
        out.say(retention(p, q));
        before = handling;
    }
    let unlimited: Vec<_> =
        all.iter().filter(|q| q.stated().max_age().is_none() && q.retention().is_none()).map(|q| q.id).collect();
    if !unlimited.is_empty() {
        out.say(not_stated(&[format!("the retention of {}", codes(&unlimited))]));
    }
}

/// "`mail` reads `events`, which receives 300 messages/s; it can handle 900 messages/s."
fn flow(p: &Page<'_>, q: &QueueView<'_>) -> String {
    let Some(consumer) = q.stated().on().as_ref().filter(|on| p.system().service(on).is_some()) else {
        return String::new();
    };
    let reads = format!("{} reads {}", code(consumer), code(q.id));
    let most = q.stated().rate_out().map(|most| stated_rate(most, "messages"));
    match (q.take_rate_in(&mut crate::model::system::Provenance::new()).map(|peak| rate(peak, "messages")), most) {
        (Some(peak), Some(most)) => format!("{reads}: up to {} arrive, and it can handle {most}.", peak.beside(&most)),
        (None, Some(most)) => format!("{reads} at up to {most}."),
        _ => format!("{reads}."),
    }
}

fn handling(q: &QueueView<'_>) -> String {
    let order = q.stated().ordering().map(|order| match order {
        QueueOrdering::None => "handled in any order",
        QueueOrdering::PerKey => "handled in order for each key",
        QueueOrdering::Total => "handled in one order",
    });
    let limit = q.stated().max_receives().as_ref().and_then(Or::value).map(|n| match q.stated().dlq() {
        Some(true) => format!("moved to a dead-letter queue after {}", counted(*n, "attempt")),
        _ => format!("given up after {}", counted(*n, "attempt")),
    });
    let all: Vec<String> = order.map(String::from).into_iter().chain(limit).collect();
    let mut out = Paragraph::default();
    if !all.is_empty() {
        out.say(format!("Messages are {}.", list(&all)));
    }
    out.say(match q.stated().idempotency().as_ref().and_then(|i| i.mode) {
        Some(IdempotencyMode::Keyed) => "The consumer checks the id of each message for duplicates.",
        Some(IdempotencyMode::Natural) => "A repeated message changes nothing.",
        Some(IdempotencyMode::None) => "The consumer handles a repeated message again.",
        None => "",
    });
    out.end()
}

fn retention(p: &Page<'_>, q: &QueueView<'_>) -> String {
    let name = code(q.id);
    let Some(age) = q.stated().max_age() else { return String::new() };
    match (p.value("D29", "", &q.at).map(time), age.value().copied().map(stated_time)) {
        (Some(drain), Some(age)) => {
            format!("{name} drains its largest backlog in {}; its messages expire after {age}.", drain.beside(&age))
        }
        (None, Some(age)) => format!("Messages in {name} expire after {age}."),
        (_, None) => format!("Messages in {name} do not expire."),
    }
}
