//! CHG-02: a change has no guardrail or no rollback.

use crate::evaluation::rules::prelude::*;

rule!("CHG-02" "change-without-guardrail" Error Justified Review, "a change has no guardrail or no rollback", topic ChangeRollback);

fn check(rule: &'static Rule, c: &ChangeView<'_>, out: &mut Out<'_>) {
    let fields = [("guardrail", c.guardrail().absent()), ("rollback", c.rollback().absent())];
    let missing: Vec<&'static str> =
        fields.into_iter().filter(|(_, absent)| *absent).map(|(name, _)| name).collect_vec();
    if missing.is_empty() {
        return;
    }
    out.report(rule, &[&c.at], Provenance::new(), |finding| {
        let text = phrase!("change {} has no {}", c.id, missing.join(" and no "));
        finding.says(text).fields(missing).advise(match *c.stated().kind() {
            Some(ChangeKind::Schema | ChangeKind::Data) => {
                "use expand, migrate, contract: keep the old format readable and alert on differences"
            }
            _ => "put the change behind a flag and alert on the SLO that it can affect",
        })
    });
}
