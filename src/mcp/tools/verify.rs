//! The tool `verify`: a bounded search for counterexamples to the claims of a brief.

use super::prelude::*;
use crate::app::report::verify::{Claim, ClaimVerdict, VerdictCounts, all_claims};
use crate::evaluation::assessment::claims;
use crate::evaluation::flows::{self, Depth};
use crate::evaluation::model_check::models::CAP;
use crate::model::system::System;
use crate::order::Order;

pub(super) static VERIFY: Tool = Tool {
    name: "verify",
    title: "Search for counterexamples",
    description: "Model-check the claims of a brief: invariants of flows, consistency of operations, no data loss, locks, isolation and \
                  idempotency. A false claim comes with the steps that break it and the edits with which it holds. A \
                  bounded search is not a proof.",
    access: Access::Reads,
    parameters: &[
        BRIEF,
        optional("faults", Kind::Count, "Faults in a counterexample of flows; default 1."),
        WHAT_IF,
        OFFSET,
    ],
    run,
};

fn run(call: &Call) -> Outcome {
    let loaded = call.load_tried()?;
    let faults = call.arguments.count("faults").unwrap_or(Depth::VERIFY.faults.into());
    let faults = u8::try_from(faults).ok().filter(|faults| *faults <= Depth::MOST_FAULTS);
    let faults = faults.ok_or_else(|| Failure::new(format_args!("faults: expected at most {}", Depth::MOST_FAULTS)))?;
    let depth = Depth { faults, ..Depth::VERIFY };
    let flows =
        loaded.searched(flows::deep(&System::new(&loaded.brief), depth, &|_| true, &mut |_| !(call.cancelled)()))?;
    let checked =
        claims::verified(&loaded.brief, claims::all(&loaded.brief), CAP, &|| (call.cancelled)(), &mut |_, _| {});
    call.unless_cancelled()?;
    let mut all = all_claims(&flows, &checked);
    all.order_by_key(|one| (one.verdict != ClaimVerdict::Violated, one.verdict == ClaimVerdict::Held));
    let (claims, mut following) = call.page(&all, |one| {
        let Claim { id, verdict, text, bounds, counterexample, holds_with, why_not, notes, .. } = one;
        let defaults = checked.iter().filter(|own| own.claim.id == *id).flat_map(|own| own.claim.trace.assumed());
        let ways = flows.invariants.iter().filter(|own| own.id() == *id).flat_map(flows::Judged::ways);
        compact(json!({
            "id": id,
            "verdict": verdict,
            "text": text,
            "bounds": bounds,
            "counterexample": counterexample,
            "holds_with": holds_with,
            "why_not": why_not,
            "violated": first(ways.map(|way| way.cause.to_string()), LISTED),
            "notes": notes,
            "defaults_used": first(defaults.map(|input| input.at.to_string()), LISTED),
        }))
    })?;
    let counts = VerdictCounts::new(&all);
    let (held, VerdictCounts { violated, inconclusive, no_model, .. }) = (counts.held_in_words(), counts);
    if violated > 0 {
        following
            .insert(0, next("set", json!({ "brief": loaded.name }), "apply the `edits` of holds_with, or claim less"));
    }
    let summary = if all.is_empty() {
        "The brief has no claim to check, such as the consistency of an operation or a lock for correctness.".to_owned()
    } else {
        format!("{violated} violated, {held}, {} undecided. A bounded check is not a proof.", inconclusive + no_model)
    };
    done(json!({ "summary": summary, "claims": claims, "next": following }))
}
