//! The failures that destroy replicas of a dataset, and the replicas that they can reach.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::Result;
use crate::formulas::durability::copyset_loss;

/// Seconds in a year, to convert rates per second to rates per year.
pub(super) const YEAR_S: f64 = 365.0 * 86_400.0;

/// The failure that destroys single replicas: disk loss if the brief assumes it, else node loss.
pub(crate) fn copy_loss<'a>(w: &'a System<'a>, at: &FieldRef) -> Option<FailureView<'a>> {
    w.failure_of(&[FailureMode::DiskLoss], at).or_else(|| w.failure_of(&[FailureMode::NodeLoss], at))
}

/// The number of full replicas: stated, else those that hold data.
pub(super) fn full_copies(d: &DatasetView<'_>, t: &mut Provenance) -> Option<u32> {
    let stated = d.stated().durability().as_ref().is_some_and(|x| x.copies.is_some());
    let n = if stated { t.take(d.durability_copies()) } else { t.take(d.replication().data_copies()) };
    n.and_then(|n| u32::try_from(n).ok())
}

/// Distinct sets of nodes: stated, else one per shard.
pub(super) fn copysets(d: &DatasetView<'_>, t: &mut Provenance) -> Option<f64> {
    let stated = d.stated().durability().as_ref().is_some_and(|x| x.copysets.is_some());
    let n = if stated { t.take(d.durability_copysets()) } else { t.take(d.partitioning().shards()) };
    n.map(|n| n as f64)
}

/// The failure that takes the most nodes of a dataset at once.
pub(super) fn burst<'a>(w: &'a System<'a>, d: &DatasetView<'_>) -> Option<FailureView<'a>> {
    let together = |f: &FailureView<'_>| {
        matches!(*f.stated().mode(), Some(FailureMode::NodeLoss | FailureMode::PowerLoss)) && f.strikes(&d.at)
    };
    w.failures().filter(together).max_by_key(|f| *f.stated().concurrent_max())
}

/// Nodes that such a failure takes, of how many, and the chance that data is lost with them.
pub(super) fn burst_loss(
    d: &DatasetView<'_>,
    burst: &FailureView<'_>,
    t: &mut Provenance,
) -> Option<(u64, u64, Result<f64>)> {
    let nodes = d.stated().partitioning().as_ref()?.nodes?;
    t.take(d.partitioning().nodes());
    let (failed, copies, sets) = (t.take(burst.concurrent_max())?, full_copies(d, t)?, copysets(d, t)?);
    Some((failed, nodes, copyset_loss(nodes, failed, u64::from(copies), sets)))
}
