//! SIZ-02: the pools of the callers of a dataset can open more connections than it accepts.

use crate::evaluation::numbers::sizing::{Resource, sizing};
use crate::evaluation::rules::prelude::*;

rule!(
    "SIZ-02" "too-many-connections" Error Justified Overload, "clients can open more connections than a store accepts", topic Protection, breaks [Load],
    headline "{part} can run out of connections"
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    // OVL-09 reports the limits of services.
    for row in sizing(w).problems(&[Resource::Connections]).filter(|row| row.at.kind == "dataset") {
        super::report(rule, row, out, |finding| {
            let (Some(need), Some(has)) = (row.need, row.has) else { return finding };
            let is_own = |c: &CallView<'_>| c.callee().is_some_and(|to| to.at == row.at);
            let pools = w.calls().filter(is_own).filter_map(|c| c.connections(&mut Provenance::new())).collect_vec();
            // A tenth stays free for administration and replication.
            let sizes: Vec<f64> = pools.iter().map(|pool| (0.9 * pool.size * has / need).floor()).collect_vec();
            let busy = |at: FieldRef| sizing(w).rows.iter().find(|own| own.field == at).and_then(|own| own.need);
            let is_too_small =
                pools.iter().zip(&sizes).any(|(pool, size)| *size < busy(pool.at).unwrap_or(0.0).max(1.0));
            let finding = if sizes.is_empty() || is_too_small {
                finding
            } else {
                let edits = pools
                    .iter()
                    .zip(&sizes)
                    .map(|(pool, size)| set(&pool.at, pool.at.field, *size as i64))
                    .collect_vec();
                let is_alike = sizes.iter().all(|size| *size == sizes[0]);
                let named = pools.iter().zip(&sizes).map(|(pool, size)| phrase!("{size} for {}", pool.at.named()));
                let sizes = if is_alike { sizes[0].to_string() } else { crate::text::join(named, "and") };
                finding.fix(1, format!("limit the pool of each instance to {sizes}"), edits)
            };
            let more = (need / 0.9).ceil();
            finding
                .set(2, format!("accept {more} connections, if its memory allows"), "max_connections", more as i64)
                .advise("put a connection pooler in front of it")
        });
    }
}
