//! IDM-01: idempotency keys expire before the last possible retry.

use crate::evaluation::numbers::horizon::{Horizon, consumed_queue, keyed, of_call, of_queue};
use crate::evaluation::rules::prelude::*;
use crate::formulas::dedup::{Redelivery, window_ms};
use crate::model::system::Input;
use crate::model::system::wait::waits;

rule!(
    "IDM-01" "dedup-window-too-short" Error Justified Data, "idempotency keys expire before the last possible retry", topic AppliedTwice, breaks [Once],
    headline "a late retry can take effect twice"
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let short = |ms: &Horizon, window: Span| ms.as_ref().map_or(true, |ms| *ms > window.get());
    for (c, plan) in w.calls().zip(waits(w)) {
        let keys = c.stated().idempotency().as_ref();
        let window = keys.and_then(|i| i.window).or_else(|| documented_window(&c));
        let Some(window) = window.filter(|_| keyed(keys, || c.idempotency_mode())) else {
            continue;
        };
        let mut t = out.trace();
        let need = plan.as_ref().and_then(|plan| of_call(w, &c, plan, true, &mut t));
        if let Some(need) = need.filter(|need| short(need, window)) {
            let queue = c.stated().queue().as_ref().and_then(|q| w.queue(q)).or_else(|| consumed_queue(&c));
            report(rule, w, out, (c.idempotency_window(), window), &need, t, queue.as_ref());
        }
    }
    for q in w.queues() {
        let keys = q.stated().idempotency().as_ref();
        let Some(window) = keys.and_then(|i| i.window).filter(|_| keyed(keys, || q.idempotency_mode())) else {
            continue;
        };
        let mut t = out.trace();
        let need = of_queue(w, &q, true, &mut t);
        if short(&need, window) {
            report(rule, w, out, (q.idempotency_window(), window), &need, t, Some(&q));
        }
    }
}

/// The time for which a known provider keeps keys, where the brief says how long its jobs are retried.
fn documented_window(c: &CallView<'_>) -> Option<Span> {
    consumed_queue(c)?.stated().retry_span().as_ref()?;
    c.callee()?.provider()?.keys_ms.map(Span::natural)
}

/// Reports that keys are kept for less time than a retry can take to arrive.
fn report(
    rule: &'static Rule,
    w: &System<'_>,
    out: &mut Out<'_>,
    (known, window): (Known<Span>, Span),
    need: &Horizon,
    mut t: Provenance,
    queue: Option<&QueueView<'_>>,
) {
    let field = known.at;
    let at = FieldRef { field: "", ..field };
    t.missing.clear();
    // A provider documents only the least time, so its keys may well last longer.
    let severity = if known.stated() { rule.severity } else { Severity::Warn };
    t.mention(known);
    // The fields that make the time long.
    let long = ["max_age", "dlq_replay", "client_offline", "max_receives", "retry_span"];
    let causes: Vec<FieldRef> =
        t.inputs.iter().map(|i| i.at).filter(|x| long.contains(&x.field) && *x != field).collect_vec();
    // One stated time that is longer than the window is enough.
    let enough = |i: &Input| {
        i.origin.stated()
            && i.at != field
            && (long.contains(&i.at.field) || i.at.field == "visibility")
            && matches!(i.shown, Shown::Ms(ms) if ms > window.get())
    };
    if t.inputs.iter().any(enough) {
        t.settle();
    }
    out.report_at(severity, rule, &[&at], t, |finding| {
        let finding = finding.condition(format!("a retry or a redelivery can arrive more than {window} later"));
        let why = match need {
            Ok(ms) => format!("a retry can arrive up to {} later", show_ms(*ms)),
            Err(why) => why.clone(),
        };
        let name = at.named();
        let expire = if severity == Severity::Warn { "can expire" } else { "expire" };
        let text = phrase!("{name}: idempotency keys {expire} after {window}, but {why}");
        let finding = causes.iter().fold(finding.says(text).because(field), |finding, at| finding.because(*at));
        let call = at.id.filter(|_| at.kind == "call").and_then(|id| w.call(&id));
        match call.and_then(|c| Some((c.callee().filter(ServiceView::is_external)?, consumed_queue(&c)?))) {
            // How long a provider keeps its keys is not ours to change.
            Some((provider, q)) => finding.advise(phrase!(
                "look up the effect at {} before handling a message of {} that is older \
                 than {window}, or drop such messages",
                provider.id,
                q.id
            )),
            None => longer(w, finding, &at, need, queue),
        }
    });
}

/// Adds the edits that keep keys until the last retry.
fn longer(w: &System<'_>, finding: Finding, at: &FieldRef, need: &Horizon, queue: Option<&QueueView<'_>>) -> Finding {
    if let Ok(ms) = need {
        let keep = rounded_up(*ms);
        let edits = vec![set(at, "idempotency.window", keep.to_string())];
        return finding.fix(1, format!("keep keys for {keep}"), edits);
    }
    let Some(q) = queue else { return finding.advise("set a timeout first: without one, no window is long enough") };
    let age = match q.max_age().value {
        Some(Or::A(age)) => age,
        _ => Span::natural(3_600_000.0),
    };
    let receives = match q.max_receives().value {
        Some(Or::A(n)) => n,
        _ => 5,
    };
    let ms = |known: Known<Span>| known.value.map_or(0.0, Span::get);
    let bounded = Redelivery {
        // A minute is more than the attempts of a call to the queue take.
        retries_ms: 60_000.0,
        queue_age_ms: age.get(),
        redeliveries: receives as f64,
        visibility_ms: ms(q.visibility()),
        replay_ms: ms(q.dlq_replay()),
        offline_ms: w.workloads().map(|x| ms(x.client_offline())).fold(0.0, f64::max),
        skew_ms: ms(w.clock().skew_bound()),
    };
    let Ok(horizon) = window_ms(&bounded) else { return finding };
    let keep = rounded_up(horizon);
    let mut edits = vec![set(at, "idempotency.window", keep.to_string())];
    edits.push(set(&q.at, "max_age", age.to_string()));
    edits.push(set(&q.at, "max_receives", i64::try_from(receives).unwrap_or(5)));
    finding
        .fix(1, format!("drop messages older than {age}, and keep keys for {keep}"), edits)
        .at_price("a longer outage then loses messages")
}
