//! FLW-05: without any fault, a request fails as the victim of a deadlock.

use crate::evaluation::flows::{Excerpt, bounded};
use crate::evaluation::rules::prelude::*;

rule!("FLW-05" "uncaught-deadlock" Warn Justified Data, "a deadlock can fail a request", topic Flows);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for way in bounded(w).deadlocks() {
        out.report(rule, &[&way.spot.field.field("")], out.trace(), |f| {
            f.about(format!("a request can fail in a deadlock {}, without any fault", way.cause))
                .quoting(Excerpt { spot: way.spot, story: Some(way.story.clone()) })
                .advise("lock the rows first, in the same order everywhere, or put `retry 3:` around the transaction")
        });
    }
}
