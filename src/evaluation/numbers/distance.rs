//! The round trips of a call between regions, for each zone of its caller.

use super::facts::{CallView, DatasetView, ServiceView, region_of};
use super::provenance::Provenance;
use super::resolved::System;
use super::served::spread_reads;
use crate::collect::CollectVec;
use crate::model::brief::{Id, Scheme};
pub use crate::model::system::distance::{RoundTrip, between, floor};
use crate::model::system::load::exceeds;
use crate::model::system::loss::{Part, is_zone_up};

/// The mean of the round trips of a call without some lost places, ms.
pub(crate) fn mean_trip_ms(c: &CallView<'_>, lost: &[Part]) -> f64 {
    mean(&trips_of(c, lost))
}

fn mean(trips: &[RoundTrip]) -> f64 {
    trips.iter().map(|time| time.p50 / trips.len() as f64).sum()
}

/// The callers of a call with the longest round trip, where others are nearer.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Farthest {
    /// Of all callers, below 1.
    pub share: f64,
    pub trip_ms: f64,
    /// Of all callers.
    pub mean_trip_ms: f64,
}

impl Farthest {
    pub fn of(c: &CallView<'_>, lost: &[Part]) -> Option<Self> {
        let trips = trips_of(c, lost);
        let trip_ms = trips.iter().map(|trip| trip.p50).reduce(f64::max)?;
        let far = trips.iter().filter(|trip| trip.p50 >= trip_ms).count();
        // Reads from a replica stay in their region.
        let has_near_reads = c.system().dataset(c.callee()?.id).is_some_and(|d| spread_reads(&d) > 0.0);
        if far == trips.len() || has_near_reads {
            return None;
        }
        Some(Self { share: far as f64 / trips.len() as f64, trip_ms, mean_trip_ms: mean(&trips) })
    }

    /// Their time for a call that takes `mean_ms` for all callers. None where that is no longer, as in a hang.
    pub fn time(&self, mean_ms: f64, timeout_ms: f64) -> Option<f64> {
        let ms = (mean_ms - self.mean_trip_ms + self.trip_ms).min(timeout_ms);
        (mean_ms >= self.mean_trip_ms && exceeds(ms, mean_ms)).then_some(ms)
    }
}

/// The round trips of a call between regions, one for each zone of its caller. A caller reaches the nearest instance of its
/// callee, or the leader of a dataset that has one. A part without a placement is as near as it can be. Empty unless the
/// round trips are stated.
pub(crate) fn trips_of(c: &CallView<'_>, lost: &[Part]) -> Vec<RoundTrip> {
    let w = c.system();
    let Some((caller, callee)) = remote_ends(c) else { return Vec::new() };
    let Some(here) = caller.serving_zones(lost) else { return Vec::new() };
    let there = callee.serving_zones(lost);
    let store = w.dataset(callee.id).filter(|d| callee.at == d.at && has_one_leader(d));
    let Some(d) = store else { return trips_between(w, &here, &there.unwrap_or_default()) };
    let home = d.replication().stated().leader_home().as_ref().map(|home| home.id);
    let home = home.filter(|home| is_zone_up(home, lost));
    let is_known = d.replication().is_described() || d.replication().scheme().stated();
    match there {
        Some(there) => trips_between(w, &here, home.or(there.first().copied()).as_slice()),
        // An assumed scheme proves no round trip, and reads from a replica may stay in their region.
        None if !is_known || spread_reads(&d) > 0.0 => Vec::new(),
        None if home.is_some() => trips_between(w, &here, home.as_slice()),
        None => trips_to_best_region(w, &here, lost),
    }
}

/// The caller and the callee of a call that can wait for a round trip between regions.
fn remote_ends<'a>(c: &CallView<'a>) -> Option<(ServiceView<'a>, ServiceView<'a>)> {
    if c.system().stated().region().len() < 2 || !c.is_awaited() {
        return None;
    }
    c.caller().zip(c.callee().filter(|to| !to.is_external()))
}

fn has_one_leader(d: &DatasetView<'_>) -> bool {
    let r = d.replication();
    // The leaders of many ranges may each be near their callers.
    let is_one_group = !d.is_cluster() && d.partitioning().stated().shards().is_none();
    let leads_all = (is_one_group || r.stated().leader_home().is_some()) && spread_reads(d) == 0.0;
    match r.scheme().value {
        Some(scheme) if scheme.is_single_leader() => true,
        Some(scheme) if scheme.is_consensus() => leads_all,
        Some(Scheme::ExternalManaged) => leads_all && !d.throttles(),
        Some(Scheme::None) => is_one_group,
        _ => false,
    }
}

/// From each zone `here` to the nearest zone `there`.
fn trips_between(w: &System<'_>, here: &[Id], there: &[Id]) -> Vec<RoundTrip> {
    let (mut all, mut t) = (Vec::new(), Provenance::new());
    for a in here {
        if there.iter().any(|b| region_of(a) == region_of(b)) {
            all.push(RoundTrip { p50: 0.0, p99: 0.0 });
        } else {
            all.extend(there.iter().map(|b| between(w, a, b, &mut t)).min_by(|a, b| a.p50.total_cmp(&b.p50)));
        }
    }
    if t.is_proven() { all } else { Vec::new() }
}

/// Wherever one leader runs, its callers in the other regions wait at least this long on average.
fn trips_to_best_region(w: &System<'_>, here: &[Id], lost: &[Part]) -> Vec<RoundTrip> {
    let mut homes = w.zone_names().iter().copied().filter(|zone| is_zone_up(zone, lost)).collect_vec();
    homes.dedup_by(|a, b| region_of(a) == region_of(b));
    let choices = homes.iter().map(|home| trips_between(w, here, &[*home]));
    choices.min_by(|a, b| mean(a).total_cmp(&mean(b))).unwrap_or_default()
}

/// The end of a call that has no placement and is taken to be near the other end, which runs outside the first region.
/// For a lost place, such a part is taken to run in the first region.
pub(crate) fn assumed_near(c: &CallView<'_>) -> Option<Id> {
    let w = c.system();
    w.topology().stated().rtt().as_ref()?;
    let (caller, callee) = remote_ends(c)?;
    let (unplaced, zones) = match (caller.serving_zones(&[]), callee.serving_zones(&[])) {
        (None, Some(zones)) => (caller, zones),
        (Some(zones), None) => (callee, zones),
        _ => return None,
    };
    let first = region_of(w.zone_names().first()?);
    let is_remote = zones.iter().any(|zone| region_of(zone) != first);
    (is_remote && !unplaced.is_external()).then_some(*unplaced.id)
}
