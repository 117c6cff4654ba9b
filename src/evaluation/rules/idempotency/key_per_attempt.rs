//! IDM-03: every retry uses a new idempotency key.

use crate::evaluation::rules::prelude::*;

rule!("IDM-03" "key-per-attempt" Error Never Data, "every retry uses a new idempotency key", topic Idempotency, breaks [Once]);

fn check(rule: &'static Rule, c: &CallView<'_>, out: &mut Out<'_>) {
    // By default, the client creates one key per user action.
    let source = c.stated().idempotency().as_ref().and_then(|i| i.key_source);
    if matches!(source, None | Some(IdempotencyKeySource::ClientIntent)) {
        return;
    }
    let mut t = out.trace();
    if t.take(c.idempotency_mode()) != Some(IdempotencyMode::Keyed) {
        return;
    }
    let Some(source) = t.take(c.idempotency_key_source()) else { return };
    let retried = c.retries() && c.attempts().stated() || c.stated().retry_on().is_some();
    out.report_at(if retried { Severity::Error } else { Severity::Warn }, rule, &[&c.at], t, |finding| {
        let text = match source {
            IdempotencyKeySource::Server => {
                phrase!(
                    "{}: the server creates the key, so a retry after a lost response is a new request",
                    c.at.named()
                )
            }
            _ => phrase!("{} creates a new key for every attempt, so retries count as new requests", c.at.named()),
        };
        finding.says(text).fields(["idempotency.key_source"]).set(
            2,
            "create the key once per user action, in the client",
            "idempotency.key_source",
            "client_intent",
        )
    });
}
