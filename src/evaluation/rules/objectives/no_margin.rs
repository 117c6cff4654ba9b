//! SLO-09: the external SLA is as strict as the objective.

use crate::evaluation::rules::prelude::*;

rule!("SLO-09" "sla-not-looser-than-slo" Warn Justified Operations, "an objective leaves no margin to the external SLA", topic Objectives);

fn check(rule: &'static Rule, s: &SloView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let Some(Or::A(sla)) = *s.stated().sla_external() else { return };
    t.take(s.sla_external());
    let Some(objective) = t.take(s.objective()) else { return };
    let availability = s.stated().sli().is_none_or(|sli| sli == Sli::Availability);
    if sla.get() < objective.get() || (!availability && s.stated().objective().is_none()) {
        return;
    }
    out.report(rule, &[&s.at], t, |finding| {
        let mut finding = finding
            .about(format!("the objective of {objective} leaves no margin to the external SLA of {sla}"))
            .fields(["objective", "sla_external"])
            .condition(format!("the objective is {sla} or lower"));
        if let Some(half) = objective_text((1.0 - sla.get()) / 2.0) {
            finding = finding.set(
                1,
                format!("raise the objective to {half}, half of the SLA's error budget"),
                "objective",
                half,
            );
        }
        match objective_text((1.0 - objective.get()) * 5.0) {
            Some(looser) => {
                finding.set(3, format!("negotiate an SLA of {looser} at the next renewal"), "sla_external", looser)
            }
            None => finding,
        }
    });
}
