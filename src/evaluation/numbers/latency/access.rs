//! A dataset as the clients of each region see it: the times of writes and reads, and what a loss does to them.

use super::quorum_commit::read_ms;
use crate::evaluation::numbers::distance::between;
use crate::evaluation::numbers::outcome::{Event, Outcome, Writes};
use crate::evaluation::numbers::prelude::*;
use crate::model::system::loss::Part;
use crate::model::system::timing::{Route, write_route};
use crate::order::Order;

/// The clients of all workloads of a dataset, weighted by their rates; the largest share first.
pub(crate) fn clients(d: &DatasetView<'_>) -> Vec<(String, f64)> {
    let mut all: indexmap::IndexMap<String, f64> = indexmap::IndexMap::new();
    for x in d.workloads() {
        let rate = x.rate_peak().value.map_or(1.0, Rate::get);
        for (region, share) in x.clients() {
            *all.entry(region).or_default() += rate * share;
        }
    }
    let total: f64 = all.values().sum();
    let mut all = all.into_iter().filter(|(_, x)| *x > 0.0).map(|(region, x)| (region, x / total)).collect_vec();
    all.order_by(|a, b| b.1.total_cmp(&a.1));
    all
}

/// The median times of the clients of one region, ms.
#[derive(Debug, Clone, PartialEq, serde::Serialize)]
pub(crate) struct Times {
    pub region: String,
    pub share: f64,
    pub write_ms: f64,
    pub read_ms: f64,
    /// Without the region that their writes go to; `None` if writes then stop.
    pub write_after_loss_ms: Option<f64>,
    /// Whether a round trip between regions is an estimate.
    pub estimated: bool,
}

/// The writes after a loss, the best first.
#[derive(Debug, Clone, Copy, PartialEq, PartialOrd)]
pub(crate) enum Recovery {
    /// Within this time, ms.
    Automatic(f64),
    ByHand,
    None,
}

impl Recovery {
    pub fn after(d: &DatasetView<'_>, lost: &[Part]) -> Self {
        let outcome = Outcome::of(d, &Event::Places(lost.to_vec()));
        match outcome.writes {
            Writes::Continue => Self::Automatic(0.0),
            Writes::ByHand => Self::ByHand,
            _ => outcome.pause(d, &mut Provenance::new()).map_or(Self::None, |time| Self::Automatic(time.longest)),
        }
    }
}

/// The way of a write from a region without some parts; `None` if writes stop.
pub(crate) fn route(d: &DatasetView<'_>, region: &str, lost: &[Part], t: &mut Provenance) -> Option<Route> {
    write_route(d.system(), d, Some(region), (None, lost), t)?
        .ok()
        .filter(|_| lost.is_empty() || Recovery::after(d, lost) != Recovery::None)
}

/// Whether a round trip is not stated between two of the regions of the replicas and of a client.
fn lacks_round_trip(d: &DatasetView<'_>, client: &str) -> bool {
    let Some(Ok(zones)) = d.replication().zones(&mut Provenance::new()) else { return true };
    let (client, mut t) = (Id::from(format!("{client}/")), Provenance::new());
    for from in zones.iter().chain([&client]) {
        for to in zones.iter().filter(|to| region_of(to) != region_of(from)) {
            between(d.system(), from, to, &mut t);
        }
    }
    t.assumed().any(|input| input.at.field == "rtt")
}

impl Times {
    /// Those of the stated regions of its clients, else of the regions of its replicas.
    pub fn by_region(d: &DatasetView<'_>) -> Option<Vec<Self>> {
        if d.workloads().any(|x| x.stated().client_regions().is_some()) {
            return clients(d).iter().map(|(region, share)| Self::of(d, region, *share)).collect();
        }
        let zones = d.system().zones_of(d.replication().stated().placement().as_ref()?);
        let regions: indexmap::IndexSet<_> = zones.iter().map(|zone| region_of(zone)).collect();
        regions.into_iter().map(|region| Self::of(d, region, 1.0)).collect()
    }

    pub fn of(d: &DatasetView<'_>, region: &str, share: f64) -> Option<Self> {
        let mut t = Provenance::new();
        let now = route(d, region, &[], &mut t)?;
        let read_ms = read_ms(d, region, &now, &mut t)?;
        let after = route(d, region, &[Part::Region(region_of(&now.first).into())], &mut t);
        let estimated = t.assumed().any(|input| input.at.field == "rtt") && lacks_round_trip(d, region);
        let (region, write_after_loss_ms) = (region.to_owned(), after.map(|route| route.commit.ms));
        Some(Self { region, share, write_ms: now.commit.ms, read_ms, write_after_loss_ms, estimated })
    }
}
