//! OVL-10: one poison message can block the queue.

use super::error_if;
use crate::evaluation::rules::prelude::*;

rule!("OVL-10" "poison-message" Error Justified Outage, "one poison message can block the queue", topic Queues, scan IN_FILES,
    headline "{part} cannot set a failing message aside");

const IN_FILES: InFiles = InFiles {
    one: "{} cannot set a failing message aside",
    many: "{} queues cannot set a failing message aside",
    ..InFiles::new(200, Proof::Never)
};

fn check(rule: &'static Rule, q: &QueueView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let delivery = q.delivery();
    // A queue in memory delivers once unless stated otherwise.
    if *q.stated().kind() == Some(QueueKind::InMemory) && !delivery.stated()
        || t.mention(delivery) != Some(Delivery::AtLeastOnce)
    {
        return;
    }
    let endless = !matches!(*q.stated().max_receives(), Some(Or::A(_)));
    let parked = *q.stated().dlq() == Some(true);
    // The consumer of a log decides by the error whether it tries again or sets a message aside.
    let sorts_failures = q.is_log() && q.stated().max_receives().is_some();
    if parked && (!endless || sorts_failures) {
        return;
    }
    let unlimited = matches!(*q.stated().max_receives(), Some(Or::B(_)));
    let unparked = *q.stated().dlq() == Some(false);
    if unlimited {
        t.take(q.max_receives());
    }
    if unparked {
        t.take(q.dlq());
    }
    let ordered = *q.stated().kind() == Some(QueueKind::BrokerLog)
        || q.stated().ordering().map_or(unparked, |order| order != QueueOrdering::None);
    // Limited deliveries without a dead-letter queue drop the message, and unlimited ones block those behind it.
    let severity = if unlimited || unparked { error_if(!endless || ordered) } else { Severity::Info };
    out.report_at(severity, rule, &[&q.at], t, |mut finding| {
        let (mut edits, mut words) = (Vec::new(), Vec::new());
        if endless {
            finding = finding.fields(["max_receives"]);
            edits.push(set(&q.at, "max_receives", 5));
            words.push("limit each message to 5 deliveries");
        }
        if !parked {
            finding = finding.fields(["dlq"]);
            edits.push(set(&q.at, "dlq", true));
            words.push("add a dead-letter queue");
        }
        // Without an order, which a visibility timeout suggests, other messages pass one that fails.
        let is_passed = *q.stated().kind() == Some(QueueKind::BrokerQueue)
            && q.stated().ordering().map_or(q.stated().visibility().is_some(), |order| order == QueueOrdering::None);
        let harm = if is_passed { "each of them takes consumers until it expires" } else { "one of them can block it" };
        let id = q.id;
        let text = match (endless, parked) {
            (false, _) if unparked => phrase!("{id} has no dead-letter queue, so a message that keeps failing is lost"),
            (false, _) => phrase!(
                "{id} states no dead-letter queue; without one, a message that keeps failing blocks it or is lost"
            ),
            (true, _) if !unlimited && !unparked => {
                phrase!("{id} states no limit on the deliveries of failed messages, so {harm}")
            }
            (true, _) if !unparked => phrase!("{id} redelivers failed messages without limit, so {harm}"),
            (true, _) => {
                phrase!("{id} redelivers failed messages without limit and has no dead-letter queue, so {harm}")
            }
        };
        finding.says(text).fix(1, words.join(", and "), edits)
    });
}
