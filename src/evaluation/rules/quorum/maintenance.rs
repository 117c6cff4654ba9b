//! QUO-12: planned maintenance leaves no fault tolerance.

use super::tolerated;
use crate::evaluation::rules::prelude::*;

rule!("QUO-12" "no-spare-in-maintenance" Warn Justified Outage, "maintenance leaves no fault tolerance", topic Replication);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    // After an incident, members are replaced because they failed; removing those first is right.
    if w.head().stated().trigger().is_some_and(|trigger| trigger.word().starts_with("incident")) {
        return;
    }
    for d in w.datasets() {
        let mut t = out.trace();
        let r = d.replication();
        let Some(scheme) = t.take(r.scheme()) else { continue };
        if !scheme.is_consensus() && scheme != Scheme::LeaderlessQuorum {
            continue;
        }
        if t.take(r.n()) != Some(3) || *r.stated().maintenance() != Some(Maintenance::RemoveFirst) {
            continue;
        }
        t.take(r.maintenance());
        let need = t.take(r.w()).unwrap_or(2);
        let Some(failure) = tolerated(w, FailureMode::NodeLoss, &d.at, &mut t) else { continue };
        // A single replica is enough.
        if need < 2 {
            continue;
        }
        out.report(rule, &[&d.at], t, |finding| {
            let text = format!(
                "during maintenance, 2 of 3 replicas remain and {need} are needed, so \
                 one more failure stops the dataset"
            );
            let finding =
                finding.about(text).fields(["replication.maintenance"]).because(failure.at.field("stance")).set(
                    1,
                    "add the new member as a learner before removing a healthy one",
                    "replication.maintenance",
                    "replace_first",
                );
            if scheme.is_consensus()
                && r.stated().placement().is_none()
                && r.stated().w().is_none()
                && r.stated().election_quorum().is_none()
            {
                let five = vec![set(&d.at, "replication.voters", whole(5 - r.stated().witnesses().unwrap_or(0)))];
                return finding.fix(3, "use five voters, which tolerate one failure during maintenance", five);
            }
            finding
        });
    }
}
