//! PRM-01: a part does not survive a failure that the brief tolerates.

use crate::evaluation::numbers::served::{Harm, tolerance::tolerance};
use crate::evaluation::rules::overload::PLANNED;
use crate::evaluation::rules::prelude::*;
use crate::order::Order;
use crate::text::number::whole_percent;

rule!("PRM-01" "tolerated-failure-stops-requests" Error Justified Outage, "a tolerated failure stops requests", topic Failover,
    headline "a tolerated failure stops requests at {part}"; looks_back);

/// The rules that have reported each entity, each with its grade.
type Earlier = foldhash::HashMap<FieldRef, Vec<(&'static Rule, Grade)>>;

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let mut harms: Vec<(FailureView<'_>, &Harm)> = Vec::new();
    for failure in w.failures() {
        harms.extend(tolerance(&failure).iter().flat_map(|found| &found.harms).map(|harm| (failure.clone(), harm)));
    }
    let mut earlier = Earlier::default();
    for finding in out.so_far(rule).filter(|finding| !finding.rule().breaks.is_empty()) {
        for at in finding.at() {
            earlier.entry(*at).or_default().push((finding.rule(), finding.grade()));
        }
    }
    let harms = harms.iter().filter(|own| !is_reported(own, &harms, &earlier));
    let mut harms = harms.cloned().collect_vec();
    // One finding for each part: that of its most certain harm, in the smallest failure that does it.
    harms.order_by_key(|(failure, harm)| (!harm.trace.is_proven(), !harm.is_outage, harm.is_hidden, size(failure)));
    let mut reported = foldhash::HashSet::default();
    for first @ (failure, harm) in &harms {
        let Some(kind) = size(failure) else { continue };
        if !reported.insert(harm.at) {
            continue;
        }
        let mut t = harm.trace.clone();
        t.take(failure.stance());
        let severity = if harm.is_outage { Severity::Error } else { Severity::Warn };
        out.report_at(severity, rule, &[&harm.at], t, |finding| {
            let mode = failure.event();
            let stance = if matches!(harm.field.field, "rto" | "detect" | "traffic_steering.ttl") {
                "invisible, unless an RTO allows that time"
            } else {
                "tolerated"
            };
            let finding = finding.says(phrase!("{}, but {mode} must be {stance}{}", harm.text, further(first, &harms)));
            let finding = finding.because(harm.field).because(failure.at.field("stance"));
            let finding = match harm.field.field {
                "placement" | "replication.placement" => placed(finding, w, harm, kind),
                "replication.failover.mode" => {
                    finding.set(3, "fail over automatically", "replication.failover.mode", "auto")
                }
                "rto" => with_rto(finding, w, harm),
                "capacity" => finding.advise("add capacity for that load"),
                "limit" | "max_concurrency" | "crashes_at" => with_larger_pool(finding, w, harm)
                    .advise("shorten or limit the calls that wait, or allow more threads or connections"),
                "readiness.depends_on" | "liveness.depends_on" => {
                    finding.fix(0, "probe only the instance itself", vec![Edit::unset(harm.field.to_string())])
                }
                "timeout" | "" => finding.advise("let each call give up before its caller does"),
                "traffic_steering.ttl" => finding.advise("shorten the TTL, or steer with anycast or a load balancer"),
                "replication.failover.arbiter" => finding
                    .advise("let the leader go on while it reaches all its replicas (`failsafe_mode` in Patroni)"),
                "detect" => finding.advise("check the health of instances more often"),
                field if field.starts_with("node_capacity") => {
                    finding.advise("use larger nodes, or spread that load over more of them")
                }
                field if field.starts_with("partitioning") => finding.advise("add shards or nodes for that load"),
                "fallback" => finding.set(2, "respond without the callee while it is down", "fallback", "degrade"),
                "dlq" => finding.set(2, "keep failed messages in a dead-letter queue", "dlq", true),
                "max_age" | "bound" | "retention" => finding.advise("keep messages for longer than the outage"),
                _ => finding.advise("add replicas, so that enough remain"),
            };
            finding.fix(
                0,
                format!("accept that requests fail after {mode}"),
                vec![set(&failure.at, "stance", "fail_stop")],
            )
        });
    }
}

fn size(failure: &FailureView<'_>) -> Option<PromiseKind> {
    failure.stated().mode().map(PromiseKind::of_failure)
}

/// Whether an earlier rule has reported the cause of a harm.
fn is_reported(own: &(FailureView<'_>, &Harm), all: &[(FailureView<'_>, &Harm)], earlier: &Earlier) -> bool {
    let (failure, harm) = own;
    let Some(findings) = earlier.get(&harm.at) else { return false };
    // A part that one lost machine stops does not survive a larger loss either, and one that is overloaded, none.
    let mut kinds = vec![PromiseKind::Load];
    kinds.extend(size(failure));
    let is_milder = |(other, milder): &(FailureView<'_>, &Harm)| {
        milder.at == harm.at && milder.lacks > harm.lacks && size(other) == Some(PromiseKind::MachineLoss)
    };
    if !all.iter().any(is_milder) {
        kinds.push(PromiseKind::MachineLoss);
    }
    let least = if harm.trace.is_proven() { Grade::Warning } else { Grade::Open };
    findings.iter().any(|(rule, grade)| {
        *grade <= least && rule.breaks.iter().any(|kind| kinds.contains(kind)) && rule.topic.explains(harm.lacks)
    })
}

/// The proven harms to the same part that have another cause or need only a smaller failure, as further sentences.
fn further(first: &(FailureView<'_>, &Harm), all: &[(FailureView<'_>, &Harm)]) -> Phrase {
    let mut told = vec![(first.1.lacks, size(&first.0))];
    let mut text = Phrase::new();
    for (failure, harm) in all {
        let is_told = told.iter().any(|(lacks, told)| *lacks == harm.lacks && *told <= size(failure));
        if harm.at == first.1.at && harm.trace.is_proven() && !is_told {
            told.push((harm.lacks, size(failure)));
            text += &phrase!(". Also, {}", harm.text);
        }
    }
    text
}

/// Adds the fix that spreads a part over the zones or regions of the brief.
fn placed(finding: Finding, w: &System<'_>, harm: &Harm, kind: PromiseKind) -> Finding {
    let regions = crate::evaluation::rules::quorum::place::regions(w);
    let (places, name) = match kind {
        PromiseKind::ZoneLoss => (regions.into_iter().flatten().map(|zone| vec![zone]).collect_vec(), "zones"),
        _ => (regions, "regions"),
    };
    let hosted =
        w.dataset(harm.at.name()).filter(|d| d.at == harm.at && d.is_opaque() && d.replication().idle_standbys() > 0);
    if hosted.is_some() && kind != PromiseKind::ZoneLoss {
        return finding.advise(crate::evaluation::rules::quorum::place::BEYOND_STANDBY);
    }
    let replicas =
        harm.at.id.filter(|_| harm.at.kind == "dataset").and_then(|id| w.dataset(&id)?.replication().n().value);
    let n = replicas.map_or(places.len(), |n| usize::try_from(n).unwrap_or(0));
    let zones = crate::evaluation::rules::quorum::place::round_robin(&places, n);
    if places.len() < 2 || n < 2 {
        return finding.advise(format!("run it in several {name}"));
    }
    let words = phrase!("place it in several {name}: {}", zones.iter().map(Named).joined(", "));
    finding.set(3, words, harm.field.field, Value::Array(zones.into_iter().map(Value::from).collect_vec()))
}

/// Adds the fix for a pool that is too small for calls which all end.
fn with_larger_pool(finding: Finding, w: &System<'_>, harm: &Harm) -> Finding {
    let pool = w.limits().find(|l| l.limit().at == harm.field && *l.stated().kind() == Some(ResourceLimitKind::Pool));
    let size = w.used().get(&harm.field.to_string()).and_then(|size| size.as_integer());
    let (Some(size), Some(times)) = (size, harm.overuse.filter(|times| times.is_finite())) else { return finding };
    if pool.is_none() && harm.field.field != "max_concurrency" {
        return finding;
    }
    let size = (size as f64 * times / PLANNED).ceil() as i64;
    let is_of_each = pool.is_none_or(|l| *l.stated().scope() == Some(LimitScope::Instance));
    let whose = if is_of_each { " of each instance" } else { "" };
    let words = format!("raise the pool{whose} to {size}, for at most {} utilisation", whole_percent(PLANNED));
    finding.fix(1, words, vec![Edit::set(harm.field.to_string(), size)])
}

fn with_rto(finding: Finding, w: &System<'_>, harm: &Harm) -> Finding {
    let time = harm.at.id.and_then(|id| {
        crate::evaluation::numbers::failover::takeover(w, &w.dataset(&id)?, &mut Provenance::new())?.ok()
    });
    let Some(rto) = time.map(|time| rounded_up(1.5 * time.longest)) else { return finding };
    finding.set(0, format!("accept the interruption with an RTO of {rto}"), "rto", rto.to_string())
}
