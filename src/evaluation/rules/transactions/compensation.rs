//! TXN-03: a saga step cannot be compensated safely.

use super::saga::{compensated, is_saga, name, write};
use crate::evaluation::rules::prelude::*;

rule!("TXN-03" "saga-step-without-compensation" Error Never Data, "a saga step cannot be compensated safely", topic TornChange, breaks [Atomicity]);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for x in w.transactions().filter(is_saga) {
        let mut t = out.trace();
        t.take(x.protocol());
        let Some(steps) = x.stated().steps() else {
            t.wait_for(x.at.field("steps"));
            out.report(rule, &[&x.at], t, |finding| {
                finding
                    .says(phrase!("{} is a saga, but its steps and their compensations are not stated", x.id))
                    .fields(["steps", "protocol"])
                    .condition("a step has no compensation")
                    .advise("list the steps, each with its compensation")
            });
            continue;
        };
        t.note(x.at.field("steps"), Origin::Stated, Shown::Count(steps.len() as u64));
        if x.stated().pivot_step().is_some() {
            t.take(x.pivot_step());
        }
        let (mut none, mut twice, mut unknown, mut edits) = (Vec::new(), Vec::new(), false, Vec::new());
        for (i, step) in compensated(&x) {
            let id = name(i, step);
            if step.compensation.as_deref().is_none_or(|c| c.trim().is_empty() || c == "none") {
                edits.push(write(&x, i, "compensation", format!("undo {id}")));
                edits.push(write(&x, i, "idempotent", true));
                none.push(id);
            } else if step.idempotent == Some(false) {
                edits.push(write(&x, i, "idempotent", true));
                twice.push(id);
            } else if step.idempotent.is_none() {
                unknown = true;
            }
        }
        if none.is_empty() && twice.is_empty() {
            if unknown {
                t.missing.push(x.at.field("steps.idempotent"));
                out.unjudged(rule, std::slice::from_ref(&x.at), &t);
            }
            continue;
        }
        out.report(rule, &[&x.at], t, |finding| {
            let mut why = Vec::new();
            if !none.is_empty() {
                why.push(format!("{} cannot be compensated if a later step fails", none.join(", ")));
            }
            if !twice.is_empty() {
                why.push(format!("a retry can apply the compensation of {} twice", twice.join(", ")));
            }
            finding
                .about(why.join("; "))
                .fields(["steps"])
                .fix(2, "add an idempotent compensation for each step before the pivot", edits)
                .advise("move the step behind the pivot, where it is retried until it succeeds")
        });
    }
}
