//! SLO-17: the path of a request takes longer than its latency objective.

use crate::evaluation::numbers::latency::objective::{Deciding, floors};
use crate::evaluation::rules::prelude::*;
use crate::model::system::load::exceeds;

rule!(
    "SLO-17" "path-slower-than-objective" Error Justified Latency, "a request takes longer than its latency objective",
    suppressed_by ["SLO-04", "SLO-11"], topic Objectives, breaks [Objective],
    headline "a request takes longer than the objective `{part}` allows"
);

fn check(rule: &'static Rule, slo: &SloView<'_>, out: &mut Out<'_>) {
    let (Some(floors), Some(threshold), w) = (floors(slo), slo.stated().threshold().map(Span::get), slo.system())
    else {
        return;
    };
    let (slow, mut t) = if exceeds(floors.proven.time.proven(), threshold) {
        (&floors.proven, floors.proven.stated.clone())
    } else {
        let mut bounds = [&floors.least, &floors.sequential].into_iter();
        let Some(slow) = bounds.find(|bound| exceeds(bound.time.ms, threshold)) else { return };
        (slow, slow.inputs())
    };
    let Some(objective) = t.mention(slo.objective()).map(Fraction::get) else { return };
    t.take(slo.threshold());
    out.report(rule, &[&slo.at], t, |finding| {
        let from = slow.region.map_or_else(Phrase::new, |region| phrase!(" from {region}"));
        let (who, but) = if slow.share < 1.0 - 1e-9 {
            (
                format!("{} of the requests", percent(slow.share)),
                format!("only {} may exceed", percent(1.0 - objective)),
            )
        } else {
            ("requests".to_owned(), "the threshold is".to_owned())
        };
        let text = phrase!(
            "{who}{from} take at least {}, but {but} {}: {}",
            show_ms(slow.time.ms),
            show_ms(threshold),
            slow.cause(w)
        );
        let condition = if slow.missing.is_proven() {
            "the round trips are as long as their defaults"
        } else {
            "the calls run one after the other"
        };
        // The time is a median, so the threshold needs some room above it.
        let room = rounded_up(1.5 * slow.time.ms);
        faster(finding.about(text).fields(["threshold"]).condition(condition), w, slow).set(
            0,
            format!("raise the threshold to {room}"),
            "threshold",
            room.to_string(),
        )
    });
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
    if call.stated().per_request().is_some_and(|n| n > 1.0) {
        let words = phrase!("make the calls to {} in parallel, or as one batch", callee.id);
        finding = finding.fix(2, words, vec![set(&call.at, "parallel", true)]);
    }
    finding.because(call.at.field("per_request"))
}
