//! The records of the 51 questions, one file each in a folder for each group. Data only: no logic lives here.

mod baseline;
mod calls;
mod changes;
mod consistency;
mod locks;
mod overload;
mod partitioning;
mod replication;
mod rollout;
mod validation;

use super::record::Question;

/// Imports that all questions share.
mod prelude {
    pub use super::*;
    pub use crate::questions::record::*;
}

/// Data that must not be lost, doubled or read out of order.
const CRITICAL_DATA: &str = r#"dataset.{dataset}.class in ["money", "inventory", "identity"] or dataset.{dataset}.semantics in ["lock", "sequence"]"#;
const STRONG_OPERATIONS: &str = r#"any(dataset.{dataset}.operation.*.consistency in ["strict_serializable", "serializable", "snapshot", "linearizable", "sequential"])"#;

/// Leaderless products, whose recommended reads wait for a quorum.
const QUORUM_PRODUCT: &str = r#"dataset.{dataset}.product in ["cassandra", "scylladb"]"#;

/// Operations that change data.
const WRITES: &str = r#"kind in ["write", "cas", "rmw", "multi_write", "delete"]"#;

/// All questions, by id.
pub static QUESTIONS: [&Question; 51] = [
    &baseline::trigger::QUESTION,
    &baseline::criticality::QUESTION,
    &baseline::goal::QUESTION,
    &baseline::symptom::QUESTION,
    &baseline::load::QUESTION,
    &partitioning::skew::QUESTION,
    &partitioning::key_growth::QUESTION,
    &baseline::fan_out::QUESTION,
    &baseline::availability_slo::QUESTION,
    &baseline::latency_slo::QUESTION,
    &baseline::sli_point::QUESTION,
    &consistency::freshness::QUESTION,
    &baseline::failures::QUESTION,
    &replication::regions::QUESTION,
    &replication::rtt::QUESTION,
    &consistency::data_class::QUESTION,
    &consistency::guarantee::QUESTION,
    &consistency::partition::QUESTION,
    &replication::conflict::QUESTION,
    &consistency::loss_limit::QUESTION,
    &consistency::invariants::QUESTION,
    &replication::shape::QUESTION,
    &replication::quorum::QUESTION,
    &replication::read_path::QUESTION,
    &replication::failover::QUESTION,
    &replication::clocks::QUESTION,
    &replication::residency::QUESTION,
    &calls::timeouts::QUESTION,
    &calls::retries::QUESTION,
    &calls::idempotency::QUESTION,
    &calls::backoff::QUESTION,
    &calls::retry_cap::QUESTION,
    &calls::breaker::QUESTION,
    &overload::shedding::QUESTION,
    &overload::queues::QUESTION,
    &overload::cache::QUESTION,
    &locks::lock_use::QUESTION,
    &partitioning::shard_key::QUESTION,
    &partitioning::shard_limit::QUESTION,
    &partitioning::hot_key::QUESTION,
    &partitioning::rebalance::QUESTION,
    &locks::multi_write::QUESTION,
    &rollout::rollback::QUESTION,
    &rollout::phases::QUESTION,
    &validation::chaos::QUESTION,
    &validation::tracing::QUESTION,
    &changes::owners::QUESTION,
    &changes::review::QUESTION,
    &baseline::purpose::QUESTION,
    &baseline::services::QUESTION,
    &consistency::data_safety::QUESTION,
];
