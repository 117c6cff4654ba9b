//! CHG-01: a change has no owner.

use crate::evaluation::rules::prelude::*;

rule!("CHG-01" "change-without-owner" Error Never Review, "a change has no owner", topic Changes);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for c in w.changes().filter(|c| c.owner().absent()) {
        out.report(rule, &[&c.at], Provenance::new(), |finding| {
            let finding =
                finding.says(phrase!("change {} has no owner to decide on a rollback", c.id)).fields(["owner"]);
            match w.stated().brief().as_ref().and_then(|b| b.owner.as_deref()) {
                Some(owner) => finding.set(0, format!("assign {owner}, the owner of the brief"), "owner", owner),
                None => finding.advise("assign a person or a team"),
            }
        });
    }
}
