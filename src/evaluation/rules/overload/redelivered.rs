//! OVL-11: messages are redelivered while they are still processed.

use super::error_if;
use crate::evaluation::rules::prelude::*;
use crate::model::system::wait::wait_of;

rule!("OVL-11" "redelivered-during-its-work" Error Justified Data, "messages are redelivered while they are still processed", topic Protection, scan IN_FILES, breaks [Once],
    headline "messages of {part} are redelivered while they are still processed");

const IN_FILES: InFiles = InFiles {
    one: "{} redelivers messages that are still processed",
    many: "{} queues redeliver messages that are still processed",
    worse: &[(".time_limit", 1.0), (".visibility", -1.0)],
    ..InFiles::new(20, Proof::Files)
};

/// AWS recommends six times the timeout of a function, which leaves time for retries after throttling.
pub(in crate::evaluation::rules) fn visibility_for(time_limit: Span) -> Span {
    exact_span(6.0 * time_limit.get())
}

/// The call for which a service may wait longest, and for how long, ms. Only stated times count.
fn slowest_call<'a>(w: &'a System<'a>, s: &ServiceView<'a>, t: &mut Provenance) -> Option<(CallView<'a>, f64)> {
    // Its time limit ends every wait.
    if s.time_limit().stated() {
        return None;
    }
    let waits = |c: &CallView<'_>| *c.stated().r#async() != Some(true) && c.timeout().stated();
    let calls = w.calls_from(s.id).filter(waits).filter(|c| c.attempts().stated());
    let times = calls.filter_map(|c| {
        let time = wait_of(&c, &mut Provenance::new())?.worst_ms()?.ok()?;
        Some((c, time))
    });
    let slowest = times.max_by(|a, b| a.1.total_cmp(&b.1))?;
    t.take(slowest.0.timeout());
    t.take(slowest.0.attempts());
    Some(slowest)
}

fn check(rule: &'static Rule, q: &QueueView<'_>, out: &mut Out<'_>) {
    let Some(visibility) = *q.stated().visibility() else { return };
    if *q.stated().kind() == Some(QueueKind::InMemory) || q.delivery().value == Some(Delivery::AtMostOnce) {
        return;
    }
    let Some(s) = q.consumer() else { return };
    let mut t = out.trace();
    t.take(q.visibility());
    let doubles = t.mention(q.idempotency_mode()) == Some(IdempotencyMode::None)
        && *q.stated().delivery() != Some(Delivery::EffectivelyOnce);
    let timed = s.stated().service_time().is_some();
    let (usual, slow) =
        if timed { (s.service_time_mean(), s.service_time_p99()) } else { (s.latency_p50(), s.latency_p99()) };
    let longer = |known: &Known<Span>| known.value.filter(|ms| known.stated() && ms.get() > visibility.get());
    let (work, always) = if let Some(ms) = longer(&usual) {
        t.take(usual);
        (ms, true)
    } else if let Some(ms) = longer(&slow) {
        (ms, false)
    } else if let Some(limit) = longer(&s.time_limit()) {
        t.take(s.time_limit());
        return out.report_at(error_if(doubles), rule, &[&q.at], t, |finding| {
            let (enough, seconds) = (visibility_for(limit), |time: Span| show_short(time.get() / 1000.0));
            finding
                .says(phrase!(
                    "{} redelivers messages after {}s, but {} may work on one for {}s",
                    q.id,
                    seconds(visibility),
                    s.id,
                    seconds(limit)
                ))
                .fields(["visibility"])
                .because(s.at.field("time_limit"))
                .set(0, format!("raise the visibility timeout to {enough}"), "visibility", enough.to_string())
        });
    } else if let Some((call, worst)) =
        slowest_call(q.system(), &s, &mut t).filter(|(_, worst)| *worst > visibility.get())
    {
        let slows = |f: FailureView<'_>| {
            matches!(*f.stated().mode(), Some(FailureMode::DepSlow | FailureMode::DepDown))
                && call.callee().is_some_and(|callee| f.is_expected_of(&callee.at))
        };
        out.report_at(error_if(doubles && q.system().failures().any(slows)), rule, &[&q.at], t, |finding| {
            let (worst, enough) = (exact_span(worst.ceil()), rounded_up(2.0 * worst));
            finding
                .says(phrase!(
                    "{} redelivers messages after {visibility}, but {} can wait for {} for up to {worst}",
                    q.id,
                    s.id,
                    call.callee().map_or(call.id, |callee| callee.id)
                ))
                .fields(["visibility"])
                .because(call.at.field("timeout"))
                .set(0, format!("raise the visibility timeout to {enough}"), "visibility", enough.to_string())
                .at_price("after a crash, messages then wait that long")
                .advise("extend the visibility of a message while it is being processed")
        });
        return;
    } else {
        if q.stated().operations().is_some() && !usual.stated() && !slow.stated() {
            t.missing.push(s.at.field("service_time"));
            out.unjudged(rule, std::slice::from_ref(&q.at), &t);
        }
        return;
    };
    let most = slow.value.filter(|ms| slow.stated() && ms.get() > work.get()).unwrap_or(work);
    if slow.stated() {
        t.take(slow);
    }
    out.report_at(error_if(doubles), rule, &[&q.at], t, |finding| {
        let enough = rounded_up(2.0 * most.get());
        let why = if always {
            phrase!("{} needs {work} for each, so most are processed twice or more", s.id)
        } else {
            phrase!("{} needs up to {work} (p99), so more than 1% are processed twice", s.id)
        };
        finding
            .says(phrase!("{} redelivers messages after {visibility}, but {why}", q.id))
            .fields(["visibility"])
            .because(s.at.field(if timed { "service_time" } else { "latency" }))
            .set(0, format!("raise the visibility timeout to {enough}"), "visibility", enough.to_string())
            .advise("extend the visibility of a message while it is being processed")
    });
}
