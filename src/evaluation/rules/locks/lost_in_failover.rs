//! LCK-04: a failover can lose a correctness lock.

use super::{for_correctness, for_efficiency};
use crate::evaluation::rules::prelude::*;

rule!("LCK-04" "lock-in-a-store-that-forgets" Warn Justified Data, "a failover can lose a correctness lock", suppressed_by ["LCK-08"], topic Locks, breaks [Exclusion]);

fn check(rule: &'static Rule, l: &LockView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let Some(provider) = t.take(l.provider()) else { return };
    if !for_correctness(l, &mut t) || !matches!(provider, LockProvider::RedisSingle | LockProvider::RedisMulti) {
        return;
    }
    out.report(rule, &[&l.at], t, |finding| {
        finding
            .about("after a failover, Redis can grant the lock to a second holder")
            .fields(["provider", "purpose"])
            .fix(1, "declare it an efficiency lock, if two concurrent holders are harmless", for_efficiency(l))
            .set(2, "keep the lock in a consensus store", "provider", "consensus_kv")
    });
}
