//! Retries, hedged requests and reconnects (RTY).

mod applied_twice;
mod cycle;
mod fixed_delay;
mod hedged;
mod hidden;
mod layers;
mod over_capacity;
mod permanent;
mod reconnects;
mod retry_after;
pub(super) mod storm;
mod without_budget;
mod without_jitter;

use super::Rule;
use super::claims::named;
use crate::evaluation::rules::prelude::*;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] = &[
    &applied_twice::RULE,
    &layers::RULE,
    &without_jitter::RULE,
    &without_budget::RULE,
    &over_capacity::RULE,
    &fixed_delay::RULE,
    &retry_after::RULE,
    &permanent::RULE,
    &hidden::RULE,
    &hedged::RULE,
    &reconnects::RULE,
    &cycle::RULE,
];

/// The writes among some operations that are not idempotent by nature.
pub(super) fn harmful(operations: Vec<OperationView<'_>>) -> Vec<OperationView<'_>> {
    operations.into_iter().filter(|o| o.writes() && *o.stated().idempotent() != Some(Idempotent::Natural)).collect_vec()
}

/// The writes that a repeated call would apply twice, in words; None if there are none. Notes the inputs.
pub(super) fn repeated(c: &CallView<'_>, t: &mut Provenance) -> Option<Phrase> {
    if t.take(c.idempotency_mode()) != Some(IdempotencyMode::None) {
        return None;
    }
    let all = c.carried();
    if all.is_empty() {
        // There is no operation to name, so only the mode can say that the call merely reads.
        t.mention(c.operations())?;
        if !c.idempotency_mode().stated() {
            t.wait_for(c.idempotency_mode().at);
        }
        t.set_threshold("the call changes data (a read has the mode \"natural\")".into());
        return Some("its writes".into());
    }
    // The only call to a service performs all its operations.
    if c.stated().to().as_ref().is_some_and(|to| c.system().calls_to(to).count() == 1) {
        t.mention(c.operations())?
    } else {
        t.take(c.operations())?
    };
    let mut harmed = harmful(all);
    if !harmed.iter().all(|o| is_passed_on_safely(c, o)) {
        harmed.retain(|o| !is_passed_on_safely(c, o));
    }
    take_harm(&harmed, c.idempotency_mode().stated(), t);
    (!harmed.is_empty()).then(|| list(&harmed))
}

/// Whether the brief does not say what a call does.
pub(super) fn lacks_operations(c: &CallView<'_>) -> bool {
    !c.operations().stated() && c.carried().is_empty()
}

/// Whether the callee makes a write only by calls that are stated to be idempotent by nature.
fn is_passed_on_safely(c: &CallView<'_>, o: &OperationView<'_>) -> bool {
    let onward = c.callee().into_iter().flat_map(|callee| c.system().calls_from(callee.id));
    let mut writing = onward.filter(|own| own.callee().is_some_and(|to| to.at == o.dataset.at)).peekable();
    writing.peek().is_some() && writing.all(|own| own.idempotency_mode().value == Some(IdempotencyMode::Natural))
}

/// At most three names.
fn list(operations: &[OperationView<'_>]) -> Phrase {
    let mut names: Vec<Phrase> = operations.iter().take(3).map(named).collect_vec();
    if operations.len() > 3 {
        names.push(phrase!("{} more", operations.len() - 3));
    }
    names.joined(", ")
}

/// The dataset that can store the idempotency keys of a call: the one that the call writes to.
pub(super) fn key_store(operations: &[OperationView<'_>]) -> Option<String> {
    operations.iter().find(|o| o.writes()).map(|o| o.dataset.id.to_string())
}

/// The errors to retry on, without some.
fn without(on: &[RetryOn], out: &[RetryOn]) -> Value {
    let left: Vec<Value> = on.iter().filter(|r| !out.contains(r)).map(|r| Value::from(r.word())).collect_vec();
    let safe = || vec![Value::from("connect_fail"), Value::from("unavailable")];
    Value::Array(if left.is_empty() { safe() } else { left })
}

/// Notes why repeating one of these operations does harm. `unprotected`: the brief states that nothing makes repeats
/// harmless.
pub(super) fn take_harm(harmed: &[OperationView<'_>], unprotected: bool, t: &mut Provenance) {
    let reason = |o: &OperationView<'_>| {
        let mut reason = Provenance::new();
        if o.stated().kind().is_none() && o.stated().idempotent().is_none() {
            reason.take(o.kind());
        }
        if unprotected {
            reason.mention(o.idempotent())
        } else {
            reason.take(o.idempotent())
        };
        reason
    };
    t.any_of(&harmed.iter().map(reason).collect_vec());
}
