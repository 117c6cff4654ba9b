//! D17: the probability that data is lost within a year.

use super::failures::{YEAR_S, burst, burst_loss, copy_loss, copysets, full_copies};
use crate::evaluation::numbers::prelude::*;
use crate::formulas::durability::{Repair, YEAR_H, annual_loss, mttdl_h, mttf_from_afr_h, with_bursts};

number! {
    "D17" "mttdl" "mean time to data loss", compute;
    formula "serial repair: N! lambda^N / mu^(N-1); parallel: N lambda^N / mu^(N-1)";
    assumes "replicas fail independently at a constant rate; correlated failures dominate in practice";
    Lower "PATTERSON88, FORD10, GREENAN10";
    OBJECT = "object" "annual object loss" Lower "Probability that a given object is lost within a year.";
    ANY = "any" "annual loss of any object" Lower "Probability that at least one object is lost within a year.";
    BURSTS = "bursts" "annual loss with bursts" Lower "The same, including failures of several nodes at once.";
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let w = d.system();
    let Some(failure) = copy_loss(w, &d.at) else { return };
    let mut t = w.trace();
    let Some(n) = full_copies(d, &mut t).filter(|n| *n > 0) else { return };
    let (Some(rate), Some(repair)) = (t.num(failure.rate()), t.num(failure.repair())) else { return };
    let Some(repairs) = t.take(d.durability_repairs()) else { return };
    let one_by_one = repairs == DurabilityRepairs::Serial;
    let repairs = if one_by_one { Repair::Serial } else { Repair::Parallel };
    let found = mttf_from_afr_h(rate * YEAR_S, YEAR_H)
        .and_then(|mttf| mttdl_h(n, n - 1, mttf, repair / 3_600_000.0, repairs))
        .and_then(|hours| annual_loss(hours, YEAR_H));
    let target = d.stated().durability().as_ref().and_then(|x| x.target_annual_loss).map(Amount::Share);
    let amount = or_undefined(found.clone().map(Amount::Share));
    let f = out.push(&OBJECT, &d.at, amount, &t);
    f.aim(target).tell(|| {
        format!(
            "{n} replicas, rebuilt {}; correlated failures dominate in practice",
            if one_by_one { "one at a time" } else { "in parallel" }
        )
    });
    let Some(groups) = copysets(d, &mut t).filter(|g| *g > 1.0) else { return };
    let any = found.map(|p| -f64::exp_m1(groups * (-p).ln_1p()));
    out.push(&ANY, &d.at, or_undefined(any.clone().map(Amount::Share)), &t);
    // Correlated failures count only with a stated rate, because the default rate describes independent failures.
    let Some(burst) = burst(w, d).filter(|f| f.stated().rate().is_some()) else { return };
    let (Some(rate), Some((failed, nodes, each))) = (t.num(burst.rate()), burst_loss(d, &burst, &mut t)) else {
        return;
    };
    if failed < 2 {
        return;
    }
    let both = any.and_then(|any| with_bursts(any, rate * YEAR_S, each?)).map(Amount::Share);
    let f = out.push(&BURSTS, &d.at, or_undefined(both), &t);
    f.tell(|| format!("{failed} of {nodes} nodes fail together {} times a year", show_short(rate * YEAR_S)));
}
