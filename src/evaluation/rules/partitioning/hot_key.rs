//! PRT-03: a single key exceeds the capacity of a shard.

use super::hottest::Hottest;
use crate::evaluation::rules::prelude::*;

rule!("PRT-03" "hot-key" Error Justified Overload, "a single key exceeds the capacity of a shard", reads ["D35"], topic Partitioning, breaks [Load]);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for d in w.datasets().filter(|d| d.stated().partitioning().is_some()) {
        let mut t = out.trace();
        let Some(hot) = out.needed(Hottest::for_dataset(rule, w, &d, out, &mut t), rule, &d.at, &t) else { continue };
        if !hot.key_too_hot() {
            continue;
        }
        hot.take_exceeded(&d, |peak, cap| peak.key > cap, &mut t);
        out.report(rule, &[&d.at], t, |finding| {
            let (reads, writes) = hot.peaks();
            let (what, peak, cap) = if writes.key > hot.cap_w
                && (reads.key <= hot.cap_r
                    || d.partitioning().shard_cap_rps_w().stated()
                    || !d.partitioning().shard_cap_rps_r().stated())
            {
                ("writes", writes.key, hot.cap_w)
            } else {
                ("reads", reads.key, hot.cap_r)
            };
            let finding = finding
                .about(format!(
                    "one key receives {} {what}/s, but a shard can handle only {}/s; more shards do not help",
                    show_short(peak),
                    show_short(cap)
                ))
                .fields(["partitioning.hot_key"])
                .condition(format!(
                    "one key gets more {what} than a shard handles, here {} and {}",
                    Amount::PerSecond(peak),
                    Amount::PerSecond(cap)
                ));
            let finding = hot.with_fixes(finding, &d, |h| h.key_too_hot() || h.full());
            if finding.fixes.is_empty() {
                return finding.advise("split the key for writes and cache it for reads");
            }
            finding
        });
    }
}
