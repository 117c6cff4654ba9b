//! D04: the availability of a workload with everything that it needs.

use super::factors::{composite, factors, needed};
use crate::evaluation::numbers::copies::all_copies;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::availability::Availability;

number! {
    "D04" "serial-availability" "composite availability", compute;
    formula "product of A_i over the hard dependencies x quorum availability of each dataset on the path; what only a share p of the requests needs takes p x (1 - A_i), added up";
    assumes "failures are independent; soft dependencies have a working fallback; no retries; shares are rounded up, so the result is conservative";
    Estimate "CALCSLA";
    VALUE = "" "composite availability" Higher "Availability of a request that needs all of its hard dependencies.";
    KNOWN = "known" "availability at most" Higher "The same without the dependencies whose availability is not known.";
}

fn compute(w: &System<'_>, out: &mut Figures) {
    let all = all_copies(w);
    for workload in w.workloads() {
        let mut t = w.trace();
        let Some(found) = factors(w, &workload, all, &mut t) else { continue };
        let slo = workload.slos().find(|s| s.stated().sli().is_none_or(|sli| sli == Sli::Availability));
        let objective = slo.as_ref().and_then(|s| *s.stated().objective()).map(Fraction::get);
        let total = composite(&found.parts);
        // An availability that is not stated is a requirement on its service, and misses no objective.
        let short = objective.filter(|o| total.as_ref().is_ok_and(|a| a.down() > 1.0 - o));
        let needed = short.and_then(|o| needed(w, &workload, o));
        let target = objective.filter(|_| needed.is_none()).and_then(|o| Availability::new(o).ok()).map(Amount::from);
        let total = or_undefined(total.map(Amount::from));
        let part = match found.without.as_slice() {
            [] => &VALUE,
            [first, others @ ..] => {
                // Omitting a factor can only raise the product, so an incomplete result must not pass for a complete
                // one.
                let more = if others.is_empty() { String::new() } else { format!("; and {} more", others.len()) };
                let why = Amount::Undefined(format!("{}{more}", first.why));
                out.push(&VALUE, &workload.at, why, &t).aim(target.clone());
                &KNOWN
            }
        };
        let f = out.push(part, &workload.at, total, &t);
        f.aim(target).tell(|| needed.map_or_else(String::new, |n| format!("{n} to meet the objective")));
        f.tell(|| found.weakest().unwrap_or_default().into_string());
        f.list("needed by only some requests", found.parts.iter().filter(|p| p.share < 1.0), |p| {
            format!("{} ({}%)", found.called(p), show_short(p.share * 100.0))
        });
        f.list("without soft dependencies", found.soft.iter(), |name| (*name).to_owned());
        f.list("upper bound, because this availability is unknown", found.without.iter(), |x| x.name.to_owned());
    }
}
