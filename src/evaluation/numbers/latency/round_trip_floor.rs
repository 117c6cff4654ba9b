//! D13: the shortest round trip that the distance between two regions allows.

use crate::evaluation::numbers::distance::{between, floor};
use crate::evaluation::numbers::prelude::*;
use crate::model::system::resolved::entity;

number! {
    "D13" "rtt-floor" "round-trip floor", compute;
    formula "great-circle km / 100";
    assumes "light in fibre (two thirds of the speed of light) along a straight line";
    Lower "physics";
    VALUE = "" "round-trip floor" Neither "Shortest possible round trip over this distance.";
}

fn compute(w: &System<'_>, out: &mut Figures) {
    let regions: Vec<&Id> = w.stated().region().keys().collect_vec();
    let Some(home) = regions.first() else { return };
    for region in &regions[1..] {
        let mut t = w.trace();
        let Some(ms) = floor(w, home, region, &mut t) else { continue };
        let at = entity("region", region);
        let mut used = w.trace();
        let trip = between(w, &format!("{home}/"), &format!("{region}/"), &mut used);
        let f = out.push(&VALUE, &at, Amount::Ms(ms), &t);
        f.tell(|| format!("from {home}; the calculations use {}", show_ms(trip.p50)));
        if trip.p50 < ms {
            f.say("which is faster than light in fibre: check the value");
        }
    }
}
