//! Zones, regions and zone patterns. A zone is named `region/zone`.

use super::prelude::*;

impl System<'_> {
    /// The availability of a zone, by its name `eu/a`.
    pub fn zone_availability(&self, zone: &str) -> Known<Fraction> {
        let all = self.memo.zones.get_or_init(|| self.zone_names().iter().map(|z| (*z, self.zone_fact(z))).collect());
        all.get(zone).cloned().unwrap_or_else(|| self.zone_fact(zone))
    }

    pub(crate) fn zone_names(&self) -> &[Id] {
        self.memo.zone_names.get_or_init(|| {
            let regions = self.brief.region.iter();
            regions.flat_map(|(r, region)| region.zone.keys().map(move |z| Id::from(format!("{r}/{z}")))).collect_vec()
        })
    }

    fn zone_fact(&self, zone: &str) -> Known<Fraction> {
        let (region, name) = zone.split_once('/').unwrap_or((zone, ""));
        let at = FieldRef::entity("region", &region.into()).sub(&name.into()).field("availability");
        let stated = self.brief.region.get(region).and_then(|r| r.zone.get(name)).and_then(|z| z.availability);
        resolve(self, at, stated, || *Defaults::<Zone>::availability())
    }

    /// The provider's name for the zone `eu/a`.
    pub(crate) fn zone_name(&self, zone: &str) -> Known<String> {
        let (region, name) = zone.split_once('/').unwrap_or((zone, ""));
        let at = FieldRef::entity("region", &region.into()).sub(&name.into()).field("name");
        let stated = self.brief.region.get(region).and_then(|r| r.zone.get(name)).and_then(|z| z.name.clone());
        resolve(self, at, stated, || None)
    }

    /// Every zone of the first region.
    pub(super) fn home_zones(&self) -> Option<Vec<Ref<ToZone>>> {
        let home = self.memo.home.get_or_init(|| {
            let (region, first) = self.brief.region.first()?;
            Some(first.zone.keys().map(|z| Ref::new(&format!("{region}/{z}"))).collect_vec())
        });
        home.clone()
    }

    /// The latitude and longitude of a region in degrees, if both are stated.
    pub fn place_of(&self, region: &str) -> Option<(Known<f64>, Known<f64>)> {
        let (_, id, raw) = self.brief.region.get_full(region)?;
        let at = FieldRef::entity("region", id);
        let (lat, lon) = (raw.lat?, raw.lon?);
        let known = |field, value| Known { value: Some(value), at: at.field(field), origin: Origin::Stated };
        Some((known("lat", lat), known("lon", lon)))
    }

    /// The known place of a region, by its stated name or by its id.
    pub(crate) fn city_of(&self, region: &str) -> Option<&'static crate::geography::Place> {
        let name = self.brief.region.get(region).and_then(|r| r.name.as_deref());
        name.and_then(crate::geography::place).or_else(|| crate::geography::place(region))
    }

    /// The zones that match some names and patterns (`eu/*`), in order.
    pub fn zones_of(&self, names: &[Ref<ToZone>]) -> Vec<Id> {
        let mut zones = Vec::with_capacity(names.len());
        for name in names {
            match name.strip_suffix("/*") {
                Some("*") => zones.extend(self.zone_names()),
                Some(region) => {
                    let Some((place, _, own)) = self.brief.region.get_full(region) else { continue };
                    let before: usize = self.brief.region.values().take(place).map(|other| other.zone.len()).sum();
                    zones.extend(&self.zone_names()[before..before + own.zone.len()]);
                }
                None => zones.push(name.id),
            }
        }
        zones
    }
}

/// The region of a zone name.
pub fn region_of(zone: &str) -> &str {
    zone.bytes().position(|c| c == b'/').map_or(zone, |slash| &zone[..slash])
}
