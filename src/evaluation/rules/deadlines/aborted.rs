//! DDL-09: a call may take longer than the time limit of its caller.

use super::allotment::needed_ms;
use super::fit::{in_place_of_default, suggested};
use super::{down, timeout_ms, turn_of, waits};
use crate::evaluation::numbers::latency::calls::healthy_ms;
use crate::evaluation::rules::overload::visibility_for;
use crate::evaluation::rules::prelude::*;

rule!(
    "DDL-09" "timeout-above-time-limit" Warn Justified Latency, "a call may take longer than the time limit of its caller",
    topic LongWait,
    headline "{caller} is stopped while it waits for {awaited}"
);

/// The share of its time limit that a caller gives to one call; it needs the rest to handle the failure.
const SHARE: f64 = 0.9;

fn check(rule: &'static Rule, c: &CallView<'_>, out: &mut Out<'_>) {
    let Some(caller) = c.caller() else { return };
    let Some(limit) = *caller.stated().time_limit() else { return };
    // A client of the catalogue waits until the broker has its message.
    let sends = c.is_to_broker() && !c.is_relayed() && c.stated().via().is_none() && c.made_with().is_some();
    if !waits(c) && !sends || c.stated().timeout().is_none() || c.stated().deadline().is_some() {
        return;
    }
    let timeout = match timeout_ms(c) {
        Some(ms) if ms > limit.get() => ms,
        // DDL-03 reports the other calls without a timeout.
        None if !waits(c) => f64::INFINITY,
        _ => return,
    };
    let (w, mut t) = (c.system(), out.trace());
    t.take(c.timeout());
    t.take(caller.time_limit());
    out.report(rule, &[&c.at], t, |finding| {
        let wait = if timeout.is_finite() {
            format!("waits up to {}", exact_span(timeout))
        } else {
            "has no timeout".to_owned()
        };
        let text = phrase!(
            "{} {wait}, but {} is stopped after {limit}, so it cannot handle the failure",
            c.at.named(),
            caller.id
        );
        let mut finding = finding.says(text).fields(["timeout"]).because(caller.at.field("time_limit"));
        let room = turn_of(c, SHARE * limit.get());
        if let Some((words, edits)) = in_place_of_default(w, c, room) {
            return finding.fix(0, words, edits);
        }
        let one_attempt = (c.attempts_made() > 1).then(|| set(&c.at, "attempts", 1));
        let ending_after = |timeout: Span| {
            let words = if one_attempt.is_some() { "make one attempt of" } else { "set the timeout to" };
            let edits = std::iter::once(set(&c.at, "timeout", timeout.to_string())).chain(one_attempt.clone());
            (format!("{words} {timeout}"), edits.collect_vec())
        };
        let Some(shorter) = down(room).filter(|shorter| shorter.get() > needed_ms(w, c)) else {
            let enough = exact_span(suggested(w, c).0.get().max(needed_ms(w, c)).min(timeout));
            let longer = exact_span((enough.get() / SHARE / 1000.0).ceil() * 1000.0);
            let (words, mut edits) = ending_after(enough);
            edits.push(set(&caller.at, "time_limit", longer.to_string()));
            let mut words = phrase!("{words}, and raise the time limit of {} to {longer}", caller.id);
            for q in w.queues_on(caller.id) {
                if q.stated().visibility().is_some_and(|now| now.get() < longer.get()) {
                    let visibility = visibility_for(longer);
                    words += &phrase!(" and the visibility timeout of {} to {visibility}", q.id);
                    edits.push(set(&q.at, "visibility", visibility.to_string()));
                }
            }
            return finding.fix(1, words, edits);
        };
        let (words, edits) = ending_after(shorter);
        finding = finding.fix(0, words, edits);
        if healthy_ms(c) <= 0.0 {
            finding = finding.at_price(phrase!("if healthy calls take longer, raise the time limit of {}", caller.id));
        }
        finding.advise(phrase!("raise the time limit of {}", caller.id))
    });
}
