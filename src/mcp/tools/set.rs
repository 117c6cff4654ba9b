//! The tool `set`: writes fields of a brief, each with its source.

use super::prelude::*;
use crate::mcp::edits;
use crate::mcp::result::{effect, verdict};
use crate::model::brief::NoteSource;

pub(super) static SET: Tool = Tool {
    name: "set",
    title: "Set fields of a brief",
    description: "Write values into a brief, or apply the `edits` of a fix. All are written or none; comments in the file \
                  stay. Returns the findings and numbers that changed. explain lists the fields of a table.",
    access: Access::Replaces,
    parameters: &[
        BRIEF,
        required(
            "source",
            Kind::Word(|| vec!["user", "agent", "measured", "vendor"]),
            "Where the values come from: user (said or approved by the user), agent (your choice, or your reading of the \
             code), measured or vendor.",
        ),
        optional(
            "values",
            Kind::Object,
            "Values by field path, with units: {\"call.api-db.timeout\": \"300ms\", \"service.api\": {\"replicas\": 3}}. \
             An object creates or updates an entity; null removes.",
        ),
        optional(
            "edits",
            Kind::Objects,
            "Edits as other tools return them: {op: set or append, path, value}, {op: unset, path}, {op: rename, path, to}.",
        ),
        optional("dismiss", Kind::Text, "A statement or the number of a risk that does not apply; needs a reason."),
        optional("reason", Kind::Text, "The evidence, such as a file and line. It is noted with each value."),
        super::AT,
    ],
    run,
};

fn run(call: &Call) -> Outcome {
    let arguments = &call.arguments;
    let (values, listed) = (arguments.object("values").filter(|values| !values.is_empty()), arguments.list("edits"));
    let dismissed = arguments.text("dismiss");
    if values.is_none() && listed.is_empty() && dismissed.is_none() {
        return Err(Failure::new("there is nothing to set").hint("give values, edits or both"));
    }
    let source = arguments.text("source").and_then(|word| word.parse().ok()).unwrap_or(NoteSource::Agent);
    let reason = arguments.text("reason").unwrap_or_default().trim();
    edits::check_reason(reason)?;
    let (after, before) = call.change(|loaded| {
        let mut all = edits::read(&loaded.brief, values, listed)?;
        if let Some(name) = dismissed {
            // The statement is that of the brief with the new values.
            let facts = assessment::of_own(loaded.edited(&all)?.brief, Some(call.today));
            all.extend(facts.with_results(|results| results.dismiss(name, reason)).map_err(Failure::new)?);
        }
        edits::attribute(&loaded.brief, &mut all, source, reason);
        Ok((all, loaded.brief.clone()))
    })?;
    let changed = crate::model::brief::differences(&before, &after.brief);
    let changed = changed.iter().filter(|field| !field.path.starts_with("notes") && field.path != "schema");
    let replaced = changed.clone().filter_map(|field| {
        let old = field.before.as_deref().filter(|old| *old != "present")?;
        let line = format!("{}: {old} -> {}", field.path, field.after.as_deref().unwrap_or("removed"));
        Some(crate::text::clip::clip(&line, 200))
    });
    let head = json!({ "changed_fields": changed.count(), "replaced": first(replaced, LISTED) });
    let name = after.name;
    let (before, after) =
        (assessment::of_own(before, Some(call.today)), assessment::of_own(after.brief, Some(call.today)));
    let tail = json!({ "verdict": verdict(&after), "next": super::check::after_change(&name, &after) });
    done(merged(merged(head, effect(&before, &after)), tail))
}
