//! SLO-13: a single failed request triggers a page.

use super::alert_pairs::{fitting, value};
use crate::evaluation::rules::prelude::*;
use crate::formulas::slo::{DAY_MS, low_traffic, max_burn};

rule!("SLO-13" "one-failure-pages" Warn Acknowledged Operations, "a single failed request triggers a page", topic Objectives);

/// The burn rate of one failed request within an alert window; with less than one request, that of an outage.
fn burn_of_one(objective: f64, window: f64, long: f64, rate: f64) -> Option<f64> {
    low_traffic(objective, window, long, rate, 1.0).map(|x| x.burn).or_else(|_| max_burn(objective)).ok()
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for s in w.slos().filter(|s| s.accounting().value != Some(SloAccounting::TimeBased)) {
        let Some(x) = s.stated().workload().as_ref().and_then(|x| w.workload(x)) else { continue };
        let known = if x.stated().rate_avg().is_some() { x.rate_avg() } else { x.rate_peak() };
        let (true, Some(rate), Some(objective), Some(window)) =
            (known.stated(), known.value, s.objective().value, s.window().value)
        else {
            continue;
        };
        let (rate, objective, window) = (rate.get(), objective.get(), window.get());
        let one = |long: f64| burn_of_one(objective, window, long, rate);
        // Alerts on a day or more open a ticket.
        let pages = s.stated().alert_pairs().elements().filter_map(|p| Some((p.burn?, p.long?)));
        let Some((burn, long, one_burns)) = pages
            .filter(|(_, long)| long.get() < DAY_MS)
            .find_map(|(burn, long)| one(long.get()).filter(|one| *one > burn).map(|one| (burn, long, one)))
        else {
            continue;
        };
        let mut t = out.trace();
        let field = known.at;
        t.take(known);
        t.take(s.objective());
        out.report(rule, &[&s.at], t, |finding| {
            let text = format!(
                "with {} requests in {long}, one failure is a burn rate of {}, and the alert pages above {burn}",
                show_short(rate * long.get() / 1000.0),
                show_short(one_burns)
            );
            let mut finding = finding
                .about(text)
                .condition(format!(
                    "the objective is above {}%",
                    show_short(100.0 * (1.0 - 1000.0 / (rate * long.get() * burn)).max(0.0))
                ))
                .fields(["alert_pairs"])
                .because(field)
                .fields(["objective"]);
            let mut pairs = fitting(objective, window);
            pairs.retain(|p| one(p.long_ms).is_some_and(|one| one <= p.threshold));
            if let Some(first) = pairs.first() {
                let edits = vec![Edit::set(s.at.field("alert_pairs").to_string(), value(&pairs))];
                finding =
                    finding.fix(1, format!("use alert windows of {} or longer", Span::natural(first.long_ms)), edits);
            }
            finding.advise("add synthetic requests, or share the objective with other workloads")
        });
    }
}
