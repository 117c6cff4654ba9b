//! The tool `verify`: a bounded search for counterexamples to the claims of a brief.

use super::prelude::*;
use crate::assessment::claims;
use crate::model_check::models::CAP;
use crate::report::verify::VerdictCounts;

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
    let checked =
        claims::verified(&loaded.brief, claims::all(&loaded.brief), CAP, &|| (call.cancelled)(), &mut |_, _| {});
    call.unless_cancelled()?;
    let report = report::to_value(&report::verify::report(&loaded.name, &loaded.text.body, &checked, &[]));
    let mut all = report["claims"].as_array().cloned().unwrap_or_default();
    all.sort_by_key(|claim| (claim["verdict"] != "false", claim["verdict"] == "held"));
    let keys = ["id", "verdict", "text", "bounds", "counterexample", "holds_with", "why_not"];
    let (claims, mut following) = call.page(&all, |claim| {
        let inputs = claim["inputs"].as_array().into_iter().flatten();
        let defaults = inputs.filter(|input| matches!(input["origin"].as_str(), Some("assumed" | "unsure")));
        let defaults = defaults.filter_map(|input| Some(input["path"].as_str()?.to_owned()));
        merged(pick(claim, &keys), json!({ "defaults_used": first(defaults, LISTED) }))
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
