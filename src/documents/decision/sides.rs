//! Behaviour of operations on the minority side of a network partition: as the brief states it, as far as their quorums
//! allow it.

use crate::model::brief::{Consistency, Guarantee, UnderPartition};
use crate::model::system::Provenance;
use crate::model::system::facts::{DatasetView, OperationView};

/// The stated behaviour of an operation on the minority side, limited by its quorum.
pub fn in_partition(o: &OperationView<'_>) -> Option<UnderPartition> {
    o.stated().under_partition().map(|stated| allowed(o, stated))
}

/// Limits a behaviour by the quorum: a read that needs one fails instead of returning stale data.
pub fn allowed(o: &OperationView<'_>, wanted: UnderPartition) -> UnderPartition {
    if wanted == UnderPartition::StaleRead && needs_quorum(o) { UnderPartition::Fail } else { wanted }
}

/// Whether a read fails where too few replicas are left for a write.
pub fn needs_quorum(o: &OperationView<'_>) -> bool {
    o.dataset.read_needs_quorum(Some(o), &mut Provenance::new()).is_some()
}

/// The clause that limits how stale the reads of a dataset may be, if all of them promise read-your-writes.
pub(crate) fn session_limit(d: &DatasetView<'_>) -> &'static str {
    let own = |o: &OperationView<'_>| matches!(o.stated().consistency(), Some(Consistency::Session(all)) if all.contains(&Guarantee::Ryw));
    let mut stale = d.operations().filter(|o| in_partition(o) == Some(UnderPartition::StaleRead)).peekable();
    if stale.peek().is_some() && stale.all(|o| own(&o)) { " (but must include the client's own writes)" } else { "" }
}
