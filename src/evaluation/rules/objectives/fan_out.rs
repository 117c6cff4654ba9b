//! SLO-05: parallel calls make slow requests common.

use super::latency;
use crate::evaluation::rules::prelude::*;
use crate::formulas::tail::{fan_out_slow, leaf_quantile};

rule!("SLO-05" "fan-out-breaks-latency" Warn Justified Latency, "fan-out makes slow requests common", topic Objectives, breaks [Objective]);

/// The stated latency percentiles of a call: share of requests, and ms.
fn percentiles(c: &CallView<'_>) -> Vec<(f64, f64)> {
    let stated = c.latency();
    [(0.5, stated.p50), (0.99, stated.p99), (0.999, stated.p999)]
        .into_iter()
        .filter_map(|(q, ms)| Some((q, ms?)))
        .collect_vec()
}

/// The value on the line through the nearest two points, which are sorted; `None` with fewer than two.
fn on_line(points: &[(f64, f64)], x: f64) -> Option<f64> {
    let pair = points.windows(2).find(|pair| x <= pair[1].0).or(points.last_chunk::<2>().map(|pair| &pair[..]))?;
    let ((x0, y0), (x1, y1)) = (pair[0], pair[1]);
    (x1 > x0).then(|| y0 + (y1 - y0) * (x - x0) / (x1 - x0))
}

/// The share of calls that take at most `ms`. Between stated percentiles, the tail falls as a power of the time.
fn share_within(known: &[(f64, f64)], ms: f64) -> f64 {
    let points: Vec<(f64, f64)> = known.iter().map(|(share, ms)| (ms.ln(), (1.0 - share).ln())).collect_vec();
    let stated = known.iter().filter(|(_, limit)| *limit <= ms).map(|(share, _)| *share).fold(0.0, f64::max);
    let inside = stated > 0.0 && known.last().is_some_and(|(_, last)| ms < *last);
    on_line(&points, ms.ln()).filter(|_| inside).map_or(stated, |tail| 1.0 - tail.exp())
}

/// The time within which a share of the calls ends.
fn time_of_share(known: &[(f64, f64)], share: f64) -> f64 {
    let points: Vec<(f64, f64)> = known.iter().map(|(share, ms)| (-(1.0 - share).ln(), ms.ln())).collect_vec();
    on_line(&points, -(1.0 - share).ln()).map_or_else(|| known.last().map_or(0.0, |(_, ms)| *ms), f64::exp)
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for (s, x) in latency(w) {
        let mut own = out.trace();
        let (Some(objective), Some(threshold)) = (own.num(s.objective()), own.num(s.threshold())) else { continue };
        let stated = x.stated().fan_out().is_some();
        let Some(n) = own.take(x.fan_out()).and_then(|n| u32::try_from(n).ok()).filter(|n| stated && *n > 1) else {
            continue;
        };
        let Some(entry) = x.stated().entry_service().as_ref() else { continue };
        // If calls differ in number, the fan-out goes to the service that is called most.
        let made = w.calls_from(entry).filter(|c| c.made_for(x.id));
        let calls = made.filter(|c| *c.stated().r#async() != Some(true)).collect_vec();
        let most = calls.iter().filter_map(|c| *c.stated().per_request()).fold(1.0, f64::max);
        for call in calls.iter().filter(|c| most <= 1.0 || *c.stated().per_request() == Some(most)) {
            let Some(leaf) = call.callee() else { continue };
            let known = percentiles(call);
            let mut t = own.clone();
            let within = known.iter().filter(|(_, ms)| *ms <= threshold).map(|(q, _)| *q).fold(0.0, f64::max);
            let Ok(needed) = leaf_quantile(objective, n) else { continue };
            // A hedged call is slow only if both requests are; the second has the time that its delay leaves.
            let hedged_after = |delay: f64| 1.0 - (1.0 - within) * (1.0 - share_within(&known, threshold - delay));
            let delay = call.stated().hedge().as_ref().and_then(|h| h.after).map(|after| match after {
                Or::A(delay) => delay.get(),
                Or::B(percentile) => time_of_share(&known, percentile.0 / 100.0),
            });
            let twice = hedged_after(time_of_share(&known, 0.95));
            let reached = delay.map_or(within, hedged_after);
            if reached >= needed {
                continue;
            }
            if !known.iter().any(|(_, ms)| *ms >= threshold) {
                t.missing.push(call.latency_owner().field(if known.iter().any(|(q, _)| *q > 0.9) {
                    "latency.p999"
                } else {
                    "latency.p99"
                }));
                out.unjudged(rule, &[s.at, leaf.at], &t);
                continue;
            }
            for (q, ms) in &known {
                let field = match *q {
                    q if q > 0.995 => "latency.p999",
                    q if q > 0.9 => "latency.p99",
                    _ => "latency.p50",
                };
                t.note(call.latency_owner().field(field), Origin::Stated, Shown::Ms(*ms));
            }
            out.report(rule, &[&s.at, &leaf.at], t, |finding| {
                let slow = fan_out_slow(1.0 - reached, n).unwrap_or(1.0);
                let text = phrase!(
                    "with {n} calls to {}, up to {}% of requests take longer than {}, but only {}% may",
                    leaf.id,
                    show_short(slow * 100.0),
                    show_ms(threshold),
                    show_short((1.0 - objective) * 100.0)
                );
                let mut finding = finding
                    .about(text)
                    .condition(format!(
                        "more than {}% of requests must finish within {}",
                        show_short((1.0 - slow) * 100.0),
                        show_ms(threshold)
                    ))
                    .because(x.at.field("fan_out"))
                    .because(call.latency_owner().field("latency.p99"))
                    .fields(["threshold"]);
                if let Some(late) = delay.filter(|delay| *delay >= threshold) {
                    finding = finding.and_says(&phrase!("; a hedged request after {} comes too late", show_ms(late)));
                }
                if twice >= needed {
                    let hedge =
                        table([("after", Value::from("p95")), ("max", Value::from(1)), ("budget", Value::from("5%"))]);
                    finding = finding.fix(
                        1,
                        "hedge slow reads, at most 5% of all calls",
                        vec![set(&call.at, "hedge", hedge)],
                    );
                }
                let fit = if reached > 0.0 { (objective.ln() / reached.ln() + 1e-9).floor() } else { 0.0 };
                if fit >= 1.0 {
                    finding = finding.fix(
                        2,
                        format!("reduce the number of parallel calls to {fit}"),
                        vec![set(&x.at, "fan_out", fit as i64)],
                    );
                }
                finding.advise(phrase!("respond without the slowest calls, or reduce the tail latency of {}", leaf.id))
            });
        }
    }
}
