//! ROL-09: a move loses a write, or a read misses one.

use crate::evaluation::flows::moves::Shown;
use crate::evaluation::rules::course;
use crate::evaluation::rules::prelude::*;

rule!("ROL-09" "move-loses-writes" Error Justified Data, "a move of data can miss an acknowledged write", topic Rollout, breaks [Move]);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for own in course(w).iter().flat_map(|course| &course.moves) {
        if let Shown::Fails(failure) = &own.complete {
            out.report(rule, &[&own.at], failure.inputs.clone(), |f| {
                super::of_failure(f, failure)
                    .advise("take the proposed phases, in the guide or with `dsbench plan --rollout`")
                    .condition("reads must see the latest write")
            });
        }
    }
}
