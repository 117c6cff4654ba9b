//! LIM-03: a check is broken after all stated changes.

use crate::evaluation::numbers::checks::{Standing, with_changes, worksheet};
use crate::evaluation::rules::prelude::*;

rule!(
    "LIM-03" "broken-with-the-changes" Warn Justified Overload, "a check does not hold with the changes", topic OwnLimit,
    headline "{check} exceeds its limit with the changes"
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    if w.written().check.is_empty() {
        return;
    }
    let Some(changed) = with_changes(w) else { return };
    for (after, before) in changed.checks.iter().zip(&worksheet(w).checks) {
        let (Standing::Broken, Some(worst)) = (&after.standing, &after.worst) else { continue };
        // An author who has accepted a broken check need not plan a change for it.
        let key = format!("{}/{}", super::BROKEN_CHECK.id, after.at);
        let is_accepted = w.written().waiver.iter().any(|waiver| waiver.finding.as_deref() == Some(&key))
            || w.written().risk.values().any(|risk| risk.accepted.is_some() && risk.has_check(after.at.name()));
        let usage_before = before.worst.as_ref().map_or(0.0, |worst| worst.outcome.usage);
        if is_accepted && worst.outcome.usage <= usage_before {
            continue;
        }
        out.report(rule, &[&after.at], after.trace.clone(), |finding| {
            let (text, advice) = if before.standing != Standing::Broken {
                (
                    phrase!("the changes break it: {}", worst.comparison()),
                    "make the changes smaller, or add one that raises this limit",
                )
            } else if worst.outcome.usage == usage_before {
                (phrase!("no change affects it"), "add a change with a `set` that makes it hold, or accept its risk")
            } else {
                (
                    phrase!("the changes are not enough: {}", worst.comparison()),
                    "make the changes larger, or add another",
                )
            };
            finding.about(text).fields(["test"]).advise(advice)
        });
    }
}
