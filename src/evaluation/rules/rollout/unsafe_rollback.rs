//! ROL-11: a phase states a rollback without loss, although the old system cannot take the newer data.

use crate::evaluation::rules::course;
use crate::evaluation::rules::prelude::*;

rule!("ROL-11" "rollback-loses-data" Error Justified Data, "a rollback that is stated as safe loses data", topic Rollout, breaks [Move]);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let mut seen = std::collections::HashSet::new();
    for (at, failure) in course(w).iter().flat_map(|course| &course.no_return) {
        let Some(phase) = w
            .phase(&failure.phase)
            .filter(|phase| phase.rollback_data_safe().value == Some(true) && seen.insert((*at, phase.at)))
        else {
            continue;
        };
        let mut t = out.trace();
        t.take(phase.rollback_data_safe());
        out.report(rule, &[at, &phase.at], t, |f| {
            super::of_failure(f.because(phase.at.field("rollback.data_safe")), failure)
                .advise("state that this phase is the point of no return")
        });
    }
}
