//! ROL-01: a phase has no rollback or no exit gate.

use crate::evaluation::rules::prelude::*;

rule!("ROL-01" "phase-without-rollback" Error Never Review, "a phase has no rollback or no exit gate", topic PhaseRollback);

fn check(rule: &'static Rule, p: &PhaseView<'_>, out: &mut Out<'_>) {
    let no_rollback = p.stated().rollback().as_ref().is_none_or(|r| r.how.is_none()) && p.rollback_how().absent();
    let no_gate = p.exit_gate().absent();
    let missing = match (no_rollback, no_gate) {
        (true, true) => "no exit gate and no rollback",
        (true, false) => "no rollback",
        (false, true) => "no exit gate",
        (false, false) => return,
    };
    out.report(rule, &[&p.at], Provenance::new(), |finding| {
        let mut finding = finding.says(phrase!("phase {} has {missing}", p.id));
        let mut edits = Vec::new();
        let mut steps = Vec::new();
        if no_rollback {
            finding = finding.fields(["rollback.how"]);
            edits.push(set(&p.at, "rollback.how", "disable the flag"));
            edits.push(set(&p.at, "rollback.time", "1min"));
            steps.push("add a flag to disable the change");
        }
        if no_gate {
            finding = finding.fields(["exit_gate"]);
            let Some(slo) = p.system().slos().next() else {
                return finding.advise("state the metric and threshold that must hold before the next phase");
            };
            let objective = slo.objective().value.map_or_else(String::new, |o| o.to_string());
            let gate = format!("{} at least {objective} for the whole bake time", slo.id);
            edits.push(set(&p.at, "exit_gate", gate));
            steps.push("use the objective as exit gate");
        }
        finding.fix(0, steps.join(", and "), edits)
    });
}
