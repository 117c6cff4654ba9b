//! LCK-02: the lease margin is too small.

use super::{fence, for_correctness, protected, unchecked};
use crate::evaluation::rules::prelude::*;
use crate::formulas::lease;

rule!("LCK-02" "lease-margin-too-small" Error Never Data, "the lease margin is too small", suppressed_by ["LCK-01"], topic LeaseMargin, breaks [Exclusion]);

fn check(rule: &'static Rule, l: &LockView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    if !for_correctness(l, &mut t) {
        return;
    }
    let fenced = t.take(l.fencing_token()) == Some(FencingToken::Monotonic);
    if fenced && unchecked(l).is_empty() && l.stated().protects().is_some() {
        return;
    }
    if fenced && !l.fencing_checked_by().stated() {
        t.wait_for(l.at.field("fencing.checked_by"));
    }
    let c = l.system().clock();
    let (Some(margin), Some(ttl)) = (t.num(l.client_margin()), t.take(l.ttl())) else { return };
    let mut bounds = out.trace();
    let (Some(drift), Some(pause), Some(delay)) =
        (bounds.take(c.drift()), bounds.take(c.max_pause()), bounds.take(c.max_msg_delay()))
    else {
        return;
    };
    // No margin at all, or a stated pause beyond it, is enough.
    t.include(
        &bounds,
        margin > 0.0 && (!c.max_pause().stated() || pause.value().is_some_and(|pause| pause.get() <= margin)),
    );
    let Or::A(ttl) = ttl else { return };
    let late = t.take(l.measure_from()) == Some(LockMeasureFrom::ResponseReceived);
    // The margin that is needed in milliseconds; None if no margin is safe.
    let needed = if let (Or::A(drift), Or::A(pause), Or::A(delay)) = (&drift, &pause, &delay) {
        let deliveries = if late { 2.0 } else { 1.0 };
        let safety = lease::drift_ms(ttl.get(), drift.get())
            .and_then(|error| lease::safety(ttl.get(), margin, error, pause.get(), deliveries * delay.get()));
        match safety {
            Ok(safety) if safety.slack_ms < 0.0 => Some(safety.needed_ms),
            _ => return,
        }
    } else {
        None
    };
    out.report(rule, &[&l.at], t, |finding| {
        let unchecked = if fenced { "the resource does not check the token, and " } else { "" };
        let mut finding = finding
            .fields(["client_margin", "ttl"])
            .condition(format!("{unchecked}a pause or a delay can exceed {}", show_ms(margin)));
        if let Some(needed) = needed {
            finding = finding.about(format!(
                "the lease margin is {}, but clock drift, pauses and message delays can take {}",
                show_ms(margin),
                show_ms(needed)
            ));
            let needed = needed.ceil();
            if needed < ttl.get() {
                finding = finding.set(
                    0,
                    format!("let the holder stop {needed}ms before its lease ends"),
                    "client_margin",
                    format!("{needed}ms"),
                );
            }
        } else {
            let unbounded = [
                ("clock drift", drift.value().is_none()),
                ("pauses", pause.value().is_none()),
                ("message delays", delay.value().is_none()),
            ];
            let names: Vec<&str> = unbounded.into_iter().filter_map(|(name, is)| is.then_some(name)).collect_vec();
            finding = finding.about(format!("no lease margin is safe with unbounded {}", names.join(" and ")));
        }
        let protects = protected(l);
        if protects.is_empty() {
            finding.advise("state what the lock protects, and check a fencing token there")
        } else {
            let words = format!("check a fencing token in {}", protects.join(", "));
            finding.fix(2, words, fence(l, &protects))
        }
    });
}
