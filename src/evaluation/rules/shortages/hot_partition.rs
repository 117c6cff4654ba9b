//! SIZ-03: one partition gets several times the mean load, and its capacity is not stated.

use crate::evaluation::numbers::sizing::{Resource, sizing};
use crate::evaluation::rules::prelude::*;

rule!(
    "SIZ-03" "uneven-partition" Warn Justified Overload, "one partition gets several times the mean load", topic Partitioning,
    headline "one partition of {part} gets several times the mean load"; looks_back
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let mut known = out.reported(rule, &|other| matches!(other.id, "PRT-01" | "PRT-02" | "PRT-03" | "OVL-22"));
    for row in sizing(w).problems(&[Resource::Partition]).filter(|row| row.is_risk) {
        if super::is_reported(&known, row) {
            continue;
        }
        known.insert(row.at, Grade::Warning);
        super::report(rule, row, out, |finding| {
            let p = w.dataset(row.name()).map(|d| d.partitioning());
            let key = p.as_ref().and_then(|p| p.stated().shard_key().as_ref());
            let key = key.map_or_else(String::new, |columns| format!(" than `{}`", columns.join(", ")));
            let mean = row.mean.map(|mean| row.measure.show(mean));
            let gain = mean.map_or_else(String::new, |mean| format!("each partition then gets about {mean}, but "));
            let price = if w.queue(row.name()).is_some() {
                "the items of today's key lose their order"
            } else {
                "a query for today's key reads several"
            };
            finding
                .advise(format!("use a finer key{key}"))
                .at_price(phrase!("{gain}{price}"))
                .advise("state the capacity of that partition or of its consumer, if it handles this load")
        });
    }
}
