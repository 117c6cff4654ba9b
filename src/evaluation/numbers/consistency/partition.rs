//! D54: the requests that are rejected during a network partition.

use crate::evaluation::numbers::copies::copies;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::replicas;

number! {
    "D54" "partition-cost" "rejected in a partition", compute;
    formula "rate x duration x share of clients on the minority side";
    assumes "clients reach only replicas on their side of the partition";
    Upper "BREWER12";
    VALUE = "" "rejected in a partition" Lower "Requests rejected during one network partition because clients reach only a minority.";
}

/// Share of the clients of a workload in regions that hold no majority of the replicas.
fn minority(
    d: &DatasetView<'_>,
    x: &WorkloadView<'_>,
    zones: &[crate::model::brief::Id],
    t: &mut Provenance,
) -> Option<f64> {
    let mut best: Option<(&str, usize)> = None;
    for zone in zones {
        let region = region_of(zone);
        let count = zones.iter().filter(|z| region_of(z) == region).count();
        if best.is_none_or(|(_, most)| count > most) {
            best = Some((region, count));
        }
    }
    let (home, count) = best?;
    t.take(d.replication().placement());
    let clients = x.stated().client_regions().as_ref();
    if clients.is_some() {
        t.take(x.main_region());
    }
    if 2 * count <= zones.len() {
        // No region alone has a majority: cut off, each loses its clients; the worst is the largest.
        let largest = clients.and_then(|c| c.0.values().map(|f| f.get()).max_by(f64::total_cmp));
        return Some(largest.unwrap_or(1.0));
    }
    let at_home = match clients {
        Some(shares) => shares.0.get(home).map_or(0.0, |f| f.get()),
        None => f64::from(u8::from(t.take(x.main_region())?.as_ref() == home)),
    };
    Some((1.0 - at_home).clamp(0.0, 1.0))
}

fn compute(w: &System<'_>, out: &mut Figures) {
    if w.stated().region().len() < 2 {
        return;
    }
    let Some(cut) = w.failures().find(|f| *f.stated().mode() == Some(FailureMode::PartitionFull)) else { return };
    for d in w.datasets() {
        let mut t = w.trace();
        if !matches!(t.take(d.cap_on_partition()), Some(CapStance::Cp)) {
            continue;
        }
        let Some(c) = copies(&d) else { continue };
        if let Some(why) = d.replication().placement_short() {
            let why = Amount::Undefined(why);
            t.take(d.replication().placement());
            out.push(&VALUE, &d.at, why, &t);
            continue;
        }
        let Some(lasts) = t.num(cut.duration_p50()) else { continue };
        let mut total = 0.0;
        let mut share_of_all: f64 = 0.0;
        let mut known = false;
        for x in d.workloads() {
            let (Some(rate), Some(share)) = (t.num(x.rate_avg()), minority(&d, &x, &c.zones, &mut t)) else { continue };
            let Ok(n) = replicas::partition_cost(rate, lasts, share, false, 0.0) else { continue };
            total += n;
            share_of_all = share_of_all.max(share);
            known = true;
        }
        if !known {
            continue;
        }
        let f = out.push(&VALUE, &d.at, Amount::Count(total), &t);
        f.tell(|| format!("{} for {}% of clients", show_ms(lasts), show_short(share_of_all * 100.0)));
    }
}
