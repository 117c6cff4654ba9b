//! LIF-06: the liveness probe restarts an instance before it has started.

use super::seconds;
use crate::evaluation::rules::prelude::*;

rule!("LIF-06" "restarted-during-startup" Error Justified Outage, "an instance is restarted before it has started", topic Lifecycle);

fn check(rule: &'static Rule, s: &ServiceView<'_>, out: &mut Out<'_>) {
    if s.stated().liveness().as_ref().is_none_or(|probe| probe.after.is_none()) {
        return;
    }
    let mut t = out.trace();
    let (Some(after), Some(delay)) = (t.num(s.liveness_after()), t.num(s.liveness_delay())) else { return };
    let Some(startup) = t.num(s.startup()) else { return };
    let allowed = delay + after;
    if startup < allowed {
        if !s.startup().stated() {
            t.missing.push(s.at.field("startup"));
            out.unjudged(rule, std::slice::from_ref(&s.at), &t);
        }
        return;
    }
    out.report(rule, &[&s.at], t, |finding| {
        let text = format!(
            "the startup takes {}, but the liveness probe restarts a new instance after {}; it never serves requests",
            seconds(startup),
            seconds(allowed)
        );
        let longer = round_span((2.0 * startup).max(1000.0), true);
        finding
            .about(text)
            .fields(["liveness.after", "liveness.delay", "startup"])
            .condition(format!("its startup takes {} or longer", seconds(allowed)))
            .set(0, format!("add a startup probe or an initial delay of {longer}"), "liveness.delay", longer)
    });
}
