//! PRT-13: all instances of a service may run on one machine.

use crate::evaluation::rules::losses::Loss;
use crate::evaluation::rules::paths::{on_request_paths, quorum_of};
use crate::evaluation::rules::prelude::*;

rule!("PRT-13" "instances-not-spread" Warn Justified Outage, "all instances of a service may run on one machine", topic Partitioning, scan IN_FILES);

const IN_FILES: InFiles = InFiles {
    one: "all instances of {} may share a machine",
    many: "{} services may have all their instances on one machine",
    detail: false,
    in_pods: "topologySpreadConstraints on topology.kubernetes.io/zone",
    ..InFiles::new(240, Proof::Advice)
};

fn unspread(s: &ServiceView<'_>) -> bool {
    *s.stated().spread() == Some(Spread::None) && s.stated().replicas().is_some_and(|n| n > 1)
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    if !w.services().any(|s| unspread(&s)) {
        return;
    }
    for (_, s, _) in on_request_paths(w).into_iter().filter(|(_, s, _)| unspread(s)) {
        let mut t = out.trace();
        t.take(s.spread());
        let Some(all) = t.take(s.replicas()) else { continue };
        let Some(loss) = Loss::expected(w, FailureMode::NodeLoss, &s.at, &mut t) else { continue };
        // Schedulers prefer different machines without a rule, but do not promise them.
        let severity = if loss.tolerated || quorum_of(&s, all).is_some() { Severity::Warn } else { Severity::Info };
        out.report_at(severity, rule, &[&s.at], t, |finding| {
            finding
                .about(format!(
                    "no rule keeps its {all} instances apart, so one lost machine or zone can stop them all"
                ))
                .fields(["spread", "replicas"])
                .set(1, "spread the instances over zones", "spread", "zones")
        });
    }
}
