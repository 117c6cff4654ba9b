//! CON-09: a system of record has no stated invariant.

use crate::evaluation::rules::prelude::*;

rule!("CON-09" "no-invariant-stated" Warn Acknowledged Review, "a system of record has no stated invariant", topic Consistency);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let at = d.at.field("invariants");
    let empty = d.stated().invariants().as_ref().is_none_or(Vec::is_empty);
    if !empty || d.has_flow_invariants() || d.system().set_aside(&at) == Some(Origin::NotApplicable) {
        return;
    }
    let mut t = out.trace();
    if d.is_cache() || d.is_broker() || t.take(d.system_of_record()) != Some(true) {
        return;
    }
    out.report(rule, &[&d.at], t, |finding| {
        finding
            .says(phrase!("{} is a system of record without a stated invariant", d.id))
            .because(at)
            .fields(["system_of_record"])
            .advise("state a condition that must always hold, such as \"an order number is used once\"")
    });
}
