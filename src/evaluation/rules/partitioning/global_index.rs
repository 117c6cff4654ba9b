//! PRT-08: every write waits for a global index.

use super::{WRITE_HEAVY, load};
use crate::evaluation::rules::prelude::*;

rule!("PRT-08" "writes-wait-for-global-index" Info Justified Latency, "every write waits for a global index", topic Partitioning);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let p = d.partitioning();
    if *p.stated().secondary_index() != Some(PartitioningSecondaryIndex::GlobalSync) {
        return;
    }
    let mut t = out.trace();
    t.take(p.secondary_index());
    let Some((reads, writes)) = load(d, &mut t) else { return };
    if writes / (reads + writes) <= WRITE_HEAVY {
        return;
    }
    out.report(rule, &[&d.at], t, |finding| {
        let index = |kind: &str| vec![set(&d.at, "partitioning.secondary_index", kind)];
        finding
            .about(format!(
                "the global index turns each of {} writes/s into a transaction across two shards",
                show_short(writes)
            ))
            .fields(["partitioning.secondary_index"])
            .fix(2, "update the index asynchronously from the log", index("global_async"))
            .fix(2, "use a local index per shard, and query all shards", index("local"))
    });
}
