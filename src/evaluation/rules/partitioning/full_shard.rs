//! PRT-10: the data of a shard exceeds its size limit.

use crate::evaluation::rules::prelude::*;

rule!("PRT-10" "shard-too-large" Error Justified Overload, "the data of a shard exceeds its size limit", topic Partitioning);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let p = d.partitioning();
    // The limit depends on the product, so only a stated one counts.
    let limit = p.stated().shard_cap().as_ref().and_then(|cap| cap.bytes);
    let (Some(size), Some(shards), Some(limit)) = (*d.stated().size(), *p.stated().shards(), limit) else {
        return;
    };
    let each = size.get() / shards.max(1) as f64;
    if each <= limit.get() {
        return;
    }
    let mut t = out.trace();
    t.take(d.size());
    t.take(p.shards());
    t.take(p.shard_cap_bytes());
    out.report(rule, &[&d.at], t, |finding| {
        let needed = (size.get() / limit.get()).ceil() as u64;
        let each = Amount::Bytes(each);
        finding
            .about(format!("{size} in {shards} shards is {each} each, but a shard can hold only {limit}"))
            .fields(["partitioning.shards", "partitioning.shard_cap.bytes", "size"])
            .set(3, format!("use {needed} shards"), "partitioning.shards", whole(needed))
            .advise("move old data to cheaper storage")
    });
}
