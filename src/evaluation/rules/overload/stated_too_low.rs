//! OVL-12: the stated utilisation is lower than the load allows.

use crate::evaluation::numbers::capacity::beside;
use crate::evaluation::rules::prelude::*;

rule!("OVL-12" "utilisation-too-low" Warn Justified Overload, "the stated utilisation is lower than load and capacity give", topic Protection);

/// From 100% on, OVL-02 reports the same values.
fn check(rule: &'static Rule, s: &ServiceView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let Some(rates) = beside(s, &mut t).filter(|x| x.contradicts() && x.stated < x.by_rates() && x.by_rates() < 1.0)
    else {
        return;
    };
    out.report(rule, &[&s.at], t, |finding| {
        finding
            .about(format!(
                "peak utilisation is stated as {}%, but {}/s with a capacity of {}/s are {}%",
                show_short(rates.stated * 100.0),
                show_short(rates.arrivals),
                show_short(rates.capacity),
                show_short(rates.by_rates() * 100.0)
            ))
            .fields(["util_peak", "capacity"])
            .fix(
                1,
                "remove the stated utilisation: it then follows from load and capacity",
                vec![Edit::unset(s.at.field("util_peak").to_string())],
            )
            .advise("measure both at the same time, then correct the wrong one")
    });
}
