//! LIF-01: the callee closes idle connections that the caller still reuses.

use super::{beyond, seconds};
use crate::rules::prelude::*;

rule!("LIF-01" "idle-connection-closed" Error Justified Outage, "the callee closes idle connections that the caller still reuses", topic Lifecycle, scan IN_FILES);

const IN_FILES: InFiles = InFiles::new(150, Proof::Stated);

/// A limit in ms; infinite if there is none.
fn limit(stated: Or<Span, NoneWord>) -> f64 {
    match stated {
        Or::A(span) => span.get(),
        Or::B(_) => f64::INFINITY,
    }
}

/// Whether it is stated that a request is repeated when its connection breaks.
fn repeated(c: &CallView<'_>) -> bool {
    let on = c.retry_on();
    c.attempts().stated()
        && c.retries()
        && on.stated()
        && on.value.is_some_and(|on| on.contains(&RetryOn::UnavailableAfterSend))
}

fn check(rule: &'static Rule, c: &CallView<'_>, out: &mut Out<'_>) {
    let Some(callee) = c.callee() else { return };
    if c.stated().idle_timeout().is_none() && callee.stated().keep_alive().is_none() {
        return;
    }
    let mut t = out.trace();
    let (idle, kept) = (t.take(c.idle_timeout()).map(limit), t.take(callee.keep_alive()).map(limit));
    // No connection is reused, or none is ever closed.
    if idle == Some(0.0) || kept.is_some_and(|ms| ms == 0.0 || ms.is_infinite()) {
        return;
    }
    let Some((idle, kept)) = out.needed(idle.zip(kept), rule, &c.at, &t) else { return };
    if kept > idle {
        return;
    }
    let (severity, effect) = if repeated(c) { (Severity::Warn, "are retried") } else { (Severity::Error, "fail") };
    out.report_at(severity, rule, &[&c.at], t, |finding| {
        let reuse = if idle.is_finite() { format!("for {}", seconds(idle)) } else { "without a limit".to_owned() };
        let text = format!(
            "{} closes idle connections after {}, but the caller reuses them {reuse}; requests on a closing connection {effect}",
            callee.id,
            seconds(kept)
        );
        let mut finding = finding.about(text).because(callee.at.field("keep_alive")).fields(["idle_timeout"]);
        if idle.is_finite() {
            let longer = beyond(idle);
            let words = format!("let {} keep connections for {longer}", callee.id);
            finding = finding.fix(0, words, vec![set(&callee.at, "keep_alive", longer)]);
        }
        let shorter = round_span(0.8 * kept, false);
        finding.set(1, format!("let the caller close idle connections after {shorter}"), "idle_timeout", shorter)
    });
}
