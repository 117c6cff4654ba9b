//! LCK-06: a conditional write can replace the lock.

use crate::evaluation::rules::prelude::*;

rule!("LCK-06" "lock-where-cas-suffices" Info Acknowledged Outage, "a conditional write can replace the lock", topic Locks);

fn check(rule: &'static Rule, l: &LockView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    if t.take(l.cas_suffices()) != Some(true) {
        return;
    }
    out.report(rule, &[&l.at], t, |finding| {
        finding
            .about("a compare-and-set on one row gives the same guarantee without a lock")
            .fields(["cas_suffices"])
            .fix(2, "remove the lock and use compare-and-set", vec![Edit::unset(l.at.to_string())])
    });
}
