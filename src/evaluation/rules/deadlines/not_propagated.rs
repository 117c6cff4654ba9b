//! DDL-05: a call does not propagate the deadline.

use super::{source, waits};
use crate::evaluation::rules::prelude::*;

rule!("DDL-05" "deadline-not-passed-on" Info Justified Latency, "a call does not propagate the deadline", topic Deadlines);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for c in w.calls().filter(waits) {
        let propagates = c.stated().deadline().as_ref().and_then(|d| d.propagate) == Some(true);
        if source(&c) != DeadlineSource::None && propagates {
            continue;
        }
        let Some(from) = c.stated().from().as_ref() else { continue };
        if !w.calls_to(from).any(|p| waits(&p)) {
            continue;
        }
        let mut t = out.trace();
        let (Some(source), Some(_)) = (t.take(c.deadline_source()), t.take(c.deadline_propagate())) else { continue };
        out.report(rule, &[&c.at], t, |finding| {
            let (what, field) = match source {
                DeadlineSource::None => ("has no deadline", "deadline.source"),
                _ => ("does not propagate its deadline", "deadline.propagate"),
            };
            let callee = c.stated().to().as_ref().map_or_else(|| "the callee".into(), |to| Phrase::of(to.id));
            finding
                .says(phrase!("{} {what}, so {callee} continues to work after the caller has given up", c.at.named()))
                .fields([field])
                .fix(
                    2,
                    "propagate the remaining time",
                    vec![set(&c.at, "deadline.source", "inherit"), set(&c.at, "deadline.propagate", true)],
                )
        });
    }
}
