//! ROL-03: the first phase is too large or too short.

use crate::evaluation::rules::prelude::*;
use crate::formulas::canary;
use crate::text::number::show_number;

rule!("ROL-03" "first-step-shows-nothing" Info Justified Operations, "the first phase is too large or too short", topic Rollout);

/// The largest share of a first phase in critical systems, and the share that the fix suggests.
const LARGEST: f64 = 0.05;
const USUAL: f64 = 0.01;

/// A phase that sees too few requests to judge it.
struct TooShort {
    seen: f64,
    needed: f64,
    objective: f64,
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    // Shadow traffic does not affect users.
    let Some(p) =
        super::in_order(w).into_iter().find(|p| *p.stated().kind() != Some(PhaseKind::Shadow) && super::is_release(p))
    else {
        return;
    };
    let mut t = out.trace();
    let Some(share) = t.num(p.share()) else { return };
    let critical = matches!(w.head().criticality().value, Some(Tier::Tier0 | Tier::Tier1));
    let large = critical && share > LARGEST;
    if large {
        t.take(w.head().criticality());
    }
    let next = if large { USUAL } else { share };
    let judged = super::tightest(w).and_then(|(slo, _)| Some((w.workload(slo.stated().workload().as_ref()?)?, slo)));
    let mut short = None;
    let mut longer = None;
    let mut baked = 0.0;
    if let Some((x, slo)) = judged
        && next > 0.0
        && let (Some(objective), Some(rate), Some(bake)) =
            (t.num(slo.objective()), t.num(x.rate_avg()), t.num(p.bake()))
        && let Ok(need) = canary::zero_failures(1.0 - objective, 0.95, rate, next)
    {
        baked = bake;
        let seen = rate * share * bake / 1000.0;
        short = (seen < need.requests * (1.0 - 1e-9)).then_some(TooShort { seen, needed: need.requests, objective });
        longer = (bake < need.duration_ms * (1.0 - 1e-9)).then(|| round_span(need.duration_ms, true));
    }
    if !large && short.is_none() {
        return;
    }
    out.report(rule, &[&p.at], t, |mut finding| {
        let mut text = phrase!("phase {}", p.id);
        let mut edits = Vec::new();
        if large {
            text += &format!(" starts with {}% of users instead of at most 5%", show_short(share * 100.0));
            finding = finding.fields(["share"]);
            edits.push(set(&p.at, "share", "1%"));
        }
        if let Some(TooShort { seen, needed, objective }) = short {
            text += &format!(
                ": {} requests in {} cannot show a success rate of {}%; this takes {}",
                show_short(seen),
                show_ms(baked),
                show_number(objective * 100.0),
                show_short(needed)
            );
            finding = finding.fields(["bake"]);
        }
        if let Some(longer) = longer {
            edits.push(set(&p.at, "bake", longer));
        }
        finding.says(text).fix(0, "start with 5% or less, for as long as the sample size requires", edits)
    });
}
