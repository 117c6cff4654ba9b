//! PRM-02: the calculated value misses an objective.

use crate::evaluation::numbers::achievable::{Verdict, achievable};
use crate::evaluation::rules::prelude::*;

rule!("PRM-02" "objective-missed" Warn Justified Outage, "the calculated value misses an objective", topic Objectives; looks_back);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for (slo, judged) in w.slos().zip(achievable(w, out.figures)) {
        let is_missed = judged.verdict == Verdict::NotAchievable
            && !judged.lacks_availability()
            && judged.trace.deciding().iter().all(|input| input.at.kind != "slo");
        let Some(objective) = slo.stated().objective().filter(|_| is_missed) else { continue };
        let grade = if judged.trace.is_proven() { Grade::Warning } else { Grade::Open };
        if out.has_reported(rule, &[PromiseKind::Objective], grade, &|at| *at == slo.at) {
            continue;
        }
        let cause = judged.cause_in_words();
        let value = judged.gives.map_or_else(String::new, |given| format!("{}: ", given.words(false)));
        out.report(rule, &[&slo.at], judged.trace, |finding| {
            let within = slo.stated().threshold().map_or_else(String::new, |limit| format!(" within {limit}"));
            finding
                .about(phrase!("the objective is {objective}{within}, but the design gives {value}{}", cause))
                .fields(["objective"])
                .condition("the defaults that it is calculated with are true")
                .advise("improve the part that is named, or lower the objective")
        });
    }
}
