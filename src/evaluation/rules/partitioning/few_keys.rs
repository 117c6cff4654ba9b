//! PRT-06: the shard key has too few distinct values.

use crate::evaluation::rules::prelude::*;

rule!("PRT-06" "few-shard-keys" Error Justified Overload, "the shard key has too few distinct values", topic Partitioning, breaks [Load]);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let p = d.partitioning();
    // A directory can give each value its own shard, so few values are fine.
    if p.stated().shards().is_none_or(|n| n < 2) || *p.stated().scheme() == Some(PartitionScheme::Directory) {
        return;
    }
    let mut t = out.trace();
    let Some((keys, shards)) = out.needed(t.take(p.key_cardinality()).zip(t.take(p.shards())), rule, &d.at, &t) else {
        return;
    };
    if keys >= shards.saturating_mul(10) {
        return;
    }
    // Each key lives on one shard, so some shard takes at least this share of the writes.
    let mut load = out.trace();
    let each = super::load(d, &mut load).map(|(_, writes)| writes / keys.min(shards).max(1) as f64);
    let over = each.zip(load.num(p.shard_cap_rps_w())).filter(|(each, cap)| each > cap && load.is_proven());
    if over.is_some() {
        t.extend(&load);
    }
    out.report_at(if over.is_some() { Severity::Error } else { Severity::Warn }, rule, &[&d.at], t, |finding| {
        let text = format!("{keys} distinct keys cannot spread evenly over {shards} shards");
        let finding = finding
            .fields(["partitioning.key_cardinality", "partitioning.shards"])
            .advise("add an id to the shard key, for ten or more values per shard");
        if let Some((each, cap)) = over {
            return finding.about(format!(
                "{text}, so one gets {} writes/s with a capacity of {}",
                show_short(each),
                Amount::PerSecond(cap)
            ));
        }
        let fewer = (keys / 10).max(1);
        let words = if fewer == 1 { "use one shard".to_owned() } else { format!("use {fewer} shards") };
        finding.about(text).set(3, words, "partitioning.shards", whole(fewer))
    });
}
