//! OVL-07: one failing shard opens the breaker for all shards.

use super::has_breaker;
use crate::evaluation::rules::prelude::*;

rule!("OVL-07" "breaker-shared-by-shards" Warn Justified Outage, "one failing shard opens the breaker for all shards", topic Protection);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for c in w.calls().filter(has_breaker) {
        let mut t = out.trace();
        if t.take(c.breaker_scope()) != Some(BreakerScope::Service) {
            continue;
        }
        let Some(callee) = c.callee() else { continue };
        let sharded = callee.stated().datasets().elements().filter_map(|d| w.dataset(d)).find_map(|d| {
            let shards = d.stated().partitioning().as_ref()?.shards.filter(|n| *n > 1)?;
            Some((d, shards))
        });
        let Some((d, shards)) = sharded else { continue };
        t.take(d.partitioning().shards());
        out.report(rule, &[&c.at], t, |finding| {
            finding
                .about(phrase!(
                    "one breaker covers the {shards} shards of {}, so one failing shard can block them all",
                    d.id
                ))
                .fields(["breaker.scope"])
                .because(d.at.field("partitioning.shards"))
                .set(0, "use one breaker per host", "breaker.scope", "host")
                .set(0, "use one breaker per shard if any host can serve any shard", "breaker.scope", "shard")
        });
    }
}
