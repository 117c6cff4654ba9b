//! LIM-02: a built-in limit is exceeded in a scenario of the author, or after a year of growth.

use crate::evaluation::numbers::checks::{BuiltIn, worksheet};
use crate::evaluation::rules::prelude::*;
use crate::model::brief::worksheet::Tag;

rule!(
    "LIM-02" "too-small-in-a-scenario" Error Justified Overload, "a part is too small in a scenario", topic OwnLimit,
    headline "{part} is too small in a scenario"
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    if !w.written().has_worksheet() {
        return;
    }
    let all = &worksheet(w).built_in;
    // Other rules report a limit that is exceeded without any scenario.
    let is_new =
        |limit: &&BuiltIn| !all.iter().any(|own| own.scenario.is_none() && own.usage > 1.0 && own.is_of(&limit.row));
    let mut misses = all.iter().filter(|limit| limit.usage > 1.0).filter(is_new).collect_vec();
    crate::order::Order::order_by(&mut misses[..], |a, b| {
        severity(b).cmp(&severity(a)).then(b.usage.total_cmp(&a.usage))
    });
    let mut reported = foldhash::HashSet::default();
    for miss in misses {
        let row = &miss.row;
        let scenario = match miss.scenario {
            Some(Tag::Scenario(id)) => Some(FieldRef::entity("scenario", &id)),
            _ => None,
        };
        if !reported.insert((row.at, scenario)) {
            continue;
        }
        let at = std::iter::once(&row.at).chain(&scenario).collect_vec();
        out.report_at(severity(miss), rule, &at, row.trace.clone(), |finding| {
            let optional = if miss.is_required { "" } else { ", which is not required" };
            let text = phrase!("{}{optional}, {}: {}", miss.words, row.statement(), row.arithmetic());
            finding.says(text).because(row.field).advise("add capacity for that scenario, or lower its load")
        });
    }
}

fn severity(miss: &BuiltIn) -> Severity {
    if !miss.is_required {
        return Severity::Info;
    }
    // There is a year to act on growth, and a queue or a fallback keeps requests from failing.
    if miss.scenario == Some(Tag::Growth) || miss.row.relief.is_some() { Severity::Warn } else { Severity::Error }
}
