//! PRT-05: one node carries far more load than the others.

use super::{FULL, node_use};
use crate::evaluation::rules::prelude::*;
use crate::formulas::ring;
use crate::text::noun;

rule!("PRT-05" "uneven-ring" Warn Justified Overload, "one node carries far more load than the others", reads ["D38"], topic Partitioning);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let p = d.partitioning();
    if *p.stated().scheme() != Some(PartitionScheme::ConsistentHash) {
        return;
    }
    let mut t = out.trace();
    t.take(p.scheme());
    let Some((nodes, tokens)) = out.needed(t.take(p.nodes()).zip(t.take(p.vnodes_per_node())), rule, &d.at, &t) else {
        return;
    };
    let Some(mean) = node_use(d, nodes, &mut t) else { return };
    let Some(&Amount::Factor(fullest)) = out.figure(rule, "D38", "fullest", &d.at).map(|f| &f.amount) else {
        return;
    };
    let most = fullest * mean;
    if most <= FULL {
        return;
    }
    out.report(rule, &[&d.at], t, |finding| {
        let finding = finding
            .about(format!(
                "with {tokens} {} per node, the fullest of {nodes} nodes reaches {}% utilisation, the average {}%",
                noun(tokens, "token"),
                show_short(most * 100.0),
                show_short(mean * 100.0)
            ))
            .fields(["partitioning.vnodes_per_node", "partitioning.nodes"])
            .condition(format!("the average node runs above {}%", show_short(FULL / fullest * 100.0)));
        let enough = [16, 32, 64, 128, 256, 512, 1024]
            .into_iter()
            .filter(|v| *v > tokens)
            .find(|v| ring::imbalance(nodes, *v).is_ok_and(|r| r.max_over_mean * mean <= FULL));
        match enough {
            Some(v) => finding.set(1, format!("use {v} tokens per node"), "partitioning.vnodes_per_node", whole(v)),
            None => finding.advise("add nodes: average utilisation is too high for any number of tokens"),
        }
    });
}
