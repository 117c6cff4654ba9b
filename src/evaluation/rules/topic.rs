//! The topics of rules. The document chooses its headline and its section by the topic, so it lists no rules.

use crate::evaluation::numbers::served::Lacking;

/// The subject of a rule: a problem that has its own headline, or else the general topic of its family.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Topic {
    /// Objectives and their error budgets.
    Objectives,
    /// The design misses an objective.
    MissedObjective,
    /// A dependency uses much of the error budget.
    WeakDependency,
    /// The availability of a provider is not stated.
    UnknownProvider,
    /// Waivers, missing answers and defaults.
    Brief,
    /// Stated values cannot be true together.
    Contradiction,
    /// Isolation, staleness and clocks.
    Consistency,
    /// The order of writes, and leases.
    Clocks,
    /// Consistency and availability are both claimed in a partition.
    BothClaimed,
    /// The behaviour in a partition is not stated.
    TradeOff,
    /// The behaviour in a partition needs a quorum.
    NeedsQuorum,
    /// Linearizable operations miss writes.
    MissedWrites,
    /// Clients miss their own writes.
    OwnWrites,
    /// An invariant is not enforced.
    Invariants,
    /// Concurrent writes are lost.
    Conflicts,
    /// Members of quorums, and durability.
    Replication,
    /// Quorums do not overlap.
    QuorumOverlap,
    /// An election loses writes.
    Elections,
    /// Writes are acknowledged before they are on disk.
    PowerFailure,
    /// The in-sync set can shrink to one replica.
    InSyncSet,
    /// Data has no backup.
    Backup,
    /// A lost region or zone removes a quorum.
    LostPlace,
    /// A lost machine stops a dataset.
    LostMachine,
    /// Timing and mode of failovers.
    Failover,
    /// The old leader is not fenced.
    Fencing,
    /// A failover loses writes.
    LostInFailover,
    /// A new leader serves stale reads.
    StaleLeader,
    /// A failover takes longer than the RTO.
    SlowFailover,
    /// A failover uses part of the error budget.
    NoticedFailover,
    /// Delays, conditions and hedging.
    Retries,
    /// A retry repeats a write.
    RetriedWrite,
    /// Retries multiply across layers.
    MultipliedRetries,
    /// Retries overload a service.
    RetryLoad,
    /// A simulation does not recover from a fault.
    NoRecovery,
    /// Deadlines and their propagation.
    Deadlines,
    /// A call takes longer than its caller can wait.
    LongWait,
    /// Starts, probes and shutdowns of instances.
    Lifecycle,
    /// Keys and their stores.
    Idempotency,
    /// A key or its absence lets an effect happen twice.
    AppliedTwice,
    /// A client repeats a change of money or stock.
    RepeatedRequest,
    /// An effect at a provider happens twice.
    CalledTwice,
    /// Isolation and contention of transactions.
    Transactions,
    /// Two-phase commit across services.
    TwoPhaseCommit,
    /// A change reaches only some of its stores.
    TornChange,
    /// A write and its message do not commit together.
    LostMessage,
    /// Several services write one database.
    SeveralWriters,
    /// An effect at a provider is not recorded.
    UnrecordedEffect,
    /// Renewal, handover and contention of locks.
    Locks,
    /// Two clients act as the holder of a lock.
    TwoHolders,
    /// A lease leaves too little margin.
    LeaseMargin,
    /// Shards, hot keys and single instances.
    Partitioning,
    /// Too little capacity remains after a failure.
    Survivors,
    /// Limits, breakers and load shedding.
    Protection,
    /// The peak load exceeds a capacity.
    OverCapacity,
    /// Bounds, expiry and poison messages.
    Queues,
    /// A consumer falls behind.
    Backlog,
    /// A cold cache overloads its store.
    ColdCache,
    /// Metrics and alerts.
    Monitoring,
    /// A failure is not detected.
    Undetected,
    /// Tracing is interrupted.
    Tracing,
    /// Experiments and model checks.
    Experiments,
    /// A failure is never tested.
    Untested,
    /// Size and order of phases.
    Rollout,
    /// A phase cannot be rolled back.
    PhaseRollback,
    /// Owners and protocols of changes.
    Changes,
    /// A change has no guardrail or rollback.
    ChangeRollback,
    /// The steps of flows violate an invariant.
    Flows,
    /// A part has too few threads, connections, shards or other resources for its load.
    Shortage,
    /// A restore or a move to another site misses the RTO or the RPO.
    Recovery,
    /// A check, a value or a scenario of the author.
    OwnLimit,
}

impl Topic {
    /// Whether a finding on a part can account for what that part lacks. One on capacity says nothing about its threads.
    pub(crate) fn explains(self, lacks: Lacking) -> bool {
        !matches!((self, lacks), (Self::Survivors, Lacking::Concurrency | Lacking::Time))
    }

    /// Whether it is about an overload that sustains itself, on which a simulation has the last word.
    pub(crate) fn is_simulated(self) -> bool {
        matches!(self, Self::MultipliedRetries | Self::RetryLoad | Self::ColdCache | Self::NoRecovery)
    }
}
