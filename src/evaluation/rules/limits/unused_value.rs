//! LIM-04: no formula of the brief uses a value.

use crate::evaluation::rules::prelude::*;

rule!("LIM-04" "unused-value" Info Acknowledged Operations, "a value is not used", topic OwnLimit);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for name in w.written().as_filed().unused_values() {
        let at = FieldRef::entity("values", &name.into());
        out.report(rule, &[&at], Provenance::new(), |finding| {
            let finding = finding.about("no check, field or text of the brief uses it").because(at);
            finding.advise("use it in a check, or delete it unless a document of your own prints it")
        });
    }
}
