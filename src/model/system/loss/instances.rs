//! The load on the instances that remain after a loss.

use super::{Part, is_zone_up};
use crate::model::brief::FailureMode;
use crate::model::system::Provenance;
use crate::model::system::facts::{ServiceView, region_of};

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
            places = places.iter().map(|zone| region_of(zone).into()).collect();
        }
        places.sort_unstable();
        places.dedup();
        (!places.is_empty()).then_some((unit, places.len() as u64))
    }

    /// Like [`utilisation_after`], except that zones can differ in size.
    pub(crate) fn utilisation_without(&self, now: f64, unit: Unit, lost: u64, total: u64, t: &mut Provenance) -> f64 {
        if unit == Unit::Zone && lost < total {
            now * self.growth_without(lost, total, t)
        } else {
            utilisation_after(now, lost, total)
        }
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
        let zones = self.zones(&mut Provenance::new())?;
        let down = zones.iter().filter(|zone| !is_zone_up(zone, lost)).count();
        (down > 0).then(|| self.growth_without(down as u64, zones.len() as u64, &mut Provenance::new()))
    }
}
