//! What the third release added. It wrote everything below `files`, `commands.txt` and `tools.json`; later code does not
//! change them.

mod api;
mod engine;

use std::fs;

use super::commands::replay;
use super::support::Folder;

fn folder() -> Folder {
    Folder::with("third/files")
}

#[test]
fn its_commands_keep_their_flags_exit_codes_and_keys() {
    replay(include_str!("commands.txt"), folder);
}

/// `full.brief.toml` states every field of format 3, and `import` wrote `ferries.brief.toml`.
#[test]
fn briefs_open_whole_and_stay_in_format_3() {
    let folder = folder();
    for name in ["full.brief.toml", "parcels.brief.toml", "ferries.brief.toml"] {
        let old = folder.read(name);
        assert_eq!(dsbench::api::read(&old).unwrap().schema, Some(3), "{name}");
        assert_ne!(folder.code(&format!("review {name} --by Ana --verdict unsure --note later")), 2, "{name}");
        let new = folder.read(name);
        let mut lines = new.lines();
        assert!(new != old && old.lines().all(|line| lines.any(|l| l == line)), "{name}:\n{new}");
    }
}

#[test]
fn written_files_are_replaced_unless_they_were_edited() {
    let files = [
        ("export parcels.brief.toml", "docs/parcels.md"),
        ("export parcels.brief.toml", "docs/parcels/record.md"),
        ("generate alerts parcels.brief.toml", "docs/parcels/alerts/lookups.rules.yaml"),
    ];
    for (command, file) in crate::sweep::sample(files, 1) {
        let folder = folder();
        let write = |name: &str, text: &str| fs::write(folder.path().join(name), text).unwrap();
        write("parcels.brief.toml", &folder.read("parcels.brief.toml").replace("\"99.5%\"", "\"99.4%\""));
        let old = folder.read(file);
        write(file, &format!("{old}\n# Mine.\n"));
        assert_ne!(folder.code(command), 0, "{file}");
        write(file, &old);
        assert_eq!(folder.code(command), 0, "{file}");
        assert!(folder.read(file).contains("99.4%"), "{file}");
    }
}
