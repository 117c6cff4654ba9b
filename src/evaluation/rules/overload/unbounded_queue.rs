//! OVL-01: a queue on the request path is unbounded.

use super::error_if;
use crate::evaluation::rules::prelude::*;

rule!("OVL-01" "unbounded-queue" Error Never Overload, "a queue on the request path is unbounded", topic Queues);

/// Whether the brief states a load or a failure that fills a queue.
fn fills(q: &QueueView<'_>) -> bool {
    use FailureMode::{DepDown, DepSlow, Overload};
    let w = q.system();
    let service = q.stated().on().as_ref().and_then(|on| w.service_behind(on));
    let capacity = service.as_ref().and_then(|s| *s.stated().capacity()).map(Rate::get);
    let ratio = |x: WorkloadView<'_>| x.stated().burst().as_ref()?.ratio;
    let burst = w.workloads().filter_map(ratio).fold(1.0, f64::max);
    let rates = q.arrivals().zip(q.throughput().map(|found| found.per_s).or(capacity));
    let strikes = |f: FailureView<'_>, s: &ServiceView<'_>| {
        let mut needed = w.calls_from(s.id).filter_map(|c| c.callee()).chain([s.clone()]);
        matches!(*f.stated().mode(), Some(Overload | DepSlow | DepDown)) && needed.any(|s| f.is_expected_of(&s.at))
    };
    rates.is_some_and(|(load, done)| load.proven * burst >= done)
        || service.is_some_and(|s| w.failures().any(|f| strikes(f, &s)))
}

fn check(rule: &'static Rule, q: &QueueView<'_>, out: &mut Out<'_>) {
    let w = q.system();
    let mut t = out.trace();
    let Some(bound) = t.take(q.bound()) else { return };
    if !q.is_awaited() || !matches!(bound, Or::B(Or::B(Or::B(_)))) {
        return;
    }
    // A limit on the age of items bounds the wait, although not the memory.
    let expires = matches!(*q.stated().max_age(), Some(Or::A(_)));
    let severity = if q.bound().stated() { error_if(!expires && fills(q)) } else { Severity::Info };
    out.report_at(severity, rule, &[&q.at], t, |finding| {
        let finding = finding.fields(["bound"]);
        let Some(rate) = q.rate_out().value.map(|all| all.get() / q.copies(&mut Provenance::new())) else {
            return finding.says(phrase!("{} is unbounded, so latency can grow without limit", q.id)).set(
                0,
                "limit the waiting time to 1s",
                "bound",
                "1s",
            );
        };
        let deadline = w.workloads().find_map(|l| l.deadline().value).map_or(1000.0, Span::get);
        let items = (deadline / 1000.0 * rate).floor().max(1.0);
        let wait = show_ms(items / rate * 1000.0);
        finding.says(phrase!("{} is unbounded: {items:.0} queued items already add {wait} of latency", q.id)).set(
            0,
            format!("limit it to {items:.0} items"),
            "bound",
            items as i64,
        )
    });
}
