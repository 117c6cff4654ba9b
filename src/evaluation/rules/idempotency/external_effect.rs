//! IDM-08: a redelivery or a retry repeats a call to an external service.

use crate::evaluation::rules::prelude::*;
use crate::model::system::hazards::{Repeat, repeated_effects};

rule!(
    "IDM-08" "repeated-external-effect" Error Justified Data,
    "an external service can be called twice for one request", suppressed_by ["RTY-01"], topic CalledTwice, breaks [Once],
    headline "a call to {callee} can take effect twice",
    asks "Is a repeated call to {callee} harmless, such as by an idempotency key? Otherwise it takes effect twice"
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for effect in repeated_effects(w.written()) {
        let Some(c) = w.call(&effect.call) else { continue };
        let (Some(caller), Some(callee)) = (c.caller(), c.callee()) else { continue };
        let mode = c.idempotency_mode();
        let at = c.at.field("idempotency.mode");
        if mode.value != Some(IdempotencyMode::None) || crate::evaluation::rules::required::skipped(w, &at) {
            continue;
        }
        let mut t = out.trace();
        let stated = c.stated().idempotency().as_ref().is_some_and(|i| i.mode.is_some());
        t.take(mode);
        if !stated {
            t.wait_for(at);
        }
        let mut severity = Severity::Error;
        let cause = match effect.cause {
            Repeat::Redelivery(queue) => {
                let Some(q) = w.queue(&queue) else { continue };
                t.take(q.delivery());
                // A consumer that recognises duplicates repeats the call only if it crashes before it records them.
                if q.idempotency_mode().value != Some(IdempotencyMode::None) {
                    severity = if stated { Severity::Warn } else { Severity::Info };
                }
                let retries = c
                    .stated_retries()
                    .map_or_else(String::new, |n| format!(" or it repeats an attempt that timed out (up to {n})"));
                phrase!("{queue} delivers a message again{}{retries}", deliveries(&q))
            }
            Repeat::Client if c.attempts().stated() => {
                let is_spared = c.client().is_some_and(|client| client.setting.writes_once);
                if !c.retries() || !c.repeats_requests() || is_spared {
                    continue;
                }
                let attempts = c.take_attempts(&mut t);
                t.take(c.retry_on());
                phrase!("its client library makes up to {attempts} attempts after a timeout")
            }
            Repeat::Client if c.stated().via().is_some() => continue,
            Repeat::Client => {
                t.wait_for(c.at.field("attempts"));
                phrase!("its client library retries after a timeout")
            }
            Repeat::Retry(call) => {
                let Some(retried) = w.call(&call) else { continue };
                t.take(retried.attempts());
                t.take(retried.retry_on());
                let by = retried.caller().map_or(call, |by| *by.id);
                phrase!("{} retries after a timeout", if by == *caller.id { "it".into() } else { Phrase::of(by) })
            }
        };
        if is_left_to_steps(w, &c.at, &t) {
            continue;
        }
        out.report_at(severity, rule, &[&c.at], t, |finding| {
            let keyed =
                vec![set(&c.at, "idempotency.mode", "keyed"), set(&c.at, "idempotency.atomic_with_effect", true)];
            let condition =
                if stated { "timeouts are retried" } else { "the call has an effect and no idempotency key" };
            let unprotected = if stated { ", and the call has no idempotency key" } else { "" };
            let mut fix = phrase!("send {} one idempotency key for all attempts", callee.id);
            let mut price = String::new();
            if let Some((provider, ms)) = forgetful_provider(&c, effect.cause) {
                price = format!(
                    "{provider} may forget it after {}, so a later attempt has to look for the first result",
                    show_ms(ms)
                );
            }
            if callee.provider().is_none_or(|provider| provider.keys_ms.is_none()) {
                fix += " or, if it takes none, ask it for the first result before a repeat";
            }
            finding
                .says(phrase!("{} can call {} twice for one request when {cause}{unprotected}", caller.id, callee.id))
                .fields(["idempotency.mode"])
                .condition(condition)
                .fix(2, fix, keyed)
                .at_price(price)
        });
    }
}

/// " (up to 26 deliveries over 20d)", as far as it is stated.
fn deliveries(q: &QueueView<'_>) -> String {
    let over = q.stated().retry_span().map_or_else(String::new, |span| format!(" over {span}"));
    match *q.stated().max_receives() {
        Some(Or::A(most)) => format!(" (up to {}{over})", crate::text::count(most, "delivery")),
        _ => String::new(),
    }
}

/// The provider with the time for which it keeps a key, unless all redeliveries are known to come sooner.
fn forgetful_provider(c: &CallView<'_>, cause: Repeat) -> Option<(&'static str, f64)> {
    let (Repeat::Redelivery(queue), provider) = (cause, c.callee()?.provider()?) else { return None };
    let span = *c.system().queue(&queue)?.stated().retry_span();
    provider.keys_ms.filter(|kept| span.is_none_or(|span| span.get() > *kept)).map(|kept| (provider.title, kept))
}
