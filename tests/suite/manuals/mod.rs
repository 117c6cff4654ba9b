//! The README and the manuals, followed as a reader would: their commands work, and print what the page shows.

mod glossary;
mod transcript;
mod tutorial;

use std::fs;
use std::path::{Path, PathBuf};

use dsbench::reference::PAGES;
use pulldown_cmark::{Event, Parser, Tag};

use crate::cli_support::Sandbox;
use crate::support::sweep::sample;
use transcript::{Step, replay, steps};

/// Pages that are only tables to look something up in.
const LOOK_UP: [&str; 6] = ["compact-mcp-list", "keys", "metrics", "published", "sources", "terms"];

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn read(path: impl AsRef<Path>) -> String {
    fs::read_to_string(root().join(path)).unwrap()
}

/// The manuals, except the tutorial.
fn manuals() -> impl Iterator<Item = PathBuf> {
    let names = PAGES.iter().filter(|page| page.kind().is_empty()).map(|page| page.path);
    names
        .filter(|name| !LOOK_UP.contains(name) && *name != "tutorial")
        .map(|name| format!("reference/{name}.md").into())
}

/// A folder with the examples, as a clone has them.
fn clone() -> Sandbox {
    let folder = Sandbox::new();
    folder.shell(&format!("cp -R '{}' .", root().join("examples").display())).ok();
    folder
}

#[test]
fn the_commands_of_the_readme_work_in_their_order() {
    let folder = clone();
    let mut commands = 0;
    for step in steps(&read("README.md")) {
        match step {
            Step::Console(transcript) => replay(&folder, &transcript).unwrap(),
            Step::Mention(command) => drop(folder.shell(&command).ok()),
            Step::Shell(script) if script.starts_with("cargo run -- ") => {
                folder.shell(&script.lines().next().unwrap().replace("cargo run --", "dsbench")).ok();
            }
            _ => continue,
        }
        commands += 1;
    }
    assert!(commands >= 7, "only {commands} were found");
}

#[test]
fn the_examples_of_the_manuals_print_what_they_show() {
    let mut wrong = Vec::new();
    for path in sample(manuals(), 3) {
        let folder = clone();
        for step in steps(&read(&path)) {
            match step {
                Step::File { name, text } => _ = folder.write(&name, &text),
                Step::Console(transcript) => {
                    wrong.extend(replay(&folder, &transcript).err().map(|why| format!("{}: {why}", path.display())));
                }
                _ => {}
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_manual_begins_with_an_example_and_is_in_the_readme() {
    let readme = read("README.md");
    for path in manuals() {
        let name = path.display();
        assert!(read(&path).split("\n## ").next().unwrap().contains("\n```"), "{name} begins without an example");
        assert!(readme.contains(&format!("({name})")), "the README has no link to {name}");
    }
}

#[test]
fn every_link_leads_to_a_file_and_its_heading() {
    let anchor = |heading: &str| {
        heading
            .trim_start_matches(['#', ' '])
            .to_lowercase()
            .replace(' ', "-")
            .replace(|c: char| !c.is_alphanumeric() && c != '-', "")
    };
    let mut dead = Vec::new();
    let pages = PAGES.iter().map(|page| PathBuf::from(format!("reference/{}.md", page.path)));
    for path in pages.chain(["README.md", "CONTRIBUTING.md", "CHANGELOG.md"].map(Into::into)) {
        for event in Parser::new(&read(&path)) {
            let Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) = event else { continue };
            let (file, heading) = dest_url.split_once('#').unwrap_or((&dest_url, ""));
            let target = root().join(if file.is_empty() { path.clone() } else { path.with_file_name(file) });
            let has_heading = || read(&target).lines().any(|line| line.starts_with('#') && anchor(line) == heading);
            let is_found = target.exists() && (heading.is_empty() || has_heading());
            if !is_found && !file.contains("://") {
                dead.push(format!("{}: {dest_url}", path.display()));
            }
        }
    }
    assert!(dead.is_empty(), "{dead:#?}");
}
