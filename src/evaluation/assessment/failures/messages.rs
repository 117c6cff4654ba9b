//! The effect of a world on the messages of queues, in words.

use super::users::NOTICEABLE;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{Backlog, Limit, Served};

/// The messages that are processed late.
pub(super) fn delayed(w: &System<'_>, result: &Served) -> Option<Phrase> {
    let queues: indexmap::IndexSet<&Name> = result.backlogs.iter().map(|backlog| backlog.queue.name()).collect();
    if !queues.is_empty() {
        let is_consumer =
            |limit: &&Limit| result.backlogs.iter().any(|own| own.consumer == w.network().parts[limit.part]);
        let stuck = result
            .limits
            .iter()
            .filter(|limit| !limit.is_needed)
            .filter(is_consumer)
            .filter_map(Limit::exhausted_after)
            .reduce(f64::min);
        let stuck = stuck.map_or_else(Phrase::new, |ms| phrase!(", and after {} no worker is free", show_ms(ms)));
        let is_blocked = result.backlogs.iter().any(|backlog| blocks_others(w, backlog));
        let blocked = if is_blocked { "; one that is retried holds up its whole partition" } else { "" };
        let is_given_up = |backlog: &Backlog| {
            backlog.is_redelivered && w.queue(backlog.queue.name()).is_some_and(|q| !keeps_failing_messages(&q))
        };
        let end = if result.backlogs.iter().any(is_given_up) {
            "; those that use up their deliveries are not processed"
        } else {
            ""
        };
        return Some(phrase!("messages wait in {}{stuck}{blocked}{end}", Phrase::listed(queues, 3)));
    }
    let (network, conditions) = (w.network(), &result.state.conditions);
    let consumed = network.edges.iter().filter(|edge| network.parts[edge.from].kind == "queue");
    let late: indexmap::IndexSet<&Name> = consumed
        .filter(|edge| conditions[edge.to].left < 1.0 && conditions[edge.from].stop.is_none())
        .map(|edge| network.parts[edge.from].name())
        .filter(|id| w.queue(id).is_some_and(|q| super::data::keeps_unfinished(&q)))
        .collect();
    let by = late.first().filter(|_| late.len() == 1).and_then(|id| takeover_delay(&w.queue(id)?)).unwrap_or_default();
    (!late.is_empty()).then(|| phrase!("unfinished messages of {} are late{by}", Phrase::listed(late, 3)))
}

fn keeps_failing_messages(q: &QueueView<'_>) -> bool {
    let is_endless = match q.stated().max_receives() {
        Some(most) => most.value().is_none(),
        None => *q.stated().dlq() != Some(true),
    };
    is_endless && q.delivery().value != Some(Delivery::AtMostOnce)
}

/// Whether only some messages of a log fail, and nothing is stated that sets them aside.
fn blocks_others(w: &System<'_>, backlog: &Backlog) -> bool {
    let Some(q) = w.queue(backlog.queue.name()).filter(QueueView::is_log) else { return false };
    backlog.is_redelivered && backlog.share < 1.0 - NOTICEABLE && keeps_failing_messages(&q)
}

/// The time until another consumer gets the messages of a lost one, as the end of a clause.
fn takeover_delay(q: &QueueView<'_>) -> Option<Phrase> {
    if let Some(hidden) = q.stated().visibility() {
        return Some(phrase!(" by up to {hidden}"));
    }
    let (timeout, setting) = q.topic()?.replication().fact(|fact| fact.consumer_timeout.as_ref())?;
    Some(phrase!(" by {} or more (`{setting}`)", show_ms(timeout.ms())))
}
