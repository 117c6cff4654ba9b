//! The kinds of promise that a brief can make. A rule declares those that its findings disprove.

use super::grouped::Listed;
use super::rule::Severity;
use super::verdict::Grade;
use crate::model::brief::FailureMode;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum PromiseKind {
    /// An RPO, or data that is the system of record.
    NoLoss,
    /// The guarantee of an operation.
    Consistency,
    /// The bound of a dataset on the age of its reads.
    Staleness,
    Invariant,
    /// An effect that happens once.
    Once,
    /// A lock that is needed for correctness.
    Exclusion,
    /// A transaction or saga that takes effect as a whole.
    Atomicity,
    Residency,
    /// A service level objective.
    Objective,
    /// A peak load.
    Load,
    /// An RTO.
    Recovery,
    MachineLoss,
    ZoneLoss,
    RegionLoss,
    Partition,
    /// A dependency that is down or slow, or an overload.
    Disruption,
    /// Any other failure that is tolerated.
    OtherFailure,
    /// A move of data that is complete, ends in time, or has a way back.
    Move,
    /// A check of the author.
    Check,
}

impl PromiseKind {
    /// The kind of the promise to tolerate a failure.
    pub(crate) fn of_failure(mode: FailureMode) -> Self {
        use FailureMode as M;
        match mode {
            M::ProcessCrash | M::OsCrash | M::PowerLoss | M::NodeLoss | M::DiskLoss => Self::MachineLoss,
            M::ZoneLoss => Self::ZoneLoss,
            M::RegionLoss => Self::RegionLoss,
            M::PartitionFull => Self::Partition,
            M::DepDown | M::DepSlow | M::Overload => Self::Disruption,
            _ => Self::OtherFailure,
        }
    }

    /// Whether a rule that breaks some kinds is only about larger losses than this one.
    pub(crate) fn is_smaller_than(self, breaks: &[Self]) -> bool {
        let places = Self::MachineLoss..=Self::RegionLoss;
        let smallest = breaks.iter().filter(|kind| places.contains(kind)).min();
        places.contains(&self) && smallest.is_some_and(|smallest| self < *smallest)
    }

    pub(crate) fn is_failure(self) -> bool {
        (Self::MachineLoss..=Self::OtherFailure).contains(&self)
    }
}

/// Whether a finding disproves the promises of its rule. A warning of a rule that also reports errors is about a
/// smaller harm, or about a failure that the brief does not promise to tolerate.
pub(crate) fn disproves(finding: &dyn Listed) -> bool {
    finding.grade() == Grade::Error || finding.grade() == Grade::Warning && finding.rule().severity == Severity::Warn
}
