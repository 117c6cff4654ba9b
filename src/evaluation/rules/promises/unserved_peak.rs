//! PRM-04: a part cannot serve the requests that reach it at the peak.

use crate::evaluation::numbers::served::{Cause, LimitedUnit, World, healthy};
use crate::evaluation::rules::prelude::*;

rule!("PRM-04" "peak-not-served" Error Justified Overload, "a part cannot serve the peak load", topic Shortage, breaks [Load],
    headline "{part} cannot serve the peak load"; looks_back);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let mut reported = out.reported(rule, &|other| other.breaks.contains(&PromiseKind::Load));
    let limits = healthy(w).limits.iter().filter(|limit| limit.is_of_load() && !limit.is_chance).collect_vec();
    let causes = if limits.len() > 1 { healthy(w).causes(w, &World::default()) } else { Vec::new() };
    for limit in limits {
        if limit.is_symptom_among(&causes) {
            continue;
        }
        let part = w.network().parts[limit.part];
        if !limit.is_needed && !matches!(limit.cause, Cause::Ceiling { .. })
            || reported.get(&part).is_some_and(|grade| grade.is_proven())
        {
            continue;
        }
        let harm = limit.harm(w, &World::default());
        let grade = if harm.trace.is_proven() { Grade::Warning } else { Grade::Open };
        if [part, harm.at, harm.field.field("")].iter().any(|at| reported.get(at).is_some_and(|known| *known <= grade))
        {
            continue;
        }
        reported.insert(part, grade);
        out.report(rule, &[&harm.at], harm.trace, |finding| {
            let advice = match limit.cause {
                Cause::Ceiling { ceiling, .. } if ceiling.unit == LimitedUnit::Node => {
                    "spread reads over more followers, add a cache, or use more or larger nodes"
                }
                Cause::Ceiling { .. } => "add shards, and give each operation the shard key",
                Cause::Gate { .. } => "raise the limit, or add instances",
                _ => "add capacity for that load",
            };
            finding
                .says(harm.text)
                .because(harm.field)
                .condition("the defaults that it is calculated with are true")
                .advise(advice)
        });
    }
}
