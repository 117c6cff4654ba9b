//! ROL-06: a change reaches several failure domains at once.

use crate::evaluation::rules::prelude::*;

rule!("ROL-06" "change-reaches-everything" Error Justified Outage, "a change reaches several failure domains at once", topic Rollout);

fn check(rule: &'static Rule, c: &ChangePathView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let step = *c.stated().fault_domains_per_step();
    if step.is_some() {
        t.take(c.fault_domains_per_step());
    } else if c.fault_domains_per_step().absent() {
        t.wait_for(c.at.field("fault_domains_per_step"));
    } else {
        return;
    }
    let mut wait = out.trace();
    let Some(bake) = wait.num(c.bake()) else { return };
    t.include(&wait, step == Some(1));
    if step == Some(1) && bake > 0.0 {
        return;
    }
    out.report(rule, &[&c.at], t, |finding| {
        let mut finding = finding.says(match step {
            Some(1) => phrase!("changes of {} reach one failure domain after the other without a bake time", c.id),
            Some(n) => phrase!("changes of {} reach {n} failure domains at once", c.id),
            None => phrase!("changes of {} reach all failure domains at once: no step size is stated", c.id),
        });
        finding = finding.condition("a change reaches the next failure domain before its effect is seen");
        let mut edits = Vec::new();
        if step != Some(1) {
            finding = finding.fields(["fault_domains_per_step"]);
            edits.push(set(&c.at, "fault_domains_per_step", 1));
        }
        if bake <= 0.0 {
            finding = finding.fields(["bake"]);
            edits.push(set(&c.at, "bake", "30min"));
        }
        finding.fix(1, "deploy to one failure domain at a time, and wait before the next", edits)
    });
}
