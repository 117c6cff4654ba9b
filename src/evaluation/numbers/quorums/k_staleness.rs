//! D11: the probability that a read misses the latest writes.

use super::counted::{counted, voids};
use crate::evaluation::numbers::prelude::*;
use crate::formulas::staleness;

number! {
    "D11" "k-staleness" "k-staleness", compute;
    formula "p = C(N-W, R) / C(N, R); older than k versions p^k";
    assumes "read and write sets are chosen at random; a write stays on the W replicas that acknowledged it";
    Upper "PBS";
    K1 = "k1" "stale by 1 or more writes" Lower "Probability that a read misses the latest write.";
    K3 = "k3" "stale by 3 or more writes" Lower "Probability that a read misses the last 3 writes.";
    K10 = "k10" "stale by 10 or more writes" Lower "Probability that a read misses the last 10 writes.";
    FRESH = "fresh" "fresh reads at commit" Higher "Probability that a read sees a write immediately after its commit.";
    FRESH_IN_ORDER = "fresh-in-order" "fresh reads, ordered links" Higher "The same if links deliver writes in order, so that a slow write delays those behind it.";
    FRESH_BOUND = "fresh-bound" "fresh reads at bound" Higher "Share of reads that see a write once the stated staleness bound has passed.";
    T999 = "t999" "time to 99.9% fresh reads" Lower "Time after a commit until 99.9% of reads see the write.";
    READ_P99 = "read-p99" "quorum read p99" Lower "99th percentile of the time until enough replicas have answered a read.";
    WRITE_P99 = "write-p99" "quorum write p99" Lower "99th percentile of the time until enough replicas have acknowledged a write.";
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let r = d.replication();
    let mut t = d.system().trace();
    let Some((n, reads, writes)) = counted(d, &r, &mut t) else { return };
    for (part, k) in [(&K1, 1), (&K3, 3), (&K10, 10)] {
        let p = staleness::older_than_versions(n, reads, writes, k).map(Amount::Share);
        let f = out.push(part, &d.at, or_undefined(p), &t);
        for why in voids(&r) {
            f.tell(|| why);
        }
    }
    // The delay of a replica is derived from its location.
    let distant = r.staleness_profile().value == Some(StalenessProfile::Rtt);
    if let Some(why) = r.placement_short().filter(|_| distant && reads + writes <= n) {
        t.take(r.placement());
        out.push(&FRESH, &d.at, Amount::Undefined(why), &t);
    }
}
