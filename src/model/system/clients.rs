//! Where the clients are: their regions as people type them, and the regions that lie nearest to them.

use indexmap::IndexSet;

use super::facts::WorkloadView;
use crate::collect::CollectVec;
use crate::geography::{self, REGIONS, round_trip_ms};
use crate::model::brief::reader::did_you_mean;
use crate::model::brief::units::Quantity;
use crate::model::brief::{Brief, Fraction, Id, Value};
use crate::order::Order;
use crate::text::number::{exact_percent, rounded};

impl WorkloadView<'_> {
    /// The regions of its clients with their shares; without stated ones, its main region.
    pub(crate) fn clients(&self) -> Vec<(String, f64)> {
        match self.stated().client_regions() {
            Some(shares) => shares.0.iter().map(|(region, share)| (region.clone(), share.get())).collect_vec(),
            None => self.main_region().value.map(|region| (region.to_string(), 1.0)).into_iter().collect_vec(),
        }
    }
}

/// The id of a region of the brief, of a provider, or of a city.
pub(crate) fn region_named(brief: &Brief, name: &str) -> Result<String, String> {
    let own = brief.region.keys().map(Id::text);
    let known = own.clone().find(|id| *id == name).or(geography::region(name).map(|region| region.name));
    known.or(geography::place(name).map(|place| place.id)).map(String::from).ok_or_else(|| {
        let hint = did_you_mean(&name.to_lowercase(), own.chain(geography::names()));
        let hint = hint.unwrap_or("name one such as us-east-1 or frankfurt".into());
        format!("unknown region or city \"{name}\"; {hint}")
    })
}

/// Reads `us-east-1=60%, eu-west-1 40%` as the value of `client_regions`. Regions without a share divide the rest.
pub(crate) fn read_shares(brief: &Brief, text: &str) -> Result<Value, String> {
    let share = |text: &str| {
        Fraction::parse(text.trim())
            .map(Quantity::get)
            .map_err(|_| format!("found \"{text}\", expected a share such as 60%"))
    };
    let one = |item: &str| {
        let spaced = || item.rsplit_once(' ').filter(|(_, last)| last.ends_with('%') || last.starts_with("0."));
        match item.split_once(['=', ':']).or_else(spaced) {
            Some((name, text)) => Ok((region_named(brief, name.trim())?, Some(share(text)?))),
            None => Ok::<_, String>((region_named(brief, item)?, None)),
        }
    };
    let items = text.split(',').flat_map(|item| item.split(" and ")).map(str::trim).filter(|item| !item.is_empty());
    let all = items.map(one).collect::<Result<Vec<_>, _>>()?;
    let stated: f64 = all.iter().filter_map(|(_, share)| *share).sum();
    let open = all.iter().filter(|(_, share)| share.is_none()).count();
    if stated > 1.0 + 1e-6 || open == 0 && stated < 1.0 - 1e-6 {
        return Err(format!("the shares add up to {}, not to 100%", exact_percent(rounded(stated, 6))));
    }
    let mut table = toml::Table::new();
    for (name, share) in all {
        if table.insert(name.clone(), rounded(share.unwrap_or((1.0 - stated) / open as f64), 12).into()).is_some() {
            return Err(format!("{name} is named twice"));
        }
    }
    Ok(Value::Table(table))
}

/// Regions to run in, the most obvious first: the declared ones, those of the clients by their share, and then those
/// of the same provider by their distance from the first.
pub(crate) fn likely_regions(brief: &Brief) -> Vec<String> {
    let stated = brief.workload.values().filter_map(|x| x.client_regions.as_ref());
    let mut clients = stated.flat_map(|shares| &shares.0).collect_vec();
    clients.order_by(|a, b| b.1.get().total_cmp(&a.1.get()));
    let declared = brief.region.keys().map(ToString::to_string);
    let mut all: IndexSet<String> = declared.chain(clients.into_iter().map(|(region, _)| region.clone())).collect();
    if let Some(first) = all.first().and_then(|name| geography::place(name)) {
        let provider = all.iter().find_map(|name| geography::region(name)).map(|region| region.provider);
        let provider = provider.unwrap_or(geography::PROVIDERS[0]);
        let is_new = |place: &str| all.iter().all(|name| geography::place(name).is_none_or(|own| own.id != place));
        let mut near =
            REGIONS.iter().filter(|r| r.provider == provider && r.zones >= 3 && is_new(r.place.id)).collect_vec();
        near.order_by_cached_key(|region| round_trip_ms(first.at, region.place.at) as u64);
        all.extend(near.iter().take(2).map(|region| region.name.to_owned()));
    }
    all.into_iter().collect_vec()
}
