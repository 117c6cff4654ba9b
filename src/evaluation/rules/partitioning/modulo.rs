//! PRT-04: adding a node moves almost all data.

use crate::evaluation::rules::prelude::*;
use crate::formulas::rebalance;

rule!("PRT-04" "growth-moves-all-keys" Warn Justified Overload, "adding a node moves almost all data", topic Partitioning);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let p = d.partitioning();
    // A log hashes keys to partitions, which stay whole when a broker is added.
    if *p.stated().scheme() != Some(PartitionScheme::HashMod)
        || d.stated().product().is_some_and(StoreProduct::carries_messages)
    {
        return;
    }
    let mut t = out.trace();
    t.take(p.scheme());
    let grows = d.workloads().find(|x| x.growth().value.is_some_and(|g: Growth| g.get() > 0.0));
    let severity = if grows.as_ref().is_some_and(|x| x.growth().stated()) { Severity::Warn } else { Severity::Info };
    let Some(growth) = grows.and_then(|x| t.take(x.growth())) else { return };
    if p.stated().nodes().is_some() {
        t.take(p.nodes());
    }
    out.report_at(severity, rule, &[&d.at], t, |finding| {
        let moved = p.stated().nodes().and_then(|n| Some((n, rebalance::moved(n, n + 1).ok()?.modulo)));
        let change = match moved {
            Some((n, share)) => {
                format!("adding a node to the present {n} moves {}% of its data", show_short(share * 100.0))
            }
            None => "adding a node moves almost all of its data".to_owned(),
        };
        finding
            .says(phrase!("{} grows by {growth}, and {change}", d.id))
            .fields(["partitioning.scheme"])
            .set(2, "use many fixed shards and a shard directory", "partitioning.scheme", "directory")
            .set(2, "use consistent hashing", "partitioning.scheme", "consistent_hash")
    });
}
