//! The meaning of a field that is not stated, which decides whether a finding that reads its default is proven.

use super::fact::{FieldRef, Input, Origin};

/// How far the stated values settle a result.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
#[non_exhaustive]
pub enum Certainty {
    /// No answer that is still missing can change it.
    #[default]
    Proven,
    /// It holds if the components that the brief names keep their defaults.
    Conditional,
    /// It holds if a caller whose stack is not named uses the usual client of a provider, with its defaults.
    Guessed,
    /// It depends on a quantity or a choice that is not stated.
    Open,
    /// It depends on how a product works, and the product is not named.
    Product,
}

/// The meaning of a field that is not stated.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Unstated {
    /// A protection: it is absent.
    Absent,
    /// The plain reading of the brief, or the mildest value: an exception has to be stated.
    Implied,
    /// A quantity or a choice: any plausible value is possible.
    Unknown,
    /// Behaviour that differs between products.
    Product,
}

impl Unstated {
    fn of_field(at: &FieldRef) -> Self {
        match (at.kind, at.field) {
            ("call" | "queue", "idempotency.mode")
            | (
                "call",
                "retry_budget.kind"
                | "breaker.kind"
                | "hedge.budget"
                | "deadline.source"
                | "deadline.propagate"
                | "deadline.reserve"
                | "reconnect_spread"
                | "critical"
                | "client_avail_dependency"
                | "fallback",
            )
            | (
                "dataset",
                "replication.session_token"
                | "replication.sticky_sessions"
                | "replication.sync_degrade"
                | "invariants"
                | "backup.kind"
                | "partitioning.hot_key",
            )
            | ("workload", "pinned")
            | ("lock", "fencing.token" | "client_margin")
            | ("transaction", "locking_reads")
            | ("cache", "stampede_guard" | "cold_tested" | "invalidation")
            | ("queue", "bound" | "discipline")
            | ("service", "local_copy" | "shutdown.delay" | "liveness.delay")
            | ("clock", "self_stop") => Self::Absent,
            ("call", "per_request" | "workloads" | "async" | "hedge.max")
            | (
                "dataset",
                "hot_path"
                | "delete_semantics"
                | "durability.repairs"
                | "replication.failover.mode"
                | "replication.failover.catch_up"
                | "replication.leader_lease"
                | "replication.election_quorum"
                | "replication.witnesses"
                | "replication.witness_acks"
                | "replication.learners"
                | "replication.in_sync.set"
                | "replication.quorum_scope",
            )
            | ("failure", "concurrent_max")
            | ("phase", "order")
            | ("queue", "delivery")
            | ("slo", "window")
            | ("workload", "datasets" | "client_offline")
            | ("lock", "measure_from" | "lock_delay" | "retry_jitter") => Self::Implied,
            ("call" | "queue", "idempotency.atomic_with_effect" | "idempotency.store")
            | ("call", "retry_on" | "hidden_retries")
            | ("transaction", "connections")
            | (
                "dataset",
                "conflict_policy"
                | "partitioning.shard_cap.rps_r"
                | "partitioning.shard_cap.rps_w"
                | "replication.scheme"
                | "replication.failover.promote_rule"
                | "replication.failover.fence_old"
                | "replication.read_path"
                | "replication.read_repair"
                | "replication.version_source"
                | "replication.commit_wait"
                | "replication.ack_level"
                | "replication.heartbeat"
                | "replication.election_timeout"
                | "replication.lease_recheck_after_read",
            ) => Self::Product,
            ("call", field) if field.starts_with("backoff") => Self::Product,
            _ => Self::Unknown,
        }
    }
}

impl Input {
    /// The certainty of a result that depends on this input.
    pub fn certainty(&self) -> Certainty {
        match self.origin {
            // An "unsure" protection may exist, so it does not count as absent.
            Origin::Unsure | Origin::Missing => Certainty::Open,
            Origin::Assumed => match Unstated::of_field(&self.at) {
                Unstated::Absent | Unstated::Implied => Certainty::Proven,
                Unstated::Unknown => Certainty::Open,
                Unstated::Product => Certainty::Product,
            },
            _ => Certainty::Proven,
        }
    }
}
