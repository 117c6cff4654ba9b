//! D35: the share of the requests that the most popular keys receive.

use super::hot_key::hottest_share;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::zipf;

number! {
    "D35" "zipf-shares" "Zipf shares", compute;
    formula "share_i = i^-theta / H(N, theta)";
    assumes "popularity is constant during the measurement; real traffic drifts";
    Estimate "YCSB";
    TOP1 = "top1" "hottest key share" Lower "Share of requests for the most popular key.";
    TOP10 = "top10" "top 10 keys share" Lower "Share of requests for the 10 most popular keys.";
    TOP100 = "top100" "top 100 keys share" Lower "Share of requests for the 100 most popular keys.";
}

fn compute(x: &WorkloadView<'_>, out: &mut Figures) {
    let mut t = x.system().trace();
    let Some(share) = hottest_share(x, &mut t) else { return };
    out.push(&TOP1, &x.at, or_undefined(share.map(Amount::Share)), &t);
    if !matches!(x.skew_kind().value, Some(SkewKind::Zipf | SkewKind::Latest)) {
        return;
    }
    let (Some(keys), Some(theta)) = (t.take(x.key_count()), t.take(x.skew_theta())) else { return };
    for (part, top) in [(&TOP10, 10), (&TOP100, 100)] {
        let share = or_undefined(zipf::top_share(keys, theta, top).map(Amount::Share));
        out.push(part, &x.at, share, &t);
    }
}
