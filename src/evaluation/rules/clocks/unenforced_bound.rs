//! CLK-03: the stated clock bound is not enforced.

use crate::evaluation::rules::prelude::*;

rule!("CLK-03" "unproven-clock-bound" Warn Justified Data, "the stated clock bound is not enforced", topic Clocks);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let clock = w.clock();
    let mut t = out.trace();
    let (Some(sync), Some(eps)) = (t.take(clock.sync()), t.num(clock.skew_bound())) else { return };
    if !matches!(sync, ClockSync::None | ClockSync::Ntp) || eps >= 10.0 || clock.stated().skew_bound().is_none() {
        return;
    }
    if matches!(t.take(clock.self_stop()), Some(Or::A(_))) {
        return;
    }
    let at = FieldRef::single("clock", "");
    out.report(rule, &[&at], t, |finding| {
        let why = if sync == ClockSync::None { "clocks are not synchronised" } else { "NTP does not guarantee that" };
        finding
            .says(format!("clock skew is stated as at most {}, but {why}", show_ms(eps)))
            .fields(["skew_bound", "sync"])
            .fix(0, "use a realistic bound: 250ms", vec![Edit::set("clock.skew_bound", "250ms")])
            .fix(1, "shut a node down at 80% of the bound", vec![Edit::set("clock.self_stop", "80%")])
    });
}
