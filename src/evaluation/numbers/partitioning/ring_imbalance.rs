//! D38: how unevenly consistent hashing spreads data over the nodes.

use std::collections::BTreeMap;
use std::sync::Mutex;

use crate::evaluation::numbers::cache::ResultCache;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::ring;

number! {
    "D38" "ring-imbalance" "ring imbalance", compute;
    formula "cv = sqrt((n - 1) / (n v + 1)); the fullest of n by order statistics";
    assumes "random tokens; keys are spread evenly over the ring; replicas are ignored";
    Estimate "KARGER97, CHORD";
    FULLEST = "fullest" "fullest node vs mean" Lower "Data on the fullest node, relative to the mean of all nodes.";
    CV = "cv" "node share deviation" Lower "Standard deviation of a node's share of the data, relative to the mean.";
}

static RINGS: ResultCache<crate::formulas::Result<ring::Imbalance>> = ResultCache(Mutex::new(BTreeMap::new()));

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let p = d.partitioning();
    if !matches!(*p.stated().scheme(), Some(PartitionScheme::ConsistentHash)) || p.stated().nodes().is_none() {
        return;
    }
    let mut t = d.system().trace();
    t.take(p.scheme());
    let (Some(nodes), Some(tokens)) = (t.take(p.nodes()), t.take(p.vnodes_per_node())) else { return };
    let found = RINGS.get(nodes, tokens, ring::imbalance);
    let most = or_undefined(found.clone().map(|r| Amount::Factor(r.max_over_mean)));
    let f = out.push(&FULLEST, &d.at, most, &t);
    if let Ok(r) = &found {
        f.tell(|| format!("+/- {:.2} between placements", r.max_sd));
    }
    let cv = or_undefined(found.map(|r| Amount::Share(r.share_sd)));
    out.push(&CV, &d.at, cv, &t);
}
