//! LIF-02: a stopping instance still receives requests.

use super::{beyond, killed_requests::longest_request, seconds};
use crate::evaluation::rules::prelude::*;

rule!("LIF-02" "stops-before-deregistration" Error Justified Outage, "an instance stops while it still receives requests", topic Lifecycle, scan IN_FILES);

// The program may wait by itself, which no file of a platform shows.
const IN_FILES: InFiles = InFiles {
    one: "{} stops before its load balancer lets go of it",
    many: "{} services stop before their load balancer lets go of them",
    detail: false,
    in_pods: "add a preStop sleep of 15s, unless the program waits by itself; a rollout can give 502",
    ..InFiles::new(135, Proof::Advice)
};

fn receives_requests(s: &ServiceView<'_>) -> bool {
    let enters = |x: WorkloadView<'_>| x.stated().entry_service().as_ref().is_some_and(|entry| entry.id == *s.id);
    s.system().calls_to(s.id).any(|c| *c.stated().r#async() != Some(true)) || s.system().workloads().any(enters)
}

fn check(rule: &'static Rule, s: &ServiceView<'_>, out: &mut Out<'_>) {
    let Some(shutdown) = s.stated().shutdown() else { return };
    let mut t = out.trace();
    let Some(delay) = t.num(s.shutdown_delay()) else { return };
    let routed = t.num(s.shutdown_deregistration());
    match routed {
        Some(routed) if routed > delay => {}
        // Deregistration is never instant, but an instance can also accept requests until none arrives.
        None if delay == 0.0 && shutdown.delay.is_some() && receives_requests(s) => {
            t.wait_for(s.at.field("shutdown.deregistration"));
        }
        None if receives_requests(s) => return out.unjudged(rule, std::slice::from_ref(&s.at), &t),
        _ => return,
    }
    out.report(rule, &[&s.at], t, |finding| {
        let arrive = routed.map_or_else(|| "until it is deregistered".to_owned(), |ms| format!("for {}", seconds(ms)));
        let text = format!(
            "a stopping instance accepts requests for {}, but receives them {arrive}; \
             requests fail in every deployment",
            seconds(delay)
        );
        let longer = beyond(routed.unwrap_or(0.0));
        let mut words = format!("accept requests for {longer} after the shutdown begins");
        let mut edits = vec![set(&s.at, "shutdown.delay", longer)];
        // The delay is a part of the grace period.
        let busy = routed.unwrap_or(0.0) + super::MARGIN + longest_request(s, &mut Provenance::new()).unwrap_or(0.0);
        if shutdown.grace.is_some_and(|grace| grace.get() <= busy) {
            words = format!("{words}, with a grace period of {}", beyond(busy));
            edits.push(set(&s.at, "shutdown.grace", beyond(busy)));
        }
        finding
            .about(text)
            .fields(["shutdown.delay", "shutdown.deregistration"])
            .condition("deregistration takes longer than 0s")
            .fix(0, words, edits)
    });
}
