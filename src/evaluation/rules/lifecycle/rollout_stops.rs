//! LIF-09: a rollout stops all instances before a new one is ready.

use crate::evaluation::rules::paths::on_request_paths;
use crate::evaluation::rules::prelude::*;

rule!("LIF-09" "rollout-stops-service" Warn Justified Outage, "a rollout stops all instances before a new one is ready", topic Lifecycle, scan IN_FILES);

const IN_FILES: InFiles = InFiles {
    one: "every rollout stops {}",
    many: "every rollout stops {} services",
    swaps: &[("type", "Recreate", "RollingUpdate")],
    or: ", if two versions can run together",
    in_pods: "maxUnavailable: 0 and maxSurge: 1",
    ..InFiles::new(100, Proof::Never)
};

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    if w.services().all(|s| s.stated().update().is_none()) {
        return;
    }
    for (_, s, _) in on_request_paths(w) {
        // The old instance has to release its data first.
        if s.stores_data() || *s.stated().exclusive_volume() == Some(true) {
            continue;
        }
        let mut t = out.trace();
        let Some(all) = s.stated().replicas().and_then(|_| t.take(s.replicas())) else { continue };
        if s.stopped_first(all, &mut t) != Some(all) {
            continue;
        }
        let adds = s.surge(all, &mut Provenance::new()).is_some_and(|surge| surge > 0);
        out.report(rule, &[&s.at], t, |finding| {
            let which = if all == 1 { "its only instance".to_owned() } else { format!("all {all} instances") };
            let mut edits = vec![set(&s.at, "update.unavailable", 0)];
            edits.extend((!adds).then(|| set(&s.at, "update.surge", 1)));
            finding
                .about(format!(
                    "a rollout stops {which} before a new one is ready, so requests fail in every deployment"
                ))
                .fields(["update.unavailable", "replicas"])
                .fix(0, "start a new instance before an old one stops", edits)
        });
    }
}
