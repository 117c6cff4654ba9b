//! The callers and the queues of a dependency that is down or slow.

use super::{Harm, Survival, is_degraded};
use crate::evaluation::numbers::prelude::*;
use crate::model::system::admitted::exceeds;
use crate::model::system::facts::answers_without;
use crate::text::some_of;

pub(super) fn count(failure: &FailureView<'_>) -> Survival {
    let (w, mut out) = (failure.system(), Survival::default());
    if let Some(d) = w.datasets().find(|d| failure.names(&d.at)) {
        out.uncovered = Some(format!("no field says how services go on without {}", d.id));
    }
    let affected = |s: &ServiceView<'_>| failure.stated().scope().is_none() || failure.names(&s.at);
    let (mut names, mut longest, mut any_fails) = (Vec::new(), 0.0_f64, false);
    for s in w.services().filter(affected) {
        let calls: Vec<CallView<'_>> = w.calls_to(s.id).collect();
        names.extend(calls.first().map(|_| *s.id));
        for call in calls.iter().filter(|call| call.is_awaited()) {
            let soft = w.stated().call().get(call.id).is_some_and(answers_without)
                || *call.stated().client_avail_dependency() == Some(CallClientAvailDependency::Soft)
                || *s.stated().local_copy() == Some(true);
            any_fails |= !soft;
            match out.trace.take(call.timeout()) {
                Some(Or::A(timeout)) => longest = longest.max(timeout.get()),
                _ => out.trace.wait_for(call.at.field("timeout")),
            }
            // Without a scope, the failure does not say which dependency it means.
            if !soft && !is_degraded(failure) && !failure.names(&s.at) {
                out.trace.wait_for(failure.at.field("scope"));
            } else if !soft && !is_degraded(failure) {
                let mut trace = Provenance::new();
                trace.take(call.critical());
                let text = format!("while {} fails, so does every request that needs it", s.id);
                out.add(Harm { at: call.at, text, field: call.at.field("fallback"), is_outage: false, trace });
            }
        }
    }
    let is_down = *failure.stated().mode() == Some(FailureMode::DepDown);
    let consumed = |q: &QueueView<'_>| is_down && q.is_durable() && q.worker().is_some_and(|s| failure.names(&s.at));
    let queues: Vec<QueueView<'_>> = w.queues().filter(consumed).collect();
    for q in &queues {
        bridge(q, failure, &mut out);
    }
    out.parts = names.len() + queues.len();
    let callers = (!names.is_empty()).then(|| {
        if any_fails {
            format!("calls to {} fail after at most {} for each attempt", some_of(names, 3), show_ms(longest))
        } else {
            format!("callers respond without {}", some_of(names, 3))
        }
    });
    let kept =
        (!queues.is_empty()).then(|| format!("its messages wait in {}", some_of(queues.iter().map(|q| q.id), 3)));
    out.summary = Some(callers.into_iter().chain(kept).collect::<Vec<_>>().join("; "));
    out
}

/// Compares the outage of a consumer with the time for which its queue keeps and holds messages.
fn bridge(q: &QueueView<'_>, failure: &FailureView<'_>, out: &mut Survival) {
    let Some(outage) = q.outages().into_iter().filter(|o| o.expected).max_by(|a, b| a.ms.total_cmp(&b.ms)) else {
        return out.trace.wait_for(failure.at.field("duration.p99"));
    };
    let mut trace = outage.trace;
    let Some((field, kept)) = q.retention().and_then(|known| Some((known.at, trace.num(known)?))) else {
        if q.stated().max_age().is_none() {
            trace.wait_for(q.at.field("max_age"));
        }
        return out.trace.extend(&trace);
    };
    let bridged = q.time_to_fill(&mut trace).map_or(kept, |(ms, _)| ms.min(kept));
    if !exceeds(outage.ms, bridged) {
        return out.trace.extend(&trace);
    }
    let text = format!("{} bridges {} of an outage of {}", q.id, show_ms(bridged), show_ms(outage.ms));
    out.add(Harm { at: q.at, text, field, is_outage: true, trace });
}
