//! PRT-07: rebuilding a node takes too long or is not throttled.

use crate::evaluation::rules::prelude::*;
use crate::formulas::rebalance;

rule!("PRT-07" "slow-or-unthrottled-rebuild" Warn Justified Data, "rebuilding a node takes too long or is not throttled", topic Partitioning);

/// Highest probability of a second loss during a rebuild.
const SECOND: f64 = 0.01;

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let p = d.partitioning();
    let Some(raw) = d.stated().partitioning().as_ref().filter(|p| p.nodes.is_some() || p.rebalance.is_some()) else {
        return;
    };
    let mut t = out.trace();
    let unthrottled = raw.rebalance.as_ref().is_some_and(|r| matches!(r.throttle, Some(Or::B(_))));
    let throttle = p.rebalance_throttle();
    let (Some(speed), Some(parallel)) = (t.take(throttle), t.take(p.rebalance_max_parallel())) else { return };
    // Without a throttle, the times are those of the default, which the first fix sets.
    let default = 50e6;
    let speed = if let Or::A(speed) = speed { speed.get() } else { default };
    let (size, nodes) = (t.num(d.size()), t.take(p.nodes()));
    let per_node = size.zip(nodes).map(|(s, n)| s / n as f64);
    let time = |parallel| per_node.and_then(|bytes| rebalance::duration_ms(bytes, speed, parallel).ok());
    if !unthrottled && per_node.is_none() {
        out.unjudged(rule, std::slice::from_ref(&d.at), &t);
        return;
    }
    // Probability that another node fails during a rebuild.
    let others = nodes.map_or(0, |n| n.saturating_sub(1)) as f64;
    let rate =
        d.system().failure_of(&[FailureMode::NodeLoss, FailureMode::DiskLoss], &d.at).and_then(|f| t.num(f.rate()));
    let chance = |ms: f64| rate.map(|rate| -f64::exp_m1(-rate * others * ms / 1000.0));
    let now = time(parallel);
    let risk = now.and_then(|ms| Some((ms, chance(ms)?))).filter(|(_, p)| *p > SECOND);
    if !unthrottled && risk.is_none() {
        return;
    }
    if unthrottled {
        t.settle();
    }
    out.report(rule, &[&d.at], t, |finding| {
        let (mut parts, mut words, mut edits) = (Vec::new(), Vec::new(), Vec::new());
        if unthrottled {
            parts.push("rebuilds without a throttle take capacity from user traffic".to_owned());
            edits.push(set(&d.at, "partitioning.rebalance.throttle", "50 MB/s"));
            words.push("throttle rebuilds to 50 MB/s".to_owned());
        }
        if let Some((ms, p)) = risk {
            parts.push(format!(
                "rebuilding a node takes {}, and a second node fails meanwhile in {}% of cases",
                show_ms(ms),
                show_short(p * 100.0)
            ));
        }
        let enough = risk.is_none()
            || (parallel + 1..=1024).find(|n| time(*n).and_then(chance).is_none_or(|p| p <= SECOND)).is_some_and(|n| {
                edits.push(set(&d.at, "partitioning.rebalance.max_parallel", whole(n)));
                words.push(format!("rebuild from {n} sources in parallel"));
                true
            });
        let finding = finding
            .about(parts.join("; "))
            .condition(format!("a second node fails during more than {}% of rebuilds", show_short(SECOND * 100.0)))
            .fields(["partitioning.rebalance.throttle", "partitioning.rebalance.max_parallel"]);
        if enough {
            finding.fix(0, words.join(" and "), edits)
        } else {
            finding.advise("use smaller nodes, or one more replica")
        }
    });
}
