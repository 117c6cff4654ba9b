//! The tools `export` and `handoff`: the document for a review, and the package for an external reviewer.

use super::prelude::*;
use crate::app::store::error::shown;
use crate::app::tasks::export::{has_pictures, render, render_into};
use crate::app::tasks::files::{self, NotWritten};
use crate::app::tasks::handoff::{Request, default_folder, write_package};
use crate::documents::export::Overrides;
use crate::documents::export::blocks::{ChangedBlock, Reading};
use crate::documents::review::handoff::{About, CLIENTS};
use crate::mcp::result::{RESULT_BYTES, verdict};
use crate::text::clip::clip;
use crate::text::some_of;

const OTHER_FOLDER: &str = "give another folder as out, or ask the user to move the file";

pub(super) static EXPORT: Tool = Tool {
    name: "export",
    title: "Write the document",
    description: "With `into`, calculate the figures ({= formula}) and test the claims ({holds CHECK}) of a Markdown file \
                  that you wrote. Returns the text as readers see it, false claims, and figures that are typed or wrong. \
                  Without `into`, write a generated document and its record. Only text between markers is replaced; see \
                  explain blocks.",
    access: Access::Creates,
    parameters: &[
        BRIEF,
        optional("out", Kind::Text, "Output folder. Default: docs."),
        optional("into", Kind::Text, "Your own Markdown file, or an existing RFC."),
        optional("check", Kind::Flag, "Write nothing; list stale blocks, wrong figures and false claims."),
        optional("diagrams", Kind::Flag, "Also write diagrams as SVG."),
        WHAT_IF,
        OFFSET,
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
    let (loaded, path) = (call.load_tried()?, call.brief_path()?);
    let only_compares = call.arguments.flag("check") == Some(true) || call.arguments.object("what_if").is_some();
    let is_first_page = call.arguments.count("offset").unwrap_or(0) == 0;
    let (folder, planned) = if let Some(file) = call.arguments.text("into") {
        let (folder, file) = render_into(&loaded, &path, &call.root.admit(file)?)?;
        (folder, vec![file])
    } else {
        let out = call.root.admit(call.arguments.text("out").unwrap_or("docs"))?;
        let pictures = call.arguments.flag("diagrams") == Some(true) || only_compares && has_pictures(&path, &out);
        let files = render(&loaded, &path, &out, &Overrides::default(), pictures)?;
        (out, files)
    };
    let is_own_file = call.arguments.text("into").is_some();
    let reading = (is_own_file && loaded.brief.has_live_text()).then(|| Reading::of(&planned[0].text, &loaded.brief));
    let (text, following) = call.page_of_text(reading.as_ref().map_or("", |own| &own.text))?;
    if !is_first_page {
        return done(json!({ "text": text, "next": following }));
    }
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
    let mut files = Vec::new();
    let mut blocks = Vec::new();
    let mut notes = Vec::new();
    let mut wrong_figures = Vec::new();
    for (file, (path, state)) in planned.iter().zip(states).take(LISTED) {
        let reported = file.reported(shown(&path), state);
        files.push(json!({ "file": reported.file, "state": state }));
        blocks.extend(reported.blocks.iter().filter_map(change_in_words));
        wrong_figures.extend(reported.wrong_figures);
        notes.extend(reported.notes);
    }
    let facts = assessment::of_own(loaded.brief, Some(call.today));
    let false_claims = with_all_places(planned.iter().flat_map(|file| file.false_claims.clone()).collect_vec());
    let report = json!({
        "files": files,
        "false_claims": false_claims,
        "wrong_figures": with_all_places(wrong_figures),
        "changed_blocks": first(blocks, LISTED),
        "notes": notes,
        "verdict": verdict(&facts),
    });
    let remarks = reading.as_ref().map(remarks).unwrap_or_default();
    let report = merged(report, remarks);
    if let Some(own) = reading {
        let whole = merged(report.clone(), json!({ "text": own.text }));
        if whole.to_string().len() <= RESULT_BYTES {
            return done(whole);
        }
    }
    done(merged(report, json!({ "text": text, "next": following })))
}

/// The first messages in full, and the places of the others, because each of them needs an edit.
fn with_all_places(mut messages: Vec<String>) -> Vec<String> {
    let others = messages.split_off(messages.len().min(LISTED));
    if !others.is_empty() {
        let places = others.iter().map(|message| message.split_once(": ").map_or("", |(place, _)| place));
        messages.push(format!("also {}", some_of(places, 4 * LISTED)));
    }
    messages
}

/// `None` for a figure that is calculated for the first time.
fn change_in_words(block: &ChangedBlock) -> Option<String> {
    let place = format!("{}, line {}", block.name, block.line);
    if !block.name.starts_with('=') {
        return Some(place);
    }
    if block.old.is_empty() { None } else { Some(clip(&format!("{place}: {} -> {}", block.old, block.new), 200)) }
}

/// The help for an author who rereads their text.
fn remarks(reading: &Reading) -> Value {
    let typed = reading.typed.iter().map(|(line, numbers)| clip(&format!("line {line}: {}", numbers.join(" | ")), 80));
    let unprinted = reading.unprinted.iter().map(|(name, line)| clip(&format!("{name} (line {line})"), 60));
    json!({
        "words": reading.text.split_whitespace().filter(|word| word.contains(char::is_alphanumeric)).count(),
        "typed_figures": first(typed, LISTED),
        "inputs_not_in_the_text": first(unprinted, 2 * LISTED),
        "headings_without_a_claim": first(reading.bare_headings.iter().map(|line| format!("line {line}")), LISTED),
        "checks_without_a_claim": first(reading.unclaimed.iter().map(ToString::to_string), LISTED),
    })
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
