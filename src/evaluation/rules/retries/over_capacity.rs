//! RTY-05: retries overload a service even within their budget.

use super::storm::Simulated;
use crate::evaluation::rules::prelude::*;

rule!("RTY-05" "budgeted-retries-saturate" Error Justified Overload, "retries overload a service even within their budget", topic RetryLoad, breaks [Disruption]);

/// The utilisation that retries may cause.
const FULL: f64 = 0.9;

/// The retries per second that the ratio budgets of all clients allow at any load.
fn minimum(c: &CallView<'_>) -> Option<f64> {
    let each = c
        .retry_budget_min_rate()
        .value
        .filter(|_| c.retry_budget_kind().value != Some(RetryBudgetKind::TokenBucket))?;
    Some(each.get() * c.clients().value.unwrap_or(1) as f64)
}

/// The `min_rate` with which all clients together add a fiftieth to the load, if now they add more than a twentieth.
pub(super) fn least_min_rate(c: &CallView<'_>) -> Option<String> {
    let load = c.load().filter(|load| minimum(c).is_some_and(|all| all > load / 20.0))?;
    let each = crate::text::number::significant(load / 50.0 / c.clients().value.unwrap_or(1) as f64);
    Some(format!("{}/s", crate::text::number::show_number(each)))
}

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
        // The graph counts only a stated minimum, and the simulation its default too.
        let floor = minimum(&c).zip(callee.load().capacity).map_or(0.0, |(per_s, capacity)| per_s / capacity);
        let simulated = Simulated::of(w, Some(&callee));
        let is_stuck = simulated == Simulated::StaysOverloaded;
        let place = w.graph.index[callee.id];
        let unbudgeted = w.graph.amplified(place).map_or(1.0, |(all, _)| all.worst[place] / all.base[place]);
        let has_default = is_stuck && !c.retry_budget_min_rate().stated();
        let reached = if has_default { (reached + floor).min(peak * unbudgeted) } else { reached };
        if reached <= FULL + 1e-9 {
            continue;
        }
        let severity = simulated.severity(Severity::Warn, reached >= 1.0);
        out.report_at(severity, rule, &[&c.at], t, |finding| {
            let least = least_min_rate(&c).filter(|_| is_stuck || c.retry_budget_min_rate().stated());
            let why = minimum(&c).filter(|_| least.is_some());
            let why =
                why.map(|all| format!(": its minimum rate allows {}/s for all clients together", show_short(all)));
            let result = match simulated {
                Simulated::Unknown => Phrase::new(),
                _ if reached < 1.0 && simulated != Simulated::NearTheLimit => Phrase::new(),
                Simulated::StaysOverloaded => phrase!(". {} does not recover from an outage", callee.id),
                _ => phrase!("; {}", simulated.clause(callee.id, reached / peak, Some(peak))),
            };
            let mut finding = finding
                .about(phrase!(
                    "retries can raise the utilisation of {} from {} to {}, even within their budget{}{result}",
                    callee.id,
                    percent(peak),
                    percent(reached),
                    why.unwrap_or_default()
                ))
                .fields(["retry_budget.fraction"])
                .because(callee.at.field("util_peak"))
                .condition(phrase!("{} runs above {} at the peak", callee.id, percent(FULL / factor)));
            if let Some(least) = least {
                finding = finding.set(
                    0,
                    format!("lower the minimum rate of its budget to {least}"),
                    "retry_budget.min_rate",
                    least,
                );
            }
            if let Some(room) = w.graph.room_for_retries(w.stated().call().get_index_of(c.id), FULL / peak) {
                finding =
                    finding.set(0, format!("set a retry budget of {}", percent(room)), "retry_budget.fraction", room);
            }
            if is_stuck {
                finding = finding.set(0, "make one attempt", "attempts", 1);
            }
            finding.advise(phrase!("add capacity to {}, or shed load before retries arrive", callee.id))
        });
    }
}
