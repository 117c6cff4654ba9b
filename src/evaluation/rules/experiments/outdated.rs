//! CHA-05: the last run of an experiment is out of date.

use crate::evaluation::rules::prelude::*;

rule!("CHA-05" "stale-proof" Warn Acknowledged Review, "the last run of an experiment is out of date", topic Experiments);

/// Days after which a run is out of date.
const FRESH_DAYS: i64 = 180;

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let changed = *w.topology().stated().changed();
    for e in w.experiments() {
        let mut t = out.trace();
        // An experiment that never ran is a plan.
        let Some(run) = t.take(e.last_run()) else { continue };
        let age = out.today.map(|today| today.days() - run.days()).filter(|days| *days > FRESH_DAYS);
        let before = changed.filter(|c| *c > run);
        if before.is_some() {
            t.take(w.topology().changed());
        }
        if age.is_none() && before.is_none() {
            continue;
        }
        out.report(rule, &[&e.at], t, |mut finding| {
            let mut text = phrase!("{}: the last run on {run}", e.id);
            if let Some(days) = age {
                text += &format!(" was {days} days ago");
            }
            if let Some(c) = before {
                text += if age.is_some() { ", before" } else { " was before" };
                text += &format!(" the topology change on {c}");
            }
            finding = finding.says(text).fields(["last_run"]);
            if before.is_some() {
                finding = finding.because(FieldRef::single("topology", "changed"));
            }
            finding.advise("repeat the experiment and update its date")
        });
    }
}
