//! D56: the traffic and storage of replicas in several regions.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::replicas;

number! {
    "D56" "multi-region-cost" "multi-region cost", compute;
    formula "write bytes x (regions - 1); size x copies";
    assumes "every write is sent to every region once";
    Lower "user";
    EGRESS = "egress" "egress per 30 days" Lower "Data that replication sends between regions.";
    STORED = "stored" "total stored data" Lower "Size of the dataset times the number of its replicas.";
}

/// The traffic and the storage of the stated placement.
fn amounts(d: &DatasetView<'_>, t: &mut Provenance) -> Option<replicas::RegionCost> {
    let (w, mut bytes) = (d.system(), 0.0);
    let zones = w.zones_of(d.replication().stated().placement().as_ref()?);
    let regions: foldhash::HashSet<&str> = zones.iter().map(|zone| region_of(zone)).collect();
    for x in d.workloads() {
        if let (Some(rate), Some(writes), Some(size)) =
            (t.num(x.rate_avg()), t.num(x.mix_writes()), t.num(x.req_bytes_p50()))
        {
            bytes += rate * writes * size;
        }
    }
    let price = w.stated().cost().as_ref().and_then(|cost| cost.egress.as_ref()).map_or(0.0, |price| price.amount);
    let size = d.stated().size().map_or(0.0, |size| size.base());
    replicas::region_cost(bytes, u32::try_from(regions.len()).ok()?, price, size, u32::try_from(zones.len()).ok()?).ok()
}

/// The price of both for 30 days, with its currency; `None` unless a price is stated.
pub(crate) fn monthly_price(d: &DatasetView<'_>) -> Option<(f64, String)> {
    let (cost, found) = (d.system().stated().cost().as_ref()?, amounts(d, &mut Provenance::new())?);
    let currency = cost.egress.as_ref().or(cost.storage.as_ref())?.per.split('/').next()?;
    let storage = cost.storage.as_ref().map_or(0.0, |price| found.stored_bytes / 1e9 * price.amount);
    Some((found.egress_cost + storage, currency.to_owned()))
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let w = d.system();
    if d.replication().stated().placement().is_none() || !d.replication().spans_regions() {
        return;
    }
    let mut t = w.trace();
    t.take(d.replication().placement());
    if let Some(why) = d.replication().placement_short() {
        let why = Amount::Undefined(why);
        out.push(&EGRESS, &d.at, why, &t);
        return;
    }
    let cost = w.stated().cost().as_ref();
    let price = cost.and_then(|c| c.egress.as_ref());
    let Some(found) = amounts(d, &mut t) else { return };
    let month = found.egress_bytes_per_s * 30.0 * 86_400.0;
    let f = out.push(&EGRESS, &d.at, Amount::Bytes(month), &t);
    if let Some(price) = price {
        let unit = price.per.split('/').next().unwrap_or_default();
        f.tell(|| format!("{:.2} {unit} at {price}", found.egress_cost));
    }
    if d.stated().size().is_some() {
        t.take(d.size());
        let f = out.push(&STORED, &d.at, Amount::Bytes(found.stored_bytes), &t);
        if let Some(price) = cost.and_then(|c| c.storage.as_ref()) {
            let unit = price.per.split('/').next().unwrap_or_default();
            f.tell(|| format!("{:.2} {unit} per month at {price}", found.stored_bytes / 1e9 * price.amount));
        }
    }
}
