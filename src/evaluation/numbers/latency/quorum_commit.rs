//! The time that a commit or a read needs between its replicas.

use crate::evaluation::numbers::distance::between;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::latency::Commit;
use crate::model::system::timing::{Route, write_route};

/// The commit of a dataset for its main clients, recording its inputs; None when the store is managed elsewhere.
pub(crate) fn commit_of(w: &System<'_>, d: &DatasetView<'_>, t: &mut Provenance) -> Option<Result<Commit, String>> {
    let client = d.workloads().next().and_then(|x| t.take(x.main_region()));
    commit_from(w, d, client.as_deref(), None, t)
}

/// The commit of a dataset for clients of a region, with its leader where it is or in another zone.
pub(crate) fn commit_from(
    w: &System<'_>,
    d: &DatasetView<'_>,
    client: Option<&str>,
    leader_in: Option<&Id>,
    t: &mut Provenance,
) -> Option<Result<Commit, String>> {
    Some(write_route(w, d, client, (leader_in, &[]), t)?.map(|route| route.commit))
}

/// The median time of the slowest kind of read for the clients of a route, ms.
pub(crate) fn read_ms(d: &DatasetView<'_>, client: &str, route: &Route, t: &mut Provenance) -> Option<f64> {
    let (w, r) = (d.system(), d.replication());
    let scheme = r.scheme().value?;
    let quorum = |size: u64| route.others.get(usize::try_from(size).ok()?.checked_sub(2)?).copied();
    let mut time = |(path, size): (Known<ReadPath>, Known<u64>)| match path.value? {
        ReadPath::Follower | ReadPath::FollowerSession | ReadPath::Nearest => {
            let zones = w.zones_of(&r.placement().value?);
            let witnesses = r.data_copies().value?..r.n().value?;
            let serving = (0..).zip(&zones).filter(|(i, _)| !witnesses.contains(i));
            serving.map(|(_, zone)| between(w, &format!("{client}/"), zone, t).p50).reduce(f64::min)
        }
        // A leader that returns writes before a quorum has them does not ask one for a read.
        ReadPath::ReadIndex if !path.stated() && r.dirty_reads().stated() && r.dirty_reads().value == Some(true) => {
            Some(route.to_first)
        }
        // The leader confirms with a quorum that it still leads.
        ReadPath::ReadIndex if scheme.is_consensus() => Some(route.to_first + quorum(r.w().value?).unwrap_or(0.0)),
        _ => Some(route.to_first + quorum(size.value?).unwrap_or(0.0)),
    };
    let mut kinds = d.operations().filter(|o| o.reads() && !o.writes()).map(|o| (o.read_path(), o.r())).collect_vec();
    if kinds.is_empty() {
        kinds.push((r.read_path(), r.r()));
    }
    kinds.into_iter().filter_map(&mut time).reduce(f64::max)
}
