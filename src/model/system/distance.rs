//! The round-trip time between two zones: from the most specific row of `topology.rtt`, or else from their locations.

use std::sync::{LazyLock, Mutex, PoisonError};

use super::fact::{FieldRef, Origin, Shown};
use super::facts::region_of;
use super::provenance::Provenance;
use super::resolved::System;
use crate::formulas::latency::{great_circle_km, rtt_floor_ms};
use crate::geography::{Point, round_trip_ms};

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
