//! D18: the probability that nodes that fail together hold all replicas of some data.

use super::failures::{burst, burst_loss};
use crate::evaluation::numbers::prelude::*;

number! {
    "D18" "copyset-loss" "copyset loss", compute;
    formula "copysets x C(F, R) / C(n, R), at most 1";
    assumes "F nodes fail at the same time; every combination of nodes is equally likely";
    Upper "COPYSET";
    VALUE = "" "copyset loss" Lower "Probability that a simultaneous node failure destroys all replicas of some object.";
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let Some(burst) = burst(d.system(), d) else { return };
    let mut t = d.system().trace();
    let Some((failed, nodes, p)) = burst_loss(d, &burst, &mut t) else { return };
    let f = out.push(&VALUE, &d.at, or_undefined(p.map(Amount::Share)), &t);
    f.tell(|| format!("{failed} of {nodes} nodes fail together"));
}
