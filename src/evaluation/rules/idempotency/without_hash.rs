//! IDM-04: a reused key returns the response of another request.

use crate::evaluation::rules::prelude::*;

rule!("IDM-04" "key-without-payload-hash" Warn Justified Data, "a reused key returns the response of another request", topic Idempotency);

fn check(rule: &'static Rule, c: &CallView<'_>, out: &mut Out<'_>) {
    if c.stated().idempotency().as_ref().and_then(|i| i.payload_hash) != Some(false) {
        return;
    }
    let mut t = out.trace();
    if t.take(c.idempotency_mode()) != Some(IdempotencyMode::Keyed) {
        return;
    }
    t.take(c.idempotency_payload_hash());
    out.report(rule, &[&c.at], t, |finding| {
        finding
            .about("a reused key with a different payload returns the response of the first request")
            .fields(["idempotency.payload_hash"])
            .set(2, "store a hash of the payload, and reject mismatches", "idempotency.payload_hash", true)
    });
}
