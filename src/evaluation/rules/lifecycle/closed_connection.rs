//! LIF-01: the callee closes idle connections that the caller still reuses.

use super::{beyond, seconds};
use crate::evaluation::rules::prelude::*;

rule!("LIF-01" "idle-connection-closed" Error Justified Outage, "the callee closes idle connections that the caller still reuses", topic Lifecycle, scan IN_FILES,
    headline "requests to {callee} fail on idle connections that it closes");

const IN_FILES: InFiles = InFiles {
    one: "{}: idle connections are closed while they are still reused",
    many: "{} parts lose requests on idle connections",
    ..InFiles::new(150, Proof::Stated)
};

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

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for c in w.calls() {
        let Some(callee) = c.callee() else { continue };
        if c.stated().idle_timeout().is_some() || callee.stated().keep_alive().is_some() {
            let mut t = out.trace();
            let idle = t.take(c.idle_timeout()).map(limit);
            let by = c.caller().map_or_else(|| phrase!("the caller"), |caller| phrase!("{}", caller.id));
            let reuse = Reuse { at: &c.at, field: "idle_timeout", by: &by, idle, is_retried: repeated(&c) };
            compare(rule, &reuse, &callee, t, out);
        }
    }
    for s in w.services().filter(|s| s.stated().balancer_idle_timeout().is_some()) {
        let mut t = out.trace();
        let idle = t.take(s.balancer_idle_timeout()).map(Span::get);
        let by = phrase!("its load balancer");
        let reuse = Reuse { at: &s.at, field: "balancer_idle_timeout", by: &by, idle, is_retried: false };
        compare(rule, &reuse, &s, t, out);
    }
}

/// The side that reuses connections.
struct Reuse<'a> {
    at: &'a FieldRef,
    field: &'static str,
    by: &'a Phrase,
    /// In ms.
    idle: Option<f64>,
    is_retried: bool,
}

fn compare(rule: &'static Rule, reuse: &Reuse<'_>, callee: &ServiceView<'_>, mut t: Provenance, out: &mut Out<'_>) {
    let Reuse { at, field, by, idle, is_retried } = *reuse;
    let kept = t.take(callee.keep_alive()).map(limit);
    // No connection is reused, or none is ever closed.
    if idle == Some(0.0) || kept.is_some_and(|ms| ms == 0.0 || ms.is_infinite()) {
        return;
    }
    let Some((idle, kept)) = out.needed(idle.zip(kept), rule, at, &t) else { return };
    if kept > idle {
        return;
    }
    let (severity, effect) = if is_retried { (Severity::Warn, "are retried") } else { (Severity::Error, "fail") };
    out.report_at(severity, rule, &[at], t, |finding| {
        let reuse = if idle.is_finite() { format!("for {}", seconds(idle)) } else { "without a limit".to_owned() };
        let text = phrase!(
            "{} closes idle connections after {}, but {by} reuses them {reuse}; \
             requests on a closing connection {effect}",
            callee.id,
            seconds(kept)
        );
        let mut finding = finding.says(text).because(callee.at.field("keep_alive")).fields([field]);
        if idle.is_finite() {
            let longer = beyond(idle);
            let words = phrase!("let {} keep connections for {longer}", callee.id);
            finding = finding.fix(0, words, vec![set(&callee.at, "keep_alive", longer)]);
        }
        let shorter = round_span(0.8 * kept, false);
        finding.set(1, phrase!("let {by} close idle connections after {shorter}"), field, shorter)
    });
}
