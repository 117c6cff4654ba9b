//! The load of the hottest key and its shard, and the changes that lower it.

use super::FULL;
use crate::evaluation::rules::prelude::*;

/// The load of a dataset with its hottest key, and the capacity of its shards.
pub(super) struct Hottest {
    reads: f64,
    writes: f64,
    /// Share of the hottest key.
    share: f64,
    pub shards: u64,
    handled: HotKey,
    salts: u64,
    /// Reads per second that a shard can handle.
    pub cap_r: f64,
    /// Writes per second that a shard can handle.
    pub cap_w: f64,
}

/// Requests per second of the hottest shard, and of the hottest key alone.
#[derive(Clone, Copy)]
pub(super) struct Peak {
    pub shard: f64,
    pub key: f64,
}

impl Hottest {
    /// Reads the load of a dataset. The workload with the highest load on one key counts, as in D36.
    pub fn for_dataset(
        rule: &Rule,
        w: &System<'_>,
        d: &DatasetView<'_>,
        out: &Out<'_>,
        t: &mut Provenance,
    ) -> Option<Self> {
        let p = d.partitioning();
        let mut worst: Option<(f64, f64, f64)> = None;
        for x in d.workloads() {
            let Some(figure) = out.figure(rule, "D35", "top1", &x.at) else {
                t.take(x.key_count());
                continue;
            };
            let Amount::Share(share) = figure.amount else { continue };
            t.extend(&figure.trace);
            let (Some(rate), Some(writes)) = (t.num(x.rate_peak()), t.num(x.mix_writes())) else { continue };
            if worst.is_none_or(|(r, _, s)| rate * share > r * s) {
                worst = Some((rate, writes, share));
            }
        }
        let (rate, writes, share) = worst?;
        let handled = t.take(p.hot_key()).unwrap_or(HotKey::None);
        let salts = if matches!(handled, HotKey::Salt | HotKey::SplitKey) { t.take(p.salts()).unwrap_or(1) } else { 1 };
        // One shard can use all of its node.
        let mut cap =
            |own: Known<Rate>| t.mention(if own.stated() || !d.node_rate().stated() { own } else { d.node_rate() });
        let (cap_r, cap_w) = (cap(p.shard_cap_rps_r())?.get(), cap(p.shard_cap_rps_w())?.get());
        let reads = rate * (1.0 - writes) * (1.0 - cached(w, d, &mut Provenance::new()));
        let shards = t.mention(p.shards())?.max(1);
        Some(Self { reads, writes: rate * writes, share, shards, handled, salts, cap_r, cap_w })
    }

    /// Notes the capacity that reads or writes exceed; either is enough for a finding.
    pub fn take_exceeded(&self, d: &DatasetView<'_>, exceeds: impl Fn(Peak, f64) -> bool, t: &mut Provenance) {
        let ((reads, writes), p) = (self.peaks(), d.partitioning());
        let (mut of_reads, mut of_writes) = (Provenance::new(), Provenance::new());
        of_reads.take(p.shard_cap_rps_r());
        cached(d.system(), d, &mut of_reads);
        of_writes.take(p.shard_cap_rps_w());
        let reasons =
            [exceeds(writes, self.cap_w).then_some(&of_writes), exceeds(reads, self.cap_r).then_some(&of_reads)];
        t.any_of(reasons.into_iter().flatten());
    }

    /// The peaks of reads and of writes.
    pub fn peaks(&self) -> (Peak, Peak) {
        let apart = matches!(self.handled, HotKey::Salt | HotKey::SplitKey);
        let pieces = if apart { self.salts.max(1) as f64 } else { 1.0 };
        let merged = matches!(self.handled, HotKey::Cache | HotKey::RequestCoalesce);
        let of = |rate: f64, share: f64| {
            let mean = rate * (1.0 - share) / self.shards as f64;
            let key = rate * share;
            let shard = if self.handled == HotKey::DedicatedShard { key.max(mean) } else { key + mean };
            Peak { shard, key }
        };
        // A read of a salted key needs all of its pieces; a read of a split key needs one.
        let read_share = if merged {
            0.0
        } else if self.handled == HotKey::SplitKey {
            self.share / pieces
        } else {
            self.share
        };
        let write_share = if self.handled == HotKey::LocalAggregate { 0.0 } else { self.share / pieces };
        (of(self.reads, read_share), of(self.writes, write_share))
    }

    /// Whether the hottest shard is near its capacity.
    pub fn full(&self) -> bool {
        let (reads, writes) = self.peaks();
        reads.shard > FULL * self.cap_r || writes.shard > FULL * self.cap_w
    }

    /// Whether the hottest key alone exceeds the capacity of a shard.
    pub fn key_too_hot(&self) -> bool {
        let (reads, writes) = self.peaks();
        reads.key > self.cap_r || writes.key > self.cap_w
    }

    /// Adds the fixes after which the load is not `bad` any more.
    pub fn with_fixes(&self, mut finding: Finding, d: &DatasetView<'_>, bad: impl Fn(&Self) -> bool) -> Finding {
        let fewest = |with: &dyn Fn(u64) -> Self, most: u64| {
            // The number has to suffice but need not be the smallest: double it, then search the last step.
            let mut n = 2;
            while n <= most && bad(&with(n)) {
                n *= 2;
            }
            (n <= most).then(|| (n / 2 + 1..n).find(|m| n <= 64 && !bad(&with(*m))).unwrap_or(n))
        };
        let salted = |n: u64| Self { handled: HotKey::Salt, salts: n, ..*self };
        if let Some(n) = fewest(&salted, 1024) {
            let edits = vec![set(&d.at, "partitioning.hot_key", "salt"), set(&d.at, "partitioning.salts", whole(n))];
            let is_ordered = |q: QueueView<'_>| {
                q.topic().is_some_and(|topic| topic.id == d.id) && q.ordering().value != Some(QueueOrdering::None)
            };
            let price =
                if d.system().queues().any(is_ordered) { "this gives up the order of its messages" } else { "" };
            finding = finding.fix(2, format!("split the hottest key into {n} salted keys"), edits).at_price(price);
        }
        for (handled, words) in [
            (HotKey::RequestCoalesce, "coalesce concurrent reads of the same key"),
            (HotKey::LocalAggregate, "aggregate in the writers, and write only the sum"),
        ] {
            if !bad(&Self { handled, ..*self }) {
                finding = finding.fix(2, words, vec![set(&d.at, "partitioning.hot_key", handled.word())]);
            }
        }
        let split = |n: u64| Self { shards: self.shards.saturating_mul(n), ..*self };
        if let Some(n) = fewest(&split, 64) {
            let shards = self.shards.saturating_mul(n);
            finding =
                finding.fix(3, format!("use {shards} shards"), vec![set(&d.at, "partitioning.shards", whole(shards))]);
        }
        finding
    }
}

/// The highest hit ratio of the caches whose misses are read from a dataset.
fn cached(w: &System<'_>, d: &DatasetView<'_>, t: &mut Provenance) -> f64 {
    let owns =
        |service: &str| w.service(service).is_some_and(|s| s.stated().datasets().elements().any(|x| x.id == *d.id));
    let before = |c: &CacheView<'_>| match (c.stated().store(), c.stated().on()) {
        (Some(store), _) => store.id == *d.id || owns(store),
        (None, Some(on)) => owns(on) || w.call(on).is_some_and(|x| x.stated().to().as_ref().is_some_and(|to| owns(to))),
        _ => false,
    };
    let Some(best) = w.caches().filter(before).max_by(|a, b| a.hits().total_cmp(&b.hits())) else { return 0.0 };
    t.require(best.hit_ratio());
    best.hits()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::formulas::zipf;

    fn hot(handled: HotKey, salts: u64, shards: u64) -> Hottest {
        Hottest { reads: 0.0, writes: 10_000.0, share: 0.065, shards, handled, salts, cap_r: 3000.0, cap_w: 900.0 }
    }

    #[test]
    fn the_hottest_shard_gets_its_key_and_a_part_of_the_rest() {
        let (_, writes) = hot(HotKey::None, 1, 64).peaks();
        let same = zipf::hot_shard(10_000.0, 0.065, 64).unwrap();
        assert!((writes.shard - same.hottest_per_s).abs() < 1e-9 && (writes.key - 650.0).abs() < 1e-9);
        assert!(hot(HotKey::None, 1, 64).full());
        assert!(!hot(HotKey::Salt, 2, 64).full(), "two salts halve the key");
        assert!(hot(HotKey::None, 1, 128).full(), "more shards do not move the key");
        assert!(!hot(HotKey::LocalAggregate, 1, 64).full());
    }
}
