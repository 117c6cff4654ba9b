//! The round-trip time between two zones: from the most specific row of `topology.rtt`, or else from their locations.

use std::sync::{LazyLock, Mutex, PoisonError};

use super::fact::{FieldRef, Origin, Shown};
use super::facts::{CallView, DatasetView, ServiceView, region_of};
use super::provenance::Provenance;
use super::resolved::System;
use super::served::spread_reads;
use crate::collect::CollectVec;
use crate::formulas::latency::{great_circle_km, rtt_floor_ms};
use crate::geography::{Point, round_trip_ms};
use crate::model::brief::{Id, Scheme};
use crate::model::system::load::exceeds;
use crate::model::system::loss::{Part, is_zone_up};

/// A round trip between two zones, milliseconds.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct RoundTrip {
    /// The median.
    pub p50: f64,
    /// The 99th percentile.
    pub p99: f64,
}

/// Two nodes of one zone, ms.
const SAME_ZONE: f64 = 0.5;
/// Two zones of one region, ms.
const SAME_REGION: f64 = 1.0;
/// Two regions whose places are not known, ms.
const ANYWHERE: f64 = 60.0;
/// How exactly a pattern (`eu/a`, `eu/*`, `*`) names a zone; None when it does not.
fn exactness(pattern: &str, zone: &str) -> Option<u8> {
    if pattern == zone {
        return Some(2);
    }
    match pattern.strip_suffix('*') {
        Some("" | "*/") => Some(0),
        Some(region) => zone.starts_with(region).then_some(1),
        None => None,
    }
}

/// The round trip between two zones, recording its inputs. An empty zone name (`eu/`) means any zone of the region.
pub fn between(system: &System<'_>, a: &str, b: &str, t: &mut Provenance) -> RoundTrip {
    let at = FieldRef::single("topology", "rtt");
    let rows = system.stated().topology().as_ref().and_then(|x| x.rtt.as_ref());
    let mut best: Option<(u8, RoundTrip)> = None;
    for row in rows.into_iter().flatten() {
        let (Some([x, y]), Some(p50)) = (row.between.as_deref(), row.p50) else { continue };
        let one_way = exactness(x, a).zip(exactness(y, b));
        let other_way = exactness(x, b).zip(exactness(y, a));
        let score = [one_way, other_way].into_iter().flatten().map(|(l, r)| l + r).max();
        let Some(score) = score else { continue };
        if best.is_none_or(|(s, _)| score > s) {
            let p99 = row.p99.map_or(2.0 * p50.get(), crate::model::brief::units::Quantity::get);
            best = Some((score, RoundTrip { p50: p50.get(), p99 }));
        }
    }
    if let Some((_, trip)) = best {
        t.note(at, Origin::Stated, Shown::Ms(trip.p50));
        return trip;
    }
    let (ra, rb) = (region_of(a), region_of(b));
    let p50 = if ra != rb {
        across(system, ra, rb, t).unwrap_or(ANYWHERE)
    } else if a == b && !a.ends_with('/') {
        SAME_ZONE
    } else {
        SAME_REGION
    };
    let origin = system.set_aside(&at).filter(|o| o.assumed()).unwrap_or(Origin::Assumed);
    t.note(at, origin, Shown::Ms(p50));
    RoundTrip { p50, p99: 2.0 * p50 }
}

/// The stated coordinates of a region, else those of its name.
fn point(system: &System<'_>, region: &str, t: &mut Provenance) -> Option<Point> {
    match system.place_of(region) {
        Some((lat, lon)) => Some((t.take(lat)?, t.take(lon)?)),
        None => system.city_of(region).map(|city| city.at),
    }
}

/// The floor of the round trip between two regions whose places are known, ms.
pub fn floor(system: &System<'_>, a: &str, b: &str, t: &mut Provenance) -> Option<f64> {
    great_circle_km(point(system, a, t)?, point(system, b, t)?).and_then(rtt_floor_ms).ok()
}

/// Finding the cable route is slow, and a plan asks for the same pairs of points thousands of times.
fn estimated(a: Point, b: Point) -> f64 {
    const MOST_KEPT: usize = 20_000;
    static KNOWN: LazyLock<Mutex<foldhash::HashMap<[u64; 4], f64>>> = LazyLock::new(Mutex::default);
    let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    if known.len() > MOST_KEPT {
        known.clear();
    }
    *known.entry([a.0, a.1, b.0, b.1].map(f64::to_bits)).or_insert_with(|| round_trip_ms(a, b))
}

fn across(system: &System<'_>, a: &str, b: &str, t: &mut Provenance) -> Option<f64> {
    let mut inputs = Provenance::new();
    let ms = estimated(point(system, a, &mut inputs)?, point(system, b, &mut inputs)?);
    t.extend(&inputs);
    Some(ms)
}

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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_most_exact_row_wins() {
        assert_eq!(exactness("eu/a", "eu/a"), Some(2));
        assert_eq!(exactness("eu/*", "eu/a"), Some(1));
        assert_eq!(exactness("*", "eu/a"), Some(0));
        assert_eq!(exactness("us/*", "eu/a"), None);
        let text = "schema = 1\n[region.eu.zone.a]\n[region.eu.zone.b]\n[region.us.zone.a]\n[region.ap.zone.a]\n\
                    [topology]\nrtt = [{ between = [\"eu/*\", \"eu/*\"], p50 = \"2ms\" }, \
                    { between = [\"eu/a\", \"eu/b\"], p50 = \"3ms\", p99 = \"4ms\" }, \
                    { between = [\"us/*\", \"eu/*\"], p50 = \"85ms\" }]\n";
        let brief = crate::model::brief::read(text).unwrap();
        let system = System::new(&brief);
        let trip = |a, b| {
            let mut t = Provenance::new();
            let trip = between(&system, a, b, &mut t);
            (trip.p50, trip.p99, t.inputs.iter().next().unwrap().origin)
        };
        assert_eq!(trip("eu/b", "eu/a"), (3.0, 4.0, Origin::Stated));
        assert_eq!(trip("eu/a", "eu/a"), (2.0, 4.0, Origin::Stated));
        assert_eq!(trip("eu/a", "us/a"), (85.0, 170.0, Origin::Stated));
        assert_eq!(trip("us/a", "us/a"), (0.5, 1.0, Origin::Assumed));
        assert_eq!(trip("us/a", "ap/a"), (60.0, 120.0, Origin::Assumed));
        assert_eq!(trip("us/", "us/").0, 1.0);
    }

    #[test]
    fn coordinates_and_names_give_the_same_estimate() {
        let text = "schema = 1\n[region.x]\nlat = 39.0\nlon = -77.5\n[region.y]\nname = \"Dublin\"\n";
        let brief = crate::model::brief::read(text).unwrap();
        let trip = |a, b| {
            let mut t = Provenance::new();
            (between(&System::new(&brief), a, b, &mut t).p50, t.any_assumed())
        };
        assert_eq!(trip("x/", "y/"), trip("us-east-1/", "eu-west-1/"));
        assert!(matches!(trip("x/", "y/"), (65.0..85.0, true)), "{:?}", trip("x/", "y/"));
    }
}
