//! The sizes of counted quorums, and the settings that void their overlap.

use crate::evaluation::numbers::prelude::*;

/// N, R and W where they are counted: leaderless, or several writers with both stated.
pub(in crate::evaluation::numbers) fn counted(
    d: &DatasetView<'_>,
    r: &ReplicationView<'_>,
    t: &mut Provenance,
) -> Option<(u32, u32, u32)> {
    let scheme = t.take(r.scheme())?;
    let meant = scheme == Scheme::LeaderlessQuorum
        || (scheme.is_multi_writer() || scheme == Scheme::Custom)
            && r.stated().r().is_some()
            && r.stated().w().is_some();
    if !meant || r.stated().quorum().is_some() {
        return None;
    }
    let small = |x: Option<u64>| x.and_then(|x| u32::try_from(x).ok());
    Some((small(t.take(d.counted_copies()))?, small(t.take(r.r()))?, small(t.take(r.w()))?))
}

/// The reason why the overlap does not hold.
pub(super) fn voids(r: &ReplicationView<'_>) -> Vec<&'static str> {
    let mut why = Vec::new();
    if *r.stated().sloppy_quorum() == Some(true) {
        why.push("not guaranteed: a sloppy quorum may include nodes outside the N replicas");
    }
    if *r.stated().quorum_scope() == Some(QuorumScope::Local) {
        why.push("not guaranteed across regions: quorums are local");
    }
    if *r.stated().rejoin() == Some(Rejoin::VoteImmediately) {
        why.push("not guaranteed after a replica loses its data: it may vote immediately");
    }
    why
}
