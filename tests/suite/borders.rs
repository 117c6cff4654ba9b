//! Rules for the sources that no type can enforce: access to files and terminals, file lengths and first comments.

use std::fs;
use std::path::{Path, PathBuf};

#[test]
fn the_lock_file_holds_one_crossterm_and_one_ratatui() {
    let lock = include_str!("../../Cargo.lock");
    for name in ["crossterm", "ratatui"] {
        let n = lock.matches(&format!("name = \"{name}\"\n")).count();
        assert_eq!(n, 1, "{name} stands {n} times in Cargo.lock: two versions race for the event queue");
    }
}

/// The Rust files below a folder of the repository, with their texts.
fn sources(below: &str) -> Vec<(PathBuf, String)> {
    fn walk(dir: &Path, out: &mut Vec<(PathBuf, String)>) {
        let Ok(entries) = fs::read_dir(dir) else { return };
        for entry in entries.flatten() {
            let path = entry.path();
            if path.is_dir() {
                walk(&path, out);
            } else if path.extension().is_some_and(|e| e == "rs") {
                let text = fs::read_to_string(&path).unwrap();
                out.push((path, text));
            }
        }
    }
    let mut out = Vec::new();
    walk(&Path::new(env!("CARGO_MANIFEST_DIR")).join(below), &mut out);
    assert!(!out.is_empty(), "nothing below {below}");
    out
}

/// The crates that are one layer each, with the folder that their sources count as.
pub(super) const CRATES: [(&str, &str); 4] = [
    ("crates/arithmetic/src", "arithmetic"),
    ("crates/flows/src", "compiler"),
    ("crates/formulas/src", "formulas"),
    ("crates/simulation/src", "engine"),
];

/// The sources of all crates, each with its path below `src`.
pub(super) fn program() -> Vec<(PathBuf, String)> {
    let below = |folder: &'static str| {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join(folder);
        sources(folder).into_iter().map(move |(path, text)| (path.strip_prefix(&root).unwrap().to_owned(), text))
    };
    let crates = CRATES
        .into_iter()
        .flat_map(|(folder, name)| below(folder).map(move |(path, text)| (Path::new(name).join(path), text)));
    below("src").chain(below("crates/state-models/src")).chain(crates).collect()
}

/// Code without comments: what is only talked about is not used.
pub(super) fn code(text: &str) -> String {
    text.lines().filter(|l| !l.trim_start().starts_with("//")).collect::<Vec<_>>().join("\n")
}

#[test]
fn only_shells_and_the_store_touch_the_world() {
    let mut wrong = Vec::new();
    for (path, text) in program() {
        if ["main.rs", "cli", "mcp", "app/tasks", "tui", "app/store", "evaluation/assessment/field_effects.rs"]
            .iter()
            .any(|allowed| path.starts_with(allowed))
        {
            continue;
        }
        let text = code(&text);
        for word in
            ["std::fs", "std::env", "SystemTime", "Instant::now", "std::process", "std::net", "println!", "eprintln!"]
        {
            if text.contains(word) {
                wrong.push(format!("{} uses {word}", path.display()));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_terminal_is_known_in_one_place_only() {
    let mut wrong = Vec::new();
    for (path, text) in program() {
        let name = path.to_string_lossy().replace('\\', "/");
        let text = code(&text);
        for word in ["ratatui::", "crossterm::", "tui_textarea::"] {
            if text.contains(word) && !name.starts_with("tui/") {
                wrong.push(format!("{name} uses {word}"));
            }
        }
        if text.contains("tui_textarea") && name != "tui/widget/textarea.rs" {
            wrong.push(format!("{name} names the text area crate"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn files_are_small() {
    let long: Vec<String> = program()
        .into_iter()
        .map(|(path, text)| (path, text.lines().count()))
        .filter(|(_, lines)| *lines > 600)
        .map(|(path, lines)| format!("{}: {lines} lines", path.display()))
        .collect();
    assert!(long.is_empty(), "over 600 lines:\n{}", long.join("\n"));
}

#[test]
fn every_file_says_what_lives_there() {
    let silent: Vec<String> = program()
        .into_iter()
        .filter(|(_, text)| !text.starts_with("//!"))
        .map(|(path, _)| path.display().to_string())
        .collect();
    assert!(silent.is_empty(), "no first paragraph:\n{}", silent.join("\n"));
}

#[test]
fn only_an_assessment_or_a_tried_change_runs_the_rules() {
    // `export::report` is released, and the program does not call it.
    let owners = ["evaluation/rules", "evaluation/assessment", "documents/export/mod.rs"];
    let runners = ["check", "check_brief", "check_first", "check_only", "keys", "in_full", "keep_working", "unmerged"];
    for (path, text) in program().iter().filter(|(path, _)| !owners.iter().any(|owner| path.starts_with(owner))) {
        for rest in code(text).split("rules::").skip(1) {
            let named = rest.split(['(', ';', '}', ')', '>', '=']).next().unwrap();
            let named = named.strip_prefix('{').unwrap_or_else(|| named.split(',').next().unwrap());
            assert!(!named.split(',').any(|name| runners.contains(&name.trim())), "{}: {named}", path.display());
        }
    }
}
