//! Groups that elect their leader by majority, and the distance between their voters.

use crate::evaluation::numbers::distance::between;
use crate::evaluation::rules::prelude::*;

/// Whether the replicas of a dataset elect their leader by majority.
pub(super) fn elects(d: &DatasetView<'_>, t: &mut Provenance) -> bool {
    let r = d.replication();
    let Some(scheme) = t.take(r.scheme()) else { return false };
    let voted = scheme.is_consensus()
        || scheme.is_single_leader()
            && t.take(r.failover_mode()) == Some(FailoverMode::Auto)
            && t.take(r.failover_promote_rule()) == Some(PromoteRule::MajorityElection);
    voted && t.mention(r.n()).is_some_and(|n| n > 1)
}

/// The longest median round trip between two voters, ms; None if their zones are not stated.
pub(super) fn widest(w: &System<'_>, d: &DatasetView<'_>, t: &mut Provenance) -> Option<f64> {
    let mut zones = w.zones_of(&t.take(d.replication().placement())?);
    zones.sort_unstable();
    zones.dedup();
    let mut worst: Option<(f64, Provenance)> = None;
    for (i, a) in zones.iter().enumerate() {
        for b in &zones[i + 1..] {
            let mut inner = Provenance::new();
            let ms = between(w, a, b, &mut inner).p50;
            if worst.as_ref().is_none_or(|(most, _)| ms > *most) {
                worst = Some((ms, inner));
            }
        }
    }
    let (ms, inner) = worst?;
    t.extend(&inner);
    Some(ms)
}
