//! LIF-08: a disruption budget allows no eviction, or too many.

use crate::evaluation::rules::paths::quorum_of;
use crate::evaluation::rules::prelude::*;
use crate::text::count;

rule!("LIF-08" "disruption-budget-does-not-fit" Error Justified Outage, "a disruption budget allows no eviction, or too many", topic Lifecycle, scan IN_FILES);

const IN_FILES: InFiles = InFiles {
    one: "the disruption budget of {} does not fit its instances",
    many: "the disruption budgets of {} services do not fit their instances",
    in_pods: "maxUnavailable: 1, with at least 2 replicas",
    ..InFiles::new(90, Proof::Files)
};

fn check(rule: &'static Rule, s: &ServiceView<'_>, out: &mut Out<'_>) {
    let Some(budget) = s.stated().disruption() else { return };
    let mut t = out.trace();
    let Some(all) = out.needed(t.take(s.replicas()), rule, &s.at, &t) else { return };
    let Some(evicted) = s.evictable(all, &mut t) else { return };
    let (left, instances) = (all - evicted, if all == 1 { "only instance".to_owned() } else { count(all, "instance") });
    let (severity, text) = match quorum_of(s, all) {
        _ if evicted == 0 => (
            Severity::Warn,
            format!("the budget allows no eviction of its {instances}, so draining a machine never ends"),
        ),
        Some(quorum) if left < quorum => (
            Severity::Error,
            format!("the budget allows {evicted} of {instances} to be evicted at once, but a quorum needs {quorum}"),
        ),
        _ if left == 0 && all > 1 => (
            Severity::Warn,
            format!("the budget allows all {instances} to be evicted at once, so maintenance can stop it"),
        ),
        _ => return,
    };
    out.report_at(severity, rule, &[&s.at], t, |finding| {
        let stated = [
            budget.min_available.map(|_| ("disruption.min_available", all.max(2) - 1)),
            budget.max_unavailable.map(|_| ("disruption.max_unavailable", 1)),
        ];
        let stated = stated.into_iter().flatten();
        let finding = finding.about(text).fields(stated.clone().map(|(field, _)| field)).fields(["replicas"]);
        let mut edits = stated.map(|(field, n)| set(&s.at, field, n as i64)).collect_vec();
        if all > 1 {
            return finding.fix(0, "allow one eviction at a time", edits);
        }
        let advice = "remove the budget, and accept an outage during maintenance";
        if s.stores_data() || *s.stated().exclusive_volume() == Some(true) {
            return finding.advise(advice);
        }
        edits.push(set(&s.at, "replicas", 2));
        finding.fix(3, "run 2 instances, and allow one eviction at a time", edits).advise(advice)
    });
}
