//! SLO-17: the path of a request takes longer than its latency objective.

use crate::evaluation::numbers::achievable::{SlowService, percentile_for};
use crate::evaluation::numbers::latency::objective::{Deciding, Floors, floors};
use crate::evaluation::rules::prelude::*;
use crate::model::system::load::exceeds;
use crate::model::system::timing::Reading;
use crate::text::number::{rounded, show_number};

rule!(
    "SLO-17" "path-slower-than-objective" Error Justified Latency, "a request takes longer than its latency objective",
    suppressed_by ["SLO-04", "SLO-11"], topic Objectives, breaks [Objective],
    headline "a request takes longer than the objective `{part}` allows"
);

/// An estimate counts from this multiple of the threshold.
const ESTIMATE_ERROR: f64 = 1.15;

/// The unstated fact without which a time is not proven.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Doubt {
    None,
    Defaults,
    Order,
    /// The times between and beyond the stated percentiles.
    Shape,
}

fn check(rule: &'static Rule, slo: &SloView<'_>, out: &mut Out<'_>) {
    let (Some(floors), Some(threshold), w) = (floors(slo), slo.stated().threshold().map(Span::get), slo.system())
    else {
        return;
    };
    // PRM-02 and SLO-11 report a single service whose tail is too long.
    if !exceeds(floors.proven.median_ms, threshold) && SlowService::of(slo).is_some() {
        return;
    }
    let Some((slow, doubt)) = too_slow(slo, floors, threshold) else { return };
    let mut t = if doubt == Doubt::None { slow.inputs.stated.clone() } else { slow.trace() };
    let Some(objective) = t.mention(slo.objective()).map(Fraction::get) else { return };
    if doubt == Doubt::Shape {
        let entry = slo
            .stated()
            .workload()
            .as_ref()
            .and_then(|id| w.service(w.workload(id)?.stated().entry_service().as_ref()?));
        let Some(measured) = entry.map(|entry| percentile_for(&entry, objective).2).filter(|own| !own.stated()) else {
            return;
        };
        t.wait_for(measured.at);
    }
    t.take(slo.threshold());
    out.report(rule, &[&slo.at], t, |finding| {
        let condition = match doubt {
            Doubt::Order => "the calls run one after the other",
            Doubt::Shape => "the times are lognormal through their stated percentiles",
            Doubt::None | Doubt::Defaults => "the round trips are as long as their defaults",
        };
        // The time is a lower bound, so the threshold needs some room above it.
        let room = rounded_up(1.5 * slow.ms);
        let slow = if doubt == Doubt::Shape { slow } else { slow.beyond(threshold) };
        let text = phrase!("{}: {}", miss(&slow, doubt, objective, threshold), slow.cause(w));
        faster(finding.about(text).fields(["threshold"]).condition(condition), w, &slow).set(
            0,
            format!("raise the threshold to {room}"),
            "threshold",
            room.to_string(),
        )
    });
}

/// The first reading that exceeds the threshold, the most certain one first.
fn too_slow(slo: &SloView<'_>, floors: &Floors, threshold: f64) -> Option<(Deciding, Doubt)> {
    for (bound, doubt) in
        [(&floors.proven, Doubt::None), (&floors.least, Doubt::Defaults), (&floors.sequential, Doubt::Order)]
    {
        if exceeds(bound.ms, threshold) {
            return Some((bound.clone(), doubt));
        }
    }
    if !floors.are_known() {
        return None;
    }
    let estimate = Deciding::new(slo, Reading::SHORT)?;
    exceeds(estimate.ms, ESTIMATE_ERROR * threshold).then_some((estimate, Doubt::Shape))
}

/// The time against the threshold.
fn miss(slow: &Deciding, doubt: Doubt, objective: f64, threshold: f64) -> Phrase {
    let from = slow.region.map_or_else(Phrase::new, |region| phrase!(" from {region}"));
    let (time, threshold) = (show_ms(slow.ms), show_ms(threshold));
    if doubt == Doubt::Shape {
        let (level, time) = (show_number(100.0 * objective), show_ms(rounded(slow.ms, 2)));
        phrase!("the p{level} of a request is about {time}, but the threshold is {threshold}")
    } else if slow.is_median {
        phrase!("the median request{from} takes at least {time}, but the threshold is {threshold}")
    } else if slow.share >= 1.0 - 1e-9 {
        phrase!("requests{from} take at least {time}, but the threshold is {threshold}")
    } else {
        let (share, allowed) = (percent(slow.share), percent(1.0 - objective));
        let who = if from.is_empty() { Phrase::new() } else { phrase!(" come{from} and") };
        phrase!("{share} of the requests{who} take at least {time}, but only {allowed} may exceed {threshold}")
    }
}

/// Adds the fixes that shorten the largest part of the time.
fn faster(mut finding: Finding, w: &System<'_>, slow: &Deciding) -> Finding {
    let Some((call, caller, callee)) =
        slow.slowest_call().and_then(|n| w.call_at(n)).and_then(|c| Some((c.clone(), c.caller()?, c.callee()?)))
    else {
        return finding.advise(match slow.region {
            Some(region) => phrase!("serve the clients in {region} from a region near them, with their data"),
            None => phrase!("run independent calls in parallel, or respond without the slowest"),
        });
    };
    if let (Some(here), Some(there)) = (caller.stated().placement(), callee.stated().placement())
        && here.iter().all(|a| there.iter().all(|b| region_of(a) != region_of(b)))
    {
        let zones = Value::Array(there.iter().map(|zone| zone.id.text().into()).collect_vec());
        finding = finding.fix(
            3,
            phrase!("run {} in the region of {}", caller.id, callee.id),
            vec![set(&caller.at, "placement", zones)],
        );
    }
    if call.stated().per_request().is_some_and(|n| n > 1.0) && *call.stated().parallel() != Some(true) {
        let words = phrase!("make the calls to {} in parallel, or as one batch", callee.id);
        finding = finding.fix(2, words, vec![set(&call.at, "parallel", true)]);
    }
    finding.because(call.at.field("per_request"))
}
