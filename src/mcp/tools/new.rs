//! The tool `new`: a brief that is empty, a preset, or imported from configuration files.

use std::path::Path;

use super::prelude::*;
use crate::brief::schema::{SCHEMA_FILE, with_directive};
use crate::brief::{self, Edit, Trigger};
use crate::cli::tasks::{briefs, new};
use crate::mcp::result::verdict;
use crate::store::{self, error::shown};
use crate::templates::{PRESETS, preset};

pub(super) static NEW: Tool = Tool {
    name: "new",
    title: "Create a brief",
    description: "Create a brief: the file with the decisions about one system. It starts empty, or as the design of a \
                  published system. Never overwrites a file.",
    access: Access::Creates,
    parameters: &[
        BRIEF,
        optional(
            "trigger",
            Kind::Word(|| Trigger::WORDS.to_vec()),
            "The reason for the brief, which selects the questions. Default: early_design.",
        ),
        optional(
            "preset",
            Kind::Word(|| PRESETS.iter().map(|preset| preset.name).collect()),
            "Start from the design of a published system.",
        ),
    ],
    run,
};

const EMPTY: &str = "schema = 1\n\n[brief]\ntitle = \"Untitled\"\ntrigger = \"early_design\"\n";

fn run(call: &Call) -> Outcome {
    let path = call.root.admit(call.arguments.text("brief").unwrap_or_default())?;
    let name = shown(&path);
    if !store::is_brief(&path) {
        return Err(Failure::new(format_args!("brief: found \"{name}\", expected a name that ends in .brief.toml")));
    }
    if path.symlink_metadata().is_ok() {
        return Err(
            Failure::new(format_args!("{name} exists already")).hint("call check to see it, or choose another name")
        );
    }
    call.root.admit(path.with_file_name(SCHEMA_FILE))?;
    let mut edits = Vec::from_iter(call.arguments.text("trigger").map(|word| Edit::set("brief.trigger", word)));
    let text = call.arguments.text("preset").and_then(preset).map_or_else(
        || {
            edits.push(Edit::set("brief.title", new::title(path.file_name())));
            EMPTY
        },
        |preset| preset.text,
    );
    let text = brief::rewrite(&with_directive(text), &edits).map_err(Failure::new)?;
    call.unless_cancelled()?;
    let folder = path.parent().unwrap_or(Path::new(""));
    std::fs::create_dir_all(folder).map_err(|e| Failure::new(format_args!("cannot create {}: {e}", shown(folder))))?;
    let mut wrote = Vec::new();
    let schema = new::create(&path, &text, false, &mut wrote).map_err(|failure| failure.after(&wrote))?;
    wrote.extend(schema.as_deref().map(shown));
    let facts = analysis::of_own(briefs::load(&path)?.brief, Some(call.today));
    let arguments = json!({ "brief": name });
    if call.arguments.text("preset").is_some() {
        let check = next("check", arguments, "see the design and its findings");
        return done(json!({ "wrote": wrote, "verdict": verdict(&facts), "next": [check] }));
    }
    done(
        json!({ "wrote": wrote, "next": [next("ask", arguments, "start the interview; first set what the user has already said")] }),
    )
}
