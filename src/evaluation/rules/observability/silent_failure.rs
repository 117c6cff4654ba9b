//! OBS-03: a tolerated failure would not be detected.

use foldhash::HashSet;

use crate::evaluation::rules::prelude::*;

rule!("OBS-03" "silent-failure" Error Justified Review, "a tolerated failure would not be detected", topic Undetected);

/// Returns the metric that detects a failure mode: expression, entry of the metrics catalogue, alert threshold. Not
/// every design has voters or leaders.
fn detector(mode: FailureMode, w: &System<'_>) -> (&'static str, &'static str, &'static str) {
    use FailureMode as M;
    let some = |is: fn(Scheme) -> bool| w.datasets().any(|d| d.replication().scheme().value.is_some_and(is));
    match mode {
        M::ProcessCrash | M::OsCrash | M::NodeLoss | M::MembershipChange if !some(Scheme::is_consensus) => {
            ("under_replicated_groups", "K31", "above 0 for 15min")
        }
        M::PartitionFull if !some(Scheme::has_leader) => ("replica_lag p99", "K15", "above the staleness bound"),
        M::ProcessCrash | M::OsCrash | M::NodeLoss | M::MembershipChange => {
            ("voters_alive - majority", "K14", "0: the next loss is an outage")
        }
        M::ZoneLoss | M::PowerLoss | M::RegionLoss => {
            ("utilisation by zone", "K10", "the remaining zones would exceed 90%")
        }
        M::DiskLoss => ("under_replicated_groups", "K31", "above 0 for 15min"),
        M::DiskStall => ("fsync_p99", "K17", "above the heartbeat"),
        M::BitRot | M::Byzantine => ("rows that differ between replicas", "K18", "above 0 twice"),
        M::PartitionFull => ("leaderless_seconds", "K12", "twice the failover time"),
        M::PartitionPartial => ("leader_changes per hour", "K11", "above 3"),
        M::LinkSlow => ("replica_lag p99", "K15", "above the staleness bound"),
        M::MsgDup | M::MsgReorder => ("dedup hits after the window", "K27", "above 0"),
        M::ClockStep | M::ClockDrift => ("clock_offset", "K20", "half of the bound"),
        M::ProcessPause => ("longest pause", "K21", "half of the lease margin"),
        M::MsgLoss | M::DnsFail | M::DepSlow => ("timeouts over errors", "K06", "above 50%"),
        M::DepDown => ("seconds a breaker is open", "K05", "above 5min"),
        M::Overload => ("goodput over throughput", "K02", "below 0.9 for 5min"),
        M::ConfigPush | M::OperatorError => ("burn rate over 1h and 5min", "K01", "14.4"),
    }
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let alerted: HashSet<&str> =
        w.stated().alert().values().filter_map(|a| a.metric.as_ref().map(|m| m.id.as_ref())).collect();
    for f in w.failures() {
        let mut t = out.trace();
        let Some(mode) = t.take(f.mode()) else { continue };
        if !matches!(t.take(f.stance()), Some(Stance::TolerateTransparent | Stance::TolerateDegraded)) {
            continue;
        }
        let detects = |m: &Metric| m.detects.elements().any(|x| x.id == *f.id);
        let found = w.stated().metric().iter().filter(|(_, m)| detects(m)).map(|(id, _)| *id).collect_vec();
        if found.iter().any(|id| alerted.contains(id.as_ref())) {
            continue;
        }
        out.report(rule, &[&f.at], t, |finding| {
            let (expr, entry, threshold) = detector(mode, w);
            let mode = mode.in_prose();
            let mut edits = Vec::new();
            let (metric, text, words) = if let Some(id) = found.first() {
                let text = phrase!("{mode} ({}) is visible in metric.{id}, but no alert uses it", f.at);
                (id.to_string(), text, format!("add an alert: {threshold}"))
            } else {
                let metric = format!("sees-{}", f.id);
                let path = format!("metric.{metric}");
                edits.push(Edit::set(format!("{path}.expr"), expr));
                edits.push(Edit::set(format!("{path}.catalogue"), entry));
                edits.push(Edit::set(format!("{path}.detects"), Value::Array(vec![f.id.as_ref().into()])));
                let text = phrase!("{mode} ({}) would not be detected: no metric covers it", f.at);
                (metric, text, format!("add a metric and an alert: {expr} ({entry}), {threshold}"))
            };
            let alert = format!("on-{}", f.id);
            let path = format!("alert.{alert}");
            edits.push(Edit::set(format!("{path}.metric"), metric.as_str()));
            if let Some(slo) = w.slos().next() {
                edits.push(Edit::set(format!("{path}.slo"), slo.id.as_ref()));
            }
            edits.push(Edit::set(format!("{path}.threshold"), threshold));
            edits.push(Edit::set(format!("{path}.severity"), "ticket"));
            let free = is_id(&metric)
                && is_id(&alert)
                && !w.stated().alert().contains_key(alert.as_str())
                && (!found.is_empty() || !w.stated().metric().contains_key(metric.as_str()));
            let mut finding = finding.says(text).fields(["stance"]);
            for id in &found {
                finding = finding.because(FieldRef::entity("metric", id).field("detects"));
            }
            if free { finding.fix(1, words, edits) } else { finding.advise(words) }
        });
    }
}
