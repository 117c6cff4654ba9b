//! LIF-07: the connect timeout is shorter than a round trip.

use crate::evaluation::numbers::distance::between;
use crate::evaluation::rules::prelude::*;

rule!("LIF-07" "connect-timeout-below-round-trip" Error Justified Outage, "the connect timeout is shorter than a round trip", topic Lifecycle);

fn check(rule: &'static Rule, c: &CallView<'_>, out: &mut Out<'_>) {
    let (Some(_), Some(caller), Some(callee)) = (c.stated().connect_timeout(), c.caller(), c.callee()) else { return };
    let mut t = out.trace();
    let Some(timeout) = t.num(c.connect_timeout()) else { return };
    let (Some(here), Some(there)) = (caller.zones(&mut t), callee.zones(&mut t)) else { return };
    let trip = |a: &Id, b: &Id| {
        let mut inner = Provenance::new();
        (between(c.system(), a, b, &mut inner).p50, inner)
    };
    // Callers in the worst zone, each with its nearest instance.
    let nearest =
        here.iter().filter_map(|a| Some((a, there.iter().map(|b| trip(a, b)).min_by(|x, y| x.0.total_cmp(&y.0))?)));
    let Some((zone, (rtt, inner))) = nearest.max_by(|x, y| x.1.0.total_cmp(&y.1.0)) else { return };
    if timeout > rtt {
        return;
    }
    t.extend(&inner);
    out.report(rule, &[&c.at], t, |finding| {
        let text = phrase!(
            "connecting times out after {}, but a round trip from {zone} to {} takes {}; new connections fail",
            show_ms(timeout),
            callee.id,
            show_ms(rtt)
        );
        // TCP and TLS take up to three round trips together.
        let longer = rounded_up((4.0 * rtt).max(1.0));
        finding
            .about(text)
            .fields(["connect_timeout"])
            .because(FieldRef::single("topology", "rtt"))
            .condition(format!("a round trip takes {} or longer", show_ms(timeout)))
            .set(0, format!("raise the connect timeout to {longer}"), "connect_timeout", longer.to_string())
    });
}
