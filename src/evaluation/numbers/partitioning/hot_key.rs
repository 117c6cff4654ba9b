//! The load of the most popular key.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::zipf;

/// Share of the requests of a workload that go to its most popular key; None without the number of keys.
pub(crate) fn hottest_share(x: &WorkloadView<'_>, t: &mut Provenance) -> Option<crate::formulas::Result<f64>> {
    let kind = t.take(x.skew_kind())?;
    if kind == SkewKind::SingleKey {
        let share = x.skew_hot_share();
        return Some(Ok(if share.stated() { t.num(share)? } else { 1.0 }));
    }
    let keys = t.take(x.key_count())?;
    Some(match kind {
        SkewKind::Uniform | SkewKind::SingleKey => Ok(1.0 / keys.max(1) as f64),
        SkewKind::Hotset => {
            let (part, share) = (t.num(x.skew_hot_fraction())?, t.num(x.skew_hot_share())?);
            zipf::keys_in(keys, part).map(|hot| share / hot.max(1) as f64)
        }
        SkewKind::Zipf | SkewKind::Latest => zipf::key_share(keys, t.take(x.skew_theta())?, 1),
    })
}

/// Hottest share of every workload, once: the harmonic numbers are the expensive part.
pub(super) fn shares(w: &System<'_>) -> Vec<(Option<crate::formulas::Result<f64>>, Provenance)> {
    w.workloads()
        .map(|x| {
            let mut t = w.trace();
            (hottest_share(&x, &mut t), t)
        })
        .collect_vec()
}

/// The workload that puts most on one key of a dataset.
pub(in crate::evaluation::numbers) struct HotKeyLoad {
    /// Share of its requests for that key.
    pub share: f64,
    /// Its writes per second at peak.
    pub writes_per_s: f64,
    /// Its reads per second at peak.
    pub reads_per_s: f64,
    /// The number of salts that split the key; 1 if it is not salted.
    pub salts: u64,
}

/// The load on the hottest key of a dataset. None without shards, keys or load.
pub(in crate::evaluation::numbers) fn hottest_writes(
    w: &System<'_>,
    d: &DatasetView<'_>,
    t: &mut Provenance,
) -> Option<HotKeyLoad> {
    hottest_of(w, d, &shares(w), t)
}

pub(super) fn hottest_of(
    w: &System<'_>,
    d: &DatasetView<'_>,
    shares: &[(Option<crate::formulas::Result<f64>>, Provenance)],
    t: &mut Provenance,
) -> Option<HotKeyLoad> {
    let p = d.partitioning();
    let salted = *p.stated().hot_key() == Some(HotKey::Salt);
    let salts = if salted { t.take(p.salts()).unwrap_or(1).max(1) } else { 1 };
    // The workload that puts most on one key decides.
    let mut worst: Option<(f64, HotKeyLoad)> = None;
    for (x, (share, rests)) in w.workloads().zip(shares) {
        let used = w.graph.reach.get(w.stated().workload().get_index_of(x.id).unwrap_or(usize::MAX));
        let Some(Ok(share)) = share else { continue };
        if !used.is_some_and(|r| r.datasets.contains(d.id)) {
            continue;
        }
        t.extend(rests);
        let (Some(rate), Some(writes)) = (t.num(x.rate_peak()), t.num(x.mix_writes())) else { continue };
        if worst.as_ref().is_none_or(|(most, _)| rate * share > *most) {
            let hot =
                HotKeyLoad { share: *share, writes_per_s: rate * writes, reads_per_s: rate * (1.0 - writes), salts };
            worst = Some((rate * share, hot));
        }
    }
    worst.map(|(_, hot)| hot)
}
