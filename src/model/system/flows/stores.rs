//! A dataset as the search sees it, from its record in the catalogue and its replication.

use dsbench_flows::design::{Engine, Feature, Level, StaleReads, Store};

use crate::collect::CollectVec;
use crate::model::brief::catalogue::{Ability, Fact, Kind};
use crate::model::brief::{AckLevel, DataClass, FailoverMode, Isolation, ReadPath, Replication, Scheme, StoreProduct};
use crate::model::system::facts::DatasetView;

fn level(isolation: Isolation) -> Level {
    match isolation {
        Isolation::ReadUncommitted | Isolation::ReadCommitted | Isolation::Mav => Level::ReadCommitted,
        Isolation::MysqlRr | Isolation::RepeatableRead | Isolation::ParallelSnapshot | Isolation::Snapshot => {
            Level::RepeatableRead
        }
        Isolation::Serializable | Isolation::StrongSessionSerializable | Isolation::StrictSerializable => {
            Level::Serializable
        }
    }
}

impl DatasetView<'_> {
    fn engine_fact<T>(&self, value: impl Fn(&'static Fact) -> Option<T>) -> Option<T> {
        std::iter::successors(self.raw.engine.or(self.raw.product), |product| product.engine())
            .flat_map(StoreProduct::general_facts)
            .find_map(value)
    }

    /// `None` if the catalogue does not say how its transactions behave.
    pub(super) fn default_isolation(&self) -> Option<Isolation> {
        self.engine_fact(|fact| fact.default_isolation).map(|level| level.0)
    }

    /// Whether it runs on that engine, or names none.
    pub(crate) fn can_be_postgresql(&self) -> bool {
        let product = self.raw.engine.or(self.raw.product);
        product.is_none() || std::iter::successors(product, |own| own.engine()).any(|own| own.word() == "postgresql")
    }

    /// Without the defaults of its product.
    pub(super) fn written_replication(&self) -> Option<&Replication> {
        self.system().written().dataset.get(self.id)?.replication.as_ref()
    }

    pub(super) fn for_flows(&self) -> Store {
        let needs = [
            (Feature::Transactions, Ability::Transactions),
            (Feature::UniqueColumns, Ability::UniqueColumns),
            (Feature::ConditionalWrites, Ability::ConditionalWrites),
        ];
        let lacking =
            needs.into_iter().filter(|(_, ability)| self.ability(*ability) == Some(false)).map(|(feature, _)| feature);
        let has_sql = self
            .raw
            .product
            .is_none_or(|product| matches!(product.kind(), Kind::Relational | Kind::DistributedSql | Kind::Other));
        let default_level = self.default_isolation().map(level).unwrap_or_default();
        let meant = |named: Level| {
            if has_sql {
                self.engine_fact(|fact| fact.isolation.get(&named.words().replace(' ', "_"))).map(|own| level(own.0))
            } else {
                Some(default_level)
            }
        };
        let restarts =
            self.forgets_in_restart() && self.written_replication().is_none_or(|own| own.scheme != Some(Scheme::None));
        Store {
            name: self.id.to_string(),
            product: self.product_title().to_owned(),
            tables: self.raw.tables.clone(),
            keys: self
                .raw
                .keys
                .iter()
                .flat_map(|all| &all.0)
                .map(|(key, value)| (key.clone(), super::literal(value)))
                .collect_vec(),
            engine: if self.default_isolation() == Some(Isolation::MysqlRr) {
                Engine::MySql
            } else {
                Engine::PostgreSql
            },
            default_level,
            levels: Level::ALL.into_iter().filter_map(|named| Some((named, meant(named)?))).collect_vec(),
            lacks: lacking
                .chain((!has_sql).then_some(Feature::RowLocks))
                .chain(
                    (self.default_isolation().is_some() && !self.can_be_postgresql()).then_some(Feature::AdvisoryLocks),
                )
                .collect_vec(),
            stale_reads: self.stale_reads(),
            writes_by_key: self.ability(Ability::SearchedWrites) == Some(false),
            evicts: self.is_evicted_in_flows(),
            is_asynchronous: restarts || self.fails_over_with_loss(),
            restarts,
        }
    }

    fn is_evicted_in_flows(&self) -> bool {
        self.raw.class == Some(DataClass::Cache)
            || self.raw.product.is_some_and(|product| product.kind() == Kind::Cache)
    }

    /// Whether it is a single instance that acknowledges from memory. A cache loses its keys anyway.
    pub(super) fn forgets_in_restart(&self) -> bool {
        self.raw.product.is_some_and(|product| product.kind() == Kind::InMemory)
            && !self.is_evicted_in_flows()
            && !self.fails_over_with_loss()
            && !matches!(self.replication().raw.ack_level, Some(AckLevel::LeaderFsync | AckLevel::KFsync))
    }

    fn stale_reads(&self) -> StaleReads {
        let lags = |path: Option<ReadPath>| matches!(path, Some(ReadPath::Follower | ReadPath::Nearest));
        let (written, usual) =
            (self.written_replication().and_then(|own| own.read_path), self.replication().raw.read_path);
        let reads = self.operations().filter(|operation| !operation.writes()).collect_vec();
        let any_lags = reads.iter().any(|read| {
            let is_strong = read.raw.consistency.as_ref().is_some_and(crate::model::brief::Consistency::linearizable);
            lags(
                read.raw
                    .replication
                    .as_ref()
                    .and_then(|own| own.read_path)
                    .or(written)
                    .or(usual.filter(|_| !is_strong)),
            )
        });
        // Steps that name the replica say themselves which reads go there.
        let is_explicit = self.system().uses().iter().any(|step| step.part == self.at && step.is_at_replica());
        match () {
            () if !is_explicit && (any_lags || reads.is_empty() && lags(usual)) => StaleReads::All,
            () if self.ability(Ability::DelayedSearch) == Some(true) => StaleReads::Searches,
            () if self.ability(Ability::DelayedIndexes) == Some(true) => StaleReads::Indexes,
            () => StaleReads::None,
        }
    }

    /// The default scheme of a product says nothing until the brief or the product has a replica to promote.
    fn fails_over_with_loss(&self) -> bool {
        let used = self.replication().raw;
        let mode = |own: &Replication| own.failover.as_ref().and_then(|failover| failover.mode);
        let written = self.written_replication();
        let has_replica = written.is_some_and(|own| {
            own.scheme.is_some() || own.n.is_some() || own.placement.is_some() || own.failover.is_some()
        });
        used.scheme == Some(Scheme::SingleLeaderAsync)
            && (has_replica || mode(used) == Some(FailoverMode::Auto))
            && written.is_none_or(|own| own.n != Some(1) && mode(own) != Some(FailoverMode::None))
            && !self.replication().can(Ability::WritesInZones)
    }
}
