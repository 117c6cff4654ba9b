//! D37: the shards on the fullest node when they are placed at random.

use std::collections::BTreeMap;
use std::sync::Mutex;

use crate::evaluation::numbers::cache::ResultCache;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::bins;

number! {
    "D37" "largest-bin" "shards on fullest node", compute;
    formula "m/n + sqrt(2 (m/n) ln n) at random, m/n + ln ln n / ln 2 with two choices";
    assumes "identical items, placed independently";
    Estimate "P2C";
    VALUE = "" "shards on fullest node" Lower "Expected number of shards on the node that gets the most of them.";
}

static FULL: ResultCache<crate::formulas::Result<bins::Fullest>> = ResultCache(Mutex::new(BTreeMap::new()));

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let p = d.partitioning();
    let (Some(shards), Some(nodes)) = (*p.stated().shards(), *p.stated().nodes()) else { return };
    if shards <= nodes || nodes < 2 {
        return;
    }
    let mut t = d.system().trace();
    t.take(p.shards());
    t.take(p.nodes());
    let found = FULL.get(nodes, shards, |n, m| bins::fullest(n, m, 1, 1));
    let f = out.push(&VALUE, &d.at, or_undefined(found.map(|b| Amount::Count(b.load))), &t);
    f.tell(|| format!("random placement; {} on average", show_short(shards as f64 / nodes as f64)));
}
