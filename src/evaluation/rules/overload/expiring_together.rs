//! OVL-18: cache entries that were filled together expire together.

use crate::evaluation::rules::prelude::*;

rule!("OVL-18" "entries-expire-together" Info Justified Overload, "cache entries expire at the same time", suppressed_by ["OVL-05"], topic Protection);

fn check(rule: &'static Rule, c: &CacheView<'_>, out: &mut Out<'_>) {
    let (Some(Or::A(ttl)), Some(jitter)) = (*c.stated().ttl(), *c.stated().ttl_jitter()) else { return };
    let mut t = out.trace();
    // Early recomputation spreads the expiry by itself.
    if jitter.get() > 0.0 || ttl.get() <= 0.0 || t.take(c.stampede_guard()) == Some(StampedeGuard::Xfetch) {
        return;
    }
    t.take(c.ttl());
    t.take(c.ttl_jitter());
    out.report(rule, &[&c.at], t, |finding| {
        finding
            .about(format!("with a TTL of {ttl} and 0% jitter, entries that were filled together expire together"))
            .fields(["ttl_jitter", "ttl"])
            .set(0, "vary the TTL by 10%", "ttl_jitter", 0.1)
    });
}
