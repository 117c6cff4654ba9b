//! OVL-15: messages that fail during an outage are gone before it ends.

use crate::evaluation::rules::prelude::*;
use crate::model::system::load::exceeds;
use crate::model::system::outages::Outage;

rule!("OVL-15" "dead-letters-expire" Error Justified Data, "failed messages are deleted before an outage ends", suppressed_by ["OVL-08"], topic Protection, scan IN_FILES);

const IN_FILES: InFiles = InFiles::new(210, Proof::Stated);

fn longest(q: &QueueView<'_>, wanted: impl Fn(&Outage) -> bool) -> Option<Outage> {
    q.outages().into_iter().filter(|o| o.expected && wanted(o)).max_by(|a, b| a.ms.total_cmp(&b.ms))
}

/// Without a dead-letter queue, the deliveries have to outlast the outage of a dependency.
fn dropped(rule: &'static Rule, q: &QueueView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    t.take(q.dlq());
    let Some(tried) = q.redelivery_ms(&mut t) else { return };
    let Some(outage) = longest(q, |o| o.of_dependency && exceeds(o.ms, tried)) else { return };
    t.extend(&outage.trace);
    out.report(rule, &[&q.at], t, |finding| {
        let (down, kept) = (show_ms(outage.ms), rounded_up(2.0 * outage.ms).to_string());
        let edits = vec![set(&q.at, "dlq", true), set(&q.at, "dlq_replay", kept.clone())];
        finding
            .about(phrase!(
                "{} can be down for {down}, but a message is dropped after {} of deliveries",
                outage.of,
                show_ms(tried)
            ))
            .fields(["dlq", "max_receives"])
            .because(outage.at)
            .condition(format!("all deliveries of a message take less than {down}"))
            .fix(1, format!("keep failed messages in a dead-letter queue for {kept}"), edits)
            .advise("pause the consumers while the dependency is down")
    });
}

fn check(rule: &'static Rule, q: &QueueView<'_>, out: &mut Out<'_>) {
    if !q.is_durable() || matches!(*q.stated().max_receives(), Some(Or::B(_))) {
        return;
    }
    if *q.stated().dlq() == Some(false) {
        return dropped(rule, q, out);
    }
    let Some(kept) = q.stated().dlq_replay().map(Span::get).filter(|ms| *ms > 0.0) else { return };
    let mut t = out.trace();
    t.take(q.dlq_replay());
    let tried = q.redelivery_ms(&mut Provenance::new()).unwrap_or(0.0);
    let (severity, cause, needed, text) = if let Some(outage) = longest(q, |o| exceeds(o.ms, kept.max(tried))) {
        t.extend(&outage.trace);
        (Severity::Error, outage.at, outage.ms, phrase!("{} can be down for {}", outage.of, show_ms(outage.ms)))
    } else if let (Some(QueueKind::BrokerQueue), Some(Or::A(age))) = (*q.stated().kind(), *q.stated().max_age())
        && age.get() > kept
    {
        // A standard queue of SQS counts the age of a dead letter from its first arrival.
        t.take(q.max_age());
        (Severity::Warn, q.at.field("max_age"), age.get(), phrase!("a message can be {age} old when it fails"))
    } else {
        return;
    };
    out.report_at(severity, rule, &[&q.at], t, |finding| {
        let age = q.retention().and_then(|known| known.value).map_or(0.0, Span::get);
        let longer = rounded_up((2.0 * needed).max(age)).to_string();
        finding
            .about(phrase!("{text}, but dead letters are kept for only {}", show_ms(kept)))
            .fields(["dlq_replay"])
            .because(cause)
            .set(0, phrase!("keep dead letters for {longer}"), "dlq_replay", longer)
    });
}
