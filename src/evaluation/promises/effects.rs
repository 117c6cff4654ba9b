//! Promises about effects: that they happen once, under a lock, or as a whole.

use super::judge::{Evidence, Judge, Subject, is_about};
use crate::evaluation::model_check::models::Property;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::rules::saga::{compensated, is_saga};
use crate::evaluation::rules::{FindingSummary, PromiseKind};
use crate::model::brief::catalogue::Ability;
use crate::model::system::hazards::{Repeat, RepeatedEffect, repeated_effects};
use crate::text::count;

pub(super) fn once(judge: &mut Judge<'_>) {
    let w = judge.system;
    let keyed =
        |idempotency: &Option<Idempotency>| idempotency.as_ref().and_then(|i| i.mode) == Some(IdempotencyMode::Keyed);
    let calls = w.calls().filter(|c| keyed(c.stated().idempotency()) && !c.is_deduplicated_by_queue()).map(|c| match c
        .caller()
        .zip(c.callee())
    {
        Some((from, to)) => {
            (c.at, phrase!("a repeated call from {} to {}", from.id, c.broker().map_or(to.id, |q| q.id)), None)
        }
        None => (c.at, phrase!("a repeated call {}", c.at.named()), None),
    });
    let queues = w
        .queues()
        .filter(|q| keyed(q.stated().idempotency()) || *q.stated().delivery() == Some(Delivery::EffectivelyOnce));
    let queues = queues.map(|q| (q.at, phrase!("a message of {}", q.id), Some(q.idempotency_mode())));
    let effects = repeated_effects(w.written());
    for (at, what, mode) in calls.chain(queues) {
        let evidence = deduplicated(judge, &at).unwrap_or_else(|| match mode.and_then(|mode| mode.value) {
            Some(IdempotencyMode::Natural) => {
                Evidence::Shown(phrase!("a repeated write changes nothing"), Provenance::new())
            }
            _ => Evidence::needs(at.field("idempotency.mode")),
        });
        // IDM-03 reports such keys of a call.
        let source = at
            .id
            .filter(|_| at.kind == "queue")
            .and_then(|id| w.queue(&id)?.stated().idempotency().as_ref()?.key_source);
        let evidence = match source.filter(|source| *source != IdempotencyKeySource::ClientIntent) {
            Some(_) => evidence.and(Evidence::NoMethod(phrase!("a message that is sent again gets a new key"))),
            None => evidence,
        };
        // The check of a consumer does not cover what it has a provider do before it fails.
        let is_own =
            |effect: &&RepeatedEffect| at.kind == "queue" && Some(effect.cause) == at.id.map(Repeat::Redelivery);
        let calls: Vec<CallView<'_>> =
            effects.iter().filter(is_own).filter_map(|effect| w.call(&effect.call)).collect_vec();
        let evidence =
            calls.iter().filter(|c| c.is_awaited()).map(|c| at_provider(judge, c)).fold(evidence, Evidence::and);
        let subject = Subject { kind: PromiseKind::Once, slug: "once", at, text: phrase!("{what} takes effect once") };
        let concerns =
            |finding: &FindingSummary| is_about(finding, &at) || calls.iter().any(|c| is_about(finding, &c.at));
        judge.add(subject, evidence, &concerns);
    }
}

/// A consumer that has crashed can plausibly stay away for so long, and repeats its last calls afterwards.
const PLAUSIBLE_REDELIVERY_MS: f64 = 3_600_000.0;

/// The field that would say whether a redelivery repeats a call after its key has expired.
fn untimed_redelivery(call: &CallView<'_>) -> Option<FieldRef> {
    let queue = horizon::consumed_queue(call).filter(|q| q.delivery().value != Some(Delivery::AtMostOnce))?;
    let is_timed = queue.visibility().stated() || queue.stated().retry_span().is_some();
    let window = call.stated().idempotency().as_ref()?.window?;
    (!is_timed && window.get() < PLAUSIBLE_REDELIVERY_MS).then(|| queue.at.field("retry_span"))
}

/// The result of the model check of the keys of a call or a queue, with the reason why it holds.
fn deduplicated(judge: &Judge<'_>, at: &FieldRef) -> Option<Evidence> {
    let call = at.id.filter(|_| at.kind == "call").and_then(|id| judge.system.call(&id));
    let untimed = call.as_ref().and_then(untimed_redelivery);
    let why = if call.is_none_or(|c| c.idempotency_atomic_with_effect().value == Some(true)) {
        "its key is stored together with the effect, and kept until after the last repeat"
    } else {
        "nothing in the brief repeats it"
    };
    judge.searched(at, |_| true).map(|evidence| match evidence {
        Evidence::Shown(text, inputs) if !text.is_empty() => {
            Evidence::Shown(why.into(), inputs).over(untimed, |field| Some(Evidence::needs(field)))
        }
        other => other,
    })
}

/// Whether a call to a provider takes effect once when a redelivery repeats it.
fn at_provider(judge: &Judge<'_>, c: &CallView<'_>) -> Evidence {
    match c.stated().idempotency().as_ref().and_then(|i| i.mode) {
        None => Evidence::needs(c.at.field("idempotency")),
        Some(IdempotencyMode::None) => Evidence::NoMethod(phrase!("a redelivery repeats the call {}", c.at.named())),
        Some(_) => match judge.searched(&c.at, |_| true) {
            Some(Evidence::Shown(_, inputs)) => Evidence::pending(inputs),
            other => other.unwrap_or_else(|| Evidence::pending(Provenance::new())),
        },
    }
}

pub(super) fn locks(judge: &mut Judge<'_>) {
    for lock in judge.system.locks().filter(|l| *l.stated().purpose() == Some(LockPurpose::Correctness)) {
        let mut t = Provenance::new();
        let evidence =
            match judge.searched(&lock.at, |c| matches!(c.claim.property, Property::Order | Property::Exclusion)) {
                // With a fencing token, no time decides: only the store that issues it, and the resources that check it.
                Some(Evidence::Shown(states, _)) if lock.fencing_token().value == Some(FencingToken::Monotonic) => {
                    let store = lock.stated().store().as_ref().and_then(|id| judge.system.dataset(id));
                    match store {
                        Some(d) => _ = t.require(d.replication().scheme()),
                        None => _ = t.require(lock.provider()),
                    }
                    t.require(lock.protects());
                    let checking = t.require(lock.fencing_checked_by()).unwrap_or_default();
                    Evidence::Shown(
                        phrase!("the fencing token is checked by {}; {states}", Phrase::join(&checking, "and")),
                        t,
                    )
                }
                Some(searched) => searched,
                None => Evidence::Shown(phrase!("the transaction that writes holds it"), t),
            };
        let text = phrase!("only the holder of {} writes", lock.id);
        let subject = Subject { kind: PromiseKind::Exclusion, slug: "one-holder", at: lock.at, text };
        judge.add(subject, evidence, &|finding| is_about(finding, &lock.at));
    }
}

pub(super) fn transactions(judge: &mut Judge<'_>) {
    use TxnProtocol as P;
    for x in judge.system.transactions() {
        let shown = |text: &str| Evidence::Shown(text.into(), Provenance::new());
        let in_one_store = x.stated().span().is_some_and(|span| span != TxnSpan::CrossService);
        let evidence = match *x.stated().protocol() {
            _ if is_saga(&x) => saga(&x),
            Some(P::Outbox) => shown("as declared, its message is stored in the same commit, and relayed from there"),
            Some(P::ListenToYourself) => shown("as declared, it writes one message, from which each store is updated"),
            Some(P::TwoPcXa | P::TwoPcDbInternal | P::Percolator | P::Calvin) => {
                shown("as declared, all participants follow one commit decision")
            }
            Some(P::Cas | P::LocalAcid) | None if in_one_store => shown("one store commits it"),
            Some(P::Cas | P::LocalAcid) => Evidence::needs(x.at.field("span")),
            Some(_) => Evidence::NoMethod(phrase!("no model covers its protocol")),
            None => Evidence::needs(x.at.field("protocol")),
        };
        let evidence =
            judge.searched(&x.at, |c| c.claim.property == Property::TornFree).into_iter().fold(evidence, Evidence::and);
        let evidence = evidence.and(by_its_stores(&x));
        let text = match *x.stated().protocol() {
            _ if is_saga(&x) => phrase!("{} finishes or is compensated", x.id),
            Some(P::Outbox) => phrase!("the write and the message of {} take effect together", x.id),
            _ => phrase!("{} takes effect as a whole", x.id),
        };
        let subject = Subject { kind: PromiseKind::Atomicity, slug: "atomic", at: x.at, text };
        judge.add(subject, evidence, &|finding| is_about(finding, &x.at));
    }
}

/// Each step that a later failure undoes needs a compensation that is safe to repeat, and that is repeated.
fn saga(x: &TransactionView<'_>) -> Evidence {
    let (steps, mut t) = (compensated(x), Provenance::new());
    if x.stated().steps().is_none() {
        t.wait_for(x.at.field("steps"));
    }
    if steps.iter().any(|(_, step)| step.idempotent.is_none()) {
        t.wait_for(x.at.field("steps.idempotent"));
    }
    if steps.iter().any(|(_, step)| step.on_failure.is_none()) {
        t.wait_for(x.at.field("steps.on_failure"));
    }
    // After a timeout, a step at a provider may still have succeeded.
    let w = x.system();
    let is_unsure = x.stated().steps().elements().any(|step| step.idempotent != Some(true));
    let services = x.stated().participants().elements().filter_map(|part| w.service(part));
    for provider in services.filter(|s| is_unsure && s.is_external()) {
        let modes = w.calls_to(provider.id).map(|call| call.idempotency_mode()).collect_vec();
        match modes.iter().find(|mode| mode.value == Some(IdempotencyMode::None)) {
            Some(mode) if mode.stated() => {
                return Evidence::Gap(phrase!(
                    "after a timeout at {}, neither a repeat nor a compensation is safe",
                    provider.id
                ));
            }
            Some(mode) => t.wait_for(mode.at),
            None if modes.is_empty() => t.wait_for(x.at.field("steps.idempotent")),
            None => {}
        }
    }
    let parked = steps.iter().any(|(_, step)| step.on_failure == Some(OnFailure::Park));
    let then = if parked { "repeated or handed to a person" } else { "repeated until it succeeds" };
    match steps.len() {
        0 => Evidence::Shown(phrase!("as declared, no step comes before its pivot"), t),
        n => Evidence::Shown(
            phrase!("as declared, the compensation of {} is idempotent, and is {then}", count(n, "step")),
            t,
        ),
    }
}

/// A protocol is evidence only if the stores of the transaction can run it.
fn by_its_stores(x: &TransactionView<'_>) -> Evidence {
    use TxnProtocol as P;
    let (w, operations) = (x.system(), x.carried());
    let named = x.stated().participants().elements().map(|part| part.id);
    let ids: indexmap::IndexSet<Id> =
        operations.iter().filter(|o| o.writes()).map(|o| *o.dataset.id).chain(named).collect();
    let is_outbox = *x.stated().protocol() == Some(P::Outbox);
    let is_broker = |d: &DatasetView<'_>| d.stated().product().is_some_and(StoreProduct::carries_messages);
    let stores = ids
        .iter()
        .filter_map(|id| w.dataset(id))
        .filter(|d| d.stated().product().is_some() && !(is_outbox && is_broker(d)))
        .collect_vec();
    let is_apart = |d: &DatasetView<'_>| {
        let zones = |d: &DatasetView<'_>| d.replication().stated().placement().clone();
        let is_regional = d
            .stated()
            .product()
            .is_some_and(|product| matches!(product.kind(), catalogue::Kind::Relational | catalogue::Kind::KeyValue));
        d.product_title() != stores[0].product_title()
            || is_regional && zones(d).zip(zones(&stores[0])).is_some_and(|(a, b)| a != b)
    };
    // The writes of a consumer come after the commit.
    let is_consumed = |o: &OperationView<'_>| w.queues().any(|q| q.carried().iter().any(|own| own.at == o.at));
    let is_in_commit = |d: &DatasetView<'_>| {
        !is_outbox || operations.iter().any(|o| o.dataset.at == d.at && o.writes() && !is_consumed(o))
    };
    Evidence::pending(Provenance::new()).over(&stores, |d| match *x.stated().protocol() {
        Some(P::TwoPcXa)
            if d.ability(Ability::Prepare).is_none()
                && d.stated().product().is_some_and(|product| product.kind() == catalogue::Kind::Relational) =>
        {
            Some(Evidence::needs(d.at.field("engine")))
        }
        Some(P::TwoPcXa) => (d.ability(Ability::Prepare) != Some(true))
            .then(|| Evidence::Gap(phrase!("{} is not known to prepare a write for a coordinator", d.product_title()))),
        Some(P::Outbox) if d.at == stores[0].at => super::stores::lacking(d, Ability::Transactions),
        Some(P::Cas | P::LocalAcid | P::TwoPcDbInternal | P::Outbox) | None if is_apart(d) && is_in_commit(d) => {
            Some(Evidence::Gap(phrase!("no commit covers both {} and {}", stores[0].id, d.id)))
        }
        Some(P::Cas | P::LocalAcid) | None
            if *x.stated().span() == Some(TxnSpan::MultiShardOneStore)
                && d.stated().product().is_some_and(|product| product.kind() == catalogue::Kind::Relational) =>
        {
            Some(Evidence::Gap(phrase!("each shard of {} commits on its own", d.id)))
        }
        Some(P::Cas) if *x.stated().span() == Some(TxnSpan::MultiShardOneStore) => {
            super::stores::lacking(d, Ability::Transactions)
        }
        Some(P::LocalAcid | P::TwoPcDbInternal) | None if *x.stated().span() != Some(TxnSpan::SingleKey) => {
            super::stores::lacking(d, Ability::Transactions)
        }
        _ => None,
    })
}
