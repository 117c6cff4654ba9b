//! PRT-12: a disk is too small, or is full soon.

use crate::evaluation::numbers::sizing::{Resource, sizing};
use crate::evaluation::rules::prelude::*;

rule!("PRT-12" "nodes-too-small" Error Justified Overload, "a disk is too small, or is full soon", topic Partitioning,
    headline "{part} runs out of space");

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for row in sizing(w).problems(&[Resource::Disk]) {
        crate::evaluation::rules::shortages::report(rule, row, out, |finding| {
            let short = row.need.zip(row.has).filter(|(_, has)| *has > 0.0 && row.is_exceeded());
            let medium = row.medium;
            let Some((d, (need, has))) = w.dataset(row.name()).zip(short) else {
                return finding.advise(format!("give each node more {medium}, or delete old data"));
            };
            let disk = row.measure.show(row.measure.at_least(need / super::FULL));
            let finding = match d
                .partitioning()
                .stated()
                .nodes()
                .filter(|_| d.partitioning().stated().shards().is_none())
            {
                Some(nodes) => {
                    let needed = (need * nodes as f64 / (super::FULL * has)).ceil() as u64;
                    finding.fields(["partitioning.nodes"]).set(
                        3,
                        format!("use {needed} nodes"),
                        "partitioning.nodes",
                        whole(needed),
                    )
                }
                None => finding
                    .fix(3, format!("give each node {disk} of {medium}"), vec![Edit::set(row.field.to_string(), disk)])
                    .at_price(format!("it is then {:.0}% full", 100.0 * super::FULL)),
            };
            finding.advise("move old data to cheaper storage")
        });
    }
}
