//! SLO-01: a critical workload has no objective.

use crate::evaluation::rules::prelude::*;

rule!("SLO-01" "critical-workload-without-slo" Error Justified Review, "a critical workload has no objective", topic Objectives);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for x in w.workloads().filter(|x| x.slos().next().is_none()) {
        let mut t = out.trace();
        let Some(entry) = out.needed(t.take(x.entry_service()), rule, &x.at, &t) else { continue };
        let tier = w.service(&entry).map_or_else(|| w.head().criticality(), |s| s.tier());
        let is = if tier.stated() { "is" } else { "has no stated tier and counts as" };
        let Some(tier) = t.take(tier) else { continue };
        let objective = match tier {
            Tier::Tier0 => "99.99%",
            Tier::Tier1 => "99.9%",
            Tier::Tier2 | Tier::Tier3 => continue,
        };
        out.report(rule, &[&x.at], t, |finding| {
            let mut finding = finding
                .says(phrase!("{} has no objective, but its entry service {entry} {is} {}", x.id, tier.word()))
                .fields(["entry_service"]);
            let mut id = format!("{}-success", x.id);
            id.truncate(64);
            if w.slo(&id).is_none() {
                let row = table([
                    ("workload", &**x.id),
                    ("sli", "availability"),
                    ("objective", objective),
                    ("measured_at", "edge_lb"),
                ]);
                finding = finding.fix(
                    0,
                    format!("add an objective: {objective} of requests succeed, measured at the load balancer"),
                    vec![Edit::set(format!("slo.{id}"), row)],
                );
            }
            match w.service(&entry) {
                Some(s) => finding.because(s.at.field("tier")).fix(
                    1,
                    "lower the tier, if failed requests have no consequences",
                    vec![set(&s.at, "tier", "tier2")],
                ),
                None => finding,
            }
        });
    }
}
