//! Failover of a named datastore: its arbiter and its duration, given the stated settings.

use super::fact::FieldRef;
use super::facts::region_of;
use super::product_defaults::{Maker, Running};
use crate::formulas::shard_limit::Limits;
use crate::model::brief::{
    Arbiter, Brief, FailoverMode, Id, Partitioning, Replication, Scheme, SkewKind, Span, StoreProduct as P,
};

/// The arbiter of a product whose replicas do not vote.
fn arbiter(product: P, scheme: Scheme) -> Option<Arbiter> {
    match product {
        // Without Multi-AZ, the replicas of RDS are read replicas.
        P::Rds if scheme == Scheme::SingleLeaderAsync => None,
        P::Rds | P::RdsMultiAz | P::Aurora | P::Documentdb => Some(Arbiter::Provider),
        P::Patroni | P::CloudnativePg | P::Cnpg | P::Kafka | P::Elasticsearch | P::Opensearch => {
            Some(Arbiter::Coordinator)
        }
        P::RedisSentinel => Some(Arbiter::Monitors),
        _ => None,
    }
}

/// The scheme of an RDS deployment whose instances are stated.
fn rds_scheme(product: P, r: &Replication) -> Option<Scheme> {
    let listed = r.placement.as_ref().filter(|zones| zones.iter().all(|zone| !zone.ends_with('*')));
    match (product, r.n.or(listed.map(|zones| zones.len() as u64))?) {
        (P::Rds, 1) => Some(Scheme::None),
        (P::RdsMultiAz, 2) => Some(Scheme::SingleLeaderSyncall),
        _ => None,
    }
}

/// The upper end of the failover time that the provider calls typical, in seconds.
fn failover_seconds(product: P, r: &Replication) -> Option<f64> {
    let cluster = r.scheme == Some(Scheme::SingleLeaderSemisync) && r.n == Some(3);
    match product {
        P::Rds | P::RdsMultiAz if cluster => Some(35.0),
        P::Rds | P::RdsMultiAz => Some(120.0),
        P::Aurora => Some(60.0),
        P::Documentdb => Some(30.0),
        _ => None,
    }
}

/// Whether all instances of a region use one replicated volume.
pub(super) fn shares_storage(product: P) -> bool {
    matches!(product, P::Aurora | P::Documentdb)
}

fn in_one_region(brief: &Brief, r: &Replication) -> bool {
    match r.placement.as_deref() {
        Some([first, others @ ..]) if region_of(first) != "*" => {
            others.iter().all(|zone| region_of(zone) == region_of(first))
        }
        _ => brief.region.len() < 2,
    }
}

fn fill<T>(slot: &mut Option<T>, value: Option<T>, field: &'static str, filled: &mut Vec<&'static str>) {
    if slot.is_none() && value.is_some() {
        *slot = value;
        filled.push(field);
    }
}

impl Running {
    /// Writes the failover of a product where nothing is stated.
    pub(super) fn failover(&mut self, brief: &Brief, id: Id, product: P, maker: Maker) {
        let Some(r) = self.brief.dataset.get_mut(&id).and_then(|d| d.replication.as_mut()) else { return };
        if brief.dataset.get(&id).and_then(|d| d.replication.as_ref()?.scheme).is_none() {
            r.scheme = rds_scheme(product, r).or(r.scheme);
        }
        let Some(scheme) = r.scheme.filter(|s| s.is_single_leader() || *s == Scheme::ExternalManaged) else { return };
        let mut filled = Vec::new();
        let lagging = scheme == Scheme::SingleLeaderAsync;
        // Readers lag, but an acknowledged write is already on the volume that the next leader uses.
        if lagging && shares_storage(product) && r.w.is_none() && r.n != Some(1) && in_one_region(brief, r) {
            r.scheme = Some(Scheme::SingleLeaderSemisync);
            filled.push("replication.scheme");
            fill(&mut r.k, Some(1), "replication.k", &mut filled);
        }
        let seconds = failover_seconds(product, r);
        if lagging && product == P::Rds {
            let mode = &mut r.failover.get_or_insert_default().mode;
            fill(mode, Some(FailoverMode::Manual), "replication.failover.mode", &mut filled);
        }
        if let Some(arbiter) = arbiter(product, scheme) {
            let failover = r.failover.get_or_insert_default();
            fill(&mut failover.arbiter, Some(arbiter), "replication.failover.arbiter", &mut filled);
            let automatic = failover.mode.is_none_or(|mode| mode == FailoverMode::Auto);
            if automatic && failover.arbiter == Some(Arbiter::Provider) {
                let time = seconds.map(|s| Span::natural(s * 1000.0));
                fill(&mut failover.detect, time, "replication.failover.detect", &mut filled);
            }
        }
        let pair = r.placement.as_ref().is_none_or(|zones| zones.len() == 2);
        if matches!(product, P::Rds | P::RdsMultiAz) && scheme == Scheme::SingleLeaderSyncall && pair {
            fill(&mut r.n, Some(2), "replication.n", &mut filled);
        }
        self.filled.extend(filled.into_iter().map(|field| (FieldRef::entity("dataset", &id).field(field), maker)));
    }

    /// A product with a fixed limit for each shard is partitioned even without that table, which matters once keys are skewed.
    pub(super) fn partitioned(&mut self, brief: &Brief, id: Id, product: P) {
        let skewed = |w: &crate::model::brief::Workload| {
            w.skew.as_ref().and_then(|skew| skew.kind).is_some_and(|kind| kind != SkewKind::Uniform)
        };
        if Limits::of(product.word()).is_some()
            && brief.workload.values().any(skewed)
            && let Some(dataset) = self.brief.dataset.get_mut(&id)
        {
            dataset.partitioning.get_or_insert_with(Partitioning::default);
        }
    }
}
