//! The changes that a named product or a provider does not allow, so that no fix suggests them.

use super::facts::{DatasetView, ServiceView};
use super::resolved::System;
use crate::model::brief::{Edit, QueueKind, Scheme, StoreProduct as P};

/// Whether a product can replicate by a scheme; true where its record does not say.
fn offers(product: P, scheme: Scheme) -> bool {
    let single = scheme == Scheme::None;
    match product {
        P::Memcached => single,
        P::Redis | P::RedisSentinel | P::Valkey => single || scheme == Scheme::SingleLeaderAsync,
        P::Postgresql | P::Postgres | P::Patroni | P::CloudnativePg | P::Cnpg | P::Rds | P::RdsMultiAz | P::Kafka => {
            single || scheme.is_single_leader()
        }
        P::Cockroachdb | P::Crdb | P::Etcd | P::Consul | P::Zookeeper | P::Spanner | P::Tidb | P::Yugabytedb => {
            scheme.is_consensus()
        }
        // Lightweight transactions run Paxos for one operation.
        P::Cassandra | P::Scylladb => scheme == Scheme::LeaderlessQuorum || scheme.is_consensus(),
        P::Clickhouse => !scheme.has_leader(),
        _ => true,
    }
}

/// Whether a product has a setting with this value. `field` is the path below its dataset or operation.
fn has_setting(product: P, field: &str, word: Option<&str>) -> bool {
    match (field, word) {
        ("replication.scheme", Some(word)) => word.parse().ok().is_none_or(|scheme| offers(product, scheme)),
        ("conflict_policy", Some("vector_clock_siblings")) | ("replication.version_source", Some("vector_clock")) => {
            product.keeps_versions()
        }
        ("replication.session_token", _) | ("replication.read_path", Some("follower_session")) => {
            !matches!(product, P::Dynamodb | P::DynamodbGlobalTables | P::S3 | P::Gcs | P::Memcached)
        }
        _ if field.starts_with("replication.failover") => {
            !matches!(product, P::Memcached | P::Clickhouse | P::Cassandra | P::Scylladb)
        }
        _ => true,
    }
}

impl DatasetView<'_> {
    /// Whether its product never shows uncommitted data, whatever level a transaction asks for.
    pub(crate) fn reads_only_committed(&self) -> bool {
        use P::{
            CloudnativePg, Cnpg, Cockroachdb, Crdb, Oracle, Patroni, Postgres, Postgresql, Spanner, Tidb, Yugabytedb,
        };
        matches!(
            self.stated().product(),
            Some(
                Postgresql
                    | Postgres
                    | Patroni
                    | CloudnativePg
                    | Cnpg
                    | Oracle
                    | Cockroachdb
                    | Crdb
                    | Spanner
                    | Tidb
                    | Yugabytedb
            )
        )
    }
}

/// The reason why an edit is not available.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Unavailable {
    /// The product lacks the setting.
    Product(P),
    /// Another company runs the part.
    Provider(&'static str),
}

impl System<'_> {
    /// Why the owner of the brief cannot make an edit; `None` if it is possible.
    pub(crate) fn unavailable(&self, edit: &Edit) -> Option<Unavailable> {
        let Edit::Set { path, value } = edit else { return None };
        let mut steps = path.splitn(3, '.');
        let (kind, id, field) = (steps.next()?, steps.next()?, steps.next()?);
        match kind {
            "dataset" => {
                let product = self.brief.dataset.get(id)?.product?;
                let own = field.strip_prefix("operation.").and_then(|rest| rest.split_once('.'));
                let field = own.map_or(field, |(_, field)| field);
                (!has_setting(product, field, value.as_str())).then_some(Unavailable::Product(product))
            }
            "service" if matches!(field, "replicas" | "placement" | "spread") => {
                self.service(id).filter(ServiceView::is_external).map(|s| Unavailable::Provider(s.id.text()))
            }
            "queue" => {
                let queue = self.queue(id)?;
                // A queue that we fill in front of a provider is ours.
                let ours =
                    queue.raw.kind == Some(QueueKind::DbOutbox) || queue.senders().iter().any(|c| !c.is_awaited());
                let host = self.service(queue.raw.on.as_ref()?).filter(|s| s.is_external() && !ours)?;
                Some(Unavailable::Provider(host.id.text()))
            }
            _ => None,
        }
    }
}
