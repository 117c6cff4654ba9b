//! RTY-01: a retry can apply a write more than once.

use super::{key_store, lacks_operations, repeated, without};
use crate::evaluation::rules::prelude::*;

rule!(
    "RTY-01" "retry-without-idempotency" Error Never Data, "a retry can apply a write more than once", topic RetriedWrite, breaks [Once],
    headline "a retry can take effect at {callee} twice"
);

/// After these errors the request may have been executed.
const UNSURE: [RetryOn; 2] = [RetryOn::Timeout, RetryOn::UnavailableAfterSend];

fn is_stated_as_unsafe(c: &CallView<'_>) -> bool {
    let mode = c.idempotency_mode();
    mode.stated() && mode.value == Some(IdempotencyMode::None)
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for c in w.calls().filter(CallView::retries) {
        // The default retries only requests that were certainly not executed.
        let on = c.retry_on();
        let is_open = !on.stated();
        if is_open && !(is_stated_as_unsafe(&c) && c.attempts().stated()) {
            continue;
        }
        // IDM-08 reports such a call to an external service, and needs no operations for that.
        let is_external = c.callee().is_some_and(|callee| callee.is_external());
        if is_external && is_stated_as_unsafe(&c) && (is_open || lacks_operations(&c)) {
            continue;
        }
        let stated = if is_open { vec![RetryOn::Timeout] } else { on.value.clone().unwrap_or_default() };
        let risky: Vec<String> = stated.iter().filter(|r| UNSURE.contains(r)).map(|r| r.in_prose()).collect_vec();
        // Configured retries may include writes; the default of such a product does not.
        let spared = on.origin != Origin::Stated && c.client().is_some_and(|p| p.setting.writes_once);
        if risky.is_empty() || spared {
            continue;
        }
        let mut t = out.trace();
        let attempts = c.take_attempts(&mut t);
        if is_open {
            t.wait_for(on.at);
        } else {
            t.take(on);
        }
        let Some(what) = out.needed(repeated(&c, &mut t), rule, &c.at, &t) else { continue };
        if is_left_to_steps(w, &c.at, &t) {
            continue;
        }
        // Without an operation that writes, the author may mean a read that needs no key.
        let may_read = is_stated_as_unsafe(&c) && lacks_operations(&c);
        let weight = if may_read { (Severity::Warn, Waivable::Justified) } else { (Severity::Error, rule.waivable) };
        out.report_as(weight, rule, &[&c.at], t, |finding| {
            let mut keyed = vec![
                set(&c.at, "idempotency.mode", "keyed"),
                set(&c.at, "idempotency.key_source", "client_intent"),
                set(&c.at, "idempotency.atomic_with_effect", true),
            ];
            if let Some(store) = key_store(&c.carried()) {
                keyed.push(set(&c.at, "idempotency.store", store));
            }
            let cause = if is_open {
                "it retries, and has no idempotency key".to_owned()
            } else {
                format!("it retries on {} without an idempotency key", risky.join(" and "))
            };
            let finding = if is_open { finding.condition("timeouts are retried") } else { finding };
            finding
                .says(phrase!("{} can apply {what} up to {attempts} times: {cause}", c.at.named()))
                .fields(["retry_on", "idempotency.mode"])
                .set(0, "retry only requests that were certainly not executed", "retry_on", without(&stated, &UNSURE))
                .set(0, "make one attempt", "attempts", 1)
                .fix(2, "add an idempotency key, created once per user action and stored with the effect", keyed)
        });
    }
}
