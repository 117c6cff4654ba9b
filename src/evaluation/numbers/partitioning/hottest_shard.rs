//! D36: the load of the shard with the hottest key, and the salts that the key needs.

use super::hot_key::{HotKeyLoad, hottest_of, shares};
use crate::evaluation::numbers::prelude::*;
use crate::formulas::zipf;

number! {
    "D36" "hottest-shard" "hottest shard load and salts", compute;
    formula "rate x (p1 + (1 - p1) / S); salts = ceil(rate p1 / (0.8 cap - rate (1 - p1) / S))";
    assumes "the hottest key is on one shard; all other keys are spread evenly";
    Estimate "DDB22";
    READS = "reads" "hottest shard reads" Lower "Reads per second on the shard with the hottest key.";
    WRITES = "writes" "hottest shard writes" Lower "Writes per second on the shard with the hottest key.";
    SALTS = "salts" "required salts" Neither "Number of parts into which the hottest key must be split.";
}

fn compute(w: &System<'_>, out: &mut Figures) {
    let shares = shares(w);
    for d in w.datasets() {
        let p = d.partitioning();
        if p.stated().shards().is_none() {
            continue;
        }
        let mut t = w.trace();
        let Some(shards) = t.take(p.shards()) else { continue };
        let Some(HotKeyLoad { share, writes_per_s: writes, reads_per_s: reads, salts }) =
            hottest_of(w, &d, &shares, &mut t)
        else {
            continue;
        };
        for (part, rate, share, cap) in
            [(&READS, reads, share, p.shard_cap_rps_r()), (&WRITES, writes, share / salts as f64, p.shard_cap_rps_w())]
        {
            let hot = zipf::hot_shard(rate, share, shards);
            let amount = or_undefined(hot.clone().map(|h| Amount::PerSecond(h.hottest_per_s)));
            let f = out.push(part, &d.at, amount, &t);
            f.aim(cap.value.filter(|_| cap.stated()).map(|c| Amount::PerSecond(c.base())));
            if let Ok(h) = hot {
                f.tell(|| {
                    format!(
                        "mean {}, hottest key alone {}",
                        Amount::PerSecond(h.mean_per_s),
                        Amount::PerSecond(h.floor_per_s)
                    )
                });
            }
        }
        let Some(cap) = t.num(p.shard_cap_rps_w()) else { continue };
        let amount = match zipf::salts(writes, share, shards, cap, 0.8) {
            Ok(Some(n)) => Amount::Count(n as f64),
            Ok(None) => {
                Amount::Undefined("add shards first: the other keys alone exceed the shard's capacity".to_owned())
            }
            Err(why) => Amount::Undefined(why.to_string()),
        };
        out.push(&SALTS, &d.at, amount, &t);
    }
}
