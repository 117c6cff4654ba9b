//! What the fourth release added. It read or wrote everything below `files`, and gave the results in `commands.txt` and
//! `tools.json`; later code does not change them.

use std::fs;

use dsbench::api;
use dsbench::model_check::models::{Counterexample, sequence};

use super::commands::replay;
use super::support::Folder;

const _: fn(&str) -> Vec<u32> = sequence::replicas;
const _: fn(Vec<String>) -> Counterexample = |steps| Counterexample { steps };

fn folder() -> Folder {
    Folder::with("fourth/files")
}

#[test]
fn its_commands_keep_their_flags_exit_codes_and_keys() {
    replay(include_str!("commands.txt"), folder);
}

/// `full.brief.toml` states every field of format 4, `plan` wrote `design.brief.toml`, and `import` wrote `traced.brief.toml`.
#[test]
fn briefs_open_whole_and_stay_in_their_format() {
    let folder = folder();
    for name in ["full.brief.toml", "design.brief.toml", "traced.brief.toml"] {
        let old = folder.read(name);
        assert_ne!(folder.code(&format!("review {name} --by sre --verdict unsure --note later")), 2, "{name}");
        let new = folder.read(name);
        let mut lines = new.lines();
        assert!(new != old && old.lines().all(|line| lines.any(|l| l == line)), "{name}:\n{new}");
    }
}

/// The release saved `short.brief.toml` as `saved.brief.toml`, with this command.
#[test]
fn short_forms_keep_their_meaning() {
    let folder = folder();
    assert_ne!(folder.code("review short.brief.toml --by sre --verdict unsure --note later"), 2);
    let [now, then] = ["short.brief.toml", "saved.brief.toml"].map(|name| api::read(&folder.read(name)).unwrap());
    assert_eq!(now, then);
}

#[test]
fn its_document_is_replaced_unless_it_was_edited() {
    for file in ["docs/design.md", "docs/design/record.md"] {
        let folder = folder();
        let write = |name: &str, text: &str| fs::write(folder.path().join(name), text).unwrap();
        write("design.brief.toml", &folder.read("design.brief.toml").replace("\"99.9%\"", "\"99.4%\""));
        let old = folder.read(file);
        write(file, &format!("{old}\n# Mine.\n"));
        assert_ne!(folder.code("export design.brief.toml"), 0, "{file}");
        write(file, &old);
        assert_eq!(folder.code("export design.brief.toml"), 0, "{file}");
        assert!(folder.read(file).contains("99.4%"), "{file}");
    }
}
