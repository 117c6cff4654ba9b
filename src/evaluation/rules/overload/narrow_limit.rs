//! OVL-14: a pool, a limiter or load shedding lets less through than the peak load.

use std::cell::OnceCell;

use super::{PLANNED, counted, error_if};
use crate::evaluation::numbers::distance::Farthest;
use crate::evaluation::numbers::sizing::{Occupancy, sizing};
use crate::evaluation::rules::prelude::*;
use crate::model::system::facts::{LimiterView, answers_without};
use crate::model::system::gates::Gate;
use crate::model::system::held::Held;
use crate::model::system::load::{Load, exceeds};

rule!("OVL-14" "limit-below-the-load" Error Justified Overload, "a pool or limiter admits less than the peak load", reads ["D31"], topic Protection, breaks [Load]);

/// For each service, whether it or one behind it is offered more than its capacity or quota.
fn strained(w: &System<'_>) -> Vec<bool> {
    let over = |s: ServiceView<'_>| {
        let load = s.load_peak().unwrap_or_else(|| {
            let callers = w.calls_to(s.id).filter_map(|c| c.offered());
            callers.map(|load| load.peak).sum()
        });
        let in_flight = s.held().map_or(0.0, |held| load * held.ms / 1000.0);
        let full = |l: LimitView<'_>| matches!(*l.stated().limit(), Some(Or::A(most)) if in_flight > most as f64);
        s.rate_limit().is_some_and(|most| load >= most) || w.limits_of(s.id).any(full)
    };
    let mut all: Vec<bool> = w.nodes().map(over).collect_vec();
    w.graph.callees_first().for_each(|link| all[link.from] |= all[link.to]);
    all
}

/// Reports a gate that the load exceeds, and returns whether it does. With `far`, its time is that of those callers.
fn compare(
    rule: &'static Rule,
    out: &mut Out<'_>,
    gate: &Gate,
    far: Option<Farthest>,
    load: &Load,
    harms: impl FnOnce() -> bool,
) -> bool {
    let (each, copies) = (gate.each_per_s(), gate.copies);
    // Work that no caller waits for catches up between the peaks.
    if !load.awaited && !exceeds(load.average, each * copies.least) {
        return false;
    }
    let mut t = gate.trace.clone();
    let (rate, instances) = match (load.beyond(each * copies.most, &mut t), copies.open) {
        (Some(rate), _) => (rate, copies.most),
        (None, Some(field)) => {
            let Some(rate) = load.beyond(each * copies.least, &mut t) else { return false };
            t.wait_for(field);
            (rate, copies.least)
        }
        (None, None) => return false,
    };
    out.report_at(error_if(harms()), rule, &[&gate.at.field("")], t, |finding| {
        let (passes, needed) = (per_s(each * instances), rate / each * gate.limit);
        let shared =
            if instances > 1.0 { format!("{} allow", counted(instances, "instance")) } else { "the limit is".into() };
        let finding = finding.because(gate.at).condition(match copies.open.filter(|_| instances < copies.most) {
            Some(field) if field.field == "scope" => "all instances share the limit".to_owned(),
            Some(_) => format!("fewer than {} run", counted((rate / each).ceil(), "instance")),
            None => format!("the rate that reaches it is above {passes}"),
        });
        let raised = load.peak / each * gate.limit / copies.least / PLANNED;
        let Some(ms) = gate.held_ms else {
            let text = format!("{} arrive at the peak, but {shared} {passes}", per_s(rate));
            return finding.about(text).set(
                0,
                format!("raise the limit to {}", per_s_at_least(raised)),
                "limit",
                per_s_at_least(raised),
            );
        };
        let (place, share, shared) = match far.filter(|_| instances > 1.0) {
            Some(far) => ("in the farthest region, ", far.share, "its instances allow".to_owned()),
            None => ("", 1.0, shared),
        };
        let text = format!(
            "{place}{} x {} are {} requests in flight, but {shared} {}. At most {} succeed",
            per_s(share * rate),
            show_ms(ms),
            show_short(share * needed),
            Amount::Count(share * gate.limit * instances),
            per_s(share * each * instances)
        );
        let raised = raised.ceil() as i64;
        let each = if instances > 1.0 { " on each instance" } else { "" };
        finding
            .about(text)
            .set(0, format!("allow {raised} requests in flight{each}"), gate.at.field, raised)
            .advise("shorten the requests, or add instances")
    });
    true
}

/// Requests that wait for a server count against a limiter, too.
fn queued(rule: &'static Rule, out: &mut Out<'_>, l: &LimiterView<'_>, gate: &Gate) {
    let Some(s) = l.stated().on().as_ref().and_then(|on| l.system().service(on)) else { return };
    let Some(inside) = out.figure(rule, "D31", "inside", &s.at).filter(|_| gate.held_ms.is_some()) else { return };
    let allowed = gate.limit * gate.copies.most;
    let Some(count) = inside.amount.number().filter(|n| inside.target.is_some() && exceeds(*n, allowed)) else {
        return;
    };
    let mut t = gate.trace.clone();
    t.extend(&inside.trace);
    out.report_at(Severity::Warn, rule, &[&l.at], t, |finding| {
        let raised = (count / gate.copies.least / PLANNED).ceil() as i64;
        finding
            .about(format!("with queueing, {} requests are in flight, but the limit is {allowed}", show_short(count)))
            .fields(["limit"])
            .condition(format!("more than {allowed} requests are in flight at the peak"))
            .set(0, format!("allow {raised} requests in flight"), "limit", raised)
    });
}

fn shedding(rule: &'static Rule, shed: &ShedView<'_>, out: &mut Out<'_>) {
    let (Some(on), Some(starts)) = (shed.stated().on(), *shed.stated().threshold()) else { return };
    let Some(s) = shed.system().service(on).filter(|_| *shed.stated().kind() != Some(ShedKind::None)) else { return };
    if s.stated().util_peak().is_none() && s.stated().capacity().is_none() || s.admitted().is_some_and(|l| l.limited) {
        return;
    }
    let mut t = out.trace();
    t.take(shed.threshold());
    // From 100% on, OVL-02 reports the same values.
    let Some((peak, _)) = s.take_utilisation(&mut t).filter(|(u, _)| exceeds(*u, starts.get()) && *u < 1.0) else {
        return;
    };
    out.report_at(Severity::Warn, rule, &[&shed.at], t, |finding| {
        let (starts, peak) = (Amount::Share(starts.get()), Amount::Share(peak));
        finding
            .about(phrase!("shedding starts at {starts} utilisation, but {} reaches {peak} at every peak", s.id))
            .fields(["threshold"])
            .because(s.at.field("capacity"))
            .condition(phrase!("the peak utilisation of {} is above {starts}", s.id))
            .advise(phrase!("add capacity to {}, or raise the threshold", s.id))
    });
}

/// A limit on the requests in flight, with the time that its row in the table of capacity has.
fn timed(w: &System<'_>, gate: Gate) -> Gate {
    if gate.held_ms.is_none() {
        return gate;
    }
    Gate { held_ms: sizing(w).usual_ms(gate.at).or(gate.held_ms), ..gate }
}

/// The pool of a call during the worst slowdown of its callee that has a stated magnitude, and that users must not notice.
fn slowed_pool(c: &CallView<'_>) -> Option<Gate> {
    let (w, callee) = (c.system(), c.callee()?);
    let mut worst: Option<Held> = None;
    for Occupancy { failure, ms } in sizing(w).occupancy(c.at.field("max_concurrency")) {
        let Some(failure) = failure.and_then(|at| w.failure(at.name())) else { continue };
        let is_stated = failure.stated().magnitude().is_some() && failure.is_expected_of(&callee.at);
        if is_stated && worst.as_ref().is_none_or(|known| *ms > known.ms) {
            let mut trace = Provenance::new();
            trace.note(failure.at.field("mode"), Origin::Stated, Shown::Word(FailureMode::DepSlow.word()));
            trace.mention(c.timeout());
            worst = Some(Held { ms: *ms, trace });
        }
    }
    c.pool_held(&worst?)
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for c in w.calls().filter(|c| c.stated().max_concurrency().is_some()) {
        // A limiter on the same call acts before the pool.
        let (Some(mut load), Some(callee)) = (c.offered().cloned(), c.callee()) else { continue };
        c.limiters().filter_map(|l| l.gate()).for_each(|gate| load.pass(&gate));
        let needed = || w.stated().call().get(c.id).is_none_or(|call| !answers_without(call));
        let pools = c.pool().map(|pool| timed(w, pool)).into_iter().chain(slowed_pool(&c)).collect_vec();
        if !pools.iter().any(|pool| compare(rule, out, pool, Farthest::of(&c, &[]), &load, needed))
            && pools.is_empty()
            && load.proven > 0.0
            && c.max_concurrency().origin == Origin::Stated
        {
            let missing = vec![callee.at.field("latency.p50")];
            out.unjudged(rule, &[c.at], &Provenance { missing, ..Provenance::new() });
        }
    }
    let strain = OnceCell::new();
    for l in w.limiters() {
        let (Some(on), Some(gate)) = (l.stated().on(), l.gate()) else { continue };
        let gate = timed(w, gate);
        let Some(load) = w.service(on).map_or_else(|| w.call(on)?.offered(), |s| s.offered()) else { continue };
        // A limiter that keeps a service within its capacity or quota rejects by design.
        let harms = || {
            let behind = w.service_behind(on).and_then(|s| w.graph.index.get(s.id).copied());
            let protects = behind.is_some_and(|place| strain.get_or_init(|| strained(w))[place]);
            let optional = w.stated().call().get(&on.id).is_some_and(answers_without);
            !protects && !optional && *l.stated().kind() != Some(LimiterKind::AdaptiveGradient)
        };
        if !compare(rule, out, &gate, None, load, harms) {
            queued(rule, out, &l, &gate);
        }
    }
    w.sheds().for_each(|shed| shedding(rule, &shed, out));
}
