//! LCK-09: the work takes longer than its lock.

use super::renewal::renewed;
use crate::evaluation::rules::prelude::*;

rule!("LCK-09" "work-outlives-its-lock" Error Justified Data, "the work takes longer than its lock", topic Locks, breaks [Exclusion]);

fn check(rule: &'static Rule, l: &LockView<'_>, out: &mut Out<'_>) {
    // A lock that is renewed lasts as long as its holder works.
    let (Some(hold), Some(Or::A(ttl)), None) = (*l.stated().hold_p99(), *l.stated().ttl(), *l.stated().renew()) else {
        return;
    };
    let margin = l.stated().client_margin().map_or(0.0, Span::get);
    let room = ttl.get() - margin;
    // A margin that leaves no time at all is covered by MET-04.
    if room <= 0.0 || hold.get() <= room {
        return;
    }
    let mut t = out.trace();
    t.take(l.hold_p99());
    t.take(l.ttl());
    if margin > 0.0 {
        t.take(l.client_margin());
    }
    // Two holders do no harm to an efficiency lock, or to a resource that checks a token.
    let harmless = *l.stated().purpose() == Some(LockPurpose::Efficiency)
        || l.fencing_token().value == Some(FencingToken::Monotonic);
    out.report_at(if harmless { Severity::Warn } else { Severity::Error }, rule, &[&l.at], t, |finding| {
        let text = if margin > 0.0 {
            phrase!(
                "{}: the work takes {hold}, but the holder must stop after {} (ttl {ttl}, margin {})",
                l.id,
                exact_span(room),
                exact_span(margin)
            )
        } else {
            phrase!("{}: the work takes {hold}, but another holder can start after {ttl}", l.id)
        };
        let longer = rounded_up(1.5 * hold.get() + margin);
        finding
            .says(text)
            .fields(["ttl", "hold_p99"])
            .set(0, format!("raise the TTL to {longer}"), "ttl", longer.to_string())
            .fix(1, "renew the lock while the work goes on", renewed(l, ttl.get()))
    });
}
