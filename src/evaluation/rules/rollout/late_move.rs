//! ROL-10: a move outlasts its log, never catches up, overloads its source or pauses writes for too long.

use crate::evaluation::flows::moves::Shown;
use crate::evaluation::rules::course;
use crate::evaluation::rules::prelude::*;

rule!("ROL-10" "move-too-slow" Error Justified Outage, "a move of data does not fit its time or its rates", topic Rollout, breaks [Move], headline "the move cannot go as planned");

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for own in course(w).iter().flat_map(|course| &course.moves) {
        if let Shown::Fails(failure) = &own.in_time {
            out.report(rule, &[&own.at], failure.inputs.clone(), |f| {
                super::of_failure(f, failure).condition("the load is that high for long")
            });
        }
    }
}
