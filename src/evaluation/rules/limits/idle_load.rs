//! LIM-05: a scenario has a load, but no limit depends on it.

use crate::evaluation::numbers::checks::worksheet;
use crate::evaluation::rules::prelude::*;

rule!(
    "LIM-05" "load-reaches-no-limit" Warn Acknowledged Operations, "the load of a scenario changes no limit", topic OwnLimit
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for (id, scenario) in &w.written().scenario {
        let sheet = worksheet(w);
        let at = FieldRef::entity("scenario", id);
        if scenario.load.is_none_or(|load| load <= 1.0) || sheet.checks.is_empty() {
            continue;
        }
        // An open check may depend on a rate that is not stated yet.
        let moves_check =
            sheet.checks.iter().any(|check| check.worst.as_ref().is_none_or(|worst| worst.rate.is_some()));
        let moves_part = sheet.built_in.iter().any(|limit| limit.scenario_id == at.to_string());
        if !moves_check && !moves_part {
            out.report(rule, &[&at], Provenance::new(), |finding| {
                let finding = finding.about("its load multiplies the rates of workloads, and no check uses one");
                finding
                    .fields(["load"])
                    .advise("use the rate of a workload in the tests, or `set` the values that grow")
            });
        }
    }
}
