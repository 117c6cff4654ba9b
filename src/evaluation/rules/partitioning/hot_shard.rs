//! PRT-02: the hottest shard is near its capacity.

use super::FULL;
use super::hottest::Hottest;
use crate::evaluation::rules::prelude::*;

rule!("PRT-02" "hot-shard" Error Justified Overload, "the hottest shard is near its capacity", suppressed_by ["PRT-03", "PRT-01"], reads ["D35"], topic Partitioning, breaks [Load]);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    // The stated rate of a node says more than the default for a shard, and the table of capacity compares it.
    let is_by_node =
        |d: &DatasetView<'_>| d.stated().node_capacity().is_some() && d.partitioning().stated().shard_cap().is_none();
    for d in w.datasets().filter(|d| d.partitioning().stated().shards().is_some() && !is_by_node(d)) {
        let mut t = out.trace();
        let Some(hot) = out.needed(Hottest::for_dataset(rule, w, &d, out, &mut t), rule, &d.at, &t) else { continue };
        if !hot.full() {
            continue;
        }
        let (reads, writes) = hot.peaks();
        let over = reads.shard > hot.cap_r || writes.shard > hot.cap_w;
        hot.take_exceeded(&d, |peak, cap| peak.shard > if over { cap } else { FULL * cap }, &mut t);
        out.report_at(if over { Severity::Error } else { Severity::Warn }, rule, &[&d.at], t, |finding| {
            let finding = finding.condition(format!(
                "a shard handles fewer than {} writes/s or {} reads/s",
                show_short(writes.shard / FULL),
                show_short(reads.shard / FULL)
            ));
            let mut parts = Vec::new();
            let mut field = "partitioning.shard_cap.rps_w";
            for (what, peak, cap, name) in [
                ("writes", writes, hot.cap_w, "partitioning.shard_cap.rps_w"),
                ("reads", reads, hot.cap_r, "partitioning.shard_cap.rps_r"),
            ] {
                if peak.shard > FULL * cap {
                    field = name;
                    parts.push(format!(
                        "{} {what}/s ({} for one key) with a capacity of {}/s",
                        show_short(peak.shard),
                        show_short(peak.key),
                        show_short(cap)
                    ));
                }
            }
            let shard =
                if hot.shards == 1 { "the shard".to_owned() } else { format!("the hottest of {} shards", hot.shards) };
            let finding = finding.about(format!("{shard} receives {}", parts.join(", and "))).fields([
                "partitioning.hot_key",
                field,
                "partitioning.shards",
            ]);
            let finding = hot.with_fixes(finding, &d, Hottest::full);
            if finding.fixes.is_empty() {
                return finding.advise("salt writes, and cache or coalesce reads");
            }
            finding
        });
    }
}
