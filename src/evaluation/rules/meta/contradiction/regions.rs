//! A region in which data is both allowed and denied.

use super::report;
use crate::evaluation::rules::prelude::*;

pub(super) fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for d in w.datasets() {
        let Some(Or::A(residency)) = d.stated().residency() else { continue };
        let denied = |r: &&Id| residency.deny.elements().any(|x| x.id == **r);
        let Some(region) = residency.allow.elements().map(|r| &r.id).find(denied) else { continue };
        let (allow, deny) = (d.at.field("residency.allow"), d.at.field("residency.deny"));
        let name = || Shown::Text(region.to_string().into());
        report(rule, &allow, [(&allow, name()), (&deny, name())], out, |finding| {
            let left = residency.allow.elements().filter(|r| r.id != *region).map(|r| Value::from(r.to_string()));
            let edits = vec![set(&d.at, "residency.allow", Value::Array(left.collect_vec()))];
            finding.says(phrase!("{}: region {region} is both allowed and denied", d.id)).fix(
                0,
                phrase!("remove {region} from the allowed regions"),
                edits,
            )
        });
    }
}
