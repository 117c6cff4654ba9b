//! D49: the probes of a circuit breaker, and how often it opens without an outage.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::{OutOfDomain, breaker};

number! {
    "D49" "breaker-cycle" "breaker cycle", compute;
    formula "probe rounds = outage / open time; false trip = binomial tail(min_calls, fail_rate, p)";
    assumes "failures are independent while the callee is healthy";
    Estimate "R4J";
    PROBES = "probes" "probes per outage" Neither "Probe calls that the breaker sends during one outage.";
    TRIP = "trip" "breaker false-trip chance" Lower "Probability that normal errors open the breaker within one window.";
}

fn compute(c: &CallView<'_>, out: &mut Figures) {
    let w = c.system();
    let Some(raw) = c.stated().breaker().as_ref().filter(|b| b.kind.is_some_and(|k| k != BreakerKind::None)) else {
        return;
    };
    let Some(callee) = c.callee() else { return };
    let mut t = w.trace();
    t.take(c.breaker_kind());
    let (Some(open), Some(half)) = (t.num(c.breaker_open()), t.take(c.breaker_half_open())) else { return };
    let outage = callee.recovery().value.is_some().then(|| t.num(callee.recovery())).flatten().or_else(|| {
        let down = w.failures().find(|f| *f.stated().mode() == Some(FailureMode::DepDown))?;
        t.num(down.duration_p50())
    });
    if let Some(outage) = outage {
        let half = u32::try_from(half).unwrap_or(u32::MAX);
        let probes = or_undefined(breaker::probes(outage, open, half).map(Amount::Count));
        let f = out.push(&PROBES, &c.at, probes, &t);
        f.tell(|| format!("outage of {}", show_ms(outage)));
    }
    if raw.kind != Some(BreakerKind::Rate) {
        return;
    }
    let mut t = w.trace();
    let (Some(calls), Some(rate), Some(up)) =
        (t.take(c.breaker_min_calls()), t.num(c.breaker_fail_rate()), t.num(callee.availability()))
    else {
        return;
    };
    let p = match u32::try_from(calls) {
        Ok(calls) if calls <= 10_000 => breaker::false_trip(calls, rate, 1.0 - up),
        _ => Err(OutOfDomain::new("the calls a breaker judges", calls, "at most 10000")),
    };
    out.push(&TRIP, &c.at, or_undefined(p.map(Amount::Share)), &t);
}
