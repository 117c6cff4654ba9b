//! The tool `verify`: a bounded search for counterexamples to the claims of a brief.

use super::prelude::*;
use crate::app::report::verify::{Claim, ClaimVerdict, VerdictCounts, claim, verdict};
use crate::evaluation::assessment::claims;
use crate::evaluation::model_check::models::CAP;
use crate::order::Order;

pub(super) static VERIFY: Tool = Tool {
    name: "verify",
    title: "Search for counterexamples",
    description: "Model-check the claims of a brief: consistency of operations, no data loss, locks, isolation and \
                  idempotency. A false claim comes with the steps that break it and the edits with which it holds. A \
                  bounded search is not a proof.",
    access: Access::Reads,
    parameters: &[BRIEF, WHAT_IF, OFFSET],
    run,
};

fn run(call: &Call) -> Outcome {
    let loaded = call.load_tried()?;
    let mut checked =
        claims::verified(&loaded.brief, claims::all(&loaded.brief), CAP, &|| (call.cancelled)(), &mut |_, _| {});
    call.unless_cancelled()?;
    checked.order_by_key(|one| (verdict(one) != ClaimVerdict::Violated, verdict(one) == ClaimVerdict::Held));
    let (claims, mut following) = call.page(&checked, |one| {
        let Claim { id, verdict, text, bounds, counterexample, holds_with, why_not, .. } = claim(one);
        compact(json!({
            "id": id,
            "verdict": verdict,
            "text": text,
            "bounds": bounds,
            "counterexample": counterexample,
            "holds_with": holds_with,
            "why_not": why_not,
            "defaults_used": first(one.claim.trace.assumed().map(|input| input.at.to_string()), LISTED),
        }))
    })?;
    let VerdictCounts { held, violated, inconclusive, no_model } = VerdictCounts::new(&checked);
    if violated > 0 {
        following
            .insert(0, next("set", json!({ "brief": loaded.name }), "apply the `edits` of holds_with, or claim less"));
    }
    let summary = if checked.is_empty() {
        "The brief has no claim to check, such as the consistency of an operation or a lock for correctness.".to_owned()
    } else {
        format!(
            "{violated} violated, {held} held, {} undecided. A bounded check is not a proof.",
            inconclusive + no_model
        )
    };
    done(json!({ "summary": summary, "claims": claims, "next": following }))
}
