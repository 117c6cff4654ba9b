//! D19: the capacity that a service needs to survive the loss of a zone.

use crate::evaluation::numbers::prelude::*;

number! {
    "D19" "zone-overprovision" "zone overprovision", compute;
    formula "capacity factor Z / (Z - 1), or n / (n - ceil(n / Z)) for n instances; highest utilisation 1 / factor";
    assumes "load and instances are spread as evenly as possible; clients move to the remaining zones immediately";
    Lower "AWSSTATIC";
    FACTOR = "factor" "overprovisioning factor" Neither "Capacity needed relative to the peak load so that the remaining zones carry it after a zone failure.";
    MOST = "most" "safe peak utilisation" Neither "Highest normal utilisation at which the remaining zones still carry the load.";
    LOST = "lost" "utilisation with a zone down" Lower "Peak utilisation of the remaining zones after a zone failure.";
}

fn compute(s: &ServiceView<'_>, out: &mut Figures) {
    let mut t = s.system().trace();
    let Some(zones) = s.zones(&mut t) else { return };
    let count = zones.len() as u64;
    let factor = s.growth_without(1, count, &mut t);
    if !factor.is_finite() {
        return;
    }
    out.push(&FACTOR, &s.at, Amount::Factor(factor), &t);
    out.push(&MOST, &s.at, Amount::Share(1.0 / factor), &t);
    if let Some((rho, origin)) = s.take_utilisation(&mut t) {
        let after = rho * factor;
        let f = out.push(&LOST, &s.at, Amount::Share(after), &t);
        f.aim(
            (origin != Origin::Assumed && s.system().tolerates(FailureMode::ZoneLoss, &s.at))
                .then_some(Amount::Share(1.0)),
        )
        .tell(|| format!("{count} zones, one down"));
    }
}
