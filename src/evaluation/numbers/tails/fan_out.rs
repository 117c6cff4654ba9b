//! D33: how many requests are slow when each waits for many calls.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::tail::{fan_out_slow, fan_out_slow_over, leaf_quantile};

number! {
    "D33" "fan-out-tail" "fan-out tail", compute;
    formula "P(slow) = 1 - (1 - q)^n; leaf percentile needed P^(1/n)";
    assumes "leaf calls are slow independently; the request waits for all n";
    Upper "TAIL";
    STALLS = "stalls" "slow on server stalls" Lower "Share of requests that hit at least one stalled server, if each server stalls 1% of the time.";
    SLOW = "slow" "requests over leaf p99" Lower "Share of requests with at least one leaf call slower than the leaf's p99.";
    LEAF = "leaf" "required leaf percentile" Neither "Share of leaf calls that must finish within the threshold to meet the latency objective.";
}

/// Where slowness belongs to servers: the widest call of the entry, on the instances that answer it.
fn stalls(w: &System<'_>, x: &WorkloadView<'_>, out: &mut Figures) {
    let Some(entry) = x.stated().entry_service().as_ref() else { return };
    let wide = |c: &CallView<'_>| c.stated().per_request().unwrap_or(1.0);
    let made = w.calls_from(entry).filter(|c| c.made_for(x.id));
    let widest = made.max_by(|a, b| wide(a).total_cmp(&wide(b)));
    let Some((call, callee)) = widest.filter(|c| wide(c) > 1.0).and_then(|c| Some((c.clone(), c.callee()?))) else {
        return;
    };
    if callee.stated().replicas().is_none() {
        return;
    }
    let mut t = w.trace();
    let (Some(calls), Some(servers)) = (t.take(call.per_request()), t.take(callee.replicas())) else { return };
    let servers = u32::try_from(servers).unwrap_or(u32::MAX);
    let slow = or_undefined(fan_out_slow_over(0.01, calls.ceil() as u32, servers).map(Amount::Share));
    let f = out.push(&STALLS, &x.at, slow, &t);
    f.tell(|| format!("{calls} calls to {} on {servers} servers, each stalled 1% of the time", call.id));
}

fn compute(x: &WorkloadView<'_>, out: &mut Figures) {
    let mut t = x.system().trace();
    let Some(n) = t.take(x.fan_out()).and_then(|n| u32::try_from(n).ok()).filter(|n| *n > 1) else { return };
    let slow = or_undefined(fan_out_slow(0.01, n).map(Amount::Share));
    let f = out.push(&SLOW, &x.at, slow, &t);
    f.tell(|| format!("{n} leaf calls; lower if several reach the same server"));
    stalls(x.system(), x, out);
    let Some(slo) = x.slos().find(|s| *s.stated().sli() == Some(Sli::Latency)) else { return };
    let Some(objective) = t.num(slo.objective()) else { return };
    let leaf = or_undefined(leaf_quantile(objective, n).map(|up| Amount::Availability { up, down: 1.0 - up }));
    out.push(&LEAF, &x.at, leaf, &t);
}
