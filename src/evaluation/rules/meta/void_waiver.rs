//! MET-01: a waiver is expired, unsigned or incomplete.

use crate::evaluation::rules::prelude::*;

rule!("MET-01" "waiver-without-ground" Error Never Review, "a waiver is expired, unsigned or incomplete", topic Brief);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for (i, waiver) in w.stated().waiver().iter().enumerate() {
        let defects = waiver_defects(waiver, out.today);
        if defects.is_empty() {
            continue;
        }
        let name = waiver.finding.as_ref().map_or_else(|| format!("row {i}"), ToString::to_string);
        // The key names the waived finding, so that it does not change when rows move.
        let at = FieldRef { kind: "waiver", id: Some(name.as_str().into()), sub: None, field: "" };
        out.report(rule, &[&at], Provenance::new(), |finding| {
            finding
                .says(format!("the waiver of {name} is not valid: {}", defects.join("; ")))
                .fix(0, "remove the waiver", vec![Edit::unset(format!("waiver[{i}]"))])
                .at_price("its finding counts again")
                .advise("renew it with a reason, an approver and an expiry date")
        });
    }
}
