//! D06: the availability that an objective requires of each dependency.

use crate::evaluation::numbers::needs::{Need, dependencies};
use crate::evaluation::numbers::prelude::*;
use crate::formulas::availability as av;
use crate::formulas::availability::Availability;

number! {
    "D06" "dependency-target" "dependency target", compute;
    formula "equal split (1 - SLO) / n; extra nine (1 - SLO) / 10";
    assumes "all n dependencies are hard and fail independently; the service itself never fails";
    Upper "CALCSLA";
    SPLIT = "split" "required per dependency" Neither "Availability that each hard dependency needs if all share the error budget equally.";
    EXTRA_NINE = "extra-nine" "extra-nine target" Neither "Rule of thumb: a dependency should fail ten times less often than the objective allows.";
}

fn compute(w: &System<'_>, out: &mut Figures) {
    for s in w.slos().filter(|s| s.stated().sli().is_none_or(|sli| sli == Sli::Availability)) {
        let Some(workload) = s.stated().workload().as_ref().and_then(|id| w.workload(id)) else { continue };
        let Some(needs) = dependencies(w, &workload) else { continue };
        let mut t = w.trace();
        let Some(objective) = t.num(s.objective()) else { continue };
        let others = &needs.services[1..];
        let count = u32::try_from(others.len() + needs.datasets.len()).unwrap_or(u32::MAX);
        if count == 0 {
            continue;
        }
        for call in others.iter().filter_map(|need| need.call.as_ref()) {
            t.take(call.client_avail_dependency());
        }
        t.extend(needs.shares);
        let split = av::dependency_target(objective, count);
        let f = out.push(&SPLIT, &s.at, or_undefined(split.clone().map(Amount::from)), &t);
        f.tell(|| match count {
            1 => "the only hard dependency can use the whole error budget".to_owned(),
            n => format!("{n} hard dependencies share the error budget equally"),
        });
        if let Ok(need) = split {
            let some = others.iter().filter(|n| n.share < 1.0);
            f.list("less is enough where only some requests need it", some, |n| {
                // The availability at which this dependency uses exactly its part of the budget.
                let up = Availability::from_down((need.down() / n.share).min(1.0)).unwrap_or(Availability::ALWAYS);
                format!("{} {}", n.service.id, show_availability(up.up(), up.down()))
            });
            let below = |n: &&Need<'_>| {
                let down = n.service.availability().value.map(|a| 1.0 - a.get());
                down.is_some_and(|down| n.share * down > need.down() * (1.0 + 1e-9))
            };
            f.list("missed by", others.iter().filter(below), |n| n.service.id.to_string());
        }
        let nine = or_undefined(av::extra_nine(objective).map(Amount::from));
        out.push(&EXTRA_NINE, &s.at, nine, &t);
    }
}
