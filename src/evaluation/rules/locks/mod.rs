//! Distributed locks and leases (LCK).

mod conditional_write;
mod global_lock;
mod lease_margin;
mod lost_in_failover;
mod outlived;
mod renewal;
mod slow_handover;
mod split_store;
mod without_fencing;

use super::Rule;
use super::claims::set;
use crate::evaluation::rules::prelude::*;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] = &[
    &without_fencing::RULE,
    &lease_margin::RULE,
    &global_lock::RULE,
    &lost_in_failover::RULE,
    &renewal::RULE,
    &conditional_write::RULE,
    &slow_handover::RULE,
    &split_store::RULE,
    &outlived::RULE,
];

/// Whether two concurrent holders would corrupt data. For an efficiency lock they only do the same work twice.
fn for_correctness(l: &LockView<'_>, t: &mut Provenance) -> bool {
    t.take(l.purpose()) == Some(LockPurpose::Correctness) && !l.in_the_transaction()
}

/// The resources that a lock protects.
fn protected(l: &LockView<'_>) -> Vec<String> {
    l.stated().protects().elements().map(ToString::to_string).collect_vec()
}

/// The protected resources that do not check the fencing token.
fn unchecked(l: &LockView<'_>) -> Vec<String> {
    let checked = l.fencing_checked_by().value.unwrap_or_default();
    l.stated().protects().elements().filter(|p| !checked.contains(p)).map(ToString::to_string).collect_vec()
}

/// Adds a fencing token that these resources check.
fn fence(l: &LockView<'_>, resources: &[String]) -> Vec<Edit> {
    let mut edits = vec![set(&l.at, "fencing.token", "monotonic")];
    if !resources.is_empty() {
        let names = Value::Array(resources.iter().map(|n| Value::from(n.as_str())).collect_vec());
        edits.push(set(&l.at, "fencing.checked_by", names));
    }
    edits
}

/// Declares that two concurrent holders are harmless.
fn for_efficiency(l: &LockView<'_>) -> Vec<Edit> {
    vec![set(&l.at, "purpose", "efficiency")]
}
