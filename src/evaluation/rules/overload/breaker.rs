//! OVL-06: a circuit breaker is missing or probes too often.

use super::has_breaker;
use crate::evaluation::rules::prelude::*;

rule!("OVL-06" "breaker-missing-or-hasty" Warn Justified Outage, "a circuit breaker is missing or probes too often", topic Protection);

/// The shortest useful time between probes, as a part of the recovery time.
const PROBE: f64 = 0.1;

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for c in w.calls().filter(|c| *c.stated().r#async() != Some(true)) {
        if has_breaker(&c) {
            hasty(rule, &c, out);
        } else if !ejects(&c) {
            missing(rule, &c, out);
        }
    }
}

/// Whether outlier ejection may remove at least one host.
fn ejects(c: &CallView<'_>) -> bool {
    let Some(ejection) = c.stated().outlier_ejection() else { return false };
    let (Some(most), Some(hosts)) = (ejection.max, c.callee().and_then(|s| *s.stated().replicas())) else {
        return true;
    };
    most.get() * hosts as f64 >= 1.0 - 1e-9
}

fn missing(rule: &'static Rule, c: &CallView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    if t.take(c.critical()) != Some(true) {
        return;
    }
    t.take(c.breaker_kind());
    out.report_at(Severity::Info, rule, &[&c.at], t, |finding| {
        let callee = c.callee();
        let mut edits = vec![set(&c.at, "breaker.kind", "rate"), set(&c.at, "breaker.scope", "host")];
        // A breaker with the default open time would probe a callee that recovers slowly too often.
        let open = c.breaker_open().value.map_or(0.0, Span::get);
        let recovery = callee.as_ref().and_then(|s| s.recovery().value).map_or(0.0, Span::get);
        if open > 0.0 && open < recovery * PROBE {
            edits.push(set(&c.at, "breaker.open", round_span(recovery * PROBE, true)));
        }
        let callee = callee.map_or_else(|| "the callee".into(), |s| Phrase::of(s.id));
        let what = if c.stated().outlier_ejection().is_some() {
            "ejects none of its few hosts and has no circuit breaker"
        } else if c.breaker_kind().stated() {
            "has no circuit breaker"
        } else {
            "states no circuit breaker"
        };
        finding
            .says(phrase!("{} {what}, so requests wait for timeouts while {callee} is down", c.at.named()))
            .fields(["breaker.kind"])
            .fix(1, "add a circuit breaker on the failure rate, one per host", edits)
    });
}

fn hasty(rule: &'static Rule, c: &CallView<'_>, out: &mut Out<'_>) {
    let Some(callee) = c.callee() else { return };
    let mut t = out.trace();
    let Some((open, recovery)) = out.needed(t.num(c.breaker_open()).zip(t.num(callee.recovery())), rule, &c.at, &t)
    else {
        return;
    };
    if open <= 0.0 || open >= recovery * PROBE {
        return;
    }
    out.report(rule, &[&c.at], t, |finding| {
        let longer = round_span(recovery * PROBE, true);
        finding
            .about(phrase!(
                "the breaker probes {} every {}, although its recovery takes {}",
                callee.id,
                show_ms(open),
                show_ms(recovery)
            ))
            .fields(["breaker.open"])
            .condition(format!("the breaker stays open for less than {}", show_ms(recovery * PROBE)))
            .because(callee.at.field("recovery"))
            .set(0, format!("keep the breaker open for {longer}"), "breaker.open", longer)
    });
}
