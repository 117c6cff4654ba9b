//! SLO-14: detecting a failure and moving the traffic takes more than the error budget.

use super::availability;
use crate::evaluation::rules::prelude::*;
use crate::model::system::load::exceeds;

rule!("SLO-14" "failover-of-traffic-too-slow" Error Justified Outage, "detection and DNS TTL exceed the error budget", topic Objectives, breaks [Objective]);

/// The datasets of a workload that are stated to have one leader for all their data.
fn led<'a>(x: &WorkloadView<'a>) -> Vec<DatasetView<'a>> {
    let all = x.datasets().value.unwrap_or_default();
    let one_leader = |d: &DatasetView<'_>| {
        d.replication().stated().scheme().is_some_and(Scheme::has_leader) && d.partitioning().shards().value == Some(1)
    };
    all.iter().filter_map(|d| x.system().dataset(d)).filter(one_leader).collect_vec()
}

/// The stated detection time of a failure, else the longest one of the leaders that it takes along.
fn detection(f: &FailureView<'_>, x: &WorkloadView<'_>) -> (f64, FieldRef) {
    let own = (f.stated().detect().map_or(0.0, Span::get), f.at.field("detect"));
    let struck = |d: &DatasetView<'_>| *f.stated().mode() == Some(FailureMode::RegionLoss) || f.names(&d.at);
    let leaders = if f.stated().detect().is_some() { Vec::new() } else { led(x) };
    let times = leaders.into_iter().filter(struck).map(|d| d.replication().failover_detect()).filter(Known::stated);
    times.filter_map(|known| Some((known.value?.get(), known.at))).max_by(|a, b| a.0.total_cmp(&b.0)).unwrap_or(own)
}

/// The share of a workload's requests that fail until traffic has moved, and whether DNS moves it.
fn exposure(f: &FailureView<'_>, x: &WorkloadView<'_>, t: &mut Provenance) -> Option<(f64, bool)> {
    use FailureMode as M;
    let w = f.system();
    let entry = x.stated().entry_service().as_ref().and_then(|s| w.service(s));
    let one_region = w.stated().region().len() < 2;
    match (*f.stated().mode())? {
        M::RegionLoss => {
            let shares = x.stated().client_regions().as_ref();
            let most = shares.and_then(|all| all.0.values().map(|share| share.get()).reduce(f64::max));
            if let Some(share) = most {
                t.note(x.at.field("client_regions"), Origin::Stated, Shown::Share(share));
            }
            Some((most.unwrap_or(1.0), true))
        }
        M::NodeLoss | M::OsCrash | M::ProcessCrash | M::ZoneLoss if led(x).iter().any(|d| f.names(&d.at)) => {
            Some((1.0, true))
        }
        M::ZoneLoss => {
            let zones = entry.filter(|s| f.strikes(&s.at))?.zones(t)?.len();
            (zones > 1).then(|| (1.0 / zones as f64, one_region))
        }
        M::NodeLoss | M::OsCrash | M::ProcessCrash | M::PowerLoss => {
            let entry = entry.filter(|s| f.is_expected_of(&s.at) && s.stated().replicas().is_some())?;
            Some((1.0 / t.take(entry.replicas())? as f64, one_region && f.names(&entry.at)))
        }
        M::DepDown => entry.filter(|s| f.names(&s.at)).map(|_| (1.0, true)),
        _ => None,
    }
}

/// The stated time for which clients keep an old address.
fn dns_ttl(w: &System<'_>, t: &mut Provenance) -> Option<f64> {
    let topology = w.topology();
    let dns = topology.traffic_steering_kind().value == Some(TrafficSteeringKind::Dns);
    Some(topology.traffic_steering_ttl()).filter(|ttl| dns && ttl.stated()).and_then(|ttl| t.num(ttl))
}

/// The cost of one kind of failure within the window of an objective.
struct Cost<'a> {
    failure: FailureView<'a>,
    detect: f64,
    detect_at: FieldRef,
    ttl: f64,
    /// Share of requests times events in the window.
    weight: f64,
    /// Time in which requests fail, for one event, ms.
    outage: f64,
    trace: Provenance,
}

fn cost<'a>(f: FailureView<'a>, s: &SloView<'_>, x: &WorkloadView<'_>, window: f64) -> Option<Cost<'a>> {
    let mut t = Provenance::new();
    t.take(f.stance()).filter(|stance| matches!(stance, Stance::TolerateTransparent | Stance::TolerateDegraded))?;
    let (share, steered) = exposure(&f, x, &mut t)?;
    let share = if *s.stated().accounting() == Some(SloAccounting::TimeBased) { 1.0 } else { share };
    let (detect, detect_at) = detection(&f, x);
    if detect > 0.0 {
        t.note(detect_at, Origin::Stated, Shown::Ms(detect));
    }
    let ttl = steered.then(|| dns_ttl(f.system(), &mut t)).flatten().unwrap_or(0.0);
    let lasts = [f.duration_p99(), f.duration_p50()].into_iter().find(Known::stated).and_then(|known| t.num(known));
    let events =
        Some(f.rate()).filter(Known::stated).and_then(|rate| t.num(rate)).map_or(1.0, |rate| rate * window / 1000.0);
    let outage = (detect + ttl).min(lasts.unwrap_or(f64::MAX));
    Some(Cost { failure: f, detect, detect_at, ttl, weight: share * events.max(1.0), outage, trace: t })
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for (s, x) in availability(w) {
        let mut t = out.trace();
        let (Some(objective), Some(window)) = (t.num(s.objective()), t.num(s.window())) else { continue };
        let budget = (1.0 - objective) * window;
        let costs =
            w.failures().filter_map(|f| cost(f, &s, &x, window)).filter(|c| exceeds(c.outage * c.weight, budget));
        let Some(c) = costs.max_by(|a, b| (a.outage * a.weight).total_cmp(&(b.outage * b.weight))) else { continue };
        t.extend(&c.trace);
        out.report(rule, &[&s.at], t, |mut finding| {
            let (ttl_at, detect_at) = (FieldRef::single("topology", "traffic_steering.ttl"), c.detect_at);
            let (mut parts, mut words, mut edits) = (Vec::new(), Vec::new(), Vec::new());
            // Each of the two times gets a quarter of the budget.
            let allowed = budget / c.weight / 4.0;
            for (ms, name, at) in [(c.ttl, "DNS TTL", ttl_at), (c.detect, "detection", detect_at)] {
                if ms > 0.0 {
                    parts.insert(0, format!("{name} {}", show_ms(ms)));
                    finding = finding.because(at);
                }
                if ms > allowed {
                    let shorter = round_span(allowed.min(60_000.0), false);
                    words.push(format!("{name} to {shorter}"));
                    edits.push(Edit::set(at.to_string(), shorter));
                }
            }
            let used = c.outage * c.weight;
            finding
                .about(phrase!(
                    "{} costs {} of downtime ({}), but the error budget is {} in {}",
                    c.failure.id,
                    show_ms(used),
                    parts.join(" + "),
                    show_ms(budget),
                    show_ms(window)
                ))
                .fields(["objective"])
                .condition(format!("the failure is tolerated and the error budget is below {}", show_ms(used)))
                .fix(1, format!("shorten {}", words.join(" and ")), edits)
                .advise("steer traffic with anycast or a load balancer, which clients do not cache")
        });
    }
}
