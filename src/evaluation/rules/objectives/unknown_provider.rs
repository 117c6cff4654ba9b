//! SLO-16: requests wait for an external service whose availability is not stated.

use super::availability;
use crate::evaluation::rules::prelude::*;

rule!(
    "SLO-16" "provider-without-availability" Warn Justified Outage, "a provider may be weaker than the objective", topic UnknownProvider, breaks [Objective],
    asks "Which availability does {part} promise? The objective is missed if {condition}"
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    if !w.services().any(|s| s.is_external() && !s.availability().stated()) {
        return;
    }
    let mut reported = Vec::new();
    for (s, x) in availability(w) {
        let (Some(objective), Some(needs)) = (*s.stated().objective(), dependencies(w, &x)) else { continue };
        let allowed = 1.0 - objective.get();
        for need in needs.services.iter().skip(1).filter(|need| need.service.is_external()) {
            let provider = &need.service;
            let at = provider.at.field("availability");
            // A provider that few requests need cannot use up the error budget.
            let harmless = need.share <= allowed || crate::evaluation::rules::required::skipped(w, &at);
            if provider.availability().stated() || harmless || reported.contains(provider.id) {
                continue;
            }
            reported.push(*provider.id);
            let mut t = out.trace();
            t.take(s.objective());
            t.wait_for(at);
            out.report(rule, &[&provider.at], t, |finding| {
                let (limit, objective) = (allowed / need.share, show_availability(objective.get(), allowed));
                finding
                    .says(phrase!(
                        "requests fail while {} is down, which alone can miss the objective of {objective}",
                        provider.id
                    ))
                    .fields(["availability"])
                    .condition(format!(
                        "it is available less than {} of the time",
                        show_availability(1.0 - limit, limit)
                    ))
                    .advise(phrase!("state the availability that {} promises in its contract", provider.id))
            });
        }
    }
}
