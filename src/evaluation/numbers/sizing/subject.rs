//! The thing that a row measures, which follows the name of its part.

use std::fmt;

use super::measure::time;
use crate::evaluation::numbers::prelude::*;

#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum Subject {
    /// One that needs nothing but its label: "connections".
    Plain(&'static str),
    Each(Member),
    Busiest(Member),
    /// The reads or the writes of the busiest of them.
    OfBusiest(&'static str, Member),
    /// Threads, a pool, a limiter or a quota: of a service, or of its calls to a callee.
    Gate {
        noun: &'static str,
        callee: Option<Id>,
        is_each: bool,
    },
    /// The backlog after so many ms without consumers.
    Outage(f64),
    BurstBacklog,
    BurstWait,
    BatchWait,
    Rebuild,
    /// The time to recover from a tolerated failure.
    Recovery(Id),
    Restore,
}

/// One of several equal units that share a load.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Member {
    Instance,
    /// The one that works while the others stand by.
    ActiveInstance,
    Consumer,
    Node,
    Shard,
    Partition,
    Zone,
    Region,
}

impl Member {
    pub fn noun(self) -> &'static str {
        match self {
            Self::Instance => "instance",
            Self::ActiveInstance => "active instance",
            Self::Consumer => "consumer",
            Self::Node => "node",
            Self::Shard => "shard",
            Self::Partition => "partition",
            Self::Zone => "zone",
            Self::Region => "region",
        }
    }
}

impl From<&'static str> for Subject {
    fn from(label: &'static str) -> Self {
        Self::Plain(label)
    }
}

impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Plain(label) | Self::Gate { noun: label, callee: None, is_each: false } => f.write_str(label),
            Self::Each(unit @ Member::ActiveInstance) => f.write_str(unit.noun()),
            Self::Each(unit) => write!(f, "each {}", unit.noun()),
            Self::Busiest(unit) => write!(f, "busiest {}", unit.noun()),
            Self::OfBusiest(kind, unit) => write!(f, "{kind} of the busiest {}", unit.noun()),
            Self::Gate { noun, callee: None, is_each: true } => write!(f, "{noun} of each instance"),
            Self::Gate { noun, callee: Some(callee), is_each: true } => write!(f, "each {noun} for {callee}"),
            Self::Gate { noun, callee: Some(callee), is_each: false } => write!(f, "{noun} for {callee}"),
            Self::Outage(ms) => write!(f, "backlog after {}", time(ms)),
            Self::BurstBacklog => f.write_str("backlog after a burst"),
            Self::BurstWait => f.write_str("wait after a burst"),
            Self::BatchWait => f.write_str("time to fill a batch"),
            Self::Rebuild => f.write_str("time to rebuild"),
            Self::Recovery(failure) => write!(f, "time to recover ({failure})"),
            Self::Restore => f.write_str("time to restore"),
        }
    }
}
