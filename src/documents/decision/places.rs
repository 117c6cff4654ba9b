//! The region or zone whose loss stops the main dataset although the brief takes no stance on that loss.

use indexmap::IndexMap;

use super::design::Design;
use super::prose::count;
use crate::model::brief::FailureMode;
use crate::model::brief::escape::code;
use crate::model::system::Provenance;
use crate::model::system::facts::region_of;

/// That loss, phrased to follow a colon: "an outage of region `home`. It contains ...".
pub fn lost_at_once(design: &Design<'_>) -> Option<String> {
    let (d, mut t) = (design.data.as_ref()?, Provenance::new());
    let needed = d.quorums(&mut t).and_then(|q| q.most()).or_else(|| d.replication().scheme().value.map(|_| 1))?;
    let zones = d.replication().zones(&mut t)?.ok()?;
    let all = zones.len() as u64;
    let places = [(FailureMode::RegionLoss, "region"), (FailureMode::ZoneLoss, "zone")];
    places.into_iter().find_map(|(mode, kind)| {
        design.system().failures().all(|f| *f.stated().mode() != Some(mode)).then_some(())?;
        let mut replicas: IndexMap<&str, u64> = IndexMap::new();
        for zone in &zones {
            *replicas.entry(if kind == "region" { region_of(zone) } else { zone.text() }).or_default() += 1;
        }
        let (name, here) = replicas.into_iter().find(|(_, here)| all - here < needed)?;
        let holds = match here {
            _ if here < all => format!("{} of {} replicas", count(here), count(all)),
            _ if d.is_managed() => "all data".to_owned(),
            1 => "the only replica".to_owned(),
            _ => format!("all {} replicas", count(all)),
        };
        let advice = format!("Add replicas in another {kind}, or state that its loss is accepted.");
        Some(format!("an outage of {kind} {}. It contains {holds} of {}. {advice}", code(name), code(d.id)))
    })
}
