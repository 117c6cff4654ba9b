//! The records of the questions, one file each in a folder for each group. Data only: no logic lives here.

/// The condition that a brief has a lock or speaks of one; with an argument, also that no conditional write replaces it.
macro_rules! about_a_lock {
    () => {
        r#"(exists(lock.*) or brief.trigger is "pre_lock" or exists(service.{lock_part}) or stated(brief.purpose) and brief.purpose says ["lock", "lease", "mutex", "leader"])"#
    };
    ($more:literal) => {
        concat!(about_a_lock!(), r#" and not (lock.{lock}.cas_suffices is true or transaction.{lock}.protocol is "cas")"#, $more)
    };
}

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

use super::fields::{OPENS, UNKNOWN};
use super::record::{Choice, Question};

/// Imports that all questions share.
mod prelude {
    pub use super::*;
    pub(crate) use crate::released::questions::fields::UNKNOWN;
    pub use crate::released::questions::record::*;
}

/// The option for a fact that cannot be recommended.
const NOT_KNOWN: Choice = Choice::new(UNKNOWN, OPENS).opens(&["open_question"]);

pub(super) const ABOUT_A_LOCK: &str = about_a_lock!();
pub(super) const ABOUT_A_TRANSACTION: &str =
    r#"exists(transaction.{transaction}) or brief.purpose says ["2pc", "phase", "xa", "transaction", "atomic"]"#;

pub(super) use super::record::ABOUT_A_CHANGE;

/// Data that must not be lost, doubled or read out of order.
const CRITICAL_DATA: &str = r#"dataset.{dataset}.class in ["money", "inventory", "identity"] or dataset.{dataset}.semantics in ["lock", "sequence"]"#;
const STRONG_OPERATIONS: &str = r#"any(dataset.{dataset}.operation.*.consistency in ["strict_serializable", "serializable", "snapshot", "linearizable", "sequential"])"#;

/// Leaderless products, whose recommended reads wait for a quorum.
const QUORUM_PRODUCT: &str = r#"dataset.{dataset}.product in ["@wide_column"]"#;

/// Operations that change data.
const WRITES: &str = r#"kind in ["write", "cas", "rmw", "multi_write", "delete"]"#;

/// All questions, by id.
pub static QUESTIONS: [&Question; 80] = [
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
    &baseline::request_kinds::QUESTION,
    &baseline::provider::QUESTION,
    &baseline::provider_use::QUESTION,
    &locks::lock_provider::QUESTION,
    &locks::lock_times::QUESTION,
    &locks::fencing::QUESTION,
    &locks::two_phase::QUESTION,
    &locks::outbox::QUESTION,
    &calls::external_effect::QUESTION,
    &consistency::writers::QUESTION,
    &overload::cache_load::QUESTION,
    &overload::capacity::QUESTION,
    &validation::failure_tests::QUESTION,
    &validation::failure_alerts::QUESTION,
    &replication::clients::QUESTION,
    &replication::design::QUESTION,
    &replication::downtime::QUESTION,
    &changes::list::QUESTION,
    &validation::paging::QUESTION,
    &replication::brokers::QUESTION,
    &locks::provider_effect::QUESTION,
    &changes::problem::QUESTION,
    &changes::alternatives::QUESTION,
    &changes::risks::QUESTION,
    &locks::pattern::QUESTION,
    &baseline::afterwards::QUESTION,
    &rollout::proposal::QUESTION,
    &baseline::change_title::QUESTION,
    &changes::mechanism::QUESTION,
];
