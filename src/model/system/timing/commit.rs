//! The way of a write through the replicas of a dataset, and its time.

use crate::collect::CollectVec;
use crate::formulas::OutOfDomain;
use crate::formulas::latency::{Commit, leader_commit, leaderless_commit};
use crate::model::brief::{AckLevel, Id, Scheme};
use crate::model::system::distance::between;
use crate::model::system::facts::{DatasetView, majority};
use crate::model::system::loss::{Part, is_zone_up};
use crate::model::system::{Provenance, System};
use crate::order::Order;

/// The way of a write through the replicas.
#[derive(Debug, Clone)]
pub(crate) struct Route {
    pub commit: Commit,
    /// The zone of the leader or the coordinator.
    pub first: Id,
    /// The round trips from there to the other replicas that acknowledge writes, the shortest first.
    pub others: Vec<f64>,
    /// The round trip of the client to it, ms.
    pub to_first: f64,
    /// The time of the disk, ms.
    pub flush: f64,
}

/// The route for the clients of a region, without some lost places. The nearest replica with data takes over from a lost leader.
pub(crate) fn write_route(
    w: &System<'_>,
    d: &DatasetView<'_>,
    client: Option<&str>,
    (leader_in, lost): (Option<&Id>, &[Part]),
    t: &mut Provenance,
) -> Option<Result<Route, String>> {
    let r = d.replication();
    let scheme = t.take(r.scheme())?;
    if matches!(scheme, Scheme::ExternalManaged | Scheme::Custom) || r.stated().quorum().is_some() {
        return None;
    }
    let n = t.take(r.n())?;
    let least = usize::try_from(t.take(r.w())?).ok()?;
    let mut zones = match r.zones(t)? {
        Ok(zones) => zones,
        Err(why) => return Some(Err(why)),
    };
    let is_up = |zone: &Id| is_zone_up(zone, lost);
    let with_data: Vec<Id> =
        zones.iter().take(usize::try_from(r.data_copies().value?).ok()?).copied().filter(is_up).collect_vec();
    zones.truncate(usize::try_from(r.acknowledging().value?).ok()?);
    zones.retain(is_up);
    let flush = match t.take(r.ack_level())? {
        AckLevel::LeaderMem | AckLevel::LeaderReceived | AckLevel::KMem | AckLevel::KReceived => 0.0,
        AckLevel::LeaderFsync | AckLevel::KFsync | AckLevel::KApplied => t.num(r.fsync_p50())?,
    };
    let client = client.map(|region| format!("{region}/"));
    let nearest = |from: &str| {
        let trips = with_data.iter().map(|zone| (between(w, from, zone, &mut Provenance::new()).p50, *zone));
        trips.reduce(|a, b| if b.0 < a.0 { b } else { a }).map(|(_, zone)| zone)
    };
    let first = match (leader_in, &client) {
        (Some(zone), _) if scheme.has_leader() => *zone,
        _ if scheme.has_leader() => {
            let home = t.take(r.leader_home())?.id;
            if is_up(&home) { home } else { nearest(&home)? }
        }
        (_, Some(client)) => nearest(client)?,
        (_, None) => *zones.first()?,
    };
    let to_first = client.as_ref().map_or(0.0, |client| between(w, client, &first, t).p50);
    if scheme == Scheme::Chain {
        let hops: f64 = zones.windows(2).map(|pair| between(w, &pair[0], &pair[1], t).p50 / 2.0).sum();
        let commit = Commit { ms: to_first + hops + flush * zones.len() as f64, nearest_lost_ms: None };
        return Some(Ok(Route { commit, first, others: Vec::new(), to_first, flush }));
    }
    let Some(own) = zones.iter().position(|zone| *zone == first) else {
        return Some(Err(
            OutOfDomain::new("the home of the leader", first, "one of the zones of the placement").to_string()
        ));
    };
    zones.remove(own);
    let mut others: Vec<f64> = zones.iter().map(|zone| between(w, &first, zone, t).p50).collect_vec();
    others.order_by(f64::total_cmp);
    let commit = if r.waits_for_all_in_sync() && others.len() >= least {
        let all = leader_commit(to_first, &others, others.len() + 1, flush);
        all.map(|commit| Commit { nearest_lost_ms: Some(commit.ms), ..commit })
    } else if scheme.has_leader() {
        leader_commit(to_first, &others, least, flush)
    } else {
        let quorum = if scheme == Scheme::MultiLeaderCertified { majority(n) as usize } else { least };
        leaderless_commit(to_first, &[&others[..], &[0.0]].concat(), quorum, flush)
    };
    Some(commit.map(|commit| Route { commit, first, others, to_first, flush }).map_err(|why| why.to_string()))
}
