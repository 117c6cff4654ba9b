//! D07: the availability of a write quorum whose nodes fail independently.

use crate::evaluation::numbers::copies::copies;
use crate::evaluation::numbers::prelude::*;

number! {
    "D07" "k-of-n-availability" "k-of-n availability", compute;
    formula "sum over i = k..n of C(n,i) p^i (1-p)^(n-i)";
    assumes "nodes are identical and fail independently";
    Upper "VUKOLIC";
    VALUE = "" "k-of-n availability" Higher "Probability that enough replicas are up if nodes fail independently.";
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    if let Some(c) = copies(d) {
        let amount = c.write_alone.clone().map_or_else(Amount::Undefined, Amount::from);
        let f = out.push(&VALUE, &d.at, amount, &c.trace);
        f.say("upper bound: ignores zone failures");
    }
}
