//! The tool `plan`: the regions, replicas and shards that keep some requirements.

use super::prelude::*;
use crate::app::store::error::shown;
use crate::app::tasks::plan::Task;
use crate::evaluation::plan::Request;
use crate::evaluation::plan::requirements::REQUIREMENTS;

pub(super) static PLAN: Tool = Tool {
    name: "plan",
    title: "Find a design for several regions",
    description: "Find the regions, replicas and shards that keep the requirements of a brief, with the latency of each \
                  design and the reason why others fail. With `apply`, write one.",
    access: Access::Replaces,
    parameters: &[
        optional("brief", Kind::Text, "Path of the brief; `apply` creates it if it does not exist."),
        optional(
            "requirements",
            Kind::Object,
            "Texts by name, such as {\"clients\": \"us-east-1=60%,eu-west-1=40%\", \"survive\": \"region\", \"rpo\": \"0s\", \
             \"product\": \"postgres\", \"latency\": \"200ms\"}. The page `plan` lists all.",
        ),
        optional("dataset", Kind::Text, "The dataset to place."),
        optional("rollout", Kind::Flag, "Instead, the phases of a change; see the page `change.md`."),
        optional("calls", Kind::Flag, "Instead, timeouts, retries and pools."),
        optional("shards", Kind::Flag, "Instead, compare shard keys."),
        optional("apply", Kind::Count, "Number of the design to write."),
    ],
    run,
};

fn rollout(call: &Call) -> Outcome {
    let (path, applies) = (call.brief_path()?, call.arguments.count("apply").is_some());
    let (found, is_written) = crate::app::tasks::plan::rollout(&path, applies, call.today, &mut Vec::<String>::new())?;
    let following = (!is_written && found.at_risk.is_empty())
        .then(|| [next("plan", call.arguments.with("apply", 1), "write these phases")]);
    let rest = json!({ "at_risk": found.at_risk, "waits_for": found.waits_for, "replaces": found.replaces, "notes": found.notes, "written": is_written.then(|| shown(&path)), "next": following });
    done(merged(report::to_value(&found.summary), rest))
}

fn run(call: &Call) -> Outcome {
    let arguments = &call.arguments;
    if arguments.flag("rollout") == Some(true) {
        return rollout(call);
    }
    let [calls, shards] = ["calls", "shards"].map(|name| arguments.flag(name) == Some(true));
    if calls || shards {
        let (path, request) = (
            call.brief_path()?,
            Request { dataset: arguments.text("dataset"), provider: None, today: Some(call.today) },
        );
        let (sheet, is_written) = crate::app::tasks::plan::settings(
            &path,
            calls,
            request,
            arguments.count("apply"),
            &mut Vec::<String>::new(),
        )?;
        return done(
            json!({ "rows": sheet.rows, "notes": sheet.notes, "fits": !sheet.choices.is_empty(), "written": is_written.then(|| shown(&path)) }),
        );
    }
    let mut requirements = Vec::new();
    for (name, value) in arguments.object("requirements").into_iter().flatten() {
        let (name, names) = (name.replace('_', "-"), REQUIREMENTS.iter().map(|one| one.name).chain(["provider"]));
        if names.clone().all(|known| known != name) {
            let all = crate::text::join(names.clone(), "or");
            return Err(Failure::new(format_args!("unknown requirement \"{name}\"")).near(
                &name,
                names,
                format!("use {all}"),
            ));
        }
        requirements.push((name, value.as_str().map_or_else(|| value.to_string(), String::from)));
    }
    let (apply, provider) =
        (arguments.count("apply"), requirements.iter().find(|(name, _)| name == "provider").cloned());
    let file = (arguments.text("brief").is_some() || apply.is_some()).then(|| call.brief_path()).transpose()?;
    let provider = provider.as_ref().map(|(_, name)| name.as_str());
    let request = Request { dataset: arguments.text("dataset"), provider, today: Some(call.today) };
    let task = Task { file: file.as_deref(), requirements, request, apply };
    let (plan, written) = task.run(&mut Vec::<String>::new())?;
    let written = written.map(shown);
    let following = match &written {
        Some(name) => Some(next("check", json!({ "brief": name }), "see the promises of the design")),
        None if plan.designs.is_empty() || file.is_none() => None,
        None => Some(next("plan", arguments.with("apply", 1), "write the design that the user chooses")),
    };
    let report = report::to_value(&report::plan::report(&plan, written.as_deref(), false));
    done(merged(report, json!({ "next": following.map(|call| [call]) })))
}
