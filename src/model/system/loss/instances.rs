//! The load on the instances that remain after a loss.

use super::{Part, is_zone_up};
use crate::collect::{CollectVec, OptionalList};
use crate::formulas::capacity::instances_left;
use crate::model::brief::{FailureMode, Id, Site};
use crate::model::system::facts::{ServiceView, region_of};
use crate::model::system::{Known, Provenance};

/// The failure domain in which a loss is counted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Unit {
    /// A machine of a service.
    Instance,
    /// A machine of a dataset.
    Node,
    Zone,
    Region,
}

/// The utilisation after `lost` of `total` equal units fail; infinite if none remains.
pub(crate) fn utilisation_after(now: f64, lost: u64, total: u64) -> f64 {
    if lost < total { now * total as f64 / (total - lost) as f64 } else { f64::INFINITY }
}

impl ServiceView<'_> {
    /// The unit that a failure mode takes down, and over how many of them the service is spread.
    pub(crate) fn spread_against(&self, mode: FailureMode) -> Option<(Unit, u64)> {
        let unit = match mode {
            FailureMode::NodeLoss | FailureMode::ProcessCrash => {
                return self.stated().replicas().map(|n| (Unit::Instance, n));
            }
            FailureMode::ZoneLoss => Unit::Zone,
            FailureMode::RegionLoss => Unit::Region,
            _ => return None,
        };
        // Among several regions, the default placement is only a guess.
        let placed = self.stated().placement().is_some() || self.system().stated().region().len() == 1;
        let mut places = self.zones(&mut Provenance::new()).filter(|_| placed)?;
        if unit == Unit::Region {
            places = places.iter().map(|zone| region_of(zone).into()).collect_vec();
        } else if let Some(active) =
            self.raw.sites.as_ref().and_then(|_| self.serving_zones(&[])).filter(|all| all.len() > 1)
        {
            // A standby takes no load while another active zone is left.
            places = active;
        }
        places.sort_unstable();
        places.dedup();
        (!places.is_empty()).then_some((unit, places.len() as u64))
    }

    /// The instances of its active sites, or of its standby sites, that some lost places leave.
    pub(crate) fn instances_without(&self, lost: &[Part], is_standby: bool) -> u64 {
        let sites = self.raw.sites.elements().filter(|site| site.standby.unwrap_or(false) == is_standby);
        let left = |site: &Site| {
            let (down, places) = lost_places(&self.system().zones_of(site.place.as_slice()), lost);
            // Like a placement, a site without a number has an instance in each of its zones.
            let zones = || self.system().zones_of(site.place.as_slice()).len() as u64;
            instances_left(site.replicas.unwrap_or_else(zones), places.max(1), down)
        };
        sites.map(left).sum()
    }

    /// The stated time until new instances take requests.
    pub(crate) fn scale_up_ms(&self, t: &mut Provenance) -> Option<f64> {
        let stated = [self.scaling_delay(), self.startup()].into_iter().filter(Known::stated);
        stated.filter_map(|time| t.num(time)).reduce(|a, b| a + b)
    }

    /// The stated zones in which it gets requests after a loss.
    pub(crate) fn serving_zones(&self, lost: &[Part]) -> Option<Vec<Id>> {
        let (w, is_standby) = (self.system(), self.runs_on_standby(lost));
        let mut zones = match &self.raw.sites {
            Some(sites) => {
                let serving = sites.iter().filter(|site| site.standby.unwrap_or(false) == is_standby);
                serving.flat_map(|site| w.zones_of(site.place.as_slice())).collect_vec()
            }
            None => w.zones_of(self.raw.placement.as_ref()?),
        };
        zones.retain(|zone| is_zone_up(zone, lost));
        Some(zones)
    }

    /// The zones of each of its sites, or else of its placement, with the stated number of their instances.
    fn spreads(&self) -> Vec<(Vec<Id>, Option<u64>)> {
        match &self.raw.sites {
            Some(sites) => {
                sites.iter().map(|site| (self.system().zones_of(site.place.as_slice()), site.replicas)).collect_vec()
            }
            None => vec![(self.zones(&mut Provenance::new()).unwrap_or_default(), self.raw.replicas)],
        }
    }

    pub(crate) fn is_spread_unevenly(&self) -> bool {
        let serving = self.serving_zones(&[]);
        let is_active = |zones: &[Id]| serving.as_ref().is_none_or(|all| zones.iter().any(|zone| all.contains(zone)));
        self.spreads().iter().any(|(zones, count)| {
            is_active(zones) && count.is_some_and(|count| !count.is_multiple_of(zones.len() as u64))
        })
    }

    /// Whether a picture has it in a zone. Within one region, fewer instances than zones take the first ones.
    pub(crate) fn occupies(&self, zone: &str) -> bool {
        self.spreads().iter().any(|(zones, count)| {
            let near = zones.iter().filter(|own| region_of(own) == region_of(zone));
            near.take(count.map_or(usize::MAX, |count| count as usize)).any(|own| own.text() == zone)
        })
    }

    /// Whether a loss leaves only standby sites of it.
    pub(crate) fn runs_on_standby(&self, lost: &[Part]) -> bool {
        self.instances_without(lost, false) == 0 && self.instances_without(lost, true) > 0
    }

    /// The growth of the load on each instance after the worst zones or regions of its sites fail, one after the other.
    pub(crate) fn growth_without_largest(&self, unit: Unit, count: u64) -> f64 {
        let places = if unit == Unit::Region { super::regions(self.system()) } else { super::zones(self.system()) };
        let (mut lost, mut growth) = (Vec::new(), 1.0);
        for _ in 0..count.min(places.len() as u64) {
            let with = |place: &Part| [&lost[..], std::slice::from_ref(place)].concat();
            let all = places.iter().filter(|place| !lost.contains(*place)).map(with);
            let rated = all.map(|lost| (self.growth_after(&lost).unwrap_or(1.0), self.runs_on_standby(&lost), lost));
            let Some((most, _, worst)) = rated.max_by(|a, b| a.0.total_cmp(&b.0).then(a.1.cmp(&b.1))) else { break };
            (lost, growth) = (worst, most);
        }
        growth
    }

    /// The factor by which the load on each remaining instance grows: `None` if no instance is lost, infinite if all
    /// are.
    pub(crate) fn growth_after(&self, lost: &[Part]) -> Option<f64> {
        if lost.contains(&Part::Service(*self.id)) {
            return Some(f64::INFINITY);
        }
        if !lost.iter().any(Part::is_place) {
            return None;
        }
        if self.raw.sites.is_some() {
            let (all, left) = (self.instances_without(&[], false), self.instances_without(lost, false));
            let serving = if left == 0 { self.instances_without(lost, true).min(all) } else { left };
            let growth = if self.has_one_active() && serving > 0 { 1.0 } else { all as f64 / serving as f64 };
            return (left < all).then_some(growth);
        }
        // Each world asks this of each service.
        let w = self.system();
        let all = w.memo.placements.get_or_init(|| w.nodes().map(|s| s.zones(&mut Provenance::new())).collect_vec());
        let zones = all[*w.graph.index.get(self.id)?].as_ref()?;
        let (down, places) = lost_places(zones, lost);
        (down > 0).then(|| self.growth_without(down, places, &mut Provenance::new()))
    }
}

/// The lost ones among the places that share some instances evenly, and all of them. Equal regions come before their
/// zones, so that no region has all the fuller zones.
pub(crate) fn lost_places(zones: &[Id], lost: &[Part]) -> (u64, u64) {
    let down = zones.iter().filter(|zone| !is_zone_up(zone, lost)).count();
    let are_regions = lost.iter().filter(|own| own.is_place()).all(|own| matches!(own, Part::Region(_)));
    let each = if are_regions && down > 0 { zones_per_region(zones).unwrap_or(1) } else { 1 };
    ((down / each) as u64, (zones.len() / each) as u64)
}

/// `None` unless each region has as many of these zones.
fn zones_per_region(zones: &[Id]) -> Option<usize> {
    let mut sizes = zones.iter().map(|own| zones.iter().filter(|zone| region_of(zone) == region_of(own)).count());
    let first = sizes.next()?;
    sizes.all(|size| size == first).then_some(first)
}
