//! D34: the load that hedged requests add, and the slow requests that remain.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::tail;

number! {
    "D34" "hedge-load" "hedge load and benefit", compute;
    formula "extra load = P(latency > hedge delay)";
    assumes "the two replicas are slow independently; without a budget, hedging doubles the load under overload";
    Lower "TAIL";
    VALUE = "" "hedging overhead" Lower "Additional requests caused by hedging.";
    REQUESTS = "requests" "requests hedged" Neither "Share of requests with at least one hedged call.";
    TAIL = "tail" "requests over p99, hedged" Lower "Share of requests that are still slower than the unhedged p99.";
}

fn compute(c: &CallView<'_>, out: &mut Figures) {
    let Some(after) = c.stated().hedge().as_ref().and_then(|h| h.after) else { return };
    let mut t = c.system().trace();
    t.note(c.at.field("hedge.after"), Origin::Stated, Shown::Text(after_text(&after)));
    let Some(callee) = c.callee() else { return };
    let slow = match after {
        Or::B(percentile) => tail::hedge_extra(percentile.0 / 100.0),
        Or::A(delay) => match beyond(&callee, delay.get(), &mut t) {
            Some(p) => Ok(p),
            None => return,
        },
    };
    let Some(copies) = t.take(c.hedge_max()) else { return };
    let budget = match t.take(c.hedge_budget()) {
        Some(Or::A(share)) => Some(share.base()),
        _ => None,
    };
    let fan_out = c.stated().per_request().filter(|n| *n > 1.0).map(|n| n.ceil() as u32);
    let touched = fan_out.map(|n| (n, slow.clone().and_then(|p| tail::fan_out_slow(p, n))));
    let extra = slow.map(|p| (p * copies as f64).min(budget.unwrap_or(f64::MAX)));
    let f = out.push(&VALUE, &c.at, or_undefined(extra.map(Amount::Share)), &t);
    match budget {
        Some(share) => f.aim(Some(Amount::Share(share))),
        None => f.say("without a hedging budget the load doubles when all requests are slow"),
    };
    if let Some((n, touched)) = touched {
        let mut t = t.clone();
        t.take(c.per_request());
        let amount = or_undefined(touched.map(Amount::Share));
        let f = out.push(&REQUESTS, &c.at, amount, &t);
        f.tell(|| format!("any of {n} calls may be slow enough; a budget limits this"));
    }
    if let Or::A(delay) = after {
        hedged_tail(c, &callee, delay.get(), fan_out, budget, t, out);
    }
}

/// The share beyond the p99 of one call when hedged requests follow after a delay: `P(L > p99) x P(L > p99 - d)`, each
/// tail by the percentiles that are stated, so at most this; more hedged requests would leave less. Under a fan-out, of
/// any of the calls.
fn hedged_tail(
    c: &CallView<'_>,
    callee: &ServiceView<'_>,
    delay: f64,
    fan_out: Option<u32>,
    budget: Option<f64>,
    mut t: Provenance,
    out: &mut Figures,
) {
    let Some(p99) = callee.stated().latency().as_ref().and_then(|l| l.p99) else { return };
    let p99 = p99.get();
    if delay >= p99 {
        return;
    }
    t.take(callee.latency_p99());
    let second = beyond(callee, p99 - delay, &mut t).unwrap_or(1.0);
    let alone = 0.01;
    // Requests beyond the budget are not hedged.
    let wanted = beyond(callee, delay, &mut t).unwrap_or(1.0);
    let sent = budget.map_or(1.0, |share| (share / wanted).min(1.0));
    let left = alone * (sent * second + 1.0 - sent);
    let (left, without) = match fan_out {
        Some(n) => {
            t.take(c.per_request());
            (tail::fan_out_slow(left, n), tail::fan_out_slow(alone, n))
        }
        None => (Ok(left), Ok(alone)),
    };
    let f = out.push(&TAIL, &c.at, or_undefined(left.map(Amount::Share)), &t);
    if let Ok(without) = without {
        f.tell(|| format!("at most; {} without hedging", Amount::Share(without)));
    }
}

fn after_text(after: &Or<crate::model::brief::Span, crate::model::brief::Percentile>) -> Box<str> {
    match after {
        Or::A(span) => span.to_string().into(),
        Or::B(p) => p.to_string().into(),
    }
}

/// At most this share of requests takes longer: by the percentiles that are stated.
fn beyond(s: &ServiceView<'_>, ms: f64, t: &mut Provenance) -> Option<f64> {
    let steps = [(s.latency_p999(), 0.001), (s.latency_p99(), 0.01), (s.latency_p50(), 0.5)];
    for (known, share) in steps {
        if known.value.is_some_and(|x| x.get() <= ms) {
            t.take(known);
            return Some(share);
        }
    }
    None
}
