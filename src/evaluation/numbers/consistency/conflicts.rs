//! D42: how often concurrent writes to the hottest key conflict.

use crate::evaluation::numbers::failover::lag_of;
use crate::evaluation::numbers::partitioning::hottest_share;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::conflict;

number! {
    "D42" "conflict-probability" "write conflicts and lost updates", compute;
    formula "P = 1 - exp(-rate of the key x (lag + 2 eps))";
    assumes "writes to a key arrive at random times";
    Lower "LAMPORT78, JEPSEN";
    HOTTEST = "hottest" "conflict rate, hottest key" Lower "Probability that a write to the hottest key conflicts with a concurrent one.";
    LOST = "lost" "writes lost to LWW" Lower "Acknowledged writes dropped by last-write-wins.";
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let r = d.replication();
    let mut t = d.system().trace();
    if !t.take(r.scheme()).is_some_and(Scheme::is_multi_writer) {
        return;
    }
    if t.take(d.concurrent_writers()) != Some(ConcurrentWriters::Many) {
        return;
    }
    let (Some((lag, _)), Some(eps)) = (lag_of(d, &mut t), t.num(d.system().clock().skew_bound())) else { return };
    let mut rate: Option<f64> = None;
    for x in d.workloads() {
        let Some(Ok(share)) = hottest_share(&x, &mut t) else { continue };
        let (Some(peak), Some(writes)) = (t.num(x.rate_peak()), t.num(x.mix_writes())) else { continue };
        rate = Some(rate.unwrap_or(0.0) + peak * writes * share);
    }
    let Some(rate) = rate else { return };
    let found = conflict::conflicts(rate, lag, eps);
    let p = or_undefined(found.clone().map(|c| Amount::Share(c.probability)));
    let f = out.push(&HOTTEST, &d.at, p, &t);
    f.tell(|| format!("at {} writes to that key", Amount::PerSecond(rate)));
    if *d.stated().conflict_policy() == Some(ConflictPolicy::Lww) {
        t.take(d.conflict_policy());
        let lost = or_undefined(found.map(|c| Amount::PerSecond(c.lost_per_s)));
        out.push(&LOST, &d.at, lost, &t);
    }
}
