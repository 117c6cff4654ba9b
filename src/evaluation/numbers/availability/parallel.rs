//! D05: the availability of a service that any of its zones can serve.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::availability as av;

number! {
    "D05" "parallel-availability" "parallel availability", compute;
    formula "1 - product of (1 - A_i)";
    assumes "independent failures, instant and reliable failover; one alternative can carry the full load";
    Upper "CALCSLA";
    VALUE = "" "parallel availability" Higher "Availability of a service if any of its zones can serve requests.";
}

fn compute(s: &ServiceView<'_>, out: &mut Figures) {
    let w = s.system();
    let mut t = w.trace();
    let Some(zones) = s.zones(&mut t).filter(|zones| zones.len() > 1) else { return };
    let Some(node) = t.num(w.topology().node_availability()) else { return };
    let ups: Vec<f64> = zones.iter().filter_map(|z| t.num(w.zone_availability(z))).map(|z| z * node).collect_vec();
    let parts = av::all(&ups).and_then(|parts| av::parallel(&parts, 1.0));
    let f = out.push(&VALUE, &s.at, or_undefined(parts.map(Amount::from)), &t);
    f.say("excludes failover and what all zones share");
}
