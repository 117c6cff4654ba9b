//! D56: the traffic and storage of replicas in several regions.

use crate::formulas::replicas;
use crate::numbers::prelude::*;

number! {
    "D56" "multi-region-cost" "multi-region cost", compute;
    formula "write bytes x (regions - 1); size x copies";
    assumes "every write is sent to every region once";
    Lower "user";
    EGRESS = "egress" "egress per 30 days" Lower "Data that replication sends between regions.";
    STORED = "stored" "total stored data" Lower "Size of the dataset times the number of its replicas.";
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let w = d.system();
    let Some(placement) = d.stated().replication().as_ref().and_then(|r| r.placement.as_ref()) else { return };
    let zones = w.zones_of(placement);
    let mut names: Vec<&str> = zones.iter().map(|z| region_of(z)).collect();
    names.sort_unstable();
    names.dedup();
    if names.len() < 2 {
        return;
    }
    let mut t = w.trace();
    t.take(d.replication().placement());
    if let Some(why) = d.replication().placement_short() {
        let why = Amount::Undefined(why);
        out.push(&EGRESS, &d.at, why, &t);
        return;
    }
    let mut bytes = 0.0;
    for x in d.workloads() {
        let (Some(rate), Some(writes), Some(size)) =
            (t.num(x.rate_avg()), t.num(x.mix_writes()), t.num(x.req_bytes_p50()))
        else {
            continue;
        };
        bytes += rate * writes * size;
    }
    let cost = w.stated().cost().as_ref();
    let price = cost.and_then(|c| c.egress.as_ref());
    let size = d.stated().size().map_or(0.0, |s| s.base());
    let count = u32::try_from(names.len()).unwrap_or(u32::MAX);
    let stored = u32::try_from(zones.len()).unwrap_or(u32::MAX);
    let Ok(found) = replicas::region_cost(bytes, count, price.map_or(0.0, |p| p.amount), size, stored) else {
        return;
    };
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
