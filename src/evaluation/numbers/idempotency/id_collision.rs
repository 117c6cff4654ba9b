//! D47: the probability that two random identifiers are equal.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::dedup;

number! {
    "D47" "id-collision" "identifier collision", compute;
    formula "1 - exp(-n^2 / 2^(b+1))";
    assumes "identifiers are uniformly random";
    Exact "birthday";
    VALUE = "" "identifier collision" Lower "Probability that two random identifiers are equal.";
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let Some(keys) = d.workloads().find(|x| x.stated().key_count().is_some()) else { return };
    let mut t = d.system().trace();
    let (Some(ids), Some(bits)) = (t.take(keys.key_count()), t.take(d.id_bits())) else { return };
    let bits = u32::try_from(bits).unwrap_or(u32::MAX);
    let p = or_undefined(dedup::collision(ids as f64, bits).map(Amount::Share));
    out.push(&VALUE, &d.at, p, &t);
}
