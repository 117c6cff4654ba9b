//! The facts of the catalogue that hold for a dataset as it is deployed.

use super::fact::{FieldRef, Known};
use super::facts::{DatasetView, ReplicationView, resolve};
use crate::model::brief::catalogue::{Ability, Deployment, Fact, Kind};
use crate::model::brief::{Fraction, Scheme, StoreProduct};

impl ReplicationView<'_> {
    pub(crate) fn deployment(&self) -> Deployment<'_> {
        Deployment { brief: self.system().written(), replication: self.raw }
    }

    /// A value from the first fact of its product that has one and applies.
    pub(crate) fn fact<T>(&self, value: impl Fn(&'static Fact) -> Option<T>) -> Option<T> {
        self.product()?.facts().find_map(|fact| value(fact).filter(|_| self.deployment().meets(fact)))
    }

    pub(crate) fn can(&self, ability: Ability) -> bool {
        self.fact(|fact| fact.ability(ability)) == Some(true)
    }

    /// The replicas that its provider keeps only for a failover, and that answer no reads.
    pub(crate) fn idle_standbys(&self) -> u64 {
        let has_standby = matches!(
            self.scheme().value,
            Some(Scheme::ExternalManaged | Scheme::SingleLeaderSyncall | Scheme::SingleLeaderSemisync)
        );
        u64::from(has_standby && self.fact(|fact| fact.ability(Ability::StandbyReads)) == Some(false))
    }
}

impl DatasetView<'_> {
    /// Whether its product, or else its stated engine, has an ability; `None` if no record says so.
    pub(crate) fn ability(&self, ability: Ability) -> Option<bool> {
        [self.raw.product, self.raw.engine].into_iter().find_map(|product| product?.ability(ability))
    }

    /// The values of its replication in the words of its product: `acks=all`.
    pub(crate) fn settings(&self) -> Vec<String> {
        let record = self.raw.product.and_then(|product| product.records().find(|record| !record.settings.is_empty()));
        record.map_or_else(Vec::new, |record| {
            // The default of a hosted product says nothing about the deployment that its user chose.
            let brief = if self.is_opaque() { self.system().written() } else { self.system().used() };
            crate::model::brief::catalogue::product_words(&record.settings, brief, self.id)
        })
    }

    /// The title of its product, or else its own name.
    pub(crate) fn product_title(&self) -> &'static str {
        self.raw.product.filter(|product| *product != StoreProduct::Other).map_or(self.id.text(), StoreProduct::title)
    }

    /// Whether only the guarantees of a provider describe it, and no count of replicas.
    pub(crate) fn is_opaque(&self) -> bool {
        let r = self.replication();
        self.is_managed()
            || r.can(Ability::NoInstances) && r.raw.scheme.is_some_and(Scheme::is_consensus) && r.raw.voters.is_none()
    }

    /// Whether its provider rejects the requests above its capacity, as DynamoDB does. On the instances of a hosted
    /// database, requests queue as elsewhere.
    pub(crate) fn throttles(&self) -> bool {
        self.is_opaque() && (self.stated().product().is_none() || self.replication().can(Ability::NoInstances))
    }

    /// Whether its data spreads over any number of nodes. In other stores, each replica of a shard has its own node.
    pub(crate) fn is_cluster(&self) -> bool {
        use Kind::{Cache, DistributedSql, KeyValue, Log, Objects, Other, Search, WideColumn};
        let kind = self.raw.product.map(StoreProduct::kind);
        matches!(kind, Some(Cache | DistributedSql | KeyValue | Log | Objects | Other | Search | WideColumn))
    }

    /// Whether the product chooses the number of shards.
    pub(crate) fn splits_itself(&self) -> bool {
        matches!(
            self.raw.product.map(StoreProduct::kind),
            Some(Kind::DistributedSql | Kind::KeyValue | Kind::WideColumn)
        )
    }

    /// The field for the nodes of a cluster, unless they are stated or hidden by a provider.
    pub(crate) fn uncounted_nodes(&self) -> Option<FieldRef> {
        let is_open = self.is_cluster() && !self.is_opaque() && self.partitioning().stated().nodes().is_none();
        is_open.then(|| self.at.field("partitioning.nodes"))
    }

    /// The place where a node keeps its data: "disk" or "memory".
    pub(crate) fn medium(&self) -> &'static str {
        match self.raw.product.map(StoreProduct::kind) {
            Some(Kind::InMemory | Kind::Cache) => "memory",
            _ => "disk",
        }
    }

    /// Stated, else the SLA of its product. An SLA is a lower bound: it can keep an objective, but never break one.
    pub(crate) fn availability(&self) -> Known<Fraction> {
        let is_usual = || self.replication().n().value > Some(1) && !self.replication().spans_regions();
        let sla =
            || self.replication().fact(|fact| fact.sla).filter(|_| self.is_opaque() || is_usual()).map(|sla| sla.0);
        resolve(self.system(), self.at.field("availability"), self.raw.availability, sla)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_released_table_agrees_with_the_catalogue() {
        for store in crate::formulas::datastore::DATASTORES {
            let product: StoreProduct = store.name.parse().unwrap();
            assert_eq!(product.defaults().collect::<Vec<_>>(), store.defaults, "{product}");
        }
    }
}
