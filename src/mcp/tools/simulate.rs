//! The tool `simulate`: whether a system recovers from a fault, and the changes with which it does.

use super::prelude::*;
use crate::evaluation::simulation::{self, Control, Fault, Options, Request, parse_rate};
use crate::model::system::System;

pub(super) static SIMULATE: Tool = Tool {
    name: "simulate",
    title: "Simulate a fault",
    description: "Simulate requests, queues, timeouts and retries through a fault, and report whether the system recovers. \
                  If it does not: the cause, the highest load that recovers, and the smallest changes that make it \
                  recover. It needs a request rate, and the capacity and service_time of services.",
    access: Access::Reads,
    parameters: &[
        BRIEF,
        optional(
            "faults",
            Kind::Texts,
            "Each as KIND:PART,KEY=VALUE: \"capacity:payments,length=10s\" or \"load,factor=3\". Default: the failures of \
             the brief and an outage of each part.",
        ),
        optional("load", Kind::Text, "Requests of all workloads together, such as 280/s. Default: their peak."),
        WHAT_IF,
    ],
    run,
};

fn run(call: &Call) -> Outcome {
    let loaded = call.load_tried()?;
    let system = System::new(&loaded.brief);
    let failure = |error: simulation::Error| Failure::new(&error).hint(error.hint());
    let faults =
        call.arguments.texts("faults").iter().map(|text| Fault::parse(&system, text)).collect::<Result<_, _>>();
    let kinds =
        || format!("faults, each also with from=TIME and length=TIME:\n{}", simulation::kinds_help().join("\n"));
    let faults = faults.map_err(|error| failure(error).hint(kinds()))?;
    let load = call.arguments.text("load").map(parse_rate).transpose();
    let load = load.map_err(|why| Failure::new(format_args!("load: {why}")))?;
    let request = Request { faults, options: Options { load, seeds: 0, ..Options::default() }, map: false };
    let study = simulation::study(&system, &request, &Control { cancelled: &*call.cancelled, ..Control::NONE })
        .map_err(failure)?;
    let recovers = report::simulate::report(&loaded.name, &study).recovers;
    let worst = study.scenarios.first().map(|worst| {
        let highest_load = study.load_limit.map_or_else(|| "It depends on values that are not stated.".to_owned(), |limit| limit.sentence());
        compact(json!({ "fault": worst.fault.to_string(), "text": worst.headline, "cause": worst.cause, "highest_load": highest_load }))
    });
    let fixes = study.fixes.iter().map(|fix| {
        let still_fails: Vec<String> = fix.still_fails.iter().map(ToString::to_string).collect_vec();
        compact(json!({ "outcome": fix.outcome, "edits": fix.edits, "still_fails": still_fails }))
    });
    let fixes: Vec<Value> = fixes.collect_vec();
    let step = match recovers {
        None => Some("state the field that `worst.cause` names; try estimates with what_if instead"),
        Some(_) => (!fixes.is_empty()).then_some("apply the `edits` of one fix"),
    };
    let following = step.map(|why| [next("set", json!({ "brief": loaded.name }), why)]);
    let others = study.scenarios.iter().skip(1).map(|other| format!("{}: {}", other.fault.title(), other.outcome));
    done(json!({
        "recovers": recovers,
        "worst": worst,
        "fixes": fixes,
        "other_faults": first(others, 2 * LISTED),
        "notes": first(study.notes.iter().cloned(), LISTED),
        "next": following,
    }))
}
