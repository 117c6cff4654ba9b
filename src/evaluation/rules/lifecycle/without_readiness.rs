//! LIF-11: an instance gets requests before it can answer them.

use crate::evaluation::rules::paths::on_request_paths;
use crate::evaluation::rules::prelude::*;

rule!("LIF-11" "no-readiness-probe" Warn Justified Outage, "an instance gets requests before it can answer them", topic Lifecycle, scan IN_FILES);

const IN_FILES: InFiles = InFiles {
    one: "{} gets requests before it is ready",
    many: "{} services get requests before they are ready",
    detail: false,
    in_pods: "add a readinessProbe; without it, requests fail in every rollout",
    ..InFiles::new(130, Proof::Never)
};

fn lacks_probe(s: &ServiceView<'_>) -> bool {
    s.stated().readiness().as_ref().is_some_and(|probe| probe.enabled == Some(false))
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    if !w.services().any(|s| lacks_probe(&s)) {
        return;
    }
    for (_, s, _) in on_request_paths(w).into_iter().filter(|(_, s, _)| lacks_probe(s)) {
        // No other instance could answer in place of a store's only one.
        if s.stores_data() && *s.stated().replicas() == Some(1) {
            continue;
        }
        let mut t = out.trace();
        t.take(s.readiness_enabled());
        out.report(rule, &[&s.at], t, |finding| {
            finding
                .about("a new instance gets requests while it still starts, so requests fail in every deployment")
                .fields(["readiness.enabled"])
                .set(1, "add a readiness probe", "readiness.enabled", true)
        });
    }
}
