//! OVL-19: a limiter or load shedding cannot work as stated.

use crate::evaluation::rules::prelude::*;
use crate::model::system::facts::LimiterView;

rule!("OVL-19" "protection-cannot-act" Warn Justified Overload, "a limiter or load shedding cannot work as stated", topic Protection);

fn limiter(rule: &'static Rule, l: &LimiterView<'_>, out: &mut Out<'_>) {
    if *l.stated().kind() != Some(LimiterKind::AdaptiveGradient) || *l.stated().signal() != Some(LimiterSignal::None) {
        return;
    }
    let mut t = out.trace();
    t.take(l.kind());
    t.take(l.signal());
    out.report(rule, &[&l.at], t, |finding| {
        finding
            .about("the limiter is adaptive but follows no signal, so its limit never changes")
            .fields(["signal", "kind"])
            .set(0, "follow the latency", "signal", "latency")
    });
}

fn shed(rule: &'static Rule, s: &ShedView<'_>, out: &mut Out<'_>) {
    let (Some(order), Some(classes)) = (s.stated().order(), s.stated().classes()) else { return };
    let Some(unknown) = order.iter().find(|class| !classes.contains(class)) else { return };
    let mut t = out.trace();
    t.take(s.order());
    t.take(s.classes());
    out.report(rule, &[&s.at], t, |finding| {
        finding
            .about(format!("it sheds the class {unknown}, but no request has that class"))
            .fields(["order", "classes"])
            .advise(format!("shed one of the stated classes: {}", classes.join(", ")))
    });
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    w.limiters().for_each(|l| limiter(rule, &l, out));
    w.sheds().for_each(|s| shed(rule, &s, out));
}
