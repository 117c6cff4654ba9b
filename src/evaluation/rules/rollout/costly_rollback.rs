//! ROL-05: rolling back a phase costs too much error budget.

use crate::evaluation::rules::prelude::*;

rule!("ROL-05" "rollback-eats-budget" Warn Justified Operations, "rolling back a phase costs too much error budget", topic Rollout);

/// The share of the error budget that a failed phase may cost.
const AFFORDABLE: f64 = 0.1;
/// The time of a rollback if the answer is "unsure".
const UNSURE_MS: f64 = 900_000.0;

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let Some((slo, budget)) = super::tightest(w) else { return };
    // The last of several phases has to take all traffic; the earlier ones limit the risk.
    let is_staged = w.phases().nth(1).is_some();
    for p in w
        .phases()
        .filter(|p| super::is_release(p) || p.rollback_time().stated())
        .filter(|p| !(is_staged && *p.stated().kind() == Some(crate::model::brief::PhaseKind::Full)))
    {
        let mut t = out.trace();
        let time = p.rollback_time();
        let time = if time.origin == Origin::Unsure {
            t.note(time.at, Origin::Unsure, Shown::Ms(UNSURE_MS));
            Some(UNSURE_MS)
        } else if p.rollback_how().absent() && time.absent() {
            // ROL-01 reports phases without a rollback.
            continue;
        } else {
            t.num(time)
        };
        let Some((time, share)) = out.needed(time.zip(t.num(p.share())), rule, &p.at, &t) else { continue };
        t.take(slo.objective());
        t.take(slo.window());
        let cost = time * share / budget;
        if cost <= AFFORDABLE {
            continue;
        }
        out.report(rule, &[&p.at], t, |finding| {
            let mut finding = finding
                .says(phrase!(
                    "phase {}: a rollback takes {} with {}% of requests failing, {}% of the error budget of {} ({})",
                    p.id,
                    show_ms(time),
                    show_short(share * 100.0),
                    show_short(cost * 100.0),
                    slo.id,
                    show_ms(budget)
                ))
                .fields(["rollback.time", "share"])
                .condition(format!(
                    "the time of the rollback, times the share of the phase, exceeds {}",
                    show_ms(AFFORDABLE * budget)
                ));
            let fast = (AFFORDABLE * budget / share / 1000.0).floor();
            if fast >= 1.0 {
                let fast = round_span(fast * 1000.0, false);
                finding = finding.set(
                    1,
                    format!("provide a rollback within {fast}, with a flag"),
                    "rollback.time",
                    fast.as_str(),
                );
            }
            let less = (AFFORDABLE * budget / time * 1000.0).floor() / 1000.0;
            if less > 0.0 {
                let text = format!("limit the share to {}%", show_short(less * 100.0));
                finding = finding.set(0, text, "share", less);
            }
            finding
        });
    }
}
