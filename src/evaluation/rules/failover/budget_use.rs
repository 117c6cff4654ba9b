//! FLV-14: a failover takes long enough for users to notice, and uses a part of the error budget.

use crate::evaluation::numbers::served::Model;
use crate::evaluation::rules::prelude::*;

rule!("FLV-14" "failover-uses-budget" Info Acknowledged Outage, "a failover uses part of the error budget", suppressed_by ["FLV-06", "FLV-12", "FLV-13"], reads ["D01", "D14"], topic NoticedFailover);

/// Clients hide a shorter interruption by retrying.
const NOTICED_MS: f64 = 5_000.0;

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let promised = w.slos().filter(|s| s.sli().value == Some(Sli::Availability) && s.objective().stated());
    let budgets = promised.filter_map(|s| out.figure(rule, "D01", "time", &s.at));
    let budgets = budgets.filter_map(|figure| Some((figure.amount.number()?, figure)));
    let Some((budget, of_budget)) = budgets.min_by(|a, b| a.0.total_cmp(&b.0)) else { return };
    let failovers: Vec<&Figure> =
        out.figures_of(rule, "D14", "longest").filter(|own| !Model::of(w).is_behind_queue(&own.at)).collect_vec();
    for failover in failovers {
        let Some(r) = failover.at.id.and_then(|id| w.dataset(&id)).map(|d| d.replication()) else { continue };
        let is_stated = r.scheme().stated() && !r.can(catalogue::Ability::NoInstances);
        let sooner = if r.arbiter() == Some(Arbiter::Provider) { "" } else { "detect the failure sooner, or " };
        let Some(longest) = failover.amount.number().filter(|ms| is_stated && *ms >= NOTICED_MS) else { continue };
        let mut t = out.trace();
        t.extend(&failover.trace);
        t.extend(&of_budget.trace);
        out.report(rule, &[&failover.at], t, |finding| {
            let (time, used, budget) = (show_ms(longest), percent(longest / budget), show_ms(budget));
            finding
                .about(format!(
                    "writes fail for up to {time} in a failover, which is {used} of the error budget of {budget}"
                ))
                .fields(["replication.failover.detect"])
                .advise(format!("{sooner}let callers hold their writes until a new leader answers"))
        });
    }
}
