//! SLO-06: failovers and planned work use more than the error budget.

use super::{availability, figures};
use crate::evaluation::rules::prelude::*;
use crate::formulas::failover::YEAR_MS;
use crate::formulas::slo::budget_ms;
use crate::model::brief::record::Defaults;

rule!(
    "SLO-06" "budget-spent-on-failovers" Warn Justified Outage,
    "failovers and planned work exceed the error budget", reads ["D03", "D14"], topic Objectives, breaks [Objective]
);

/// The share of the error budget that is reserved for deploys and experiments.
fn planned(s: &SloView<'_>, t: &mut Provenance) -> f64 {
    let at = s.at.field("budget_split");
    let (split, origin) = match s.stated().budget_split() {
        Some(split) => (Some(split), Origin::Stated),
        None => (Defaults::<Slo>::budget_split().as_ref(), Origin::Assumed),
    };
    let share = |name: &str| split.and_then(|x| x.0.get(name)).map_or(0.0, |f| f.get());
    let sum = share("deploys") + share("chaos");
    t.note(at, origin, Shown::Share(sum));
    sum
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let (yearly, each) = (figures(rule, out, "D03", "year"), figures(rule, out, "D14", "mean"));
    for (s, x) in availability(w) {
        let mut t = out.trace();
        let Some(objective) = t.num(s.objective()) else { continue };
        let Ok(budget) = budget_ms(objective, YEAR_MS) else { continue };
        let split = planned(&s, &mut t);
        let used = w.stated().workload().get_index_of(x.id).and_then(|i| w.graph.reach.get(i));
        let mut cost = 0.0;
        let mut led = Vec::new();
        for d in used.into_iter().flat_map(|r| r.datasets.iter()).filter_map(|id| w.dataset(id)) {
            // The failovers of a default scheme are a guess.
            if d.stated().replication().as_ref().is_none_or(|r| r.scheme.is_none()) {
                continue;
            }
            if let Some(Amount::Ms(ms)) = yearly.get(&**d.id).map(|f| &f.amount) {
                cost += ms;
                led.push((d, *ms));
            }
        }
        if budget <= 0.0 || cost / budget + split <= 1.0 + 1e-9 || led.is_empty() {
            continue;
        }
        for (d, _) in &led {
            if let Some(figure) = yearly.get(&**d.id) {
                t.extend(&figure.trace);
            }
        }
        t.missing.clear();
        out.report(rule, &[&s.at], t, |finding| {
            let left = budget * (1.0 - split);
            let text = phrase!(
                "{}: failovers cause {} of downtime per year, but the error budget \
                 leaves {} for them ({}% of it is reserved)",
                s.id,
                show_ms(cost),
                if left > 0.0 { show_ms(left) } else { "nothing".to_owned() },
                show_short(split * 100.0)
            );
            let mut finding = finding.says(text).fields(["objective"]);
            finding = finding.condition(format!("failovers take more than {} per year", show_ms(left.max(0.0))));
            for (d, _) in &led {
                finding = finding.because(d.at.field("replication.failover.planned"));
            }
            finding = finding.fields(["budget_split"]);
            if left > 0.0
                && let Some(text) = objective_text(cost / (1.0 - split) / YEAR_MS)
            {
                finding = finding.set(0, format!("lower the objective to {text}"), "objective", text);
            }
            if let [(d, ms)] = led.as_slice()
                && let Some(rate) = d.replication().failover_planned().value.map(|r| r.get() * YEAR_MS / 1000.0)
            {
                // Fewer leader moves do not change the number of unplanned failovers.
                let lost = match each.get(&**d.id).map(|f| &f.amount) {
                    Some(Amount::Ms(ms)) => *ms,
                    _ => 0.0,
                };
                let one = d.replication().failover_handover(Span::base(lost)).value.map_or(0.0, Span::get);
                let fewer = (rate - (ms - left) / one).floor();
                if one > 0.0 && fewer >= 0.0 && fewer < rate {
                    finding = finding.fix(
                        1,
                        format!("plan {fewer} leader moves per year"),
                        vec![set(&d.at, "replication.failover.planned", format!("{fewer}/y"))],
                    );
                }
            }
            finding.advise("transfer leadership to an up-to-date replica, and state the time that this takes")
        });
    }
}
