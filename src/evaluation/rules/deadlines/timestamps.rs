//! DDL-07: clock skew shifts a deadline that is sent as a timestamp.

use crate::evaluation::rules::prelude::*;
use crate::formulas::deadline::wall_time_is_safe;

rule!("DDL-07" "deadline-as-wall-time" Info Acknowledged Latency, "clock skew shifts a deadline sent as a timestamp", topic Deadlines);

fn check(rule: &'static Rule, c: &CallView<'_>, out: &mut Out<'_>) {
    if c.stated().deadline().as_ref().and_then(|d| d.form) != Some(DeadlineForm::Wall) {
        return;
    }
    let mut t = out.trace();
    t.take(c.deadline_form());
    let (Some(skew), Some(reserve)) = (t.num(c.system().clock().skew_bound()), t.num(c.deadline_reserve())) else {
        return;
    };
    // A reserve that equals the skew is enough.
    if skew <= reserve || wall_time_is_safe(skew, reserve) == Ok(true) {
        return;
    }
    out.report(rule, &[&c.at], t, |finding| {
        let text = format!(
            "the deadline is a timestamp, but clocks can differ by {}, more than the reserve of {}",
            show_ms(skew),
            show_ms(reserve)
        );
        let more = rounded_up(skew);
        finding
            .about(text)
            .fields(["deadline.form", "deadline.reserve"])
            .because(FieldRef::single("clock", "skew_bound"))
            .set(0, format!("reserve {more} of the deadline"), "deadline.reserve", more.to_string())
            .set(1, "send the remaining time instead", "deadline.form", "remaining")
    });
}
