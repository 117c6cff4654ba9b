//! Clock skew and leases that rely on clocks (CLK).

mod lease_reads;
mod real_time;
mod unenforced_bound;
mod write_order;

use super::Rule;
use crate::evaluation::rules::prelude::*;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] = &[&write_order::RULE, &lease_reads::RULE, &unenforced_bound::RULE, &real_time::RULE];

/// The clock that orders the versions of a dataset. None for logical versions, and for a default clock unless the
/// replication scheme or the conflict policy relies on it.
fn ordering_clock(d: &DatasetView<'_>, t: &mut Provenance) -> Option<VersionSource> {
    let r = d.replication();
    let source = r.version_source();
    let by_time =
        matches!(source.value, Some(VersionSource::ClientClock | VersionSource::ServerClock | VersionSource::Hlc));
    let suggested = r.stated().scheme().is_some_and(|s| matches!(s, Scheme::LeaderlessQuorum | Scheme::MultiLeaderLww));
    let lww = *d.stated().conflict_policy() == Some(ConflictPolicy::Lww);
    let merges =
        matches!(*d.stated().conflict_policy(), Some(p) if p != ConflictPolicy::Lww && p != ConflictPolicy::Reject);
    if !by_time || !(source.stated() || lww || suggested) || (merges && !source.stated()) {
        return None;
    }
    if lww {
        t.take(d.conflict_policy());
    }
    t.take(source)
}
