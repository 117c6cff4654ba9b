//! RTY-05: retries overload a service even within their budget.

use crate::rules::prelude::*;

rule!("RTY-05" "budgeted-retries-saturate" Warn Justified Overload, "retries overload a service even within their budget", topic RetryLoad, breaks [Disruption]);

/// The utilisation that retries may cause.
const FULL: f64 = 0.9;

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for c in w.calls().filter(|c| c.retries() && c.retry().budget.is_some()) {
        let Some(callee) = c.callee() else { continue };
        let mut t = out.trace();
        c.take_retry(&mut t);
        c.take_budget(&mut t);
        let (Some(factor), Some((peak, _))) = (w.graph.budgeted_at(callee.id), callee.take_utilisation(&mut t)) else {
            continue;
        };
        let reached = peak * factor;
        if reached <= FULL + 1e-9 {
            continue;
        }
        out.report(rule, &[&c.at], t, |finding| {
            let mut finding = finding
                .about(format!(
                    "retries can raise the utilisation of {} from {} to {}, even within their budget",
                    callee.id,
                    percent(peak),
                    percent(reached)
                ))
                .fields(["retry_budget.fraction"])
                .because(callee.at.field("util_peak"))
                .condition(format!("{} runs above {} at the peak", callee.id, percent(FULL / factor)));
            if let Some(room) = w.graph.room_for_retries(w.stated().call().get_index_of(c.id), FULL / peak) {
                finding =
                    finding.set(0, format!("set a retry budget of {}", percent(room)), "retry_budget.fraction", room);
            }
            finding.advise(format!("add capacity to {}, or shed load before retries arrive", callee.id))
        });
    }
}
