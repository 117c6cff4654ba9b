//! IDM-05: redelivered messages are applied again.

use crate::evaluation::rules::prelude::*;
use crate::evaluation::rules::retries::{harmful, key_store};

rule!(
    "IDM-05" "redelivery-not-idempotent" Error Never Data, "redelivered messages are applied again", topic AppliedTwice, breaks [Once],
    headline "messages of {part} can take effect twice",
    asks "Does {callee} recognise a message of {part} that arrives again? Otherwise its writes happen twice"; looks_back
);

/// Whether RTY-01 already reports the call that fills a queue.
fn found_on_call(rule: &Rule, w: &System<'_>, q: &QueueView<'_>, grade: Grade, out: &Out<'_>) -> bool {
    let calls = out.so_far(rule).filter(|f| f.rule().id == "RTY-01" && f.grade() <= grade);
    calls.filter_map(|f| f.at().first()).any(|at| {
        let Some(call) = at.id.as_ref().and_then(|id| w.stated().call().get(id.as_ref())) else { return false };
        call.queue.as_ref().is_some_and(|name| **name == **q.id)
            || q.stated().on().as_ref().is_some_and(|on| Some(&on.id) == at.id.as_ref())
    })
}

fn check(rule: &'static Rule, q: &QueueView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    // A queue in memory delivers once unless stated otherwise.
    let once = *q.stated().kind() == Some(QueueKind::InMemory) && !q.delivery().stated();
    if once || t.take(q.delivery()) != Some(Delivery::AtLeastOnce) {
        return;
    }
    if q.stated().operations().is_none()
        && let Some(store) = unprotected_store(q)
    {
        return report_store(rule, q, &store, t, out);
    }
    if out.needed(t.take(q.operations()), rule, &q.at, &t).is_none() {
        return;
    }
    if t.take(q.idempotency_mode()) != Some(IdempotencyMode::None) {
        return;
    }
    let harmed = harmful(q.carried());
    if harmed.is_empty() {
        out.unjudged(rule, std::slice::from_ref(&q.at), &t);
        return;
    }

    crate::evaluation::rules::retries::take_harm(&harmed, q.idempotency_mode().stated(), &mut t);
    if found_on_call(rule, q.system(), q, if t.is_proven() { Grade::Error } else { Grade::Open }, out) {
        return;
    }
    // A repeated measurement or log line skews a count, which teams often accept.
    let is_mild =
        harmed.iter().all(|o| matches!(o.dataset.stated().class(), Some(DataClass::Telemetry | DataClass::Log)));
    if is_left_to_steps(q.system(), &q.at, &t) {
        return;
    }
    out.report_at(if is_mild { Severity::Warn } else { Severity::Error }, rule, &[&q.at], t, |finding| {
        let names: Vec<Phrase> = harmed.iter().map(named).collect_vec();
        let mut edits =
            vec![set(&q.at, "idempotency.mode", "keyed"), set(&q.at, "idempotency.atomic_with_effect", true)];
        if let Some(store) = key_store(&harmed) {
            edits.push(set(&q.at, "idempotency.store", store));
        }
        finding
            .about(format!("a redelivered message applies {} again", names.iter().joined(", ")))
            .fields(["idempotency.mode", "delivery"])
            .condition("the write is not idempotent and nothing recognises the message")
            .set(
                1,
                "use at-most-once delivery, which can lose messages but never repeats them",
                "delivery",
                "at_most_once",
            )
            .fix(2, "store the message id in the same transaction as the effect", edits)
    });
}

/// A dataset that a consumer writes for each message, although the queue or the call states that a repeat is not safe.
fn unprotected_store<'a>(q: &QueueView<'a>) -> Option<DatasetView<'a>> {
    let (w, mode) = (q.system(), q.stated().idempotency().as_ref().and_then(|own| own.mode));
    let consumer = q.worker().filter(|_| mode.is_none_or(|mode| mode == IdempotencyMode::None))?;
    let is_unprotected = |c: &CallView<'_>| {
        c.idempotency_mode().value == Some(IdempotencyMode::None)
            && (mode.is_some() || c.idempotency_mode().origin == Origin::Stated)
            && (c.stated().operations().is_none() || !harmful(c.carried()).is_empty())
    };
    let callees = w.calls_from(consumer.id).filter(is_unprotected).filter_map(|c| c.callee());
    callees.filter(|to| to.at.kind == "dataset").filter_map(|to| w.dataset(to.at.name())).find(|d| !d.is_cache())
}

/// Without operations, the harm of a second write is not known, so this is only a warning.
fn report_store(rule: &'static Rule, q: &QueueView<'_>, store: &DatasetView<'_>, mut t: Provenance, out: &mut Out<'_>) {
    t.take(q.idempotency_mode());
    if !q.idempotency_mode().stated() {
        t.wait_for(q.idempotency_mode().at);
    }
    if is_left_to_steps(q.system(), &q.at, &t) {
        return;
    }
    out.report_at(Severity::Warn, rule, &[&q.at], t, |finding| {
        let repeated = match *q.stated().batch() {
            Some(size @ 2..) => format!("that batch of {size}"),
            _ => "that message".to_owned(),
        };
        let text = phrase!(
            "if {} stops between its write to {} and its acknowledgement, {} delivers {repeated} again",
            q.worker().map(|s| Phrase::of(s.id)).unwrap_or_default(),
            store.id,
            q.id
        );
        let finding =
            finding.says(text).fields(["idempotency.mode", "delivery"]).condition(if q.idempotency_mode().stated() {
                "the queue delivers at least once"
            } else {
                "nothing recognises the message"
            });
        if store.ability(catalogue::Ability::UniqueColumns) == Some(false) {
            let merge = store.replication().fact(|fact| fact.deduplicates.as_deref());
            let how =
                merge.map_or_else(|| "so that id has to be the key of the row".to_owned(), |how| format!("but {how}"));
            return finding
                .set(2, "deduplicate by the id of the message", "idempotency.mode", "natural")
                .at_price(format!("{} has no unique index, {how}", store.product_title()));
        }
        let edits = vec![
            set(&q.at, "idempotency.mode", "keyed"),
            set(&q.at, "idempotency.atomic_with_effect", true),
            set(&q.at, "idempotency.store", store.id.text()),
        ];
        finding.fix(2, phrase!("store the id of the message in {} together with its effect", store.id), edits)
    });
}
