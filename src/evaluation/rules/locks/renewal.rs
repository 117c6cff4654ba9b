//! LCK-05: a lock is renewed too late or too rarely.

use crate::evaluation::rules::prelude::*;

rule!("LCK-05" "lease-renewed-too-late" Warn Acknowledged Data, "a lock is renewed too late or too rarely", topic Locks);

/// Renewals that leave several attempts and end before the lock expires.
pub(super) fn renewed(l: &LockView<'_>, ttl: f64) -> Vec<Edit> {
    let part = |share: f64| exact_span((ttl * share).floor().max(0.001)).to_string();
    vec![set(&l.at, "renew", part(2.0 / 3.0)), set(&l.at, "retry", part(2.0 / 15.0))]
}

fn check(rule: &'static Rule, l: &LockView<'_>, out: &mut Out<'_>) {
    // Many short locks are never renewed, so only a stated renewal counts.
    let (Some(renew), Some(Or::A(ttl))) = (*l.stated().renew(), l.ttl().value) else { return };
    let late = renew.get() >= ttl.get();
    let rare = l.stated().retry().filter(|retry| retry.get() > renew.get() / 2.0);
    if !late && rare.is_none() {
        return;
    }
    let mut t = out.trace();
    t.take(l.ttl());
    t.take(l.renew());
    if l.stated().retry().is_some() {
        t.take(l.retry());
    }
    out.report(rule, &[&l.at], t, |finding| {
        let text = match rare {
            Some(retry) if !late => {
                phrase!("{}: one failed renewal loses the lock, because retries are {retry} apart within {renew}", l.id)
            }
            _ => phrase!("{}: the holder tries to renew for {renew}, but the lock expires after {ttl}", l.id),
        };
        let retry = show_ms((ttl.get() * 2.0 / 15.0).floor());
        finding.says(text).fields(["renew", "retry"]).fix(
            0,
            format!("renew for two thirds of the ttl, and retry every {retry}"),
            renewed(l, ttl.get()),
        )
    });
}
