//! The tool `new`: a brief that is empty, a preset, or imported from configuration files.

use std::path::Path;

use super::prelude::*;
use super::scan;
use crate::app::store::imports;
use crate::app::store::{self, error::shown};
use crate::app::tasks::{briefs, new};
use crate::mcp::arguments::Object;
use crate::mcp::fields;
use crate::mcp::result::verdict;
use crate::model::brief::schema::{SCHEMA_FILE, with_directive};
use crate::model::brief::{self, Brief, Edit, Trigger};
use crate::model::templates::{PRESETS, preset};
use crate::sources::import::new_brief;
use crate::text::clip::clip;

pub(super) static NEW: Tool = Tool {
    name: "new",
    title: "Create a brief",
    description: "Create a brief: the file with the decisions about one system. It starts empty, from the configuration of \
                  a running system, or as the design of a published system. Never overwrites a file.",
    access: Access::Creates,
    parameters: &[
        BRIEF,
        optional(
            "trigger",
            Kind::Word(|| Trigger::WORDS.to_vec()),
            "The reason for the brief, which selects the questions. Default: early_design.",
        ),
        optional("from", Kind::Texts, "Folders and files with deployment configuration to import, as for scan."),
        scan::ENVIRONMENT,
        optional(
            "preset",
            Kind::Word(|| PRESETS.iter().map(|preset| preset.name).collect_vec()),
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
    let folder = path.parent().unwrap_or(Path::new(""));
    let (text, not_read) = start(call, &path, folder)?;
    let trigger = Vec::from_iter(call.arguments.text("trigger").map(|word| Edit::set("brief.trigger", word)));
    let text = brief::rewrite(&with_directive(&text), &trigger).map_err(Failure::new)?;
    call.unless_cancelled()?;
    std::fs::create_dir_all(folder).map_err(|e| Failure::new(format_args!("cannot create {}: {e}", shown(folder))))?;
    let mut wrote = Vec::new();
    let schema = new::create(&path, &text, false, &mut wrote).map_err(|failure| failure.after(&wrote))?;
    wrote.extend(schema.as_deref().map(shown));
    let brief = briefs::load(&path)?.brief;
    let arguments = || json!({ "brief": name });
    let entities = entities(&brief);
    if entities.is_empty() {
        let set =
            next("set", arguments(), "state the facts: the parts in their tables, and every other figure in `values`");
        return done(
            json!({ "wrote": wrote, "field_formats": fields::common(), "next": [set, next("ask", arguments(), "get the rest")] }),
        );
    }
    let verdict = verdict(&assessment::of_own(brief, Some(call.today)));
    let following = [
        next("set", arguments(), "add load, objectives and values from the code"),
        next("check", arguments(), "see the findings"),
    ];
    done(
        json!({ "wrote": wrote, "entities": entities, "not_read": not_read, "verdict": verdict, "field_formats": fields::common(), "next": following }),
    )
}

/// The first text of the brief, and the files that an import could not read.
fn start(call: &Call, path: &Path, folder: &Path) -> Result<(String, Vec<String>), Failure> {
    let from = call.arguments.texts("from");
    match (call.arguments.text("preset").and_then(preset), from.is_empty()) {
        (Some(_), false) => Err(Failure::new("from and preset exclude each other").hint("give one of them")),
        (Some(preset), true) => Ok((preset.text.to_owned(), Vec::new())),
        (None, true) => {
            let title = Edit::set("brief.title", new::title(path.file_name()));
            Ok((brief::rewrite(EMPTY, &[title]).map_err(Failure::new)?, Vec::new()))
        }
        (None, false) => {
            let (read, paths) = scan::read(call, &from, folder, false)?;
            let not_read = read.found.not_read().map(|remark| clip(&format!("{}: {}", remark.what, remark.text), 200));
            let not_read = first(not_read, LISTED);
            Ok((new_brief(&read.found, &imports::name(&paths)).map_err(Failure::new)?, not_read))
        }
    }
}

/// The ids in the main tables, from which the paths of fields follow.
fn entities(brief: &Brief) -> Object {
    let ids = |table: &str| first(crate::evaluation::questions::facts::ids(brief, table), 3 * LISTED);
    let tables = ["workload", "service", "call", "dataset", "queue", "cache"].map(|table| (table, ids(table)));
    tables.into_iter().filter(|(_, ids)| !ids.is_empty()).map(|(table, ids)| (table.to_owned(), ids.into())).collect()
}
