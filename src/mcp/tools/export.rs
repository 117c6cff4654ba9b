//! The tools `export` and `handoff`: the document for a review, and the package for an external reviewer.

use super::prelude::*;
use crate::app::store::error::shown;
use crate::app::tasks::export::{has_pictures, render, render_into};
use crate::app::tasks::files::{self, NotWritten};
use crate::app::tasks::handoff::{Request, default_folder, write_package};
use crate::documents::export::Overrides;
use crate::documents::review::handoff::{About, CLIENTS};
use crate::mcp::result::verdict;

const OTHER_FOLDER: &str = "give another folder as out, or ask the user to move the file";

pub(super) static EXPORT: Tool = Tool {
    name: "export",
    title: "Write the document",
    description: "Write the Markdown document for a design review (architecture brief, design, risks, rollout, change \
                  list) and its record with all values and formulas. Only blocks between markers are replaced; see explain blocks.",
    access: Access::Creates,
    parameters: &[
        BRIEF,
        optional("out", Kind::Text, "Output folder. Default: docs."),
        optional("into", Kind::Text, "Update only the blocks of this Markdown file."),
        optional("check", Kind::Flag, "Write nothing; list stale blocks."),
        optional("diagrams", Kind::Flag, "Also write diagrams as SVG."),
    ],
    run: export,
};

pub(super) static HANDOFF: Tool = Tool {
    name: "handoff",
    title: "Prepare an external review",
    description: "Write the package for a second opinion from another model through the MCP tool clink: the prompt, the \
                  brief and its findings. It starts no reviewer and sends nothing.",
    access: Access::Creates,
    parameters: &[
        BRIEF,
        optional(
            "about",
            Kind::Word(|| About::ALL.iter().map(|(_, word)| *word).collect_vec()),
            "The subject: algorithm (protocol, quorums, leases), design (default) or changes.",
        ),
        optional(
            "cli",
            Kind::Word(|| CLIENTS.iter().map(|client| client.name).collect_vec()),
            "The client that clink starts.",
        ),
        optional("out", Kind::Text, "Output folder. Default: handoff/NAME."),
    ],
    run: handoff,
};

/// The templates of the user are outside the folder of the server, so the built-in ones apply.
fn export(call: &Call) -> Outcome {
    let (loaded, path) = (call.load()?, call.brief_path()?);
    let only_compares = call.arguments.flag("check") == Some(true);
    let (folder, planned) = if let Some(file) = call.arguments.text("into") {
        let (folder, file) = render_into(&loaded, &path, &call.root.admit(file)?)?;
        (folder, vec![file])
    } else {
        let out = call.root.admit(call.arguments.text("out").unwrap_or("docs"))?;
        let pictures = call.arguments.flag("diagrams") == Some(true) || only_compares && has_pictures(&path, &out);
        let files = render(&loaded, &path, &out, &Overrides::default(), pictures)?;
        (out, files)
    };
    call.unless_cancelled()?;
    let mut states = Vec::new();
    if only_compares {
        for file in &planned {
            states.push((file.path(&folder), file.compare(&folder)?.state));
        }
    } else {
        states = files::write(&planned, &folder, false, &mut Vec::<String>::new()).map_err(|why| match why {
            // No tool can overwrite the work of a person.
            NotWritten::Protected(all) => {
                all.iter().map(Failure::new).fold(Failure::at(Vec::new()), Failure::and).hint(OTHER_FOLDER)
            }
            NotWritten::EditedBlocks(failure) => failure,
            other => other.into(),
        })?;
    }
    let (mut files, mut blocks, mut notes) = (Vec::new(), Vec::new(), Vec::new());
    for (file, (path, state)) in planned.iter().zip(states).take(LISTED) {
        let reported = file.reported(shown(&path), state);
        files.push(json!({ "file": reported.file, "state": state }));
        blocks.extend(reported.blocks.iter().take(LISTED).map(|block| format!("{}, line {}", block.name, block.line)));
        notes.extend(reported.notes);
    }
    let facts = assessment::of_own(loaded.brief, Some(call.today));
    let false_claims = first(planned.iter().flat_map(|file| file.false_claims.clone()), LISTED);
    done(
        json!({ "files": files, "changed_blocks": blocks, "false_claims": false_claims, "notes": notes, "verdict": verdict(&facts) }),
    )
}

fn handoff(call: &Call) -> Outcome {
    let (loaded, path) = (call.load()?, call.brief_path()?);
    let folder = call.root.admit(call.arguments.text("out").map_or_else(|| default_folder(&path), Into::into))?;
    // The package replaces files of the same name without a check, so it needs a folder of its own.
    if !folder.join("clink.json").exists() && std::fs::read_dir(&folder).is_ok_and(|mut files| files.next().is_some()) {
        return Err(Failure::new(format_args!("{} holds other files", shown(&folder))).hint("give a new folder as out"));
    }
    let about = About::ALL.iter().find(|(_, word)| Some(*word) == call.arguments.text("about"));
    let about = about.map_or(About::Design, |(about, _)| *about);
    let cli = call.arguments.text("cli").unwrap_or(CLIENTS[0].name);
    call.unless_cancelled()?;
    let request = Request { about, role: about.role(), cli, folder, today: call.today, if_taken: OTHER_FOLDER };
    let mut wrote = Vec::new();
    let prepared = write_package(&loaded, &path, request, &mut wrote).map_err(|e| e.after(&wrote))?;
    let file = |name: &str| shown(&prepared.folder.join(name));
    done(json!({
        "folder": shown(&prepared.folder),
        "steps": [
            "Ask the user first: the review sends the brief to another model.",
            format!("Call clink with the arguments in {}.", file("clink.json")),
            format!("Save its whole reply as {}.", file("reply.json")),
            format!("The user imports the comments with: dsbench review {} --reply {}", loaded.name, file("reply.json")),
        ],
    }))
}
