//! TXN-06: too many operations span shards.

use crate::evaluation::rules::prelude::*;

rule!("TXN-06" "cross-shard-operations" Info Justified Latency, "too many operations span shards", topic Transactions);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let p = d.partitioning();
    if p.stated().shards().is_none_or(|n| n < 2) && p.stated().cross_shard_ops().is_none() {
        return;
    }
    let mut t = out.trace();
    let Some(share) = out.needed(t.num(p.cross_shard_ops()), rule, &d.at, &t).filter(|share| *share > 0.1) else {
        return;
    };
    t.take(p.shards());
    out.report(rule, &[&d.at], t, |finding| {
        let share = show_short(share * 100.0);
        finding
            .about(format!("{share}% of operations span shards and need a distributed commit"))
            .fields(["partitioning.cross_shard_ops", "partitioning.shard_key"])
            .advise("shard by the entity that these rows share, and check for hot keys")
            .advise("keep a read copy under the other key, updated asynchronously")
    });
}
