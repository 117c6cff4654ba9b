//! SLO-03: a hard dependency can use more than a tenth of the error budget.

use super::{availability, soften, spares};
use crate::evaluation::rules::prelude::*;
use crate::formulas::availability::{Availability, extra_nine, meets_extra_nine};

rule!("SLO-03" "dependency-without-extra-nine" Info Justified Outage, "a dependency uses too much of the error budget", topic WeakDependency);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for (s, x) in availability(w) {
        let Some(objective) = s.objective().value.map(Fraction::get) else { continue };
        let (Some(needs), Ok(bar)) = (dependencies(w, &x), extra_nine(objective)) else { continue };
        for need in &needs.services[1..] {
            let (service, call) = (&need.service, &need.call);
            let known = service.availability();
            let Some(a) = known.value.filter(|_| known.stated()).and_then(|a| Availability::new(a.get()).ok()) else {
                continue;
            };
            // The share of all requests that fail because of this dependency.
            let cost = need.share * a.down();
            let met = Availability::from_down(cost).and_then(|taken| meets_extra_nine(objective, taken));
            if met.unwrap_or(true) || *service.stated().role() == Some(ServiceRole::Client) {
                continue;
            }
            let mut t = out.trace();
            t.take(s.objective());
            t.take(service.availability());
            if need.share < 1.0 {
                t.extend(needs.shares);
            }
            if let Some(call) = call {
                t.take(call.client_avail_dependency());
            }
            out.report(rule, &[&s.at, &service.at], t, |finding| {
                let enough = (bar.down() / need.share).min(1.0);
                let mut which = needed_by(need.share);
                if !which.is_empty() {
                    which.push(',');
                }
                let text = phrase!(
                    "{} at {}{which} can use {}% of the error budget; at most 10% ({}) is recommended",
                    service.id,
                    show_availability(a.up(), a.down()),
                    show_short(cost / (1.0 - objective) * 100.0),
                    show_availability(1.0 - enough, enough)
                );
                let mut finding = finding.about(text).because(service.at.field("availability"));
                if let Some(call) = call {
                    finding = finding.because(call.at.field("client_avail_dependency"));
                }
                let finding = finding.fields(["objective"]);
                let words = phrase!("respond without {} when it is down: cached, degraded or queued", service.id);
                if spares(w, service) { finding.fix(2, words, soften(w, service)) } else { finding.advise(words) }
            });
        }
    }
}
